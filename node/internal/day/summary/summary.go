// Package summary is the one definition of what days pay, how much of their time waits for a manager, and which exceptions they
// have. Exports, adjustments, seals, previews, the inbox and every screen take their figures from it, so that no two of them can
// disagree. It only adds up what package attendance has calculated.
package summary

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
)

// Summary sums up one day, many days, or the difference between two summaries. The zero value is the sum of no days. Its lists may
// belong to a day, so they are replaced and never edited.
type Summary struct {
	// Period has all that payroll gets, and that an adjustment can change. Its CompleteUntil is not set, because completeness is
	// stated once for a whole response.
	attendance.Period
	// Waiting is the part of Unapproved that lies on flagged days and is not Unrequested. Screens call only this "waiting",
	// because the rest is a few minutes around nearly every punch, among which a day of real overtime would not stand out.
	Waiting    int64
	Exceptions Counts
}

// OfDay sums up one day without allocating, because it runs for every day that is folded or exported.
func OfDay(d *attendance.Day) Summary {
	s := Summary{
		Exceptions:    countsOf(d),
		Totals:        d.Totals.Upgraded(d.Inputs.FoldVersion),
		WorkedRounded: d.Rounding.Round(d.Totals.Worked),
		Premiums:      d.Premiums,
		AbsenceTotals: d.AbsenceTotals,
		OvertimeRates: d.OvertimeRates,
		Shares:        d.Shares,
		Banking:       d.Banked,
		Days:          1,
	}
	if d.Status == attendance.NotKnownYet {
		s.NotKnownYet = 1
	}
	if d.Provisional {
		s.Provisional = 1
	}
	if slices.Contains(d.Marks, attendance.MarkUnapprovedTime) {
		s.Waiting = s.Unapproved - s.Unrequested
	}
	return s
}

// Of sums up days. Unlike those of OfDay, its lists are in order, which the bytes of seals and sign-offs depend on.
func Of(days ...attendance.Day) (s Summary) {
	for i := range days {
		s.Add(OfDay(&days[i]))
	}
	return s
}

// OfPay returns the summary of figures that belong to no day of their own, such as those of an adjustment.
func OfPay(p attendance.Period) Summary { return Summary{Period: p} }

// Add adds other to s.
func (s *Summary) Add(other Summary) {
	s.Totals = s.Plus(other.Totals)
	s.WorkedRounded += other.WorkedRounded
	s.Premiums = addUnlessEmpty(s.Premiums, other.Premiums, addPremiums)
	s.AbsenceTotals = addUnlessEmpty(s.AbsenceTotals, other.AbsenceTotals, attendance.AddAbsences)
	s.OvertimeRates = addUnlessEmpty(s.OvertimeRates, other.OvertimeRates, attendance.AddOvertime)
	s.Shares = addUnlessEmpty(s.Shares, other.Shares, attendance.AddShares)
	s.Banking = addUnlessEmpty(s.Banking, other.Banking, attendance.AddBanked)
	s.Days += other.Days
	s.NotKnownYet += other.NotKnownYet
	s.Provisional += other.Provisional
	s.Waiting += other.Waiting
	for i, n := range other.Exceptions {
		s.Exceptions[i] += n
	}
}

// addUnlessEmpty spares the copy of a list for the many days that add nothing to it.
func addUnlessEmpty[T any](sum, more []T, add func(a, b []T) []T) []T {
	if len(more) == 0 {
		return sum
	}
	return add(sum, more)
}

// addPremiums returns a plus b, ordered by name.
func addPremiums(a, b []attendance.Amount) []attendance.Amount {
	byName := func(have attendance.Amount, name string) int { return strings.Compare(have.Premium, name) }
	sum := make([]attendance.Amount, 0, len(a)+len(b))
	for _, list := range [2][]attendance.Amount{a, b} {
		for _, each := range list {
			i, found := slices.BinarySearchFunc(sum, each.Premium, byName)
			if !found {
				sum = slices.Insert(sum, i, attendance.Amount{Premium: each.Premium})
			}
			sum[i].Seconds += each.Seconds
		}
	}
	return sum
}

// PayBeyond returns by how much s pays more than before. Its lists leave out what is unchanged.
func (s *Summary) PayBeyond(before *Summary) Summary {
	taken := slices.Clone(before.Premiums)
	for i := range taken {
		taken[i].Seconds = -taken[i].Seconds
	}
	return OfPay(attendance.Period{
		Totals:        s.Minus(before.Totals),
		WorkedRounded: s.WorkedRounded - before.WorkedRounded,
		Premiums:      slices.DeleteFunc(addPremiums(s.Premiums, taken), func(a attendance.Amount) bool { return a.Seconds == 0 }),
		AbsenceTotals: attendance.SubtractAbsences(s.AbsenceTotals, before.AbsenceTotals),
		OvertimeRates: attendance.SubtractOvertime(s.OvertimeRates, before.OvertimeRates),
		Shares:        attendance.SubtractShares(s.Shares, before.Shares),
		Banking:       SubtractBanked(s.Banking, before.Banking),
	})
}

// SubtractBanked returns a minus b, in the form of attendance.AddBanked.
func SubtractBanked(a, b []attendance.Banked) []attendance.Banked {
	b = slices.Clone(b)
	for i := range b {
		b[i].Seconds = -b[i].Seconds
		b[i].RoundedSeconds = -b[i].RoundedSeconds
		b[i].TimeOffSeconds = -b[i].TimeOffSeconds
	}
	return attendance.AddBanked(a, b)
}

// Undivided returns banked overtime without its sites and jobs.
func Undivided(list []attendance.Banked) []attendance.Banked {
	list = slices.Clone(list)
	for i := range list {
		list[i].Site = ""
		list[i].Job = ""
	}
	return attendance.AddBanked(nil, list)
}

// IsDivided reports whether any of some hours name a site or a job.
func IsDivided(shares []attendance.Share, banked []attendance.Banked) bool {
	return len(shares) > 0 || slices.ContainsFunc(banked, func(b attendance.Banked) bool { return b.Site != "" || b.Job != "" })
}

// SamePay reports whether payroll gets the same figures from both summaries.
func (s *Summary) SamePay(other *Summary) bool {
	if s.Totals != other.Totals || s.WorkedRounded != other.WorkedRounded {
		return false
	}
	sameLists := slices.Equal(s.Premiums, other.Premiums) && slices.Equal(s.AbsenceTotals, other.AbsenceTotals) &&
		slices.Equal(s.OvertimeRates, other.OvertimeRates) && slices.Equal(s.Shares, other.Shares) && slices.Equal(s.Banking, other.Banking)
	if sameLists {
		return true
	}
	// The lists may differ only in their order, or in entries that are zero.
	d := s.PayBeyond(other)
	return len(d.Premiums)+len(d.AbsenceTotals)+len(d.OvertimeRates)+len(d.Shares)+len(d.Banking) == 0
}

// PaysMore reports whether any paid figure is higher than before. Wages are unknown, so a fall in another does not offset it.
func (s *Summary) PaysMore(before *Summary) bool {
	d := s.PayBeyond(before)
	var weightedOvertime float64
	for _, rate := range d.OvertimeRates {
		weightedOvertime += rate.Multiplier * float64(rate.RoundedSeconds)
	}
	for _, b := range d.Banking {
		weightedOvertime += b.Multiplier * float64(b.RoundedSeconds)
	}
	return max(d.WorkedRounded, d.Overtime(), d.TimeOffEarned(), d.Holiday, d.HolidayWorked, d.Standby) > 0 || weightedOvertime > 0 ||
		slices.ContainsFunc(d.Premiums, func(a attendance.Amount) bool { return a.Seconds > 0 }) ||
		slices.ContainsFunc(d.AbsenceTotals, func(a attendance.AbsenceTotal) bool { return a.Seconds > 0 })
}

// Overtime returns the daily and the weekly overtime that is paid, after rounding.
func (s *Summary) Overtime() int64 { return s.OvertimeDailyRounded + s.OvertimeWeeklyRounded }

// Regular returns the rounded work that is no overtime.
func (s *Summary) Regular() int64 { return s.WorkedRounded - s.Overtime() - s.BankedRounded }

// PaidShares returns the rounded work that is paid, by site, job and rate. The hours that Shares does not divide have neither a site
// nor a job.
func (s *Summary) PaidShares() []attendance.Share {
	all := []attendance.Share{{RoundedSeconds: s.Regular()}, {Overtime: true, RoundedSeconds: s.Overtime()}}
	for _, r := range s.OvertimeRates {
		all = append(all, attendance.Share{Overtime: true, Multiplier: r.Multiplier, RoundedSeconds: r.RoundedSeconds})
		all[1].RoundedSeconds -= r.RoundedSeconds
	}
	for _, share := range s.Shares {
		share.Seconds = 0
		all = append(all, share, attendance.Share{Overtime: share.Overtime, Multiplier: share.Multiplier, RoundedSeconds: -share.RoundedSeconds})
	}
	return attendance.AddShares(nil, all)
}

// TimeOffEarned returns the time off that the banked overtime gives.
func (s *Summary) TimeOffEarned() (seconds int64) {
	for _, b := range s.Banking {
		seconds += b.TimeOffSeconds
	}
	return seconds
}

// TimeOffTaken returns the time off that comes out of banked overtime. If that kind of absence is unpaid, it costs no hours.
func (s *Summary) TimeOffTaken() (seconds int64) {
	for _, a := range s.AbsenceTotals {
		if a.Kind == attendance.BankedOvertime {
			seconds += a.Seconds + a.WorkedSeconds
		}
	}
	return seconds
}

// Breaks returns the punched and the automatic breaks.
func (s *Summary) Breaks() int64 { return s.Break + s.AutomaticBreak }

// PaidAbsence returns the paid time off of all kinds, without holidays.
func (s *Summary) PaidAbsence() (seconds int64) {
	for _, a := range s.AbsenceTotals {
		seconds += a.Seconds
	}
	return seconds
}
