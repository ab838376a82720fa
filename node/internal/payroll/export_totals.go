package payroll

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// Totals are the sums of an export's main columns, in seconds. Like those columns, they include adjustments.
type Totals struct {
	People   int   `json:"people"` // with any of these hours
	Regular  int64 `json:"regular_seconds"`
	Overtime int64 `json:"overtime_seconds"`
	// Rates divides the overtime that has a multiplier.
	Rates    []Rate `json:"overtime_rates,omitempty"`
	Worked   int64  `json:"worked_seconds"`
	Absence  int64  `json:"absence_seconds"`
	Holiday  int64  `json:"holiday_seconds"`
	Adjusted int64  `json:"adjusted_seconds"`
	Standby  int64  `json:"standby_seconds,omitzero"`
	Banked   int64  `json:"banked_seconds,omitzero"`
	// PaidOut is the part of Overtime that was banked earlier.
	PaidOut int64 `json:"banked_paid_out_seconds,omitzero"`
	// Unapproved is the time on the run's own days that nobody has approved, and so is in no column. Waiting is its flagged part.
	Unapproved  int64 `json:"unapproved_seconds,omitzero"`
	Waiting     int64 `json:"waiting_seconds"`
	Unrequested int64 `json:"unrequested_seconds,omitzero"`
}

// Rate is the overtime at one multiplier.
type Rate struct {
	Multiplier float64 `json:"multiplier"`
	Seconds    int64   `json:"seconds"`
}

// Add counts the hours that an export pays a person.
func (t *Totals) Add(r *Export, stored *board.Person) error {
	sum := timesheet.Sum{From: r.From, To: r.To}
	if err := sum.AddPerson(stored); err != nil {
		return err
	}
	paid := sum.Paid()
	t.Regular += paid.Regular()
	t.Banked += paid.BankedRounded
	paidOut := bank.Pay(r.Bank[stored.Employee])
	t.PaidOut += paidOut.Overtime()
	paid.Add(paidOut)
	t.Overtime += paid.Overtime()
	t.Worked += paid.WorkedRounded
	t.Absence += paid.PaidAbsence()
	t.Holiday += paid.Holiday
	t.Adjusted += sum.Adjustments.WorkedRounded
	t.Standby += paid.Standby
	for _, rate := range paid.OvertimeRates {
		t.addRate(rate.Multiplier, rate.RoundedSeconds)
	}
	own := []int64{paid.WorkedRounded, paid.Overtime(), paid.PaidAbsence(), paid.Holiday, sum.Adjustments.WorkedRounded, paid.Standby}
	if slices.ContainsFunc(own, func(seconds int64) bool { return seconds != 0 }) {
		t.People++
	}
	t.Unapproved += sum.Days.Unapproved
	t.Unrequested += sum.Days.Unrequested
	t.Waiting += paid.Waiting
	return nil
}

func (t *Totals) addRate(multiplier float64, seconds int64) {
	i, found := slices.BinarySearchFunc(t.Rates, multiplier, func(r Rate, m float64) int { return cmp.Compare(r.Multiplier, m) })
	if !found {
		t.Rates = slices.Insert(t.Rates, i, Rate{Multiplier: multiplier})
	}
	t.Rates[i].Seconds += seconds
}
