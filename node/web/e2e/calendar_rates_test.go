package e2e_test

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestAManagerPairsRestDaysWithDaysOff(t *testing.T) {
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

	pairedWith := func(date string) string {
		type row struct {
			Days []struct{ Planned attendance.Shift }
		}
		rota := api[struct{ Employees []row }](s, s.token, "GET /v1/shifts?fresh=1&from="+date+"&to="+date, nil, 200)
		return rota.Employees[0].Days[0].Planned.InsteadOf.String()
	}
	p := s.open("/board/rota?week="+on(0), s.token)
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
