package costs

import (
	"context"
	"log/slog"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

const home = "us-east"

// startDatabase starts a migrated PostgreSQL server. The check cannot share the server of other tests, because
// pg_stat_statements needs a restart, and because their transactions would keep VACUUM from marking pages as visible.
func startDatabase(t *testing.T) *cluster.Database {
	ctx := t.Context()
	database, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Postgres, Regions: []string{home}, NoFsync: true})
	check(t, err)
	t.Cleanup(func() { check(t, database.Stop(context.Background())) })

	admin := connect(t, database.URL(home))
	execute(t, admin, `ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements`)
	execute(t, admin, `ALTER SYSTEM SET autovacuum = off`)
	check(t, database.Restart(ctx, cluster.AllRegions))

	_, err = schematest.Migrate(ctx, database.URL(home), []string{home}, slog.New(slog.DiscardHandler))
	check(t, err)
	execute(t, connect(t, database.URL(home)), `CREATE EXTENSION pg_stat_statements`)
	return database
}

func startCounter(t *testing.T, url string) *sqlrelay.Counter {
	counter, err := sqlrelay.StartCounter(t.Context(), url)
	check(t, err)
	t.Cleanup(counter.Close)
	return counter
}

func connect(t *testing.T, url string) *pgx.Conn {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	check(t, err)
	t.Cleanup(func() { _ = conn.Close(context.Background()) }) // a restart may have ended the connection already
	return conn
}

func execute(t *testing.T, conn *pgx.Conn, sql string, args ...any) {
	t.Helper()
	if _, err := conn.Exec(t.Context(), sql, args...); err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
}

func queryValue[T any](t *testing.T, conn *pgx.Conn, sql string, args ...any) (value T) {
	t.Helper()
	if err := conn.QueryRow(t.Context(), sql, args...).Scan(&value); err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	return value
}
