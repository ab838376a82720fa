package main

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestTheBackupServiceAppliesRetentionOnceADay(t *testing.T) {
	longtest.SkipUnlessKept(t)
	regions := []string{"shop"}
	server, err := testdb.Open(t.Context(), cluster.Postgres, regions, schematest.Migrate)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close(context.Background()) }) // the test has passed or failed
	db, err := server.Migrated(t.Context(), regions...)
	if err != nil {
		t.Fatal(err)
	}
	var app commands
	if _, err := newParser(t.Context(), &app, io.Discard).Parse([]string{"backup", "serve", "--insecure", "--database-url=" + db.URL("shop")}); err != nil {
		t.Fatal(err)
	}
	serve := &app.Backup.Serve
	for _, args := range []string{"company create shop --name=Shop --home-region=shop --time-zone=UTC", "retention set shop 13"} {
		if said, err := runOnDatabase(t, serve.URL, strings.Fields(args)...); err != nil {
			t.Fatalf("%s: %s", args, said)
		}
	}

	var out strings.Builder
	now := time.Now()
	for _, at := range []time.Time{now, now, now.Add(24 * time.Hour)} {
		serve.applyRetention(t.Context(), &out, at)
	}
	if runs := strings.Count(out.String(), "for 13 months: removed"); runs != 2 {
		t.Errorf("three backups on two dates have applied the retention %d times:\n%s", runs, &out)
	}
}
