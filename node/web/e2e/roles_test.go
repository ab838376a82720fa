package e2e_test

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
)

func TestRolesAndKioskShareABrowser(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "pat")
	const team = "<img src=x>"
	s.Post("/v1/roster/employees", []object{{"employee": "pat", "name": "Pat", "team": team}, {"employee": "olga", "name": "OLGA", "pin": "4827"}})
	pat := s.SessionOf(s.Invitation(s.SessionOf(s.OwnerCode("olga")), "pat"))
	kiosk := s.SessionOf(api[struct{ Code string }](s, s.token, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code)
	if got := api[struct{ Devices []access.Device }](s, s.token, "GET /v1/kiosks", nil, 200).Devices; len(got) != 1 || got[0].Subject != "door" {
		t.Errorf("the kiosks are %+v, want door", got)
	}
	p, site := s.tab(t), s.node("eu-west").PublicURL
	p.open(site + "/readyz")
	js[bool](p, fmt.Sprintf(`localStorage.setItem("punchclock.session", JSON.stringify(
		{ token: %q, company: %q, role: "kiosk", subject: "door", ends: Date.now() + 1e10 })), true`, kiosk, s.company)) // as releases did
	p.accept(site + "/#code=" + s.OwnerCode("olga"))
	p.hit("More")
	p.hit("My time clock")
	p.press("Clock in")
	p.shows("status", "Clocked in at ")

	p.open(site + "/board/people?person=pat")
	p.hit("Change role")
	p.await(`document.querySelector("option[value=lead]:enabled")`)
	p.enter("Role", "lead")
	p.hit(team)
	p.hit("Payroll access")
	p.sound()
	p.hit("Save")
	s.Holds(pat, "manager", "payroll", "employee")
	p.sound()
	p.hit("Sign out everywhere")
	p.sees("will stop working")
	p.hit("Sign out everywhere")
	p.sees("No devices")

	p.open(site + "/kiosk")
	p.sees("OLGA")
}
