package tally

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
)

var (
	noon  = time.Date(2027, time.June, 16, 12, 0, 0, 0, time.UTC)
	today = attendance.DateOf(noon)
)

// counted returns a snapshot whose baseline has ten people without a day.
func counted() *Snapshot {
	s := &Snapshot{Date: today, NextSeq: 7, Roster: "1"}
	s.Baseline = s.Rebase(board.Counts{NotFolded: 10}, noon)
	return s
}

// fold writes a first day of anna on each date, as a node with the clock now does.
func (s *Snapshot) fold(now time.Time, employment attendance.Employment, dates ...attendance.Date) {
	sheet := fold.Sheet{Rows: make([]fold.Row, 1)}
	sheet.Rows[0].Employee = "anna"
	sheet.Rows[0].Rostered = true
	sheet.Rows[0].Employment = employment
	var days []fold.NewDay
	for _, date := range dates {
		days = append(days, fold.NewDay{Employee: "anna", Date: date, Status: attendance.Working})
	}
	t := Resume(s.Tally, s.NextSeq)
	s.NextSeq += int64(len(days))
	if t.AddFold(&sheet, days, now) && t.Document(s.NextSeq) != "" {
		s.Tally = t.Document(s.NextSeq)
	}
}

func TestCountsAreCurrentOrStale(t *testing.T) {
	var always attendance.Employment
	var future []attendance.Date
	for date := today; date <= today+maxDates; date++ {
		future = append(future, date)
	}
	for name, tt := range map[string]struct {
		write   func(*Snapshot)
		current bool
	}{
		"a fold":                {func(s *Snapshot) { s.fold(noon, always, today) }, true},
		"a fold after midnight": {func(s *Snapshot) { s.fold(noon.AddDate(0, 0, 1), always, today) }, true},
		"a fold by a node whose clock is days ahead, and then by another": {func(s *Snapshot) {
			s.fold(noon.AddDate(0, 0, 5), always, today)
			s.fold(noon, always, today+1)
		}, false},
		"a change without a tally, and then a fold": {func(s *Snapshot) {
			s.NextSeq++
			s.fold(noon, always, today)
		}, false},
		"a punch before the employment": {func(s *Snapshot) { s.fold(noon, attendance.Employment{From: (today + 2).Time()}, today) }, false},
		"a punch after the employment":  {func(s *Snapshot) { s.fold(noon, attendance.Employment{To: (today - 1).Time()}, today) }, false},
		"too many dates":                {func(s *Snapshot) { s.fold(noon, always, future...) }, false},
		"a newer release's baseline":    {func(s *Snapshot) { s.Baseline = `{"more":1,` + s.Baseline[1:] }, false},
	} {
		s := counted()
		tt.write(s)
		got, current := s.Counts()
		if current != tt.current || (current && (got.NotFolded != 9 || got.ByStatus[attendance.Working] != 1)) {
			t.Errorf("after %s, the counts are %+v and current is %t; want %t, and if current 9 unfolded and 1 working", name, got, current, tt.current)
		}
	}
}
