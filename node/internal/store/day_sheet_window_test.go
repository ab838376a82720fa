package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// A sheet is loaded before its rules are known, so its fixed range must cover the window of any rules.
func TestASheetCoversTheWindowOfAFold(t *testing.T) {
	const change attendance.Date = 20_000
	for starts := range 7 * 7 { // the week's first day, before and after the change
		before, after := attendance.DefaultSettings("UTC"), attendance.DefaultSettings("UTC")
		before.WeekStart, after.WeekStart, after.EffectiveFrom = attendance.Weekday(starts/7), attendance.Weekday(starts%7), change
		rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{before, after}})
		if err != nil {
			t.Fatal(err)
		}
		for date := change - 14; date <= change+14; date++ {
			load, last := loadAll(nil), date+6
			from, until := (date - load.back).Time(), (last + load.forward).Time()
			if start, end := rules.Window(date, last); start.Before(from) || end.After(until) {
				t.Fatalf("the week from %s loads %s to %s, but its fold needs %s to %s", date, from, until, start, end)
			}
		}
	}
}
