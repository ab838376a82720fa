package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// code returns a one-time code for the person, or for a kiosk or manager of the company.
func (p person) code(t *testing.T, role string) (code, link string) {
	t.Helper()
	line, err := p.Run(t.Context(), "enrol", "create", p.company, p.id, "--role="+role, "--public-url="+p.node("us-east").PublicURL,
		"--database-url="+p.OperatorURL("us-east"))
	parts := strings.Split(line, "\t")
	if err != nil || len(parts) != 3 {
		t.Fatalf("punchclock enrol create: %q, %v", line, err)
	}
	return parts[1], parts[2]
}

// use types a one-time code into the page.
func (p *tab) use(code string) {
	p.Helper()
	p.await(`document.querySelector("#sign-in form")`)
	js[bool](p, fmt.Sprintf(`{
		const form = document.querySelector("#sign-in form");
		form.code.value = %q;
		form.requestSubmit();
	} true`, code))
}

func TestOneTimeCodeSignsInUntilSignOut(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	lena, p := w.person("lena"), w.tab(t)
	code, _ := lena.code(t, "employee")
	p.open(w.node("us-east").PublicURL)
	p.use("AAAA-BBBB-CCCC")
	p.shows("sign-in", "This code is invalid or has expired")
	js[bool](p, axe+"; true")
	for _, problem := range p.broken() {
		t.Errorf("with a wrong code: %s", problem)
	}
	p.use(strings.ToLower(strings.ReplaceAll(code, "-", " ")))
	p.shows("who", "lena")
	p.do(chromedp.Reload())
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.offline(true)
	p.press("Clock out")
	p.shows("status", "Saved on this device, waiting to sync")
	p.hitInMenu("Sign out")
	p.await(`document.querySelector("dialog[open]")`)
	js[bool](p, axe+"; true")
	for _, problem := range p.broken() {
		t.Errorf("while signing out: %s", problem)
	}
	p.offline(false)
	p.do(chromedp.Click(chromedp.CSS("dialog .main")))
	p.shows("sign-in", "Please sign in")
	next, link := lena.code(t, "employee")
	p.open("about:blank") // another fragment alone would load no page
	p.accept(link)
	p.shows("status", "Clocked out at ")
	if url := js[string](p, "location.href"); strings.Contains(url, next) {
		t.Errorf("the code stays in the address bar: %s", url)
	}
	p.want(lena, "in out")
}

// lateRefusal holds the first refused read of punches back until the page calls release.
const lateRefusal = `{
	const send = fetch, released = new Promise((done) => { window.release = done; });
	window.fetch = async (...call) => {
		const response = await send(...call);
		if (response.status === 401 && call[0].includes("/v1/me") && !window.held) await (window.held = released);
		return response;
	};
} true`

func TestRevokedSessionKeepsItsPunches(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	maria, p := w.person("maria"), w.tab(t)
	_, link := maria.code(t, "employee")
	p.accept(link)
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	js[bool](p, lateRefusal)
	if out, err := w.Run(t.Context(), "enrol", "revoke", maria.company, maria.id, "--database-url="+w.OperatorURL("us-east")); err != nil || !strings.HasPrefix(out, "1 ") {
		t.Fatalf("punchclock enrol revoke: %s %v", out, err)
	}
	p.await(`(dispatchEvent(new Event("online")), document.getElementById("sign-in").textContent.includes("Your session has expired"))`)
	p.press("Clock out")
	p.shows("status", "Saved on this device, waiting to sync")
	p.want(maria, "in")
	code, _ := maria.code(t, "employee")
	p.use(code)
	p.shows("status", "Clocked out at ")
	p.want(maria, "in out")

	// A late refusal of the old token does not end the new session.
	js[bool](p, "release(); true")
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.want(maria, "in out in")
	p.await(`document.getElementById("sign-in").hidden`)
}

func TestManagerMakesACode(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	w := s.world
	boss, olga, board, phone := person{w, s.company, "boss"}, person{w, s.company, "olga"}, w.tab(t), w.tab(t)
	_, link := boss.code(t, "manager")
	board.accept(link)
	board.hit("More")
	board.hit("People")
	board.click(`tbody a[href*=olga]`)
	board.sees("Role and devices")
	board.hit("Invite")
	board.await(`document.querySelector(".invitation code")`)
	phone.open(w.node("eu-west").PublicURL)
	phone.use(js[string](board, `document.querySelector(".invitation code").textContent`))
	phone.press("Clock in")
	phone.shows("status", "Clocked in at ")
	phone.want(olga, "in")
	board.hit("Close")
	board.signOutEverywhere()
	phone.await(`(dispatchEvent(new Event("online")), document.getElementById("sign-in").textContent.includes("Your session has expired"))`)
}
