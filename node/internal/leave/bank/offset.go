package bank

import (
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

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

// version is a work date as the stored day or one of its adjustments has it.
type version struct {
	paidOn attendance.Date
	hours  summary.Summary
}

// AddVersion adds a version of a date that Settled.Dates returns. Add the stored day first, with its own date for paidOn, and then
// the days of its adjustments in their order.
func (a *Account) AddVersion(day *attendance.Day, paidOn attendance.Date) {
	if a.versions == nil {
		a.versions = make(map[attendance.Date][]version)
	}
	a.versions[day.Date] = append(a.versions[day.Date], version{paidOn, summary.OfDay(day)})
}

// daysOf returns the days of some records as the runs until a date pay them.
func (a *Account) daysOf(records []Settled, until attendance.Date) days {
	all := make(days)
	for _, date := range datesOf(records) {
		all[date] = new(summary.Summary)
		for i, v := range a.versions[date] {
			if v.paidOn <= until {
				all[date] = &a.versions[date][i].hours
			}
		}
	}
	return all
}

func datesOf(records []Settled) (dates []attendance.Date) {
	for i := range records {
		dates = append(dates, records[i].Dates()...)
	}
	return dates
}

// rivals divides the records into groups that have no date in common. Most groups have a single record.
func (a *Account) rivals() (groups [][]Settled) {
	groupOf := make(map[attendance.Date]int)
	for _, s := range a.Settled {
		var group []Settled
		for _, date := range s.Dates() {
			if i, shared := groupOf[date]; shared {
				group = append(group, groups[i]...)
				groups[i] = nil
			}
		}
		group = inOrder(append(group, s))
		for _, date := range datesOf(group) {
			groupOf[date] = len(groups)
		}
		groups = append(groups, group)
	}
	return groups
}

// kept returns the movements by which the settled hours stay in the account.
func (a *Account) kept() (list []movement) {
	results := a.daysOf(a.Settled, attendance.MaxDate).find(a.Settled)
	for i := range a.Settled {
		kept := results[a.Settled[i].WorkDate].kept
		for _, date := range slices.Sorted(maps.Keys(kept)) {
			list = append(list, movement{date: date, banked: kept[date], settled: true})
		}
	}
	return list
}

// recorded returns the offsets that closed runs have paid for a record.
func (a *Account) recorded(s *Settled) (list []Offset) {
	for _, o := range s.Earlier {
		if o.Date < a.Opening.From {
			list = append(list, o)
		}
	}
	for _, o := range a.PaidOffsets {
		if o.WorkDate == s.WorkDate && o.Date >= a.Opening.From {
			list = append(list, o)
		}
	}
	return list
}

// Offsets returns those of the open dates in a range. Each lies in the run that pays its day or adjustment, so that it cancels
// those hours and is never a deduction from other pay. What closed runs have recorded is not repeated.
func (a *Account) Offsets(from, to attendance.Date) (list []Offset) {
	for _, group := range a.rivals() {
		var dates []attendance.Date
		for _, date := range datesOf(group) {
			for _, v := range a.versions[date] {
				dates = append(dates, v.paidOn)
			}
		}
		slices.Sort(dates)
		told := make([]Offset, len(group)) // the sums of the offsets so far
		for _, paidOn := range slices.Compact(slices.Clone(dates)) {
			date := FirstOpen(paidOn, a.Closed)
			isLast := paidOn == dates[len(dates)-1]
			if date != paidOn && !isLast {
				continue
			}
			results := a.daysOf(group, paidOn).find(group)
			for i := range group {
				due := results[group[i].WorkDate].offset
				due.subtract(told[i])
				for _, recorded := range a.recorded(&group[i]) {
					if recorded.Date < date || isLast {
						due.subtract(recorded)
					}
				}
				told[i].add(due)
				if from <= date && date <= to && len(due.Shares)+len(due.Banked) > 0 {
					due.Date = date
					list = append(list, due)
				}
			}
		}
	}
	return list
}
