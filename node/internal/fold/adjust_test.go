package fold

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestANewAmountMakesNoAdjustment(t *testing.T) {
	const date, hour = attendance.Date(20_000), 3600
	paid := attendance.Day{
		Date: date, Holiday: "Feast", Marks: []attendance.Mark{attendance.MarkWorkedOnHoliday},
		Totals: attendance.Totals{Worked: hour}, Inputs: attendance.Inputs{FoldVersion: 2},
	}
	s := Sheet{Days: map[DayKey]Stored{{Date: date}: {Document: encode(&paid)}}}
	var out Outcome
	for _, worked := range []int64{hour, 3 * hour} {
		day := paid
		day.Totals = attendance.Totals{Worked: worked, HolidayWorked: worked, Holiday: 8 * hour}
		s.adjust(&out, &Row{}, day, (date + 30).Time())
	}
	if len(out.Adjustments) != 1 || out.Adjustments[0].Totals != (attendance.Totals{Worked: 2 * hour, HolidayWorked: 2 * hour}) {
		t.Fatalf("got %+v, want only the two further hours of work", out.Adjustments)
	}
	if got, want := s.differences(&out)[0].What, "an adjustment of the closed day is missing; worked +2.00 h; worked on a holiday +2.00 h"; got != want {
		t.Errorf("a check says %q, want %q", got, want)
	}
}

func TestSharesInAdjustments(t *testing.T) {
	const date, hour = attendance.Date(20_000), 3600
	worked := func(hours int64, job, named string) attendance.Day {
		d := attendance.Day{
			Date: date, Totals: attendance.Totals{Worked: hours * hour}, Inputs: attendance.Inputs{FoldVersion: attendance.FoldVersion},
			Sessions: []attendance.Session{{In: &attendance.Stamp{ID: attendance.ID{6: 0x70, 8: 0x80}, Job: named}}},
		}
		if job != "" {
			d.Shares = []attendance.Share{{Job: job, Seconds: hours * hour}}
		}
		return d
	}
	for name, c := range map[string]struct {
		days []attendance.Day // the first was paid
		want string
	}{
		"another job":          {[]attendance.Day{worked(2, "bar", ""), worked(2, "door", ""), worked(2, "door", "")}, "0h bar-2 door+2;"},
		"the first jobs":       {[]attendance.Day{worked(2, "", ""), worked(2, "bar", "")}, ""},
		"then more hours":      {[]attendance.Day{worked(2, "", ""), worked(3, "bar", ""), worked(3, "bar", "")}, "1h;"},
		"then a corrected job": {[]attendance.Day{worked(2, "", ""), worked(2, "bar", "bar")}, "0h bar+2;"},
		"a late day":           {[]attendance.Day{worked(0, "", ""), worked(2, "bar", "")}, "2h bar+2;"},
	} {
		key, got := DayKey{Date: date}, ""
		s := Sheet{Days: map[DayKey]Stored{key: {Document: encode(&c.days[0])}}, Adjusted: map[DayKey]string{}}
		for _, day := range c.days[1:] {
			var out Outcome
			s.adjust(&out, &Row{}, day, (date + 30).Time())
			for _, a := range out.Adjustments {
				s.Adjusted[key], got = a.Document(), got+fmt.Sprintf("%dh", a.Totals.Worked/hour)
				for _, share := range a.Shares {
					got += fmt.Sprintf(" %s%+d", share.Job, share.Seconds/hour)
				}
				got += ";"
			}
		}
		if got != c.want {
			t.Errorf("%s: got the adjustments %q, want %q", name, got, c.want)
		}
	}
}

// Some companies deduct lateness, so an operator must be able to show such a correction to payroll before an upgrade.
func TestACheckNamesAChangeOfLateness(t *testing.T) {
	a := Adjustment{Totals: attendance.Totals{Late: 5400, Early: -1800}}
	if got, want := hoursOf(&a), "; late +1.50 h; left early -0.50 h"; got != want {
		t.Errorf("a check says %q, want %q", got, want)
	}
}
