package payroll

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/timesheet"
)

// An amount is a numeric field of an export. Some amounts are broken down into parts, whose names follow a colon, as in
// "overtime_hours:1.5" and "absence_days:sick".
const (
	regularHours   = "regular_hours"
	overtimeHours  = "overtime_hours"
	workedHours    = "worked_hours"
	absenceHours   = "absence_hours"
	absenceDays    = "absence_days"
	unpaidHours    = "unpaid_hours"
	premiumHours   = "premium_hours"
	adjustedHours  = "adjusted_hours"
	unroundedHours = "unrounded_hours"
	breakHours     = "break_hours"
	plannedHours   = "planned_hours"
	holidayHours   = "holiday_hours"
	holidayWorked  = "holiday_worked_hours"
	standbyHours   = "standby_hours"

	// otherOvertime arises under rules that have no multiplier.
	otherOvertime = overtimeHours + ":other"
)

// amountOrder is the order of columns. The parts of an amount follow it.
var amountOrder = []string{
	regularHours, overtimeHours, workedHours, absenceHours, absenceDays, unpaidHours, premiumHours,
	adjustedHours, unroundedHours, breakHours, plannedHours,
}

// onlyInParts are the amounts that have no total.
var onlyInParts = []string{absenceDays, unpaidHours, premiumHours}

// laterAmounts come last in a row, so that the columns of earlier releases keep their places.
var laterAmounts = []string{holidayHours, holidayWorked}

// unit is one hour in seconds. Numbers of days are multiplied by it too, so that all amounts can be added as integers.
const unit = 3600

// hours is a day, an adjustment, or a sum of them.
type hours struct {
	attendance.Period
	Adjusted  int64            // the part of WorkedRounded that comes from adjustments
	Payouts   map[string]int64 // by amount; only the total of a person has them
	OverForty int64            `json:",omitzero"` // likewise, and only if a layout asks for it
}

func hoursOfDay(d *attendance.Day) hours { return hours{Period: attendance.Sum([]attendance.Day{*d})} }

func hoursOfAdjustment(a *timesheet.Adjustment) hours {
	return hours{Adjusted: a.WorkedRounded, Period: attendance.Period{
		Totals: a.Totals.Upgraded(a.Day.Inputs.FoldVersion), WorkedRounded: a.WorkedRounded,
		Premiums: a.Premiums, AbsenceTotals: a.AbsenceTotals, OvertimeRates: a.OvertimeRates, Shares: a.Shares,
	}}
}

func (h *hours) add(other hours) {
	h.Adjust(other.Totals, other.WorkedRounded, other.Premiums)
	h.AbsenceTotals = attendance.AddAbsences(h.AbsenceTotals, other.AbsenceTotals)
	h.OvertimeRates = attendance.AddOvertime(h.OvertimeRates, other.OvertimeRates)
	h.Shares = attendance.AddShares(h.Shares, other.Shares)
	h.Adjusted += other.Adjusted
}

func (h *hours) overtime() int64 { return h.OvertimeDailyRounded + h.OvertimeWeeklyRounded }

// amounts returns every amount by its field name, in multiples of 1/unit.
func (h *hours) amounts() map[string]int64 {
	all := map[string]int64{
		regularHours: h.WorkedRounded - h.overtime(), overtimeHours: h.overtime(), otherOvertime: h.overtime(), workedHours: h.WorkedRounded,
		adjustedHours: h.Adjusted, unroundedHours: h.Worked, breakHours: h.Break + h.AutomaticBreak, plannedHours: h.Target,
		holidayHours: h.Holiday, holidayWorked: h.HolidayWorked, standbyHours: h.Standby,
	}
	for _, r := range h.OvertimeRates {
		all[tierField(r.Multiplier)] = r.RoundedSeconds
		all[otherOvertime] -= r.RoundedSeconds
	}
	for _, a := range h.AbsenceTotals {
		all[absenceHours] += a.Seconds
		all[absenceHours+":"+a.Kind] = a.Seconds
		all[absenceDays+":"+a.Kind] = int64(a.Days * unit)
		all[unpaidHours+":"+a.Kind] = a.UnpaidSeconds
	}
	for _, p := range h.Premiums {
		all[premiumHours+":"+p.Premium] = p.Seconds
	}
	if h.OverForty != 0 {
		all[hoursOver40] = h.OverForty
	}
	maps.Copy(all, h.Payouts)
	return all
}

func tierField(multiplier float64) string {
	return overtimeHours + ":" + strconv.FormatFloat(multiplier, 'f', -1, 64)
}

func isAmount(field string) bool {
	group, part, divided := strings.Cut(field, ":")
	switch {
	case isPayout(field), field == standbyHours, field == hoursOver40:
		return true
	case !divided:
		return slices.Contains(laterAmounts, group) || (slices.Contains(amountOrder, group) && !slices.Contains(onlyInParts, group))
	case group == overtimeHours:
		multiplier, _ := strconv.ParseFloat(part, 64)
		// The multiplier must be written as tierField writes it, because a field with "1.50" would never match an amount.
		return field == otherOvertime || (multiplier > 0 && field == tierField(multiplier))
	default:
		return part != "" && (group == absenceHours || slices.Contains(onlyInParts, group))
	}
}

type amountSet map[string]bool

func (s amountSet) include(h *hours) {
	for field, n := range h.amounts() {
		if n != 0 {
			s[field] = true
		}
	}
}

// columns returns the standard amounts, each followed by its parts in the set.
func (s amountSet) columns() (fields []string) {
	for _, group := range amountOrder {
		if isAmount(group) {
			fields = append(fields, group)
		}
		parts := slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(field string) bool { return !strings.HasPrefix(field, group+":") })
		// If otherOvertime is the only part, it is left out because it would repeat the total.
		if !slices.Equal(parts, []string{otherOvertime}) {
			fields = append(fields, parts...)
		}
	}
	return fields
}

// Amounts lists the amounts that can arise under a company's rules and kinds of absence.
func Amounts(rules *attendance.RuleSet, absenceKinds []string) []string {
	s := amountSet{otherOvertime: true}
	include := func(tiers []attendance.OvertimeTier, premiums []attendance.Premium) {
		for _, t := range tiers {
			s[tierField(t.Multiplier)] = true
		}
		for _, p := range premiums {
			s[premiumHours+":"+p.Name] = true
		}
	}
	for _, settings := range rules.Settings {
		timeOff := cmp.Or(settings.TimeOff, &attendance.TimeOffPay{})
		for _, kind := range slices.Concat(timeOff.Unpaid, standardKinds, absenceKinds) {
			if timeOff.IsUnpaid(kind) {
				s[unpaidHours+":"+kind] = true
			}
		}
		all := []*attendance.PayRules{settings.Pay}
		for _, site := range cmp.Or(settings.Workplace, &attendance.Workplace{}).Sites {
			all = append(all, site.Pay)
		}
		for _, pay := range all {
			if pay != nil {
				include(pay.OvertimeTiers, pay.Premiums)
			}
		}
	}
	for _, schedule := range rules.Schedules {
		include(schedule.OvertimeTiers, schedule.Premiums)
	}
	for _, kind := range slices.Concat(standardKinds, absenceKinds) {
		s[absenceHours+":"+kind] = true
		s[absenceDays+":"+kind] = true
	}
	return slices.Concat(s.columns(), laterAmounts, []string{standbyHours, hoursOver40})
}
