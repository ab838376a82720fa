package e2e_test

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/rota"
)

func TestPlannedShifts(t *testing.T) {
	t.Parallel()
	s := newAPIShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", object{"employee": "ben", "name": "Ben", "team": "bar", "active_to": s.At(24+12, 0)})
	s.Post("/v1/roster/absences", []object{
		{"employee": "anna", "date": s.DateIn(1), "kind": "leave", "part": "full"},
		{"employee": "anna", "date": s.DateIn(2), "kind": "leave", "part": "first_half"},
	})
	anna := s.TokenOf("employee", "anna")
	bar := s.TeamManager("lea", "bar")
	type page struct {
		From, To, Next string
		Employees      []rota.Row
	}
	first := api[page](s, s.token, "GET /v1/shifts?fresh=1&limit=1", nil, 200)
	if first.From != s.DateIn(0) || first.To != s.DateIn(13) {
		t.Errorf("the default span is %s to %s, want two weeks from %s", first.From, first.To, s.DateIn(0))
	}
	const annas, bens = "anna 01:00 leave 01:30 leave", "ben 01:00 01:00 left"
	for _, c := range []struct{ token, query, want string }{
		{s.token, "", annas + " " + bens},
		{s.token, "&cursor=" + first.Next, bens},
		{s.token, "&employee=ben", bens},
		{s.token, "&team=kitchen", ""},
		{anna, "", annas},
		{bar, "", bens},
	} {
		var got []string
		for _, row := range api[page](s, c.token, "GET /v1/shifts?fresh=1&to="+s.DateIn(2)+c.query, nil, 200).Employees {
			got = append(got, row.Employee)
			for _, day := range row.Days {
				for _, shift := range day.Shifts {
					got = append(got, shift.Start.Format("15:04"))
				}
				for _, absence := range day.Absences {
					got = append(got, absence.Kind)
				}
				if !day.Employed {
					got = append(got, "left")
				}
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("query %q: got %v, want %s", c.query, got, c.want)
		}
	}
	api[object](s, anna, "GET /v1/shifts?employee=ben", nil, 403)
	api[object](s, bar, "GET /v1/shifts?employee=anna", nil, 403)
	api[object](s, s.TokenOf("kiosk", "door"), "GET /v1/shifts", nil, 403)
	for _, query := range []string{"from=1970-01-01", "from=2199-12-31"} {
		api[object](s, s.token, "GET /v1/shifts?"+query, nil, 200)
	}
	for _, query := range []string{"from=soon", "to=" + s.DateIn(-1), "to=" + s.DateIn(62), "limit=201", "employee=a+b"} {
		api[object](s, s.token, "GET /v1/shifts?"+query, nil, 400)
	}
}
