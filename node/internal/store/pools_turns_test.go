package store

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

func TestABusyCompanyLeavesConnectionsToOthers(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		db := s.mustOpenWith(testConfig(s.server.URL("us-east")), testDeps())
		busy, quiet := s.company("us-east"), s.company("us-east")
		for name, c := range map[string]struct {
			share int
			use   func(ctx context.Context, hold func() error) error
		}{
			"reads": {2, func(ctx context.Context, hold func() error) error {
				_, err := db.readCompany(ctx, "us-east", fairshare.Company(ctx), board.Look{Fresh: true}, func(context.Context, *companyView) error { return hold() })
				return err
			}},
			"changes": {2, func(ctx context.Context, hold func() error) error {
				return db.transaction(ctx, controlLane.at("us-east"), func(context.Context, pgx.Tx) error { return hold() })
			}},
			"changes of access": {3, func(ctx context.Context, hold func() error) error {
				return db.transaction(ctx, controlLane, func(context.Context, pgx.Tx) error { return hold() })
			}},
			"queries": {3, func(ctx context.Context, hold func() error) error {
				return db.query(ctx, controlLane, func(ctx context.Context, p *pool) error {
					conn, err := p.Acquire(ctx)
					if err != nil {
						return err
					}
					defer conn.Release()
					return hold()
				})
			}},
		} {
			ctx, cancel := context.WithTimeout(s.ctx, 20*time.Second)
			var requests sync.WaitGroup
			holding := make(chan struct{}, 200)
			for range cap(holding) {
				requests.Go(func() {
					_ = c.use(fairshare.For(ctx, busy), func() error {
						holding <- struct{}{}
						<-ctx.Done()
						return ctx.Err()
					})
				})
			}
			await(t, "the busy company has its share of "+name, func() bool { return len(holding) >= c.share })
			if err := c.use(fairshare.For(ctx, quiet), func() error { return nil }); err != nil {
				t.Errorf("%s of another company: %v", name, err)
			}
			if _, err := db.PINHashes(fairshare.For(ctx, quiet), quiet, []string{"anna"}); err != nil {
				t.Errorf("another company's PIN check during %s: %v", name, err)
			}
			if _, err := db.Home(fairshare.For(ctx, busy), busy); err != nil {
				t.Errorf("the lookup for the busy company's punches during %s: %v", name, err)
			}
			cancel()
			requests.Wait()
		}
	})
}
