package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestReleasesPagesKeepWhatTheyStored lets the pages of each release store a sign-in and punches that they cannot send.
// After the upgrade today's pages, at the same origin and in the same browser profile, must show and deliver them. If the
// release seals periods, a second phone keeps a statement across the same upgrade.
func TestReleasesPagesKeepWhatTheyStored(t *testing.T) {
	root := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if root == "" {
		t.Skip("PUNCHCLOCK_LAB_RELEASES is not set: run make compat")
	}
	if _, err := exec.LookPath(chromium()); err != nil {
		t.Fatal("chromium is not on the PATH: run scripts/setup browser")
	}
	const pages = "/src/node/web/web.go" // the first release had no pages
	found, err := filepath.Glob(filepath.Join(root, "*") + pages)
	if err != nil || len(found) == 0 {
		t.Fatalf("PUNCHCLOCK_LAB_RELEASES: found no release with pages in %s (%v)", root, err)
	}
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	last, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range found {
		release := strings.TrimSuffix(file, pages)
		t.Run(filepath.Base(release), func(t *testing.T) {
			if filepath.Base(release) != last {
				longtest.SkipLanding(t, "it runs an earlier release than the last")
			}
			t.Parallel()
			upgradePages(t, filepath.Join(release, "bin", "punchclock"), today, filepath.Base(release) == last)
		})
	}
}

func upgradePages(t *testing.T, release, today string, canRollBack bool) {
	w := releaseWorld(t, release)
	anna, origin := w.person("anna"), w.node("eu-west").PublicURL
	anna.manager(t, "POST", "/v1/roster/employees", map[string]string{"employee": "e1043", "name": "Ben Ott"}, new(any))
	anna.manager(t, "POST", "/v1/roster/badges", map[string]string{"badge": "04A1B2C4", "employee": "e1043"}, new(any))
	var made struct {
		Code string `json:"code"`
	}
	anna.manager(t, "POST", "/v1/codes", map[string]string{"role": "kiosk", "subject": "gate-1"}, &made)

	// The phone signs in by a link, the kiosk by a code, so that both kinds of session are stored.
	phone := w.device(t, "phone", anna.link(t, "eu-west"))
	phone.connect(true)
	phone.press("Clock in")
	phone.shows("status", "Clocked in at ")
	phone.connect(false)
	phone.press("Clock out")
	phone.shows("status", " on this device, ") // the releases word the rest differently
	onPhone := phone.shutDown(2)

	door := w.device(t, "kiosk", origin+"/kiosk")
	door.connect(true)
	door.shows("enrol", "Set up this kiosk")
	door.do(chromedp.SendKeys(chromedp.CSS("#enrol input"), made.Code+"\r"))
	wait(t, "the list of people", func() bool { return js[int](door, kept("lists", "count()")) == 1 })
	door.connect(false)
	js[bool](door, reads(`["04A1B2C4", "0499999999"]`)+" true")
	door.shows("link", "Waiting: 2")
	atDoor := door.shutDown(2)
	phone.want(anna, "in")

	anna.manager(t, "POST", "/v1/codes", map[string]string{"role": "employee", "subject": "e1043"}, &made)
	var copied *keptStatement
	if canSeal(t.Context(), release) {
		copied = w.keepStatement(t)
	}
	w.upgrade(t, today)
	if copied != nil {
		copied.verifyToday(t)
	}

	phone = w.device(t, "phone", origin)
	phone.update()
	phone.shows("who", "anna")
	phone.shows("status", "Saved on this device, waiting to sync")
	phone.await(`document.querySelectorAll("#punches .waiting").length === 1 && document.querySelectorAll("#punches .recorded").length === 1`)
	phone.keeps(onPhone)
	phone.connect(true)
	phone.shows("status", "Clocked out at ")

	door = w.device(t, "kiosk", origin+"/kiosk")
	door.update()
	door.shows("who", "gate-1")
	door.shows("link", "Waiting: 2")
	door.keeps(atDoor)
	js[bool](door, reads(`["04A1B2C4"]`)+" true")
	door.shows("greeting", "Ben Ott") // by the stored list of people, since the API is still out of reach
	door.connect(true)
	door.await(`!document.getElementById("link").textContent.includes("Waiting")`)

	for _, punch := range append(onPhone, atDoor...) {
		var employee, kind string
		var at time.Time
		err := w.db.QueryRow(t.Context(), `SELECT employee_id, kind, punched_at FROM punches WHERE punch_id = $1`, punch["id"]).Scan(&employee, &kind, &at)
		if err != nil || employee != punch["employee"] || kind != punch["kind"] || float64(at.UnixMilli()) != punch["at"] {
			t.Errorf("the release stored %v, and the database has %q of %q at %v (%v)", punch, kind, employee, at, err)
		}
	}
	phone.want(anna, "in out")

	// A link that the release has made adds a second session.
	call(phone, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: "connected = true"})
	phone.accept(origin + "/#code=" + made.Code)
	phone.shows("who", "Ben Ott")
	if canRollBack {
		w.rollBackWithTwoSessions(phone, release)
	}
}

// rollBackWithTwoSessions checks that the release's page finds the new session, and leaves the parked one alone.
func (w *world) rollBackWithTwoSessions(phone *tab, release string) {
	today := w.Binary
	w.replaceNode(phone.T, release)
	phone.fetchPage()
	phone.runsPageOf(filepath.Join(filepath.Dir(release), "..", "src", "node", "web"))
	phone.press("Clock ")
	wait(phone.T, "the punch", func() bool { return w.person("e1043").rows(phone.T) != "" })

	w.replaceNode(phone.T, today)
	phone.update()
	phone.switchTo("anna")
	phone.shows("status", "Clocked out at ")
}

// releaseWorld starts one node of a release. Its browsers are started by device.
func releaseWorld(t *testing.T, binary string) *world {
	t.Helper()
	setup := cluster.Setup{Engine: cluster.Postgres, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: binary}
	env, err := setup.Start(t.Context(), t.Output(), func(c *cluster.Config) {
		c.Regions = []string{"eu-west"}
		c.Seals = canSeal(t.Context(), binary)
		c.ExtraFlags = []string{"--overload-wait=1h"} // a busy machine would tell the pages to upload minutes later
		// No load balancer has to notice that a node is stopping.
		c.ExtraFlags = append(c.ExtraFlags, "--drain-delay=0s")
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			env.Keep()
		}
		if err := env.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	db, err := pgxpool.New(t.Context(), env.DatabaseURL("eu-west"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	env.Tempo = tempo.ForTests()
	return &world{Environment: env, db: db, profiles: env.Path("profiles")}
}

// upgrade migrates the database and replaces the node, which keeps its address.
func (w *world) upgrade(t *testing.T, binary string) {
	t.Helper()
	w.Binary = binary
	if err := w.RemoveNodes(t.Context(), "eu-west", w.Say); err != nil {
		t.Fatal(err)
	}
	if _, err := w.Run(t.Context(), "migrate", "--nodes-stopped", "--database-url="+w.DatabaseURL("eu-west"), "--regions=eu-west"); err != nil {
		t.Fatal(err)
	}
	w.startNode(t, binary)
}

func (w *world) replaceNode(t *testing.T, binary string) {
	t.Helper()
	if err := w.RemoveNodes(t.Context(), "eu-west", w.Say); err != nil {
		t.Fatal(err)
	}
	w.startNode(t, binary)
}

func (w *world) startNode(t *testing.T, binary string) {
	t.Helper()
	if err := w.SetNodes(t.Context(), "eu-west", cluster.NodeGroup{Count: 1, Binary: binary}, w.Say); err != nil {
		t.Fatal(err)
	}
}

// unreachableAPI fails a page's requests to the API until connect. Unlike a browser without a network it lets the
// service worker fetch today's pages, while the release's pages cannot deliver the punches in their place.
const unreachableAPI = `{
	const ask = fetch;
	window.connected = false;
	window.fetch = (url, options) => connected || !String(url).includes("/v1/") ? ask(url, options) : Promise.reject(new TypeError("Failed to fetch"));
}`

// device starts a browser with a profile on disk, and opens a page that cannot reach the API yet.
func (w *world) device(t *testing.T, profile, url string) *tab {
	t.Helper()
	browser, stop, err := newBrowser(filepath.Join(w.profiles, profile))
	t.Cleanup(stop)
	if err != nil {
		t.Fatal(err)
	}
	p := newTab(browser, t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: unreachableAPI})
	p.open(url)
	return p
}

func (p *tab) connect(connected bool) {
	p.Helper()
	js[bool](p, fmt.Sprintf(`connected = %t; connected && dispatchEvent(new Event("online"))`, connected))
}

// shutDown ends the browser in good order once it has a number of punches and a service worker, and returns the punches.
func (p *tab) shutDown(punches int) []map[string]any {
	p.Helper()
	p.await("navigator.serviceWorker.controller")
	list := js[[]map[string]any](p, kept("punches", "getAll()"))
	if len(list) != punches {
		p.Fatalf("the release stored the punches %v, want %d", list, punches)
	}
	if err := chromedp.Cancel(p.ctx); err != nil {
		p.Fatal(err)
	}
	return list
}

// fetchPage replaces the page that the service worker has kept by the node's. It bypasses the HTTP cache, as a page does
// once a visit has named another version.
func (p *tab) fetchPage() {
	p.Helper()
	js[bool](p, `navigator.serviceWorker.getRegistration()
		.then(({ scope }) => navigator.serviceWorker.register("/sw.js", { scope, updateViaCache: "none" }))
		.then((found) => found.update()).then((found) => Boolean(window.worker = found))`)
	p.await(`!worker.installing && !worker.waiting && worker.active.state === "activated"`)
	p.do(chromedp.Reload())
}

// update replaces the release's page by today's.
func (p *tab) update() {
	p.Helper()
	p.fetchPage()
	p.runsPageOf("..")
}

// runsPageOf checks that the page's script is from a folder node/web. The script's name has a hash of its content.
func (p *tab) runsPageOf(web string) {
	p.Helper()
	script := js[string](p, `new URL(document.querySelector("script[type=module]").src).pathname`)
	worker, err := os.ReadFile(filepath.Join(web, "dist", "sw.js")) // it lists the files of the clock-in page and the kiosk
	if err != nil || !strings.Contains(string(worker), script) {
		p.Fatalf("the page runs %s, which is not that of the node (%v)", script, err)
	}
}

// keeps checks that the browser has the release's punches. They may have gained members, and a new attempt to send them
// may have met another problem.
func (p *tab) keeps(old []map[string]any) {
	p.Helper()
	now := js[[]map[string]any](p, kept("punches", "getAll()"))
	if len(now) != len(old) {
		p.Fatalf("the release stored %v, and today's page has %v", old, now)
	}
	for i := range old {
		for name, value := range old[i] {
			if name != "problem" && !reflect.DeepEqual(value, now[i][name]) {
				p.Errorf("%s differs: the release stored %v, and today's page has %v", name, old[i], now[i])
			}
		}
	}
}

// canSeal reports whether a release's executable accepts a key for seals, which those before 0.4 do not.
func canSeal(ctx context.Context, binary string) bool {
	help := exec.CommandContext(ctx, binary, "node", "--help")
	help.Env = []string{} // the lab's variables are no settings of a node
	text, err := help.Output()
	return err == nil && bytes.Contains(text, []byte("--seal-key-file"))
}
