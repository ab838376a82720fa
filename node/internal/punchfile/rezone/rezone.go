// Package rezone finds the imported punches that a newer time zone table has left at the wrong instant, and makes the corrections
// that move or confirm them. It does no I/O.
//
// The id of an imported punch holds the local time that its file showed (see terminal.Event). A punch is misplaced if an
// older table turns that local time into the stored instant, and the current table does not. Other punches never match,
// because their ids hold a time in UTC.
//
// A search has three stages, each more exact and more expensive than the one before. OutdatedOffsets tells from the tables alone
// whether a company can have such punches. A Sieve picks the people who seem to have some, without reading their days. Find folds
// the days of those people, and has the last word.
package rezone

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// ConfirmedTime is the source of the note which says that its target, a punch, has the right time. A note changes no hours. Being
// a correction, it is shown with its day, and is moved, exported and erased together with the punch.
const ConfirmedTime = "confirmed-time"

// Step is some people and work dates whose punches are checked in one transaction.
type Step struct {
	Employees []string
	From, To  attendance.Date
}

// Spans returns what a store must load for Find. The dates on both sides tell which day a punch near midnight belongs to.
func (s Step) Spans() []fold.Span {
	spans := make([]fold.Span, len(s.Employees))
	for i, employee := range s.Employees {
		spans[i] = fold.Span{Employee: employee, From: s.From - 1, To: s.To + 1}
	}
	return spans
}

// Misplaced is a punch that was imported with an outdated table.
type Misplaced struct {
	attendance.Punch
	Employee string
	Date     attendance.Date // the work date
	To       time.Time       // the file's local time by the current table
	Table    string          // the release with which it was imported
}

// Find returns the misplaced punches of a step in the order of their times, from a sheet that was loaded for its Spans. It leaves
// out those that a correction has removed, has confirmed or has given another time.
func (s Step) Find(sheet *fold.Sheet, now time.Time) (found []Misplaced, err error) {
	if len(sheet.Rows) == 0 {
		return nil, nil
	}
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return nil, err
	}
	for i := range sheet.Rows {
		t := &sheet.Rows[i].Timeline
		own, err := s.findIn(t, attendance.Fold(*t, rules, now))
		if err != nil {
			return nil, err
		}
		found = append(found, own...)
	}
	slices.SortStableFunc(found, func(a, b Misplaced) int { return a.At.Compare(b.At) })
	return found, nil
}

func (s Step) findIn(t *attendance.Timeline, days []attendance.Day) (found []Misplaced, err error) {
	// Both ends of a night shift must be moved with the same pay run, so a punch has the date of the day that counts it.
	dates := make(map[attendance.ID]attendance.Date)
	for i := range slices.Backward(days) {
		for _, stamp := range payroll.Stamps(&days[i]) {
			dates[stamp.ID] = days[i].Date
		}
	}
	for i := range t.Punches {
		p := &t.Punches[i]
		shown := fileTime(p)
		date, counted := dates[p.ID]
		if !counted {
			date = attendance.DateOf(shown)
		}
		if date < max(s.From, t.From) || date > min(s.To, t.To) {
			continue
		}
		name := days[date-t.From].Zone
		table := outdatedTable(p, name)
		if table == "" || isDecided(p, t.Corrections) {
			continue
		}
		current, err := zone.Load(name)
		if err != nil {
			return nil, err
		}
		to := time.Date(shown.Year(), shown.Month(), shown.Day(), shown.Hour(), shown.Minute(), shown.Second(), p.At.Nanosecond(), current)
		found = append(found, Misplaced{Punch: *p, Employee: t.Employee, Date: date, To: to, Table: table})
	}
	return found, nil
}

func isDecided(p *attendance.Punch, corrections []attendance.Correction) bool {
	return slices.ContainsFunc(corrections, func(c attendance.Correction) bool {
		return ((c.Target == p.ID && decidesTarget(&c)) || shifts(&c, p)) && applies(&c, corrections)
	})
}

// decidesTarget reports whether a correction settles the time of the punch that it names.
func decidesTarget(c *attendance.Correction) bool {
	return c.Op == attendance.OpRetime || c.Op == attendance.OpVoid || (c.Op == attendance.OpNote && c.Source == ConfirmedTime)
}

func shifts(c *attendance.Correction, p *attendance.Punch) bool {
	return c.Op == attendance.OpShift && sitesource.From(p.Source, c.Source) && !p.At.Before(c.From) && p.At.Before(c.Until)
}

// applies reports whether a correction is accepted, and is not cancelled by a later one that applies itself.
func applies(c *attendance.Correction, all []attendance.Correction) bool {
	return c.Decision == attendance.Accepted && !slices.ContainsFunc(all, func(void attendance.Correction) bool {
		return void.Op == attendance.OpVoid && void.Target == c.ID && void.MadeAt.After(c.MadeAt) && applies(&void, all)
	})
}

// Move returns the correction that gives the punch its file's local time.
func (m *Misplaced) Move(now time.Time) attendance.Correction {
	c := m.correction(now)
	c.Op = attendance.OpRetime
	c.At = m.To.UTC()
	c.Reason = "imported with the outdated time zone table " + m.Table
	return c
}

// Confirmation returns the note which says that the punch is right, because its clock followed the outdated table too.
func (m *Misplaced) Confirmation(now time.Time) attendance.Correction {
	c := m.correction(now)
	c.Op = attendance.OpNote
	c.Source = ConfirmedTime
	c.Reason = "the clock followed the outdated time zone table " + m.Table
	return c
}

// correction returns what a move and a confirmation share. The id is derived from the punch, because a change is decided without
// randomness, and from the time, because a punch can be decided again after a void.
func (m *Misplaced) correction(now time.Time) attendance.Correction {
	const timeBytes = 6
	id := attendance.ID(punch.IDAt(now))
	sum := sha256.Sum256(binary.BigEndian.AppendUint64([]byte(m.Employee+" "+m.ID.String()), uint64(now.UnixMicro())))
	copy(id[timeBytes:], sum[:])
	id[6] = 0x70 | id[6]&0x0f // version 7
	id[8] = 0x80 | id[8]&0x3f // the variant of RFC 9562
	return attendance.Correction{ID: id, Target: m.ID, WorkDate: m.Date, Decision: attendance.Accepted, MadeAt: now}
}
