package e2e_test

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

const tokenInUse = `JSON.parse(localStorage["punchclock.session"]).token`

// switchTo chooses a session in the switcher, and waits for the next page.
func (p *tab) switchTo(label string) {
	p.Helper()
	p.await(`((e) => e && !e.hidden && (e.click(), window.leaving = true))(document.getElementById("switch"))`)
	p.hit(label)
	p.await(`!window.leaving`)
}

func namedShop(t *testing.T, name string, people ...string) *shop {
	t.Helper()
	s := newShop(t, people...)
	api[object](s, s.token, "PUT /v1/company", object{"name": name, "setup_done": true}, 200)
	return s
}

func TestLinkSurvivesAScannerAndAnIPhonesBrowser(t *testing.T) {
	t.Parallel()
	s := namedShop(t, "<img src=x>", "anna")
	link := s.URL() + "/#code=" + s.Invitation(s.token, "anna")
	scanner, safari, app := s.tab(t), s.tab(t), s.tab(t)
	scanner.open(link)
	scanner.sees("Sign in as ANNA · <img src=x>")

	call(safari, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: "Mozilla/5.0 (iPhone)"})
	safari.open(link)
	safari.sees("Install the app first")
	safari.sound()
	app.open(s.URL())
	app.use(js[string](safari, `document.querySelector("dialog code").textContent`))
	app.shows("who", "ANNA")

	scanner.do(chromedp.Reload())
	scanner.sees("This code is invalid")
}

func TestOwnerTriesAnEmployeesLink(t *testing.T) {
	t.Parallel()
	s := namedShop(t, "Cafe", "olga", "anna", "ben")
	p := s.tab(t)
	p.accept(s.URL() + "/#code=" + s.OwnerCode("olga"))
	p.await(`location.pathname === "/board"`)
	code := "/#code=" + s.Invitation(s.token, "anna")
	for _, link := range []string{code, "/board#token=" + s.TokenOf("employee", "ben")} {
		p.open(s.URL() + link)
		p.sees("OLGA · Cafe stays signed in")
		p.hit("Cancel")
	}
	p.await(`document.getElementById("menu")`)
	p.accept(s.URL() + code)
	p.shows("who", "ANNA")

	// A manager's invitation gives her fewer roles, so it must not replace her own session either.
	p.accept(s.URL() + "/#code=" + s.Invitation(s.token, "olga"))
	p.shows("who", "OLGA")
	p.switchTo("OLGA · Cafe (Owner)")
	p.await(`document.getElementById("menu")`)
	p.open(s.URL() + "/#code=AAAA-BBBB-CCCC")
	p.sees("This code is invalid")
}

func TestBookkeeperHoldsThreeCompanies(t *testing.T) {
	t.Parallel()
	var shops []*shop
	var codes []string
	for _, name := range []string{"Bakery", "Cafe", "Diner"} {
		s := namedShop(t, name, "olga", "pat")
		owner := s.SessionOf(s.OwnerCode("olga"))
		s.Grant(owner, "pat", "payroll", "", 200)
		shops, codes = append(shops, s), append(codes, s.Invitation(owner, "pat"))
	}
	p, site := shops[0].tab(t), shops[0].URL()
	at := func(company string) {
		t.Helper()
		p.await(`location.pathname.startsWith("/board/payrun")`)
		p.shows("who", company)
	}
	p.accept(site + "/#code=" + codes[0])
	at("Bakery")
	p.accept(site + "/board#code=" + codes[1])
	at("Cafe")
	p.click("#switch")
	p.sound()
	p.hit("Add a company")
	p.use(codes[2])
	at("Diner")

	// Her id is the same everywhere, so another company would accept the punch.
	p.open(site)
	p.shows("company", "Diner")
	js[bool](p, unreachableAPI+" true")
	p.press("Clock in")
	p.shows("status", "waiting to sync")
	p.switchTo("PAT · Bakery")
	at("Bakery")
	pat := func(i int) person { return person{shops[i].world, shops[i].company, "pat"} }
	wait(t, "the punch at the diner", func() bool { return pat(2).rows(t) == "in" })
	p.want(pat(0), "")
	p.await(`!localStorage["punchclock.summary"]?.includes("Diner")`)

	p.open(site + "/#code=" + codes[1]) // a spent link leads to its own company
	at("Cafe")
	p.hit("More")
	p.click("#sign-out")
	p.hit("Sign out")
	at("Bakery")
}

// The three clock-in pages of a bookkeeper would otherwise look alike.
func TestAPageThatHasReadNothingNamesItsCompany(t *testing.T) {
	t.Parallel()
	s := namedShop(t, "Cafe", "anna")
	p := s.tab(t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
		Source: `{ const ask = fetch; window.fetch = (url, options) => /\/v1\/(session|sign-in)/.test(url) ? ask(url, options) : Promise.reject(new TypeError()); }`,
	})
	p.open(s.URL())
	for _, other := range []string{"1234 5678", "AAAA-BBBB-CCCC-DDDD-EEEE"} {
		p.use(other)
		p.sees("use its button below")
	}
	p.use(s.Invitation(s.token, "anna"))
	p.shows("company", "Cafe")
	p.shows("who", "ANNA")
	p.click("#sign-out")
	p.sees("Devices and passkeys that you added here may be signed out too")
}

func TestASignInWithFewerRolesSaysSo(t *testing.T) {
	t.Parallel()
	s := namedShop(t, "Cafe", "olga")
	s.SessionOf(s.OwnerCode("olga"))
	p := s.tab(t)
	p.open(s.URL())
	p.use(s.Invitation(s.token, "olga"))
	p.hitInMenu("Your account")
	p.sees("This sign-in lacks some of your roles")
}

func TestKioskSignsEveryoneOut(t *testing.T) {
	t.Parallel()
	s, other := namedShop(t, "Cafe", "olga"), newShop(t, "anna")
	p := s.tab(t)
	p.accept(s.URL() + "/board#code=" + s.OwnerCode("olga"))
	owner := js[string](p, tokenInUse)
	p.accept(s.URL() + "/#code=" + other.Invitation(other.token, "anna"))
	p.shows("who", "ANNA")
	js[bool](p, unreachableAPI+" true")
	p.press("Clock in")
	p.shows("status", "waiting to sync")

	code := api[struct{ Code string }](s, owner, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code
	door := s.tab(t, chromedp.WithExistingBrowserContext(chromedp.FromContext(p.ctx).BrowserContextID))
	door.open(s.URL() + "/kiosk#code=" + code)
	door.sees("This signs everyone out of this browser: ANNA")
	door.hit("Start kiosk door · Cafe")
	door.shows("who", "door")
	door.await(`!/OLGA|ANNA|parked/.test(JSON.stringify(localStorage))`)
	p.shows("sign-in", "Please sign in")
	wait(t, "the punch at the other company", func() bool { return person{s.world, other.company, "anna"}.rows(t) == "in" })
	s.Holds(owner)
}

func TestLinkAsksWhenItsPreviewFails(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.tab(t)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
		Source: `{ const ask = fetch; window.fetch = (url, options) => url.includes("/v1/sign-in/preview") ? Promise.reject(new TypeError()) : ask(url, options); }`,
	})
	p.open(s.URL() + "/#code=" + s.Invitation(s.token, "anna"))
	p.hit("Sign in on this device")
	p.shows("who", "ANNA")
}
