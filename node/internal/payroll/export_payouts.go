package payroll

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// A payout is exported in the unit in which it was entered. Days are not converted to hours, because the length of a day
// of leave follows the person's plan for the whole year, so the export of a closed run could change.
const (
	payoutDays      = "payout_days"
	payoutHours     = "payout_hours"
	flexitimePayout = "flexitime_payout_hours"
)

func isPayout(field string) bool {
	group, kind, _ := strings.Cut(field, ":")
	return field == flexitimePayout || (kind != "" && (group == payoutDays || group == payoutHours))
}

// PayoutAmounts lists the amounts for payouts of flexitime and of these kinds of leave.
func PayoutAmounts(kinds []string) []string {
	s := amountSet{flexitimePayout: true}
	for _, kind := range slices.Concat(standardKinds, kinds) {
		s[payoutDays+":"+kind] = true
		s[payoutHours+":"+kind] = true
	}
	return s.payouts()
}

func (s amountSet) payouts() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(field string) bool { return !isPayout(field) })
}

// lastColumns returns the amounts that end a row. Standby, payouts and the bank appear only if there are any, and come last so that
// they move no other column.
func (s amountSet) lastColumns() []string {
	columns := slices.Clone(laterAmounts)
	if s[summary.StandbyHours] {
		columns = append(columns, summary.StandbyHours)
	}
	columns = append(columns, s.payouts()...)
	if slices.ContainsFunc(bankAmounts, func(field string) bool { return s[field] }) {
		columns = append(columns, bankAmounts...)
	}
	return columns
}

// Payouts holds the sums of a run's payouts by employee and amount, in multiples of 1/unit.
type Payouts map[string]map[string]int64

// Add counts a payout.
func (all Payouts) Add(e *ledger.Listed) {
	field := flexitimePayout
	number := e.Hours
	if e.Days != nil {
		field = payoutDays + ":" + e.Kind
		number = e.Days
	} else if e.Kind != "" {
		field = payoutHours + ":" + e.Kind
	}
	if number == nil {
		return
	}
	if all[e.Employee] == nil {
		all[e.Employee] = map[string]int64{}
	}
	all[e.Employee][field] += int64(math.Round(*number * summary.Unit))
}

// payees is an iterator over the pages of people, followed by everyone who has a payout but is on none of those pages.
// That happens when a leaver's balance is paid in a run after their last day.
func (r *Export) payees(yield func([]board.Person, error) bool) {
	unseen := make(map[string]bool)
	for _, employee := range slices.Concat(slices.Collect(maps.Keys(r.Payouts)), slices.Collect(maps.Keys(r.Bank))) {
		unseen[employee] = true
	}
	for page, err := range r.pages {
		for i := range page {
			delete(unseen, page[i].Employee)
		}
		if !yield(page, err) {
			return
		}
	}
	for _, employee := range slices.Sorted(maps.Keys(unseen)) {
		if !yield(r.Person(employee)) {
			return
		}
	}
}
