package settings

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// RatesKindsOfDay reports whether any of the rules that apply from a date on has a rate for rest days or holidays. No other rates
// depend on Settings.RatesByCalendar. The settings and the schedules must be in the order of their keys.
func RatesKindsOfDay(set *attendance.RuleSet, from attendance.Date) bool {
	for i := range set.Settings {
		isReplaced := i+1 < len(set.Settings) && set.Settings[i+1].EffectiveFrom <= from
		if !isReplaced && settingsRateKinds(&set.Settings[i]) {
			return true
		}
	}
	for i := range set.Schedules {
		s := &set.Schedules[i]
		isReplaced := i+1 < len(set.Schedules) && set.Schedules[i+1].Name == s.Name && set.Schedules[i+1].EffectiveFrom <= from
		if !isReplaced && rateKinds(s.OvertimeTiers) {
			return true
		}
	}
	return false
}

func settingsRateKinds(s *attendance.Settings) bool {
	if s.Pay != nil && rateKinds(s.Pay.OvertimeTiers) {
		return true
	}
	return s.Workplace != nil && slices.ContainsFunc(s.Workplace.Sites, func(site attendance.Site) bool {
		return site.Pay != nil && rateKinds(site.Pay.OvertimeTiers)
	})
}

func rateKinds(tiers []attendance.OvertimeTier) bool {
	return slices.ContainsFunc(tiers, func(tier attendance.OvertimeTier) bool {
		return tier.Basis == attendance.OnRestDays || tier.Basis == attendance.OnHolidays
	})
}
