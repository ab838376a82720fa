package rehome_test

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

// heldLock is a transaction on PostgreSQL that keeps a lock.
type heldLock struct {
	*testStore
	pid     uint32
	release func()
}

func (s *testStore) holdLock(sql string) heldLock {
	s.t.Helper()
	conn := s.connect()
	if _, err := conn.Exec(s.ctx, `BEGIN; `+sql); err != nil {
		s.t.Fatalf("%s: %v", sql, err)
	}
	return heldLock{s, conn.PgConn().PID(), func() { _ = conn.Close(s.ctx) }}
}

// start runs do, and returns when it has ended or when so many sessions queue for the lock.
func (l heldLock) start(waiters int, do func() error) <-chan error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	const queue = `WITH RECURSIVE q (pid) AS (SELECT $1::int4
		UNION SELECT a.pid FROM pg_stat_activity AS a, q WHERE q.pid = ANY (pg_blocking_pids(a.pid))) SELECT count(*) - 1 FROM q`
	for len(done) == 0 && l.count(queue, l.pid) < waiters {
		time.Sleep(10 * time.Millisecond) // poll
	}
	return done
}

func TestGivingUpLeavesOneWritableHome(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.server.Engine != cluster.Postgres {
			t.Skip("the test reads PostgreSQL's lock queues")
		}
		old, home := mustOldDeployment(t)
		for _, when := range []string{"during the copy", "after the copy", "after the copy was killed"} {
			company := old.company(home)
			ctx, kill := context.WithCancel(s.ctx)
			adopt := func() error { _, err := s.Adopt(ctx, old.DB, company, "eu-west"); return err }
			lock := old.holdLock(`LOCK TABLE revocations`) // the last table of the copy
			adopted, early := lock.start(1, adopt), when == "during the copy"
			if !early {
				copying, running := lock, adopted
				lock = s.holdLock(`SELECT FROM companies WHERE company_id = '` + company + `' FOR UPDATE`)
				adopted = lock.start(1, func() error { copying.release(); return <-running })
			}
			returned := lock.start(2, func() error { return s.Return(s.ctx, old.DB, company) })
			if when == "after the copy was killed" {
				kill()
				if <-adopted == nil {
					t.Error("the killed run has succeeded")
				}
				ctx = s.ctx
				adopted = lock.start(0, adopt)
			}
			lock.release()
			adoptErr, returnErr := <-adopted, <-returned
			kill()
			const fences = `SELECT count(*) FROM homes WHERE company_id = $1`
			inOld, inNew := old.count(fences, company) == 1, s.count(fences, company) == 1
			if inOld != early || inNew == early || inOld != (returnErr == nil) || inNew != (adoptErr == nil) {
				t.Errorf("giving up %s: open in the old deployment: %t (%v), and in the new one: %t (%v)", when, inOld, returnErr, inNew, adoptErr)
			}
		}
	})
}

// TestAWaitingFenceHoldsUpNoOtherHome uses generic plans, which lock the partitions of all regions.
func TestAWaitingFenceHoldsUpNoOtherHome(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != store.PostgreSQL {
			t.Skip("the test reads PostgreSQL's lock queues")
		}
		s, home := mustOldDeployment(t) // without the locks of other tests
		if _, err := s.AddRegion(s.ctx, "eu-west", func(string) {}); err != nil {
			t.Fatal(err)
		}
		folded, other := s.company(home), s.where(s.company("eu-west"))
		node := mustOpen(t, s.server, s.url+"&plan_cache_mode=force_generic_plan")
		share := `SELECT FROM homes WHERE crdb_region = '` + home + `' AND company_id = '` + folded + `' FOR SHARE`
		fold := s.holdLock(share)
		suspended := fold.start(1, func() error {
			_, err := s.Suspend(s.ctx, access.Operator("test"), folded, store.Suspension{})
			return err
		})
		punched := fold.start(2, func() error {
			return node.Writer("eu-west").Write(s.ctx, []punch.Item{item(s.ctx, other, "anna", time.Now())})[0].Err
		})
		if len(punched) == 0 || len(suspended) > 0 {
			t.Errorf("during a fold at another home, %d punches in eu-west and %d suspensions ended; want 1 and 0", len(punched), len(suspended))
		}
		// Nor does the suspension starve while each holder leaves only after the next has come.
		holders := []*pgx.Conn{s.connect(), s.connect()}
		for i := 0; len(suspended) == 0; i++ {
			_, _ = holders[i%2].Exec(s.ctx, `ROLLBACK; BEGIN; SET LOCAL lock_timeout = 50; `+share) // it fails behind the suspension
			fold.release()
			time.Sleep(10 * time.Millisecond) // a holder's work
		}
		wantCode(t, <-punched, "")
		wantCode(t, <-suspended, "")
	})
}
