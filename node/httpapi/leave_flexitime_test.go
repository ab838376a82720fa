package httpapi

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/timesheet"
)

func (s *sheets) FlexitimeAccounts(_ context.Context, _ string, q ledger.FlexitimeQuery) (list []ledger.FlexitimeBalance, err error) {
	for _, p := range s.people {
		if p.Employee > q.After && len(list) < q.Limit && (q.Team == "" || q.Team == p.Team) && (q.Only == nil || slices.Contains(q.Only, p.Employee)) {
			list = append(list, ledger.FlexitimeBalance{Employee: p.Employee, From: q.Date, Seconds: new(int64)})
		}
	}
	return list, nil
}

func (s *sheets) FlexitimeBalances(ctx context.Context, home string, q ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error) {
	return s.FlexitimeAccounts(ctx, home, q)
}

func TestFlexitimeKeepsToTheCallersReachAndAdmitsUnsettledDays(t *testing.T) {
	var done bool
	h := newHarness(t, withSheets(newSheets(t)), func(_ *Config, d *Deps) {
		d.Settle = func(_ context.Context, s timesheet.Settlement, _ time.Duration) timesheet.Settled {
			return timesheet.Settled{Done: done && s.Balances}
		}
	})
	ben, payroll := h.as(t, auth.Employee, "ben"), h.as(t, auth.Payroll, "pay")
	for _, c := range []struct{ token, query, want string }{
		{ben, "", "ben"}, {payroll, "&limit=2", "anna ben " + nextAfter("ben")}, {payroll, "&cursor=" + nextAfter("ben"), "carl"},
		{payroll, "&employee=anna", "anna"}, {h.teamManager(t, "another"), "&employee=anna", ""},
	} {
		done = !done
		got := h.send(t, request{method: "GET", path: "/v1/flexitime?date=2026-02-01" + c.query, authorization: c.token})
		page, names := mustDecode[wireFlexitime](t, got.body), ""
		for _, b := range page.Employees {
			names += b.Employee + " "
		}
		if strings.TrimSpace(names+page.Next) != c.want || page.Complete != done || page.FoldsPending == done {
			t.Errorf("%q: got %s, want %q and complete=%t", c.query, got.body, c.want, done)
		}
	}
	if got := h.get(t, "/v1/flexitime?employee=anna", auth.Employee, "ben"); got.status != 403 {
		t.Errorf("a colleague's balance: %d %s, want 403", got.status, got.body)
	}
}
