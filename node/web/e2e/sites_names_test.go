package e2e_test

import (
	"testing"
	"time"
)

func TestPagesUseTheNamesAndZonesOfSites(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cy", "olga")
	s.OpenSites("ana/soho/serving,bar", "ben/venice/bar")
	owner := s.SessionOf(s.OwnerCode("olga"))
	api[any](s, owner, "PUT /v1/company", object{"setup_done": true}, 200)
	api[any](s, owner, "PUT /v1/source-names/door", object{"name": "Back door"}, 204)
	code := api[struct{ Code string }](s, owner, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code

	k := s.tab(t)
	k.open(s.URL() + "/kiosk#code=" + code)
	k.hit("Start kiosk Back door")
	k.shows("names", "BEN")
	k.shows("names", "CY") // who has no site
	k.await(`!document.getElementById("names").textContent.includes("ANA")`)
	k.enter("Search", "ana")
	k.shows("names", "ANA")

	s.Post("/v1/roster/employees", object{"employee": "cy", "name": "CY", "postings": s.DateIn(3) + "/soho/serving,bar"})
	api[any](s, owner, "POST /v1/me/recovery-codes", object{}, 201)
	api[any](s, owner, "POST /v1/me/device-codes", object{}, 201)
	date := s.DateIn(-3)
	s.PostAs(s.TokenOf("employee", "ben"), "/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "ben", "op": "add", "kind": "out", "at": date + "T23:00:00-10:00", "reason": "Forgot",
	})

	p := s.tab(t)
	p.accept(s.URL() + "/board/history#code=" + s.OwnerCode("olga"))
	for _, text := range []string{"Soho · Serving · Bar", "Sites · Venice · Kiosks", "Kiosk Back door", "By Back door", "Recovery codes created By", "Sign-in started By"} {
		p.sees(text)
	}
	p.hit("Requests")
	p.sees("Approve")
	p.sees("11:00 PM HST")

	p.open(s.URL() + "/board/people?person=ana")
	p.hit("Change")
	p.hit("Host")
	p.overtaken("Save", s.colleague("PUT /v1/employees/ana", object{"site": "venice"}, 204))
	p.sees("Site: Soho → Venice")
}
