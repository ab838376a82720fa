package store

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

func TestPgBouncerWorksInSessionModeAndIsRefusedInOthers(t *testing.T) {
	t.Parallel()
	server, log := replicas.Start(t, 0)[0], slog.New(slog.DiscardHandler)
	url := replicas.URL(server.Pooler("pool_mode = session"))
	if _, err := Migrate(t.Context(), url, regions, log); err != nil {
		t.Fatalf("migrate in session mode: %v", err)
	}
	s := openAsNode(t, url)
	item := s.item(s.tool().company("us-east"), "us-east", "anna")
	s.mustWrite(item)
	s.mustWrite(item)
	var timeout, plans string
	err := s.query(s.ctx, backgroundLane, func(ctx context.Context, p *pool) error {
		return p.QueryRow(ctx, `SELECT current_setting('statement_timeout'), current_setting('plan_cache_mode')`).Scan(&timeout, &plans)
	})
	if err != nil || timeout != "601s" || plans != "force_generic_plan" {
		t.Errorf("the session has statement_timeout %q and plan_cache_mode %q (%v)", timeout, plans, err)
	}

	for _, settings := range []string{"pool_mode = transaction", "pool_mode = transaction\nserver_round_robin = 1", "pool_mode = statement"} {
		url := replicas.URL(server.Pooler(settings))
		_, migrateErr := Migrate(s.ctx, url, regions, log)
		_, openErr := Open(s.ctx, testConfig(url), testDeps())
		for _, err := range []error{migrateErr, openErr} {
			if err == nil || !strings.Contains(err.Error(), "set pool_mode = session") {
				t.Errorf("with %q the error is %v", settings, err)
			}
		}
	}
}

func TestEachHostsPgBouncerIsChecked(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	t.Parallel()
	servers := replicas.Start(t, 1)
	primary, standby := servers[0].Pooler("pool_mode = session"), servers[1].Pooler("pool_mode = session")
	wrong := servers[1].Pooler("pool_mode = transaction")
	_, err := Open(t.Context(), testConfig(replicas.URL(primary, wrong)), testDeps())
	if err == nil || !strings.Contains(err.Error(), wrong.Addr) || !strings.Contains(err.Error(), "set pool_mode = session") {
		t.Errorf("with the second host in transaction mode the error is %v", err)
	}

	servers[1].Crash() // its PgBouncer still accepts logins
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	db, err := Open(ctx, testConfig(replicas.URL(standby, primary)), testDeps())
	if err != nil {
		t.Fatalf("with the first host's server down: %v", err)
	}
	db.Close()
}
