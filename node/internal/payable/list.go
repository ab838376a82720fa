package payable

import (
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// Record is a person's list as a closing has frozen it. It is stored, and is the document of the feed's change.
type Record struct {
	Period string          `json:"period"`
	From   attendance.Date `json:"from"`
	To     attendance.Date `json:"to"`
	Lines  Lines           `json:"payable"`
}

// Beside is what some dates pay a person beside her days and adjustments.
type Beside struct {
	Payouts []ledger.Entry // of leave and flexitime, without their reasons
	Bank    []bank.Payout
	Offsets []bank.Offset
	Kept    bool    // the person is erased, and Bank and Offsets are what the erasure has kept
	Frozen  *Record // nil unless the dates are exactly those of a run whose closing has frozen its lists
}

// Within returns the part that lies on some of the dates.
func (b *Beside) Within(from, to attendance.Date) Beside {
	within := func(date attendance.Date) bool { return from <= date && date <= to }
	paid := bank.Paid{Payouts: b.Bank, Offsets: b.Offsets}
	paid.Keep(within)
	payouts := slices.DeleteFunc(slices.Clone(b.Payouts), func(e ledger.Entry) bool { return !within(e.Date) })
	return Beside{Payouts: payouts, Bank: paid.Payouts, Offsets: paid.Offsets}
}

// Derive returns the lines of the sums of some days and adjustments, and of what is paid beside them.
func (b *Beside) Derive(days, adjustments *summary.Summary) (list Lines) {
	list.addHours(Day, days)
	list.addHours(Adjustment, adjustments)
	for i := range b.Payouts {
		list.Add(OfPayout(&b.Payouts[i]))
	}
	for i := range b.Bank {
		share := b.Bank[i].Share()
		list.Add(Line{Amount: summary.AmountOfShare(share), Source: Bank, Site: share.Site, Job: share.Job, Seconds: share.RoundedSeconds})
	}
	for i := range b.Offsets {
		list.addHours(Settled, new(b.Offsets[i].Pay()))
	}
	return list
}

// Lines is like Derive, but returns the frozen lines if there are any.
func (b *Beside) Lines(days, adjustments *summary.Summary) Lines {
	if b.Frozen != nil {
		return b.Frozen.Lines
	}
	return b.Derive(days, adjustments)
}

// Run has what some dates pay beside days and adjustments.
type Run struct {
	// HasBank says that the company banks overtime, or has done so.
	HasBank bool
	People  map[string]Beside
}

// Payees returns, in order, the people who are paid something beside their days. A leaver among them may have no day in the run.
func (r *Run) Payees() (ids []string) {
	for id, b := range r.People {
		if len(b.Payouts)+len(b.Bank)+len(b.Offsets) > 0 || b.Frozen != nil {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// List is all that a run pays one person: the lines, and the dated records from which they follow.
type List struct {
	Lines Lines
	Sum   timesheet.Sum
	// Adjustments are those that the run pays. Later are those of the run's own dates, which a later run pays.
	Adjustments, Later []fold.Adjustment
	Beside
}

// List returns that of a person who was read with her days and adjustments of the run's dates.
func (r *Run) List(p *board.Person, from, to attendance.Date) (*List, error) {
	l := &List{Sum: timesheet.Sum{From: from, To: to}, Beside: r.People[p.Employee]}
	for i := range p.Days {
		l.Sum.AddDay(&p.Days[i].Day)
	}
	for _, row := range p.Adjustments {
		a, paid, err := l.Sum.AddAdjustment(row)
		switch {
		case err != nil:
			return nil, fmt.Errorf("employee %s: %w", p.Employee, err)
		case paid:
			l.Adjustments = append(l.Adjustments, a)
		default:
			l.Later = append(l.Later, a)
		}
	}
	l.Lines = l.Beside.Lines(&l.Sum.Days, &l.Sum.Adjustments)
	return l, nil
}

// Hours returns the figures that stand beside the lines in an export, such as the worked and the banked hours.
func (l *List) Hours() summary.Summary {
	all := l.Sum.Paid()
	for i := range l.Offsets {
		all.Add(l.Offsets[i].Pay())
	}
	return all
}
