package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// turnOnSignOff works from any page of an owner.
func (p *tab) turnOnSignOff() {
	p.Helper()
	p.hit("Settings")
	p.hit("Managers sign off")
	p.hit("Save")
	p.sees("Saved")
}

// reviewForSignOff opens Timesheets on the pay period that contains a date, and on one team unless team is empty.
func (p *tab) reviewForSignOff(date, team string) {
	p.Helper()
	js[bool](p, fmt.Sprintf(`history.pushState(null, "", "/board/timesheets?from=%[1]s&to=%[1]s&team=" + encodeURIComponent(%[2]q)),
		dispatchEvent(new Event("popstate"))`, date, team))
	p.hit("Review ")
	p.await(`document.querySelector(".signoff-teams")`)
}

// askToSignOff opens the confirmation for the people who wait for a sign-off, and returns the label of its button.
func (p *tab) askToSignOff(people int) string {
	p.Helper()
	button := fmt.Sprintf("Sign off %d people", people)
	if people == 1 {
		button = "Sign off 1 person"
	}
	p.hit(button)
	p.await(`document.querySelector("dialog[open]")`)
	return button
}

// signOff follows reviewForSignOff.
func (p *tab) signOff(people int) {
	p.Helper()
	button := p.askToSignOff(people)
	p.hit(button)
	p.await(noOpenDialog)
	p.await("!" + labelled("button", button))
}

func TestASupervisorSignsOffHerTeamUntilSomethingChanges(t *testing.T) {
	longtest.Land(t, "it is the journey of sign-off")
	t.Parallel()
	runSignOff(t, newPlant(t, newShop))
}

func TestASupervisorSignsOffFromAfar(t *testing.T) {
	longtest.Skip(t, "a cluster with distant regions")
	t.Parallel()
	runSignOff(t, newPlant(t, newFarShop))
}

func runSignOff(t *testing.T, s plant) {
	for _, person := range [][3]string{{"anna", "Anna Berg", "Press"}, {"ben", "Ben Okafor", "Press"}, {"lea", "Lea Roth", "Press"}, {"tom", "Tom Weiss", "Paint"}} {
		s.Post("/v1/roster/employees", object{"employee": person[0], "name": person[1], "team": person[2]})
	}
	s.WorkedHours("ben", 9, 8)
	s.WorkedHours("tom", 9, 8)
	office := s.open("/board", s.token)
	office.turnOnSignOff()

	lea := s.open("/board", s.TeamManager("lea", "Press"))
	lea.hit("Timesheets")
	lea.reviewForSignOff(s.dateOn(0), "")
	button := lea.askToSignOff(2)
	lea.sees("Ben Okafor 0:00 8:00")
	lea.sound()
	s.WorkedHours("ben", 8, 2)
	s.WorkedHours("lea", 8, 2)
	lea.hit(button)
	lea.sees("Some of these hours have just changed")
	lea.hit("Cancel")
	lea.sees("Another manager must sign off your own hours")
	lea.signOff(2)
	lea.sees("2 of 3 signed off")

	s.WorkedHours("anna", 7, 8)
	office.visitPayRun(s.dateOn(0))
	office.sees("3 people are not signed off")
	office.sees("Changed since Lea Roth signed off")
	office.sound()
	office.reviewForSignOff(s.dateOn(0), "")
	office.signOff(3)
	office.sound()
	office.visitPayRun(s.dateOn(0))
	office.sees("Everyone is signed off")

	office.reviewForSignOff(s.dateOn(0), "Paint")
	office.hit("Withdraw sign-off")
	office.sees("Tom Weiss 0:00 8:00")
	office.hit("Withdraw sign-off")
	office.sees("0 of 1 signed off")
	office.visitPayRun(s.dateOn(0))
	office.sees("1 person is not signed off")
	office.closePayRun("Close anyway")
	office.sees("Sign-off at closing")
	office.sees("Signed off by Lea Roth")
	office.sees("Not signed off · 1 person Tom Weiss")
	office.hit("History")
	office.sees("Signed off with 10:00 worked")
	office.sees("Withdrawn")
}

func TestAManagerWithPayrollAccessGetsButtonsOnlyForHerTeam(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "olga", "tom")
	owner := s.SessionOf(s.OwnerCode("olga"))
	apitest.Call[object](s.Shop, owner, "PUT /v1/company", object{"sign_off": true}, 200)
	apitest.Call[object](s.Shop, owner, "PUT /v1/employees/ana", object{"team": "Press"}, 204)
	apitest.Call[object](s.Shop, owner, "PUT /v1/employees/tom/roles", object{"roles": []string{"manager", "payroll"}, "team": "Press"}, 200)
	for _, id := range []string{"ana", "ben"} {
		request := object{"id": apitest.IDAt(s.Now), "employee": id, "kind": "leave", "from": s.DateIn(9), "to": s.DateIn(9)}
		s.PostAs(s.TokenOf("employee", id), "/v1/leave-requests", request)
	}

	tom := s.tab(t)
	tom.do(chromedp.EmulateViewport(1280, 800))
	tom.accept(s.URL() + "/board#code=" + s.Invitation(owner, "tom"))
	tom.hit("Timesheets")
	tom.reviewForSignOff(s.DateIn(-1), "")
	tom.signOff(1)
	tom.hit("Requests")
	tom.await(`[...document.querySelectorAll(".inbox li")].map((row) => row.querySelector("a").innerText + row.querySelectorAll("button").length)
		.sort().join() === "ANA2,BEN0"`)
	tom.hit("Rota")
	tom.await(`document.querySelectorAll("button.rota-shift").length === 7 && document.querySelectorAll("div.rota-shift").length === 21`)
}
