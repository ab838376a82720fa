package api

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestFlexitimeKeepsToTheCallersReachAndAdmitsUnsettledDays(t *testing.T) {
	var done bool
	s := newShop(t)
	for _, id := range []string{"anna", "ben", "carl"} {
		s.apply(change.Employees{{
			ID: id, Name: id, Flexitime: roster.Cell[int64]{Set: true},
			FlexitimeFrom: roster.Cell[attendance.Date]{Set: true, Value: attendance.DateOf(now) - 28},
		}})
	}
	s.fold(attendance.DateOf(now)-28, attendance.DateOf(now)-28)
	s.hear(board.Contact{Source: "gate", LastContact: now})
	h := s.serve(t, func(_ *Config, d *Deps) {
		d.Settle = func(_ context.Context, s fold.Settlement, _ time.Duration) fold.Settled {
			return fold.Settled{Done: done && s.Balances}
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
