package sqlrelay_test

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// TestFaultsReachAPipeline guards the pass through the relay, which would also succeed if the relay did nothing.
func TestFaultsReachAPipeline(t *testing.T) {
	longtest.Skip(t, "only the long suite injects faults")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := sqlrelay.With(t.Context(), sqlrelay.Config{Cockroach: true, Conflicts: 1, Losses: 1})
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Postgres})
	must(err)
	defer func() { must(db.Stop(context.Background())) }()
	admin, err := pgx.Connect(ctx, db.URL(""))
	must(err)
	if version, err := dbconn.Version(ctx, admin.Config()); !strings.HasPrefix(version, "CockroachDB") {
		t.Errorf("the version is %q, %v", version, err)
	}
	_, err = admin.Exec(ctx, `CREATE TABLE marks (mode TEXT) LOCALITY REGIONAL BY ROW`)
	must(err)
	for _, mode := range []string{"cache_statement", "exec"} { // named and unnamed statements
		want := []dbconn.Cause{dbconn.CauseConflict, dbconn.CauseConnection, dbconn.CauseConflict, dbconn.CauseNone}
		var got []dbconn.Cause
		for range want {
			conn, err := pgx.Connect(ctx, db.URL("")+"&application_name=punchclock%20test&default_query_exec_mode="+mode)
			must(err)
			var b pgx.Batch
			b.Queue(`BEGIN`)
			b.Queue(`SET LOCAL optimizer_min_row_count = 5`)
			b.Queue(`INSERT INTO marks VALUES ($1)`, mode)
			b.Queue(`COMMIT`)
			got = append(got, dbconn.Classify(conn.SendBatch(ctx, &b).Close()))
			_ = conn.Close(ctx) // it may be lost
		}
		var rows int
		must(admin.QueryRow(ctx, `SELECT count(*) FROM marks@marks_pkey WHERE mode = $1`, mode).Scan(&rows))
		if !slices.Equal(got, want) || rows != 2 {
			t.Errorf("%s: the attempts ended with %q and left %d rows; want %q and 2, one of them from the lost commit", mode, got, rows, want)
		}
	}
}

func TestTheRelayImitatesIsolationCommitWaitsAndFollowerReads(t *testing.T) {
	longtest.Skip(t, "it starts a server")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var commits atomic.Int64
	ctx := sqlrelay.With(t.Context(), sqlrelay.Config{Cockroach: true, OnGlobalCommit: func() { commits.Add(1) }})
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Postgres, NoFsync: true})
	must(err)
	defer func() { must(db.Stop(context.Background())) }()
	conn, err := pgx.Connect(ctx, db.URL("")+"&application_name=punchclock%20test")
	must(err)
	defer func() { must(conn.Close(ctx)) }()
	var isolation string
	must(conn.QueryRow(ctx, `SHOW transaction_isolation`).Scan(&isolation))
	if isolation != "serializable" {
		t.Errorf("transactions are %s", isolation)
	}

	for _, step := range []struct {
		statements []string
		commits    int64
		refusal    string
	}{
		{statements: []string{`CREATE TABLE IF NOT EXISTS far (n INT8) LOCALITY GLOBAL;`, `CREATE TABLE near (n INT8) LOCALITY REGIONAL BY ROW`}},
		{statements: []string{`INSERT INTO far VALUES (1), (2)`}, commits: 1},
		{statements: []string{`BEGIN`, `UPDATE far SET n = 3`, `DELETE FROM far`, `COMMIT`}, commits: 1},
		{statements: []string{`BEGIN`, `INSERT INTO far VALUES (1)`, `ROLLBACK`, `UPDATE far SET n = 4`, `INSERT INTO near VALUES (1)`}},
		{statements: []string{`BEGIN AS OF SYSTEM TIME follower_read_timestamp()`, `ROLLBACK`}, refusal: "syntax error"},
		{statements: []string{beginFollowerRead, `DELETE FROM near`, `ROLLBACK`}, refusal: "read-only"},
	} {
		commits.Store(0)
		refusals := ""
		for _, sql := range step.statements {
			if _, err := conn.Exec(ctx, sql); err != nil {
				refusals += err.Error()
			}
		}
		if commits.Load() != step.commits || !strings.Contains(refusals, step.refusal) || (step.refusal == "" && refusals != "") {
			t.Errorf("%q: %d commits to GLOBAL tables and the error %q, want %d and %q", step.statements, commits.Load(), refusals, step.commits, step.refusal)
		}
	}
}

const beginFollowerRead = `BEGIN PRIORITY HIGH AS OF SYSTEM TIME follower_read_timestamp()`

// With a lag of an hour, every follower read sees the database as its first session found it.
func TestAFollowerReadSeesOldRowsAndOldPrivileges(t *testing.T) {
	longtest.Skip(t, "it starts a server")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := sqlrelay.With(longtest.Context(t), sqlrelay.Config{Cockroach: true, OldReads: time.Hour})
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Postgres, NoFsync: true})
	must(err)
	defer func() { must(db.Stop(context.Background())) }()
	conn, err := pgx.Connect(ctx, db.URL(""))
	must(err)
	defer func() { must(conn.Close(ctx)) }()
	exec := func(sql string) {
		_, err := conn.Exec(ctx, sql)
		must(err)
	}
	holds := func(begin, question string) (yes bool, err error) {
		exec(begin)
		defer exec(`ROLLBACK`)
		err = conn.QueryRow(ctx, question).Scan(&yes)
		return yes, err
	}
	for old := false; !old; { // until the first snapshot exists
		old, err = holds(beginFollowerRead, `SELECT now() < transaction_timestamp()`)
		must(err)
	}

	const hasRows = `SELECT count(*) > 0 FROM marks`
	exec(`CREATE ROLE reader; CREATE TABLE marks (n INT8); INSERT INTO marks VALUES (1)`)
	if seen, err := holds(beginFollowerRead, hasRows); seen || err != nil {
		t.Errorf("a follower read sees the new row: %t, %v", seen, err)
	}
	exec(`GRANT SELECT ON TABLE marks TO reader`)
	exec(`SET ROLE reader`)
	if _, err := holds(beginFollowerRead, hasRows); err == nil || !strings.Contains(err.Error(), "42501") {
		t.Errorf("a follower read with a new privilege gives %v, want SQLSTATE 42501", err)
	}
	if seen, err := holds(`BEGIN PRIORITY HIGH`, hasRows); !seen || err != nil {
		t.Errorf("a current read sees the new row: %t, %v", seen, err)
	}
}
