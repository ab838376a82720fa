package summary

import (
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
)

// An amount is a numeric column of the payroll export. Some amounts are broken down into parts, whose names follow a colon, as in
// "overtime_hours:1.5" and "absence_days:sick".
const (
	RegularHours   = "regular_hours"
	OvertimeHours  = "overtime_hours"
	WorkedHours    = "worked_hours"
	AbsenceHours   = "absence_hours"
	AbsenceDays    = "absence_days"
	UnpaidHours    = "unpaid_hours"
	PremiumHours   = "premium_hours"
	UnroundedHours = "unrounded_hours"
	BreakHours     = "break_hours"
	PlannedHours   = "planned_hours"
	HolidayHours   = "holiday_hours"
	HolidayWorked  = "holiday_worked_hours"
	StandbyHours   = "standby_hours"
	BankedHours    = "banked_hours"
	// TimeOffEarned is BankedHours times their ratio.
	TimeOffEarned = "time_off_earned_hours"

	// OtherOvertime arises under rules that have no multiplier.
	OtherOvertime = OvertimeHours + ":other"
)

// Unit is one hour in seconds. Numbers of days are multiplied by it too, so that all amounts can be added as integers.
const Unit = 3600

// Amounts returns every amount by its name, in multiples of 1/Unit.
func (s *Summary) Amounts() map[string]int64 {
	all := map[string]int64{
		RegularHours: s.Regular(), OvertimeHours: s.Overtime(), OtherOvertime: s.Overtime(), WorkedHours: s.WorkedRounded,
		UnroundedHours: s.Worked, BreakHours: s.Breaks(), PlannedHours: s.Target,
		HolidayHours: s.Holiday, HolidayWorked: s.HolidayWorked, StandbyHours: s.Standby,
	}
	if len(s.Banking) > 0 {
		all[BankedHours] = s.BankedRounded
		all[TimeOffEarned] = s.TimeOffEarned()
	}
	for _, r := range s.OvertimeRates {
		all[OvertimeAt(r.Multiplier)] = r.RoundedSeconds
		all[OtherOvertime] -= r.RoundedSeconds
	}
	for _, a := range s.AbsenceTotals {
		all[AbsenceHours] += a.Seconds
		all[AbsenceHours+":"+a.Kind] = a.Seconds
		all[AbsenceDays+":"+a.Kind] = int64(a.Days * Unit)
		all[UnpaidHours+":"+a.Kind] = a.UnpaidSeconds
	}
	for _, p := range s.Premiums {
		all[PremiumHours+":"+p.Premium] = p.Seconds
	}
	return all
}

// AmountOfShare returns the name of the amount that pays some work.
func AmountOfShare(s attendance.Share) string {
	switch {
	case !s.Overtime:
		return RegularHours
	case s.Multiplier == 0:
		return OtherOvertime
	default:
		return OvertimeAt(s.Multiplier)
	}
}

// AmountsOfBanked is like Amounts for banked overtime at one site and in one job.
func AmountsOfBanked(b attendance.Banked) map[string]int64 {
	return map[string]int64{WorkedHours: b.RoundedSeconds, UnroundedHours: b.Seconds, BankedHours: b.RoundedSeconds, TimeOffEarned: b.TimeOffSeconds}
}

// OvertimeAt returns the name of the overtime at a multiplier.
func OvertimeAt(multiplier float64) string {
	return OvertimeHours + ":" + strconv.FormatFloat(multiplier, 'f', -1, 64)
}
