package backup

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func mustDatabase(ctx context.Context, t *testing.T) *cluster.Database {
	t.Helper()
	if _, err := cluster.FindEngine(cluster.Cockroach); err != nil {
		t.Skipf("NOT CHECKED, there is no CockroachDB here: %v", err)
	}
	// One region has the same statements as three, and takes a third of the time.
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Cockroach, Regions: []string{"us-east"}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return db
}

func mustOpen(ctx context.Context, t *testing.T, url string) *Cluster {
	t.Helper()
	c, err := Open(ctx, url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close(context.Background()) }) // the cluster may have been lost
	return c
}

func mustMigrate(ctx context.Context, t *testing.T, url string) {
	t.Helper()
	if _, err := schematest.Migrate(ctx, url, []string{"us-east"}, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
}

func mustExec(ctx context.Context, t *testing.T, url string, statements ...string) {
	t.Helper()
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx) //nolint:errcheck // every answer was read
	for _, s := range statements {
		if _, err := conn.Exec(ctx, s); err != nil {
			t.Fatalf("%s: %v", s, err)
		}
	}
}

const (
	company = `INSERT INTO companies (company_id, name, home_region, time_zone) VALUES ('acme', 'Acme', 'us-east', 'UTC')`
	// punches makes some punches of today and yesterday.
	punches = `INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, punched_at, received_at, recorded_at, zone,
			utc_offset, entry_region, late, review, fingerprint)
		SELECT 'us-east', 'acme', current_date - (i % 2)::int, 'e' || i, gen_random_uuid(), 'in', now(), now(), now(), 'UTC', 0, 'us-east', false, false, decode(md5('any'), 'hex')
		FROM generate_series(1, 10) AS i`
)

// TestAClusterIsLostAndRestored goes the whole way: a schedule, a backup, its check, the loss of all disks, and a new
// cluster that finds the backup by what lies beside it.
func TestAClusterIsLostAndRestored(t *testing.T) {
	longtest.Skip(t, "it starts CockroachDB twice, and restores two databases")
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	db := mustDatabase(ctx, t)
	url := db.URL("us-east") + "&allow_unsafe_internals=off" // the default since 26.1, whichever version runs here
	mustMigrate(ctx, t, url)
	mustExec(ctx, t, url, company, punches)
	c := mustOpen(ctx, t, url)
	if _, err := c.Current(ctx); !errors.Is(err, ErrNoSchedule) {
		t.Errorf("without a schedule: %v", err)
	}
	places := []string{"nodelocal://1/a/clock?COCKROACH_LOCALITY=default", "nodelocal://1/b/clock?COCKROACH_LOCALITY=region%3Dus-east"}
	old, _, err := c.Schedule(ctx, []string{places[0]})
	if err != nil {
		t.Fatal(err)
	}
	made, existed, err := c.Schedule(ctx, places)
	if err != nil || existed || made.Label == old.Label {
		t.Fatalf("other places need another schedule: %+v, existed %t, %v; before %+v", made, existed, err, old)
	}
	if again, existed, err := c.Schedule(ctx, places); err != nil || !existed || !slices.Equal(again.Places, made.Places) {
		t.Errorf("the same places again: %+v, existed %t, %v; want %+v", again, existed, err, made)
	}
	if labels, err := c.labels(ctx); err != nil || !slices.Equal(labels, []string{made.Label}) {
		t.Errorf("the schedules are %q, %v, want %q alone", labels, err, made.Label)
	}
	backup, err := c.Now(ctx)
	if err != nil {
		t.Fatal(err)
	}
	say := func(format string, args ...any) { t.Logf(format, args...) }
	began := time.Now()
	if found, err := c.Verify(ctx, say); err != nil || found.Punches != 10 || len(found.Differences) > 0 {
		t.Errorf("the check of the backup found %+v, %v", found, err)
	}
	t.Logf("the check took %s", time.Since(began))
	if there, err := c.exists(ctx, "clock_verify"); there || err != nil {
		t.Errorf("the check left its database, %v", err)
	}
	mustExec(ctx, t, url, punches) // which no backup has

	if err := db.Lose(ctx); err != nil {
		t.Fatal(err)
	}
	c = mustOpen(ctx, t, url)
	if n, err := c.Companies(ctx); n != 0 || err != nil {
		t.Errorf("the new cluster has %d companies, %v", n, err)
	}
	folders, err := os.ReadDir(filepath.Join(db.Buckets(), "b", "clock"))
	if err != nil || len(folders) != 1 {
		t.Fatalf("the bucket has %v, %v", folders, err)
	}
	from, err := c.Find(ctx, "nodelocal://1/b/clock/"+folders[0].Name())
	if err != nil || !slices.Equal(from.Places, made.Places) {
		t.Fatalf("beside the backups stand %+v, %v, want %+v", from, err, made)
	}
	if list, err := c.List(ctx, &from); err != nil || len(list) == 0 || list[len(list)-1] != backup {
		t.Errorf("the backups are %+v, %v, want %+v last", list, err, backup)
	}
	// A setup of today's release may have made an empty database before. It has nothing to lose.
	mustExec(ctx, t, db.AdminURL(), `CREATE DATABASE clock PRIMARY REGION "us-east"`)
	began = time.Now()
	at, err := c.Restore(ctx, &from, Plan{Name: backup.Name}, say)
	if err != nil || !at.Equal(backup.To) {
		t.Fatalf("restored as of %s, %v, want %s", at, err, backup.To)
	}
	t.Logf("the restore took %s", time.Since(began))
	if _, err := c.Restore(ctx, &from, Plan{}, say); !errors.Is(err, ErrExists) {
		t.Errorf("a restore over live companies: %v, want %v", err, ErrExists)
	}
	if done, err := schematest.Migrate(ctx, url, nil, slog.New(slog.DiscardHandler)); err != nil || done.Restored == "" {
		t.Errorf("migrate takes the restored database for complete: %+v, %v", done, err)
	}
	counts, err := c.count(ctx, "clock", time.Time{})
	n := 0
	for _, of := range counts {
		n += of
	}
	if err != nil || n != 10 || len(counts) != 2 {
		t.Errorf("restored are %v, %v, want 10 punches on 2 days", counts, err)
	}
}

func TestSecretsStayOutOfPlaces(t *testing.T) {
	_, err := newCollection([]string{"s3://bucket/clock?AWS_ACCESS_KEY_ID=me&AWS_SECRET_ACCESS_KEY=hidden"}, time.Now())
	if err == nil || strings.Contains(err.Error(), "hidden") || !strings.Contains(err.Error(), "AWS_SECRET_ACCESS_KEY") {
		t.Errorf("got %v, want the name of the parameter and not its value", err)
	}
}

func TestCompareNamesEachDay(t *testing.T) {
	live := map[day]int{{"a", 1}: 5, {"a", 2}: 7, {"b", 1}: 3}
	stored := map[day]int{{"a", 1}: 5, {"a", 2}: 6, {"c", 0}: 1}
	var got []string
	for _, d := range compare(live, stored) {
		got = append(got, d.String())
	}
	want := []string{"a 1970-01-03: 7 punches, 6 in the backup", "b 1970-01-02: 3 punches, 0 in the backup", "c 1970-01-01: 0 punches, 1 in the backup"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}
