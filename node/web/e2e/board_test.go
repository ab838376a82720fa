package e2e_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// staff are the employees of the office in the order of their ids, which begin with e1001.
const staff = `Anna Berg,Ben Ott,Carla Ruiz,David Okafor,Emma Lindqvist,Felix Brandt,Grace Mwangi,Hugo Marchetti,Ines Carvalho,
Jonas Weber,Khadija El Amrani,Liam O’Connor,Mei Tanaka,Noah Fischer,Olga Petrova,Pablo Jiménez,Quinn Harris,Rosa Delgado,
Samir Haddad,Tess de Vries,Umar Siddiqui,Vera Novak,William Chen,فاطمة الزهراء,Zoe Laurent`

var teams = []string{"Kitchen", "Paint", "Assembly", "Logistics"}

// office is a company with a roster. It is between nine and ten in the morning there, whenever the test runs.
type office struct {
	person
	midnight time.Time
}

var opened struct {
	once   sync.Once
	office *office
}

func (w *world) office(t *testing.T) *office {
	t.Helper()
	opened.once.Do(func() {
		now := time.Now().UTC()
		ahead := (9-now.Hour()+36)%24 - 12
		local := now.In(time.FixedZone("", ahead*3600))
		o := &office{person{w, "eu-west-co02", ""}, time.Date(local.Year(), local.Month(), local.Day(), 0, 0, 0, 0, local.Location())}
		o.hire(t, fmt.Sprintf("Etc/GMT%+d", -ahead))
		o.morning(t)
		opened.office = o
	})
	if opened.office == nil {
		t.Fatal("the office did not open; an earlier test says why")
	}
	return opened.office
}

func (o *office) at(hour, minute int) time.Time {
	return o.midnight.Add(time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute)
}

// hire sends the roster. The clocks were those of Berlin until November.
func (o *office) hire(t *testing.T, zone string) {
	t.Helper()
	if _, err := o.db.Exec(t.Context(), `UPDATE companies SET name = 'Berg Bicycles' WHERE company_id = $1`, o.company); err != nil {
		t.Fatal(err)
	}
	type entry = map[string]any
	shift := entry{"start": "08:30", "end": "17:00"}
	employees, assignments := []entry{}, []entry{}
	for i, name := range strings.Split(strings.ReplaceAll(staff, "\n", ""), ",") {
		id := fmt.Sprintf("e%d", 1001+i)
		employees = append(employees, entry{"employee": id, "name": name, "team": teams[i%len(teams)]})
		assignments = append(assignments, entry{"employee": id, "schedule": "day", "from": "2026-01-01"})
	}
	for _, part := range []struct {
		kind string
		body any
	}{
		{"settings?rebuild=1", entry{"zone": "Europe/Berlin", "effective_from": "2026-01-01"}},
		{"settings?rebuild=1", entry{"zone": zone, "effective_from": "2026-12-01"}},
		{"schedules?rebuild=1", entry{
			"schedule": "day", "effective_from": "2026-01-01", "cycle_start": "2026-01-05", "cycle": []entry{shift, shift, shift, shift, shift, shift, shift},
			"grace": entry{"late_minutes": 5},
		}},
		{"employees", employees},
		{"assignments?rebuild=1", assignments},
	} {
		var answer struct {
			Refused []any `json:"refused"`
		}
		o.manager(t, "POST", "/v1/roster/"+part.kind, part.body, &answer)
		if len(answer.Refused) > 0 {
			t.Fatalf("POST /v1/roster/%s refused %v", part.kind, answer.Refused)
		}
	}
}

type newPunch struct {
	ID       string `json:"id"`
	Employee string `json:"employee"`
	Kind     string `json:"kind"`
	Source   string `json:"source"`
}

// morning records the punches of the day. Every sixth employee uses kiosk-7, which has been silent since 08:31.
func (o *office) morning(t *testing.T) {
	t.Helper()
	punches := map[string][]newPunch{}
	for i := range len(strings.Split(staff, ",")) {
		source := "gate-1"
		if i%6 == 5 {
			source = "kiosk-7"
		}
		add := func(at time.Time, kind string) {
			punches[source] = append(punches[source], newPunch{idAt(at), fmt.Sprintf("e%d", 1001+i), kind, source})
		}
		add(o.at(8-24, 20+i), "in")
		add(o.at(17-24, 2*i), "out")
		switch {
		case i%6 == 3, i == 11: // has not come
		case i%6 == 4:
			add(o.at(8, 36+i), "in")
		default:
			add(o.at(8, 5+i), "in")
		}
	}
	s := &apitest.Shop{Env: o.kit(t), T: t, Company: o.company}
	for source, batch := range punches { // from a manager they would be marked as sent late
		s.PostAs(s.TokenOf("kiosk", source), "/v1/punches/batch", object{"punches": batch})
	}
	o.kioskHolds(t, o.at(8, 31))
	wait(t, "20 employees who are in and 1 who is not known yet", func() bool {
		// A real source cannot go back in time, so a day that was folded before kioskHolds would stay absent.
		const refold = `UPDATE days SET fold_again_at = now() WHERE company_id = $1 AND employee_id = 'e1012' AND status = 'absent'
			AND fold_again_at > now()`
		if _, err := o.db.Exec(t.Context(), refold, o.company); err != nil {
			t.Fatal(err)
		}
		c := o.counts(t)
		return c.inside() == 20 && c.Counts["not_known_yet"] == 1
	})
}

// kioskHolds lets kiosk-7 be silent since its 12 waiting punches. A test cannot wait for an hour of silence.
func (o *office) kioskHolds(t *testing.T, since time.Time) {
	t.Helper()
	wait(t, "a row of kiosk-7", func() bool { // a node writes it after the punches
		tag, err := o.db.Exec(t.Context(), `UPDATE sources SET last_contact = $2, reported_at = $2, waiting = 12, oldest = $2, complete_until = $2
			WHERE company_id = $1 AND source = 'kiosk-7'`, o.company, since)
		if err != nil {
			t.Fatal(err)
		}
		return tag.RowsAffected() == 1
	})
}

func wait(t *testing.T, what string, done func() bool) {
	t.Helper()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(patience); !done(); <-tick.C {
		if time.Now().After(deadline) {
			t.Fatalf("waited %v for %s", patience, what)
		}
	}
}

type counts struct {
	Counts    map[string]int `json:"counts"`
	NotFolded int            `json:"not_folded"`
}

func (c *counts) inside() int { return c.Counts["working"] + c.Counts["on_break"] }

func (o *office) counts(t *testing.T) (c counts) {
	t.Helper()
	o.manager(t, "GET", "/v1/days?fresh=1", nil, &c)
	return c
}

// board opens the board as the manager.
func (o *office) board(t *testing.T) *tab {
	t.Helper()
	p := o.tab(t)
	p.do(chromedp.EmulateViewport(1280, 800))
	p.open(o.boardLink(t))
	p.await(`document.querySelector("#people th")`)
	return p
}

func (o *office) boardLink(t *testing.T) string {
	t.Helper()
	for _, c := range o.Companies {
		if c.ID == o.company {
			return o.node("eu-west").PublicURL + "/board#token=" + c.Token
		}
	}
	t.Fatalf("the cluster has no company %s", o.company)
	return ""
}

// firstScreen takes a picture of what shows without scrolling.
func (p *tab) firstScreen(name string) {
	p.Helper()
	js[bool](p, `document.getElementById("app").style.cssText = "height: 100vh; contain: paint", true`)
	p.picture(name)
	js[bool](p, `document.getElementById("app").style.cssText = "", true`)
}

// list reads who is on the page.
const list = `[...document.querySelectorAll("#people th button")].map((b) => b.querySelector("bdi").textContent + b.dataset.employee).join()`

func TestBoardCountsFiltersAndStaysLive(t *testing.T) {
	longtest.Keep(t, "it is the journey of the manager's application")
	t.Parallel()
	w := mustWorld(t)
	o := w.office(t)
	p := o.board(t)
	p.sees("kiosk-7: last seen 8:31 AM")
	p.sees("· 12 punches to sync")
	const tiles = `["inside", "late", "absent", "due", "all"].map((name) =>
		document.querySelector(".count.is-" + name + " strong").textContent).join(" ")`
	wait(t, "the counts of the API on the board", func() bool {
		c := o.counts(t)
		return js[string](p, tiles) == fmt.Sprintf("%d 4 %d %d 25", c.inside(), c.Counts["absent"], c.Counts["not_known_yet"]+c.Counts["expected"]+c.NotFolded)
	})
	p.firstScreen("board")

	p.do(chromedp.Click(chromedp.CSS(".count.is-late")))
	p.await(list + ` === "Emma Lindqviste1005,Khadija El Amranie1011,Quinn Harrise1017,William Chene1023"`)
	p.do(chromedp.Click(chromedp.CSS(".count.is-all")), chromedp.SendKeys(chromedp.CSS("#filter input"), "berg"))
	p.await(list + ` === "Anna Berge1001"`)
	p.enter("Search", "")

	const row = `[...document.querySelectorAll("#people tr")].find((row) => row.textContent.includes("Liam")).textContent`
	p.await(list + `.includes("Liam")`)
	p.await(row + `.includes("Not clocked in")`) // kiosk-7 may have the punch
	o.manager(t, "POST", "/v1/punches", newPunch{idAt(time.Now()), "e1012", "in", "gate-1"}, new(any))
	p.await(row + `.includes("Clocked in")`)
	o.manager(t, "POST", "/v1/roster/employees", map[string]string{"employee": "e1025", "name": hostile}, new(any))
	// A name is no change of a day, so the board would look only once a minute.
	p.refreshUntil("online", func() { p.await(list + `.includes("onerror=")`) })
	if js[bool](p, `document.title === "run" || document.querySelector("main img") !== null`) {
		t.Error("the board took a name for HTML")
	}
}

func TestATeamIsChosenByKeyboardAndPrinted(t *testing.T) {
	t.Parallel()
	p := mustWorld(t).office(t).board(t)
	p.do(chromedp.SendKeys(chromedp.CSS("#filter [aria-label=Team]"), "P"))
	p.await(list + `.match(/e\d{4}/g)?.sort().join() === "e1002,e1006,e1010,e1014,e1018,e1022"`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	p.await(`!document.getElementById("filter").checkVisibility() && document.querySelector("#people th").checkVisibility()`)
}

func TestABoardOf100000EmployeesHoldsOnePage(t *testing.T) {
	w := mustWorld(t)
	o := &office{person: person{w, "us-east-co02", ""}}
	if _, err := w.db.Exec(t.Context(), `INSERT INTO employees (crdb_region, company_id, employee_id, name, keyed_name, name_key, changed_at)
		SELECT 'us-east', $1, 'e' || i::text, 'Person ' || i::text, 'Person ' || i::text, 'person ' || i::text, now() FROM generate_series(100001, 200000) AS i`, o.company); err != nil {
		t.Fatal(err)
	}
	defer func() { // the tests of kiosks use this company afterwards
		if _, err := w.db.Exec(t.Context(), `DELETE FROM employees WHERE company_id = $1 AND name LIKE 'Person %'`, o.company); err != nil {
			t.Error(err)
		}
	}()
	p := o.board(t)
	p.shows("counts", "100,000")
	if rows := js[int](p, `document.querySelectorAll("#people th").length`); rows < 100 || rows > 125 {
		t.Errorf("the page has %d rows, want 100 and those from later pages who need attention", rows)
	}
	p.hit("Next")
	p.sees("Person 100150")
	js[bool](p, `window.print = () => { window.printed = document.querySelectorAll("#people th").length; dispatchEvent(new Event("afterprint")); }; true`)
	p.enter("Search", "Person 100") // 999 people, which takes two requests
	p.sees("Person 100001")
	p.hit("Print")
	p.await("window.printed === 999")
	p.enter("Search", "Person 199999")
	p.await(list + ` === "Person 199999e199999"`)
}

func TestDecisionAndCorrectionChangeTheDay(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	o := w.office(t)
	carla := person{w, o.company, "e1003"}
	_, token, _ := strings.Cut(carla.link(t, "eu-west"), "#token=")
	state := w.State()
	body := fmt.Sprintf(`{"id":%q,"employee":"e1003","op":"add","kind":"out","at":%q,"reason":"doctor <b>"}`, idAt(time.Now()), o.at(8, 55).Format(time.RFC3339))
	if err := state.Call(t.Context(), token, "POST", "/v1/corrections", body, new(any)); err != nil {
		t.Fatal(err)
	}
	p := o.board(t)
	p.hit("Requests")
	p.sees("doctor <b>")
	p.hit("Decline")
	p.click("dialog[open] .primary")
	p.await(`document.querySelector("dialog[open] [name=reason]").validity.valueMissing`)
	p.hit("Close")
	p.hit("Approve")
	p.sees("No requests are waiting")
	p.hit("Today")
	p.do(chromedp.Click(chromedp.CSS(`[data-employee="e1003"]`)))
	p.dayShows("Out 8:55")
	p.dayShows("Approved")
	p.closeDay()

	// In this night the clocks of Berlin show 02:30 twice. The second time is winter time.
	p.enter("Date", "2026-10-25")
	p.shows("day", "October 25")
	p.do(chromedp.Click(chromedp.CSS(`[data-employee="e1003"]`)))
	p.hit("Add punch")
	p.enter("Time", "2026-03-29T02:30")
	p.enter("Reason", "night shift")
	p.hit("Save")
	p.sees("That time was skipped")
	p.enter("Time", "2026-10-25T02:30")
	p.sees("2:30 AM before the change")
	p.click("[name=which][value='1']")
	p.hit("Save")
	p.dayShows("night shift")
	var stored struct {
		Corrections []correction `json:"corrections"`
	}
	o.manager(t, "GET", "/v1/corrections?employee=e1003&from=2026-10-25&to=2026-10-25", nil, &stored)
	if got := stored.Corrections; len(got) != 1 || got[0].At != "2026-10-25T01:30:00Z" {
		t.Errorf("the second 02:30 is stored as %v, want 01:30 UTC", got)
	}
}

func TestPeriodClosesWithAWarningAndPayrollGetsAFile(t *testing.T) {
	w := mustWorld(t)
	o := w.office(t)
	o.kioskHolds(t, o.midnight.AddDate(0, 0, -40))
	defer o.kioskHolds(t, o.at(8, 31))
	p := o.board(t)
	month := o.midnight.AddDate(0, 0, -o.midnight.Day()).Format("2006-01")
	p.visitPayRun(month + "-01")
	p.comesTo("main", "kiosk-7")
	p.hit("Close pay run")
	p.await(`document.querySelector("dialog[open]")`)
	p.hit("Close anyway")
	p.sees("Hours are locked")

	p.hit("Raw data")
	p.enter("Content", "days")
	if file := string(p.download("Download raw data")); !strings.Contains(file, "e1001") || !strings.Contains(file, "#end") {
		t.Errorf("the file of days has no e1001 or no last line:\n%s", file)
	}
}

func TestBoardIsForManagers(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	o := w.office(t)
	p := w.tab(t)
	link := person{w, o.company, "e1001"}.link(t, "eu-west")
	p.open(strings.Replace(link, "/#", "/board#", 1))
	p.await(`location.pathname === "/" && document.getElementById("punch")?.hidden === false`)
	p = o.board(t)
	p.open(w.node("eu-west").PublicURL)
	p.do(chromedp.Click(chromedp.CSS(`#to-board`)))
	p.await(`location.pathname === "/board" && document.querySelector("#people th")`)
}

func TestBoardIsAccessibleInEachLanguageAndScheme(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	p := w.office(t).board(t)
	js[bool](p, axe+"; true")
	for _, language := range []string{"de", "es", "ar", "en"} {
		p.choose("#language", language)
		p.await(fmt.Sprintf(`document.documentElement.lang === %q && document.querySelector("#people th")`, language))
		p.checkSchemes(language)
	}
	p.click(`[data-employee="e1001"]`)
	p.dayShows("Why this number?")
	p.checkSchemes("a day")
}

func (p *tab) checkSchemes(what string) {
	p.Helper()
	for _, scheme := range []string{"light", "dark"} {
		p.scheme(scheme)
		for _, problem := range p.broken() {
			p.Errorf("%s, %s: %s", what, scheme, problem)
		}
	}
	p.scheme("light")
}
