package payroll

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
)

// adjustedHours is the part of the worked hours that comes from adjustments. Package summary names the amounts of days.
const adjustedHours = "adjusted_hours"

var bankAmounts = []string{summary.BankedHours, summary.TimeOffEarned, payable.BankPaidOut}

// amountOrder is the order of columns. The parts of an amount follow it.
var amountOrder = []string{
	summary.RegularHours, summary.OvertimeHours, summary.WorkedHours, summary.AbsenceHours, summary.AbsenceDays, summary.UnpaidHours, summary.PremiumHours,
	adjustedHours, summary.UnroundedHours, summary.BreakHours, summary.PlannedHours,
}

// onlyInParts are the amounts that have no total.
var onlyInParts = []string{summary.AbsenceDays, summary.UnpaidHours, summary.PremiumHours}

// laterAmounts come last in a row, so that the columns of earlier releases keep their places.
var laterAmounts = []string{summary.HolidayHours, summary.HolidayWorked}

// hours is what a run pays one person, with the figures that stand beside that in an export. It keeps no more of her list, because
// the spool encodes it for everybody.
type hours struct {
	Lines payable.Lines
	attendance.Period
	Adjusted  int64 // the part of WorkedRounded that comes from adjustments
	OverForty int64 // only if a layout asks for it
}

// amounts returns every amount by its field name, in multiples of 1/summary.Unit. Whatever is payable comes from the lines.
func (h *hours) amounts() map[string]int64 {
	sum := summary.OfPay(h.Period)
	all := sum.Amounts()
	maps.DeleteFunc(all, func(field string, _ int64) bool { return payable.Is(field) || payable.IsTotal(field) })
	for i := range h.Lines {
		h.Lines[i].AddTo(all)
	}
	all[adjustedHours] = h.Adjusted
	if h.OverForty != 0 {
		all[hoursOver40] = h.OverForty
	}
	return all
}

func isAmount(field string) bool {
	group, part, divided := strings.Cut(field, ":")
	switch {
	case isPayout(field), field == summary.StandbyHours, field == hoursOver40, slices.Contains(bankAmounts, field):
		return true
	case !divided:
		return slices.Contains(laterAmounts, group) || (slices.Contains(amountOrder, group) && !slices.Contains(onlyInParts, group))
	case group == summary.OvertimeHours:
		multiplier, _ := strconv.ParseFloat(part, 64)
		// The multiplier must be written as summary.OvertimeAt writes it, because a field with "1.50" would never match an amount.
		return field == summary.OtherOvertime || (multiplier > 0 && field == summary.OvertimeAt(multiplier))
	default:
		return part != "" && (group == summary.AbsenceHours || slices.Contains(onlyInParts, group))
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
		// If OtherOvertime is the only part, it is left out because it would repeat the total.
		if !slices.Equal(parts, []string{summary.OtherOvertime}) {
			fields = append(fields, parts...)
		}
	}
	return fields
}

// Amounts lists the amounts that can arise under a company's rules and kinds of absence.
func Amounts(rules *attendance.RuleSet, absenceKinds []string) []string {
	s := amountSet{summary.OtherOvertime: true}
	include := func(tiers []attendance.OvertimeTier, premiums []attendance.Premium) {
		for _, t := range tiers {
			s[summary.OvertimeAt(t.Multiplier)] = true
		}
		for _, p := range premiums {
			s[summary.PremiumHours+":"+p.Name] = true
		}
	}
	for _, settings := range rules.Settings {
		timeOff := cmp.Or(settings.TimeOff, &attendance.TimeOffPay{})
		for _, kind := range slices.Concat(timeOff.Unpaid, standardKinds, absenceKinds) {
			if timeOff.IsUnpaid(kind) {
				s[summary.UnpaidHours+":"+kind] = true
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
		s[summary.AbsenceHours+":"+kind] = true
		s[summary.AbsenceDays+":"+kind] = true
	}
	amounts := slices.Concat(s.columns(), laterAmounts, []string{summary.StandbyHours, hoursOver40})
	if bank.Exists(rules.Settings) {
		amounts = append(amounts, bankAmounts...)
	}
	return amounts
}
