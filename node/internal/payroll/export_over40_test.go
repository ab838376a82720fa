package payroll

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestHoursOverFortyAfterAChangeOfTheWeek(t *testing.T) {
	monday := attendance.DateOf(time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC))
	fromThursday := attendance.DefaultSettings("UTC")
	fromThursday.EffectiveFrom = monday + 3
	fromThursday.WeekStart = attendance.Weekday(time.Thursday)
	settings := []attendance.Settings{attendance.DefaultSettings("UTC"), fromThursday}
	for _, c := range []struct {
		name    string
		upgrade attendance.Date
		hours   []int64 // from Monday on
		want    int64
	}{
		{"the old week runs to its end", monday, []int64{10, 10, 10, 10, 10}, 10},
		{"a run of release 0.7", monday + 14, []int64{10, 10, 10, 10, 10}, 0},
		{"an upgrade within the week", monday + 4, []int64{10, 10, 10, 10, 10}, 10},
		{"the overlap counts towards the new week", monday, []int64{0, 0, 0, 10, 10, 0, 0, 10, 10, 10}, 10},
		{"but not its overtime", monday, []int64{10, 10, 10, 10, 10, 0, 0, 10, 10, 12}, 12},
	} {
		rules, err := attendance.NewRules(attendance.RuleSet{Settings: settings, Upgrades: []attendance.Upgrade{{RulesVersion: 6, From: c.upgrade}}})
		if err != nil {
			t.Fatal(err)
		}
		var credits []credit
		for i, hours := range c.hours {
			d := monday + attendance.Date(i)
			credits = append(credits, credit{d, d, hours * 3600})
		}
		o := overForty{run: &Export{Settings: settings}, rules: rules}
		if got := o.excessPaidBy(monday+13, credits); got != c.want*3600 {
			t.Errorf("%s: %v hours give %d seconds over 40, want %d hours", c.name, c.hours, got, c.want)
		}
	}
}
