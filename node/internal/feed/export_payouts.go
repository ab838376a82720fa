package feed

import (
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// PayoutReader reads the payouts of the dates of an export, by employee.
type PayoutReader interface {
	ExportPayouts(q *ExportQuery) (map[string][]ledger.Entry, error)
	ExportBankPayouts(q *ExportQuery) (map[string][]bank.Payout, error)
}

// wirePayouts are the payouts of one person.
type wirePayouts struct {
	Payouts []ledger.Entry `json:"payouts,omitempty"`
	Bank    []bank.Payout  `json:"bank_payouts,omitempty"`
}

// payouts returns the payouts for an export of totals. Only JSON has them, because the columns of the CSV file are fixed.
func (e *Export) payouts() (map[string]wirePayouts, error) {
	all := map[string]wirePayouts{}
	if e.Payouts == nil || e.Format == "csv" {
		return all, nil
	}
	entries, err := e.Payouts.ExportPayouts(&e.ExportQuery)
	if err != nil {
		return nil, err
	}
	banked, err := e.Payouts.ExportBankPayouts(&e.ExportQuery)
	for _, employee := range slices.Concat(slices.Collect(maps.Keys(entries)), slices.Collect(maps.Keys(banked))) {
		all[employee] = wirePayouts{entries[employee], banked[employee]}
	}
	return all, err
}

// onlyPayouts writes the totals of people who have payouts but no day in the export, such as leavers.
func (e *Export) onlyPayouts(w *rowWriter, payouts map[string]wirePayouts) error {
	for _, employee := range slices.Sorted(maps.Keys(payouts)) {
		total := wireTotal{
			Employee: employee, wirePayouts: payouts[employee],
			CompleteUntil: e.Complete.Dates[e.To],
		}
		if err := w.total(&total); err != nil {
			return err
		}
	}
	return nil
}
