package e2e_test

import (
	"fmt"
	"testing"
)

// busy adds Punchclock-Upload-After to each response, and sheds as many punches as node.refusals says. node.posts lists the
// paths that punches were sent to.
const busy = `{
	window.node = { after: 1800, refusals: 0, posts: [] };
	AbortSignal.timeout = () => undefined; // a slow machine must not cause further attempts
	const ask = fetch;
	window.fetch = async (url, options) => {
		const path = new URL(url).pathname;
		const shed = path.startsWith("/v1/punches") && node.posts.push(path) && node.refusals-- > 0;
		const response = shed ? Response.json({ code: "overloaded" }, { status: 503, headers: { "Retry-After": 1 } }) : await ask(url, options);
		const headers = new Headers(response.headers);
		headers.set("Punchclock-Upload-After", node.after);
		return Object.defineProperty(response, "headers", { value: headers });
	};
}`

func TestRefusedPressDoesNotWaitForTheUploadSlot(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/", s.TokenOf("employee", "anna"), busy, "node.refusals = 2")
	p.press("Clock in")
	p.shows("status", "Clocked in at")
	if got, want := js[string](p, "node.posts.join()"), "/v1/punches,/v1/punches,/v1/punches"; got != want {
		t.Errorf("a press that was shed twice went to %s, want %s", got, want)
	}
}

func TestLaterResponsesDoNotPostponeAnUpload(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/", s.TokenOf("employee", "anna"), busy)
	p.shows("status", "not clocked in")
	at := s.At(7, 0)
	js[bool](p, fmt.Sprintf(`new Promise((done) => {
		indexedDB.open("punchclock").onsuccess = (e) => {
			const tx = e.target.result.transaction("punches", "readwrite");
			tx.objectStore("punches").add({ id: %q, company: %q, employee: "anna", kind: "in", at: %d, order: 1, state: "waiting" });
			tx.oncomplete = () => done(true);
		};
	})`, idAt(at), s.company, at.UnixMilli()))
	js[bool](p, `dispatchEvent(new Event("online"))`)
	p.press("Clock in")
	p.shows("status", "Clocked in at")
	if got := js[string](p, "node.posts.join()"); got != "/v1/punches" {
		t.Fatalf("before its upload slot the page posted to %s, want only the press", got)
	}
	js[bool](p, `node.after = 6, true`) // comesTo gets a response every two seconds
	p.comesTo("#punches li.recorded:last-child", "7:00 AM")
}
