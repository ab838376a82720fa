package rosterfile

import (
	"context"
	"encoding/json/jsontext"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
)

// Settings and schedules go to package change together with their texts, because only a text shows what its author has left out.

func (in Import) importSettings(ctx context.Context, from source) (Result, error) {
	texts := make(map[attendance.Date]jsontext.Value)
	parse := keepingTexts(attendance.ParseSettings, texts, func(s *attendance.Settings) attendance.Date { return s.EffectiveFrom })
	key := func(s *attendance.Settings) []string { return []string{s.EffectiveFrom.String()} }
	file := func(_ context.Context, list []attendance.Settings, _ bool) (change.Change, error) {
		return change.SettingsFile{Settings: list, Texts: texts}, nil
	}
	return importRows(ctx, in, from, parse, key, Job[attendance.Settings]{Change: file})
}

func (in Import) importSchedules(ctx context.Context, from source) (Result, error) {
	texts := make(map[change.DayKey]jsontext.Value)
	parse := keepingTexts(attendance.ParseSchedule, texts, func(s *attendance.Schedule) change.DayKey {
		return change.DayKey{Name: s.Name, Date: s.EffectiveFrom}
	})
	key := func(s *attendance.Schedule) []string { return []string{s.Name + " " + s.EffectiveFrom.String()} }
	file := func(_ context.Context, list []attendance.Schedule, _ bool) (change.Change, error) {
		return change.SchedulesFile{Schedules: list, Texts: texts}, nil
	}
	return importRows(ctx, in, from, parse, key, Job[attendance.Schedule]{Change: file})
}

// keepingTexts returns a parser that also adds the text of each version to texts. A later version with the same key is refused, so the
// first text stays.
func keepingTexts[K comparable, T any](parse func([]byte) (T, error), texts map[K]jsontext.Value, keyOf func(*T) K) func(row) ([]T, error) {
	return one(func(r row) (T, error) {
		version, err := parse(r.text)
		if err == nil && texts[keyOf(&version)] == nil {
			texts[keyOf(&version)] = r.text.Clone()
		}
		return version, err
	})
}
