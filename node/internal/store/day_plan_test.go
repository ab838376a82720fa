package store

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// plans checks the plan of the statement for punches. With few companies an optimizer scans them all. Then every
// punch would wait for the change of any company.
func plans(t *testing.T, db *testStore) {
	made := 0
	for _, companies := range []int{3, 3000} {
		for ; made < companies; made += 300 {
			list := make([]Company, min(300, companies-made))
			for i := range list {
				list[i] = Company{ID: fmt.Sprintf("c%d", made+i), Name: "x", HomeRegion: regions[(made+i)%3], TimeZone: "UTC"}
			}
			if _, err := db.CreateCompanies(db.ctx, anOperator, list); err != nil {
				t.Fatal(err)
			}
		}
		made = companies
		if err := analyze(db); err != nil {
			t.Fatal(err)
		}
		rows := rowsToPlan(db, 200)
		plan := explainPlan(t, db, db.gateways.Pick(0).Writes, db.insertSQL(), insertArgs("us-east", rows)...)
		t.Logf("with %d companies:\n%s", companies, plan)
		checkPlan(t, db.Engine, plan)
		checkOtherPlans(t, db, rows)
		checkBackgroundPlans(t, db)
		if plan := explainPlan(t, db, db.gateways.Pick(0).Reads, companySQL+switchedWhere, 100); companies > 3 &&
			!strings.Contains(plan, "companies_switched") {
			t.Errorf("a status reads all companies:\n%s", plan)
		}
	}
}

func TestAPageOfTheBoardFetchesAboutAPage(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != CockroachDB {
			t.Skip("PostgreSQL fetches rows one by one")
		}
		date, _ := workday()
		q := board.Query{Company: s.company("us-east"), Date: date, Limit: 20}
		s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, changed_at)
			SELECT 'us-east', $1, i::text, '', now() FROM generate_series(1, 700) AS g (i)`, q.Company)
		sql, args := s.boardSQL(q, byKey)
		var plan []string
		_, err := s.readCompany(s.ctx, "us-east", q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
			if err = s.expectPage(ctx, v, q.Limit+1); err == nil {
				inline := append([]any{pgx.QueryExecModeSimpleProtocol, v.home, v.from, v.company}, args...)
				rows, _ := v.tx.Query(ctx, `EXPLAIN ANALYZE (VERBOSE) `+expandHere(sql, v.home, v.from), inline...)
				plan, err = pgx.CollectRows(rows, pgx.RowTo[string])
			}
			return err
		})
		if text := strings.Join(plan, "\n"); err != nil || !regexp.MustCompile(` [12]?\d\d KVs`).MatchString(text) {
			t.Errorf("want fewer than 300 of 700 rows fetched: %v\n%s", err, text)
		}
	})
}

// analyze uses a connection without a statement timeout, because a busy machine needs many seconds.
func analyze(db *testStore) error {
	for _, table := range []string{"companies", "homes", "punches", "days", "changes"} {
		if _, err := db.admin.Exec(db.ctx, "ANALYZE "+table); err != nil {
			return err
		}
	}
	return nil
}

func rowsToPlan(db *testStore, n int) []*row {
	items := make([]punch.Item, n)
	for i := range items {
		items[i] = db.item(fmt.Sprintf("c%d", i%3*3), "us-east", fmt.Sprintf("e%d", i))
		items[i].Ctx = context.Background()
	}
	return groupRows(items)
}

func explainPlan(t *testing.T, db *testStore, pool *pool, sql string, args ...any) string {
	t.Helper()
	result, err := pool.Query(db.ctx, "EXPLAIN "+sql, args...)
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	lines, err := pgx.CollectRows(result, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(lines, "\n")
}

// checkOtherPlans checks that all other statements on punches look rows up by key, however few rows there are. On
// CockroachDB a read of a company that does not move must not touch another region. PostgreSQL may scan a small table.
func checkOtherPlans(t *testing.T, db *testStore, rows []*row) {
	t.Helper()
	if db.Engine != CockroachDB {
		return
	}
	h, key, now := db.gateways.Pick(0), rows[0].punch.Key(), time.Now()
	id, day := [16]byte(key.ID), key.ID.Day()
	for _, p := range []*pool{h.Writes, h.Reads, h.Control} { // EXPLAIN never shows a generic plan
		var mode string
		if err := p.QueryRow(db.ctx, "SHOW plan_cache_mode").Scan(&mode); err != nil || mode != "force_custom_plan" {
			t.Errorf("plan_cache_mode is %q: %v", mode, err)
		}
	}
	span := []any{"eu-west", "us-east", key.Company, day, key.Employee, id}
	list := daysOf(punch.Query{From: now.Add(-24 * time.Hour), To: now})
	for _, c := range []struct {
		name, sql, refuse string
		pool              *pool
		args              []any
	}{
		{"insert while rows are carried", db.inTransitSQL(), "", h.Writes, insertArgs("us-east", rows)},
		{"read-back", db.readbackSQL(), "", h.Writes, keyArgs("us-east", rows)},
		{"find", findSQL, "/eu-west", h.Reads, []any{"us-east", "us-east", key.Company, day, key.Employee, id}},
		{"list", listSQL, "/eu-west", h.Reads, []any{"us-east", "us-east", key.Company, list, key.Employee, now.Add(-24 * time.Hour),
			now, now.Add(-24 * time.Hour), id, 100}},
		{"carry", carrySQL, "", h.Control, span},
		{"differing", differingSQL, "", h.Control, span},
		{"newest", newestSQL, "", h.Control, []any{"eu-west", key.Company, 500}},
		{"delete", deleteSQL, "", h.Control, []any{"eu-west", key.Company, day, key.Employee, id}},
		{"left", leftSQL, "", h.Control, []any{"eu-west", key.Company}},
	} {
		plan := explainPlan(t, db, c.pool, c.sql, c.args...)
		for _, s := range []string{"FULL SCAN", c.refuse} {
			if s != "" && strings.Contains(plan, s) {
				t.Errorf("%s: the plan has %q:\n%s", c.name, s, plan)
			}
		}
	}
}

func checkPlan(t *testing.T, engine Engine, plan string) {
	t.Helper()
	var want, refuse []string
	switch engine {
	case CockroachDB:
		want = []string{"distribution: local", "auto commit", "lookup join (anti)", "lookup join"}
		refuse = []string{"FULL SCAN", "hash join", "merge join", "cross join"}
	case PostgreSQL: // one partition; no rows of another are locked
		want = []string{"homes_us_east", "LockRows"}
		refuse = []string{"homes_eu_west", "homes_ap_south"}
	}
	for _, s := range want {
		if !strings.Contains(plan, s) {
			t.Errorf("the plan has no %q:\n%s", s, plan)
		}
	}
	for _, s := range refuse {
		if strings.Contains(plan, s) {
			t.Errorf("the plan has %q:\n%s", s, plan)
		}
	}
}

// checkBackgroundPlans checks what each node runs every few seconds. The statistics say that the tables are empty, as they
// say of today's rows in each rush. A wrong plan then reads all rows of a company for each punch.
func checkBackgroundPlans(t *testing.T, db *testStore) {
	t.Helper()
	cfg := db.cfg
	cfg.MoveConnections = 1
	background := db.mustOpenWith(cfg, testDeps()).gateways.Pick(0).Background
	now, some := time.Now(), []string{"c0", "c3"}
	days := []any{some, []time.Time{now, now}, some, true}
	if db.Engine != CockroachDB {
		days = append(days, []int32{1, 30})
	}
	for _, c := range []struct {
		sql                 string
		args                []any
		cockroach, postgres string // regular expressions
	}{
		{db.missedSQL(), []any{some, now, now, now.Add(-time.Minute), now, 10}, `days_employees\n.*lookup condition: .*holder = employee_id`,
			`Index Cond: .*ROW\(employee_id, work_date\)`},
		{db.dialect(withLookupJoins(daysOfSQL), orderedDaysOfSQL), days,
			`days_pkey\n.*equality: .*employee_id`, `Index Cond: .*ROW\(employee_id, work_date\)`},
		{db.byKey(listedWebhooksSQL), []any{some}, `changes_pkey\n.*equality: .*next_seq`, `seq = w.next_seq`},
		{db.byKey(adjustmentsOfSQL), []any{some, some, now, now},
			`adjustments_days\n.*lookup condition: .*employee_id`, `Index Cond: .*employee_id = u.employee_id.*work_date >=`},
		{db.byKey(absencesOfSQL), []any{some, some, now, now},
			`absences_pkey\n.*lookup condition: .*employee_id`, `Index Cond: .*employee_id = u.employee_id.*date >=`},
		{db.byKey(nearCorrectionsSQL), []any{some, some, now, now, now, now, [16]byte{}, [16]byte{1}},
			`(?s)corrections_pkey.*corrections_times.*corrections_targets.*corrections_shifts`,
			`Index Cond: .*employee_id.*corrected_at >=(?s:.*)Index Cond: .*employee_id.*target >=`},
	} {
		plan := explainPlan(t, db, background, c.sql, append([]any{"us-east"}, c.args...)...)
		if want := db.dialect(c.cockroach, c.postgres); !regexp.MustCompile(want).MatchString(plan) {
			t.Errorf("the plan has no %s:\n%s", want, plan)
		}
	}
}
