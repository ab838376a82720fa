package seal

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
)

// Pay is what a person's run pays. It does not follow from the statement's punches, because it depends on earlier runs too. The kinds
// of absence and of leave in its lines are hidden.
type Pay struct {
	// List is the list that the closing has frozen. It is empty for a run that was closed without lists.
	List payable.Lines `json:"list,omitempty"`
	// The other members are the records from which an export of other dates takes what the run pays beside days and adjustments.
	Payouts payable.Lines `json:"payouts,omitempty"`
	Bank    []bank.Payout `json:"bank,omitempty"`
	Offsets []bank.Offset `json:"offsets,omitempty"`
}

func payOf(b *payable.Beside) *Pay {
	pay := &Pay{Bank: b.Bank, Offsets: b.Offsets}
	if b.Frozen != nil {
		pay.List = b.Frozen.Lines
	}
	for i := range b.Payouts {
		pay.Payouts.Add(payable.OfPayout(&b.Payouts[i]))
	}
	return pay
}

func (p *Pay) isEmpty() bool { return len(p.List)+len(p.Payouts)+len(p.Bank)+len(p.Offsets) == 0 }

// renamed returns the pay with other names for its kinds. The lines are sorted again, so their order says nothing about the old names.
func (p *Pay) renamed(rename func(group, kind string) string) *Pay {
	other := *p
	other.List = p.List.Renamed(rename)
	other.Payouts = p.Payouts.Renamed(rename)
	return &other
}

// hidePay hides the kinds in a random order, because their references would otherwise follow the alphabet. The kind of a payout gets
// a reference of its own, because an absence with the same one would be known not to be sickness.
func (h hider) hidePay(pay *Pay) *Pay {
	ofPayouts := h.hider()
	hide := func(group, kind string) string {
		if group == summary.AbsenceHours {
			return h.hide(AbsenceKind, kind)
		}
		return ofPayouts.hide(AbsenceKind, kind)
	}
	lines := slices.Concat(pay.List, pay.Payouts)
	for _, i := range rand.Perm(len(lines)) {
		lines[i : i+1].Renamed(hide)
	}
	return pay.renamed(hide)
}

// list compares what the run pays now with the statement. A closing that has sealed the pay has left out only the people without any.
func (c *payComparison) list() {
	sealed := c.Statement.Pay
	if sealed == nil && c.CoversPay {
		sealed = new(Pay)
	}
	beside := c.live.Run.People[c.Statement.Employee]
	live := payOf(&beside)
	if c.From < c.live.KeptFrom {
		return
	}
	if sealed == nil {
		sealed = live // an earlier release has sealed only the days, which must then add up to any list that the export would pay
	} else {
		sealed = sealed.renamed(func(_, reference string) string {
			kind, _ := c.Reveal(reference)
			return kind
		})
	}
	switch {
	case !same(sealed.List, live.List):
		c.add(true, nil, "the run's list was altered: %s", changedLines(sealed.List, live.List))
	case !same(sealed.Payouts, live.Payouts):
		c.add(true, nil, "a payout was altered: %s", changedLines(sealed.Payouts, live.Payouts))
	case !same(sealed, live):
		c.add(true, nil, "the run's record of banked overtime was altered: %s", changes(Pay{Bank: sealed.Bank, Offsets: sealed.Offsets}, Pay{Bank: live.Bank, Offsets: live.Offsets}))
	case beside.Frozen != nil && !slices.ContainsFunc(c.findings, func(f Finding) bool { return f.Fault }):
		c.derivedList(sealed.List)
	}
}

// derivedList checks that the run's days and adjustments still add up to its list, because an export of other dates pays those.
func (c *payComparison) derivedList(sealed payable.Lines) {
	person := c.live.Adjusted[slices.IndexFunc(c.live.Adjusted, func(p board.Person) bool { return p.Employee == c.Statement.Employee })]
	for date := c.From; date <= c.To; date++ {
		if row, stored := c.Days[date]; stored {
			person.Days = append(person.Days, board.StoredDay{Day: row.Day})
		}
	}
	list, err := c.live.Run.List(&person, c.From, c.To)
	if err != nil {
		c.add(true, nil, "%s", err)
	} else if derived := list.Derive(&list.Sum.Days, &list.Sum.Adjustments); !same(sealed, derived) {
		c.add(true, nil, "the run's days and adjustments no longer add up to its list: %s", changedLines(sealed, derived))
	}
}

// changedLines describes the first difference between two lists. Like every finding, it leaves out the kinds of absence.
func changedLines(was, is payable.Lines) string {
	difference := is.Minus(was)
	if len(difference) == 0 {
		return "its lines are in another form"
	}
	first := difference[:1].Renamed(func(string, string) string { return "…" })[0]
	return fmt.Sprintf("%s differs by %+.2f", first.Amount, float64(first.Units())/summary.Unit)
}
