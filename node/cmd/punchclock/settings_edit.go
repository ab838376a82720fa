package main

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/store"
)

// settingsEdit is the rosterfile.Store of a command that edits only a part of the settings. It uses nothing of the imported
// versions but their dates. Under the company's lock it applies edit to the settings that are in effect on each date, so
// that a concurrent change made since the command read the settings is not lost.
type settingsEdit struct {
	*store.DB
	edit func(*attendance.Settings)
}

// Apply implements rosterfile.Store.
func (e settingsEdit) Apply(ctx context.Context, r *change.Request, c change.Change) (*change.Plan, error) {
	file, isSettings := c.(change.SettingsFile)
	if !isSettings {
		return e.DB.Apply(ctx, r, c)
	}
	return e.DB.Apply(ctx, r, change.Rules(func(stored *attendance.RuleSet) (d settings.Draft, _ error) {
		company := board.Company{Settings: stored.Settings}
		for i := range file.Settings {
			from := file.Settings[i].EffectiveFrom
			s := company.On(from)
			s.EffectiveFrom = from
			e.edit(&s)
			d.Settings = append(d.Settings, s)
		}
		return d, nil
	}))
}
