package e2e_test

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

func TestAnOwnerAcceptsRatesByTheCalendarAndPairsRestDays(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	monday := 8 - int(s.now.Weekday())
	on := func(n int) string { return s.DateIn(monday + n) }
	day := object{"start": "09:00", "end": "17:00"}
	s.Post("/v1/roster/employees", object{"employee": "anna", "name": "Anna"})
	s.Post("/v1/roster/schedules", object{
		"schedule": "Office", "effective_from": on(0), "cycle_start": on(0), "cycle": []object{day, day, day, day, day, nil, nil},
		"overtime_tiers": []object{{"basis": "rest_day", "multiplier": 2}},
	})
	s.Post("/v1/roster/assignments", object{"employee": "anna", "schedule": "Office", "from": on(0)})

	p := s.open("/board/settings/rules", s.token)
	p.sees("do not earn their overtime yet")
	p.hit("Update")
	p.enter("Applies from", s.DateIn(0))
	p.savePast("Update", "Save and recalculate")
	if versions := apitest.Stored[attendance.Settings](s.Shop, "settings"); !versions[len(versions)-1].RatesByCalendar {
		t.Fatalf("the settings are %+v", versions)
	}

	pairedWith := func(date string) string {
		type row struct {
			Days []struct{ Planned attendance.Shift }
		}
		rota := api[struct{ Employees []row }](s, s.token, "GET /v1/shifts?fresh=1&from="+date+"&to="+date, nil, 200)
		return rota.Employees[0].Days[0].Planned.InsteadOf.String()
	}
	p.open(s.URL() + "/board/rota?week=" + on(0))
	p.openShift("Anna", on(5))
	p.enter("In return for a day off on", on(1))
	p.sound()
	p.hit("Save")
	p.shiftShows("Anna", on(1), "Day off")
	if got := pairedWith(on(5)); got != on(1) {
		t.Errorf("Saturday is paired with %s, want Tuesday", got)
	}

	p.openShift("Anna", on(2))
	p.hit("Swap")
	p.enter("Swap with", "anna")
	p.enter("Date", on(6))
	p.hit("Swap")
	p.shiftShows("Anna", on(2), "Day off")
	if got := pairedWith(on(6)); got != on(2) {
		t.Errorf("Sunday is paired with %s, want Wednesday", got)
	}
}

func TestTheGuideTurnsOnApproval(t *testing.T) {
	t.Parallel()
	c := newOctoberCompany(t, "approval", "Asia/Shanghai", "en-US")
	p := c.manager
	p.enter("Company name", "Approving")
	p.enter("Time zone", "Asia/Shanghai")
	p.hit("Next")
	p.enter("Country", "CN")
	p.enter("Does overtime need approval?", "approved")
	p.hit("Next")
	p.hit("Finish setup")
	p.sees("You’re ready")
	versions := apitest.Stored[attendance.Settings](c.Shop, "settings")
	if last := versions[len(versions)-1]; last.OutsideShift == nil || !last.OutsideShift.StandardDay || !last.RatesByCalendar {
		t.Errorf("the guide has stored %+v", last)
	}
}

func TestALoneTapWithAStartWindowSuggestsAWholeDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	date := s.DateIn(-2)
	shift := object{"start": "09:00", "end": "17:00", "start_window_minutes": 30}
	api[object](s, s.token, "POST /v1/shifts?rebuild=1", object{"changes": []object{{"employee": "anna", "date": date, "shift": shift}}}, 204)
	s.Punch(s.token, "anna", "auto", s.At(17, 20).AddDate(0, 0, -2))
	s.settledHours("from=" + date + "&to=" + date)

	p := s.open("/board/timesheets?employee=anna&from="+date+"&to="+date+"&date="+date, s.token)
	p.hit("Clocked in at the start of the shift, 9:20")
	p.explains("8:00")
}
