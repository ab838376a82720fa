package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// gate is a company with kiosks. Three of its people have badges, and two have PINs.
const gate = "us-east-co02"

var hired sync.Once

// kiosk is a tab with a kiosk's page, and a keyboard.
type kiosk struct {
	*tab
	person           // the company
	at     time.Time // of the latest key
}

func (w *world) kiosk(t *testing.T, name string, in *tab) *kiosk {
	t.Helper()
	company := person{w, gate, ""}
	hired.Do(func() {
		company.manager(t, "POST", "/v1/roster/employees", []map[string]string{
			{"employee": "e1042", "name": "Anna Berg"}, {"employee": "e1043", "name": "Ben Ott", "pin": "4711"}, {"employee": "e1044", "name": "Dina Haddad"},
			{"employee": "e1045", "name": "Carla Ruiz", "pin": "0815"},
		}, new(any))
		company.manager(t, "POST", "/v1/roster/badges", []map[string]string{
			{"badge": "04A1B2C3", "employee": "e1042"}, {"badge": "04A1B2C4", "employee": "e1043"}, {"badge": "04A1B2C5", "employee": "e1044"},
		}, new(any))
		company.listed(t, "04A1B2C5")
	})
	link, err := w.KioskLink(t.Context(), w.node("us-east").PublicURL, gate, name)
	if err != nil {
		t.Fatal(err)
	}
	if in == nil {
		in = w.tab(t)
	}
	in.do(chromedp.EmulateViewport(1280, 800))
	in.open(link)
	k := &kiosk{in, company, time.Now()}
	k.await(`document.getElementById("prompt")?.textContent.includes("scan your badge")`)
	wait(t, "the list of people", func() bool { return js[int](in, kept("lists", "count()")) == 1 })
	return k
}

// kept reads the database of the page.
func kept(store, query string) string {
	return fmt.Sprintf(`new Promise((done) => {
		indexedDB.open("punchclock").onsuccess = (e) =>
			{ e.target.result.transaction(%q).objectStore(%q).%s.onsuccess = (e) => done(e.target.result) }
	})`, store, store, query)
}

// keys presses keys, with \r for Enter, and with a time between them, whatever time the test needs for it.
func (k *kiosk) keys(text string, gap time.Duration) {
	k.Helper()
	k.at = k.at.Add(time.Second)
	k.do(chromedp.KeyEvent(text, func(key *input.DispatchKeyEventParams) {
		if key.Type == input.DispatchKeyEventTypeKeyDown || key.Type == input.DispatchKeyEventTypeRawKeyDown {
			k.at = k.at.Add(gap)
		}
		key.Timestamp = input.TimeSinceEpoch(float64(k.at.UnixMicro()) / 1e6)
	}))
}

// holdKeyTimers keeps the timers that characters start from firing until releaseKeyTimers is called. They become intervals,
// which clearTimeout cancels too.
const holdKeyTimers = `{
	const original = setTimeout;
	let held = true;
	window.releaseKeyTimers = () => { held = false; window.setTimeout = original; return true };
	window.setTimeout = (act, delay, ...more) => {
		if (window.event?.key?.length !== 1) return original(act, delay, ...more);
		const id = setInterval(() => { if (!held) { clearInterval(id); act(...more) } }, delay);
		return id;
	};
} true`

// badge types a number as a reader does. Each key is a call to the browser, so a busy machine can pause between two keys
// as no reader would. The page would take half a second of silence for the end of the badge.
func (k *kiosk) badge(number string) {
	k.Helper()
	js[bool](k.tab, holdKeyTimers)
	k.keys(number+"\r", 4*time.Millisecond)
	js[bool](k.tab, "releaseKeyTimers()")
}

func (k *kiosk) types(number string) { k.Helper(); k.keys(number+"\r", 180*time.Millisecond) }

// reads lets a reader type badges within one task of the page, so that it draws nothing between them. All keys have one
// time, after a pause. With their own times a busy machine would split a badge.
func reads(badges string) string {
	return fmt.Sprintf(`{ const value = performance.now() + 1000; for (const badge of %s) for (const key of [...badge, "Enter"]) {
		const event = new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true });
		document.body.dispatchEvent(Object.defineProperty(event, "timeStamp", { value }));
	} }`, badges)
}

// counts returns the punches of ids that begin with a text, and how many ids there are.
func (k *kiosk) counts(prefix string) (punches, ids int) {
	k.Helper()
	err := k.db.QueryRow(k.Context(), `SELECT count(*), count(DISTINCT employee_id) FROM punches WHERE company_id = $1 AND employee_id LIKE $2 || '%'`,
		k.company, prefix).Scan(&punches, &ids)
	if err != nil {
		k.Fatal(err)
	}
	return punches, ids
}

func TestKioskGreetsOneAfterTheOther(t *testing.T) {
	longtest.Keep(t, "it is the journey of the kiosk")
	t.Parallel()
	w := mustWorld(t)
	k := w.kiosk(t, "gate-1", nil)
	k.badge("04A1B2C3")
	k.shows("greeting", "Anna Berg")
	k.shows("greeting", "Recorded")
	// Ben follows while the kiosk greets Anna once more. The page watches, because a greeting ends after some seconds.
	js[bool](k.tab, `new Promise((done) => {
		const has = (id, name) => document.getElementById(id).textContent.includes(name);
		new MutationObserver(() => has("greeting", "Ben Ott") && has("earlier", "Anna Berg") && done(true))
			.observe(document.body, { childList: true, subtree: true, characterData: true });
		`+reads(`["04A1B2C3", "04A1B2C4"]`)+`
	})`)
	k.badge("04a1b2c5")
	k.shows("greeting", "Dina Haddad")
	k.badge("0499999999")
	k.shows("greeting", "Badge not assigned")
	unknown := person{w, gate, "0499999999"}
	wait(t, "the punch of the unknown badge", func() bool { return unknown.rows(t) == "auto" })

	js[bool](k.tab, reads(`Array.from({ length: 60 }, (_, i) => "fast-" + i)`)+" true")
	wait(t, "60 punches of 60 badges", func() bool { punches, _ := k.counts("fast-"); return punches >= 60 })
	if punches, ids := k.counts("fast-"); punches != 60 || ids != 60 {
		t.Errorf("60 badges in one moment made %d punches of %d badges", punches, ids)
	}
	js[bool](k.tab, reads(`["twice", "twice", "twice"]`)+" true")
	k.shows("greeting", "Already recorded at")
	wait(t, "an empty outbox", func() bool {
		return js[int](k.tab, kept("punches", `index("state").count(IDBKeyRange.bound(["waiting"], ["waiting", []]))`)) == 0
	})
	if punches, _ := k.counts("twice"); punches != 1 {
		t.Errorf("a badge that was read three times made %d punches, want 1", punches)
	}
}

func TestNumbersPINsAndCodesAtAKiosk(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	k := w.kiosk(t, "gate-2", nil)
	ben, anna, carla := person{w, gate, "e1043"}, person{w, gate, "e1042"}, person{w, gate, "e1045"}
	k.do(chromedp.Click(chromedp.CSS(`#kinds [value="out"]`)))
	k.types("1043")
	k.shows("prompt", "Enter your PIN")
	k.types("1234")
	k.shows("greeting", "Wrong PIN")
	k.keys("47", 180*time.Millisecond)
	k.shows("typed", "••")
	k.keys("11\r", 180*time.Millisecond)
	k.shows("greeting", "Clocked out, ")
	wait(t, "Ben's punch", func() bool { return ben.rows(t) == "out" })
	k.types("x7")
	k.shows("prompt", "find x7")
	k.do(chromedp.Click(chromedp.CSS("#prompt button")))
	k.shows("greeting", "Badge not assigned")

	k.offline(true)
	k.shows("link", "No connection")
	k.types("1045")
	k.shows("greeting", "Saved on this kiosk")
	k.do(chromedp.Reload())
	k.shows("link", "Waiting: ")
	k.offline(false)
	wait(t, "the punch from before the reload", func() bool { return carla.rows(t) == "auto" })
	var note string
	if err := k.db.QueryRow(t.Context(), `SELECT note FROM punches WHERE company_id = $1 AND employee_id = $2`, gate, carla.id).Scan(&note); err != nil ||
		!strings.HasPrefix(note, "PIN not checked") {
		t.Errorf("a punch without a check of the PIN has the note %q (%v)", note, err)
	}

	phone := w.tab(t)
	phone.open(anna.link(t, "us-east"))
	phone.toggle("code")
	phone.await(`document.getElementById("drawn").ariaLabel`)
	k.badge(js[string](phone, `document.getElementById("drawn").ariaLabel`))
	k.shows("greeting", "Anna Berg")
	wait(t, "Anna's punch", func() bool { return anna.rows(t) == "auto" })
	k.badge("PC.e1042.0123456789AB")
	k.shows("greeting", "This code has expired")
}

func TestAThousandPunchesSurviveTheEndOfTheBrowser(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	profile := filepath.Join(w.profiles, "kiosk")
	start := func() (*tab, func()) {
		t.Helper()
		browser, stop, err := newBrowser(profile)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(stop)
		return newTab(browser, t), stop
	}
	page, _ := start()
	k := w.kiosk(t, "gate-3", page)
	k.await("navigator.serviceWorker.controller")
	k.offline(true)
	for held := 0; held < 1000; held += 50 { // each punch waits for the disk, so one wait for all would measure the machine
		js[bool](k.tab, reads(fmt.Sprintf(`Array.from({ length: 50 }, (_, i) => "held-" + (%d + i))`, held))+" true")
		wait(t, "50 more stored punches", func() bool { return js[int](k.tab, kept("punches", "count()")) == held+50 })
	}
	k.shows("link", "Waiting: 1,000")
	// Chromium writes localStorage some seconds late, and a fast machine gets here before it has written the kiosk's sign-in.
	wait(t, "the sign-in on the disk", func() bool {
		logs, _ := filepath.Glob(filepath.Join(profile, "Default", "Local Storage", "leveldb", "*.log"))
		return slices.ContainsFunc(logs, func(name string) bool {
			content, _ := os.ReadFile(name)
			return bytes.Contains(content, []byte("punchclock.kiosk-session"))
		})
	})
	if err := chromedp.FromContext(k.ctx).Browser.Process().Kill(); err != nil {
		t.Fatal(err)
	}
	<-k.ctx.Done()

	page, _ = start()
	page.offline(true)
	page.open(w.node("us-east").PublicURL + "/kiosk")
	page.shows("link", "Waiting: 1,000")
	page.offline(false)
	page.shows("link", "Connected")
	wait(t, "1000 punches", func() bool { punches, _ := k.counts("held-"); return punches >= 1000 })
	page.await(`!document.getElementById("link").textContent.includes("Waiting")`)
	if punches, badges := k.counts("held-"); punches != 1000 || badges != 1000 {
		t.Errorf("1000 badges made %d punches of %d badges", punches, badges)
	}
	wait(t, "the report that the kiosk holds nothing", func() bool {
		var waiting int
		err := w.db.QueryRow(context.WithoutCancel(t.Context()), `SELECT waiting FROM sources WHERE company_id = $1 AND source = 'gate-3' AND reported_at IS NOT NULL`, gate).Scan(&waiting)
		return err == nil && waiting == 0
	})
}

func TestKioskIsAccessibleInEachLanguageAndScheme(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	p := w.tab(t)
	p.open(w.node("us-east").PublicURL + "/kiosk")
	p.shows("enrol", "Set up this kiosk")
	p.picture("kiosk-enrol")
	js[bool](p, axe+"; true")
	p.checkSchemes("without a sign-in")
	p.open("about:blank") // another fragment alone would load no page
	k := w.kiosk(t, "gate-4", p)
	js[bool](p, axe+"; true")
	prompts := map[string]string{"es": "acerque su tarjeta", "de": "Ausweis scannen", "en": "scan your badge", "ar": "قرّب بطاقتك"}
	speak := func(language string) {
		js[bool](p, fmt.Sprintf(`{
			const choice = document.getElementById("language");
			choice.value = %q;
			choice.dispatchEvent(new Event("change"));
		} true`, language))
		p.shows("prompt", prompts[language])
	}
	for language := range prompts {
		speak(language)
		p.checkSchemes(language)
	}
	for language := range prompts {
		speak(language)
		k.badge("04A1B2C3")
		p.await(`!document.getElementById("greeting").hidden`)
		p.checkSchemes(language + ", a greeting")
	}
}
