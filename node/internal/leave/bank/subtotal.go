package bank

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Subtotal is a recent state of an account, so that a reader need not go through all its days. It is only a cache, and no writer
// maintains it. It holds if its Basis matches, and if the feed has no change from Seq on for an open date before the state.
type Subtotal struct {
	State
	Basis string `json:"basis"`
	Seq   int64  `json:"seq"`
}

// SubtotalDate returns the date of the subtotals that readers keep. It is the start of the previous month, because most exports
// and statements begin there or later.
func SubtotalDate(today attendance.Date) attendance.Date {
	return ledger.MonthStart(ledger.MonthStart(today) - 1)
}

// Basis covers all that the state at the start of a date depends on, except the days. The days of a closed period can change
// only if it is reopened, which changes its time.
func (a *Account) Basis(date attendance.Date, periods []payperiod.Period) (string, error) {
	var closed []payperiod.Period
	for _, p := range periods {
		if p.Closed && p.From < date {
			closed = append(closed, p)
		}
	}
	entries := slices.DeleteFunc(slices.Clone(a.Entries), func(e ledger.Entry) bool { return e.Kind != attendance.BankedOvertime || e.Date >= date })
	slices.SortFunc(entries, func(x, y ledger.Entry) int { return slices.Compare(x.ID[:], y.ID[:]) })
	paid := slices.DeleteFunc(slices.Clone(a.Paid), func(p Payout) bool { return p.Date >= date })
	adjustments := 0 // they are never edited, and only retention removes them
	for _, m := range a.adjustments {
		if m.date < date {
			adjustments++
		}
	}
	var kept [][]attendance.Banked
	for _, m := range a.kept() {
		if m.date < date {
			kept = append(kept, m.banked)
		}
	}
	return ledger.Basis(date, a.Opening, closed, entries, paid, adjustments, a.LastDays, kept, min(a.opensOn(), date))
}

// Subtotal returns the account's subtotal at the start of a date. Its Basis is empty if an amount is then kept for a later run's
// record, on which no basis depends.
func (a *Account) Subtotal(date attendance.Date, periods []payperiod.Period) (s Subtotal, err error) {
	s.State = a.Statement(date, date-1).End
	for i := range s.Amounts {
		if due, _ := a.due(s.Amounts[i].Origin); a.payDate(due) < date {
			return s, nil
		}
	}
	s.Basis, err = a.Basis(date, periods)
	return s, err
}

// OpenBefore returns the dates before a date that no closed period contains.
func OpenBefore(date attendance.Date, closed []ledger.Dates) (open []ledger.Dates) {
	from := attendance.MinDate
	for _, period := range append(slices.Clone(closed), ledger.Dates{From: date, To: date}) {
		if to := min(period.From, date) - 1; from <= to {
			open = append(open, ledger.Dates{From: from, To: to})
		}
		from = period.To + 1
	}
	return open
}

// Query selects a page of accounts, in the order of their employees' ids.
type Query struct {
	Company string
	Among   board.Selection
	Only    []string // nil for all employees
	After   string
	Limit   int
	// The accounts can give statements from the date From on, and have their days until To.
	From, To attendance.Date
	Today    attendance.Date
}

// PageSize bounds the accounts that one transaction reads, because an account without a subtotal has years of days.
const PageSize = 100

// Reach is how many days back a payout is taken to depend on open dates. Hours expire after three years at the latest.
const Reach attendance.Date = 3*366 + 31
