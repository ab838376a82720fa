package store

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// openPool returns a pool without idle connections that opens two at a time. No timeout ends its statements.
func (s *testStore) openPool(dsn string, orphans int) *pool {
	s.tb.Helper()
	base, err := pgxpool.ParseConfig(dsn)
	if err != nil {
		s.tb.Fatal(err)
	}
	base.ConnConfig.ConnectTimeout = time.Minute
	deps := testDeps()
	gateways, err := dbconn.Open(s.ctx, dbconn.Config{
		Base: base, NoCancelRequests: s.Engine == CockroachDB,
		Writes: dbconn.PoolConfig{Name: "test", Attempt: time.Hour, Size: 64, Opens: 2, Orphans: orphans},
	}, dbconn.Deps{Log: deps.Log, Meter: deps.Meter, Tracer: deps.Tracer, Prepares: s.metrics.prepares})
	if err != nil {
		s.tb.Fatal(err)
	}
	s.tb.Cleanup(gateways.Close)
	return gateways.All[0].Writes
}

// openedByConnects returns such a pool behind a proxy.
func (s *testStore) openedByConnects(t *testing.T) (*pgxpool.Pool, *proxy) {
	t.Helper()
	dsn := s.server.URL("us-east")
	g := mustProxy(t, firstAddress(t, dsn))
	return s.openPool(through(t, g, dsn, 0), 0).Pool, g
}

func TestNoConnectionIsOpenedForACallerWhoHasLeft(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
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

// TestAnInterruptedStatementEndsOnTheServer counts the handshakes that this costs. Only PostgreSQL needs one.
func TestAnInterruptedStatementEndsOnTheServer(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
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
