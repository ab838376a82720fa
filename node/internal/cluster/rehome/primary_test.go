package rehome_test

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/cluster/rehome"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// TestThePrimaryRegionIsLost kills the primary region of four and never starts it again. It follows the database's part of
// "Replace a lost primary region" in docs/operations/regions.md.
func TestThePrimaryRegionIsLost(t *testing.T) {
	longtest.Skip(t, "it starts four servers of CockroachDB, and removes a dead region")
	engine, err := cluster.FindEngine(cluster.Cockroach)
	if err != nil {
		t.Skipf("only CockroachDB has a primary region: %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	const lost, next = "us-east-1", "eu-west-1"
	regions := []string{lost, next, "ap-south-1", "eu-north-1"}
	server, err := cluster.StartDatabase(ctx, cluster.Config{Dir: t.TempDir(), Engine: cluster.Cockroach, Regions: regions})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Stop(context.Background()) }) // one server is dead already
	log := slog.New(slog.DiscardHandler)
	if _, err := schematest.Migrate(ctx, server.URL(lost), regions, log); err != nil {
		t.Fatal(err)
	}
	if err := server.WaitReplicated(ctx); err != nil {
		t.Fatal(err)
	}
	db, err := store.Open(ctx, store.Config{
		URL: server.URL(next), ConnectionsPerHome: 4, ReadConnections: 4, MoveConnections: 4,
		ConnectTimeout: 2 * time.Second, AttemptTimeout: 30 * time.Second,
	}, store.Deps{Log: log, Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	create := func(company, home string) {
		t.Helper()
		outcomes, err := db.CreateCompanies(ctx, access.Operator("test"), []store.Company{{ID: company, Name: company, HomeRegion: home, TimeZone: "UTC"}})
		if err != nil || outcomes[0] != nil {
			t.Fatalf("create %s: %v, %v", company, err, outcomes)
		}
	}
	create("acme", lost)
	punches := make([]punch.Punch, 50)
	for i := range punches {
		punches[i] = punch.Stamped(punch.Request{Company: "acme", Employee: fmt.Sprintf("e%d", i), ID: punch.NewID(), Kind: punch.In},
			time.Now(), next, fmt.Sprintf("%032x", i+1))
	}
	before := sendPunches(ctx, t, db, punches)

	if err := server.Kill(lost); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	after := func(what string) { t.Logf("%.1f s after the crash: %s", time.Since(began).Seconds(), what) }
	if was, err := db.PromoteRegion(ctx, next); err != nil || was != lost {
		t.Fatalf("promote %s: before it was %q, %v", next, was, err)
	}
	after(next + " is the primary region")
	if was, err := db.PromoteRegion(ctx, next); err != nil || was != next {
		t.Errorf("promoted again: %q, %v", was, err)
	}
	create("late", next) // writes a global table
	after("companies can be changed")

	if _, err := db.SetSwitches(ctx, region.Evacuation, []region.Switch{{Region: lost, Level: 1}}); err != nil {
		t.Fatal(err)
	}
	mover, err := rehome.New(rehome.DefaultConfig(), rehome.Deps{Store: db, Log: log, Meter: metricnoop.NewMeterProvider()})
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := mover.Region(ctx, lost, next); err != nil || sum.Failed != 0 || sum.Rows < len(punches) {
		t.Fatalf("move the homes of the lost region: %+v, %v", sum, err)
	}
	for i, r := range sendPunches(ctx, t, db, punches) {
		if want := before[i]; r.ID != want.ID || !r.RecordedAt.Equal(want.RecordedAt) {
			t.Fatalf("punch %d was acknowledged with %+v, and now the answer is %+v", i, want, r)
		}
	}
	after("its companies have moved, with every punch")
	if list, existed, err := db.RegionObstacles(ctx, lost, true); len(list) > 0 || !existed || err != nil {
		t.Errorf("the lost region cannot be removed: %q, %t, %v", list, existed, err)
	}
	if err := db.RemoveRegion(ctx, lost); err != nil {
		t.Fatal(err)
	}
	after("it is removed from the database")
	decommission(ctx, t, db, server, engine.Path)
	after("its server is decommissioned")
}

// send records the punches of one company where its home is.
func sendPunches(ctx context.Context, t *testing.T, db *store.DB, punches []punch.Punch) (receipts []punch.Receipt) {
	t.Helper()
	home, err := db.Where(ctx, punches[0].Company)
	if err != nil {
		t.Fatal(err)
	}
	items := make([]punch.Item, len(punches))
	for i, p := range punches {
		items[i] = punch.Item{Ctx: ctx, Punch: p}
		items[i].Route = punch.Route{HomeRegion: string(home.Home), Epoch: home.Epoch, Zone: "UTC"}
	}
	for _, o := range db.Writer(string(home.Home)).Write(ctx, items) {
		if o.Err != nil {
			t.Fatal(o.Err)
		}
		receipts = append(receipts, o.Receipt)
	}
	return receipts
}

// decommission ends the membership of the first region's server. Before that, Terraform must not destroy its disk.
func decommission(ctx context.Context, t *testing.T, db *store.DB, server *cluster.Database, cockroach string) {
	t.Helper()
	hosts := server.Hosts()
	lost, _, err := net.SplitHostPort(hosts[0].Addr)
	if err != nil {
		t.Fatal(err)
	}
	ids, err := db.ServerIDs(ctx, lost)
	if err != nil || len(ids) != 1 {
		t.Fatalf("the dead server at %s is %v, %v", lost, ids, err)
	}
	u, err := url.Parse(server.AdminURL())
	if err != nil {
		t.Fatal(err)
	}
	u.Host = hosts[1].Addr
	args := []string{
		"node", "decommission", strconv.FormatInt(ids[0], 10), "--url=" + u.String(),
		"--cluster-name=" + filepath.Base(server.Dir()), // the servers refuse other callers
	}
	for { // directly after the removal some ranges still asked for replicas in the lost region, and the command refused
		out, err := exec.CommandContext(ctx, cockroach, args...).CombinedOutput()
		if err == nil {
			break
		}
		time.Sleep(5 * time.Second)
		if ctx.Err() != nil {
			t.Fatalf("cockroach %v: %v\n%s", args, err, out)
		}
	}
	if ids, err := db.ServerIDs(ctx, lost); err != nil || len(ids) > 0 {
		t.Errorf("a decommissioned server counts still: %v, %v", ids, err)
	}
}
