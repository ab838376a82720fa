package rehome_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/cluster/rehome"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// attendanceRows is the number of rows of each table of attendance in the tests below.
const attendanceRows = 7

// fillAttendance gives a company rows in every table of the list. It asks the catalogue for the columns, so a new table or
// column needs no change here. Each column of a row has a value of its own, so a column that a move forgets is found.
func (s *testStore) fillAttendance(company, home string) {
	s.t.Helper()
	s.exec(`DELETE FROM audit WHERE company_id = $1`, company) // its creation
	for _, table := range store.CompanyTables() {
		if table == "punches" {
			continue
		}
		rows := attendanceRows
		if table == "timesheets" { // one row for a company
			rows = 1
		}
		names, values := s.columnsOf(table)
		s.exec(fmt.Sprintf(`INSERT INTO %s (%s) SELECT %s FROM generate_series(1, %d) AS n`, table, strings.Join(names, ", "),
			strings.Join(values, ", "), rows), home, company)
	}
}

func (s *testStore) columnsOf(table string) (names, values []string) {
	s.t.Helper()
	rows, err := s.admin.Query(s.ctx, `SELECT column_name::text, data_type::text FROM information_schema.columns
		WHERE table_schema = 'public' AND table_name = $1 ORDER BY ordinal_position`, table)
	if err != nil {
		s.t.Fatal(err)
	}
	defer rows.Close()
	for i := 0; rows.Next(); i++ {
		var name, kind string
		if err := rows.Scan(&name, &kind); err != nil {
			s.t.Fatal(err)
		}
		value := ""
		switch {
		case name == "crdb_region":
			value = `$1::text::crdb_internal_region`
		case name == "company_id":
			value = `$2`
		case kind == "text":
			value = fmt.Sprintf(`'ü %s ' || n::text`, name)
		case kind == "date":
			value = fmt.Sprintf(`'2026-01-01'::date + n::int4 + %d`, i)
		case strings.HasPrefix(kind, "timestamp"):
			value = fmt.Sprintf(`'2026-01-01T00:00:00Z'::timestamptz + n * interval '1 second' + interval '%d days'`, i)
		case kind == "uuid":
			value = fmt.Sprintf(`('01900000-0000-7000-8000-0000000%02d' || lpad(n::text, 3, '0'))::uuid`, i)
		case kind == "bytea":
			value = `decode(lpad(n::text, 4, '0'), 'hex')`
		case kind == "boolean":
			value = `n % 2 = 0`
		case strings.Contains(kind, "int"):
			value = fmt.Sprintf(`n + %d`, 100*i)
		default:
			s.t.Fatalf("column %s of table %s has the type %s, which this test cannot fill", name, table, kind)
		}
		names, values = append(names, name), append(values, value)
	}
	if err := rows.Err(); err != nil || len(names) == 0 {
		s.t.Fatalf("table %s has %d columns: %v", table, len(names), err)
	}
	return names, values
}

// contents returns all rows of the company in the tables of attendance, without their region, as text. It leaves out the
// entries that moves add to the audit log.
func (s *testStore) contents(company string) (all map[string]string) {
	s.t.Helper()
	all = make(map[string]string)
	for _, table := range store.CompanyTables() {
		if table == "punches" {
			continue
		}
		names, _ := s.columnsOf(table)
		for i, name := range names {
			names[i] = `coalesce(` + name + `::text, 'none')`
		}
		var text string
		if err := s.admin.QueryRow(s.ctx, fmt.Sprintf(`SELECT coalesce(string_agg(r, chr(10) ORDER BY r), '')
			FROM (SELECT %s AS r FROM %s WHERE company_id = $1) AS rows WHERE r NOT LIKE '%%|move|%%'`, strings.Join(names[1:], ` || '|' || `), table), company).Scan(&text); err != nil {
			s.t.Fatal(err)
		}
		all[table] = text
	}
	return all
}

// wantAttendance checks that all tables have the same rows as before, and all of them in one region.
func (s *testStore) wantAttendance(company, in string, before map[string]string) {
	s.t.Helper()
	now := s.contents(company)
	for table, want := range before {
		if now[table] != want || want == "" {
			s.t.Errorf("table %s has the rows\n%s\nwant\n%s", table, now[table], want)
		}
		if n := s.count(`SELECT count(*) FROM `+table+` WHERE company_id = $1 AND crdb_region <> $2::text::crdb_internal_region`, company, in); n != 0 {
			s.t.Errorf("table %s has %d rows outside of %s", table, n, in)
		}
	}
}

// TestAMoveCarriesEveryTable moves a company there and back. The way back reverses a move that is half done.
func TestAMoveCarriesEveryTable(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, other := s.company("us-east"), s.company("us-east")
		s.fillAttendance(company, "us-east")
		s.fillAttendance(other, "us-east")
		before, others := s.contents(company), s.contents(other)
		items, receipts := s.fill(company, 15)
		const rows = 26*attendanceRows + 2 // with the audit entry of its creation, and its record of upgrades
		small := rehome.Config{Batch: 10, Parallel: 1}
		r, err := s.mover(small).Company(s.ctx, company, "eu-west")
		if err != nil || r.Rows != 15 || r.Attendance != rows || s.where(company).Carrying() {
			t.Fatalf("%+v, %v; want 15 punches and %d other rows", r, err, rows)
		}
		s.wantAttendance(company, "eu-west", before)

		m, err := s.Flip(s.ctx, access.Operator("test"), company, "ap-south")
		if err != nil {
			t.Fatal(err)
		}
		if n, err := s.CarryAttendance(s.ctx, m, 20); n != 20 || err != nil {
			t.Fatalf("%d, %v", n, err)
		}
		if n, err := s.CarryAttendance(s.ctx, region.Move{Company: company, Home: "ap-south", From: "us-east", Epoch: m.Epoch}, 20); n != 0 ||
			punch.CodeOf(err) != punch.NotHome {
			t.Errorf("another move carried %d rows: %v", n, err)
		}
		r, err = s.mover(small).Company(s.ctx, company, "eu-west")
		if err != nil || r.Rows != 0 || r.Attendance != 20+1 || s.where(company).Carrying() {
			t.Fatalf("the reversal: %+v, %v; want 20 rows that go back, and the entry of the first move", r, err)
		}
		s.wantAttendance(company, "eu-west", before)
		s.wantAttendance(other, "us-east", others)
		s.wantRows(company, "eu-west", 15)
		s.wantReceipts(items, receipts)
	})
}

// TestAMoveOfAttendanceGoesOn kills a mover before and after each of its steps, and lets another finish the move.
func TestAMoveOfAttendanceGoesOn(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.fillAttendance(company, "us-east")
		before := s.contents(company)
		s.fill(company, 5)
		cfg := rehome.Config{Batch: 70, Parallel: 1}
		homes := []region.Name{"us-east", "eu-west"}
		kills := 0
		for calls := 1; ; calls++ {
			to := homes[calls%2]
			m, err := rehome.New(cfg, rehome.Deps{Store: &killableStore{s.DB, calls, calls%3 == 0}, Log: discard, Meter: metricnoop.NewMeterProvider()})
			if err != nil {
				t.Fatal(err)
			}
			if s.where(company).Home == to {
				t.Fatalf("the company is in %s already: this step would test nothing", to)
			}
			if _, err = m.Company(s.ctx, company, to); err == nil {
				break
			}
			if !errors.Is(err, errKilled) {
				t.Fatal(err)
			}
			kills++
			if _, err := s.mover(cfg).Company(s.ctx, company, to); err != nil {
				t.Fatalf("after a death at call %d: %v", calls, err)
			}
			s.wantAttendance(company, string(to), before)
			s.wantRows(company, string(to), 5)
		}
		// flip, one to carry punches, one that finds none, finish, three to carry, one that finds nothing, a last look, finish
		if kills != 10 {
			t.Errorf("a move took %d calls: another number than this test was made for", kills)
		}
	})
}

// TestAKeyAtBothHomesStopsAMove gives the new home a row with the key of a row that must be carried. Nothing is lost: both
// rows stay, and the company goes on moving.
func TestAKeyAtBothHomesStopsAMove(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.fillAttendance(company, "us-east")
		before := s.count(`SELECT count(*) FROM days WHERE company_id = $1`, company)
		s.exec(`INSERT INTO sources (crdb_region, company_id, source, last_contact, complete_until)
			SELECT 'eu-west', company_id, source, now(), now() FROM sources WHERE company_id = $1 LIMIT 1`, company)
		_, err := s.mover(rehome.DefaultConfig()).Company(s.ctx, company, "eu-west")
		wantCode(t, err, punch.Conflict)
		if !strings.Contains(err.Error(), "table sources") {
			t.Errorf("the error does not name the table: %v", err)
		}
		if n := s.count(`SELECT count(*) FROM days WHERE company_id = $1`, company); n != before || !s.where(company).Carrying() {
			t.Errorf("%d days, want %d; %+v must go on moving", n, before, s.where(company))
		}
		if n := s.count(`SELECT count(*) FROM sources WHERE company_id = $1`, company); n != attendanceRows+1 {
			t.Errorf("%d sources, want both rows of the key", n)
		}
	})
}

// TestTwoMoversShareTheTables lets two movers carry the same company at the same time.
func TestTwoMoversShareTheTables(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.fillAttendance(company, "us-east")
		before := s.contents(company)
		ctx, cancel := context.WithTimeout(s.ctx, time.Minute)
		defer cancel()
		results := make(chan error, 2)
		for range 2 {
			m := s.mover(rehome.Config{Batch: 5, Parallel: 1})
			go func() {
				_, err := m.Company(ctx, company, "eu-west")
				results <- err
			}()
		}
		for range 2 {
			if err := <-results; err != nil {
				t.Error(err)
			}
		}
		s.wantAttendance(company, "eu-west", before)
	})
}
