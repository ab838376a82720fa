package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAFailureInTheQueueCommitsNothing(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		refuse := func(pgx.Row) error { return punch.Errorf(punch.Conflict, "refused") }
		for name, fail := range map[string]func(context.Context, *dbconn.Tx){
			"a statement": func(_ context.Context, tx *dbconn.Tx) { tx.Queue(`SELECT 1 / $1::int8`, 0) },
			"a callback":  func(_ context.Context, tx *dbconn.Tx) { tx.Queue(`SELECT 1`).QueryRow(refuse) },
			"a callback whose error is dropped": func(ctx context.Context, tx *dbconn.Tx) {
				tx.Queue(`SELECT 1`).QueryRow(refuse)
				_, _ = tx.Exec(ctx, `SELECT $1::int8`, 2)
			},
		} {
			err := s.transaction(s.ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
				defer fail(ctx, pipelineOf(tx))
				return writeAudit(ctx, anOperator, tx, "us-east", company, audited{action: name})
			})
			if n := s.count(`SELECT count(*) FROM audit WHERE crdb_region = 'us-east' AND company_id = $1 AND action = $2`, company, name); err == nil || n != 0 {
				t.Errorf("%s failed: got %d rows and error %v, want only an error", name, n, err)
			}
		}
	})
}

// The first execution on a connection sends text, and later ones send what pgx would.
func TestAPipelineSendsTheSameValuesEachTime(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("CockroachDB gets pgx's own batches")
		}
		at, day := time.Date(2026, 3, 1, 0, 30, 0, 999, time.FixedZone("", 3600)), time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
		values := map[string][]any{
			"text":        {"", `'\"`, (*string)(nil)},
			"text[]":      {[]string{"", " ", "NULL", `a,"b"\{}`, "\tÖ\n", "\v"}, []string{}, []string(nil), []*string{nil, new("")}},
			"timestamptz": {at, time.Time{}, (*time.Time)(nil)},
			"date[]":      {[]time.Time{day, {}}, []*time.Time{nil, &day}},
			"uuid[]":      {[][16]byte{{1}}},
			"interval":    {time.Hour}, // has no text form here
		}
		for n := range 520 { // more than a connection keeps
			values["int8"] = append(values["int8"], n)
		}
		err := dbconn.Read(s.ctx, s.adminPool(), func(tx *dbconn.Tx) error {
			if _, err := tx.Exec(s.ctx, `SET LOCAL timezone = 'America/Lima'`); err != nil {
				return err
			}
			for _, kind := range slices.Backward(slices.Sorted(maps.Keys(values))) {
				for i, value := range values[kind] {
					var first, second, want string
					sql := fmt.Sprintf(`SELECT quote_nullable($1::%s) AS c%d`, kind, i)
					err := errors.Join(tx.QueryRow(s.ctx, sql, value).Scan(&first), tx.QueryRow(s.ctx, sql, value).Scan(&second),
						tx.Conn().QueryRow(s.ctx, sql, value).Scan(&want))
					if err != nil || first != want || second != want {
						t.Errorf("%#v arrived as %q and then as %q, want %q: %v", value, first, second, want, err)
					}
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

// Not parallel, because through the relay its slow transaction would lose every conflict with a busy test's transactions.
func TestAnAttemptThatGetsRepliesIsNotAbandoned(t *testing.T) {
	for _, server := range databases {
		s := mustOpen(t, server, server.URL("us-east"))
		cfg := s.cfg
		cfg.AttemptTimeout = time.Second
		db, company := s.mustOpenWith(cfg, testDeps()), s.company("us-east")
		slow := func(ctx context.Context, v *companyView) (err error) {
			for i := 0; i < 6 && err == nil; i++ {
				_, err = v.tx.Exec(ctx, `SELECT pg_sleep($1)`, 0.2)
			}
			return err
		}
		ctx, cancel := context.WithTimeout(s.ctx, 20*time.Second)
		t.Cleanup(cancel)
		if _, err := db.readCompany(ctx, "us-east", company, board.Look{Fresh: true}, slow); err != nil {
			t.Errorf("a read on %s: %v", server.Engine, err)
		}
		if err := db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error { return slow(ctx, v) }); err != nil {
			t.Errorf("a write on %s: %v", server.Engine, err)
		}
	}
}

func TestARequestReadsItsOwnWritesAndFollowsAMove(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		ctx, company := WithMemo(s.ctx), s.company("us-east")
		for _, want := range []bool{false, true} {
			if _, known, err := s.Member(ctx, "us-east", company, "anna"); err != nil || known != want {
				t.Fatalf("known is %t, want %t: %v", known, want, err)
			}
			if _, err := s.SaveEmployees(ctx, roster.Change{Company: company}, []roster.Employee{{ID: "anna", Name: "Anna"}}); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := s.Flip(s.ctx, anOperator, company, "eu-west"); err != nil {
			t.Fatal(err)
		}
		if err := s.readCurrent(ctx, company, func(ctx context.Context, v *companyView) error { _, err := grantOf(ctx, v, "anna"); return err }); err != nil {
			t.Errorf("a row in the old home was not found: %v", err)
		}
	})
}
