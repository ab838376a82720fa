package payable

import (
	"fmt"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Owed is what a person who is about to be erased has not been paid.
type Owed struct {
	// Unpaid are the sums of her lists on the dates that no closed run contains. An erasure keeps them under the pseudonym.
	Unpaid Lines `json:"unpaid,omitempty"`
	// Balances are her unused leave and flexitime, as the payouts that would pay them. An erasure deletes them.
	Balances Lines `json:"balances,omitempty"`
}

// Unused returns the payouts that would pay what remains of leave and flexitime.
func Unused(balances []leave.Balance, flexitime *leave.InLieu) (list Lines) {
	for i := range balances {
		s := balances[i].Statement
		if s == nil || s.Remaining <= 0 {
			continue
		}
		payout := ledger.Entry{Kind: balances[i].Kind, Hours: &s.Remaining}
		if s.Unit == "days" {
			payout.Quantity = ledger.Quantity{Days: &s.Remaining}
		}
		list.Add(OfPayout(&payout))
	}
	if flexitime.Balance != nil && *flexitime.Balance > 0 {
		list.Add(Line{Amount: FlexitimePayout, Seconds: *flexitime.Balance})
	}
	return list.Sums()
}

// IsEmpty reports whether nothing is owed.
func (o *Owed) IsEmpty() bool { return len(o.Unpaid)+len(o.Balances) == 0 }

// String lists the amounts for an operator.
func (o *Owed) String() string {
	var parts []string
	add := func(title string, list Lines) {
		var amounts []string
		for i := range list {
			amounts = append(amounts, fmt.Sprintf("%s %.2f", list[i].Amount, float64(list[i].Units())/summary.Unit))
		}
		if len(amounts) > 0 {
			parts = append(parts, title+": "+strings.Join(amounts, ", "))
		}
	}
	add("in runs that are not closed, where it stays under a pseudonym", o.Unpaid)
	add("as balances that nobody has paid out, which an erasure deletes", o.Balances)
	return strings.Join(parts, "; ")
}
