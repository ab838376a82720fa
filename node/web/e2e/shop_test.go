package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

type object = map[string]any

// shop is an apitest.Shop with a browser.
type shop struct {
	*world
	*apitest.Shop
	t              *testing.T
	company, token string
	now            time.Time // in the shop's zone
}

func newShop(t *testing.T, people ...string) *shop {
	t.Helper()
	return newShopIn(t, mustWorld(t), people...)
}

func newShopIn(t *testing.T, w *world, people ...string) *shop {
	t.Helper()
	s := apitest.NewShop(t, w.kit(t), people...)
	return &shop{w, s, t, s.Company, s.Token, s.Now}
}

// apiNode serves the tests of the pages' routes, which share fixtures with the journeys but need no browser.
var apiNode = testkit.Shared{Config: func() testkit.Config { return testkit.Config{Regions: []string{"eu-west"}} }}

// newAPIShop returns a shop on a node in this process. It has no world, so it cannot open a page.
func newAPIShop(t *testing.T, people ...string) *shop {
	t.Helper()
	s := apitest.NewShop(t, apiNode.For(t), people...)
	return &shop{nil, s, t, s.Company, s.Token, s.Now}
}

// opener is newShop or newAPIShop, for fixtures that serve both kinds of test.
type opener func(t *testing.T, people ...string) *shop

func api[T any](s *shop, token, line string, body any, want int) T {
	s.t.Helper()
	return apitest.Call[T](s.Shop, token, line, body, want)
}

var idAt = apitest.IDAt

// open opens a page with a token. The scripts run before those of the page.
func (s *shop) open(path, token string, scripts ...string) *tab {
	s.t.Helper()
	p := s.tab(s.t)
	p.do(chromedp.EmulateViewport(1280, 800))
	for _, script := range scripts {
		call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	}
	p.open(s.URL() + path + "#token=" + token)
	return p
}

func (s *shop) board(scripts ...string) *tab {
	s.t.Helper()
	p := s.open("/board", s.token, scripts...)
	p.await(`document.querySelector("#people th")`)
	return p
}

func (p *tab) click(selector string) {
	p.Helper()
	found := fmt.Sprintf("document.querySelector(%q)", selector)
	p.await(found)
	js[bool](p, found+".click(), true")
}

// choose changes a field as a person does.
func (p *tab) choose(selector, value string) {
	p.Helper()
	js[bool](p, fmt.Sprintf(`Object.assign(document.querySelector(%q), { value: %q }).dispatchEvent(new Event("change"))`, selector, value))
}

// comesTo makes the page read again until an element has a text.
func (p *tab) comesTo(selector, text string) {
	p.Helper()
	p.refreshUntil("online", func() { p.await(fmt.Sprintf("document.querySelector(%q).textContent.includes(%q)", selector, text)) })
}

func rowOf(employee string) string {
	return fmt.Sprintf(`#people tr:has([data-employee=%q])`, employee)
}
