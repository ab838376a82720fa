package store

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestRosterAsksAboutUnknownNames(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		in := r.importIn(time.UTC)
		const schedule = `{"schedule":"office","effective_from":"2026-01-05","cycle_start":"2026-01-05","cycle":[null],"calendar":%q}`
		for _, c := range []struct {
			kind       roster.Kind
			file, want string
		}{
			{roster.Employees, "employee,name\n04711,Anna\n", ""},
			{roster.Settings, `{"zone":"UTC","calendar":"berlin"}`, ""}, // holidays usually come later
			{roster.Schedules, fmt.Sprintf(schedule, "bavaria"), ""},
			{roster.Absences, "employee,date,kind,remove\n04711,2026-06-01,leave,\n04712,2026-06-01,leave,\ngone,2026-06-01,leave,yes\n",
				`line 3: employee "04712" is not in the roster`}, // a neighbouring number is another person's
			{roster.Absences, "employee,date,kind\n04711-,2026-06-02,leave\n",
				`line 2: employee "04711-" is not in the roster; did you mean "04711"?`},
			{roster.Badges, "badge,employee\nA1,zoe\n", `line 2: employee "zoe" is not in the roster`},
			{roster.Assignments, "employee,schedule,from\n04711,Office,2026-07-01\n04711,,2026-08-01\n04711,office,2026-09-01\n",
				`line 2: schedule "Office" does not exist; did you mean "office"?`},
			{roster.Holidays, "calendar,date,name\nberlin,2026-12-25,X\nbavaria,2026-12-25,X\nBerlin,2026-12-26,Y\n",
				`line 4: calendar "Berlin" is not used by the settings or any schedule; did you mean "berlin"?`},
			{roster.Schedules, fmt.Sprintf(schedule, "bavria"), `entry 1: calendar "bavria" has no holidays; did you mean "bavaria"?`},
		} {
			var got rosterfile.Result
			var err error
			if c.file[0] == '{' {
				got, err = in.JSON(s.ctx, c.kind, []byte(c.file))
			} else {
				got, err = in.File(s.ctx, c.kind, strings.NewReader(c.file), rosterfile.FileOptions{})
			}
			text := strings.Join(got.Findings.Lines(got.Unit), "\n")
			if err != nil || len(got.Refused) != got.Held || (got.Held == 1) != (c.want != "") || !strings.Contains(text+"\n", c.want+"\n") {
				t.Errorf("%s: %s, %s, %v; want it stored apart from the doubt %q", c.file, &got, text, err, c.want)
			}
		}
	})
}
