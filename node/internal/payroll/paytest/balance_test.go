package paytest

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// This file follows docs/reference/leave-balances.md date by date, and shares no code with the product.

type leaveAmount struct {
	Days  *float64 `json:"days,omitzero"`
	Hours *float64 `json:"hours,omitzero"`
}

func (a leaveAmount) given() bool { return a != leaveAmount{} }

type carryOver struct {
	leaveAmount
	Expires string `json:"expires,omitzero"`
}

type leaveRule struct {
	leaveAmount
	Kind     string      `json:"kind"`
	FromYear int         `json:"from_year"`
	From     date        `json:"from,omitzero"`
	Accrual  string      `json:"accrual,omitzero"`
	Percent  float64     `json:"percent,omitzero"`
	Max      leaveAmount `json:"max_balance,omitzero"`
	Carry    *carryOver  `json:"carry_over,omitzero"`
}

type leaveEntry struct {
	leaveAmount
	ID      string  `json:"id,omitzero"`
	Kind    string  `json:"kind"`
	Type    string  `json:"type"`
	Date    date    `json:"date"`
	Year    int     `json:"year,omitzero"`
	Carried float64 `json:"carried,omitzero"`
	Expires date    `json:"expires,omitzero"`
	Reason  string  `json:"reason,omitzero"`
}

type dateRange struct{ From, To date }

func (r dateRange) has(d date) bool { return r.From <= d && d <= r.To }
func (r dateRange) count() float64  { return float64(r.To - r.From + 1) }

func monthOf(d date) dateRange {
	first := d - date(d.time().Day()-1)
	return dateRange{first, dateOf(first.time().AddDate(0, 1, -1))}
}

type leaveRequest struct {
	dateRange
	Part string
	id   string
}

// leaveBook is all that has been entered about the leave of someone who works from Monday to Friday.
type leaveBook struct {
	Today             date
	YearStarts        time.Month
	DayHours          float64
	PerYear           *float64
	Company, Personal []leaveRule // in order
	Employments       []dateRange
	Approved, Pending []leaveRequest
	Entries           []leaveEntry
	Worked            map[date]float64
	Closed            dateRange `json:",omitzero"` // a pay run
}

// leaveHistory is how many years before this one a book can have anything.
const leaveHistory = 3

func (b *leaveBook) year(n int) dateRange {
	first := time.Date(n, b.YearStarts, 1, 0, 0, 0, 0, time.UTC)
	return dateRange{dateOf(first), dateOf(first.AddDate(1, 0, -1))}
}

func (b *leaveBook) yearOf(d date) int {
	year, month, _ := d.time().Date()
	if month < b.YearStarts {
		year--
	}
	return year
}

// employedIn counts the employed dates of a range, and returns the first and the last of them.
func (b *leaveBook) employedIn(r dateRange) (count float64, ends dateRange) {
	for _, e := range b.Employments {
		if shared := (dateRange{max(e.From, r.From), min(e.To, r.To)}); shared.From <= shared.To {
			count += shared.count()
			ends = dateRange{cmp.Or(ends.From, shared.From), shared.To}
		}
	}
	return count, ends
}

func (b *leaveBook) share(r dateRange) float64 {
	count, _ := b.employedIn(r)
	return count / r.count()
}

func (b *leaveBook) employed(d date) bool { return b.share(dateRange{d, d}) > 0 }

func (b *leaveBook) startOf(rule leaveRule) date {
	if rule.From != 0 {
		return rule.From
	}
	return date(time.Date(rule.FromYear, b.YearStarts, 1, 0, 0, 0, 0, time.UTC).Unix() / 86400)
}

// ruleOn returns a rule without a Kind if only the days per year apply.
func (b *leaveBook) ruleOn(d date) leaveRule {
	latest := func(rules []leaveRule, found leaveRule) leaveRule {
		for _, rule := range rules {
			if b.startOf(rule) <= d {
				found = rule
			}
		}
		return found
	}
	general, own := latest(b.Company, leaveRule{Days: b.PerYear}), latest(b.Personal, leaveRule{})
	return leaveRule{
		leaveAmount: cmp.Or(own.leaveAmount, general.leaveAmount), Kind: cmp.Or(own.Kind, general.Kind),
		Accrual: cmp.Or(own.Accrual, general.Accrual), Percent: cmp.Or(own.Percent, general.Percent),
		Max: cmp.Or(own.Max, general.Max), Carry: cmp.Or(own.Carry, general.Carry),
	}
}

func (b *leaveBook) ruleOf(year int) leaveRule { return b.ruleOn(b.year(year).To) }

func (b *leaveBook) worksIn(r dateRange) bool {
	for d := r.From; d <= r.To; d++ {
		if b.employed(d) && !d.weekend() {
			return true
		}
	}
	return false
}

// daysOff returns what the requests cost within some dates.
func (b *leaveBook) daysOff(within dateRange, requests ...leaveRequest) (days float64) {
	for _, r := range requests {
		for d := max(r.From, within.From); d <= min(r.To, within.To); d++ {
			if b.employed(d) && !d.weekend() {
				days += map[string]float64{full: 1, firstHalf: 0.5}[r.Part]
			}
		}
	}
	return days
}

// expiryIn returns the date of a leave year on which a rule lets carried leave expire, or 0.
func (b *leaveBook) expiryIn(year int, c *carryOver) date {
	if c == nil || c.Expires == "" {
		return 0
	}
	t, _ := time.Parse("01-02", c.Expires)
	if t.Month() < b.YearStarts {
		year++
	}
	return dateOf(t.AddDate(year, 0, 0))
}

func cents(n float64) float64 { return math.Round(n*100) / 100 }

// leaveYear is the calculation of one year, in the unit of its rule.
type leaveYear struct {
	*leaveBook
	dateRange
	name int
	rule leaveRule
	day  float64 // the hours of a day of leave

	carried, balance    float64
	lost                float64 // at the highest balance
	perishable, expired float64
	expires, opened     date
	running             []float64 // at the end of each date
}

func (y *leaveYear) in(a leaveAmount) float64 {
	switch {
	case a.Days != nil && y.rule.Hours != nil:
		return *a.Days * y.day
	case a.Hours != nil && y.rule.Hours == nil:
		return *a.Hours / y.day
	}
	return *cmp.Or(a.Days, a.Hours, new(0.))
}

func (y *leaveYear) allowance(d date) float64 { return y.in(y.ruleOn(d).leaveAmount) }

// grants returns the first allowance and the worth of each change, by the date of booking.
func (y *leaveYear) grants() map[date]float64 {
	count, ends := y.employedIn(y.dateRange)
	if y.rule.Kind == "" {
		return map[date]float64{y.From: y.allowance(y.From)}
	} else if count == 0 {
		return map[date]float64{}
	}
	old := y.allowance(ends.From)
	grants := map[date]float64{y.From: old}
	for d := ends.From + 1; d <= ends.To; d++ {
		if next := y.allowance(d); next != old {
			for later := d; later <= y.To; later++ {
				grants[d] += (next - old) / 12 / monthOf(later).count()
			}
			old = next
		}
	}
	return grants
}

func (y *leaveYear) earnings() map[date]float64 {
	grants, earned, room := y.grants(), map[date]float64{}, 0.0
	for d, worth := range grants {
		room += worth
		if y.rule.Accrual == "prorated" {
			grants[d] *= y.share(dateRange{d, y.To})
		}
	}
	if y.rule.Accrual != "monthly" && y.rule.Accrual != "worked" {
		return grants
	}
	for month := monthOf(y.From); month.From < y.To; month = monthOf(month.To + 1) {
		last, sum := date(0), 0.0
		for d := month.From; d <= month.To; d++ {
			if y.rule.Accrual == "monthly" && y.employed(d) {
				last, sum = d, sum+y.allowance(d)/12/month.count()
			} else if y.rule.Accrual == "worked" && y.Worked[d] > 0 {
				last, sum = d, min(room, sum+y.in(leaveAmount{Hours: new(y.Worked[d] * y.rule.Percent / 100)}))
			}
			if y.rule.Accrual == "worked" && slices.ContainsFunc(y.Entries, func(e leaveEntry) bool { return e.Type == "opening" && e.Date == d }) {
				room -= sum // the opening balance includes it
				sum = 0
			}
		}
		earned[last] = sum
		room -= sum
	}
	return earned
}

func (y *leaveYear) final() leaveAmount {
	if y.rule.Hours != nil {
		return leaveAmount{Hours: new(cents(y.balance))}
	}
	return leaveAmount{Days: new(cents(y.balance))}
}

func (y *leaveYear) carryFrom(old *leaveYear) {
	if old == nil || old.From > y.Today || old.rule.Carry == nil {
		return
	}
	y.carried = y.in(old.final())
	if limit := old.rule.Carry.leaveAmount; limit.given() && y.share(y.dateRange) > 0 {
		y.carried = min(y.carried, y.in(limit))
	}
	y.balance, y.perishable, y.expires = y.carried, y.carried, y.expiryIn(y.name, old.rule.Carry)
}

func (y *leaveYear) open(e leaveEntry) {
	carried := leaveAmount{Days: &e.Carried}
	if e.Hours != nil {
		carried = leaveAmount{Hours: &e.Carried}
	}
	y.lost = 0
	y.opened, y.balance, y.perishable, y.expired = e.Date, y.in(e.leaveAmount), y.in(carried), 0
	y.expires = cmp.Or(e.Expires, y.expiryIn(y.name, y.ruleOf(y.name-1).Carry), y.expiryIn(y.name, y.rule.Carry))
}

func (y *leaveYear) spend(amount float64) {
	y.balance -= amount
	y.perishable -= max(0, amount)
}

// book goes through one date in the manual's order.
func (y *leaveYear) book(d date, earned float64, entries []leaveEntry, off []leaveRequest) {
	if _, ends := y.employedIn(y.dateRange); y.opened != 0 && d == ends.To && y.rule.Accrual == "prorated" {
		earned -= y.allowance(y.opened) * float64(y.To-d) / y.count()
	}
	kept := earned
	if earned < 0 {
		kept = min(0, earned+y.lost)
	} else if y.rule.Max.given() {
		kept = min(earned, max(0, y.in(y.rule.Max)-y.balance))
	}
	y.balance += kept
	y.lost += earned - kept
	for _, e := range entries {
		if e.Type == "opening" {
			y.open(e)
		}
	}
	for _, e := range entries {
		y.spend(y.in(e.leaveAmount) * map[string]float64{"payout": 1, "manual": -1}[e.Type])
	}
	y.spend(y.in(leaveAmount{Days: new(y.daysOff(dateRange{d, d}, off...))}))
	if d == y.expires && y.share(dateRange{min(d+1, y.To), y.To}) > 0 {
		y.expired = max(0, y.perishable)
		y.balance -= y.expired
	}
	y.running = append(y.running, y.balance)
}

// years calculates each year that has a balance, as if these requests were approved too.
func (b *leaveBook) years(granted ...leaveRequest) map[int]*leaveYear {
	all, off := map[int]*leaveYear{}, slices.Concat(b.Approved, granted)
	for n := b.yearOf(b.Today) - leaveHistory; n <= b.yearOf(b.Today)+2; n++ {
		y := &leaveYear{leaveBook: b, dateRange: b.year(n), name: n, rule: b.ruleOf(n), day: 8}
		if !y.rule.given() {
			continue
		}
		if b.worksIn(y.dateRange) {
			y.day = b.DayHours
		}
		earned, entries := y.earnings(), map[date][]leaveEntry{}
		for _, e := range b.Entries {
			if d := min(e.Date, y.To); cmp.Or(e.Year, b.yearOf(e.Date)) == n {
				entries[d] = append(entries[d], e)
			}
		}
		y.carryFrom(all[n-1])
		for d := y.From; d <= y.To; d++ {
			y.book(d, earned[d], entries[d], off)
		}
		all[n] = y
	}
	return all
}

func (y *leaveYear) debt() float64 { return max(0, -cents(y.balance)) }

// statements returns the figures that each year's statement should show.
func (b *leaveBook) statements() map[int]amounts {
	all, granted := map[int]amounts{}, b.years(b.Pending...)
	for n, y := range b.years() {
		all[n] = amounts{"limited": 1, "remaining": y.balance}
		if atOnce := cents(granted[n].expired) > 0 && granted[n].debt() > 0; b.Today <= y.expires && !atOnce {
			all[n]["remaining"] += y.expired
			all[n]["expiring"] = y.expired
		}
	}
	for i, request := range b.Pending {
		for n := b.yearOf(request.From); n <= b.yearOf(request.To); n++ {
			if y := granted[n]; y != nil {
				others := slices.Clone(b.Pending)
				others[i].To = y.From - 1 // its dates in the year before are checked there
				y.check(request, b.years(others...)[n], all[n])
			}
		}
	}
	return all
}

// check adds the warnings of a request, given the same year without that request.
func (y *leaveYear) check(r leaveRequest, without *leaveYear, figures amounts) {
	counted := dateRange{max(r.From, y.From, y.opened), min(r.To, y.To)}
	amount := y.in(leaveAmount{Days: new(y.daysOff(counted, r))})
	if amount == 0 {
		return
	}
	if short := y.debt() - without.debt(); short > 0 {
		figures["short from "+r.From.String()] = short
		return
	}
	lowest := 0.0
	for d := counted.From; d <= counted.To; d++ {
		if y.daysOff(dateRange{d, d}, r) > 0 {
			lowest = min(lowest, y.running[d-y.From])
		}
	}
	figures["unearned from "+r.From.String()] = min(amount, -lowest)
}

func (b *leaveBook) openedAfter(d date) bool {
	return slices.ContainsFunc(b.Entries, func(e leaveEntry) bool { return e.Type == "opening" && e.Date > d })
}

// payoutYear returns the year from which a payout is taken if it names none.
func (b *leaveBook) payoutYear(e leaveEntry) int {
	n := b.yearOf(e.Date)
	for _, earlier := range []int{n - 1, n - 2} {
		if b.share(b.year(n)) == 0 && b.share(b.year(earlier)) > 0 && !b.openedAfter(b.year(earlier).To) {
			return earlier
		}
	}
	all := b.years()
	old, next := all[n-1], all[n]
	if old == nil || !monthOf(old.To+1).has(e.Date) || !b.Closed.has(old.To) || cents(old.balance) < cents(old.in(e.leaveAmount)) {
		return n
	}
	if b.share(old.dateRange) == 0 || b.openedAfter(old.To) || (next != nil && next.carried == next.in(old.final())) {
		return n
	}
	return n - 1
}

// overdraws reports whether a payout with a year creates or deepens a debt.
func (b *leaveBook) overdraws(e leaveEntry) bool {
	paid, before := *b, b.years()
	paid.Entries = append(slices.Clone(b.Entries), e)
	for n, y := range paid.years() {
		if n <= max(e.Year, b.yearOf(b.Today)+1) && y.debt() > before[n].debt() {
			return true
		}
	}
	return false
}
