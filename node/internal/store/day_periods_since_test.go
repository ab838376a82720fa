package store

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// The periods have gaps and any length, some are open, and some are named after another month.
func TestTheLaterPeriodsGiveTheSameRunsAsAll(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		first := attendance.DateOf(time.Date(2024, time.January, 1, 0, 0, 0, 0, time.UTC))
		for seed := range uint64(4) {
			dice := rand.New(rand.NewPCG(seed, 0))
			company := s.company(string(foldHome))
			months := dice.Perm(30)
			last := first
			for i := range 14 {
				from := last + 1 + pickOne[attendance.Date](dice, 0, 0, 3, 70)
				last = from + pickOne[attendance.Date](dice, 0, 6, 30, 90)
				s.exec(`INSERT INTO periods (crdb_region, company_id, period, from_date, to_date, state, changed_at, changed_by, document)
					VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, now(), 'mia', '{}')`, string(foldHome), company,
					pickOne(dice, fmt.Sprint("run ", i), first.Time().AddDate(0, months[i], 0).Format("2006-01")),
					from.Time(), last.Time(), pickOne(dice, periodClosed, periodClosed, periodOpen))
			}
			all, err := s.Periods(s.ctx, foldHome, company)
			s.must(err)
			for date := first; date < last+40; date += 9 {
				later, err := s.DB.PeriodsSince(s.ctx, foldHome, company, date-31)
				s.must(err)
				describe := func(periods []payperiod.Period) string {
					calendar := payroll.Calendar{Stored: periods, Today: last}
					run := calendar.On(date)
					return fmt.Sprint(run, calendar.Skipped(run), timesheet.PaidFrom(date-31, date, periods))
				}
				if got, want := describe(later), describe(all); got != want {
					t.Errorf("seed %d, %s: got %s, want %s", seed, date, got, want)
				}
			}
		}
	})
}

func TestAdjustmentsAreFoundWithAndWithoutTheirColumn(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		const from, to attendance.Date = 20_000, 20_030
		for i, bookedOn := range []attendance.Date{from - 1, from, to, to + 1} {
			a := fold.Adjustment{Employee: "anna", WorkDate: from - 900, BookedOn: bookedOn}
			for j, column := range []*time.Time{nil, new(bookedOn.Time())} { // release 0.6 writes NULL
				s.exec(`INSERT INTO adjustments (crdb_region, company_id, period, employee_id, work_date, seq, document, made_at, booked_on)
					VALUES ($1::text::crdb_internal_region, $2, '', 'anna', $3, $4, $5, now(), $6)`,
					string(foldHome), company, a.WorkDate.Time(), 2*i+j, a.Document(), column)
			}
		}
		list, err := s.adjustments(foldHome, company, from, to)
		s.must(err)
		var got []int64
		for i := range list {
			got = append(got, list[i].Seq)
		}
		if want := []int64{2, 3, 4, 5}; !slices.Equal(got, want) {
			t.Errorf("got the adjustments %v, want %v", got, want)
		}
	})
}
