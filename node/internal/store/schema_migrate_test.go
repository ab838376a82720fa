package store

import (
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// TestOneAfterTheOther runs the tests that change the schema, or need a database of their own, one after the other in
// one database. A new database takes CockroachDB 6 to 12 s of processor time.
func TestOneAfterTheOther(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it migrates a second database, and changes its schema and regions")
		if s.server.Engine == cluster.Postgres {
			s = mustOwnServer(t) // one step changes the roles, which all packages on the server of the run share
		}
		name := "m" + strings.ReplaceAll(punch.NewID().String(), "-", "")
		s.exec(`CREATE DATABASE ` + name) // without regions
		url := s.server.URLOf(name, "us-east")
		migrateTwiceAndAtOnce(t, s, url)
		for _, step := range []struct {
			name string
			test func(t *testing.T, db *testStore)
		}{
			{"an empty database knows no company", anEmptyDatabaseKnowsNoCompany},
			{"migrate restores the roles", migrateRestoresTheRoles},
			{"an older migrate changes nothing", anOlderMigrateChangesNothing},
			{"a migration gives way", aWaitingMigrationGivesWay},
			{"remove and add a region", removeAndAddRegion},
			{"plans", plans},
			{"the console finds drills and canaries", theConsoleFindsDrillsAndCanaries},
			{"token keys are replaced", tokenKeysAreReplaced},
			{"a restored database may lack companies", aRestoredDatabaseMayLackCompanies},
			{"unknown companies do not delay a batch", unknownCompaniesDoNotDelayABatch}, // changes a table for good
			{"a stale schema resets seldom", aStaleSchemaResetsSeldom},                   // no row can be inserted later
		} {
			// Each step opens the database anew, because old connections have plans from before a change of the schema.
			if !t.Run(step.name, func(t *testing.T) { step.test(t, mustOpen(t, s.server, url)) }) {
				t.Fatal("the later tests need the database that this test should have left")
			}
		}
	})
}

// mustOwnServer opens the empty database of a new PostgreSQL server.
func mustOwnServer(t *testing.T) *testStore {
	t.Helper()
	longtest.SkipUnlessKept(t)
	server, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres, NoFsync: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Stop(context.Background()) }) // the test has reported
	return mustOpen(t, server, server.URL("us-east"))
}

// anEmptyDatabaseKnowsNoCompany holds that devices keep their punches until a backup is restored.
func anEmptyDatabaseKnowsNoCompany(t *testing.T, db *testStore) {
	if _, err := db.Home(db.ctx, "acme"); !errors.Is(err, region.ErrMaybeMissing) {
		t.Errorf("a company of an empty database: %v, want %v", err, region.ErrMaybeMissing)
	}
}

func migrateTwiceAndAtOnce(t *testing.T, s *testStore, url string) {
	t.Helper()
	log := slog.New(slog.DiscardHandler)
	results := make([]Migrations, 2)
	errs := make([]error, 2)
	var wg sync.WaitGroup
	for i := range results {
		wg.Go(func() { results[i], errs[i] = Migrate(s.ctx, url, regions, log) })
	}
	wg.Wait()
	if errs[0] != nil || errs[1] != nil {
		t.Fatalf("two at once: %v, %v", errs[0], errs[1])
	}
	files, err := fs.Glob(schemas, "schema/"+string(s.Engine)+"/*.sql")
	if n := len(results[0].Applied) + len(results[1].Applied); err != nil || n != len(files) {
		t.Errorf("the two runs applied %d migrations, want each of %v once (%v)", n, files, err)
	}
	again, err := Migrate(s.ctx, url, nil, log)
	if err != nil || len(again.Applied) != 0 || again.Version != results[0].Version {
		t.Fatalf("a third run: %+v, %v", again, err)
	}
	got := slices.Sorted(slices.Values(again.Regions))
	if want := slices.Sorted(slices.Values(regions)); !slices.Equal(got, want) {
		t.Errorf("regions %v, want %v", got, want)
	}
	if s.Engine == CockroachDB {
		db := mustOpen(t, s.server, url)
		var goal string
		if err := db.admin.QueryRow(s.ctx, `SELECT survival_goal FROM [SHOW SURVIVAL GOAL
			FROM DATABASE `+mustParse(t, url).Database+`]`).Scan(&goal); err != nil || goal != "region" {
			t.Errorf("the database survives the loss of a %s, %v", goal, err)
		}
	}
}

// TestMigrateNamesWhatEveryAttemptApplied lets the first attempt fail after it has applied the schema: a type has the name
// that the first partition needs. The second attempt finds nothing to apply.
func TestMigrateNamesWhatEveryAttemptApplied(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("CockroachDB has no step after the schema that can be made to fail")
		}
		url := s.emptyDatabase().URL("us-east")
		db := mustOpen(t, s.server, url)
		db.exec(`CREATE TYPE homes_us_east AS ENUM ()`)
		repeated := 0
		log := slog.New(onRecord(func(r slog.Record) {
			if strings.Contains(r.Message, "trying again") {
				repeated++
				db.exec(`DROP TYPE IF EXISTS homes_us_east`)
			}
		}))
		done, err := Migrate(s.ctx, url, regions, log)
		if err != nil || repeated != 1 {
			t.Fatalf("%v, after %d repeated attempts, want 1", err, repeated)
		}
		if files, err := fs.Glob(schemas, "schema/postgres/*.sql"); err != nil || len(done.Applied) != len(files) {
			t.Errorf("it names %q as applied, want %d files (%v)", done.Applied, len(files), err)
		}
	})
}

// onRecord is a log handler.
type onRecord func(r slog.Record)

func (f onRecord) Enabled(context.Context, slog.Level) bool { return true }

func (f onRecord) Handle(_ context.Context, r slog.Record) error {
	f(r)
	return nil
}

func (f onRecord) WithAttrs([]slog.Attr) slog.Handler { return f }

func (f onRecord) WithGroup(string) slog.Handler { return f }

func TestAMigrationThatOutlastsItsLimitIsGivenUp(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		db := stdlib.OpenDB(*mustParse(t, s.emptyDatabase().AdminURL()))
		defer db.Close() //nolint:errcheck // the test has ended
		endless := &goose.GoFunc{RunDB: func(ctx context.Context, _ *sql.DB) error {
			<-ctx.Done()
			return ctx.Err()
		}}
		provider, err := goose.NewProvider(goose.DialectPostgres, db, nil, goose.WithGoMigrations(goose.NewGoMigration(1, endless, nil)))
		if err == nil {
			err = applyEach(s.ctx, provider, 200*time.Millisecond, new(Migrations), testDeps().Log)
		}
		if err == nil || !strings.Contains(err.Error(), "run `punchclock migrate` again") {
			t.Errorf("got %v, want the advice to migrate again", err)
		}
	})
}

func TestOldSchemaIsRefused(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if err := s.CheckSchema(s.ctx); err != nil {
			t.Fatalf("the schema is new: %v", err)
		}
		empty := mustOpen(t, s.server, s.emptyDatabase().URL("us-east"))
		if err := empty.CheckSchema(s.ctx); err == nil || !strings.Contains(err.Error(), "punchclock migrate") {
			t.Fatalf("an empty database: %v, want an error that says what to run", err)
		}
	})
}

func TestBadRegionNameIsRefused(t *testing.T) {
	for _, name := range []string{"", "Us", "us'east", `us"east`, "-us", "us-"} {
		if _, err := Migrate(t.Context(), "postgres://127.0.0.1:1/x", []string{name}, nil); err == nil || !strings.Contains(err.Error(),
			"region") {
			t.Errorf("region %q: %v", name, err)
		}
	}
}

func aWaitingMigrationGivesWay(t *testing.T, s *testStore) {
	if s.Engine == CockroachDB {
		return // its schema changes lock no tables
	}
	s.exec(`DELETE FROM goose_db_version WHERE version_id >= 37`) // it alters days
	forgotten, err := pgx.Connect(s.ctx, s.cfg.URL)
	s.must(err)
	s.must(errorOf(forgotten.Exec(s.ctx, `BEGIN; SELECT count(*) FROM days`)))
	migrated := make(chan error, 1)
	go func() {
		migrated <- errorOf(Migration{URL: s.cfg.URL, Log: testDeps().Log, NodesStopped: true}.Run(s.ctx))
	}()
	waits := func() (waiting bool) {
		s.must(s.admin.QueryRow(s.ctx, `SELECT count(*) > 0 FROM pg_locks WHERE relation = 'days'::regclass AND NOT granted`).Scan(&waiting))
		return waiting
	}
	await(t, "the migration waits for the table", waits)
	await(t, "the migration has left the table's queue", func() bool { return !waits() })
	s.must(forgotten.Close(s.ctx))
	s.must(<-migrated)
}
