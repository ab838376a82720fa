package paytest

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"
)

// This file calculates what the companies of TestEveryHourIsPaidOnce owe, from docs/reference/leave-balances.md. Their days
// are simple: everybody has the same shift on every date, and works whole hours from its start, or takes time off instead.

const (
	shiftStart  = 8 * hour
	shiftHours  = 8
	premiumFrom = 4 // the hours of work after which the premium begins
	regularRate = 1.0
	ownRules    = "north" // the site with pay rules of its own
	usualRules  = "south"

	// These are the terms of the hours that manual entries add.
	manualMultiplier = 1.5
	manualDays       = 20
)

// terms are those on which hours are banked.
type terms struct {
	multiplier, ratio float64
	expires           date
	site              string
}

func (t terms) compare(other terms) int {
	return cmp.Or(cmp.Compare(t.site, other.site), cmp.Compare(t.multiplier, other.multiplier),
		cmp.Compare(t.ratio, other.ratio), cmp.Compare(t.expires, other.expires))
}

// freshDay is what a date would give if its present inputs had always been known. All figures are hours.
type freshDay struct {
	site   string
	paid   map[float64]float64 // work, by its multiplier
	banked map[terms]float64   // work, not yet multiplied by the ratio
	other  amounts             // the payable amounts that are not work
}

// workDate is a date with what its earlier changes have settled.
type workDate struct {
	freshDay
	settled    map[terms]float64
	paidBefore float64
	// opensAccount says that the date has had hours in the account, which no later change of the rules can deny.
	opensAccount bool
}

// worker has the inputs of one person, and the dates that follow from them.
type worker struct {
	id         string
	erased     bool
	employment []employmentPeriod
	postings   map[date]string // the site from a date on
	worked     map[date]int
	clockOuts  map[date]string
	chosen     map[date]int // the hours from the start of the shift for which time off was requested
	absences   map[date]timeAway
	manual     map[date]float64 // entries in the bank, of which some remove hours
	cashed     map[date]float64 // entries that pay banked hours out
	payouts    amounts          // of leave

	dates   map[date]*workDate
	account bankAccount // as it was last read
}

type employmentPeriod struct{ first, last date }

// openEnd is the last day of an employment that has none.
const openEnd date = 1 << 20

type timeAway struct {
	kind  string
	hours int
}

// latest returns the value that is in effect on a date.
func latest[T any](from map[date]T, d date) T {
	var found date
	for start := range from {
		if start <= d {
			found = max(found, start)
		}
	}
	return from[found]
}

func (w *worker) employed(d date) bool {
	return slices.ContainsFunc(w.employment, func(e employmentPeriod) bool { return e.first <= d && d <= e.last })
}

// lastDayAfter returns the day on which the person next leaves. Periods that touch are one.
func (w *worker) lastDayAfter(d date) date {
	for _, e := range w.employment {
		if e.last >= d && !w.employed(e.last+1) {
			return e.last
		}
	}
	return d
}

func (b *books) rulesOf(w *worker, d date) payRules {
	version := latest(b.versions, d)
	if latest(w.postings, d) == ownRules {
		return *version.Workplace.Sites[0].Pay
	}
	return version.Pay
}

// bankRuleOf returns the rule by which a date's overtime is banked, or nil.
func (b *books) bankRuleOf(w *worker, d date) *bankRule {
	bank := b.rulesOf(w, d).Bank
	switch {
	case bank == nil || !w.employed(d):
		return nil
	case b.isHoliday[d]:
		return bank.Holidays
	default:
		return bank.WorkingDays
	}
}

func monthsLater(d date, months int) date {
	year, month, dayOfMonth := d.time().Date()
	same := time.Date(year, month+time.Month(months), dayOfMonth, 0, 0, 0, 0, time.UTC)
	lastOfMonth := time.Date(year, month+time.Month(months)+1, 0, 0, 0, 0, 0, time.UTC)
	return min(dateOf(same), dateOf(lastOfMonth))
}

func (b *books) calculateDay(w *worker, d date) freshDay {
	fresh := freshDay{site: latest(w.postings, d), paid: map[float64]float64{}, banked: map[terms]float64{}, other: amounts{}}
	switch away, isAway := w.absences[d]; {
	case !w.employed(d):
	case b.isHoliday[d] && !b.takesRequests:
		fresh.other["holiday_hours"] = shiftHours
	case isAway:
		fresh.other["absence_hours:"+away.kind] = float64(away.hours)
	}

	rules := b.rulesOf(w, d)
	rule := b.bankRuleOf(w, d)
	chosen := min(w.chosen[d], w.worked[d])
	for before := range w.worked[d] {
		multiplier := regularRate
		for _, t := range rules.Tiers {
			if float64(before*hour) >= t.After && (t.Basis == "day" || b.isHoliday[d]) {
				multiplier = max(multiplier, t.Multiplier)
			}
		}
		if multiplier > regularRate && rule != nil && (!rule.OnRequest || chosen > 0) {
			fresh.banked[terms{multiplier, rule.Ratio, monthsLater(d, rules.Bank.Months), fresh.site}]++
			chosen--
		} else {
			fresh.paid[multiplier]++
		}
		if rules.Premiums != nil && before >= premiumFrom {
			fresh.other["premium_hours:late"]++
		}
	}
	return fresh
}

// recalculate follows a change. Time off that the change itself cancels, as a back-dated last day does, has used no hours.
func (b *books) recalculate(w *worker) {
	fresh := map[date]freshDay{}
	for d := b.first; d <= b.today+bookedAhead; d++ {
		fresh[d] = b.calculateDay(w, d)
		if w.dates[d] == nil {
			w.dates[d] = &workDate{settled: map[terms]float64{}}
		}
		w.dates[d].other = fresh[d].other
	}
	used := b.used(w)
	for d, y := range w.dates {
		y.change(fresh[d], used[d], b.isClosed(d))
	}
}

// change settles the used hours if the date loses banked hours. Hours that an earlier change has turned into a debt stay settled,
// in case the date regains them.
func (y *workDate) change(fresh freshDay, used map[terms]float64, isClosed bool) {
	takesAway := false
	for t, hours := range y.banked {
		takesAway = takesAway || fresh.banked[t] < hours
	}
	if takesAway {
		before := y.outcome()
		if sumOf(before.gone) < fewSeconds {
			y.paidBefore = sumOf(before.paid)
		} else if regained := sumOf(y.settled) - sumOf(before.gone); regained > fewSeconds {
			y.paidBefore = min(y.paidBefore, sumOf(before.paid))
		}
		y.settled = before.gone
		for t, hours := range used {
			y.settled[t] += hours
		}
	}
	y.opensAccount = y.opensAccount || sumOf(y.settled) > 0 || (isClosed && !maps.Equal(y.banked, fresh.banked))
	y.freshDay = fresh
}

// dateOutcome is what a date gives once its settled hours are allowed for.
type dateOutcome struct {
	paid    map[float64]float64
	raised  map[float64]float64 // settled hours at their higher multiplier, and with a minus at their old one
	account map[terms]float64
	gone    map[terms]float64 // the settled hours that the date no longer has
}

func (y *workDate) outcome() dateOutcome {
	out := dateOutcome{paid: map[float64]float64{}, raised: map[float64]float64{}, account: map[terms]float64{}, gone: maps.Clone(y.settled)}
	for t, hours := range out.match(maps.Clone(y.banked), sumOf(y.banked)) {
		out.account[t] += hours
	}
	paid := map[terms]float64{}
	for multiplier, hours := range y.paid {
		paid[terms{multiplier: multiplier, site: y.site}] = hours
	}
	for t, hours := range out.match(paid, sumOf(y.paid)-y.paidBefore) {
		out.paid[t.multiplier] = hours
	}
	return out
}

// match finds up to limit settled hours among some hours of the date, and puts them into the account on their old terms. It returns
// the hours that remain.
func (out *dateOutcome) match(hours map[terms]float64, limit float64) map[terms]float64 {
	type pair struct{ old, now terms }
	var pairs []pair
	for _, old := range slices.SortedFunc(maps.Keys(out.gone), terms.compare) {
		for _, now := range slices.SortedFunc(maps.Keys(hours), terms.compare) {
			pairs = append(pairs, pair{old, now})
		}
	}
	// The same multiplier comes first, then the higher ones and then the lower ones, each with the nearest first.
	rank := func(p pair) []float64 {
		rise := p.now.multiplier - p.old.multiplier
		return []float64{float64(oneIf[rise < 0]), math.Abs(rise), float64(oneIf[p.now.site != p.old.site]), float64(oneIf[p.now != p.old])}
	}
	slices.SortStableFunc(pairs, func(p, q pair) int { return slices.Compare(rank(p), rank(q)) })
	for _, p := range pairs {
		matched := max(0, min(out.gone[p.old], hours[p.now], limit))
		out.gone[p.old] -= matched
		hours[p.now] -= matched
		limit -= matched
		out.account[p.old] += matched
		if p.now.multiplier > p.old.multiplier {
			out.raised[p.now.multiplier] += matched
			out.raised[p.old.multiplier] -= matched
		}
	}
	return hours
}

func sumOf[K comparable](values map[K]float64) (sum float64) {
	for _, value := range values {
		sum += value
	}
	return sum
}

func amountAt(multiplier float64) string {
	if multiplier == regularRate {
		return "regular_hours"
	}
	return fmt.Sprint("overtime_hours:", multiplier)
}

// owed returns what all runs together must pay. The account's payouts are checked on their own, by compareAccount.
func (b *books) owed(w *worker) amounts {
	sum := maps.Clone(w.payouts)
	for d := b.first; d <= b.today; d++ {
		out := w.dates[d].outcome()
		for _, part := range []map[float64]float64{out.paid, out.raised} {
			for multiplier, hours := range part {
				sum[amountAt(multiplier)] += hours
			}
		}
		for name, hours := range w.dates[d].other {
			sum[name] += hours
		}
	}
	for _, p := range w.account.Payouts {
		sum[amountAt(p.Of.Multiplier)] += p.TimeOff / 3600 / p.Of.Ratio
	}
	return sum
}

// charged returns the time off that the account is charged on each date, which is none before the account's first date.
func (b *books) charged(w *worker) map[date]float64 {
	dates := datesOf(b.first, b.today+bookedAhead)
	hasBank := func(d date) bool { return b.rulesOf(w, d).Bank != nil }
	if !slices.ContainsFunc(dates, hasBank) {
		hasBank = func(d date) bool { return anyoneBanks(latest(b.versions, d)) }
	}
	byDate := map[date]float64{}
	begun := false
	for _, d := range dates {
		y := w.dates[d]
		begun = begun || hasBank(d) || y.opensAccount || len(y.banked) > 0 || w.manual[d] != 0 || w.cashed[d] > 0
		if hours := y.other["absence_hours:"+bankedKind]; begun && hours > 0 {
			byDate[d] = hours
		}
	}
	return byDate
}

func anyoneBanks(s settings) bool { return s.Pay.Bank != nil || s.Workplace.Sites[0].Pay.Bank != nil }
