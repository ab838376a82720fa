package crdb

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/replicas"
)

func TestPgBouncerWorksInSessionModeAndIsRefusedInOthers(t *testing.T) {
	t.Parallel()
	server, log := replicas.Start(t, 0)[0], slog.New(slog.DiscardHandler)
	url := server.Pooler("pool_mode = session")
	if _, err := Migrate(t.Context(), url, regions, log); err != nil {
		t.Fatalf("migrate in session mode: %v", err)
	}
	s := openAsNode(t, url)
	item := s.item(s.tool().company("us-east"), "us-east", "anna")
	s.mustWrite(item)
	s.mustWrite(item)
	var timeout, plans string
	err := s.background(s.ctx, func(ctx context.Context, p *pool) error {
		return p.QueryRow(ctx, `SELECT current_setting('statement_timeout'), current_setting('plan_cache_mode')`).Scan(&timeout, &plans)
	})
	if err != nil || timeout != "601s" || plans != "force_generic_plan" {
		t.Errorf("the session has statement_timeout %q and plan_cache_mode %q (%v)", timeout, plans, err)
	}

	for _, settings := range []string{"pool_mode = transaction", "pool_mode = transaction\nserver_round_robin = 1", "pool_mode = statement"} {
		url := server.Pooler(settings)
		_, migrateErr := Migrate(s.ctx, url, regions, log)
		_, openErr := Open(s.ctx, testConfig(url), testDeps())
		for _, err := range []error{migrateErr, openErr} {
			if err == nil || !strings.Contains(err.Error(), "set pool_mode = session") {
				t.Errorf("with %q the error is %v", settings, err)
			}
		}
	}
}
