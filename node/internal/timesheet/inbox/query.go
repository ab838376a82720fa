package inbox

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
)

const (
	// MaxDates is the longest range that is searched, which covers a year.
	MaxDates = 372
	// recentDates are searched even if they are closed, because an approval can still be paid as an adjustment.
	recentDates = 62
	// leastUnflagged is a minute, because pages show nothing shorter.
	leastUnflagged = 60
)

// Query asks for a page of stored days that may have undecided time, in the order of dates and ids. For a closed day that has
// changed, the store returns the day of its latest adjustment.
type Query struct {
	board.Scope
	From, To attendance.Date
	// UnflaggedFrom is the date from which days with too few minutes for a flag are wanted too, or zero. Closed runs have thousands
	// of such days that nobody means to pay.
	UnflaggedFrom attendance.Date
	After         fold.DayKey
	Limit         int
}

// Stored is a day that a Query has found.
type Stored struct {
	fold.DayKey
	Name, Team          string
	Unapproved, Waiting int64
}

// Lists reports whether the inbox has a day with so much unapproved and waiting time.
func (q *Query) Lists(date attendance.Date, unapproved, waiting int64) bool {
	wantsUnflagged := q.UnflaggedFrom != 0 && date >= q.UnflaggedFrom
	return waiting > 0 || (wantsUnflagged && unapproved >= leastUnflagged)
}

// DefaultFrom returns where the inbox begins: with the recent dates, or with the open runs if those reach further back.
func DefaultFrom(to, firstOpen attendance.Date) attendance.Date {
	return max(min(firstOpen, to-recentDates+1), to-MaxDates+1, attendance.MinDate)
}
