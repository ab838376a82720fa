package fold

import (
	"cmp"
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Run settles the days without any throttling, for an operator's command. A node uses Folder.Settle, which gives way to
// punches.
func (s Settlement) Run(ctx context.Context, store SettleStore) error {
	step := func(_ context.Context, do func() error) error { return do() }
	return (&settling{Settlement: s, store: store, clock: time.Now, step: step, reached: func(string) {}}).run(ctx)
}

// settleBalances settles the dates before From that the employees' flexitime balances include. With nil for employees, it
// settles everyone's balance.
func (s *settling) settleBalances(ctx context.Context, employees []string) error {
	if !s.Balances {
		return nil
	}
	q := ledger.FlexitimeQuery{Company: s.Company, Date: s.From - 1, Only: employees, Limit: cmp.Or(len(employees), settleDays), Primary: true}
	accounts, err := s.accounts(ctx, q)
	if err != nil || len(accounts) == 0 {
		return err
	}
	first := s.From
	for i := range accounts {
		first = min(first, accounts[i].From)
	}
	return s.settleBefore(ctx, first, func(span Span) []string {
		begun := []string{}
		for i := range accounts {
			if accounts[i].From <= span.To {
				begun = append(begun, accounts[i].Employee)
			}
		}
		return begun
	})
}

// settleBefore settles the dates from first until before From, for the employees whom only returns for each span of them. It skips
// closed periods, because closing a period folds all of its days. The exception is the latest closed period, which late punches are
// still likely to adjust.
func (s *settling) settleBefore(ctx context.Context, first attendance.Date, only func(Span) []string) error {
	periods, err := s.store.Periods(ctx, s.Home, s.Company)
	if err != nil {
		return err
	}
	spans := openSpans(first, s.From-1, periods)
	if last := len(spans) - 1; last >= 0 && spans[last].To == s.From-1 {
		spans[last].From = max(first, PaidFrom(spans[last].From, periods))
	}
	for _, span := range spans {
		earlier := *s
		earlier.From = span.From
		earlier.To = span.To
		earlier.Only = only(span)
		earlier.Balances = false
		earlier.Refold = false
		earlier.Since = 0
		earlier.reached = func(string) {}
		if err := earlier.run(ctx); err != nil {
			return err
		}
	}
	return nil
}

// accounts reads all pages of a query.
func (s *settling) accounts(ctx context.Context, q ledger.FlexitimeQuery) (all []ledger.FlexitimeBalance, _ error) {
	for {
		page, err := s.store.FlexitimeAccounts(ctx, string(s.Home), q)
		all = append(all, page...)
		if err != nil || q.Only != nil || len(page) < q.Limit {
			return all, err
		}
		q.After = page[len(page)-1].Employee
	}
}

// openSpans returns the dates outside closed periods, in spans of at most a year.
func openSpans(from, to attendance.Date, periods []payperiod.Period) (spans []Span) {
	s := Sheet{Periods: periods}
	for d := from; d <= to; d++ {
		switch last := len(spans) - 1; {
		case s.closed(d):
		case last >= 0 && spans[last].To == d-1 && d-spans[last].From < payperiod.Longest:
			spans[last].To = d
		default:
			spans = append(spans, Span{From: d, To: d})
		}
	}
	return spans
}
