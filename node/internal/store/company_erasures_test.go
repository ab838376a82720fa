package store

import (
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// leaver is an employee of a company who has left, with rows in every table that can be about an employee. A colleague has
// the card now.
type leaver struct {
	*testStore
	company, id, name, card string
	date                    attendance.Date
	at                      func(string) time.Time
	first                   punch.Item // that a device may send again
}

func (s *testStore) leaver() *leaver {
	s.tb.Helper()
	l := &leaver{testStore: s, company: s.company(string(foldHome)), id: "anna-7f3", name: "Anna Berg", card: "04A1B2C3"}
	l.date, l.at = workday()
	r := s.rosterOf(l.company)
	end := l.date + 10
	r.imports("employees", fmt.Sprintf("employee;name;active_to;pin\n%s;%s;%s;4711\nben;Ben Ott;;\n", l.id, l.name, end), 2, 0, 0, 0)
	r.imports("badges", fmt.Sprintf("badge,employee,from,to\n%[1]s,%[2]s,,%[3]s\n%[1]s,ben,%[4]s,\n", l.card, l.id, l.date, l.date+1), 2, 0, 0, 0)
	r.imports("absences", fmt.Sprintf("employee;date;kind\n%s;%s;sick\n", l.id, l.date+1), 1, 0, 0, 0)
	r.imports("assignments", fmt.Sprintf("employee;schedule;from\n%s;;%s\n", l.id, l.date), 1, 0, 0, 0)
	l.first, _ = s.record(l.company, l.id, punch.In, l.at("08:00"))
	s.record(l.company, l.id, punch.Out, l.at("12:00"))
	s.record(l.company, l.card, punch.In, l.at("13:00"))
	s.record(l.company, l.card, punch.Out, l.at("17:00"))
	s.record(l.company, l.card, punch.In, l.at("13:00").Add(48*time.Hour)) // by the colleague
	s.record(l.company, l.card, punch.Out, l.at("17:00").Add(48*time.Hour))
	s.rebuild(l.company, l.date-1, l.date+3)
	p := payperiod.Period{Name: "p1", From: l.date, To: l.date + 6, Closed: true, ChangedBy: "boss"}
	if _, err := s.SetPeriod(s.ctx, foldHome, l.company, p); err != nil {
		s.tb.Fatal(err)
	}
	c := attendance.Correction{
		ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, WorkDate: l.date, Target: attendance.ID(l.first.Punch.ID), At: l.at("07:00"),
		Decision: attendance.Requested, Reason: "the gate was closed", Author: l.id,
	}
	if _, _, err := s.AddCorrection(s.ctx, foldHome, l.company, l.id, c); err != nil {
		s.tb.Fatal(err)
	}
	d := correction.Decision{Correction: c.ID, Decision: attendance.Accepted, Author: "boss"}
	if _, _, err := s.DecideCorrection(s.ctx, foldHome, l.company, d); err != nil {
		s.tb.Fatal(err)
	}
	if p := s.rebuild(l.company, l.date, l.date+3); p.Adjustments != 1 {
		s.tb.Fatalf("rebuilt %+v, want an adjustment of the closed day", p)
	}
	s.foldPending(l.company, l.date)
	s.sealAll(string(foldHome), l.company)
	s.queueFold(l.company, l.id, l.date+60)
	s.exec(`INSERT INTO deliveries (crdb_region, company_id, webhook, seq, employee_id, state, changed_at)
		VALUES ('us-east', $1, 'payroll', 1, $2, 'waiting', now())`, l.company, l.id)
	s.exec(`INSERT INTO shifts VALUES ('us-east', $1, $2, $3, 'null', now())`, l.company, l.id, (l.date - 20).Time())
	s.exec(`INSERT INTO leave_requests VALUES ('us-east', $1, $2, gen_random_uuid(), $3, $3, 'declined', '{}', now(), now())`, l.company, l.id, l.date.Time())
	s.exec(`INSERT INTO employee_documents VALUES ('us-east', $1, $2, 'calendar', '{}')`, l.company, l.id)
	s.exec(`INSERT INTO punch_places VALUES ('us-east', $1, $2, $3, gen_random_uuid(), 'near', $4)`, l.company, l.id, l.date.Time(), l.at("09:00"))
	s.exec(`INSERT INTO notices VALUES ('us-east', $1, $2, 'sent', '{}', $3, NULL)`, l.company, l.id, l.at("09:00"))
	return l
}

// totals adds up the days and adjustments of the company.
func (l *leaver) totals() string {
	l.tb.Helper()
	var days, adjusted int
	err := l.admin.QueryRow(l.ctx, `SELECT (SELECT count(*) FROM days WHERE company_id = $1),
		(SELECT sum((document::jsonb->'totals'->>'worked_seconds')::int8) FROM adjustments WHERE company_id = $1)`, l.company).
		Scan(&days, &adjusted)
	if err != nil {
		l.tb.Fatal(err)
	}
	return fmt.Sprintf("%d s on %d days, %d s of adjustments", l.worked(l.company, "%"), days, adjusted)
}

// mentions returns the tables that still hold a word about the employee, and their numbers of such rows.
func (l *leaver) mentions() string {
	l.tb.Helper()
	var found []string
	for _, t := range companyTables {
		if n := l.count(`SELECT count(*) FROM `+t.name+` AS t WHERE company_id = $1 AND (to_jsonb(t)::text LIKE '%'||$2||'%' OR to_jsonb(t)::text LIKE '%'||$3||'%')`,
			l.company, l.id, l.name); n > 0 {
			found = append(found, fmt.Sprintf("%s:%d", t.name, n))
		}
	}
	return strings.Join(found, " ")
}

// exported returns the tables of an export with their numbers of rows.
func (l *leaver) exported(by *DB) map[string]int {
	l.tb.Helper()
	tables := make(map[string]int)
	err := by.ExportEmployee(l.ctx, anOperator, l.company, l.id, func(table string, row jsontext.Value) error {
		if tables[table]++; !row.IsValid() || strings.Contains(string(row), "argon2") {
			l.tb.Errorf("the export of %s has %s", table, row)
		}
		return nil
	})
	if err != nil {
		l.tb.Fatal(err)
	}
	return tables
}

// TestErasureLeavesTotalsAlone erases an employee who has left, and interrupts the erasure. Only totals are left, and they
// do not change, whatever is folded or sent again.
func TestErasureLeavesTotalsAlone(t *testing.T) {
	longtest.Keep(t, "it is the main path of erasure")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		l := s.leaver()
		operator := s.mustOpenWith(testConfig(s.server.URLAs(OperatorRole, s.server.Name, "us-east")), testDeps())
		tables := l.exported(operator)
		for _, table := range companyTables {
			if (tables[table.name] > 0) != (table.erased != notPersonal) && table.name != "erasures" {
				t.Errorf("the export has %d rows of %s", tables[table.name], table.name)
			}
		}
		if tables["punches"] != 4 {
			t.Errorf("the export has %d punches, want 2 under the id and 2 under the card", tables["punches"])
		}
		before := l.totals()
		if _, err := operator.EraseEmployee(s.ctx, anOperator, l.company, l.id, "request", true); err == nil {
			t.Error("an operator may erase")
		}
		for employee, want := range map[string]punch.Code{"ben": punch.Conflict, "annna": punch.NotFound} {
			if _, err := s.EraseEmployee(s.ctx, anOperator, l.company, employee, "request", true); punch.CodeOf(err) != want {
				t.Errorf("erase %s: %v, want %s", employee, err, want)
			}
		}
		l.interruptErasure()
		migrator := s.mustOpenWith(testConfig(s.server.URLAs(MigratorRole, s.server.Name, "us-east")), testDeps())
		done, err := migrator.EraseEmployee(s.ctx, anOperator, l.company, l.id, "request", true)
		if err != nil || done["punches"] != 4 || done["changes"] == 0 {
			t.Fatalf("the interrupted erasure went on with %v, %v", done, err)
		}
		// The tombstone, and the change that tells consumers.
		if got := l.mentions(); got != "changes:1 erasures:1" {
			t.Errorf("these tables still mention the employee: %s", got)
		}
		// A device sends a punch again, and gets a receipt.
		if out := s.Writer(string(foldHome)).Write(s.ctx, []punch.Item{l.first}); out[0].Err != nil {
			t.Fatal(out[0].Err)
		}
		if p := s.rebuild(l.company, l.date-1, l.date+3); p.Days+p.Adjustments != 0 {
			t.Errorf("a rebuild after the erasure wrote %+v", p)
		}
		if after := l.totals(); after != before {
			t.Errorf("the totals are %s, want %s", after, before)
		}
		r, err := s.ApplyRetention(s.ctx, anOperator, l.company, attendance.DateOf(time.Now()), false)
		if err != nil || r.Removed["punches"] != 1 || s.count(`SELECT count(*) FROM punches WHERE company_id = $1`, l.company) != 2 {
			t.Errorf("the next retention removed %v, %v; want the punch that came again, and 2 of the colleague left", r.Removed, err)
		}
		s.checkChanges(l.company)
		l.hireAgain()
	})
}

// interruptErasure stops after the first transaction and after one table.
func (l *leaver) interruptErasure() {
	l.tb.Helper()
	err := l.withCompanyLock(l.ctx, controlLane, l.company, func(ctx context.Context, v *companyView, lock sheetLock) error {
		_, err := l.beginErasure(ctx, v, lock, &erasureRequest{by: anOperator, employee: l.id, reason: "request", confirmOwed: true})
		return err
	})
	if err != nil {
		l.tb.Fatal(err)
	}
	before := l.totals()
	l.rebuild(l.company, l.date-1, l.date+3) // a fold meets days without punches
	if after := l.totals(); after != before {
		l.tb.Errorf("during an erasure the totals have become %s, want %s", after, before)
	}
	list, err := l.tombstones(l.ctx, l.company, false)
	if err != nil || len(list) != 2 || list[1].id != l.id {
		l.tb.Fatalf("tombstones %+v, %v; want one for the card and then one for the id, by which the rest is found", list, err)
	}
	if n, err := l.rename(l.ctx, l.company, "days", &list[1]); err != nil || n == 0 {
		l.tb.Fatalf("%d days renamed: %v", n, err)
	}
}

// TestErasureFoldsLatePunches erases an employee whose punches came a moment before. They are paid.
func TestAnExportDuringAnErasureHasAnotherMarkThanAfterIt(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		l := s.leaver()
		l.interruptErasure()
		q := feed.ExportQuery{Company: l.company, What: "days", From: l.date, To: l.date}
		during, first := s.ExportMark(s.ctx, string(foldHome), q)
		_, erased := s.finishErasures(s.ctx, l.company)
		after, second := s.ExportMark(s.ctx, string(foldHome), q)
		if err := errors.Join(first, erased, second); err != nil || during == after {
			t.Errorf("the marks are %q and %q: %v", during, after, err)
		}
	})
}

func TestErasureFoldsLatePunches(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		s.rosterOf(company).imports("employees", fmt.Sprintf("employee;name;active_to\nanna;Anna;%s\n", date+2), 1, 0, 0, 0)
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		if _, err := s.EraseEmployee(s.ctx, anOperator, company, "anna", "request", true); err != nil {
			t.Fatal(err)
		}
		worked := s.worked(company, "erased-%")
		if worked != 8*3600 || s.count(`SELECT count(*) FROM punches WHERE company_id = $1`, company) != 0 {
			t.Errorf("%d s of the erased employee are left, want 8 hours and no punch", worked)
		}
	})
}

// hireAgain gives the id to a new employee, whose days count.
func (l *leaver) hireAgain() {
	l.tb.Helper()
	now := time.Now().UTC().Add(time.Second) // after the erasure
	l.record(l.company, l.id, punch.In, now)
	l.rebuild(l.company, attendance.DateOf(now)-1, attendance.DateOf(now))
	if n := l.count(`SELECT count(*) FROM days WHERE company_id = $1 AND employee_id = $2 AND punches = 1`, l.company, l.id); n != 1 {
		l.tb.Errorf("%d days of a new employee with the same id, want 1", n)
	}
}

// TestTheDateAfterAnErasureIsFolded has a date that is the first one of every reach, also of its own.
func TestTheDateAfterAnErasureIsFolded(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		date, _ := workday()
		s.rosterOf(company).imports("employees", fmt.Sprintf("employee;name;active_to\nanna;Anna;%s\n", date+2), 1, 0, 0, 0)
		s.record(company, "anna", punch.In, time.Now().Add(-25*time.Hour))
		if _, err := s.EraseEmployee(s.ctx, anOperator, company, "anna", "request", true); err != nil {
			t.Fatal(err)
		}
		s.record(company, "anna", punch.In, time.Now().Add(time.Minute))
		today := dateOf(time.Now())
		work := fold.Work{Company: company, Spans: []fold.Span{{Employee: "anna", From: today - 1, To: today + 1}}}
		if err := fold.FoldStale(s.ctx, Present{s.DB}, foldHome, work); err != nil {
			t.Fatal(err)
		}
		if n := s.count(`SELECT count(*) FROM days WHERE company_id = $1 AND employee_id = 'anna' AND punches = 1`, company); n != 1 {
			t.Errorf("%d days have the new punch, want 1", n)
		}
	})
}
