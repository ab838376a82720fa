package feed

import (
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// payoutStore is an ExportStore that also knows the payouts on the dates of an export, by employee.
type payoutStore interface {
	ExportPayouts(q *ExportQuery) (map[string][]ledger.Entry, error)
}

// payouts returns the payouts for an export of totals. Only JSON has them, because the columns of the CSV file are fixed.
func (e *Export) payouts() (map[string][]ledger.Entry, error) {
	store, ok := e.store.(payoutStore)
	if !ok || e.Format == "csv" {
		return map[string][]ledger.Entry{}, nil
	}
	return store.ExportPayouts(&e.ExportQuery)
}

// onlyPayouts writes the totals of people who have payouts but no day in the export, such as leavers.
func (e *Export) onlyPayouts(w *rowWriter, payouts map[string][]ledger.Entry) error {
	for _, employee := range slices.Sorted(maps.Keys(payouts)) {
		total := wireTotal{Employee: employee, Payouts: payouts[employee]}
		total.CompleteUntil = e.Complete.Dates[e.To]
		if err := w.total(&total); err != nil {
			return err
		}
	}
	return nil
}
