package store

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestUnsettledFindsSessionsWithoutAnOutAndPendingWork(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		read := func(from, to attendance.Date) board.Unsettled {
			t.Helper()
			u, err := s.unsettled(foldHome, company, from, to)
			if err != nil {
				t.Fatal(err)
			}
			return u
		}
		s.record(company, "anna", punch.In, at("18:30"))
		s.record(company, "ben", punch.In, at("19:00"))
		s.record(company, "ben", punch.Out, at("20:00"))
		s.rebuild(company, date, date)
		if u := read(date-6, date); !u.LatestIn.Equal(at("18:30")) || u.Open || u.FoldsPending {
			t.Errorf("got %+v, want anna's in without an out and nothing else", u)
		}
		s.correct(company, "anna", attendance.Correction{Op: attendance.OpNote, WorkDate: date})
		if !read(date-6, date).FoldsPending || read(date-20, date-14).FoldsPending {
			t.Error("a correction must be pending for its own week, and not for an earlier one")
		}
		today := attendance.DateOf(time.Now().UTC())
		s.record(company, "cleo", punch.In, time.Now().Add(-time.Minute))
		s.rebuild(company, today-1, today+1)
		if u := read(today-1, today+1); !u.Open {
			t.Errorf("got %+v, want cleo's open session", u)
		}
	})
}

// unsettled returns what can still change the days from one date to another.
func (s *testStore) unsettled(home region.Name, company string, from, to attendance.Date) (board.Unsettled, error) {
	open, err := s.OpenPoints(s.ctx, string(home), company, payroll.Run{From: from, To: to}, from, false)
	return open.Unsettled, err
}
