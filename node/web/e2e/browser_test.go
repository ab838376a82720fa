package e2e_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// patience is how long a test waits for a page. Only a test that fails needs all of it. A busy machine needs seconds
// for what takes milliseconds otherwise.
var patience = 2 * time.Minute

var regions = []string{"us-east", "eu-west"}

// world is a cluster of one node in each region, and a browser. The tests share it; each has an employee of its own.
type world struct {
	*cluster.Environment
	server  *testdb.Server
	db      *pgxpool.Pool
	browser context.Context
	// profiles is a folder for the profiles of browsers.
	profiles string
	close    []func() error // in the order of the starts
}

var shared struct {
	once sync.Once
	*world
	err error
}

func TestMain(m *testing.M) {
	// Most tests wait for a page or for a fold. The command line may still say otherwise.
	_ = flag.Set("test.parallel", "3") // the name is a constant of the testing package
	flag.DurationVar(&patience, "patience", patience, "how long to wait for a page")
	flag.Parse()
	code := m.Run()
	if w := shared.world; w != nil {
		if code != 0 && w.Environment != nil { // else it did not start
			w.Keep()
			w.server.Keep()
			fmt.Fprintln(os.Stderr, "logs are kept in", w.Dir())
		}
		for _, stop := range slices.Backward(w.close) {
			if err := stop(); err != nil {
				fmt.Fprintln(os.Stderr, err)
				code = 1
			}
		}
	}
	os.Exit(apiNode.Close(code))
}

func mustWorld(t *testing.T) *world {
	t.Helper()
	longtest.SkipUnlessKept(t)
	longtest.SkipLandingUnlessChosen(t, "it needs a browser")
	if _, err := exec.LookPath(chromium()); err != nil {
		t.Skip("chromium is not on the PATH, so the pages are not tested in a browser: run scripts/setup browser")
	}
	shared.once.Do(func() {
		shared.world = new(world)
		shared.err = shared.start()
	})
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	return shared.world
}

func (w *world) start(flags ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 8*time.Minute) // the first build takes minutes on a busy machine
	defer cancel()
	folder, err := cluster.NewFolder("", "web-test-")
	if err != nil {
		return err
	}
	w.close = append(w.close, folder.Remove)
	binary, err := cluster.Build(ctx, folder.Path)
	if err != nil {
		return err
	}
	if w.server, err = testkit.OpenServer(ctx, regions); err != nil {
		return err
	}
	w.close = append(w.close, func() error { return w.server.Close(context.Background()) })
	database, err := w.server.Migrated(ctx, regions...)
	if err != nil {
		return err
	}
	setup := cluster.Setup{NodesPerRegion: 1, CompaniesPerRegion: 2, Binary: binary}
	if w.Environment, err = setup.Start(ctx, os.Stderr, func(c *cluster.Config) {
		c.Regions = regions
		c.Database = database
		c.Seals = true
		c.ExtraFlags = append(tempo.Flags(), flags...)
		c.ExtraEnv = func(*cluster.Node) []string { return []string{tempo.Variable + "=1"} }
	}); err != nil {
		return err
	}
	w.Tempo = tempo.ForTests()
	w.close = append(w.close, func() error { return w.Close(context.Background()) })
	if w.db, err = pgxpool.New(ctx, w.DatabaseURL(regions[0])); err != nil {
		return err
	}
	w.close = append(w.close, func() error { w.db.Close(); return nil })
	// Otherwise a manager would get the setup guide or Today, depending on whether another test has added people yet.
	state := w.State()
	for _, c := range state.Companies {
		if err := state.Call(ctx, c.Token, "PUT", "/v1/company", `{"setup_done":true}`, new(any)); err != nil {
			return err
		}
	}
	w.profiles = folder.Path
	browser, stop, err := newBrowser(filepath.Join(w.profiles, "browser"))
	w.browser = browser
	w.close = append(w.close, func() error { stop(); return nil })
	return err
}

// chromium names the browser. The headless shell has the same engine, but does not build a window with toolbars for each
// test, and so needs much less processor time.
func chromium() string {
	// Debian's command of this name is a script, and killing that would leave the browser running.
	if path, err := exec.LookPath("/usr/lib/chromium/chromium-headless-shell"); err == nil {
		return path
	}
	return "chromium"
}

// newBrowser starts a browser with a profile, which may exist.
func newBrowser(profile string, more ...chromedp.ExecAllocatorOption) (browser context.Context, stop func(), err error) {
	allocator, end := chromedp.NewExecAllocator(context.Background(), slices.Concat(chromedp.DefaultExecAllocatorOptions[:], []chromedp.ExecAllocatorOption{
		chromedp.ExecPath(chromium()), chromedp.NoSandbox, chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("lang", "en-US"), chromedp.UserDataDir(profile),
	}, more)...)
	browser, quit := chromedp.NewContext(allocator)
	stop = func() { quit(); end() }
	return browser, stop, chromedp.Do(browser)
}

// kit returns the fixtures of the test kit for the world's cluster.
func (w *world) kit(t *testing.T) *testkit.Deployment {
	t.Helper()
	kit, err := testkit.Attach(t.Context(), w.Environment)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = kit.Close(t.Context()) }) // it only closes connections
	return kit
}

// node returns the node of a region.
func (w *world) node(region string) *cluster.Node {
	for _, n := range w.Nodes() {
		if n.Region == region {
			return n
		}
	}
	panic("no node in " + region)
}

// person is an employee of a company whose home is eu-west, in Berlin.
type person struct {
	*world
	company, id string
}

func (w *world) person(id string) person { return person{w, "eu-west-co01", id} }

func (p person) link(t *testing.T, region string) string {
	t.Helper()
	link, err := p.SignInLink(t.Context(), p.node(region).PublicURL, p.company, p.id)
	if err != nil {
		t.Fatal(err)
	}
	return link
}

// rows returns the kinds of the person's rows in the order of their writing.
func (p person) rows(t *testing.T) string {
	t.Helper()
	var kinds string
	err := p.db.QueryRow(t.Context(), `SELECT coalesce(string_agg(kind, ' ' ORDER BY recorded_at), '') FROM punches
		WHERE company_id = $1 AND employee_id = $2`, p.company, p.id).Scan(&kinds)
	if err != nil {
		t.Fatal(err)
	}
	return kinds
}

// tab is a page in a browser without any history.
type tab struct {
	*testing.T
	ctx       context.Context
	incidents *incidents
}

// productionTimers is a script that takes the tempo of tests from a page, for a test of the timers themselves.
const productionTimers = `delete globalThis.punchclockTempo;`

// newTab returns the tab of a context of chromedp. If the test fails, it logs what went wrong in the tab.
func newTab(ctx context.Context, t *testing.T) *tab {
	t.Helper()
	p := &tab{t, ctx, &incidents{pending: make(map[network.RequestID]string)}}
	p.do() // Opening the tab here puts a time limit on it.
	pace := tempo.ForTests()
	p.beforeEachPage(fmt.Sprintf("globalThis.punchclockTempo = { pollDivisor: %d, deadlineFactor: %d };",
		time.Hour/pace.Poll(time.Hour), pace.Limit(time.Hour)/time.Hour))
	if err := chromedp.Listen(ctx, p.incidents.note); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(p.incidents)
		}
	})
	return p
}

func (w *world) tab(t *testing.T, more ...chromedp.ContextOption) *tab {
	t.Helper()
	if len(more) == 0 {
		more = append(more, chromedp.WithNewBrowserContext())
	}
	ctx, cancel := chromedp.NewContext(w.browser, more...)
	t.Cleanup(cancel)
	p := newTab(ctx, t)
	p.do(chromedp.EmulateViewport(390, 760))
	return p
}

func (p *tab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	done := make(chan error, 1)
	go func() { done <- chromedp.Do(p.ctx, steps...) }()
	select {
	case err := <-done:
		if err != nil {
			p.Fatal(err)
		}
	case <-time.After(patience):
		p.Fatal("the browser does not answer")
	}
}

func (p *tab) open(url string) {
	p.Helper()
	p.do(chromedp.Navigate(url))
}

// beforeEachPage makes a script run before those of every page that the tab opens from now on.
func (p *tab) beforeEachPage(script string) {
	p.Helper()
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

// js returns the value of an expression in the page.
func js[T any](p *tab, expression string) T {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		p.Fatalf("%s: %v", expression, err)
	}
	return value
}

// await waits until an expression is true.
func (p *tab) await(expression string) {
	p.Helper()
	pause := 10 * time.Millisecond // grows, because each look keeps three processes busy
	for deadline := time.Now().Add(patience); ; time.Sleep(pause) {
		pause = min(pause*3/2, 100*time.Millisecond)
		ok, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool]("Boolean("+expression+")"))
		if ok {
			return
		}
		if time.Now().After(deadline) || errors.Is(err, context.Canceled) {
			body, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string]("document.body.innerText")) // only for the message
			p.Fatalf("the page does not come to %s (%v). It shows:\n%s", expression, err, body)
		}
	}
}

// refreshUntil makes the page read its data again and again, until a check that waits has passed. The event is "refresh", which
// the manager's application hears, or "online", which every page hears. A screen that shows only its
// latest read ends one read before it begins the next, so a slow response is never lost.
func (p *tab) refreshUntil(event string, check func()) {
	p.Helper()
	refresh := fmt.Sprintf(`dispatchEvent(new Event(%q))`, event)
	timer := js[int](p, refresh+`, setInterval(() => `+refresh+`, 1000)`)
	check()
	js[bool](p, fmt.Sprintf(`clearInterval(%d), true`, timer))
}

// shows waits until an element has a text.
func (p *tab) shows(id, text string) {
	p.Helper()
	p.await(fmt.Sprintf("document.getElementById(%q).textContent.includes(%q)", id, text))
}

// press waits until the button offers an action, and presses it.
func (p *tab) press(label string) {
	p.Helper()
	p.shows("punch", label)
	p.await(`document.getElementById("punch").getAttribute("aria-disabled") === "false"`)
	p.do(chromedp.Click(chromedp.CSS("#punch")))
}

func (p *tab) want(who person, rows string) {
	p.Helper()
	if got := who.rows(p.T); got != rows {
		p.Errorf("the database has the punches %q of %s, want %q", got, who.id, rows)
	}
}

// call sends a command of the DevTools protocol.
func call[P, R any](p *tab, command cdp.Command[P, R], params P) {
	p.Helper()
	if _, err := chromedp.Call(p.ctx, command, params); err != nil {
		p.Fatal(err)
	}
}

var screenshots = flag.Bool("screenshots", false, "write node/web/screenshots again")

func (p *tab) picture(name string) {
	p.Helper()
	p.screenshot(name+"-desktop.png", 1200)
}

func (p *tab) phonePicture(name string) {
	p.Helper()
	p.screenshot(name+"-phone.png", 390)
}

// screenshot writes a picture for the documentation, if the flag asks for it.
func (p *tab) screenshot(file string, width int64) {
	p.Helper()
	if !*screenshots {
		return
	}
	p.await(`!document.querySelector("#punch[aria-disabled=true]")`)
	js[bool](p, `document.getElementById("toast")?.replaceChildren(), true`)
	p.do(chromedp.EmulateViewport(width, 760))
	p.await(fmt.Sprintf("innerWidth === %d", width))
	js[bool](p, "scrollTo(0, 0), new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => drawn(true))))")
	capture := chromedp.FullScreenshot(100)
	// It would shift a short page in Arabic, reach beyond a dialog's backdrop, and misplace fixed navigation.
	if js[bool](p, `document.documentElement.scrollHeight <= innerHeight || !!document.querySelector(":modal, #tabs, .sheet-grid")`) {
		capture = chromedp.CaptureScreenshot()
	}
	picture, err := chromedp.Run(p.ctx, capture)
	if err == nil {
		err = os.WriteFile(filepath.Join("..", "screenshots", file), picture, 0o644)
	}
	if err != nil {
		p.Fatal(err)
	}
	p.do(chromedp.EmulateViewport(390, 760))
}

func (p *tab) scheme(name string) {
	p.Helper()
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: name}},
	})
}

// toggle goes to the tab of a section, and opens or closes the section if it folds. The pages of 0.4 and before have no
// tabs, and all their sections fold. A click at a place would miss when a list above grows in that moment.
func (p *tab) toggle(id string) {
	p.Helper()
	p.await(fmt.Sprintf(`((section) => {
		if (section.hidden) return false;
		document.querySelector("#tabs [aria-controls='" + section.parentElement.id + "']")?.click();
		if (!section.checkVisibility()) return false;
		section.querySelector(":scope > summary")?.click();
		return true;
	})(document.getElementById(%q))`, id))
}
