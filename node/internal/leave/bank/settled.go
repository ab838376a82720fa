package bank

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// An hour is compensated once. A day knows nothing of the account, so after a change it may pay hours for which the person has
// already had time off or a payout. Whatever takes banked hours from a day therefore first records the part that is used up, as
// Settled. Those hours then stay in the account on their old terms, and an Offset takes them out of what the day pays or banks now.

// Settled is the banked overtime of one work date that had been used up when that day changed.
type Settled struct {
	// Date is the first on which a run pays the change. Retention goes by it, because the record must last as long as that adjustment.
	Date     attendance.Date     `json:"date"`
	WorkDate attendance.Date     `json:"work_date"`
	Hours    []attendance.Banked `json:"hours"`
	// Paid is the work that the day paid before the change. Only work beyond that can be the settled hours, so hours that a
	// correction has removed are never taken from the rest of the day.
	Paid int64 `json:"paid_seconds"`
}

// Offset is what a run pays and banks differently from its days and adjustments, because hours of a work date are settled.
type Offset struct {
	Date     attendance.Date     `json:"date"` // selects the pay run
	WorkDate attendance.Date     `json:"work_date"`
	Shares   []attendance.Share  `json:"shares,omitempty"`
	Banked   []attendance.Banked `json:"banked,omitempty"`
}

// Pay returns what the offset adds to a run. It moves hours between rates and the bank, and so adds no work.
func (o *Offset) Pay() summary.Summary {
	s := summary.OfPay(attendance.Period{Shares: o.Shares, Banking: o.Banked})
	for _, b := range o.Banked {
		s.BankedRounded += b.RoundedSeconds
	}
	for _, share := range o.Shares {
		if share.Overtime {
			s.OvertimeDailyRounded += share.RoundedSeconds
		}
		if share.Multiplier != 0 {
			s.OvertimeRates = attendance.AddOvertime(s.OvertimeRates, []attendance.OvertimeRate{{Multiplier: share.Multiplier, RoundedSeconds: share.RoundedSeconds}})
		}
	}
	return s
}

func (o *Offset) add(other Offset) {
	o.Shares = attendance.AddShares(o.Shares, other.Shares)
	o.Banked = attendance.AddBanked(o.Banked, other.Banked)
}

func (o *Offset) subtract(other Offset) {
	o.Shares = attendance.SubtractShares(o.Shares, other.Shares)
	o.Banked = summary.SubtractBanked(o.Banked, other.Banked)
}

// Change is a day before and after a fold.
type Change struct{ Before, After summary.Summary }

// Withdrawal is a day that is about to lose banked hours, or to have them on other terms.
type Withdrawal struct {
	Day summary.Summary // as it was
	// Removed is the part of its overtime that becomes regular work because other dates of the week have lost as much. Those hours
	// count as removed, and not as paid in another way. Otherwise the correction of a week would deduct used hours from pay.
	Removed int64
}

// Withdrawals returns those among one person's changes, by date.
func Withdrawals(changes map[attendance.Date]Change) map[attendance.Date]Withdrawal {
	const sameWeek = 6
	all := make(map[attendance.Date]Withdrawal)
	explained := make(map[attendance.Date]int64) // the loss that has been set against the overtime of a date
	for _, date := range slices.Sorted(maps.Keys(changes)) {
		c := changes[date]
		if !losesHours(summary.SubtractBanked(c.After.Banking, c.Before.Banking)) {
			continue
		}
		var lost int64
		for other := date - sameWeek; other <= date+sameWeek; other++ {
			if other != date {
				lost += changes[other].Before.WorkedRounded - changes[other].After.WorkedRounded - explained[other]
			}
		}
		explained[date] = max(min(lost, c.After.Regular()-c.Before.Regular()), 0)
		all[date] = Withdrawal{c.Before, explained[date]}
	}
	return all
}

func losesHours(difference []attendance.Banked) bool {
	return slices.ContainsFunc(difference, func(b attendance.Banked) bool { return b.TimeOffSeconds < 0 })
}

// version is a work date as the stored day or one of its adjustments has it.
type version struct {
	paidOn attendance.Date
	hours  summary.Summary
}

// AddVersion adds a version of a work date that has settled hours. Add the stored day first, with its own date for paidOn, and then
// the days of its adjustments in their order.
func (a *Account) AddVersion(day *attendance.Day, paidOn attendance.Date) {
	if a.versions == nil {
		a.versions = make(map[attendance.Date][]version)
	}
	a.versions[day.Date] = append(a.versions[day.Date], version{paidOn, summary.OfDay(day)})
}

// Settle returns the new records of some days that are about to lose banked hours. The account must still have these days as they
// are given here, and all the time off that is booked. An expiry or a payout in an open run settles nothing, because it is not paid yet.
func (a *Account) Settle(before map[attendance.Date]Withdrawal) (list []Settled) {
	used := a.replay(attendance.MaxDate, attendance.MaxDate).used
	for _, date := range slices.Sorted(maps.Keys(before)) {
		day := before[date].Day
		earlier := a.settledOn(date)
		offset, gone := earlier.offset(&day)
		s := Settled{Date: FirstOpen(date, a.Closed), WorkDate: date, Hours: gone, Paid: earlier.Paid}
		if len(gone) == 0 {
			moved := offset.Pay()
			s.Paid = day.WorkedRounded - day.BankedRounded - moved.BankedRounded
		}
		s.Paid += before[date].Removed
		for _, b := range attendance.AddBanked(day.Banking, offset.Banked) {
			if timeOff := min(used[originOf(date, b)], b.TimeOffSeconds); timeOff > 0 {
				b = partOf(b, int64(math.Round(float64(timeOff)/b.Ratio)))
				b.TimeOffSeconds = timeOff
				s.Hours = attendance.AddBanked(s.Hours, []attendance.Banked{b})
			}
		}
		if len(s.Hours)+len(earlier.Hours) > 0 {
			list = append(list, s)
		}
	}
	return list
}

// SettleAdjustments is Settle for the adjustments that an earlier release has booked on open dates from a date on.
func (a *Account) SettleAdjustments(from attendance.Date) []Settled {
	was := *a
	was.adjustments = slices.Clone(a.adjustments)
	before := make(map[attendance.Date]Withdrawal)
	for i, m := range a.adjustments {
		if m.bookedOn < from || FirstOpen(m.bookedOn, a.Closed) != m.bookedOn || len(a.settledOn(m.date).Hours) > 0 {
			continue
		}
		if _, found := before[m.date]; !found && losesHours(m.banked) {
			before[m.date] = Withdrawal{Day: m.before}
		}
		if _, found := before[m.date]; found {
			was.adjustments[i].banked = nil
		}
	}
	return was.Settle(before)
}

func (a *Account) settledOn(date attendance.Date) Settled {
	if i := slices.IndexFunc(a.Settled, func(s Settled) bool { return s.WorkDate == date }); i >= 0 {
		return a.Settled[i]
	}
	return Settled{WorkDate: date}
}

// kept returns the movements by which the settled hours stay in the account.
func (a *Account) kept() (list []movement) {
	for _, s := range a.Settled {
		if versions := a.versions[s.WorkDate]; len(versions) > 0 {
			offset, _ := s.offset(&versions[len(versions)-1].hours)
			list = append(list, movement{date: s.WorkDate, banked: offset.Banked, settled: true})
		}
	}
	return list
}

// Offsets returns those of the open dates in a range. Each lies in the run that pays its day or adjustment, so that it cancels
// those hours and is never a deduction from other pay. What closed runs have recorded is not repeated.
func (a *Account) Offsets(from, to attendance.Date) (list []Offset) {
	for _, s := range a.Settled {
		var told Offset // the sum of the offsets so far
		versions := a.versions[s.WorkDate]
		for i := range versions {
			v := &versions[i]
			date := FirstOpen(v.paidOn, a.Closed)
			if last := i == len(versions)-1; !last && (date != v.paidOn || versions[i+1].paidOn == v.paidOn) {
				continue
			}
			due, _ := s.offset(&v.hours)
			due.subtract(told)
			for _, recorded := range a.PaidOffsets {
				if recorded.WorkDate == s.WorkDate && (recorded.Date < date || i == len(versions)-1) {
					due.subtract(recorded)
				}
			}
			told.add(due)
			if from <= date && date <= to && len(due.Shares)+len(due.Banked) > 0 {
				due.Date = date
				list = append(list, due)
			}
		}
	}
	return list
}

// place is a part of a day in which settled hours can now lie: banked overtime, or else paid work.
type place struct {
	banked *attendance.Banked
	share  attendance.Share // its RoundedSeconds are those that no settled hours have taken yet
}

// offset finds the settled hours in a version of their day. It also returns those that the day no longer has.
func (s *Settled) offset(day *summary.Summary) (o Offset, gone []attendance.Banked) {
	o.WorkDate = s.WorkDate
	var places []*place
	for i, b := range day.Banking {
		share := attendance.Share{Site: b.Site, Job: b.Job, Overtime: true, Multiplier: b.Multiplier, RoundedSeconds: b.RoundedSeconds}
		places = append(places, &place{&day.Banking[i], share})
	}
	for _, share := range day.PaidShares() {
		places = append(places, &place{share: share})
	}
	newlyPaid := max(day.WorkedRounded-day.BankedRounded-s.Paid, 0)
	left := slices.Clone(s.Hours)

	// The pairs of settled hours and places are taken in the order of their fit, so that hours whose terms are unchanged find their own place.
	type pair struct {
		hours *attendance.Banked
		at    *place
	}
	var pairs []pair
	for i := range left {
		for _, at := range places {
			pairs = append(pairs, pair{&left[i], at})
		}
	}
	slices.SortStableFunc(pairs, func(x, y pair) int { return slices.Compare(x.at.distance(x.hours), y.at.distance(y.hours)) })
	for _, p := range pairs {
		seconds := min(p.hours.RoundedSeconds, p.at.share.RoundedSeconds)
		if p.at.banked == nil {
			seconds = min(seconds, newlyPaid)
			newlyPaid -= max(seconds, 0)
		}
		if seconds > 0 {
			part := partOf(*p.hours, seconds)
			p.hours.Seconds -= part.Seconds
			p.hours.RoundedSeconds -= seconds
			p.hours.TimeOffSeconds -= part.TimeOffSeconds
			p.at.share.RoundedSeconds -= seconds
			o.keep(part, p.at)
		}
	}
	return o, attendance.AddBanked(nil, left)
}

// distance orders the places for some settled hours: the bank before pay, then the same multiplier, the higher ones and the lower
// ones, and then the same terms before others.
func (p *place) distance(hours *attendance.Banked) []float64 {
	rise := rateOf(p.share) - rateOf(attendance.Share{Overtime: true, Multiplier: hours.Multiplier})
	count := func(yes bool) float64 {
		if yes {
			return 1
		}
		return 0
	}
	return []float64{
		count(p.banked == nil), count(rise < 0), math.Abs(rise),
		count(p.share.Site != hours.Site || p.share.Job != hours.Job), count(!p.hasTermsOf(hours)),
	}
}

func (p *place) hasTermsOf(hours *attendance.Banked) bool {
	return p.banked != nil && originOf(0, *p.banked) == originOf(0, *hours)
}

// rateOf orders the rates of work. Overtime without a multiplier lies between regular work and every tier.
func rateOf(s attendance.Share) float64 {
	if !s.Overtime {
		return 0
	}
	return cmp.Or(s.Multiplier, 0.5)
}

// keep moves settled hours from their place back into the bank. If that place has a higher rate, it pays them at that rate and takes
// them back at the one for which they were compensated, which leaves the difference.
func (o *Offset) keep(hours attendance.Banked, at *place) {
	if at.hasTermsOf(&hours) {
		return
	}
	now := at.share
	now.Seconds = hours.RoundedSeconds
	now.RoundedSeconds = hours.RoundedSeconds
	then := now
	then.Overtime = true
	then.Multiplier = hours.Multiplier

	o.add(Offset{Banked: []attendance.Banked{hours}})
	if at.banked != nil {
		o.subtract(Offset{Banked: []attendance.Banked{partOf(*at.banked, hours.RoundedSeconds)}})
	} else {
		o.subtract(Offset{Shares: []attendance.Share{now}})
	}
	if rateOf(now) > rateOf(then) {
		o.add(Offset{Shares: []attendance.Share{now}})
		o.subtract(Offset{Shares: []attendance.Share{then}})
	}
}

// partOf returns some of the rounded seconds of banked overtime, with their time off.
func partOf(b attendance.Banked, seconds int64) attendance.Banked {
	if seconds != b.RoundedSeconds {
		b.TimeOffSeconds = int64(math.Round(float64(seconds) * b.Ratio))
	}
	b.Seconds = seconds
	b.RoundedSeconds = seconds
	return b
}
