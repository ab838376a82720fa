package crdb

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// openedByConnects returns a pool behind a proxy. It has no idle connections, and opens two at a time.
func (s *store) openedByConnects(t *testing.T) (*pgxpool.Pool, *proxy) {
	t.Helper()
	dsn := s.server.URL("us-east")
	g := mustProxy(t, firstAddress(t, dsn))
	cfg, err := pgxpool.ParseConfig(through(t, g, dsn, 0))
	if err != nil {
		t.Fatal(err)
	}
	cfg.MaxConns = 64
	c := &connects{Tracer: otelpgx.NewTracer(), metrics: s.metrics, files: &tlsFiles{url: cfg.ConnString(), log: s.log}, engine: s.Engine, timeout: time.Minute}
	c.use(cfg, 2)
	p, err := pgxpool.NewWithConfig(s.ctx, cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p, g
}

func TestNoConnectionIsOpenedForACallerWhoHasLeft(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *store) {
		p, g := s.openedByConnects(t)
		g.mute.Store(true)
		ctx, leave := context.WithCancel(s.ctx)
		defer leave()
		var callers sync.WaitGroup
		for range 20 {
			callers.Go(func() { _ = p.Ping(ctx) }) // it fails when the caller leaves
		}
		await(t, "two attempts are under way, and the others wait", func() bool { return g.opened.Load() == 2 && p.Stat().ConstructingConns() == 20 })
		leave()
		callers.Wait()
		await(t, "no attempt waits", func() bool { return p.Stat().ConstructingConns() == 2 })
	})
}

func TestLateAttemptsLeaveOneAtATime(t *testing.T) {
	c := &connects{files: &tlsFiles{}, timeout: time.Second}
	cfg, err := pgxpool.ParseConfig("postgres://nowhere")
	if err != nil {
		t.Fatal(err)
	}
	c.use(cfg, 3)
	late, refused := fmt.Errorf("connect: %w", context.DeadlineExceeded), errors.New("refused")
	for i, step := range []struct {
		result   error
		free     int
		patience time.Duration
	}{
		{refused, 3, time.Second}, {late, 2, 2 * time.Second}, {late, 1, 4 * time.Second}, {late, 1, 4 * time.Second},
		{refused, 1, 4 * time.Second}, {nil, 2, time.Second}, {nil, 3, time.Second}, {nil, 3, time.Second},
	} {
		if err := c.begin(t.Context(), &pgx.ConnConfig{}); err != nil {
			t.Fatal(err)
		}
		c.end(step.result)
		if free := cap(c.slots) - len(c.slots); free != step.free || c.patience() != step.patience {
			t.Fatalf("after attempt %d: %d at a time for %s, want %d for %s", i+1, free, c.patience(), step.free, step.patience)
		}
	}
}

// TestAnInterruptedStatementEndsOnTheServer counts the handshakes that this costs. Only PostgreSQL needs one.
func TestAnInterruptedStatementEndsOnTheServer(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *store) {
		p, g := s.openedByConnects(t)
		sql := `SELECT pg_sleep(3600), '` + s.company("us-east") + `' AS name`
		running := func() int {
			return s.count(s.dialect(`SELECT count(*) FROM [SHOW CLUSTER STATEMENTS] WHERE query = $1`,
				`SELECT count(*) FROM pg_stat_activity WHERE query = $1 AND state = 'active'`), sql)
		}
		ctx, leave := context.WithCancel(s.ctx)
		defer leave()
		var caller sync.WaitGroup
		caller.Go(func() { _, _ = p.Exec(ctx, sql) }) // it fails when the caller leaves
		await(t, "the statement runs", func() bool { return running() == 1 })
		leave()
		caller.Wait()
		await(t, "the statement has ended", func() bool { return running() == 0 })
		if got, want := g.opened.Load(), map[Engine]int64{CockroachDB: 1, PostgreSQL: 2}[s.Engine]; got != want {
			t.Errorf("%d connections were opened, want %d", got, want)
		}
	})
}
