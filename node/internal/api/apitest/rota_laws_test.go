package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// planned returns a person's shifts on a date, which is given in days from today.
func (s *Shop) planned(employee string, days int) *attendance.Shift {
	s.T.Helper()
	type row struct {
		Employee string
		Days     []struct{ Planned *attendance.Shift }
	}
	date := s.DateIn(days)
	rows := Call[struct{ Employees []row }](s, s.Token, "GET /v1/shifts?fresh=1&from="+date+"&to="+date, nil, 200).Employees
	return rows[slices.IndexFunc(rows, func(r row) bool { return r.Employee == employee })].Days[0].Planned
}

// worksDaily gives a person the same shift on every date from tomorrow on.
func (s *Shop) worksDaily(employee string, shift object) {
	s.T.Helper()
	from := s.DateIn(1)
	s.Post("/v1/roster/schedules?rebuild=1", []object{{"schedule": "daily", "effective_from": from, "cycle_start": from, "cycle": []object{shift}}})
	s.Post("/v1/roster/assignments?rebuild=1", []object{{"employee": employee, "schedule": "daily", "from": from}})
}

func TestAnImportedShiftKeepsItsLunch(t *testing.T) {
	longtest.Keep(t, "a lost lunch is paid as overtime")
	t.Parallel()
	s := newShop(t, "anna")
	s.worksDaily("anna", object{"start": "09:00", "end": "18:00", "start_window_minutes": 30, "lunch": object{"start": "12:00", "end": "13:00"}})
	row := func(cells string) []byte {
		return []byte("Name,Date,Start,End,Break\nanna," + s.DateIn(30) + "," + cells)
	}
	for _, cells := range []string{"09:00,18:00,", "09:00,18:00,12:00-13:00", "09:00,18:00,60 min"} {
		s.wantImport(s.Token, "shifts/import", row(cells), "{0 0 1 [] [] published}")
	}
	for _, cells := range []string{"09:00,17:00,", "09:00,18:00,30 min"} {
		s.wantImport(s.Token, "shifts/import", row(cells), "{0 0 0 [{lunch?}] [] }")
		s.wantImport(s.Token, "shifts/import?dry_run=1&answer=lunch%3Dkeep", row(cells), "{0 1 0 [] [] published}")
	}
	s.wantImport(s.Token, "shifts/import", row("09:00,18:00,0"), "{0 1 0 [] [] published}")
}

func TestARestDayIsPairedWithADayOff(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.worksDaily("anna", object{"start": "09:00", "end": "17:00"})
	s.given(`PUT /v1/company {"rates_by_calendar":true}`)
	plan := func(day int, change object, want int) {
		t.Helper()
		change["employee"] = "anna"
		change["date"] = s.DateIn(day)
		Call[object](s, s.Token, "POST /v1/shifts", object{"changes": []object{change}}, want)
	}
	insteadOf := func(day int) object {
		return object{"shift": object{"start": "10:00", "end": "18:00", "instead_of": s.DateIn(day)}}
	}

	plan(10, insteadOf(80), 400)
	plan(10, insteadOf(59), 204)
	plan(10, insteadOf(60), 204)
	if s.planned("anna", 59) == nil {
		t.Error("the day of the first pairing is still off")
	}
	if shift := s.planned("anna", 60); shift != nil {
		t.Errorf("the day in return still has the shift %+v", shift)
	}
	plan(110, insteadOf(60), 409)
	plan(60, object{"reset": true}, 204)
	if shift := s.planned("anna", 10); shift.InsteadOf != 0 || shift.Start != 10*60 {
		t.Errorf("after the day off was taken back, the rest day has %+v, want its shift without a pair", shift)
	}
}

func TestHoursOverFortyAreCountedOnceAcrossRuns(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	monday := 21 + (int(s.Now.Weekday())+6)%7 // days ago
	for day := range 5 {
		s.WorkedHours("anna", monday-day, 9)
	}
	s.given(`PUT /v1/payroll/layouts/w2 {"name":"W-2","separator":",","decimal_mark":".",` +
		`"columns":[{"field":"employee","label":"E"},{"field":"hours_over_40","label":"H"}]}`)
	want := func(from, to int, hours string) {
		t.Helper()
		path := fmt.Sprintf("GET /v1/payroll/export?fresh=1&layout=w2&exclude=regular_hours,overtime_hours&accept_incomplete=1&from=%s&to=%s", s.DateIn(-from), s.DateIn(-to))
		if got := string(s.send(s.Token, path, nil, nil).body); !strings.Contains(got, "anna,"+hours+"\r\n") {
			t.Errorf("%s: got %q, want %s hours", path, got, hours)
		}
	}
	want(monday+7, monday-3, "0.00")
	want(monday-4, monday-10, "5.00")

	closing := object{"from": s.DateIn(-monday), "to": s.DateIn(10 - monday), "closed": true, "accept_incomplete": true}
	Call[object](s, s.Token, "PUT /v1/periods/first", closing, 200)
	s.WorkedHours("anna", monday-5, 3)
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-monday), s.database())
	want(monday, monday-10, "5.00")
	want(monday-11, 1, "3.00")
}
