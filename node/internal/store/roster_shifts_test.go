package store

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestClosingWaitsForANightShiftOfTheRota(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, want := s.company("us-east"), time.Date(2026, 4, 1, 9, 30, 0, 0, time.UTC)
		s.exec(`INSERT INTO shifts (crdb_region, company_id, employee_id, date, document, changed_at) VALUES
			('us-east', $1, 'anna', '2026-03-31', '{"start":"23:00","end":"09:30"}', now()), ('us-east', $1, 'ben', '2026-03-31', 'null', now())`, company)
		last := attendance.DateOf(want) - 1
		u, err := s.unsettled("us-east", company, last, last)
		if got := u.End(last, attendance.DefaultSettings("UTC"), time.UTC); err != nil || !got.Equal(want) {
			t.Errorf("March ends at %s, %v; want %s", got, err, want)
		}
	})
}
