package store

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
	"github.com/punchclock/punchclock/node/punch"
)

// replicated starts a primary and a synchronous standby, migrates them through a URL that names the standby first, and
// opens that URL as a node does.
func replicated(t *testing.T) (s *testStore, primary, standby *replicas.Server) {
	t.Helper()
	t.Parallel()
	servers := replicas.Start(t, 1)
	url := replicas.URL(servers[1], servers[0])
	if _, err := Migrate(t.Context(), url, regions, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatalf("migrate with the standby first: %v", err)
	}
	return openAsNode(t, url), servers[0], servers[1]
}

func openAsNode(t *testing.T, url string) *testStore {
	t.Helper()
	ctx := longtest.Context(t)
	cfg := testConfig(strings.Replace(url, "postgres@", "punchclock_node@", 1))
	cfg.Home, cfg.MoveConnections, cfg.AttemptTimeout = "us-east", 1, 10*time.Minute // no timeout hides a statement that hangs
	s := &testStore{tb: t, ctx: ctx}
	s.DB = s.mustOpenWith(cfg, testDeps())
	return s
}

// tool opens the same servers as an operator's command does.
func (s *testStore) tool() *testStore {
	s.tb.Helper()
	tool := *s
	tool.DB = s.mustOpenWith(testConfig(strings.Replace(s.cfg.URL, "punchclock_node@", "postgres@", 1)), testDeps())
	return &tool
}

func (s *testStore) writeOne(ctx context.Context, item punch.Item) punch.Outcome {
	return s.Writer("us-east").Write(ctx, []punch.Item{item})[0]
}

func (s *testStore) mustWrite(item punch.Item) {
	s.tb.Helper()
	if o := s.writeOne(s.ctx, item); o.Err != nil {
		s.tb.Fatalf("the punch of %s failed: %v", item.Punch.Employee, o.Err)
	}
}

// start runs do in the background. The channel yields its error.
func start(do func() error) <-chan error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	return done
}

func TestEveryPoolFindsAndFollowsThePrimary(t *testing.T) {
	s, primary, standby := replicated(t)
	tool := s.tool()
	company := tool.company("us-east")
	everyPoolWrites := func(s *testStore, when string) {
		t.Helper()
		s.mustWrite(s.item(company, "us-east", "anna"))
		for name, of := range map[string]lane{
			"reads": readLane("us-east"), "control": controlLane, "background": backgroundLane,
		} {
			var readOnly string
			err := s.retryRead(s.ctx, of, func(ctx context.Context, p *pool) error {
				return p.QueryRow(ctx, `SHOW transaction_read_only`).Scan(&readOnly)
			})
			if err != nil || readOnly != "off" {
				t.Errorf("%s, the pool %s has transaction_read_only = %q (%v)", when, name, readOnly, err)
			}
		}
	}
	everyPoolWrites(s, "with the standby first")
	everyPoolWrites(openAsNode(t, s.cfg.URL+"&target_session_attrs=read-write"), "with target_session_attrs")
	if _, err := tool.AddRegion(s.ctx, "sa-east", func(string) {}); err != nil {
		t.Errorf("add a region with the standby first: %v", err)
	}

	primary.Crash()
	if _, err := s.Switches(s.ctx); err == nil {
		t.Error("the standby answered a read that needs the primary")
	}
	command := start(func() error { _, err := tool.Switches(s.ctx); return err })
	standby.Promote()
	if err := <-command; err != nil {
		t.Errorf("a command did not wait out the failover: %v", err)
	}
	everyPoolWrites(s, "after a failover")

	primary.Follow(standby)
	standby.Crash()
	primary.Promote()
	everyPoolWrites(s, "after a failover back")
	primary.Await(`SELECT count(*) = 4 FROM punches`)
}

// TestAStatementOnAReplacedPrimaryIsAborted keeps the old primary running, as on the minority side of a partition.
func TestAStatementOnAReplacedPrimaryIsAborted(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	s, old, standby := replicated(t)
	item := s.item(s.tool().company("us-east"), "us-east", "anna")
	disconnect(old, standby)
	ctx, cancel := context.WithCancel(t.Context()) // a deadline would end the first attempt halfway
	defer context.AfterFunc(s.ctx, cancel)()
	written := start(func() error { return s.writeOne(ctx, item).Err })
	old.Await(waitsForStandby)
	standby.Promote()
	if err := <-written; err != nil {
		t.Fatal(err)
	}
	standby.Await(`SELECT count(*) = 1 FROM punches`)
}

// TestAnOldPrimaryThatReturnsGetsNoPunch lets it accept writes without any standby, so only the node can prevent them.
func TestAnOldPrimaryThatReturnsGetsNoPunch(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	s, old, standby := replicated(t)
	company := s.tool().company("us-east")
	old.Crash()
	standby.Promote()
	old.Start()
	old.Set("synchronous_standby_names", "")
	s = openAsNode(t, replicas.URL(old, standby))
	s.mustWrite(s.item(company, "us-east", "anna"))
	standby.Await(`SELECT count(*) = 1 FROM punches`)

	standby.Crash()
	ctx, cancel := context.WithTimeout(s.ctx, 2*time.Second)
	defer cancel()
	wantCode(t, s.writeOne(ctx, s.item(company, "us-east", "ben")), punch.Unavailable)
	await(t, "errors say why the writable server is not used", func() bool {
		_, err := s.Switches(s.ctx)
		return strings.Contains(err.Error(), "restart the nodes")
	})
	if err := s.gateways.All[0].Writes.Ping(s.ctx); err == nil || !strings.Contains(err.Error(), old.Addr+" is an old primary") {
		t.Errorf("a statement for the old primary returned %v", err)
	}
	old.Await(`SELECT count(*) = 0 FROM punches`)
}

func TestAURLWithoutAPrimarySaysSo(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	s, primary, standby := replicated(t)
	alone := s.mustOpenWith(testConfig(replicas.URL(standby)), testDeps())
	err := alone.transaction(s.ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return setControl(ctx, tx, "x", "{}") })
	if dbconn.Classify(err) != dbconn.CauseWrongHost || !strings.Contains(err.Error(), standby.Addr+" is read-only") {
		t.Errorf("a write to a standby returned %v", err)
	}
	primary.Crash()
	ctx, cancel := context.WithTimeout(s.ctx, 8*time.Second)
	defer cancel()
	_, err = Open(ctx, s.cfg, testDeps())
	if err == nil || !strings.Contains(err.Error(), standby.Addr+" is read-only; "+primary.Addr+" does not answer") {
		t.Errorf("opening without a primary returned %v", err)
	}
}
