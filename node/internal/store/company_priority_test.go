package store

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/leave"
)

func TestOnlyUnattendedChangesRunInTheBackground(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		cfg := s.cfg
		cfg.MoveConnections = 1
		db, company := s.mustOpenWith(cfg, testDeps()), s.company("us-east")
		background := db.gateways.Pick(0).Background
		err := db.PutLeavePolicy(s.ctx, company, "", leave.DefaultPolicy())
		if n := background.Stat().AcquireCount(); err != nil || n != 0 {
			t.Errorf("a manager's change took %d background connections, want none: %v", n, err)
		}
		err = db.SaveNotices(s.ctx, company, nil, time.Now())
		if n := background.Stat().AcquireCount(); err != nil || n == 0 {
			t.Errorf("the mail pass took no background connection: %v", err)
		}
	})
}

// Punches of every home need the same pool, to look up their companies.
func TestAStuckHomesChangesLeaveConnectionsToOthers(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		other, release := s.company("eu-west"), make(chan struct{})
		var companies []string
		for range s.gateways.Pick(0).Control.Stat().MaxConns() {
			companies = append(companies, s.company("us-east"))
		}
		var stuck atomic.Int32
		var changes sync.WaitGroup
		defer changes.Wait()
		defer close(release)
		for _, company := range companies {
			changes.Go(func() {
				_ = s.withCompanyLock(s.ctx, controlLane, company, func(context.Context, *companyView, sheetLock) error { stuck.Add(1); <-release; return nil })
			})
		}
		await(t, "changes are stuck", func() bool { return stuck.Load() >= controlConnections })
		for range companies { // meanwhile the remaining ones would get their connections
			if err := s.PutLeavePolicy(s.ctx, other, "", leave.DefaultPolicy()); err != nil || stuck.Load() > controlConnections {
				t.Fatalf("%d changes of one home hold connections, and another home's change returned %v", stuck.Load(), err)
			}
		}
	})
}
