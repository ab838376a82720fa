package terraform_test

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestTheDatabaseTakesItsSetup runs the statements of the first server's setup on a real cluster of three regions, twice,
// as it will be there. The tests of node/internal/install/backup run its commands for backups.
func TestTheDatabaseTakesItsSetup(t *testing.T) {
	longtest.Skip(t, "it starts three servers of CockroachDB")
	t.Parallel()
	if _, err := cluster.FindEngine(cluster.Cockroach); err != nil {
		t.Skipf("there is no CockroachDB here: %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	db, err := cluster.StartDatabase(ctx, cluster.Config{
		Dir: t.TempDir(), Engine: cluster.Cockroach, Regions: []string{"us-east-1", "eu-west-1", "ap-south-1"},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	conn, err := pgx.Connect(ctx, db.AdminURL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // no statement is running
	// The client of CockroachDB sends each statement of a file alone. Settings refuse a transaction with others.
	if _, err := conn.Exec(ctx, "SET enable_implicit_transaction_for_batch_statements = off"); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		for _, file := range []string{"setup.sql", "system-ranges.sql"} {
			statements := fill(t, "modules/cockroachdb/files/"+file, map[string]string{
				"organisation": "Example", "telemetry": "false", "global_lead_ms": "900",
				"spread": `{"+region=ap-south-1":1,"+region=eu-west-1":1,"+region=us-east-1":1}`,
			})
			if _, err := conn.PgConn().Exec(ctx, statements).ReadAll(); err != nil {
				t.Fatalf("%s: %v", file, err)
			}
		}
	}
	for _, ranges := range []string{"RANGE meta", "RANGE liveness", "RANGE system", "DATABASE system", "RANGE timeseries"} {
		var target, got string
		if err := conn.QueryRow(ctx, "SHOW ZONE CONFIGURATION FROM "+ranges).Scan(&target, &got); err != nil {
			t.Fatal(err)
		}
		for _, region := range []string{"ap-south-1", "eu-west-1", "us-east-1"} {
			if !strings.Contains(got, "+region="+region+": 1") {
				t.Errorf("%s is not in %s: %s", ranges, region, got)
			}
		}
	}
}

// fill fills a template of plain variables, as templatefile does.
func fill(t *testing.T, path string, values map[string]string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var pairs []string
	for name, value := range values {
		pairs = append(pairs, "${"+name+"}", value)
	}
	text := strings.NewReplacer(pairs...).Replace(string(content))
	if strings.Contains(text, "${") {
		t.Fatalf("%s has a variable that nobody fills in:\n%s", path, text)
	}
	return text
}
