package e2e_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/fetch"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestPressGivesAReceiptAndARow(t *testing.T) {
	longtest.Keep(t, "it is the journey of the clock-in page")
	t.Parallel()
	w := mustWorld(t)
	anna, p := w.person("anna"), w.tab(t)
	p.open(anna.link(t, "us-east"))
	if url := js[string](p, "location.href"); strings.Contains(url, "token") {
		t.Errorf("the token stays in the address bar: %s", url)
	}
	js[bool](p, `{ const send = fetch; window.sent = []; window.fetch = (url, init) => (sent.push({ url, ...init }), send(url, init)) } true`)
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.want(anna, "in")
	p.await(`sent.some(({ url, headers, body }) => url === origin + "/v1/punches" &&
		RegExp("^00-" + JSON.parse(body).id.replaceAll("-", "") + "-[0-9a-f]{16}-00$").test(headers.traceparent))`)
	p.press("Clock out")
	p.shows("status", "Clocked out at ")
	p.want(anna, "in out")
}

// TestPunchesSinceABackupComeBack deletes rows, as the loss and the restore of a database do. It is not parallel: pages of
// all tests would send their punches again.
func TestPunchesSinceABackupComeBack(t *testing.T) {
	w := mustWorld(t)
	rosa, p := w.person("rosa"), w.tab(t)
	exec := func(sql string, args ...any) {
		t.Helper()
		if _, err := w.db.Exec(t.Context(), sql, args...); err != nil {
			t.Fatal(err)
		}
	}
	p.open(rosa.link(t, "us-east"))
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.press("Clock out")
	p.shows("status", "Clocked out at ")
	exec(`DELETE FROM punches WHERE company_id = $1 AND employee_id = $2`, rosa.company, rosa.id)
	p.want(rosa, "")
	t.Cleanup(func() { _, _ = w.db.Exec(context.Background(), `DELETE FROM controls WHERE name = 'resend since'`) })
	exec(`INSERT INTO controls (name, value, version) VALUES ('resend since', $1, 1)`, time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	// The next request of the page hears of it, such as the next press.
	js[bool](p, `(async () => {
		while (!(await fetch("/v1/regions")).headers.get("Punchclock-Resend-Since")) await new Promise((done) => setTimeout(done, 50));
		return true;
	})()`)
	p.press("Clock in")
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(patience); ; <-tick.C {
		var kinds string
		err := w.db.QueryRow(t.Context(), `SELECT coalesce(string_agg(kind, ' ' ORDER BY punch_id), '') FROM punches
			WHERE company_id = $1 AND employee_id = $2`, rosa.company, rosa.id).Scan(&kinds)
		if err == nil && kinds == "in out in" {
			return
		}
		if err != nil || time.Now().After(deadline) {
			t.Fatalf("the database has the punches %q, %v; want the lost in and out before the new in", kinds, err)
		}
	}
}

// stored counts the punches in the outbox, whatever their state.
const stored = `new Promise((done) => {
	indexedDB.open("punchclock").onsuccess = (e) =>
		{ e.target.result.transaction("punches").objectStore("punches").count().onsuccess = (e) => done(e.target.result) }
})`

func TestDoublePressInTwoTabsIsOnePunch(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	ben, one := w.person("ben"), w.tab(t)
	one.open(ben.link(t, "us-east"))
	one.shows("punch", "Clock in")
	two := w.tab(t, chromedp.WithExistingBrowserContext(chromedp.FromContext(one.ctx).BrowserContextID))
	two.open(w.node("us-east").PublicURL) // the first tab has signed in
	two.shows("punch", "Clock in")
	for _, p := range []*tab{one, two} {
		js[bool](p, `document.getElementById("punch").click(), document.getElementById("punch").click(), true`)
	}
	for _, p := range []*tab{one, two} {
		p.shows("status", "Clocked in at ")
		p.press("Clock out") // the tab has done all that the first press began
		p.shows("status", "Clocked out at ")
		break
	}
	two.shows("status", "Clocked out at ")
	if n := js[int](one, stored); n != 2 {
		t.Errorf("the outbox has %d punches, want an in and an out", n)
	}
	one.want(ben, "in out")
}

// holdable lets a test hold back an answer. On a busy machine the page would leave the node after 3 s. And Chromium
// does not always pause a request that has passed a service worker.
const holdable = `AbortSignal.timeout = () => undefined; navigator.serviceWorker.register = () => new Promise(() => {})`

// TestNodeThatDiesBeforeItsAnswer holds back the answer of a node that has committed the punch, and kills the node. The
// page must ask another region with the same id.
func TestNodeThatDiesBeforeItsAnswer(t *testing.T) {
	w := mustWorld(t)
	carla, p := w.person("carla"), w.tab(t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: holdable})
	p.open(carla.link(t, "us-east"))
	p.await(`localStorage.getItem("punchclock.endpoints")?.includes("` + w.node("eu-west").PublicURL + `")`)
	answers := make(chan fetch.RequestID, 1)
	err := chromedp.Listen(p.ctx, func(event any) {
		if paused, ok := event.(*fetch.EventRequestPaused); ok {
			answers <- paused.RequestID
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	call(p, fetch.Enable, fetch.EnableParams{Patterns: []*fetch.RequestPattern{
		{URLPattern: w.node("us-east").PublicURL + "/v1/punches", RequestStage: fetch.RequestStageResponse},
	}})
	p.press("Clock in")
	wait(t, "the node's answer", func() bool { return len(answers) > 0 })
	answer := <-answers
	p.want(carla, "in")
	p.shows("status", "Saved on this device")
	node := w.node("us-east")
	if err := node.Kill(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := node.Restart(w.browser); err != nil {
			t.Error(err)
		}
	})
	call(p, fetch.FailRequest, fetch.FailRequestParams{RequestID: answer, ErrorReason: network.ErrorReasonConnectionReset})
	p.shows("status", "Clocked in at ")
	p.want(carla, "in")
	p.press("Clock out")
	p.shows("status", "Clocked out at ")
	p.want(carla, "in out")
}

func (p *tab) offline(offline bool) {
	p.Helper()
	call(p, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		EmulateOfflineServiceWorker: &offline,
		MatchedNetworkConditions:    []*network.Conditions{{Offline: offline, DownloadThroughput: -1, UploadThroughput: -1}},
	})
	call(p, network.OverrideNetworkState, network.OverrideNetworkStateParams{Offline: offline, DownloadThroughput: -1, UploadThroughput: -1})
}

func TestPunchSurvivesAReloadWithoutNetwork(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	david, p := w.person("david"), w.tab(t)
	p.open(david.link(t, "us-east"))
	p.await("navigator.serviceWorker.controller")
	found, err := chromedp.Call(p.ctx, page.GetInstallabilityErrors, cdp.Empty{})
	if err != nil {
		t.Fatal(err)
	}
	for _, reason := range found.InstallabilityErrors {
		if reason.ErrorID != "in-incognito" { // each test has a window without a history
			t.Errorf("the page cannot be installed: %+v", reason)
		}
	}
	p.await(`localStorage.getItem("punchclock.zone")`) // all that the first visit learns
	p.offline(true)
	p.press("Clock in")
	p.shows("status", "Saved on this device, waiting to sync")
	p.shows("notes", "You're offline")
	p.do(chromedp.Reload())
	p.shows("status", "Saved on this device, waiting to sync")
	p.shows("punch", "Clock out")
	p.want(david, "")
	p.offline(false)
	p.shows("status", "Clocked in at ")
	p.want(david, "in")
}

func TestClockIsSetBackBetweenTwoPresses(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	emma, p := w.person("emma"), w.tab(t)
	p.open(emma.link(t, "us-east"))
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	js[bool](p, `{ const right = Date.now; Date.now = () => right() - 3_600_000; } true`)
	p.press("Clock out")
	p.shows("status", "Clocked out at ")
	p.shows("notes", "This device's clock is 60 minutes slow")
	p.shows("punch", "Clock in")
	p.want(emma, "in out")
}

// TestClockIn2063 holds that a punch of a clock far ahead is shown until a person has seen it, and is removed afterwards.
func TestClockIn2063(t *testing.T) {
	t.Parallel()
	t.Run("two nodes", func(t *testing.T) { clockIn2063(t, "marty", "") })
	t.Run("one node", func(t *testing.T) { clockIn2063(t, "emmett", `localStorage.setItem("punchclock.endpoints", "[]");`) })
}

// clockIn2063 runs a script in the page before it sets the clock.
func clockIn2063(t *testing.T, employee, script string) {
	w := mustWorld(t)
	marty, p := w.person(employee), w.tab(t)
	p.open(marty.link(t, "us-east"))
	p.press("Clock in") // the page learns the other endpoints
	p.shows("status", "Clocked in at ")
	p.await(`localStorage.getItem("punchclock.endpoints")`)
	js[bool](p, script+`{ const right = Date.now; Date.now = () => right() + Date.UTC(2063, 0) - Date.UTC(2026, 0); } true`)
	p.press("Clock out")
	p.shows("notes", "was not recorded")
	p.do(chromedp.Click(chromedp.CSS("#notes button")))
	p.await(`!document.getElementById("notes").textContent.includes("was not recorded")`)
	p.shows("punches", "Not recorded")
	p.do(chromedp.Reload()) // the clock is right again, which is more than two weeks from the moment of the click
	p.shows("status", "Clocked in at ")
	p.await(`dispatchEvent(new Event("online")), !document.getElementById("punches").textContent.includes("Not recorded")`)
	p.want(marty, "in")
}

// refuseStorage answers as Chromium does when a person forbids sites to store data.
const refuseStorage = `{
	const refuse = () => { throw new DOMException("Access is denied for this document.", "SecurityError") };
	Object.defineProperty(window, "localStorage", { get: refuse });
	IDBFactory.prototype.open = refuse;
}`

func TestBrowserThatRefusesStorage(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	felix, p := w.person("felix"), w.tab(t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: refuseStorage})
	p.open(felix.link(t, "us-east"))
	p.press("Clock in")
	p.shows("notes", "Storage is blocked")
	p.shows("status", "Clocked in at ")
	p.want(felix, "in")
}

func TestPunchThatIsRefusedForGoodIsShownAndKept(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	ghost, p := person{w, "ghost", "ines"}, w.tab(t) // the database has no such company
	p.open(ghost.link(t, "us-east"))
	p.press("Clock in")
	p.shows("notes", "was not recorded: you don't have access")
	p.shows("punch", "Clock in")
	p.do(chromedp.Click(chromedp.CSS("#notes button")))
	p.await(`!document.getElementById("notes").textContent.includes("was not recorded")`)
	p.do(chromedp.Reload())
	p.shows("punches", "Not recorded")
}

func TestPunchesWaitUntilThePersonSignsInAgain(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	jonas, p := w.person("jonas"), w.tab(t)
	link := jonas.link(t, "us-east")
	p.open(link[:strings.LastIndex(link, ".")] + ".AAAA") // no node takes this signature
	p.shows("sign-in", "Your session has expired")
	p.press("Clock in")
	p.shows("status", "Saved on this device, waiting to sync")
	p.want(jonas, "")
	p.open(link)
	p.shows("status", "Clocked in at ")
	p.want(jonas, "in")
}

// posts counts the finished requests of the page by path.
const posts = `performance.getEntriesByType("resource").reduce((n, { name }) => {
	const path = new URL(name).pathname;
	return { ...n, [path]: (n[path] ?? 0) + 1 };
}, {})`

func TestPunchesOfASuspendedCompanyWait(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	klara, p := person{w, "us-east-co01", "klara"}, w.tab(t)
	operate := func(command string) {
		t.Helper()
		if _, err := w.Run(t.Context(), "company", command, klara.company, "--database-url="+w.DatabaseURL("us-east")); err != nil {
			t.Fatal(err)
		}
	}
	p.open(klara.link(t, "us-east"))
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	operate("suspend")
	p.press("Clock out")
	p.shows("notes", "account is suspended")
	js[bool](p, `dispatchEvent(new Event("online"))`) // no reason to ask before the time in Retry-After
	p.press("Clock in")                               // the first attempt of a person is always sent
	p.await(posts + `["/v1/punches"] === 3`)
	if js[bool](p, posts+`["/v1/punches/batch"] > 0`) {
		t.Error("the page sent its outbox before the time in Retry-After")
	}
	p.want(klara, "in")
}
