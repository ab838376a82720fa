package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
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
