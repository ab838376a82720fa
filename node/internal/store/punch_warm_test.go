package store

import (
	"context"
	"strings"
	"testing"
	"time"

	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

// opened is what the pools of a DB have done so far.
type opened struct{ connections, prepares int64 }

func (db *DB) opened(t *testing.T, reader *sdkmetric.ManualReader) (o opened) {
	t.Helper()
	for _, g := range db.gateways.All {
		o.connections += g.Writes.Stat().NewConnsCount() + g.Reads.Stat().NewConnsCount() + g.Control.Stat().NewConnsCount()
	}
	var all metricdata.ResourceMetrics
	if err := reader.Collect(context.Background(), &all); err != nil {
		t.Fatal(err)
	}
	for _, scope := range all.ScopeMetrics {
		for _, m := range scope.Metrics {
			if sum, ok := m.Data.(metricdata.Sum[int64]); ok && m.Name == "punchclock.database.prepares" {
				for _, point := range sum.DataPoints {
					o.prepares += point.Value
				}
			}
		}
	}
	return o
}

// TestAWarmNodeOpensAndPreparesNothingForItsFirstPunches counts what the first punch of each home costs, the first look
// at a punch, and the first lookup of a company. A pool that checks itself during a punch opens one more connection, so
// one of three nodes must need nothing.
func TestAWarmNodeOpensAndPreparesNothingForItsFirstPunches(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		companies := make(map[string]string)
		for _, home := range regions {
			companies[home] = s.company(home)
		}
		var cost opened
		for range 3 {
			if cost = s.firstPunches(t, companies); cost == (opened{}) {
				return
			}
		}
		t.Errorf("the first punches of all homes opened %d connections and prepared %d statements, want none", cost.connections, cost.prepares)
	})
}

// firstPunches returns what a warm node opens and prepares for the first punches of the companies of all homes.
func (s *testStore) firstPunches(t *testing.T, companies map[string]string) opened {
	t.Helper()
	reader, deps := sdkmetric.NewManualReader(), testDeps()
	deps.Meter = sdkmetric.NewMeterProvider(sdkmetric.WithReader(reader))
	cfg := testConfig(s.server.URL("us-east"))
	cfg.Home = "us-east"
	cfg.ConnectTimeout = cfg.Tempo.Limit(cfg.ConnectTimeout) // a warm-up does not repeat a step that times out
	db, err := Open(s.ctx, cfg, deps)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Warm(s.ctx, regions); err != nil {
		t.Fatal(err)
	}
	before := db.opened(t, reader)
	if before.prepares == 0 {
		t.Fatal("a warm node has prepared nothing")
	}
	for home, company := range companies {
		items := []punch.Item{s.item(company, home, "anna")}
		for range 2 { // the second time as a replay, which is read back
			wantCode(t, db.Writer(home).Write(s.ctx, items)[0], "")
		}
		if _, err := db.Find(s.ctx, home, items[0].Key()); err != nil {
			t.Error(err)
		}
		if _, err := db.Home(s.ctx, company); err != nil {
			t.Error(err)
		}
	}
	after := db.opened(t, reader)
	return opened{after.connections - before.connections, after.prepares - before.prepares}
}

// An operator who raises the connect timeout for a slow database expects the warm-up to wait for it too.
func TestAWarmUpWaitsAsLongAsAConnectionMayTake(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		dsn := s.server.URL("us-east")
		g := mustProxy(t, firstAddress(t, dsn))
		cfg := testConfig(through(t, g, dsn, 0))
		cfg.ConnectTimeout = time.Minute
		db := s.mustOpenWith(cfg, testDeps())
		if err := db.Warm(s.ctx, nil); err != nil {
			t.Fatal(err)
		}
		g.delay.Store(int64(dbconn.PingTimeout + 100*time.Millisecond))
		defer g.delay.Store(0)
		if err := db.Warm(s.ctx, nil); err != nil {
			t.Errorf("the warm-up of a gateway that responds within the connect timeout says %v, want no error", err)
		}
	})
}

// TestAWarmUpLeavesWhatDoesNotAnswer warms a node whose first gateway accepts and never answers. The other gateway must
// be warm when the time is up.
func TestAWarmUpLeavesWhatDoesNotAnswer(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		dsn := s.server.URL("us-east")
		g := mustProxy(t, firstAddress(t, dsn))
		cfg := testConfig(through(t, g, dsn, 1))
		cfg.Home = "us-east"
		db := s.mustOpenWith(cfg, testDeps())
		g.mute.Store(true)
		ctx, cancel := context.WithTimeout(s.ctx, 10*time.Second)
		defer cancel()
		err := db.Warm(ctx, regions)
		if err == nil || !strings.Contains(err.Error(), g.Addr().String()) {
			t.Fatalf("the warm-up says %v, want the address of the silent gateway", err)
		}
		if ctx.Err() != nil {
			t.Error("the warm-up waited for its deadline")
		}
		late := strings.Count(err.Error(), "home ") // each read of a home that a busy server did not answer in time cost a connection
		if idle := int(db.gateways.All[1].Writes.Stat().IdleConns()); idle+late < cfg.ConnectionsPerHome {
			t.Errorf("the other gateway has %d idle connections, want %d; the warm-up says %v", idle, cfg.ConnectionsPerHome, err)
		}
	})
}

// TestAWarmUpLeavesAHomeThatDoesNotAnswer lets reads of one home wait for an unfinished transaction, as they wait while
// a region's servers are away. PostgreSQL has no such reads.
func TestAWarmUpLeavesAHomeThatDoesNotAnswer(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != CockroachDB {
			t.Skip("PostgreSQL's reads never wait for a writer")
		}
		s.exec(`BEGIN`)
		defer s.exec(`ROLLBACK`)
		s.exec(`INSERT INTO homes (crdb_region, company_id, epoch) VALUES ('eu-west', '', 1)`)
		cfg := testConfig(s.server.URL("us-east"))
		cfg.Home, cfg.ConnectTimeout = "us-east", time.Second
		db := s.mustOpenWith(cfg, testDeps())
		await(t, "a warm-up names eu-west alone", func() bool { // a busy server is late for other homes too
			ctx, cancel := context.WithTimeout(s.ctx, 30*time.Second)
			defer cancel()
			err := db.Warm(ctx, regions)
			if err == nil || ctx.Err() != nil {
				t.Fatalf("the warm-up says %v, want an error before its deadline", err)
			}
			return strings.Contains(err.Error(), "home eu-west") && !strings.Contains(err.Error(), "home ap-south")
		})
	})
}
