package seal

import (
	"errors"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAStatementIsRecomputedWithItsOwnZoneTable(t *testing.T) {
	in := time.Date(2026, 12, 14, 16, 0, 0, 0, time.UTC)
	date := attendance.DateOf(in)
	s := &Statement{
		FoldVersion: 5, ZoneVersion: "2025c", Rules: Rules{Settings: []attendance.Settings{attendance.DefaultSettings("America/Vancouver")}},
		Plan: Plan{Shifts: []Shift{{Date: date, Shift: &attendance.Shift{Start: 8 * 60, End: 16 * 60}}}},
	}
	timeline := attendance.Timeline{From: date, To: date, Shifts: []attendance.DatedShift{attendance.DatedShift(s.Plan.Shifts[0])}}
	timeline.Punches = []attendance.Punch{{ID: attendance.ID(punch.IDAt(in)), Kind: punch.In, At: in}}
	s.Punches = []Punch{{Punch: timeline.Punches[0]}}
	e := new(LogEntry)
	e.Statement = s
	e.From = date
	e.To = date
	e.SealedAt = (date + 20).Time()
	days := attendance.Fold(timeline, must(must(s.Rules.compile()).WithZones(zone.Of("2025c").Load)), e.SealedAt)
	s.Days = DaysOf(days)
	s.Totals = hoursOf(days)

	if err := e.recompute(); err != nil {
		t.Errorf("with the table 2025c: %v", err)
	}
	s.ZoneVersion = "2025a"
	if err := e.recompute(); !errors.Is(err, ErrNotRecomputed) {
		t.Errorf("with an unknown table: got %v, want %v", err, ErrNotRecomputed)
	}
}
