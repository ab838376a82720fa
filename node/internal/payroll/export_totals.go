package payroll

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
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
	// Settled is the work that the run's days and adjustments would pay, and that the bank has already compensated.
	Settled int64 `json:"settled_seconds,omitzero"`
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
	list, err := r.List(stored)
	if err != nil {
		return err
	}
	own := make(map[string]int64)
	for i := range list.Lines {
		l := &list.Lines[i]
		l.AddTo(own)
		if l.Source == payable.Settled {
			t.Settled -= l.Seconds
		}
		if multiplier := l.Multiplier(); multiplier != 0 {
			t.addRate(multiplier, l.Seconds)
		}
	}
	t.Regular += own[summary.RegularHours]
	t.Overtime += own[summary.OvertimeHours]
	t.PaidOut += own[payable.BankPaidOut]
	t.Absence += own[summary.AbsenceHours]
	t.Holiday += own[summary.HolidayHours]
	t.Standby += own[summary.StandbyHours]

	hours := list.Hours()
	adjusted := list.Sum.Adjustments.WorkedRounded
	t.Worked += hours.WorkedRounded
	t.Banked += hours.BankedRounded
	t.Adjusted += adjusted
	shown := []int64{hours.WorkedRounded, adjusted, own[summary.OvertimeHours], own[summary.AbsenceHours], own[summary.HolidayHours], own[summary.StandbyHours]}
	if slices.ContainsFunc(shown, func(seconds int64) bool { return seconds != 0 }) {
		t.People++
	}
	t.Unapproved += list.Sum.Days.Unapproved
	t.Unrequested += list.Sum.Days.Unrequested
	t.Waiting += hours.Waiting
	return nil
}

func (t *Totals) addRate(multiplier float64, seconds int64) {
	i, found := slices.BinarySearchFunc(t.Rates, multiplier, func(r Rate, m float64) int { return cmp.Compare(r.Multiplier, m) })
	if !found {
		t.Rates = slices.Insert(t.Rates, i, Rate{Multiplier: multiplier})
	}
	t.Rates[i].Seconds += seconds
}
