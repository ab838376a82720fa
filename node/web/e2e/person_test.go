package e2e_test

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// hostile is text that a careless page would run.
const hostile = `<img src=x onerror="document.title='run'"> & </script>`

// manager calls the API as the manager of the person's company.
func (p person) manager(t *testing.T, method, path string, body, answer any) {
	t.Helper()
	text := []byte{}
	if body != nil {
		var err error
		if text, err = json.Marshal(body); err != nil {
			t.Fatal(err)
		}
	}
	state := p.State()
	for _, c := range state.Companies {
		if c.ID != p.company {
			continue
		}
		if err := state.Call(t.Context(), c.Token, method, path, string(text), answer); err != nil {
			t.Fatal(err)
		}
	}
}

// listed waits until the pages' reads have an employee or a badge that was stored a moment before. On CockroachDB they
// are some seconds behind.
func (p person) listed(t *testing.T, id string) {
	t.Helper()
	link, err := p.KioskLink(t.Context(), "", p.company, "list") // managers may not read what a kiosk knows of people
	if err != nil {
		t.Fatal(err)
	}
	_, token, _ := strings.Cut(link, "#token=")
	state := p.State()
	wait(t, "the list with "+id, func() bool {
		var people json.RawMessage
		if err := state.Call(t.Context(), token, "GET", "/v1/people", "", &people); err != nil {
			t.Fatal(err)
		}
		return strings.Contains(string(people), `"`+id+`"`)
	})
}

type correction struct {
	ID string `json:"id"`
	At string `json:"at"`
}

// waiting returns the person's requests without a decision.
func (p person) waiting(t *testing.T) []correction {
	t.Helper()
	var answer struct {
		Corrections []correction `json:"corrections"`
	}
	p.manager(t, "GET", "/v1/corrections?waiting=1&employee="+p.id, nil, &answer)
	return answer.Corrections
}

// ask fills in the form for a missing punch.
func (p *tab) ask(at, reason string) {
	p.Helper()
	js[bool](p, fmt.Sprintf(`{
		const form = document.getElementById("request");
		form.at.value = %q;
		form.at.dispatchEvent(new Event("input"));
		form.reason.value = %q;
	} true`, at, reason))
}

func TestPersonAsksForACorrectionAndSeesTheDecision(t *testing.T) {
	longtest.Land(t, "it is the journey of the phone's timesheet")
	t.Parallel()
	w := mustWorld(t)
	grace, p := w.person("grace"), w.tab(t)
	grace.manager(t, "POST", "/v1/roster/employees", map[string]string{"employee": grace.id, "name": "Grace " + hostile}, new(any))
	grace.listed(t, grace.id)
	p.open(grace.link(t, "eu-west"))
	p.shows("who", "Grace "+hostile)
	p.await(`localStorage.getItem("punchclock.zone")`)
	p.toggle("corrections")

	// In this night the clocks of Berlin show 02:30 twice. The second time is winter time.
	p.ask("2026-10-25T02:30", "night shift")
	p.shows("twice", "2:30 AM (+02:00) before the change")
	p.click("#twice input[value='1']")
	p.hit("Send request")
	p.shows("answer", "Sent to your manager")
	requests := grace.waiting(t)
	if len(requests) != 1 || (requests[0].At != "2026-10-25T02:30:00+01:00" && requests[0].At != "2026-10-25T01:30:00Z") {
		t.Fatalf("the second 02:30 has been stored as %v, want one request at 01:30 UTC", requests)
	}
	grace.manager(t, "POST", "/v1/corrections/"+requests[0].ID+"/decision", map[string]string{"decision": "accepted"}, new(any))

	// The page lists only the requests of the last 90 days, which need not include a night like that.
	recently := time.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	p.ask(recently+"T08:05", "forgot my phone")
	p.hit("Send request")
	p.shows("requests", "forgot my phone")
	requests = grace.waiting(t)
	grace.manager(t, "POST", "/v1/corrections/"+requests[0].ID+"/decision", map[string]string{"decision": "accepted"}, new(any))

	p.ask(recently+"T17:05", hostile)
	p.hit("Send request")
	p.shows("requests", hostile)
	requests = grace.waiting(t)
	grace.manager(t, "POST", "/v1/corrections/"+requests[0].ID+"/decision", map[string]string{"decision": "refused", "reason": "no " + hostile}, new(any))
	p.toggle("corrections")
	p.toggle("corrections")
	p.shows("requests", "no "+hostile)
	p.shows("requests", "Approved")
	p.shows("requests", "Declined")
	if js[bool](p, `document.title === "run" || document.images.length > 0`) {
		t.Error("the page took a name or a reason for HTML")
	}
}

// TestPersonSaysThatAPunchIsWrong sends the three requests that a punch can have, and a manager sees which punch it is.
func TestPersonSaysThatAPunchIsWrong(t *testing.T) {
	w := mustWorld(t)
	o := w.office(t)
	ben, p := person{w, o.company, "e1002"}, w.tab(t)
	p.open(ben.link(t, "eu-west"))
	p.await(`localStorage.getItem("punchclock.zone")`)
	p.toggle("days")
	for _, step := range []struct{ op, fields, reason, want string }{
		{"retime", `form.at.value = form.at.value.slice(0, 11) + "07:55"`, "there was a queue at the gate", "7:55 AM"},
		{"rekind", `form.kind.value = "break_start"`, "this was my break", "Break"},
		{"void", ``, "a colleague took my badge", "Remove this punch"},
	} {
		p.await(`document.querySelector("#sheet .time")`)
		js[bool](p, `document.querySelector("#sheet .time").click(), true`)
		p.shows("target", "Edit: In, ")
		js[bool](p, fmt.Sprintf(`{
			const form = document.getElementById("request");
			form.op.value = %q;
			form.op.dispatchEvent(new Event("change"));
			%s;
			form.reason.value = %q;
		} true`, step.op, step.fields, step.reason))
		p.hit("Send request")
		p.shows("answer", "Sent to your manager")
		p.shows("requests", step.want)
	}
	requests := ben.waiting(t)
	if len(requests) != 3 {
		t.Fatalf("%d requests are stored, want 3: %+v", len(requests), requests)
	}
	board := o.board(t)
	board.hit("Requests")
	board.sees("Recorded: In")
	board.sees("a colleague took my badge")
	for _, r := range requests {
		ben.manager(t, "POST", "/v1/corrections/"+r.ID+"/decision", map[string]string{"decision": "refused", "reason": "seen at the gate"}, new(any))
	}
}

//go:embed testdata/axe.min.js
var axe string

// broken returns what keeps people from using the page, by the rules of axe-core.
func (p *tab) broken() []string {
	p.Helper()
	return js[[]string](p, `axe.run({ resultTypes: ["violations"] }).then((found) => (found.passes.length ? found.violations : [{ id: "no rule ran", nodes: [{}] }]).flatMap((v) => v.nodes.map((n) => v.id + ": " + n.html + " " + n.failureSummary)))`)
}

func TestPageIsAccessibleInEachLanguageAndScheme(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	henry, p := w.person("henry"), w.tab(t)
	p.open(w.node("us-east").PublicURL)
	p.shows("sign-in", "Open the sign-in link")
	p.phonePicture("sign-in")
	js[bool](p, axe+"; true")
	for _, problem := range p.broken() {
		t.Errorf("without a sign-in: %s", problem)
	}
	p.open("about:blank") // another fragment alone would load no page
	p.open(henry.link(t, "us-east"))
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.await(`document.getElementById("punch").getAttribute("aria-disabled") === "false"`)
	p.toggle("days")
	p.await(`document.querySelector("#sheet td")`)
	js[bool](p, axe+"; document.getElementById('corrections').open = true")
	p.ask("2026-10-25T02:30", "")
	for language, texts := range map[string][2]string{
		"en": {"Clock out", "Worked"}, "de": {"Ausstempeln", "Arbeitszeit"},
		"es": {"Fichar salida", "Trabajado"}, "ar": {"تسجيل الانصراف", "ساعات العمل"},
	} {
		js[bool](p, fmt.Sprintf(`{
			const choice = document.getElementById("language");
			choice.value = %q;
			choice.dispatchEvent(new Event("change"));
		} true`, language))
		p.shows("punch", texts[0])
		p.shows("sheet", texts[1])
		for _, scheme := range []string{"light", "dark"} {
			p.scheme(scheme)
			for _, section := range []string{"clock", "days"} {
				p.toggle(section)
				for _, problem := range p.broken() {
					t.Errorf("%s, %s, %s: %s", language, scheme, section, strings.TrimSpace(problem))
				}
			}
		}
		p.scheme("light")
	}
}
