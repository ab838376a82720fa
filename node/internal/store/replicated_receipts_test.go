package store

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/replicas"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	waiters         = `FROM pg_stat_activity WHERE wait_event = 'SyncRep'`
	waitsForStandby = `SELECT count(*) > 0 ` + waiters
)

// disconnect stops replication while both servers keep running.
func disconnect(primary, standby *replicas.Server) {
	standby.Set("primary_conninfo", "")
	primary.Await(`SELECT count(*) = 0 FROM pg_stat_replication`)
}

// awaitOrAnswer returns once n commits wait for the standby, and fails if a caller gets its answer first.
func awaitOrAnswer(t *testing.T, primary *replicas.Server, n int, calls map[string]<-chan error) {
	t.Helper()
	await(t, fmt.Sprint(n, " commits wait for the standby"), func() bool {
		for name, done := range calls {
			select {
			case err := <-done:
				t.Fatalf("%s returned %v while no standby had the row", name, err)
			default:
			}
		}
		return primary.Holds(fmt.Sprintf(`SELECT count(*) = %d %s`, n, waiters))
	})
}

// TestACancelledWaitForTheStandbyIsNoReceipt holds against PostgreSQL reporting such a commit as a success.
func TestACancelledWaitForTheStandbyIsNoReceipt(t *testing.T) {
	s, primary, standby := replicated(t)
	item := s.item(s.tool().company("us-east"), "us-east", "anna")
	primary.Set("client_min_messages", "error") // neither default may weaken a receipt
	primary.Set("synchronous_commit", "local")
	s = openAsNode(t, s.cfg.URL)
	standby.Crash()
	var outcome punch.Outcome
	calls := map[string]<-chan error{
		"a punch": start(func() error { outcome = s.writeOne(s.ctx, item); return outcome.Err }),
		"a transaction whose repetition changes nothing": start(func() error {
			return s.transaction(s.ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
				_, err := tx.Exec(ctx, `INSERT INTO revocations (company_id, subject, role, revoked_at) VALUES ($1, 'ben', 'manager', now())
					ON CONFLICT DO NOTHING`, item.Punch.Company)
				return err
			})
		}),
	}
	awaitOrAnswer(t, primary, 2, calls)
	primary.Exec(`SELECT pg_cancel_backend(pid) ` + waiters)
	primary.Await(`SELECT EXISTS (SELECT FROM punches) AND EXISTS (SELECT FROM revocations)`)
	awaitOrAnswer(t, primary, 2, calls)

	standby.Start()
	for name, done := range calls {
		if err := <-done; err != nil {
			t.Errorf("%s failed with the standby back: %v", name, err)
		}
	}
	if outcome.Receipt.Replayed {
		t.Error("the first receipt of the punch calls it a replay")
	}
}

// TestARowThatOnlyThePrimaryHasIsNoReceipt restarts the primary while a commit waits, which makes its row visible.
func TestARowThatOnlyThePrimaryHasIsNoReceipt(t *testing.T) {
	s, primary, standby := replicated(t)
	company := s.tool().company("us-east")
	item := s.item(company, "us-east", "anna")
	standby.Crash()
	ctx, cancel := context.WithCancel(s.ctx)
	first := start(func() error { return s.writeOne(ctx, item).Err })
	primary.Await(waitsForStandby)
	cancel()
	if err := <-first; punch.CodeOf(err) != punch.Unavailable {
		t.Fatalf("a punch without a standby returned %v", err)
	}
	primary.Exec(`SET synchronous_commit = local; INSERT INTO changes (crdb_region, company_id, seq, kind, employee_id, document, changed_at)
		VALUES ('us-east', '` + company + `', 1, 'day', 'anna', '{}', now())`)
	primary.Crash()
	primary.Start()
	primary.Await(`SELECT EXISTS (SELECT FROM punches)`)

	cfg := s.cfg
	cfg.ReadConnections = 8
	s.DB = s.mustOpenWith(cfg, testDeps())
	stale := item // the fence stops its insert, which therefore writes nothing and waits for nobody
	stale.Punch.Epoch++
	calls := map[string]<-chan error{
		"a replay":                   start(func() error { return s.writeOne(s.ctx, item).Err }),
		"a replay on an old route":   start(func() error { return s.writeOne(s.ctx, stale).Err }),
		"a lookup":                   start(func() error { _, err := s.Find(s.ctx, "us-east", item.Punch.Key()); return err }),
		"a read of the feed of days": start(func() error { _, err := s.Changes(s.ctx, "us-east", company, 0, 10); return err }),
		"a list": start(func() error {
			q := punch.Query{Company: company, Employee: "anna", From: time.Now().Add(-time.Hour), To: time.Now().Add(time.Hour), Limit: 9}
			_, err := s.List(s.ctx, "us-east", q)
			return err
		}),
	}
	awaitOrAnswer(t, primary, len(calls), calls)

	standby.Start()
	for name, done := range calls {
		if err := <-done; err != nil {
			t.Errorf("%s failed with the standby back: %v", name, err)
		}
	}
	primary.Crash()
	standby.Promote()
	standby.Await(`SELECT count(*) = 1 FROM punches`)
}
