package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
)

func signingOf(employee, seen, current string) SignOff {
	return SignOff{
		RunPeople: RunPeople{payroll.Run{From: today - 7, To: today - 1, State: payroll.Open}, []string{employee}},
		Seen:      map[string]string{employee: seen}, Current: []payroll.RunSheet{{Employee: employee, Version: current}},
	}
}

func TestWhoMaySignOffAndWithdraw(t *testing.T) {
	closed := func(f *Facts) { f.Periods["p"] = payperiod.Period{From: today - 1, To: today, Closed: true} }
	for name, c := range map[string]struct {
		by       access.Actor
		employee string
		given    func(*Facts)
		want     punch.Code
	}{
		"her team":                 {asLea, "ben", nil, ""},
		"another team":             {asLea, "mia", nil, punch.Forbidden},
		"herself":                  {asLea, "lea", nil, punch.Forbidden},
		"herself by self-approval": {asLea, "lea", func(f *Facts) { f.Defaults.SelfApproval = true }, ""},
		"whoever enrolled him":     {asEnrolled, "mia", nil, punch.Forbidden},
		"an employee":              {asBen, "ben", nil, punch.Forbidden},
		"payroll":                  {asPayroll, "ben", nil, punch.Forbidden},
		"an id outside the roster": {asMia, "77", nil, ""},
		"while it is off":          {asLea, "ben", func(f *Facts) { f.Profile.SignOff = nil }, punch.Conflict},
		"just after a closing":     {asLea, "ben", closed, punch.Conflict},
	} {
		f := shopWithTeams(false)
		f.Profile.SignOff = new(true)
		if c.given != nil {
			c.given(f)
		}
		signing := signingOf(c.employee, "a", "a")
		for _, change := range []Change{signing, SignOffWithdrawal{signing.RunPeople}} {
			if _, got := try(c.by, f, change); got != c.want {
				t.Errorf("%s: %T gives %q, want %q", name, change, got, c.want)
			}
		}
	}
}

func TestASignOffIsForWhatWasSeen(t *testing.T) {
	for _, c := range []struct {
		stored, seen, current string
		want                  punch.Code
		writes                int
	}{
		{"", "a", "a", "", 1},
		{"", "a", "b", punch.Conflict, 0},
		{"a", "a", "a", "", 0},
		{"a", "b", "b", "", 1},
		{"a", "", "", "", 1}, // all of his hours were removed
		{"", "", "", punch.NotFound, 0},
	} {
		f := shopWithTeams(false)
		f.Profile.SignOff = new(true)
		signing := signingOf("ben", c.seen, c.current)
		if c.stored != "" {
			f.SignOffs[signing.Key("ben")] = payroll.SignOff{By: "kim", Version: c.stored}
		}
		plan, got := try(asLea, f, signing)
		if got != c.want || (plan != nil && (len(plan.SignOffs) != c.writes || len(plan.History) != c.writes || len(plan.Refold) > 0)) {
			t.Errorf("%+v: got %q and the plan %+v", c, got, plan)
		}
	}
}
