package apitest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func (s *Shop) rotaDay(employee string, day int) rota.Day {
	s.T.Helper()
	line := "GET /v1/shifts?fresh=1&employee=" + employee + "&from=" + s.DateIn(day) + "&to=" + s.DateIn(day)
	return Call[struct{ Employees []rota.Row }](s, s.Token, line, nil, 200).Employees[0].Days[0]
}

// wantShift compares a day with its start or "off", a star if it is changed, and its warnings.
func (s *Shop) wantShift(employee string, day int, want string) {
	s.T.Helper()
	d, got := s.rotaDay(employee, day), "off"
	if d.Planned != nil {
		got = d.Planned.Start.String()
	}
	if d.Changed {
		got += "*"
	}
	for _, w := range d.Warnings {
		got += " " + w.Kind
	}
	if got != want {
		s.T.Errorf("%s in %d days: got %q, want %q", employee, day, got, want)
	}
}

func (s *Shop) shiftChange(employee string, day int, start, end string) object {
	return object{"employee": employee, "date": s.DateIn(day), "shift": object{"start": start, "end": end}}
}

func (s *Shop) changeShifts(token string, want int, changes ...object) {
	s.T.Helper()
	Call[object](s, token, "POST /v1/shifts", object{"changes": changes}, want)
}

func TestRotaChanges(t *testing.T) {
	longtest.Keep(t, "it is the main path of the rota")
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.changeShifts(s.Token, 204, s.shiftChange("anna", 1, "12:00", "20:00"))
	s.wantShift("anna", 2, "01:00 short_rest")
	anna, ben := s.shiftChange("anna", 1, "01:00", "02:00"), s.shiftChange("ben", 1, "12:00", "20:00")
	anna["if_version"], ben["if_version"] = s.rotaDay("anna", 1).Version, "stale"
	s.changeShifts(s.Token, 409, anna, ben)
	s.wantShift("anna", 1, "12:00* short_rest")
	ben["if_version"] = s.rotaDay("ben", 1).Version
	for range 2 { // a retry must not swap back
		s.changeShifts(s.Token, 204, anna, ben)
		s.wantShift("anna", 1, "01:00")
		s.wantShift("ben", 1, "12:00* short_rest")
	}
	s.changeShifts(s.Token, 204, s.shiftChange("anna", 3, "20:00", "01:30"), object{"employee": "anna", "date": s.DateIn(5), "off": true})
	s.wantShift("anna", 3, "20:00* overlap")
	s.Post("/v1/roster/absences", object{"employee": "anna", "date": s.DateIn(10), "kind": "leave", "part": "full"})
	Call[object](s, s.Token, "POST /v1/shifts/copy", object{"employees": []string{"anna"}, "week": s.DateIn(7)}, 204)
	s.wantShift("anna", 10, "01:00") // copying must not change the hours of booked leave
	s.changeShifts(s.Token, 204, s.shiftChange("anna", 10, "20:00", "01:30"))
	s.wantShift("anna", 10, "20:00* leave")
	s.wantShift("anna", 11, "01:00")
	s.wantShift("anna", 12, "off*")

	s.Post("/v1/roster/assignments", object{"employee": "ben", "schedule": "early", "from": s.DateIn(9), "roster": "hr"})
	Call[object](s, s.Token, "POST /v1/shifts/pattern", object{"employees": []string{"anna", "ben"}, "schedule": "", "from": s.DateIn(9)}, 204)
	s.wantShift("ben", 9, "off")
	s.wantShift("anna", 10, "20:00* leave")
}

func TestRotaRefusals(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", object{"employee": "ben", "name": "Ben", "team": "bar", "active_to": s.At(96, 0)})
	bar, good := s.TeamManager("ben", "bar"), s.shiftChange("ben", 1, "03:00", "04:00")
	for _, role := range []string{"employee", "payroll", "kiosk"} {
		s.changeShifts(s.TokenOf(role, "ben"), 403, good)
	}
	s.changeShifts(bar, 403, good, s.shiftChange("anna", 1, "03:00", "04:00"))
	s.changeShifts(s.Token, 404, good, s.shiftChange("nobody", 1, "03:00", "04:00"))
	past := s.shiftChange("ben", -1, "03:00", "04:00")
	s.changeShifts(s.Token, 409, good, past)
	Call[object](s, bar, "POST /v1/shifts?rebuild=1", object{"changes": []object{past}}, 403)
	own := s.TokenOf("manager", "ben")
	Call[object](s, own, "POST /v1/shifts?rebuild=1", object{"changes": []object{past}}, 403)
	s.Post("/v1/roster/absences", object{"employee": "ben", "date": s.DateIn(3), "kind": "leave", "part": "full"})
	s.changeShifts(own, 403, s.shiftChange("ben", 3, "03:00", "19:00"))
	for _, bad := range []object{
		good, {"employee": "ben", "off": true}, {"employee": "ben", "date": s.DateIn(2)}, s.shiftChange("ben", 9, "03:00", "04:00"),
		s.shiftChange("anna", 63, "03:00", "04:00"), s.shiftChange("anna", 2, "24:00", "04:00"), s.shiftChange("a\x00", 2, "03:00", "04:00"),
		{"employee": "ben", "date": s.DateIn(2), "shift": object{}},
	} {
		s.changeShifts(s.Token, 400, good, bad)
	}
	Call[object](s, bar, "POST /v1/shifts/copy", object{"employees": []string{"anna"}, "week": s.DateIn(7)}, 403)
	Call[object](s, bar, "POST /v1/shifts/copy", object{"employees": slices.Repeat([]string{"ben"}, 101), "week": s.DateIn(7)}, 400)
	Call[object](s, bar, "POST /v1/shifts/pattern", object{"employees": []string{"anna"}, "schedule": "", "from": s.DateIn(1)}, 403)
	Call[object](s, bar, "POST /v1/shifts/pattern", object{"employees": []string{"ben"}, "schedule": "none", "from": s.DateIn(1)}, 400)
	s.wantShift("ben", 1, "01:00")
	s.changeShifts(bar, 204, good)
	s.wantShift("ben", 1, "03:00*")
}

// Not parallel, because the sweep would take turns with the pending work of every other test's company.
func TestRotaReachesStoredDays(t *testing.T) {
	longtest.Skip(t, "waits for the sweep")
	s := newShop(t, "anna")
	s.Punch(s.Token, "anna", "in", s.At(-24+1, 30))
	s.Punch(s.Token, "anna", "out", s.At(-24+2, 0))
	await := func(status string) {
		t.Helper()
		line := "GET /v1/employees/anna/days?fresh=1&from=" + s.DateIn(-1) + "&to=" + s.DateIn(-1)
		for deadline := time.Now().Add(2 * time.Minute); ; time.Sleep(200 * time.Millisecond) {
			days := Call[struct{ Days []object }](s, s.Token, line, nil, 200).Days
			if len(days) == 1 && days[0]["status"] == status {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("got %v, want the status %s", days, status)
			}
		}
	}
	await("late")
	Call[object](s, s.Token, "POST /v1/shifts?rebuild=1", object{"changes": []object{s.shiftChange("anna", -1, "01:30", "01:47")}}, 204)
	await("present")
	database := s.database()
	if out := s.Run("attendance", "explain", s.Company, "anna", s.DateIn(-1), database); !strings.Contains(out, "01:47") {
		t.Errorf("the explanation lacks the changed shift:\n%s", out)
	}
}

func TestRotaCalendarLink(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	anna, ben := s.TokenOf("employee", "anna"), s.TokenOf("employee", "ben")
	link := func(token, digit string) string {
		return Call[struct{ Path string }](s, token, "PUT /v1/me/calendar", object{"key": strings.Repeat(digit, 64)}, 200).Path
	}
	Call[object](s, anna, "PUT /v1/me/calendar", object{"key": "abcd"}, 400)
	Call[object](s, s.TokenOf("kiosk", "anna"), "GET /v1/me/calendar", nil, 403)
	replaced, annas, bens := link(anna, "a"), link(anna, "b"), link(ben, "c")
	s.Calendar(annas, 200)
	s.Calendar(bens, 200)
	refusal, _, _ := strings.Cut(s.Calendar(replaced, 404), "trace_id")
	for _, wrong := range []string{strings.Replace(annas, "anna", "ben", 1), strings.Replace(annas, s.Company, "none", 1), "/v1/shifts.ics"} {
		if got := s.Calendar(wrong, 404); !strings.HasPrefix(got, refusal) {
			t.Errorf("%s is refused with %s, and a replaced link with %s", wrong, got, refusal)
		}
	}
	Call[object](s, s.Token, "DELETE /v1/sessions/employee/anna", nil, 200)
	s.Calendar(annas, 404)
	s.Post("/v1/roster/employees", object{"employee": "ben", "name": "Ben", "active_to": s.At(0, 0)})
	s.Calendar(bens, 404)
}
