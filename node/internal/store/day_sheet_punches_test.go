package store

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// TestAFoldLooksUpDaysWithPunchesAlone holds what a fold costs the database: a look-up for each employee and day.
func TestAFoldLooksUpDaysWithPunchesAlone(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, quiet := s.company("eu-west"), s.company("eu-west")
		item := s.item(company, "eu-west", "anna")
		wantCode(t, s.Writer("eu-west").Write(s.ctx, []punch.Item{item})[0], "")
		today := dateOf(item.Punch.ID.Day())
		l := &sheetLoader{db: s.DB, home: "eu-west", load: loadAll(func(string) string { return "" })}
		for _, c := range []string{company, quiet} {
			l.work = append(l.work, fold.Work{Company: c, Spans: slices.Repeat([]fold.Span{{Employee: "bert", From: today - 3, To: today + 1}}, 9)})
		}
		l.prepare()
		tx, err := s.admin.Begin(s.ctx)
		if err != nil {
			t.Fatal(err)
		}
		defer tx.Rollback(s.ctx) //nolint:errcheck // nothing was written
		if err := l.readRoster(s.ctx, tx); err != nil {
			t.Fatal(err)
		}
		for c, want := range map[string][]attendance.Date{company: {today}, quiet: nil} {
			if got := slices.Sorted(maps.Keys(l.daysOf(l.rows[employeeKey{c, "bert"}]))); !slices.Equal(got, want) {
				t.Errorf("the days %v are looked up, want %v", got, want)
			}
		}
	})
}

// A spare card can return to the same person hundreds of times. If its entries were read again for each return, one fold
// would take minutes, and hold the locks of all companies in its transaction for that long.
func TestAFoldReadsEachEntryOfAReturningBadgeOnce(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		const entries = 5
		company := s.company("eu-west")
		today := attendance.DateOf(time.Now().UTC())
		for d := today - entries; d < today; d++ {
			s.must(errorOf(s.admin.Exec(s.ctx, `INSERT INTO badges (crdb_region, company_id, badge, valid_from, employee_id, changed_at)
				VALUES ('eu-west', $1, 'spare', $2, 'anna', now())`, company, d.Time())))
		}
		l := &sheetLoader{db: s.DB, home: "eu-west", load: loadAll(func(string) string { return "" })}
		l.work = []fold.Work{{Company: company, Spans: []fold.Span{{Employee: "anna", From: today, To: today}}}}
		l.prepare()
		tx, err := s.admin.Begin(s.ctx)
		s.must(err)
		defer tx.Rollback(s.ctx) //nolint:errcheck // nothing was written
		s.must(l.readRoster(s.ctx, tx))

		anna := employeeKey{company, "anna"}
		if got := len(l.held[anna]); got != entries {
			t.Errorf("%d entries were read, want %d", got, entries)
		}
		if got, want := l.idsOn(anna, today-entries, today), []string{"anna", "spare"}; !slices.Equal(got, want) {
			t.Errorf("punches are looked up for %v, want %v", got, want)
		}
	})
}

func TestARangeReadsThePunchesThatLookupsRead(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("eu-west")
		work := fold.Work{Company: company}
		for _, employee := range []string{"mia", "Zoe", "unlisted", "zed", "anna"} { // in the order of no collation
			item := s.item(company, "eu-west", employee)
			item.Sender.Subject = employee
			if employee == "mia" {
				item.Place = punch.ParsePlace("near")
			}
			wantCode(t, s.Writer("eu-west").Write(s.ctx, []punch.Item{item})[0], "")
			if employee != "mia" {
				s.exec(`INSERT INTO punch_places (crdb_region, company_id, employee_id, day, punch_id, place, made_at)
					SELECT crdb_region, company_id, employee_id, day, punch_id, 'near', now() FROM punches WHERE company_id = $1 AND employee_id = $2`, company, employee)
			}
			if today := dateOf(item.ID.Day()); employee != "unlisted" {
				work.Spans = append(work.Spans, fold.Span{Employee: employee, From: today, To: today})
			}
		}
		for _, neighbours := range []bool{false, true} {
			sheet, err := Present{s.DB}.LookWithPending(s.ctx, "eu-west", work, neighbours)
			s.must(err)
			for _, row := range sheet.Rows {
				if len(row.Punches) != 1 || row.Punches[0].Place == (punch.Place{}) {
					t.Errorf("neighbours=%t: %s has %+v, want one punch with its place", neighbours, row.Employee, row.Punches)
				}
			}
		}
	})
}
