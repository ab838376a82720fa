package store

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// office returns a company in which anna has a shift on each date, from 08:00 to 17:00 in Berlin.
func (s *testStore) office() *rosterOf {
	s.tb.Helper()
	r := s.rosterOf(s.company(string(foldHome)))
	first := mustDate(s.tb, "2020-01-06")
	outcomes, err := r.db.SaveSchedules(s.ctx, r.change, []attendance.Schedule{{
		Name: "office", EffectiveFrom: first, CycleStart: first,
		Cycle: []*attendance.Shift{{Start: 8 * 60, End: 17 * 60}},
	}})
	if err != nil {
		s.tb.Fatal(outcomes, err)
	}
	r.imports("employees", "employee,name,team\nanna,Anna,paint\n", 1, 0, 0, 0)
	r.imports("assignments", "employee,schedule,from\nanna,office,2020-01-06\n", 1, 0, 0, 0)
	return r
}

func TestARetiredSourceHoldsNoAbsenceBack(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.office().change.Company
		date, at := workday()
		date -= 28 // long enough ago for a source to be forgotten
		last := at("01:00").AddDate(0, 0, -28)
		for _, c := range []struct {
			board.Contact
			date attendance.Date
			want attendance.Status
		}{
			{board.Contact{Source: "old", LastContact: last}, date - 1, attendance.Absent},
			{board.Contact{Source: "old", LastContact: last}, date, attendance.Absent}, // no source is expected, so the clock decides
			{board.Contact{Source: "new", LastContact: time.Now()}, date, attendance.Absent},
			{board.Contact{Source: "old", ReportedAt: last, Waiting: 1, Oldest: last}, date, attendance.NotKnownYet},
		} {
			c.Company = company
			if _, err := s.SaveContacts(s.ctx, string(foldHome), []board.Contact{c.Contact}); err != nil {
				t.Fatal(err)
			}
			s.rebuild(company, c.date, c.date)
			if day, _ := s.storedDay(company, "anna", c.date); day.Status != c.want {
				t.Errorf("after %+v, %s is %s, want %s", c.Contact, c.date, day.Status, c.want)
			}
		}
	})
}
