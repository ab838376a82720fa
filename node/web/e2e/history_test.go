package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestOwnerReadsWhoChangedWhat(t *testing.T) {
	longtest.Land(t, "it is the journey of the history")
	s := newShop(t, "anna", "mia", "olga")
	owner := s.SessionOf(s.OwnerCode("olga"))
	s.PostAs(owner, "/v1/roster/employees", []object{{"employee": "mia", "name": "Mia Novak"}, {"employee": "anna", "name": "Anna Berg", "team": "Bar"}})
	crowd := []object{{"employee": "anna", "name": "Anna Berg", "flexitime_from": s.DateIn(0), "flexitime_balance": "200:00"}}
	for i := range 20 {
		crowd = append(crowd, object{"employee": fmt.Sprint("e", i), "name": "<img src=x>"})
	}
	s.Post("/v1/roster/employees", crowd)
	s.Post("/v1/roster/absences", object{"employee": "anna", "date": s.DateIn(0), "kind": "sick", "part": "second_half"})
	shift := object{"employee": "anna", "date": s.DateIn(0), "shift": object{"start": "10:00", "end": "18:00"}}
	api[object](s, s.token, "POST /v1/shifts", object{"changes": []object{shift}}, 204)
	api[object](s, s.token, "PUT /v1/employees/anna", object{"team": "Kitchen", "pin": "471147114711"}, 204)
	api[object](s, s.token, "PUT /v1/employees/anna/badges/106", object{}, 204)
	api[object](s, s.token, "PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "leave", "days": 28}, {"kind": "sick"}}}, 204)
	api[object](s, owner, "PUT /v1/company", object{"self_approval": true, "setup_done": true, "preset": "us-federal"}, 200)
	api[object](s, owner, "PUT /v1/employees/mia/roles", object{"roles": []string{"manager"}, "team": "Kitchen"}, 200)
	api[object](s, owner, "PUT /v1/wages/options", object{"managers_see_costs": true}, 204)

	log := s.Run("audit-log", s.company, "--database-url="+s.Env.OperatorURL("eu-west"))
	if !strings.Contains(log, `mia (manager)  change  anna employees: {"team":"Bar"} -> {"pin":`) || strings.Contains(log, "argon") {
		t.Errorf("the audit log lacks anna's teams, or has her PIN:\n%s", log)
	}

	p := s.tab(t)
	p.accept(s.URL() + "/board/history#code=" + s.OwnerCode("olga"))
	p.sees("Managers can edit and approve their own time: No → Yes")
	p.sees("Role: Employee → Owner")
	p.sees("Role: Employee → Team manager (Kitchen)")
	p.sees("Wage rates Managers see costs") // the first options have no earlier value
	p.sound()
	p.hit("Show details")
	p.sees("Name: <img src=x>")
	p.sound()
	p.enter("What", "flexitime_seconds")
	p.await(`document.querySelectorAll("dialog .history li").length === 1`)
	p.sees("→ 200:00")
	p.hit("Close")
	p.enter("Person", "anna")
	p.enter("What", "shifts,assignments")
	p.await(`document.querySelectorAll(".history li").length === 2`) // her pattern and the shift, once each
	p.enter("Changed by", "mia")
	p.await(`document.querySelectorAll(".history li").length === 1`)
	p.sees("→ 10:00 AM – 6:00 PM By Mia Novak")

	p.open(s.URL() + "/board/people?person=anna")
	p.sees("Team: Bar → Kitchen")
	p.open(s.URL() + "/board")
	p.click(`[data-employee="anna"]`)
	p.dayShows("Sick leave entered by Mia Novak")
	p.dayShows("Rota changed by Mia Novak")

	s.open("/board/history", s.token).sees("Only an owner can see this.")
}
