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
// Settled. Those hours then stay in the account on their old terms, and an Offset takes them out of what the days pay or bank now.

// Settled is the banked overtime of one work date that had been used up when that day changed.
type Settled struct {
	// Date is the first on which a run pays the change. Retention goes by it, because the record must last as long as that adjustment.
	Date     attendance.Date     `json:"date"`
	WorkDate attendance.Date     `json:"work_date"`
	Hours    []attendance.Banked `json:"hours"`
	// Paid is the work that the day paid before the change. Only work beyond that can be the settled hours, so hours that a
	// correction has removed are never taken from the rest of the day.
	Paid int64 `json:"paid_seconds"`
	// Regular, unless it is nil, limits the seconds that are taken from the day's regular work. Overtime that has become regular because
	// another date of its week lost work is beyond that limit, and so is a debt until it is overtime again.
	Regular *int64  `json:"regular_seconds,omitempty"`
	Moved   []Moved `json:"moved,omitempty"`
	// Earlier repeats the offsets of the runs before Date, which retention deletes sooner than this record.
	Earlier []Offset `json:"earlier,omitempty"`
}

// Dates returns those whose days the settled hours can lie in.
func (s *Settled) Dates() []attendance.Date {
	dates := []attendance.Date{s.WorkDate}
	for _, m := range s.Moved {
		if !slices.Contains(dates, m.Date) {
			dates = append(dates, m.Date)
		}
	}
	return dates
}

// Change is a day before and after a fold.
type Change struct {
	Before, After summary.Summary
	// was and is are the times of its sessions, which show whether work has gone to another date.
	was, is []span
}

// ChangeOf returns the change from one version of a day to another.
func ChangeOf(before, after *attendance.Day) Change {
	return Change{summary.OfDay(before), summary.OfDay(after), spansOf(before), spansOf(after)}
}

// Changes are those of one person, by date.
type Changes map[attendance.Date]Change

// withdraws reports whether the day loses banked hours or gets them on other terms.
func (c Change) withdraws() bool {
	return losesTimeOff(summary.SubtractBanked(c.After.Banking, c.Before.Banking))
}

func losesTimeOff(difference []attendance.Banked) bool {
	return slices.ContainsFunc(difference, func(b attendance.Banked) bool { return b.TimeOffSeconds < 0 })
}

// Unsettling returns, in order, the dates whose changes can settle hours or move settled ones.
func (all Changes) Unsettling() []attendance.Date {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(date attendance.Date) bool { return !all[date].withdraws() && !all.shifts(date) })
}

// Rerates reports whether the changes of the dates from first to last do more than add work, or may have taken work from beyond them.
func (all Changes) Rerates(first, last attendance.Date) bool {
	for date, c := range all {
		atEdge := date == first || date == last
		if c.withdraws() || c.gainedOvertime() < 0 || c.After.Regular() < c.Before.Regular() || (atEdge && !c.sameStarts()) {
			return true
		}
	}
	return false
}

// FirstAltered returns the first date whose pay or sessions change. It is MaxDate if there is none.
func (all Changes) FirstAltered() attendance.Date {
	first := attendance.MaxDate
	for date, c := range all {
		if date < first && (!c.sameStarts() || !c.After.SamePay(&c.Before)) {
			first = date
		}
	}
	return first
}

func (c Change) sameStarts() bool {
	return slices.EqualFunc(c.was, c.is, func(x, y span) bool { return x.start.Equal(y.start) })
}

// UsedDates returns the first and the last work date whose hours are used up. If there are none, the first lies after the last.
func (a *Account) UsedDates() (first, last attendance.Date) {
	first = attendance.MaxDate
	last = attendance.MinDate
	for origin := range a.replay(attendance.MaxDate, attendance.MaxDate).used {
		first = min(first, origin.Date)
		last = max(last, origin.Date)
	}
	return first, last
}

// Settle returns the new records of the days from which some changes withdraw banked hours, and the records whose hours they move.
// The account must still have the days as they were before, and all the time off that is booked. An expiry or a payout in an open run
// settles nothing, because it is not paid yet. A record without hours stays, because the offsets that closed runs have paid for it
// must be taken back.
func (a *Account) Settle(changes Changes) (list []Settled) {
	used := a.withTimeOffOf(changes).replay(attendance.MaxDate, attendance.MaxDate).used
	results := a.findBefore(a.Settled, changes)
	for _, date := range changes.Unsettling() {
		if !changes[date].withdraws() {
			continue
		}
		day := changes[date].Before
		earlier, exists := a.settledOn(date)
		was := cmp.Or(results[date], new(found))

		s := Settled{Date: FirstOpen(date, a.Closed), WorkDate: date, Hours: was.gone, Paid: earlier.Paid, Regular: earlier.Regular}
		s.Moved = was.stillMoved(earlier.Moved)
		paid := day.WorkedRounded - day.BankedRounded - was.paid
		switch {
		case len(was.gone) == 0:
			s.Paid = paid
		case was.on[date] > 0:
			s.Paid = min(s.Paid, paid) // removed hours that the date has regained must be found again
		}
		for _, b := range attendance.AddBanked(day.Banking, was.kept[date]) {
			if timeOff := min(used[originOf(date, b)], b.TimeOffSeconds); timeOff > 0 {
				b = partOf(b, int64(math.Round(float64(timeOff)/b.Ratio)))
				b.TimeOffSeconds = timeOff
				s.Hours = attendance.AddBanked(s.Hours, []attendance.Banked{b})
			}
		}
		if len(s.Hours) > 0 || exists {
			list = append(list, s)
		}
	}
	mayMove := func(date attendance.Date) bool { return changes.shifts(date) || changes.redates(date) }
	for _, s := range a.Settled {
		if !changes[s.WorkDate].withdraws() && slices.ContainsFunc(s.Dates(), mayMove) {
			s.Date = max(s.Date, FirstOpen(s.WorkDate, a.Closed))
			s.Moved = results[s.WorkDate].stillMoved(s.Moved)
			list = append(list, s)
		}
	}
	for i := range list {
		earlier, _ := a.settledOn(list[i].WorkDate)
		list[i].Earlier = slices.DeleteFunc(a.recorded(&earlier), func(o Offset) bool { return o.Date >= list[i].Date })
	}
	a.follow(list, changes)
	return list
}

// withTimeOffOf returns a copy of the account in which the changed dates take the time off that they have now. One fold can both
// withdraw hours and make time off count again, as when a holiday is moved.
func (a *Account) withTimeOffOf(changes Changes) *Account {
	var uses []Use
	for date, c := range changes {
		uses = append(uses, Use{date, c.After.TimeOffTaken()})
	}
	for _, m := range slices.Concat(a.days, a.adjustments) {
		if _, changed := changes[m.date]; changed {
			uses = append(uses, Use{m.date, -m.taken})
		}
	}
	return a.With(uses)
}

// Offset returns what the days of some changes, which have led to the record, would pay or bank wrongly without it.
func (s Settled) Offset(changes Changes) Offset {
	return new(Account).findAfter([]Settled{s}, changes)[s.WorkDate].offset
}

// findBefore and findAfter look for the hours of some records in the days as they are on either side of some changes.
func (a *Account) findBefore(records []Settled, changes Changes) map[attendance.Date]*found {
	return a.daysOf(records, attendance.MaxDate).with(changes, func(c Change) summary.Summary { return c.Before }).find(records)
}

func (a *Account) findAfter(records []Settled, changes Changes) map[attendance.Date]*found {
	return a.daysOf(records, attendance.MaxDate).with(changes, func(c Change) summary.Summary { return c.After }).find(records)
}

// with replaces the days that have changes by one side of these.
func (all days) with(changes Changes, side func(Change) summary.Summary) days {
	for date := range all {
		if c, changed := changes[date]; changed {
			all[date] = new(side(c))
		}
	}
	return all
}

// replaced returns the account's records after some new ones have been stored, in order.
func (a *Account) replaced(records []Settled) []Settled {
	isReplaced := func(old Settled) bool {
		return slices.ContainsFunc(records, func(s Settled) bool { return s.WorkDate == old.WorkDate })
	}
	return inOrder(append(slices.DeleteFunc(slices.Clone(a.Settled), isReplaced), records...))
}

func inOrder(records []Settled) []Settled {
	slices.SortFunc(records, func(x, y Settled) int { return cmp.Compare(x.WorkDate, y.WorkDate) })
	return records
}

func (a *Account) settledOn(date attendance.Date) (s Settled, found bool) {
	if i := slices.IndexFunc(a.Settled, func(s Settled) bool { return s.WorkDate == date }); i >= 0 {
		return a.Settled[i], true
	}
	return Settled{WorkDate: date}, false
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
