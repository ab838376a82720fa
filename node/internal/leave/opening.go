package leave

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// SinceOpening returns by how much the recorded leave, payouts and manual entries change an opening balance within its leave
// year, in the opening balance's own unit.
func (a *Account) SinceOpening(opening *ledger.Entry) float64 {
	y := a.yearOf(opening.Kind, a.years().YearOf(opening.Date), a.uses())
	used, _ := y.cost(y.uses)
	entries, _ := y.entries()
	first := opening.Line(0)
	total := sum(slices.DeleteFunc(append(used, entries...), func(l ledger.Line) bool { return ledger.Compare(l, first) < 0 }))
	if total == 0 {
		return 0
	}
	return ledger.Round(total / y.amount(ledger.In(opening.Unit(), 1)))
}
