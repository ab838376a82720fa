package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

func newCompanysSettings() attendance.Settings {
	s := attendance.DefaultSettings("Europe/Berlin")
	s.RatesByCalendar = true
	return s
}

func TestTheFirstSettingsChangeNoOldDay(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company(string(foldHome)))
		company := r.change.Company
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.In, at("16:00")) // an out, if punches alternate
		s.rebuild(company, date, date)
		r.change.Today = date + 30
		mine := newCompanysSettings()
		mine.EffectiveFrom, mine.Pairing = r.change.Today+1, attendance.Alternating
		if o, err := r.db.SaveSettings(s.ctx, r.change, []attendance.Settings{mine}); err != nil || o[0].Err != nil {
			t.Fatalf("settings from tomorrow: %+v, %v", o, err)
		}
		if p := s.rebuild(company, date, date); p.Days != 0 {
			t.Errorf("settings from tomorrow have changed %d old days, want none", p.Days)
		}
		rules, _, err := s.CompanyRules(s.ctx, string(foldHome), company, board.Look{Fresh: true})
		if err != nil || rules.On(date) != newCompanysSettings() || rules.On(mine.EffectiveFrom) != mine {
			t.Errorf("readers have %+v, %v; want the defaults before the new version", rules.Settings, err)
		}
	})
}
