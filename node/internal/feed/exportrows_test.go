package feed

import (
	"context"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// storedDays returns its rows as one page.
type storedDays struct {
	ExportStore
	rows []DayRow
}

func (s storedDays) ExportDays(context.Context, string, ExportQuery, *DayRow, bool, int) ([]DayRow, error) {
	return s.rows, nil
}

func TestExportsEndWithRoundedOvertimeAndAbsences(t *testing.T) {
	const columns = ",overtime_daily_rounded_seconds,overtime_weekly_rounded_seconds,worked_not_employed_seconds,absence_seconds,absence_days" +
		",overtime_rate_seconds,overtime_rate_rounded_seconds"
	rows := []DayRow{
		{Employee: "anna", Document: `{"inputs":{"fold_version":1},"totals":{"overtime_daily_seconds":1,"overtime_weekly_seconds":2}}`},
		{Employee: "anna", Document: `{"inputs":{"fold_version":2},"overtime_rates":[{"multiplier":1.5,"seconds":31,"rounded_seconds":30}],
			"totals":{"overtime_daily_rounded_seconds":10,"overtime_weekly_rounded_seconds":20,"worked_not_employed_seconds":30},
			"absence_totals":[{"kind":"leave","seconds":14400,"days":0.5},{"kind":"sick","seconds":14400,"days":0.5}]}`},
		{Employee: "anna", Adjustment: 7, Document: `{"day":{"inputs":{"fold_version":1}},"totals":{"overtime_daily_seconds":100}}`},
		{Employee: "anna", Adjustment: 8, Document: `{"day":{"inputs":{"fold_version":2}},"totals":{"overtime_weekly_rounded_seconds":200},
			"overtime_rates":[{"multiplier":1.5,"seconds":-40,"rounded_seconds":-45},{"multiplier":2,"seconds":40,"rounded_seconds":45}],
			"absence_totals":[{"kind":"leave","seconds":-28800,"days":-1},{"kind":"sick","seconds":28800,"days":1}]}`},
		{Employee: "ben", Document: `{}`},
	}
	for what, c := range map[string]struct {
		rows []DayRow
		ends []string
	}{
		"days": {rows[:2], []string{",premiums" + columns, ",1,2,0,,,,", ",10,20,30,leave=14400;sick=14400,leave=0.5;sick=0.5,1.5=31,1.5=30"}},
		"totals": {rows, []string{",adjusted_worked_seconds" + columns + ",flexitime_balance_seconds,flexitime_uncounted_days",
			",111,222,30,leave=-14400;sick=43200,leave=-0.5;sick=1.5,1.5=-9;2=40,1.5=-15;2=45,,", ",0,0,0,,,,,,"}},
	} {
		lines := strings.Split(mustExport(t, storedDays{rows: c.rows}, what, "csv"), "\r\n")
		for i, want := range c.ends {
			want += []string{",holiday_seconds,holiday_worked_seconds", ",0,0"}[min(i, 1)]
			if what == "totals" {
				want += []string{",banked_rounded_seconds,payable", ",0,absence_hours:leave=-14400;absence_hours:sick=43200;overtime_hours:1.5=-15;" +
					"overtime_hours:2=45;overtime_hours:other=303;regular_hours=-333", ",0,"}[i]
			}
			if !strings.HasSuffix(lines[i], want) {
				t.Errorf("line %d of %s is %s, want it to end with %s", i+1, what, lines[i], want)
			}
		}
	}
}

func (storedDays) FlexitimeBalances(context.Context, string, ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error) {
	return nil, nil
}
