package api

import (
	"context"
	"strconv"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
	"github.com/punchclock/punchclock/region"
)

// The shared database has no follower, so this test has one of its own, behind a relay that poses as CockroachDB.
func TestReadsFromFollowersSayHowOldTheyAre(t *testing.T) {
	longtest.Skip(t, "it migrates a database of its own")
	const lag = 2 * time.Second
	s := &shop{tb: t, id: "acme"}
	ctx := sqlrelay.With(context.Background(), sqlrelay.Config{Cockroach: true, OldReads: lag})
	server, err := testdb.Open(ctx, cluster.Postgres, []string{testHome}, schematest.Migrate)
	s.must(err)
	t.Cleanup(func() { s.must(server.Close(ctx)) })
	migrated, err := server.Migrated(ctx, testHome)
	s.must(err)
	s.store, err = openStore(ctx, migrated.URL(testHome))
	s.must(err)
	t.Cleanup(s.store.Close)
	s.create()
	s.hire("anna", "Anna", "paint")
	h := s.serve(t)
	degraded := s.serve(t, func(_ *Config, d *Deps) { d.Levels = level{number: region.CachedBoards} })

	for path, role := range map[string]auth.Role{
		"/v1/days": auth.Manager, "/v1/me": auth.Employee, "/v1/periods": auth.Payroll, "/v1/roster/employees": auth.Payroll,
	} {
		// Until the follower has the company, a read falls back to the present rows.
		eventually(t, path+" has the follower's age", func() bool {
			age, _ := strconv.Atoi(h.get(t, path, role, "anna").header.Get("Age"))
			return time.Duration(age)*time.Second >= lag
		})
	}
	if got := h.get(t, "/v1/days?fresh=1", auth.Manager, "boss"); got.header.Get("Age") != "0" {
		t.Errorf("a fresh board is answered with %d and the age %q, want 0", got.status, got.header.Get("Age"))
	}
	if got := degraded.get(t, "/v1/days?fresh=1", auth.Manager, "boss"); got.status != 200 || got.header.Get("Age") == "0" {
		t.Errorf("a degraded node answers a fresh board with %d and the age %q, want the follower's", got.status, got.header.Get("Age"))
	}
}
