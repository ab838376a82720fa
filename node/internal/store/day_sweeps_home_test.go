package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// Nothing is pending here, so only the first sweep finds the people, and only the index their due days.
func TestSmallCompaniesShareFoldsAndABadOneFailsAlone(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it folds a thousand days")
		s = mustOwnDatabase(t, s)
		var list []Company
		var ids []string
		for i := range 121 {
			ids = append(ids, fmt.Sprint("shop", i))
			list = append(list, Company{ID: ids[i], Name: "x", HomeRegion: string(foldHome), TimeZone: []string{"Asia/Tokyo", "America/Lima"}[i%2]})
		}
		if _, err := s.CreateCompanies(s.ctx, anOperator, list); err != nil {
			t.Fatal(err)
		}
		s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, active_from, changed_at)
			SELECT crdb_region, company_id, 'anna', '', '2026-01-01', now() FROM homes`)
		s.exec(`INSERT INTO schedules (crdb_region, company_id, schedule, effective_from, document, changed_at, changed_by)
			SELECT crdb_region, company_id, 'bad', '2026-01-01', '{"unknown":1}', now(), '' FROM homes WHERE company_id = 'shop7'`)
		f := s.folder(ids...)
		await(t, "the others have days", func() bool { return s.count(`SELECT count(DISTINCT company_id) FROM days`) == 120 })
		if n := s.count(`SELECT count(DISTINCT folded_at) FROM days`); n > 30 {
			t.Errorf("120 companies took %d transactions", n)
		}
		due := time.Now().Truncate(time.Second)
		s.exec(`UPDATE days SET fold_again_at = $1`, due)
		await(t, "due days are folded", func() bool { return s.count(`SELECT count(*) FROM days WHERE fold_again_at = $1`, due) == 0 })
		_ = f.Close(context.Background())
		if day, _ := s.storedDay("shop1", "anna", dateOf(time.Now())-2); day.Zone != "America/Lima" {
			t.Errorf("a company in Lima has a day in %s", day.Zone)
		}

		s.exec(`UPDATE days SET fold_again_at = '2026-01-01'`)
		s.awaitPolls()
		seen := []fold.Due{{}}
		for at := attendance.MinDate.Time(); !at.IsZero(); {
			page, last, err := s.DB.DueAtHome(s.ctx, foldHome, at, seen[len(seen)-1], time.Now(), 100)
			if seen, at = slices.Concat(seen, page), last; err != nil {
				t.Fatal(err)
			}
		}
		if want := s.count(`SELECT count(*) FROM days`); len(seen)-1 != want {
			t.Errorf("pages of days that are due at one instant have %d of %d", len(seen)-1, want)
		}
	})
}

// No sweep runs here. The filter leaves the page empty, so only the counts show that days are missing.
func TestAnOpenedBoardIsFoldedFirst(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		a := newTripsAPI(s)
		s.rosterOf(a.values["company"]).imports("employees", "employee,name\nben,Ben\n", 1, 0, 0, 0)
		body, _ := a.serve(a.request("owner", "GET /v1/days?status=off&fresh=1", ""))
		if !strings.Contains(body, `"not_folded":0`) || !strings.Contains(body, `"employee":"ben"`) {
			t.Errorf("the board lacks Ben's day off: %s", body)
		}
	})
}

// A preview begins at the first day, so an old read of it would make a preview just after an import say that nothing changes.
func TestTheFirstDayIncludesTheLatestWrite(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		for daysAgo := 1; daysAgo <= 3; daysAgo++ {
			at := time.Now().UTC().AddDate(0, 0, -daysAgo)
			s.record(company, "anna", punch.In, at)
			first, found, err := s.FirstDay(s.ctx, foldHome, company)
			if err != nil || !found || first != attendance.DateOf(at) {
				t.Fatalf("the first day is %v (found: %t, error: %v), want %v", first, found, err, attendance.DateOf(at))
			}
		}
	})
}
