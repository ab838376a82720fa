package e2e_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// console opens the console of a region's node.
func (w *world) console(t *testing.T, region string) *tab {
	t.Helper()
	p := w.tab(t)
	p.do(chromedp.EmulateViewport(1280, 900))
	p.open(w.node(region).OpsURL + "/console#token=" + w.OperatorToken)
	p.await(`document.querySelector("#matrix tbody td")`)
	return p
}

// flow is the cell of the punches that enter in us-east for the home eu-west.
const flow = `document.querySelectorAll("#matrix tbody td")[2].className`

// punchUntil sends punches of a company of eu-west through us-east until the console shows the way that they take.
func (w *world) punchUntil(t *testing.T, p *tab, way string) {
	t.Helper()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	employee := 0 // one person alone may not punch so often
	for deadline := time.Now().Add(patience); js[string](p, flow) != way || js[string](p, `document.querySelectorAll("#matrix tbody strong")[2].textContent`) == "0"; <-tick.C {
		if time.Now().After(deadline) {
			t.Fatalf("the console shows %s for punches from us-east to eu-west, want %s", js[string](p, flow), way)
		}
		employee++
		body, err := json.Marshal(newPunch{idAt(time.Now()), fmt.Sprintf("watched-%d", employee), "auto", "gate"})
		if err != nil {
			t.Fatal(err)
		}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.node("us-east").PublicURL+"/v1/punches", strings.NewReader(string(body)))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Authorization", "Bearer "+w.Companies[1].Token)
		answer, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		if answer.Body.Close(); answer.StatusCode != http.StatusCreated { //nolint:errcheck // the status is all that counts
			t.Fatalf("a punch through us-east is answered %s", answer.Status)
		}
	}
}

func TestConsoleShowsAnEvacuationAndALostRegion(t *testing.T) {
	w := mustWorld(t)
	if w.Companies[1].Home != "eu-west" {
		t.Fatalf("the second company has its home in %s", w.Companies[1].Home)
	}
	operator := adminapi.Client{URL: w.node("eu-west").OpsURL, Token: w.OperatorToken}
	for _, d := range []adminapi.Drill{
		{Scenario: "kill-region", Region: "eu-west", Acknowledged: 10},
		{Scenario: "freeze-node", Region: "us-east", Acknowledged: 3900},
		{Scenario: "kill-region", Region: "eu-west", Passed: true, Acknowledged: 4200},
	} {
		if err := operator.ReportDrill(t.Context(), d); err != nil {
			t.Fatal(err)
		}
	}
	p := w.console(t, "us-east")
	p.shows("drills", "Punches: 4,200, lost: 0.")
	if got := js[string](p, `[...document.querySelectorAll("#drills li")].map((drill) => drill.className).join()`); got != "passed,failed" {
		t.Errorf("the drills are %s, want the latest of each scenario: passed,failed", got)
	}
	if url := js[string](p, "location.href"); strings.Contains(url, "token") {
		t.Errorf("the token stays in the address bar: %s", url)
	}
	p.shows("findings", "All 2 regions are operational.")
	w.punchUntil(t, p, "is-direct")

	p.do(chromedp.Click(chromedp.CSS(`#regions [data-key="eu-west"] .evacuate`)))
	p.shows("change-says", "Other regions take over, and nothing is lost. This lasts until you restore the region.")
	p.do(chromedp.Click(chromedp.CSS("#change-do")))
	p.shows("findings", "eu-west is evacuated. Other regions are handling its punches.")
	w.punchUntil(t, p, "is-around")
	p.do(chromedp.Click(chromedp.CSS(`#regions [data-key="eu-west"] .restore`)), chromedp.Click(chromedp.CSS("#change-do")))
	p.shows("findings", "All 2 regions are operational.")

	killed := time.Now()
	node := w.node("eu-west")
	if err := node.Kill(); err != nil {
		t.Fatal(err)
	}
	p.await(`document.querySelectorAll("#matrix tbody td.is-closed").length === 2`)
	t.Logf("the console showed the lost region after %s", time.Since(killed).Round(100*time.Millisecond))
	p.shows("findings", "eu-west is unreachable. Other regions are handling its punches.")
	w.punchUntil(t, p, "is-around")
	p.picture("console-lost-region")

	const badge = `document.querySelector('#regions [data-key="eu-west"] .badge').textContent`
	p.do(chromedp.Click(chromedp.CSS(`#regions [data-key="eu-west"] .evacuate`)))
	p.shows("change-says", "Nodes that return stay out of service.")
	p.do(chromedp.Click(chromedp.CSS("#change-do")))
	p.shows("findings", "eu-west is unreachable. eu-west is evacuated. Other regions are handling its punches.")
	p.await(badge + ` === "Unreachable · Evacuated"`)
	p.do(chromedp.Click(chromedp.CSS(`#regions [data-key="eu-west"] .restore`)))
	p.shows("change-says", "it gets no punches until one is running")
	p.do(chromedp.Click(chromedp.CSS("#change-do")))
	p.await(badge + ` === "Unreachable"`)

	if err := node.Restart(w.browser); err != nil {
		t.Fatal(err)
	}
	p.shows("findings", "All 2 regions are operational.")
}

// TestConsoleShowsTheCanary lets a real canary punch, as docs/operations/monitoring.md#canary sets it up.
func TestConsoleShowsTheCanary(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	canary := person{w, "canary-eu-west", "canary"}
	run := func(args ...string) {
		t.Helper()
		if out, err := w.Run(t.Context(), args...); err != nil {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
	}
	run("company", "create", canary.company, "--name=Canary", "--home-region=eu-west", "--time-zone=UTC", "--database-url="+w.DatabaseURL("us-east"))
	_, token, _ := strings.Cut(canary.link(t, "us-east"), "#token=")
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(token), 0o600); err != nil {
		t.Fatal(err)
	}
	run("canary", "--once", "--entry=us-east="+w.node("us-east").PublicURL, "--home=eu-west="+file)
	w.console(t, "us-east").shows("canaries", "eu-west recorded its latest punch at ")
}

// ownConsole runs `punchclock console` until the test ends, and returns its link.
func (w *world) ownConsole(t *testing.T) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), w.Binary, "console", "--ops-url="+w.node("us-east").OpsURL, "--token="+w.OperatorToken,
		"--database-url="+w.Database.URLAs(store.MigratorRole, w.Database.Name, "us-east"))
	cmd.Stderr, cmd.WaitDelay, cmd.Cancel = t.Output(), patience, func() error { return cmd.Process.Signal(os.Interrupt) }
	out, err := cmd.StdoutPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cmd.Wait(); !cmd.ProcessState.Success() {
			t.Errorf("punchclock console after Ctrl-C: %v", err)
		}
	})
	var link string
	if _, err := fmt.Fscanln(out, &link); err != nil {
		t.Fatal(err)
	}
	return link
}

func TestConsoleSuspendsAndMovesACompany(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	if _, err := w.Run(t.Context(), "company", "create", "noisy", "--name=Noisy", "--home-region=us-east", "--time-zone=UTC",
		"--database-url="+w.DatabaseURL("us-east")); err != nil {
		t.Fatal(err)
	}
	page, secret, _ := strings.Cut(w.ownConsole(t), "#token=")
	p := w.tab(t)
	p.open(page + "#token=" + w.OperatorToken) // nodes know this token, so it must not change companies
	p.shows("sign-in-why", "Open the link")
	p.do(chromedp.SendKeys(chromedp.CSS("#sign-in input"), secret), chromedp.Click(chromedp.CSS("#sign-in button")))
	p.await(`document.querySelector("#nodes tr")`)
	change := func(kind, company string) {
		js[bool](p, fmt.Sprintf(`document.querySelector("[data-company=%s]").click();
			document.querySelector("#change [name=company]").value = %q;
			document.getElementById("change-do").click(); true`, kind, company))
	}
	for _, step := range [][2]string{{"suspend", "us-east true"}, {"resume", "us-east false"}, {"move", "eu-west false"}} {
		change(step[0], "noisy")
		p.await(`!document.getElementById("change").open`)
		var got string
		err := w.db.QueryRow(t.Context(), `SELECT home_region::text || ' ' || suspended::text FROM companies WHERE company_id = 'noisy'`).Scan(&got)
		if err != nil || got != step[1] {
			t.Errorf("after %s home and suspension are %q, %v; want %q", step[0], got, err, step[1])
		}
	}
	change("suspend", "missing")
	p.shows("change-answer", "No company has the ID missing.")
	for response, want := range map[string]string{
		`{ error: "raw", code: "starting" }, { status: 503 }`: "still starting",
		`{ error: "raw", code: "newer" }, { status: 409 }`:    "couldn't be completed",
		`{ error: "raw" }, { status: 502 }`:                   "No response",
	} {
		js[bool](p, `window.realFetch ??= fetch;
			window.fetch = async (url, init) => init?.method === "PUT" ? Response.json(`+response+`) : realFetch(url, init); true`)
		p.click("#change-do")
		p.shows("change-answer", want)
		p.shows("change-do", "Suspend")
	}
}

func TestConsoleIsForOperators(t *testing.T) {
	longtest.Keep(t, "it is the journey of the operators' console")
	t.Parallel()
	w := mustWorld(t)
	p := w.tab(t)
	ops := w.node("us-east").OpsURL
	p.open(ops + "/console#token=" + w.Companies[0].Token)
	p.shows("sign-in-why", "doesn't belong to an operator")
	if js[bool](p, `!document.getElementById("live").hidden || document.querySelector("#nodes tr") !== null`) {
		t.Error("a manager sees the state of the cluster")
	}
	p.do(chromedp.SendKeys(chromedp.CSS("#sign-in input"), w.OperatorToken), chromedp.Click(chromedp.CSS("#sign-in button")))
	p.await(`document.querySelector("#nodes tr")`)
	answer, err := http.Get(w.node("us-east").PublicURL + "/console")
	if err != nil {
		t.Fatal(err)
	}
	if answer.Body.Close(); answer.StatusCode != http.StatusNotFound { //nolint:errcheck // the status is all that counts
		t.Errorf("the public listener answers /console with %s, want 404", answer.Status)
	}
}

func TestConsoleIsAccessibleInEachLanguageAndScheme(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	p := w.console(t, "eu-west")
	js[bool](p, axe+"; true")
	for _, language := range []string{"de", "es", "ar", "en"} {
		js[bool](p, fmt.Sprintf(`{
			const choice = document.getElementById("language");
			choice.value = %q;
			choice.dispatchEvent(new Event("change"));
		} true`, language))
		p.checkSchemes(language)
	}
	for _, button := range []string{`.degrade`, `[data-company=move]`} {
		js[bool](p, fmt.Sprintf(`document.querySelector(%q).click(), true`, button))
		p.checkSchemes(button)
		p.do(chromedp.Click(chromedp.CSS("#change-cancel")))
	}
}
