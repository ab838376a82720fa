package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// plant has an early shift on each day of a weekly run that has ended.
type plant struct{ *shop }

func (s plant) on(day, hour, minute int) time.Time { return s.At((day-10)*24+hour, minute) }
func (s plant) dateOn(day int) string              { return s.DateIn(day - 10) }

func newPlant(t *testing.T, open opener) plant {
	t.Helper()
	s := plant{open(t)}
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna Berg"}, {"employee": "mia", "name": "Mia Novak"}})
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "plant", "effective_from": s.dateOn(0), "cycle_start": s.dateOn(0), "cycle": []object{{"start": "06:00", "end": "14:00"}},
	})
	s.Post("/v1/roster/assignments?rebuild=1", object{"employee": "anna", "schedule": "plant", "from": s.dateOn(0)})
	api[object](s.shop, s.token, "PUT /v1/company", object{"setup_done": true, "pay_period": object{"rhythm": "weekly", "anchor": s.dateOn(0)}}, 200)
	return s
}

func (s plant) badge(times ...time.Time) {
	s.t.Helper()
	for _, at := range times {
		s.PostAs(s.TokenOf("kiosk", "door"), "/v1/punches", newPunch{idAt(at), "anna", "auto", "door"})
	}
}

func (s plant) openDay(day int) *tab {
	s.t.Helper()
	return s.open(fmt.Sprintf("/board/timesheets?from=%[1]s&to=%[1]s&date=%[1]s&employee=anna", s.dateOn(day)), s.token)
}

func TestOnlyAnotherPersonsApprovalPaysTimeOutsideTheShift(t *testing.T) {
	longtest.Keep(t, "it is the main path of approving time")
	t.Parallel()
	s := newPlant(t, newAPIShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"effective_from": s.dateOn(0), "zone": zone, "outside_shift": object{}})
	s.badge(s.on(0, 6, 0), s.on(0, 14, 0), s.on(1, 6, 0), s.on(1, 20, 0), s.on(3, 6, 0), s.on(3, 15, 0))
	approval := func(employee string, until time.Time) object {
		return object{
			"id": idAt(time.Now()), "employee": employee, "op": "note", "source": "approved-time", "reason": "Rush order",
			"from": s.on(3, 14, 0), "until": until,
		}
	}
	end := s.on(3, 15, 0)
	api[object](s.shop, s.token, "POST /v1/corrections", approval("anna", s.on(3, 13, 0)), 400)
	api[object](s.shop, s.token, "POST /v1/corrections", approval("anna", s.on(9, 0, 0)), 400)
	api[object](s.shop, s.TeamManager("tom", "Kitchen"), "POST /v1/corrections", approval("anna", end), 403)
	for id, token := range map[string]string{"anna": s.TokenOf("employee", "anna"), "mia": s.token} {
		if got := api[object](s.shop, token, "POST /v1/corrections", approval(id, end), 201)["decision"]; got != "requested" {
			t.Errorf("%s's approval of her own time is %s, want it requested", id, got)
		}
	}
	type checklist struct {
		Implausible    struct{ Count int }
		NoShows        struct{ Count int } `json:"no_shows"`
		UnapprovedTime struct{ Count int } `json:"unapproved_time"`
	}
	wait(t, "one implausible day, four no-shows and two days that await approval", func() bool {
		list := api[checklist](s.shop, s.token, "GET /v1/pay-runs/checklist?date="+s.dateOn(0), nil, 200)
		return list.Implausible.Count == 1 && list.NoShows.Count == 4 && list.UnapprovedTime.Count == 2
	})

	api[object](s.shop, s.token, "PUT /v1/periods/one", object{"from": s.dateOn(0), "to": s.dateOn(6), "closed": true, "accept_incomplete": true}, 200)
	s.Post("/v1/corrections", approval("anna", end))
	type page struct {
		Adjustments []struct {
			Causes     []struct{ Reason string }
			Difference struct {
				Worked int `json:"worked_rounded_seconds"`
			}
		}
	}
	wait(t, "the approved hour and its reason in the next run", func() bool {
		got := api[page](s.shop, s.token, "GET /v1/pay-runs/adjustments?date="+s.dateOn(7), nil, 200)
		return fmt.Sprint(got.Adjustments) == "[{[{Rush order}] {3600}}]"
	})
}

func TestManagerRepairsBadgeMistakes(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	s.badge(s.on(0, 5, 55), s.on(0, 22, 2), s.on(1, 14, 2))
	s.Post("/v1/corrections", object{"id": idAt(time.Now()), "employee": "anna", "op": "add", "kind": "out", "at": s.on(2, 9, 0), "reason": "x"})
	p := s.openDay(0)
	p.hit("Worked through until")
	p.explains("16:07")
	p.hit("Next day")
	p.sees("looks like a clock-out")
	p.await(`!/Missing clock-out|clock-out is added|Missed a shift/.test(document.querySelector("dialog[open]").innerText)`)
	p.sound()
	p.hit("Clocked in at the start of the shift")
	p.explains("8:02")
	p.hit("Next day")
	p.sees("A corrected punch doesn’t count as entered")
	p.sees("Add the clock-in")
}

func TestBothDaysOfferToEndAShiftWithALateTap(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "plant", "effective_from": s.dateOn(0), "cycle_start": s.dateOn(0), "cycle": []object{{"start": "14:00", "end": "22:00"}},
	})
	s.badge(s.on(0, 14, 0), s.on(1, 5, 0), s.on(1, 14, 0), s.on(1, 22, 0))
	p := s.openDay(0)
	p.sees("Worked through until")
	p.hit("Next day")
	p.explains("9:00") // from the late tap to the next arrival
	p.sound()
	p.hit("Worked through until")
	p.explains("8:00")
	p.hit("Previous day")
	p.explains("15:00")
}

func TestACompanyChoosesFromWhenShortLunchesWait(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"zone": zone, "outside_shift": object{}})
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "plant", "effective_from": s.dateOn(0), "cycle_start": s.dateOn(0),
		"cycle": []object{{"start": "06:00", "end": "15:00", "lunch": object{"start": "10:00", "end": "11:00"}}},
	})
	for _, day := range []int{6, 7} {
		s.badge(s.on(day, 6, 0), s.on(day, 10, 0), s.on(day, 10, 30), s.on(day, 15, 0))
	}
	api[object](s.shop, s.token, "PUT /v1/periods/one", object{"from": s.dateOn(0), "to": s.dateOn(6), "closed": true, "accept_incomplete": true}, 200)

	p := s.open("/board/settings/rules", s.token)
	p.hit("Update")
	p.await(fmt.Sprintf(`document.querySelector("dialog[open] [name=from]")?.value === %q`, s.dateOn(7)))
	p.sound()
	p.savePast("Update", "Save and recalculate")
	s.openDay(7).explains("8:00")
	s.openDay(6).explains("8:30")
}

func TestManagerDecidesAboutTimeOutsideTheShift(t *testing.T) {
	longtest.Land(t, "it is the journey of time outside the shift")
	t.Parallel()
	s := newPlant(t, newShop)
	s.badge(s.on(6, 5, 50), s.on(6, 16, 0))
	wait(t, "the whole day to count", func() bool {
		return s.settledHours("from=" + s.dateOn(6) + "&to=" + s.dateOn(6))["anna"].Total == 610*60
	})
	p := s.open("/board/settings/rules", s.token)
	p.unfold("Time outside the shift")
	p.hit("Pay it only after")
	p.enter("Applies from", s.dateOn(0))
	p.hit("Save changes")
	p.hit("Save and recalculate")
	p.await(noOpenDialog)
	p.visitPayRun(s.dateOn(0))
	p.seesOnRefresh("1 day has time that awaits approval")
	p.unfold("Unpaid time outside shifts")
	p.seesOnRefresh("Anna Berg Not decided 2:10")
	p.sound()

	p = s.openDay(6)
	p.dayShows("Awaiting approval −2:10")
	p.sound()
	p.hit("Approve")
	p.explains("8:10")
	p.hit("Approve a part")
	p.enter("Minutes to approve", "90")
	p.enter("Reason", "The line stopped at half past three")
	p.hit("Save")
	p.explains("9:40")
	p.dayShows("Declined −0:30")
	p.hit("Undo")
	p.explains("8:10")

	// An employee's request must not pass for a harmless note.
	s.PostAs(s.TokenOf("employee", "anna"), "/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "anna", "op": "note", "source": "approved-time", "reason": "Just a note",
		"from": s.on(6, 14, 0), "until": s.on(6, 16, 0),
	})
	p.closeDay()
	p.hit("Requests")
	p.sees("Just a note")
	p.sees("Pay time outside the shift:")
	p.hit("History")
	p.sees("Don’t pay time outside the shift:")
}
