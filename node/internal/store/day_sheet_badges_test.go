package store

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// sweptStore counts the sweeps that begin. It takes every company for a large one, so each sweep first asks for the roster.
type sweptStore struct {
	fold.Store
	sweeps *atomic.Int64
}

func (sweptStore) SmallCompanies(context.Context, region.Name, []fold.Work, bool) (map[string][]string, error) {
	return map[string][]string{}, nil
}

func (s sweptStore) Employees(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error) {
	list, err := s.Store.Employees(ctx, home, company, after, limit)
	if err == nil {
		s.sweeps.Add(1)
	}
	return list, err
}

// TestBadgesCountForTheirHolders imports badges after their punches: user 7 of two terminals, and a card that changes its
// holder at noon. No holder is in the roster of employees.
func TestBadgesCountForTheirHolders(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r := s.rosterOf(s.company(string(foldHome)))
		company := r.change.Company
		date := attendance.DateOf(time.Now().UTC()) - 2
		at := func(hour int) time.Time { return date.Time().Add(time.Duration(hour) * time.Hour) }
		tap := func(id string, in, out int) {
			s.record(company, id, punch.In, at(in))
			s.record(company, id, punch.Out, at(out))
		}
		const one, two, card = "@@CJ9H194460043@7", "@@T2@7", "04A1B2C3"
		tap(one, 8, 9)
		tap(two, 8, 10)
		tap(card, 10, 11)
		tap(card, 12, 16)
		member := region.Member{Node: "n", Region: foldHome, State: region.Ready}
		cfg := fold.DefaultConfig("n", foldHome)
		cfg.RecentEvery, cfg.PollEvery, cfg.Share = 200*time.Millisecond, 100*time.Millisecond, 1
		var sweeps atomic.Int64
		f, err := fold.New(cfg, fold.Deps{
			Store: sweptStore{onlyCompany{s.DB, []string{company}}, &sweeps}, Present: Present{s.DB},
			View:  func() *region.View { return region.NewView("n", []region.Member{member}) },
			Homes: func() []region.Name { return []region.Name{foldHome} }, Level: func() uint8 { return 0 }, Busy: func(region.Name) float64 { return 0 },
			Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(), Clock: time.Now,
		})
		if err != nil {
			t.Fatal(err)
		}
		f.Start()
		t.Cleanup(func() { _ = f.Close(context.Background()) })
		has := func(employee string, punches int) func() bool {
			return func() bool {
				return s.count(`SELECT count(*) FROM days WHERE company_id = $1 AND employee_id = $2 AND work_date = $3 AND punches = $4`,
					company, employee, date.Time(), punches) == 1
			}
		}
		for id, n := range map[string]int{one: 2, two: 2, card: 4} {
			await(t, "punches without a holder are days of "+id, has(id, n))
		}

		noon := at(12).Format(time.RFC3339)
		r.imports("badges", strings.Join([]string{"badge,employee,from,to", one + ",anna,,", two + ",ben,,", card + ",anna,," + noon,
			card + ",ben," + noon + ",", ""}, "\n"), 4, 0, 0, 0)
		for id, n := range map[string]int{"anna": 4, "ben": 4, one: 0, two: 0, card: 0} {
			await(t, "the punches count for their holders: "+id, has(id, n))
		}
		pending := `SELECT count(*) FROM pending WHERE company_id = $1`
		await(t, "nothing is pending", func() bool { return s.count(pending, company) == 0 })
		for employee, hours := range map[string]int64{"anna": 2, "ben": 6} {
			if day, _ := s.storedDay(company, employee, date); day.Totals.Worked != hours*3600 {
				t.Errorf("%s has worked %d s, want %d hours", employee, day.Totals.Worked, hours)
			}
		}
		changes, before := s.checkChanges(company), sweeps.Load()
		for begun := range int64(3) { // two whole ones
			await(t, "another sweep begins", func() bool { return sweeps.Load() > before+begun })
		}
		if n := s.checkChanges(company); n != changes {
			t.Errorf("the sweep has repaired %d days although nothing has changed", n-changes)
		}

		// A line for a new holder counts before the line of the former one has its end.
		r.answering("badge_overlap=keep").imports("badges", "badge,employee,from\n"+two+",carl,"+at(9).Format(time.RFC3339)+"\n", 1, 0, 0, 0)
		for id, n := range map[string]int{"ben": 3, "carl": 1} {
			await(t, "both holders are folded: "+id, has(id, n))
		}
		await(t, "nothing is pending", func() bool { return s.count(pending, company) == 0 })
		if p := s.rebuild(company, date-1, date+1); p.Days != 0 {
			t.Errorf("a rebuild has written %d days, want none: all are right", p.Days)
		}
	})
}
