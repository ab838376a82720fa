package fold

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// Work is planned before the rules are known, so its fixed range must cover what a punch affects under any rules.
func TestWorkCoversTheDatesThatAPunchAffects(t *testing.T) {
	const change attendance.Date = 20_000
	for starts := range 7 * 7 { // the week's first day, before and after the change
		before, after := attendance.DefaultSettings("UTC"), attendance.DefaultSettings("UTC")
		before.WeekStart, after.WeekStart, after.EffectiveFrom = attendance.Weekday(starts/7), attendance.Weekday(starts%7), change
		rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{before, after}})
		if err != nil {
			t.Fatal(err)
		}
		for date := change - 14; date <= change+14; date++ {
			span := workOf([]touch{{from: date, to: date}}, date+100)[0].Spans[0]
			if from, to := rules.Affected(date.Time()); from < span.From || to > span.To {
				t.Fatalf("a punch on %s folds %s to %s, but affects %s to %s", date, span.From, span.To, from, to)
			}
		}
	}
}
