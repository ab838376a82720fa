package node_test

import (
	"context"
	"fmt"
	"maps"
	"os/exec"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// TestAShopMovesToThreeRegions drills `punchclock migrate-from` while devices with outboxes punch. Every press must end
// as one row in the new home, with the time of its receipt.
func TestAShopMovesToThreeRegions(t *testing.T) {
	longtest.SkipLanding(t, "it starts two deployments")
	for _, engine := range mustEngines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			old, next := mustOwnCluster(t, cluster.Postgres, "shop"), mustOwnCluster(t, engine.Name, regions...)
			mustPunchclock(t, "company", "create", "shop", "--name=Shop", "--home-region=shop", "--time-zone=UTC",
				"--database-url", old.DatabaseURL("shop"))
			s := &shopDevices{receipts: make(map[string]int64)}
			s.leadTo(t, old.Nodes()[0])
			stop := s.start(t)
			defer stop()
			eventually(t, "the old deployment gives receipts", func() bool { return s.acknowledged() >= 200 })

			mustPunchclock(t, "migrate-from", "shop", "--home-region=eu-west", "--from-url", old.DatabaseURL("shop"),
				"--database-url", next.Database.URLAs("punchclock_migrator", cluster.DatabaseName, "eu-west"))
			pressed := s.pressed.Load()
			eventually(t, "people punch at the closed deployment", func() bool { return s.pressed.Load() > pressed+20 })
			before := s.acknowledged()
			s.leadTo(t, next.Region("us-east")[0])
			eventually(t, "the new deployment gives receipts", func() bool { return s.acknowledged() >= before+100 })
			stop()
			kept := int(s.pressed.Load()) - s.acknowledged()
			s.flush(t)

			stored := recordedIn(t, next, "eu-west")
			t.Logf("%d presses: %d acknowledged before the move, %d kept in outboxes", s.pressed.Load(), before, kept)
			if kept == 0 || len(stored) != int(s.pressed.Load()) || !maps.Equal(stored, s.receipts) {
				t.Errorf("%d rows and %d receipts; want a row with its receipt's time for each press, some from outboxes",
					len(stored), len(s.receipts))
			}
		})
	}
}

// shopDevices are devices that know the service by one name.
type shopDevices struct {
	service atomic.Pointer[client.Client]
	pressed atomic.Int64
	boxes   []*client.Outbox

	mu       sync.Mutex       // guards receipts
	receipts map[string]int64 // the microsecond of recording, by id
}

// leadTo stands for a change of the DNS record.
func (s *shopDevices) leadTo(t *testing.T, n *cluster.Node) {
	t.Helper()
	c, err := client.New(client.Config{
		Endpoints: []string{n.PublicURL}, Token: client.StaticToken(token(t, "shop")), TotalTimeout: 3 * time.Second,
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	s.service.Store(c)
}

func (s *shopDevices) start(t *testing.T) (stop func()) {
	t.Helper()
	for range 8 {
		box, err := client.OpenOutbox(client.OutboxConfig{Dir: t.TempDir(), Company: "shop"})
		if err != nil {
			t.Fatal(err)
		}
		s.boxes = append(s.boxes, box)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var devices sync.WaitGroup
	for _, box := range s.boxes {
		devices.Go(func() {
			for routine.Sleep(ctx, time.Millisecond) { // so that punches are under way when the company closes
				// Each press has another employee. Otherwise the limit of an employee would end the load early.
				press := client.Request{Employee: fmt.Sprint("e", s.pressed.Add(1)), Kind: punch.In}
				if receipt, err := box.Punch(t.Context(), s.service.Load(), press); err == nil {
					s.note(receipt)
				} else if client.IsFinal(err) {
					t.Errorf("a punch went into quarantine: %v", err)
				}
			}
		})
	}
	return func() { cancel(); devices.Wait() }
}

func (s *shopDevices) flush(t *testing.T) {
	t.Helper()
	for _, box := range s.boxes {
		eventually(t, "an outbox is empty", func() bool {
			done, err := box.Flush(t.Context(), s.service.Load())
			s.note(done.Receipts...)
			return err == nil && done.Kept == 0
		})
	}
}

func (s *shopDevices) note(receipts ...client.Receipt) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range receipts {
		s.receipts[r.ID.String()] = r.RecordedAt.UnixMicro()
	}
}

func (s *shopDevices) acknowledged() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.receipts)
}

// recordedIn returns the microsecond of recording of each punch. Each must have one row, in the home.
func recordedIn(t *testing.T, c *cluster.Cluster, home string) map[string]int64 {
	t.Helper()
	ctx := longtest.Context(t)
	conn, err := pgx.Connect(ctx, c.DatabaseURL(home))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx) //nolint:errcheck // only read
	rows, err := conn.Query(ctx, `SELECT punch_id::text, crdb_region::text, recorded_at FROM punches`)
	if err != nil {
		t.Fatal(err)
	}
	var id, in string
	var at time.Time
	stored := make(map[string]int64)
	if _, err := pgx.ForEachRow(rows, []any{&id, &in, &at}, func() error {
		if in != home || stored[id] != 0 {
			return fmt.Errorf("punch %s has a row in %s, want only one, in %s", id, in, home)
		}
		stored[id] = at.UnixMicro()
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return stored
}

func mustPunchclock(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(longtest.Context(t), mustBinary(t), args...).CombinedOutput(); err != nil {
		t.Fatalf("punchclock %v: %v\n%s", args, err, out)
	}
}
