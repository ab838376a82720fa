package change

import (
	"cmp"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
)

// followRates gives rates by the calendar to an older company when it gets its first rate for rest days or holidays. Its upgrade has
// left the setting off, because no rate depended on it then.
func (d *decision) followRates(c Change) {
	switch c := c.(type) {
	case Settings, Schedules, SchedulesFile, Rules:
	case SettingsFile:
		if slices.ContainsFunc(slices.Collect(maps.Values(c.Texts)), statesRates) {
			return
		}
	case Company:
		if c.Rules.RatesByCalendar != nil {
			return
		}
	default:
		return
	}
	stored := d.stored.ruleSet()
	// A company that has ever had the setting, as a new one has by default, lacks it only by choice.
	hasIt := func(s attendance.Settings) bool { return s.RatesByCalendar }
	if hasIt(d.stored.Upgrades.Defaults("")) || slices.ContainsFunc(stored.Settings, hasIt) || settings.RatesKindsOfDay(&stored, d.today) {
		return
	}

	first := attendance.MaxDate + 1
	for date := range d.next.Settings {
		version := attendance.RuleSet{Settings: []attendance.Settings{d.next.Settings[date]}}
		if !same(d.stored.Settings[date], d.next.Settings[date]) && settings.RatesKindsOfDay(&version, date) {
			first = min(first, date)
		}
	}
	for key := range d.next.Schedules {
		version := attendance.RuleSet{Schedules: []attendance.Schedule{d.next.Schedules[key]}}
		if !same(d.stored.Schedules[key], d.next.Schedules[key]) && settings.RatesKindsOfDay(&version, key.Date) {
			first = min(first, key.Date)
		}
	}
	if first <= attendance.MaxDate {
		d.rateByCalendar(first)
	}
}

// rateByCalendar turns on rates by the calendar from a date on, and reports whether they were off.
func (d *decision) rateByCalendar(from attendance.Date) bool {
	versions := inOrder(d.next.Settings, cmp.Compare)
	if len(versions) == 0 {
		versions = d.stored.versions()
	}
	edited := settings.EditFrom(versions, from, func(s *attendance.Settings) { s.RatesByCalendar = true })
	for i := range edited {
		d.next.Settings[edited[i].EffectiveFrom] = edited[i]
	}
	return len(edited) > 0
}
