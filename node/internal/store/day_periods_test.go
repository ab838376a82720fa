package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/day/payperiod"
)

func TestReopeningAPeriodQueuesItsDatesInTheSameTransaction(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.office().change.Company
		date, _ := workday()
		week := payperiod.Period{Name: "week", From: date, To: date + 6}
		queued := func() int {
			return s.count(`SELECT count(*) FROM pending WHERE company_id = $1 AND employee_id = '' AND from_date <= $2 AND to_date >= $3`,
				company, week.From.Time(), week.To.Time())
		}
		s.exec(`DELETE FROM pending WHERE company_id = $1`, company)

		week.Closed = true
		if _, err := s.SetPeriod(s.ctx, foldHome, company, week); err != nil {
			t.Fatal(err)
		}
		if n := queued(); n != 0 {
			t.Fatalf("a closing queued %d refolds, want none", n)
		}
		week.Closed = false
		if _, err := s.SetPeriod(s.ctx, foldHome, company, week); err != nil {
			t.Fatal(err)
		}
		if n := queued(); n != 1 {
			t.Errorf("the reopening queued %d refolds of the period, want 1", n)
		}
	})
}
