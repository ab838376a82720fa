package board

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

// Complete works out how far the dates that end at end are complete at the time now. A source may be silent for
// silentAfter before it counts as outstanding, because terminals report only every few minutes. Phones are not sources,
// so for a company without terminals the dates are complete as soon as they are over.
func Complete(sources []Source, end, now time.Time, silentAfter time.Duration) Completeness {
	var c Completeness
	need := times.Earlier(now.Add(-silentAfter), end)
	if end.Before(now) { // an ended date needs a report from after its end
		need = end
	}
	lacking := false
	for _, s := range sources {
		if !s.Expected(now) {
			continue
		}
		until := times.Earlier(s.CompleteUntil(), end)
		if c.Until.IsZero() || until.Before(c.Until) {
			c.Until = until
		}
		// No report will come for a restore or a move, so these are outstanding however recent they are. That holds for
		// earlier dates too, because their corrections and imports may have been lost, or not folded yet.
		artificial := s.Name == RestoreSource || s.Name == MoveSource
		lacking = lacking || artificial
		if s.CompleteUntil().Before(need) || artificial {
			c.Outstanding = append(c.Outstanding, s)
		} else if c.Apart.IsZero() || until.Before(c.Apart) {
			c.Apart = until
		}
	}
	if !slices.ContainsFunc(sources, func(s Source) bool { return s.Expected(now) }) {
		c.Until = times.Earlier(now.Truncate(time.Minute), end) // whole minutes, so that a response keeps its ETag meanwhile
		c.Apart = c.Until
	}
	c.Complete = !lacking && !c.Until.IsZero() && !c.Until.Before(end)
	slices.SortFunc(c.Outstanding, func(a, b Source) int {
		return cmp.Or(a.CompleteUntil().Compare(b.CompleteUntil()), cmp.Compare(a.Name, b.Name))
	})
	return c
}

// EndOf returns when a date is over for a company, which is at the day boundary of the next date. Shifts can move an
// individual employee's boundary by some hours. EndOf ignores that, because such a day itself says whether it is over.
func EndOf(d attendance.Date, s attendance.Settings, loc *time.Location) time.Time {
	next := (d + 1).Time()
	return time.Date(next.Year(), next.Month(), next.Day(), 0, int(s.DayBoundary), 0, 0, loc)
}

// Today returns the work date of a company at now.
func Today(now time.Time, s attendance.Settings, loc *time.Location) attendance.Date {
	local := now.In(loc)
	d := attendance.DateOf(local)
	if local.Hour()*60+local.Minute() < int(s.DayBoundary) {
		d--
	}
	return d
}
