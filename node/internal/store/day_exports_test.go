package store

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/punch"
)

// TestExportsReadEachRowOnce exports more rows than a page holds, before and during a move.
func TestExportsReadEachRowOnce(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company, home := s.company("us-east"), "us-east"
		first := attendance.DateOf(time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC))
		s.exec(`INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version,
				punches, digest, rules, folded_at, document)
			SELECT 'us-east', $1, '2026-03-01'::date + d::int4, 'e-' || e::text, 1, 1, 'present', 1, '2026a', 2, '', '', now(),
				'{"company":"acme","zone":"UTC","status":"present","totals":{"worked_seconds":60},"complete":{}}'
			FROM generate_series(0, 19) AS d, generate_series(1, 60) AS e`, company)
		s.exec(`INSERT INTO timesheets (crdb_region, company_id, next_seq) VALUES ('us-east', $1, 7)`, company)
		items := make([]punch.Item, 0, 300)
		for i := range 300 {
			it := s.item(company, home, fmt.Sprintf("e-%d", i%60))
			it.Punch.ID = punch.IDAt(first.Time().Add(time.Duration(i) * 10 * time.Minute))
			it.Punch.Source = "gate"
			items = append(items, it)
		}
		for i, o := range s.Writer(home).Write(s.ctx, items) {
			if o.Err != nil {
				t.Fatalf("punch %d: %v", i, o.Err)
			}
		}
		export := func(what, format string) (string, *feed.Export) {
			t.Helper()
			q := feed.ExportQuery{Company: company, What: what, Format: format, From: first, To: first + 19}
			at := func(_ context.Context, _ string, read func(string) error) error { return read(home) }
			e, err := feed.Begin(s.ctx, s.DB, at, q, feed.Completeness{Until: "2026-03-20T00:00:00Z"})
			var out bytes.Buffer
			if err == nil {
				err = e.Write(s.ctx, &out, func() error { return nil })
			}
			if err != nil {
				t.Fatalf("%s: %v", what, err)
			}
			return out.String(), e
		}
		check := func(when string) {
			t.Helper()
			days, _ := export("days", "csv")
			if lines := strings.Split(strings.TrimSpace(days), "\r\n"); len(lines) != 1202 || !strings.HasPrefix(lines[1201], "#end,rows=1200,complete_until=2026-03-20T00:00:00Z,") {
				t.Errorf("%s: %d lines of days, the last is %s", when, len(lines), lines[len(lines)-1])
			}
			totals, _ := export("totals", "jsonl")
			if n := strings.Count(totals, `"worked_seconds":1200`); n != 60 || !strings.Contains(totals, `{"end":{"rows":60,`) {
				t.Errorf("%s: %d employees with 20 minutes: %.300s", when, n, totals)
			}
			punches, _ := export("punches", "csv")
			if n := strings.Count(punches, ",gate,"); n != 300 || !strings.Contains(punches, "#end,rows=300,") {
				t.Errorf("%s: %d punches: %.300s", when, n, punches)
			}
		}
		check("at home")
		_, before := export("punches", "csv")
		if _, again := export("punches", "csv"); again.ETag() != before.ETag() {
			t.Error("the same punches have two ETags")
		}
		if _, days := export("days", "csv"); days.ETag() == before.ETag() {
			t.Error("days and punches have one ETag")
		}
		if o := s.Writer(home).Write(s.ctx, []punch.Item{func() punch.Item {
			it := s.item(company, home, "late")
			it.Punch.ID = punch.IDAt(first.Time())
			return it
		}()}); o[0].Err != nil {
			t.Fatal(o[0].Err)
		}
		if _, again := export("punches", "csv"); again.ETag() == before.ETag() {
			t.Error("another punch has not changed the ETag")
		}
		s.exec(`DELETE FROM punches WHERE company_id = $1 AND employee_id = 'late'`, company)
		if _, err := s.Flip(s.ctx, anOperator, company, "eu-west"); err != nil {
			t.Fatal(err)
		}
		home = "eu-west"
		s.exec(`UPDATE days SET crdb_region = 'eu-west' WHERE company_id = $1 AND employee_id < 'e-3'`, company)
		s.exec(`UPDATE punches SET crdb_region = 'eu-west' WHERE company_id = $1 AND employee_id < 'e-3'`, company)
		check("during a move")
	})
}

// TestTheNextDatesPayAdjustments closes a period before its punches are folded, and declares no other one. Anna has
// left, ben works on, and cleo is not in the roster.
func TestTheNextDatesPayAdjustments(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		const home = string(foldHome)
		company := s.company(home)
		date, at := workday()
		s.employee(company, home, "anna", "Anna", "paint")
		s.exec(`UPDATE employees SET active_to = $2 WHERE company_id = $1`, company, at("23:00"))
		s.day(company, home, "ben", date+7, attendance.Present)
		s.day(company, home, "ben", date+8, attendance.Present)
		for _, id := range []string{"anna", "ben", "cleo"} {
			s.record(company, id, punch.In, at("08:00"))
			s.record(company, id, punch.Out, at("08:10"))
		}
		closed := payperiod.Period{Name: "w1", From: date, To: date + 6, Closed: true}
		if _, err := s.SetPeriod(s.ctx, foldHome, company, closed); err != nil {
			t.Fatal(err)
		}
		s.rebuild(company, date, date)
		for team, want := range map[string]int{"": 3, "paint": 1} {
			scope := board.Scope{Company: company, Among: board.Selection{}.Filtered(team, "")}
			span := board.Span{Scope: scope, From: date + 7, To: date + 13, Limit: 9}
			people, _, _, err := s.People(s.ctx, home, span, board.Look{Fresh: true})
			if err != nil || len(people) != want || people[0].Name != "Anna" || len(people[0].Adjustments) != 1 {
				t.Errorf("team %q has %+v, %v; want %d with adjustments", team, people, err, want)
			}
		}
		atHome := func(_ context.Context, _ string, read func(string) error) error { return read(home) }
		const rest = ",0,0,0,0,0,0,0,,1,600,0,0,0,,,,,,,0,0,0,regular_hours="
		for from, want := range map[attendance.Date]string{
			date: "rows=0,", date + 14: "rows=0,",
			date + 7: "anna,0,0,0,,600,600" + rest + "600\r\nben,2,0,0,,7800,7800" + rest + "7800\r\ncleo,0,0,0,,600,600" + rest + "600\r\n",
		} {
			q := feed.ExportQuery{Company: company, What: "totals", Format: "csv", From: from, To: from + 6}
			var out bytes.Buffer
			e, err := feed.Begin(s.ctx, s.DB, atHome, q, feed.Completeness{})
			if err == nil {
				err = e.Write(s.ctx, &out, func() error { return nil })
			}
			if err != nil || !strings.Contains(out.String(), want) {
				t.Errorf("the totals from %s are\n%s%v; want\n%s", from, &out, err, want)
			}
		}
		var last *feed.DayRow
		q := feed.ExportQuery{Company: company, From: date + 7, To: date + 13}
		for _, want := range []string{"anna", "ben", "ben", "ben", "cleo"} {
			page, err := s.ExportDays(s.ctx, home, q, last, true, 1)
			if err != nil || len(page) != 1 || page[0].Employee != want {
				t.Fatalf("the page after %+v is %+v, %v; want %s", last, page, err, want)
			}
			last = &page[0]
		}
	})
}

func TestAnExportSaysThatFoldsArePending(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, _ := workday()
		atHome := func(_ context.Context, _ string, read func(string) error) error { return read(string(foldHome)) }
		export := func(format, want string) (etag string) {
			t.Helper()
			q := feed.ExportQuery{Company: company, What: "totals", Format: format, From: date, To: date + 6}
			var out bytes.Buffer
			e, err := feed.Begin(s.ctx, s.DB, atHome, q, feed.Completeness{})
			if err == nil {
				err = e.Write(s.ctx, &out, func() error { return nil })
			}
			if err != nil || !strings.Contains(out.String(), want) {
				t.Fatalf("the totals are\n%s%v; want %s", &out, err, want)
			}
			return e.ETag()
		}
		s.correct(company, "anna", attendance.Correction{Op: attendance.OpNote, WorkDate: date})
		export("jsonl", `"folds_pending":true`)
		before := export("csv", ",folds_pending=true,")
		s.exec(`DELETE FROM pending WHERE company_id = $1`, company) // a fold that changes no day
		if export("csv", ",folds_pending=false,") == before {
			t.Error("two different last lines have one ETag")
		}
	})
}
