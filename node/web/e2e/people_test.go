package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// saves submits the open dialog and waits for it to close.
func (p *tab) saves(button string) {
	p.Helper()
	p.sound()
	p.hit(button)
	p.await(`!document.querySelector("dialog[open]")`)
}

func TestAnOwnerHiresAndInvitesPeople(t *testing.T) {
	longtest.Land(t, "it is the journey of the list of people")
	t.Parallel()
	s := newShop(t, "ben")
	s.Post("/v1/roster/employees", []object{
		{"employee": "ben", "name": "Ben Okafor", "team": "Counter", "email": "ben@example.com", "pin": "2580"},
		{"employee": "jose.weiss", "name": "Jose Weiss", "team": "Kitchen"},
		{"employee": "mia", "name": "Mia Lindgren", "team": "Counter", "email": "mia@example.com"},
	})
	p := s.open("/board/people", s.token)
	p.sees("Ben Okafor")
	p.picture("people")
	p.hit("Add person")
	p.enter("Name", "José Weiß")
	p.unfold("More details")
	p.enter("Email", "Ben@example.com")
	p.hit("Add")
	p.sees("Someone else has this email address.")
	p.enter("Email", "jose@example.com")
	p.saves("Add")
	p.sees("jose.weiss2")
	p.hit("Invite")
	p.sees("Copy link")
	p.sound()
	link := js[string](p, `document.querySelector("dialog input").value`)
	p.hit("Close")
	p.hit("People")
	p.hit("Invite everyone")
	p.hit("Create invitations")
	p.sees("3 of 3 ready") // all but the manager

	p.hit("People")
	p.hit("Add person")
	p.enter("Name", hostile)
	p.unfold("More details")
	p.enter("Team", hostile)
	p.enter("Employee ID", "ben")
	p.hit("Add")
	p.sees("This ID is already in use.")
	p.enter("Employee ID", "invite")
	p.saves("Add")
	p.sees(hostile)
	p.sound()
	p.hit("People")
	p.enter("Search", "ONERROR")
	p.await(`document.querySelectorAll("tbody tr").length === 1`)
	p.sound()
	p.hit("Invite everyone")
	p.hit("Create invitations")
	p.sees("4 of 4 ready")
	p.sound()

	phone := s.tab(t)
	phone.accept(link)
	phone.sees("José Weiß")
	phone.press("Clock in")
	phone.sees("Clock out")
}

func TestAnOwnerKeepsAPersonUpToDate(t *testing.T) {
	longtest.Land(t, "it is the journey of a person's record")
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/badges", object{"badge": "106", "employee": "ben"})
	day := func(n int) string { return s.now.AddDate(0, 0, n).Format(time.DateOnly) }
	stored := func(kind string) []object {
		return api[map[string][]object](s, s.token, "GET /v1/roster/"+kind+"?employee=anna&fresh=1", nil, 200)["entries"]
	}
	p := s.open("/board/people", s.token)
	p.hit("ANNA")
	fill := func(button string, fields ...string) {
		t.Helper()
		p.hit(button)
		for i := 0; i < len(fields); i += 2 {
			p.enter(fields[i], fields[i+1])
		}
	}
	fill("Edit", "Name", "Anna Berg", "Team", "Kitchen", "Email", "anna@example.com")
	p.saves("Save")
	fill("Set PIN", "Kiosk PIN", "4716")
	p.saves("Save")
	fill("Add badge", "Badge number", "106")
	p.hit("Save")
	p.hit("Transfer it")
	p.saves("Save")
	p.sees("Badge number 106")
	fill("Add time off", "First day", day(-2), "Last day", day(1))
	p.saves("Save")
	p.sees("Sick leave")
	fill("Set balance", "Opening flexitime", "-2,5")
	p.saves("Save")
	p.sees("−2:30")

	fill("Remove", "First day", day(0))
	p.saves("Remove")
	if got := stored("absences"); len(got) != 2 || got[1]["date"] != day(-1) {
		t.Errorf("absences after an early return: %v, want the two days before today", got)
	}
	fill("Assign pattern", "Work pattern", "", "From", day(-3))
	p.sees("This recalculates 3 past days.")
	p.saves("Save")
	p.sees("No fixed hours")
	p.hit("Remove PIN")
	p.sees("No PIN")
	p.hit("Remove badge")
	p.await(`!document.body.innerText.includes("Badge number")`)

	fill("End employment", "Last day", day(-2))
	p.saves("Save")
	p.sees("Status Left")
	fill("Rehire", "First day", day(-2))
	p.hit("Save")
	p.sees("periods can’t overlap")
	p.enter("First day", day(0))
	p.saves("Save")
	p.sees("Status Active")
	gap := fmt.Sprint(s.At(-24, 0).UTC().Format(time.RFC3339), "/", s.At(0, 0).UTC().Format(time.RFC3339))
	if got := stored("employees")[0]; got["employment_gaps"] != gap || got["name"] != "Anna Berg" {
		t.Errorf("stored %v, want Anna Berg with the gap %s", got, gap)
	}
}
