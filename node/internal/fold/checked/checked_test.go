package checked

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestOnlyWhatTheFactsDoNotProveIsCompared(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Facts, *Query)
		want   string
	}{
		"nothing":           {func(*Facts, *Query) {}, "[] []"},
		"a punch":           {func(f *Facts, _ *Query) { f.Punches[30] = Punches{3, 7} }, "[{27 33}] []"},
		"a replaced punch":  {func(f *Facts, _ *Query) { f.Punches[30] = Punches{2, 8} }, "[{27 33}] []"},
		"a punch after":     {func(f *Facts, _ *Query) { f.Punches[45] = Punches{1, 8} }, "[{42 42}] []"},
		"an erasure":        {func(f *Facts, _ *Query) { f.Stamp = "other" }, "[{4 42}] []"},
		"a hire":            {func(f *Facts, _ *Query) { f.Roster = "other" }, "[{10 24}] []"},
		"a correction":      {func(f *Facts, _ *Query) { f.Doubts = []Doubt{{"anna", Dates{30, 30}}} }, "[] [anna]"},
		"an old holiday":    {func(f *Facts, _ *Query) { f.Doubts = []Doubt{{"", Dates{1, 2}}} }, "[{4 4}] []"},
		"a later holiday":   {func(f *Facts, _ *Query) { f.Doubts = []Doubt{{"", Dates{43, 49}}} }, "[{42 42}] []"},
		"showing old dates": {func(_ *Facts, q *Query) { q.Shown.From = 18 }, "[{18 19}] []"},
		"showing today":     {func(_ *Facts, q *Query) { q.Shown.To = 42 }, "[{42 42}] []"},
		"a year passing":    {func(_ *Facts, q *Query) { q.MaintainedClosed = 6 }, "[{4 5}] []"},
	} {
		q := Query{Shown: Dates{20, 40}, Inputs: Dates{4, 42}, Maintained: 25, Now: attendance.Date(42).Time()}
		facts := Facts{Punches: map[attendance.Date]Punches{30: {2, 7}}, Closed: []Dates{{1, 9}}}
		facts.Notes = facts.Plan(q).Notes
		c.change(&facts, &q)
		plan := facts.Plan(q)
		if got := fmt.Sprintf("%d %s", plan.Dates, plan.Employees); got != c.want {
			t.Errorf("after %s the plan is %s, want %s", name, got, c.want)
		}
	}
}
