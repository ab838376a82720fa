package e2e_test

import (
	"testing"
)

func TestAnOwnerGivesAManagerTeamsAndSites(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "pat", "ana", "ben", "cyd")
	api[object](s, s.token, "PUT /v1/company", object{"workplace": object{"sites": []object{
		{"site": "soho", "name": "Soho Square"}, {"site": "venice", "name": "Venice Beach"},
	}}}, 200)
	s.Post("/v1/roster/employees", []object{
		{"employee": "ana", "name": "ANA", "team": "Bar", "site": "soho"}, {"employee": "ben", "name": "BEN", "team": "Kitchen", "site": "venice"},
		{"employee": "cyd", "name": "CYD", "team": "Bar", "site": "venice"},
	})
	p, site := s.tab(t), s.node("eu-west").PublicURL
	p.accept(site + "/#code=" + s.OwnerCode("olga"))
	p.sees("BEN")
	p.open(site + "/board/people?person=pat")
	p.hit("Change role")
	p.await(`document.querySelector("option[value=lead]:enabled")`)
	p.enter("Role", "lead")
	p.hit("Save")
	p.sees("Tick at least one group.")
	p.hit("Kitchen")
	p.hit("Soho Square")
	p.sound()
	p.hit("Save")
	p.await(`!document.querySelector("dialog[open]")`)
	s.has("/v1/employees/pat/roles", "sites", "[soho]")
	p.sees("Soho Square")

	p = s.tab(t)
	p.accept(site + "/board#code=" + s.Invitation(s.TokenOf("operator", "root"), "pat"))
	p.sees("Kitchen, Soho Square")
	p.sees("ANA")
	p.sees("BEN")
	if js[bool](p, `document.body.innerText.includes("CYD")`) {
		t.Error("the board shows someone from another team and site")
	}
}

func TestASiteManagerReplacesALostPhone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "lea", "pat", "ana")
	api[object](s, s.token, "PUT /v1/company", object{"workplace": object{"sites": []object{{"site": "soho", "name": "Soho Square"}}}}, 200)
	s.Post("/v1/roster/employees", []object{{"employee": "ana", "name": "ANA", "site": "soho"}, {"employee": "pat", "name": "PAT", "site": "soho"}})
	root := s.TokenOf("operator", "root")
	s.Grant(root, "pat", "payroll", "", 200)
	api[object](s, root, "PUT /v1/employees/lea/roles", object{"roles": []string{"manager"}, "sites": []string{"soho"}}, 200)
	lost := s.SessionOf(s.Invitation(root, "ana"))

	p, site := s.tab(t), s.node("eu-west").PublicURL
	p.accept(site + "/board#code=" + s.Invitation(root, "lea"))
	p.sees("ANA")
	p.open(site + "/board/people?person=pat")
	p.sees("Ask an owner")
	p.open(site + "/board/people?person=ana")
	p.signOutEverywhere()
	p.sound()
	p.hit("Invite")
	p.sees("Copy link")
	link := js[string](p, `document.querySelector("dialog input").value`)

	phone := s.tab(t)
	phone.accept(link)
	phone.press("Clock in")
	phone.shows("status", "Clocked in at ")
	s.Holds(lost)
}
