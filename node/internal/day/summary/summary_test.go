package summary

import (
	"reflect"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func someDays() []attendance.Day {
	return []attendance.Day{
		{
			Totals: attendance.Totals{Worked: 9*3600 + 400, OvertimeDaily: 4000, OvertimeDailyRounded: 3600, Unapproved: 300}, Rounding: &attendance.Rounding{Minutes: 15},
			Premiums:      []attendance.Amount{{Premium: "weekend", Seconds: 60}, {Premium: "night", Seconds: 120}},
			OvertimeRates: []attendance.OvertimeRate{{Multiplier: 1.5, Seconds: 4000, RoundedSeconds: 3600}},
			Marks:         []attendance.Mark{attendance.MarkLate, attendance.MarkMissingIn, attendance.MarkMissingOut},
		},
		{
			Totals: attendance.Totals{Worked: 3600, OvertimeWeekly: 70, Unapproved: 7200}, Inputs: attendance.Inputs{FoldVersion: 1}, Provisional: true,
			Premiums: []attendance.Amount{{Premium: "night", Seconds: 30}}, Marks: []attendance.Mark{attendance.MarkUnapprovedTime},
		},
		{Status: attendance.Absent, AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 1800, Days: 0.5}, {Kind: "empty"}}},
	}
}

// Seals and sign-offs were made with attendance.Sum, so their bytes depend on this.
func TestASummaryHasTheReleasedSum(t *testing.T) {
	days := someDays()
	got := Of(days...)
	if want := attendance.Sum(days); !reflect.DeepEqual(got.Period, want) {
		t.Errorf("got %+v, want %+v", got.Period, want)
	}
	if !reflect.DeepEqual(days, someDays()) {
		t.Errorf("adding has changed the days to %+v", days)
	}
	if got.Waiting != 7200 || got.Unapproved != 7500 || got.Exceptions.Of(MissingPunch) != 1 || got.Exceptions.Of(Absent) != 1 {
		t.Errorf("%d of %d seconds wait, with the exceptions %v; want only the flagged day's, and each kind once a day", got.Waiting, got.Unapproved, got.Exceptions)
	}
}

func TestARateOrARoundingIsAChangeOfPay(t *testing.T) {
	for name, c := range map[string]struct {
		edit       func(*attendance.Day)
		same, more bool
	}{
		"another mark":   {func(d *attendance.Day) { d.Marks = nil }, true, false},
		"another order":  {func(d *attendance.Day) { d.Premiums[0], d.Premiums[1] = d.Premiums[1], d.Premiums[0] }, true, false},
		"a higher rate":  {func(d *attendance.Day) { d.OvertimeRates[0].Multiplier = 2 }, false, true},
		"a lower rate":   {func(d *attendance.Day) { d.OvertimeRates[0].Multiplier = 1.25 }, false, false},
		"more time off":  {func(d *attendance.Day) { d.Banked = []attendance.Banked{{Ratio: 1, TimeOffSeconds: 60}} }, false, true},
		"no rounding":    {func(d *attendance.Day) { d.Rounding = nil }, false, true},
		"a lost premium": {func(d *attendance.Day) { d.Premiums = d.Premiums[:1] }, false, false},
	} {
		day := someDays()[0]
		c.edit(&day)
		was, is := OfDay(&someDays()[0]), OfDay(&day)
		if is.SamePay(&was) != c.same || is.PaysMore(&was) != c.more {
			t.Errorf("%s: the pay is the same: %t, and higher: %t; want %t and %t", name, is.SamePay(&was), is.PaysMore(&was), c.same, c.more)
		}
	}
}
