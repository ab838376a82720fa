package settings

import (
	"reflect"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// Draft is a change that is not stored yet. Each entry replaces the stored one with the same key.
type Draft struct {
	Settings  []attendance.Settings
	Schedules []attendance.Schedule
	Holidays  []roster.Holiday
}

// EditFrom returns the versions of the settings that must be stored so that an edit applies from a date on. These are a
// version for that date and all later versions, which would otherwise undo the edit. Versions that the edit does not change
// are left out. versions must be ordered by date.
func EditFrom(versions []attendance.Settings, from attendance.Date, edit func(*attendance.Settings)) (changed []attendance.Settings) {
	for i, s := range versions {
		if i+1 < len(versions) && versions[i+1].EffectiveFrom <= from {
			continue
		}
		edit(&s)
		if !reflect.DeepEqual(s, versions[i]) {
			s.EffectiveFrom = max(s.EffectiveFrom, from)
			changed = append(changed, s)
		}
	}
	return changed
}

type key struct {
	name string
	date attendance.Date
}

// overlay returns the stored entries without the removed and replaced ones, followed by those that are put.
func overlay[T any](stored, put, removed []T, keyOf func(T) key) []T {
	gone := make(map[key]bool)
	for _, entry := range slices.Concat(put, removed) {
		gone[keyOf(entry)] = true
	}
	return append(slices.DeleteFunc(slices.Clone(stored), func(entry T) bool { return gone[keyOf(entry)] }), put...)
}

// Rules compiles stored rules with the draft applied.
func (d *Draft) Rules(set *attendance.RuleSet) (*attendance.Rules, error) {
	return attendance.NewRules(d.Set(set))
}

// Set returns stored rules with the draft applied.
func (d *Draft) Set(set *attendance.RuleSet) attendance.RuleSet {
	var put, removed []attendance.Holiday
	for _, h := range d.Holidays {
		if h.Remove {
			removed = append(removed, h.Holiday)
		} else {
			put = append(put, h.Holiday)
		}
	}
	settings := set.Settings
	for i := range d.Settings {
		whole := []attendance.Settings{WithWorkplace(d.Settings[i], settings)}
		settings = overlay(settings, whole, nil, func(s attendance.Settings) key { return key{"", s.EffectiveFrom} })
	}
	return attendance.RuleSet{
		Settings:  settings,
		Upgrades:  set.Upgrades,
		Schedules: overlay(set.Schedules, d.Schedules, nil, func(s attendance.Schedule) key { return key{s.Name, s.EffectiveFrom} }),
		Holidays:  overlay(set.Holidays, put, removed, func(h attendance.Holiday) key { return key{h.Calendar, h.Date} }),
	}
}
