package fold

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// A node with the table 2025c meets a closed December that a node with a newer table has folded. The stored version is
// raised, because one process has only one current table.
func TestAnOlderZoneTableLeavesAClosedRunAlone(t *testing.T) {
	date := attendance.DateOf(time.Date(2026, 12, 14, 0, 0, 0, 0, time.UTC))
	now := (date + 20).Time()
	for name, differs := range map[string]bool{"America/Vancouver": true, "Europe/Berlin": false} {
		rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings(name)}})
		if err != nil {
			t.Fatal(err)
		}
		older, err := rules.WithZones(zone.Of("2025c").Load)
		if err != nil {
			t.Fatal(err)
		}
		timeline := attendance.Timeline{Employee: "ana", From: date, To: date}
		timeline.Shifts = []attendance.DatedShift{{Date: date, Shift: &attendance.Shift{Start: 8 * 60, End: 16 * 60}}}
		in := date.Time().Add(15 * time.Hour)
		timeline.Punches = []attendance.Punch{{ID: attendance.ID(punch.IDAt(in)), Kind: punch.In, At: in}}
		day := attendance.Fold(timeline, rules, now)[0]
		day.Inputs.ZoneVersion = "2099a"
		sheet := &Sheet{
			Rows: []Row{{Timeline: timeline}}, Periods: []payperiod.Period{{Name: "december", From: date - 13, To: date + 17, Closed: true}},
			Days: map[DayKey]Stored{{"ana", date}: {Document: encode(&day), Inputs: day.Inputs}}, exact: true,
		}

		out, err := derive(sheet, older, now)
		if len(out.Days)+len(out.Adjustments)+len(out.Touched) > 0 {
			t.Errorf("%s: the older table writes %+v", name, out)
		}
		if refused := err != nil && strings.Contains(err.Error(), "2099a"); refused != differs {
			t.Errorf("%s: got the error %v, want one: %t", name, err, differs)
		}
	}
}
