// Package rezone finds the imported punches that a newer time zone table has left at the wrong instant. It does no I/O.
//
// The id of an imported punch holds the local time that its file showed (see terminal.Event). A punch is misplaced if an
// older table turns that local time into the stored instant, and the current table does not. Other punches never match,
// because their ids hold a time in UTC.
package rezone

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Move is a misplaced punch.
type Move struct {
	attendance.Punch
	To    time.Time // the file's local time by the current table
	Table string    // the release with which it was imported
}

// Correction returns the correction that moves the punch.
func (m *Move) Correction() attendance.Correction {
	return attendance.Correction{
		ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, Target: m.ID, At: m.To, WorkDate: attendance.DateOf(m.To),
		Decision: attendance.Accepted, Reason: "imported with the outdated time zone table " + m.Table,
	}
}

// Find returns the misplaced punches whose local times lie on the dates of a timeline, in order. It leaves out those that a
// correction has removed or has given another time, and so also those that have been moved already.
func Find(t attendance.Timeline, rules *attendance.Rules, now time.Time) ([]Move, error) {
	days := attendance.Fold(t, rules, now)
	tables := zone.Known()
	var moves []Move
	for _, p := range t.Punches {
		shown := punch.ID(p.ID).Time().UTC()
		date := attendance.DateOf(shown)
		if date < t.From || date > t.To {
			continue
		}
		name := days[date-t.From].Zone
		current, err := zone.Current().Load(name)
		if err != nil {
			return nil, err
		}
		if shows(p.At.In(current), shown) {
			continue
		}
		used := slices.IndexFunc(tables, func(table *zone.Table) bool {
			old, err := table.Load(name)
			return err == nil && shows(p.At.In(old), shown)
		})
		if used >= 0 && !isCorrected(&p, t.Corrections) {
			to := time.Date(shown.Year(), shown.Month(), shown.Day(), shown.Hour(), shown.Minute(), shown.Second(), p.At.Nanosecond(), current)
			moves = append(moves, Move{Punch: p, To: to, Table: tables[used].Version})
		}
	}
	slices.SortFunc(moves, func(a, b Move) int { return a.At.Compare(b.At) })
	return moves, nil
}

// shows reports whether a local clock shows the same as a clock in UTC. An old table that equals UTC proves nothing,
// because every live punch would match it.
func shows(local, utc time.Time) bool {
	_, offset := local.Zone()
	return offset != 0 && local.Unix()+int64(offset) == utc.Unix()
}

func isCorrected(p *attendance.Punch, corrections []attendance.Correction) bool {
	return slices.ContainsFunc(corrections, func(c attendance.Correction) bool {
		stated := c.Target == p.ID && (c.Op == attendance.OpRetime || c.Op == attendance.OpVoid)
		shifted := c.Op == attendance.OpShift && c.Source == p.Source && !p.At.Before(c.From) && p.At.Before(c.Until)
		return (stated || shifted) && applies(&c, corrections)
	})
}

// applies reports whether a correction is accepted, and is not cancelled by a later one that applies itself.
func applies(c *attendance.Correction, all []attendance.Correction) bool {
	return c.Decision == attendance.Accepted && !slices.ContainsFunc(all, func(void attendance.Correction) bool {
		return void.Op == attendance.OpVoid && void.Target == c.ID && void.MadeAt.After(c.MadeAt) && applies(&void, all)
	})
}
