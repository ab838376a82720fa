package store

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// TestAFrozenNodeLosesItsLocks stops one fold while it holds a company's lock. To the database, that looks like a node
// whose machine has lost power: the connection stays open and silent.
func TestAFrozenNodeLosesItsLocks(t *testing.T) {
	longtest.Skip(t, "it waits until the database ends an idle transaction")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("only PostgreSQL is asked to end idle transactions")
		}
		company := s.company(string(foldHome))
		s.record(company, "ann", punch.In, time.Now())
		today := attendance.DateOf(time.Now().UTC())
		work := []fold.Work{{Company: company, Spans: []fold.Span{{Employee: "ann", From: today, To: today}}}}
		s.rebuild(company, today, today) // creates the row that folds lock
		fold := func(db *DB, meanwhile func()) error {
			ctx, cancel := context.WithTimeout(s.ctx, time.Minute)
			defer cancel()
			_, err := db.Fold(ctx, foldHome, work, func(string) string { return "" }, func([]fold.Sheet) []fold.Outcome {
				meanwhile()
				return nil
			})
			return err
		}

		locked, thawed, ended := make(chan struct{}), make(chan struct{}), make(chan error, 1)
		cfg := s.cfg
		cfg.AttemptTimeout = 5 * time.Second // as in production, because the database waits for as long as an attempt
		frozen := s.mustOpenWith(cfg, testDeps())
		go func() {
			ended <- fold(frozen, sync.OnceFunc(func() {
				close(locked)
				<-thawed
			}))
		}()
		select {
		case <-locked:
		case err := <-ended:
			t.Fatalf("the first fold ended before it held the lock: %v", err)
		}
		if err := fold(s.DB, func() {}); err != nil {
			t.Errorf("another node cannot fold the company of the frozen node: %v", err)
		}
		close(thawed)
		if err := <-ended; err != nil {
			t.Errorf("the frozen node did not repeat its fold when it woke up: %v", err)
		}
	})
}
