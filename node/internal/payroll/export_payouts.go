package payroll

import (
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
)

func isPayout(field string) bool {
	group, kind, _ := strings.Cut(field, ":")
	return field == payable.FlexitimePayout || (kind != "" && (group == payable.PayoutDays || group == payable.PayoutHours))
}

// PayoutAmounts lists the amounts for payouts of flexitime and of these kinds of leave. It leaves out banked overtime, whose
// payouts are exported as overtime, so that such a column would always be zero.
func PayoutAmounts(kinds []string) []string {
	s := amountSet{payable.FlexitimePayout: true}
	for _, kind := range slices.Concat(standardKinds, kinds) {
		if kind == attendance.BankedOvertime {
			continue
		}
		s[payable.PayoutDays+":"+kind] = true
		s[payable.PayoutHours+":"+kind] = true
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

// payees is an iterator over the pages of people, followed by everyone who has a payout but is on none of those pages.
// That happens when a leaver's balance is paid in a run after their last day.
func (r *Export) payees(yield func([]board.Person, error) bool) {
	unseen := make(map[string]bool)
	for _, employee := range r.Pay.Payees() {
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
