package tally

import (
	"encoding/json/v2"
	"maps"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// baseline is what must be added to a tally to give the counts. It holds only for one run and one version of the roster.
type baseline struct {
	Since  int64                       `json:"since"`
	Roster string                      `json:"roster"`
	Dates  map[attendance.Date]numbers `json:"dates"`
}

// Snapshot is what the database holds about the counts of a company on one date, read in one transaction.
type Snapshot struct {
	Date            attendance.Date
	Tally, Baseline string // the stored documents, empty if there are none
	NextSeq         int64
	// Roster is a text that changes with every change of the roster, and never returns to an earlier value.
	Roster string
	// NotEmployed is the number of the date's days that have this status. It is counted for every read, because retention
	// deletes such days without taking a sequence number.
	NotEmployed int
}

// Counts returns the counts of the date. It reports false if they are not stored or are stale.
func (s *Snapshot) Counts() (board.Counts, bool) {
	t := Resume(s.Tally, s.NextSeq)
	base, stored := s.baselineOf(t).Dates[s.Date]
	if !stored || s.Date < t.From {
		return board.Counts{}, false
	}
	sum := numbers{ByStatus: make(map[attendance.Status]int)}
	sum.add(1, base)
	sum.add(1, t.Dates[s.Date])
	if sum.ByStatus[attendance.NotEmployed] != s.NotEmployed {
		return board.Counts{}, false
	}
	return board.Counts(sum), true
}

// Rebase returns the baseline to store, given a count of the date's rows in the same snapshot. It keeps the other dates
// that are still current.
func (s *Snapshot) Rebase(counted board.Counts, now time.Time) string {
	t := Resume(s.Tally, s.NextSeq)
	b := s.baselineOf(t)
	maps.DeleteFunc(b.Dates, func(date attendance.Date, _ numbers) bool { return !Covers(date, now) })
	var base numbers
	base.add(1, numbers(counted))
	base.add(-1, t.Dates[s.Date])
	b.Dates[s.Date] = base
	return encode(b)
}

// baselineOf returns the stored baseline, or one without dates if the stored one belongs to another run or roster.
func (s *Snapshot) baselineOf(t *Tally) baseline {
	var b baseline
	err := json.Unmarshal([]byte(s.Baseline), &b, json.RejectUnknownMembers(true))
	if err != nil || b.Since != t.Since || b.Roster != s.Roster || b.Dates == nil {
		return baseline{Since: t.Since, Roster: s.Roster, Dates: make(map[attendance.Date]numbers)}
	}
	return b
}
