package httpapi

import (
	"context"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// twoPages is a history of two changes, one on each page.
type twoPages struct{ Timesheet }

func (twoPages) DayHistoryPage(_ context.Context, _ region.Name, _, _ string, _ attendance.Date, after int64) ([]timesheet.Change, bool, error) {
	return []timesheet.Change{{Seq: after + 7, Kind: timesheet.ChangeDay, Document: "{}"}}, after == 0, nil
}

func TestAHistoryIsReadInPages(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)), func(_ *Config, d *Deps) { d.Timesheet = twoPages{} })
	for query, want := range map[string]string{
		"": `"next":"7"`, "?cursor=7": `"seq":14`, "?cursor=x": `"field":"cursor"`, "?cursor=-1": `"field":"cursor"`,
	} {
		got := string(h.get(t, "/v1/employees/anna/days/2026-02-28/history"+query, auth.Employee, "anna").body)
		if !strings.Contains(got, want) || strings.Contains(got, `"next"`) != (query == "") {
			t.Errorf("%q: %s, want %s, and next on the first page only", query, got, want)
		}
	}
}
