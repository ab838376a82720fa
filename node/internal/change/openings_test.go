package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAnOpeningBalanceIsStoredOnce(t *testing.T) {
	c := newCompany(t, places[0])
	for i, step := range []struct {
		balance, allowance float64
		want               roster.State
	}{{3, 30, roster.Created}, {3, 30, roster.Unchanged}, {0, 30, roster.Changed}, {0, 24, roster.Changed}, {0, 24, roster.Unchanged}} {
		plan, err := c.decide(operator.By, OpeningBalances{{Employee: "ben", Kind: "leave", Date: c.today, Balance: step.balance, Allowance: &step.allowance}})
		if err != nil {
			t.Fatal(err)
		}
		store(c.facts.Entries, plan.Entries)
		store(c.facts.Documents, plan.Documents)
		if got := plan.Outcomes[0].State; got != step.want || len(c.facts.Entries) != 1 || (got == roster.Unchanged && len(plan.History) > 0) {
			t.Errorf("step %d: state %v with entries %v and history %v, want state %v and one entry", i, got, c.facts.Entries, plan.History, step.want)
		}
	}
}

func TestRetentionFixesTheStartOfTheLeaveYear(t *testing.T) {
	c := newCompany(t, places[0])
	policy := leave.DefaultPolicy()
	policy.Rules = []leave.Rule{{Kind: "leave", FromYear: 2020, CarryOver: &leave.CarryOver{}}}
	c.given(Allowances{Policy: policy})
	c.facts.KeptFrom = leave.NewYear(2021)
	policy.YearStarts = 4
	if _, err := c.decide(operator.By, Allowances{Policy: policy}); punch.CodeOf(err) != punch.Conflict {
		t.Errorf("moving the leave year gives %v, want a conflict", err)
	}
}

func TestABalanceThatLapsesAtOnceIsADoubt(t *testing.T) {
	c := newCompany(t, places[0])
	years := leave.DefaultPolicy().YearStarts
	year := years.YearOf(c.today)
	for date, want := range map[attendance.Date]string{
		years.Last(year-1) - 31: "carry_over",
		years.Last(year - 1):    "carry_over",
		years.First(year):       "",
		years.Last(year) - 3:    "carry_over",
		years.Last(year):        "carry_over",
	} {
		plan, err := c.decide(operator.By, OpeningBalances{{Employee: "ben", Kind: "leave", Date: date, Balance: 3, Allowance: new(30.0)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := plan.Outcomes[0]; got.Err != nil || doubtOf(got) != want {
			t.Errorf("a balance on %s without a rule for carrying over gives %+v, want the doubt %q", date, got, want)
		}
	}
}

// A person's own allowance no longer follows the company's, even if the two are equal when it is imported.
func TestAnImportAsksWheneverItOverridesTheCompanysAllowance(t *testing.T) {
	c := newCompany(t, places[0])
	policy := leave.DefaultPolicy()
	year := policy.YearStarts.YearOf(c.today)
	policy.Rules = []leave.Rule{{Kind: "leave", FromYear: year, Quantity: ledger.In("days", 30)}}
	c.given(Allowances{Policy: policy})
	for _, row := range []struct {
		year      int
		allowance float64
		want      string
	}{{year, 30, ""}, {year, 25, "allowance"}, {year - 1, 30, "allowance"}} {
		opening := OpeningBalance{Employee: "ben", Kind: "leave", Date: policy.YearStarts.First(row.year), Allowance: &row.allowance}
		plan, err := c.decide(operator.By, OpeningBalances{opening})
		if err != nil {
			t.Fatal(err)
		}
		if got := plan.Outcomes[0]; got.Err != nil || doubtOf(got) != row.want {
			t.Errorf("an allowance of %v days in %d gives %+v, want the doubt %q", row.allowance, row.year, got, row.want)
		}
	}
}

func doubtOf(o roster.Outcome) (codes string) {
	for _, f := range o.Findings {
		codes += string(f.Code)
	}
	return codes
}
