package correction

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Days are the days in UTC from First to Last.
type Days struct{ First, Last attendance.Date }

func (d Days) has(t time.Time) bool { return d.meets(dayOf(t)) }

func (d Days) meets(other Days) bool { return d.First <= other.Last && other.First <= d.Last }

// widened adds a day at each end, because a punch's time lies within a day of the time in its id.
func (d Days) widened() Days { return Days{d.First - 1, d.Last + 1} }

func dayOf(t time.Time) Days {
	day := attendance.DateOf(t.UTC())
	return Days{day, day}
}

// IDs are the ids from First to Last, in the order of their bytes.
type IDs struct{ First, Last attendance.ID }

// IDs returns the ids whose times lie on the days. An id begins with its time, so they are one range.
func (d Days) IDs() IDs {
	const timeShift = 16 // the time is the first 48 of 64 bits
	ids := IDs{Last: attendance.ID(bytes.Repeat([]byte{0xff}, len(attendance.ID{})))}
	first := max(d.First.Time().UnixMilli(), 0)
	end := max((d.Last + 1).Time().UnixMilli(), 1)
	binary.BigEndian.PutUint64(ids.First[:], uint64(first)<<timeShift)
	binary.BigEndian.PutUint64(ids.Last[:], uint64(end)<<timeShift-1)
	return ids
}

// Search finds the corrections of one employee that can affect a window of days, without reading the employee's whole
// history. A correction's work date is only what its author has stated, so it bounds nothing but a note. The store therefore
// begins with these corrections, and passes them to Add:
//
//   - those whose work date, whose time At or whose target's id lies in the window;
//   - all shifts of a source's clock, which are rare, and which add up where they overlap.
//
// These can lead further: a retime fetches a punch from any day, a shift fetches many, and a void from any date can cancel
// a correction, or cancel another void. Next says what must be read to follow those links, until nothing is left. The search
// follows requested, refused and cancelled corrections too, because an explanation lists them.
//
// The result must give the same days as all corrections would, even for absurd ones. Otherwise a day's digest would
// depend on which dates were folded together.
type Search struct {
	window Days
	found  []attendance.Correction
	seen   map[attendance.ID]bool
	// followed is how many of found have had their links followed.
	followed int
	// shifts are those that have not been seen to matter yet.
	shifts []attendance.Correction
	// covered are the days for whose ids all corrections that target them have been asked for.
	covered []Days
}

// Links are the corrections of the employee that a Search still needs.
type Links struct {
	Targets []IDs           // those whose target is among these
	IDs     []attendance.ID // those with these ids
}

// NewSearch begins a search. The window must hold the times and the ids of all punches that a fold reads for its dates.
func NewSearch(window Days) *Search {
	return &Search{window: window, seen: make(map[attendance.ID]bool), covered: []Days{window}}
}

// Add takes a correction that the store has read. It ignores a correction that it knows already.
func (s *Search) Add(c *attendance.Correction) {
	if s.seen[c.ID] {
		return
	}
	s.seen[c.ID] = true
	if c.Op == attendance.OpShift {
		s.shifts = append(s.shifts, *c)
		return
	}
	s.found = append(s.found, *c)
}

// Found returns the corrections that matter, as far as the last call of Next knew them.
func (s *Search) Found() []attendance.Correction { return slices.Clip(s.found[:s.followed]) }

// Next returns what must be read because of the corrections that were added since its last call.
func (s *Search) Next() (links Links) {
	s.coverShifted(&links)
	for s.takeShifts(); s.followed < len(s.found); s.takeShifts() {
		for ; s.followed < len(s.found); s.followed++ {
			s.follow(&s.found[s.followed], &links)
		}
	}
	return links
}

func (s *Search) follow(c *attendance.Correction, links *Links) {
	made := dayOf(punch.ID(c.ID).Time())
	switch {
	case c.Op == attendance.OpAdd:
		// Callers choose the ids, and an added punch is dropped if a punch with its id has been read. That depends on whether
		// any correction targets that day.
		s.cover(made, links)
		s.cover(dayOf(c.At), links)
	case c.Op == attendance.OpRetime && s.window.has(c.At):
		// The target may be an added punch, and other corrections may void it or move it away again.
		s.cover(dayOf(punch.ID(c.Target).Time()), links)
		if !s.seen[c.Target] {
			links.IDs = append(links.IDs, c.Target)
		}
	}
	if !s.covers(made) {
		links.Targets = append(links.Targets, IDs{c.ID, c.ID})
	}
}

func (s *Search) covers(days Days) bool {
	return slices.ContainsFunc(s.covered, func(c Days) bool { return c.First <= days.First && days.Last <= c.Last })
}

func (s *Search) cover(days Days, links *Links) {
	if days.First <= days.Last && !s.covers(days) {
		s.covered = append(s.covered, days)
		links.Targets = append(links.Targets, days.IDs())
	}
}

// takeShifts keeps the shifts that touch a covered day.
func (s *Search) takeShifts() {
	s.shifts = slices.DeleteFunc(s.shifts, func(c attendance.Correction) bool {
		entry := Entry{Correction: c}
		first, last := entry.Dates()
		matters := slices.ContainsFunc(s.covered, Days{first, last}.widened().meets)
		if matters {
			s.found = append(s.found, c)
		}
		return matters
	})
}

// coverShifted covers the days from which shifts can move a punch into the window. Shifts whose spans overlap are taken as
// one group, which moves a punch by anything between the sum of its backward shifts and the sum of its forward ones.
func (s *Search) coverShifted(links *Links) {
	const secondsPerDay = 24 * 60 * 60
	slices.SortFunc(s.shifts, func(a, b attendance.Correction) int { return a.From.Compare(b.From) })
	for rest := s.shifts; len(rest) > 0; {
		from := rest[0].From
		until := from
		var back, forward int64
		for ; len(rest) > 0 && !rest[0].From.After(until); rest = rest[1:] {
			if c := &rest[0]; c.Decision == attendance.Accepted {
				until = slices.MaxFunc([]time.Time{until, c.Until}, time.Time.Compare)
				back += max(-c.BySeconds, 0)
				forward += max(c.BySeconds, 0)
			}
		}
		// No punch lies outside MinDate and MaxDate, and a larger move could overflow a date.
		farthest := int64(attendance.MaxDate - attendance.MinDate)
		recorded := Days{
			First: max(dayOf(from).First, s.window.First-attendance.Date(min(forward/secondsPerDay, farthest))),
			Last:  min(dayOf(until).Last, s.window.Last+attendance.Date(min(back/secondsPerDay, farthest))),
		}
		if recorded.First <= recorded.Last {
			s.cover(recorded.widened(), links)
		}
	}
}
