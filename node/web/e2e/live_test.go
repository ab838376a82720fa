package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// noPolls keeps the page from looking at the board only because time has passed. It says in rests when the page has
// nothing to do until the next event, and in resumed from which event the latest stream continues.
const noPolls = `{
	window.rests = false;
	window.resumed = "";
	const [plan, ask] = [setTimeout, fetch];
	window.setTimeout = (work, wait, ...more) => {
		if (wait > 20000 && wait < 80000) rests = listens;
		return plan(work, wait > 20000 && wait < 80000 ? 2 ** 31 - 1 : wait, ...more);
	};
	window.fetch = async (url, options) => {
		const streams = String(url).includes("/v1/days/events");
		if (streams || String(url).includes("/v1/days?")) rests = false;
		if (streams) listens = false;
		const answer = await ask(url, options);
		if (streams && answer.ok) {
			listens = new URL(url).origin;
			resumed = options.headers["Last-Event-ID"] ?? "";
		}
		return answer;
	};
	window.listens = false;
}`

// TestBoardHearsOfAPunchAndGoesOnAtAnotherNode kills the node that sends the events.
func TestBoardHearsOfAPunchAndGoesOnAtAnotherNode(t *testing.T) {
	w := mustWorld(t)
	o := w.office(t)
	p := w.tab(t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: noPolls})
	p.do(chromedp.EmulateViewport(1280, 800))
	p.open(o.boardLink(t))
	east, west := w.node("us-east"), w.node("eu-west")
	p.await(`localStorage.getItem("punchclock.endpoints")?.includes("` + east.PublicURL + `")`)

	works := func(name string) string {
		return fmt.Sprintf(`[...document.querySelectorAll("#people tr")].find((row) => row.textContent.includes(%q)).querySelector(".state").textContent === "Clocked in"`, name)
	}
	p.await(`document.querySelector("#people th")`)
	p.await(works("Samir") + " && " + works("Umar"))
	p.await("rests")
	o.manager(t, "POST", "/v1/punches", newPunch{idAt(time.Now()), "e1019", "out", "gate-1"}, new(any))
	p.await("!(" + works("Samir") + ")")

	p.await("rests")
	if from := js[string](p, "String(listens)"); from != west.PublicURL {
		t.Errorf("the board listens at %s, want the node that served it, %s", from, west.PublicURL)
	}
	if err := west.Kill(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := west.Restart(w.browser); err != nil {
			t.Error(err)
		}
	})
	// This punch comes while the board has no stream, or just after.
	o.manager(t, "POST", "/v1/punches", newPunch{idAt(time.Now()), "e1021", "out", "gate-1"}, new(any))
	p.await(fmt.Sprintf("listens === %q", east.PublicURL))
	if from := js[string](p, "resumed"); strings.Trim(from, "0123456789") != "" || from == "" {
		t.Errorf("the stream of the other node continues from %q, want the number of the latest event", from)
	}
	p.await("!(" + works("Umar") + ")")
}

// losableOrigin lets a test cut the page off from the node that served it, and lists in streams where the page has tried to
// listen. The stream breaks only after a read has moved to another node, which changes the order of the endpoints.
const losableOrigin = `{
	window.streams = [];
	window.lost = false;
	const ask = fetch;
	const cut = new AbortController();
	performance.now = () => 0; // The lost node stays last in that order, however slow the machine is.
	window.fetch = async (url, options) => {
		const { origin, pathname } = new URL(url, location.href);
		if (pathname === "/v1/days/events" && lost) streams.push(origin);
		if (origin !== location.origin) {
			if (lost) cut.abort();
			return ask(url, options);
		}
		if (lost) throw new TypeError("Failed to fetch");
		return ask(url, { ...options, signal: cut.signal });
	};
}`

func TestABrokenStreamMovesToAnotherNodeAfterAReadHasMovedThere(t *testing.T) {
	w := mustWorld(t)
	o := w.office(t)
	east := w.node("us-east").PublicURL
	p := w.tab(t)
	p.beforeEachPage(noPolls)
	p.beforeEachPage(losableOrigin)
	p.open(o.boardLink(t))
	p.await(fmt.Sprintf(`rests && localStorage.getItem("punchclock.endpoints")?.includes(%q)`, east))

	js[bool](p, `lost = true, dispatchEvent(new Event("refresh"))`)
	p.await(fmt.Sprintf("listens === %q", east))
	if tried := js[[]string](p, "streams"); len(tried) == 0 || tried[0] != east {
		t.Errorf("the board tried to listen at %v, want %s first", tried, east)
	}
}
