package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
)

// wantNoRows looks for a company in every table that the database has, and not only in those that the code lists.
func (s *testStore) wantNoRows(company string) {
	s.tb.Helper()
	rows, _ := s.admin.Query(s.ctx, `SELECT DISTINCT table_name::text FROM information_schema.columns
		WHERE table_schema = 'public' AND column_name = 'company_id' AND table_name <> 'companies'`)
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	s.must(err)
	if len(tables) < len(companyTables) {
		s.tb.Fatalf("the database has only the tables %v", tables)
	}
	for _, table := range tables {
		if n := s.count(`SELECT count(*) FROM `+pgx.Identifier{table}.Sanitize()+` WHERE company_id = $1`, company); n > 0 {
			s.tb.Errorf("the table %s still has %d rows of %s", table, n, company)
		}
	}
}

func (s *testStore) wantRefusal(what string, err error, want string) {
	s.tb.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		s.tb.Errorf("%s gives %v, want a refusal with %q", what, err, want)
	}
}

func TestWhatKeepsACompanyFromBeingErased(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("a restore concerns all companies, so it needs a second database")
		s = mustOwnDatabase(t, s)
		operator := s.mustOpenForBackground(MigratorRole)
		ctx := s.ctx
		company, neighbour := s.company("us-east"), s.company("us-east")
		_, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(neighbour, "anna", punch.In, at("08:00"))
		erase := func(db *DB) error { return db.EraseCompany(ctx, anOperator, company, func(string, int) {}) }

		s.wantRefusal("erasing an open company", erase(operator), "not closed")
		s.must(operator.CloseCompany(ctx, anOperator, company))
		s.wantRefusal("erasing at once", erase(operator), "cannot be erased before")
		_, err := operator.SetZone(ctx, anOperator, company, "Asia/Tokyo", true)
		s.wantRefusal("changing the zone", err, "closed")
		s.closeLongAgo(operator, company)
		// A node cannot take the lock with which an erasure begins. Calling the store as a node would record that statement as
		// one that nodes send, and `doctor --statements` would then fail with a node's account.
		s.mustRefuse(NodeRole, moveSQL+`FOR UPDATE`)

		s.exec(`UPDATE punches SET recorded_at = now() WHERE company_id = $1`, company)
		s.wantRefusal("erasing after a punch", erase(operator), "punches since its closing")
		s.closeLongAgo(operator, company)

		s.reportRestore(MigratorRole)
		s.wantRefusal("erasing during a recovery", erase(operator), "company complete")
		_, err = operator.CompaniesComplete(ctx, time.Time{})
		s.must(err)
		s.wantRefusal("erasing soon after a restore", erase(operator), "cannot be erased before")
		s.exec(`DELETE FROM controls WHERE name <> $1`, upgradeControl)
		if n := s.count(`SELECT count(*) FROM punches WHERE company_id = $1`, company); n != 1 {
			t.Fatalf("after the refusals the company has %d punches", n)
		}

		// The erasure stops after its first batch. From then on there is no way back.
		stopping, stop := context.WithCancel(ctx)
		defer stop()
		s.wantRefusal("an interrupted erasure", operator.EraseCompany(stopping, anOperator, company, func(string, int) { stop() }), "")
		_, err = operator.ReopenCompany(ctx, anOperator, company)
		s.wantRefusal("reopening", err, "erased")
		_, err = operator.Resume(ctx, anOperator, company)
		s.wantRefusal("resuming", err, "")
		s.must(erase(operator))
		s.wantNoRows(company)

		outcomes, err := operator.CreateCompanies(ctx, anOperator, []Company{{ID: company, Name: "(erased)", HomeRegion: "us-east", TimeZone: "UTC"}})
		s.must(err)
		s.wantRefusal("creating the id again", outcomes[0], "never used again")
		s.reportRestore(MigratorRole)
		s.wantNoRows(company)
		if n := s.count(`SELECT count(*) FROM punches WHERE company_id = $1`, neighbour); n != 1 {
			t.Errorf("another company has %d punches left of one", n)
		}
	})
}

func TestNoTableIsMissingFromTheListsOfACompany(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("the schema is the same on both engines")
		}
		// The fence is deleted first, and the company's own row becomes the tombstone. Both are in the export's manifest.
		listed := append(CompanyTables(), "homes", "companies")
		for _, table := range globalTables {
			listed = append(listed, table.name)
		}
		rows, _ := s.admin.Query(s.ctx, `SELECT c.relname::text FROM pg_class AS c JOIN pg_attribute AS a ON a.attrelid = c.oid
			WHERE a.attname = 'company_id' AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relname <> ALL ($1)`, listed)
		forgotten, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil || len(forgotten) > 0 {
			t.Errorf("the tables %v (%v) would be neither exported nor erased; add them to companyTables or globalTables", forgotten, err)
		}
	})
}

func TestRestoredAndClosedCompaniesCostAnIdleSenderNothing(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("it counts the statements of PostgreSQL's protocol")
		}
		s = mustOwnDatabase(t, s)
		s.idleWebhooks(0, 2000)
		// Every webhook has a backlog that it may not send.
		s.exec(`UPDATE timesheets SET next_seq = 5`)
		s.exec(`UPDATE webhooks SET url = '', state = 'owned'`)
		s.exec(`INSERT INTO company_documents (crdb_region, company_id, name, document) SELECT 'us-east', company_id, $1, $2 FROM webhooks`,
			restoreWaitDocument, fmt.Sprintf(`{"restored_at":%q}`, time.Now().UTC().Format(time.RFC3339)))
		s.wantTwoStatementsARound("while the owners review")

		report, err := s.DB.StatesOverview(s.ctx, true)
		if err != nil || len(report.Restored) != 2000 {
			t.Errorf("%d companies are %s (%v), want 2000", len(report.Restored), state.Restored, err)
		}
	})
}

// An operator runs `company release --all` right after `company complete`, when the followers do not have the waits yet.
func TestAFreshOverviewHasWhatWasJustStored(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		operator := s.mustOpenForBackground(MigratorRole)
		ctx := s.ctx
		asking, closed := s.company("us-east"), s.company("us-east")

		s.must(operator.CloseCompany(ctx, anOperator, closed))
		s.must(operator.AskToClose(ctx, anOperator, asking, true))
		overview, err := operator.StatesOverview(ctx, true)
		s.must(err)
		if !slices.Contains(overview.Asking, asking) || !slices.Contains(overview.Closed, closed) {
			t.Errorf("the overview is %+v, want %s asking and %s closed", overview, asking, closed)
		}
	})
}
