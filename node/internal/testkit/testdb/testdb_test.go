package testdb_test

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// ask returns the single text that a query selects.
func ask(t *testing.T, db *cluster.Database, query string) (answer string) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), db.URL(""))
	must(t, err)
	defer func() { must(t, conn.Close(t.Context())) }()
	must(t, conn.QueryRow(t.Context(), query).Scan(&answer))
	return answer
}

// Three packages of one run ask for a database at the same moment.
func TestPackagesShareOneServerAndOneMigration(t *testing.T) {
	longtest.SkipUnlessKept(t)
	run, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres, NoFsync: true})
	must(t, err)
	t.Cleanup(func() { must(t, run.Stop(context.Background())) })
	description, err := run.Share()
	must(t, err)
	t.Setenv(cluster.ServerVariable, description)

	var migrations atomic.Int64
	migrate := func(ctx context.Context, url string, regions []string, log *slog.Logger) (store.Migrations, error) {
		migrations.Add(1)
		return schematest.Migrate(ctx, url, regions, log)
	}
	copies := make([]*cluster.Database, 3)
	var packages sync.WaitGroup
	for i := range copies {
		server, err := testdb.Open(t.Context(), cluster.Postgres, nil, migrate)
		must(t, err)
		packages.Go(func() {
			var err error
			if copies[i], err = server.Migrated(t.Context(), "eu-west"); err != nil {
				t.Error(err)
			}
			if err := server.Close(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
	packages.Wait()
	if t.Failed() || migrations.Load() != 1 {
		t.Fatalf("%d migrations ran, want 1", migrations.Load())
	}
	if err := copies[0].Kill(cluster.AllRegions); err == nil {
		t.Error("a package may kill the server of the run")
	}

	ask(t, copies[0], `INSERT INTO controls (name, value, version) VALUES ('mark', '', 1) RETURNING name`)
	if got := ask(t, copies[1], `SELECT count(*)::text FROM controls WHERE name = 'mark'`); got != "0" {
		t.Errorf("another package sees %s of the first one's rows", got)
	}

	_, err = schematest.Migrate(t.Context(), run.URL(""), []string{"eu-west"}, slog.New(slog.DiscardHandler))
	must(t, err)
	const ownersAndRights = `SELECT concat_ws(' ', datdba::regrole, datacl, (SELECT string_agg(concat_ws(' ', relname, relowner::regrole, relacl), ', '
		ORDER BY relname) FROM pg_class WHERE relnamespace = 'public'::regnamespace)) FROM pg_database WHERE datname = current_database()`
	if got, want := ask(t, copies[2], ownersAndRights), ask(t, run, ownersAndRights); got != want {
		t.Errorf("a copy has the owners and rights\n%s\nand a migrated database has\n%s", got, want)
	}
}
