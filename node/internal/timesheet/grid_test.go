package timesheet

import (
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

func TestRowsAreRoundedAndKeepAdjustmentsApart(t *testing.T) {
	date, _ := attendance.ParseDate("2026-03-02")
	people := []board.Person{{
		Days: []board.StoredDay{{
			Date: date, Marks: []attendance.Mark{attendance.MarkCorrected, attendance.MarkLate, attendance.MarkLongDay},
			Totals:        attendance.Totals{Worked: 3500, OvertimeDaily: 500, OvertimeDailyRounded: 600, OvertimeWeeklyRounded: 300},
			Rounding:      &attendance.Rounding{Minutes: 15, Mode: attendance.RoundUp},
			AbsenceTotals: []attendance.AbsenceTotal{{Kind: "leave", Seconds: 60}, {Kind: "sick", Seconds: 120}},
		}},
		Adjustments: []board.Adjustment{
			{WorkDate: date - 9, Document: []byte(`{"booked_on": "2026-03-02", "worked_rounded_seconds": -900}`)},
			{WorkDate: date, Document: []byte(`{"booked_on": "2026-04-01", "worked_rounded_seconds": 1800}`)},
		},
	}, {Days: []board.StoredDay{{Date: date, Marks: []attendance.Mark{attendance.MarkCorrected}}}}}
	q := GridQuery{From: date, To: date, Filter: summary.AnyException}
	rows, err := q.Rows(people)
	if err != nil || len(rows) != 1 {
		t.Fatalf("got %+v, %v; want only the first person, because a correction is no exception", rows, err)
	}
	if want := (Hours{Regular: 2700, Overtime: 900, Leave: 180, Total: 3600}); rows[0].Hours != want || rows[0].Adjustment != -900 {
		t.Errorf("got %+v, want %+v and an adjustment of -900", rows[0], want)
	}
	if c := rows[0].Days[0]; !c.Adjusted || !c.Corrected || !slices.Equal(c.Exceptions, []summary.Exception{summary.LegalLimit, summary.Late}) {
		t.Errorf("got %+v, want an adjusted, corrected day that broke a limit and began late", c)
	}
}

func TestPartsAddUpToTheTotal(t *testing.T) {
	plain := attendance.Day{Totals: attendance.Totals{Worked: 500, OvertimeWeekly: 50, OvertimeWeeklyRounded: 50}}
	split := attendance.Day{
		Totals: attendance.Totals{Worked: 1000, OvertimeDaily: 300, OvertimeDailyRounded: 300},
		Marks:  []attendance.Mark{attendance.MarkLate, attendance.MarkOffSite},
		Shares: []attendance.Share{
			{Site: "soho", Job: "bar", Seconds: 290, RoundedSeconds: 300},
			{Site: "soho", Job: "bar", Overtime: true, Multiplier: 1.5, RoundedSeconds: 200},
			{Site: "soho", Job: "bar", Overtime: true, Multiplier: 2, RoundedSeconds: 100},
			{Site: "venice", Job: "bar", RoundedSeconds: 400},
		},
	}
	rows, err := new(GridQuery).Rows([]board.Person{{Days: []board.StoredDay{{Day: split}, {Day: plain}}}, {Days: []board.StoredDay{{Day: plain}}}})
	if err != nil {
		t.Fatal(err)
	}
	want := []GridPart{{"soho", "bar", 300, 300}, {"venice", "bar", 400, 0}, {"", "", 450, 50}}
	if !slices.Equal(rows[0].Parts, want) || rows[1].Parts != nil {
		t.Errorf("got parts %v and %v, want %v and none", rows[0].Parts, rows[1].Parts, want)
	}
	if got := rows[0].Days[0].Review; !slices.Equal(got, []attendance.Mark{attendance.MarkOffSite}) {
		t.Errorf("the day needs review for %v, want only off_site", got)
	}
}
