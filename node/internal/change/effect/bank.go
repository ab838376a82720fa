package effect

import (
	"context"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/wages"
)

// A run pays more than its days: the bank of overtime pays what expires, and cancels the hours that it has settled. Both depend on all
// of a person's dates, so a preview collects the changes of her days, and goes through her account once at the end.

// banking is one person's account with what the draft changes about it.
type banking struct {
	account       *bank.Account
	changes       bank.Changes
	before, after version // without days; only the employment, the postings and the rules count
	rates         wages.Rates
}

// readBanks reads the accounts that some spans need and that are not read yet, if the company has a bank or is about to get one.
func (c *comparison) readBanks(ctx context.Context, spans []fold.Span, sheet *fold.Sheet) error {
	if !bank.Exists(c.drafted.Settings) {
		return nil
	}
	q := bank.Query{Company: c.Company, To: attendance.MaxDate, Today: c.Today, Limit: len(spans)}
	for _, s := range spans {
		if c.banks[s.Employee] == nil {
			c.banks[s.Employee] = &banking{account: &bank.Account{Closed: bank.ClosedDates(sheet.Periods)}, changes: make(bank.Changes)}
			q.Only = append(q.Only, s.Employee)
		}
	}
	if len(q.Only) == 0 || !bank.Exists(sheet.RuleSet.Settings) {
		return nil
	}
	accounts, err := c.store.BookedBanks(ctx, string(c.Home), q)
	for _, a := range accounts {
		c.banks[a.Employee].account = a
	}
	return err
}

// note collects the changes of some days. The receiver is nil in a company without a bank.
func (b *banking) note(before, after version, rates wages.Rates) {
	if b == nil {
		return
	}
	for i := range before.days {
		change := bank.ChangeOf(&before.days[i], &after.days[i])
		if date := before.days[i].Date; b.account.Concerns(date, &change) {
			b.changes[date] = change
		}
	}
	light := func(v version) version {
		t := v.timeline
		t.Punches = nil
		t.Corrections = nil
		return version{timeline: t, rules: v.rules}
	}
	b.before = light(before)
	b.after = light(after)
	b.rates = rates
}

// compareBanks adds what the accounts would pay differently until today.
func (c *comparison) compareBanks() error {
	for _, employee := range slices.Sorted(maps.Keys(c.banks)) {
		b := c.banks[employee]
		t := &b.after.timeline
		if !t.Rostered {
			continue
		}
		person := people.Person{Periods: t.Employments, Postings: t.Postings}
		if len(person.Periods) == 0 {
			person.Periods = []attendance.Employment{t.Employment}
		}
		if t.Location != nil {
			person.Zone = t.Location.String()
		}
		changed := b.account.Changed(b.changes)
		if err := changed.SetHolder(&person, c.drafted.Settings, c.drafted.Upgrades, c.Today); err != nil {
			return err
		}
		was := c.paidBy(b.account)
		is := c.paidBy(changed)
		differs := c.compareBankPay(employee, &was, &is)
		if c.Cost != nil {
			old := c.priceBank(b.before, b.rates, &was, -1)
			next := c.priceBank(b.after, c.draftedRates(employee, b.rates), &is, 1)
			if differs || old.Total() != next.Total() {
				c.Cost.differs = true
				c.Cost.Note(wages.Named{Employee: employee}, &next)
			}
		}
	}
	return nil
}

func (c *comparison) paidBy(a *bank.Account) payable.Beside {
	offsets := slices.Concat(a.PaidOffsets, a.Offsets(attendance.MinDate, attendance.MaxDate))
	return payable.Beside{Bank: a.Statement(attendance.MinDate, c.Today).Payouts, Offsets: offsets}
}

// compareBankPay shows an offset beside the day whose hours it cancels, and a payout among the changes of the open runs. It reports
// whether any payout differs.
func (c *comparison) compareBankPay(employee string, was, is *payable.Beside) bool {
	for closed, changes := range map[bool]map[string]*Change{false: c.open, true: c.closed} {
		offsetsOf := func(b *payable.Beside) (sum summary.Summary) {
			for i := range b.Offsets {
				if isClosed(c.periods, b.Offsets[i].WorkDate) == closed {
					sum.Add(b.Offsets[i].Pay())
				}
			}
			return sum
		}
		before := offsetsOf(was)
		if after := offsetsOf(is); !after.SamePay(&before) {
			changeOf(changes, employee).pay().is.Add(after.PayBeyond(&before))
		}
	}
	var none summary.Summary
	before := (&payable.Beside{Bank: was.Bank}).Derive(&none, &none)
	more := (&payable.Beside{Bank: is.Bank}).Derive(&none, &none).Minus(before).Sums()
	if len(more) > 0 {
		changeOf(c.open, employee).pay().paidOut = more
		c.touched[employee] = true
	}
	return len(more) > 0
}

// priceBank adds the cost of what an account pays, times sign, and returns its bill.
func (c *comparison) priceBank(v version, rates wages.Rates, paid *payable.Beside, sign wages.Amount) (all wages.Bill) {
	person := wages.NewPerson(c.Prices, rates, v.timeline, v.rules)
	add := func(date attendance.Date, bill wages.Bill) {
		sum := &c.Cost.Past
		if isClosed(c.periods, date) {
			sum = &c.Cost.Closed
		}
		*sum += sign * bill.Total()
		all.Add(bill)
	}
	for i := range paid.Bank {
		add(paid.Bank[i].Date, person.Payout(&paid.Bank[i]))
	}
	for i := range paid.Offsets {
		o := &paid.Offsets[i]
		add(o.WorkDate, person.Adjustment(o.WorkDate, new(o.Pay())))
	}
	return all
}
