package leave

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Statement explains a year's balance, in the unit in which the kind is kept.
type Statement struct {
	Unit      string  `json:"unit"`
	Used      float64 `json:"used"`
	Pending   float64 `json:"pending"`
	Remaining float64 `json:"remaining"`
	// Expiring is the part of Remaining that is lost unless it is used by ExpiresOn.
	Expiring   float64         `json:"expiring,omitzero"`
	ExpiresOn  attendance.Date `json:"expires_on,omitzero"`
	Incomplete bool            `json:"incomplete,omitzero"` // retention has removed dates of the year
	Entries    []ledger.Line   `json:"entries"`
	Requests   []RequestCheck  `json:"requests,omitempty"`
}

// Closing records the balance of each kind of leave at the end of a year. Retention stores it before it removes the year's
// first date, because the balances cannot be computed again afterwards.
type Closing struct {
	Year int                        `json:"year"`
	Left map[string]ledger.Quantity `json:"left"`
}

// Close returns the closing of the account's year.
func (a *Account) Close() Closing {
	c := Closing{a.Year, make(map[string]ledger.Quantity)}
	uses := a.uses()
	for _, each := range a.policy().Allowances {
		if y := a.yearOf(each.Kind, a.Year, uses); y.rule.IsSet() {
			c.Left[each.Kind] = y.left()
		}
	}
	return c
}

// carryFrom returns the rule for carrying a year's remaining leave into the next year, or nil if nothing is carried over.
// Nothing is carried over from a year that has not begun.
func (a *Account) carryFrom(kind string, year int) *CarryOver {
	if r, _ := a.Rule(kind, year); r.IsSet() && a.years().First(year) <= a.Today {
		return r.CarryOver
	}
	return nil
}

func (a *Account) countable(year int) bool {
	return year > a.Closing.Year && a.years().First(year) >= a.KeptFrom
}

// Reach returns the first date that the balances depend on, and whether they depend on Worked.
func (a *Account) Reach() (from attendance.Date, worked bool) {
	first := a.Year
	for _, each := range a.policy().Allowances {
		for year := a.Year; year == a.Year || (a.countable(year) && a.carryFrom(each.Kind, year) != nil); year-- {
			r, _ := a.Rule(each.Kind, year)
			first = min(first, year)
			worked = worked || r.Accrual == ByWork
		}
	}
	return max(a.years().First(first), attendance.MinDate), worked
}

// leaveYear is one kind of leave in one leave year.
type leaveYear struct {
	account  *Account
	number   int
	from, to attendance.Date
	rule     Rule
	uses     []use // every use of leave, including other kinds and other years
	dayHours float64
	previous *leaveYear    // set on first use
	earnings []ledger.Line // set on first use
}

func (a *Account) yearOf(kind string, year int, uses []use) *leaveYear {
	rule, _ := a.Rule(kind, year)
	rule.Kind = kind
	return &leaveYear{account: a, number: year, from: a.years().First(year), to: a.years().Last(year), rule: rule, uses: uses}
}

// with returns the same year with further uses. The copy keeps what does not depend on uses and is costly to compute.
func (y *leaveYear) with(more []use) *leaveYear {
	other := *y
	other.uses = slices.Concat(y.uses, more)
	if y.previous != nil {
		other.previous = y.previous.with(more)
	}
	return &other
}

func (y *leaveYear) has(kind string, date attendance.Date) bool {
	return kind == y.rule.Kind && y.from <= date && date <= y.to
}

// cost selects the uses that belong to this kind and year. It returns them as statement lines in the year's unit, and their
// total in days.
func (y *leaveYear) cost(uses []use) (lines []ledger.Line, days float64) {
	for _, u := range uses {
		if !y.has(u.kind, u.date) {
			continue
		}
		l := ledger.Line{Date: u.date, Type: ledger.Use, Amount: -u.days}
		if y.rule.Hours != nil {
			l.Amount = -float64(u.seconds) / 3600
		}
		lines = append(lines, l)
		days += u.days
	}
	return lines, ledger.Round(days)
}

// hoursPerDay is the person's average working day in the year, or 8 hours if they have none.
func (y *leaveYear) hoursPerDay() float64 {
	if y.dayHours == 0 {
		var days, hours float64
		whole := Input{Kind: y.rule.Kind, From: y.from, To: y.to, Part: attendance.Full}
		for _, u := range y.account.Calendar.uses(whole.Absences()) {
			days += u.days
			hours += float64(u.seconds) / 3600
		}
		y.dayHours = 8
		if hours > 0 {
			y.dayHours = hours / days
		}
	}
	return y.dayHours
}

// amount converts a quantity to the year's unit.
func (y *leaveYear) amount(q ledger.Quantity) float64 {
	switch {
	case q.Unit() == y.rule.Unit() || !q.IsSet():
		return q.Value()
	case q.Hours != nil:
		return q.Value() / y.hoursPerDay()
	}
	return q.Value() * y.hoursPerDay()
}

// lines returns the year's statement lines. It returns the line on which carried-over leave expires separately, because
// that date may still be ahead. Carried-over leave is spent before the year's own allowance. A negative balance is carried
// over in full and never expires.
func (y *leaveYear) lines() (lines []ledger.Line, expiry ledger.Line) {
	lines, _ = y.cost(y.uses)
	entries, opening := y.entries()
	lines = slices.Concat(lines, entries, y.earned())
	if opening != nil {
		first := opening.Line(y.amount(opening.Quantity))
		lines = slices.DeleteFunc(lines, func(l ledger.Line) bool { return ledger.Compare(l, first) < 0 })
		lines = append(lines, first)
		lines = append(lines, y.leavingAfter(opening.Date)...)
		carried := y.amount(ledger.In(opening.Unit(), opening.Carried))
		expiry = y.expiry(carried, y.expiryDateOf(opening), lines)
	} else if carry := y.account.carryFrom(y.rule.Kind, y.number-1); carry != nil {
		rest := y.amount(y.broughtForward())
		kept := rest
		if carry.IsSet() && y.employedFrom(y.from) {
			kept = min(rest, y.amount(carry.Quantity))
		}
		expiry = y.expiry(kept, carry.lastDate(y.account.years(), y.number), lines)
		lines = append(lines, ledger.Line{Date: y.from, Type: ledger.CarryOver, Amount: rest}, ledger.Line{Date: y.from, Type: ledger.Cap, Amount: kept - rest})
	}
	return append(lines, y.aboveMaxBalance(lines, expiry)...), expiry
}

// entries returns the lines of the year's payouts and manual entries, and its opening balance if it has one. Moving the
// start of the leave year can bring two opening balances into one year, and then the later one counts.
func (y *leaveYear) entries() (lines []ledger.Line, opening *ledger.Entry) {
	for i := range y.account.Entries {
		e := &y.account.Entries[i]
		date := y.account.years().CountsOn(e)
		switch {
		case !y.has(e.Kind, date):
		case e.Type != ledger.Opening:
			line := e.Line(y.amount(e.Quantity))
			if date != e.Date {
				line.Date = date
				line.BookedOn = e.Date
			}
			lines = append(lines, line)
		case opening == nil || opening.Date < e.Date:
			opening = e
		}
	}
	return lines, opening
}

// expiryDateOf returns the date on which the carried part of an opening balance expires, or zero if it does not within this
// year. The year's own rule is the last resort, because a company that moves in often has no rule for the year before.
func (y *leaveYear) expiryDateOf(opening *ledger.Entry) attendance.Date {
	years := y.account.years()
	before, _ := y.account.Rule(y.rule.Kind, y.number-1)
	byLastYear := before.CarryOver.lastDate(years, y.number)
	byThisYear := y.rule.CarryOver.lastDate(years, y.number)
	last := cmp.Or(opening.Expires, byLastYear, byThisYear)
	if last < opening.Date || last > y.to {
		return 0
	}
	return last
}

// expiry returns the line that removes the carried leave which lines have not spent by the date last. Someone who has left
// by then loses nothing, because their leave has become a claim to money.
func (y *leaveYear) expiry(carried float64, last attendance.Date, lines []ledger.Line) ledger.Line {
	if last == 0 || !y.employedFrom(min(last+1, y.to)) {
		return ledger.Line{}
	}
	for _, l := range lines {
		spends := l.Type == ledger.Use || l.Type == ledger.Payout || (l.Type == ledger.Manual && l.Amount < 0)
		if spends && l.Date <= last {
			carried += l.Amount
		}
	}
	return ledger.Line{Date: last, Type: ledger.Expiry, Amount: -max(0, carried)}
}

func (y *leaveYear) broughtForward() ledger.Quantity {
	a := y.account
	before := y.number - 1
	switch {
	case a.countable(before):
		if y.previous == nil {
			y.previous = a.yearOf(y.rule.Kind, before, y.uses)
		}
		return y.previous.left()
	case a.Closing.Year == before:
		return a.Closing.Left[y.rule.Kind]
	}
	return ledger.Quantity{}
}

// left returns the balance at the end of the year.
func (y *leaveYear) left() ledger.Quantity {
	lines, expiry := y.lines()
	_, rest := ledger.Total(append(lines, expiry))
	return ledger.In(y.rule.Unit(), rest)
}

func sum(lines []ledger.Line) (total float64) {
	for _, l := range lines {
		total += l.Amount
	}
	return total
}

func (y *leaveYear) balance(pending []use) Balance {
	used, usedDays := y.cost(y.uses)
	asked, askedDays := y.cost(pending)
	b := Balance{Kind: y.rule.Kind, Used: usedDays, Pending: askedDays}
	if !y.rule.IsSet() {
		return b
	}
	s := &Statement{Unit: y.rule.Unit(), Used: ledger.Round(-sum(used)), Pending: ledger.Round(-sum(asked)), Incomplete: !y.account.countable(y.number)}
	lines, expiry := y.lines()
	s.Requests = y.checkRequests(pending)
	if expiry.Date < y.account.Today || y.with(pending).expiresIntoDebt() {
		lines = append(lines, expiry)
	} else if expiry.Amount < 0 {
		s.Expiring = ledger.Round(-expiry.Amount)
		s.ExpiresOn = expiry.Date
	}
	s.Entries, s.Remaining = ledger.Total(lines)
	days := ledger.Round(s.Remaining / y.amount(ledger.Quantity{Days: new(1.0)}))
	b.Statement = s
	b.Remaining = &days
	b.Allowance = new(ledger.Round(days + b.Used))
	return b
}
