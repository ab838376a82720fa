package costs

import (
	"context"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alecthomas/kong"
	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/leavers"
	"github.com/punchclock/punchclock/node/internal/api"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/batcher"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/opengate"
	"github.com/punchclock/punchclock/node/internal/testkit/standin"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// node is the public API with the parts behind it, wired as package node wires them. A whole node cannot run in a bubble,
// because its listeners would stop the clock.
type node struct {
	http.Handler
	settings  config.Node
	telemetry store.Deps
	db        *store.DB
	directory *region.Directory
	cluster   *region.Cluster
	folder    *fold.Folder
	started   time.Time
}

var self = region.Member{Node: "n1", Region: home, State: region.Ready, Weight: 100, PublicURL: "https://clock.example"}

func homes() []region.Name { return []region.Name{home} }

func startNode(t *testing.T, databaseURL string) *node {
	n := &node{settings: defaultSettings(t), telemetry: newTelemetry(t), cluster: new(region.Cluster), started: time.Now()}
	n.cluster.Set(region.NewView(self.Node, []region.Member{self}))
	n.db = openStore(t, databaseURL, n.telemetry)
	t.Cleanup(n.db.Close)
	n.startDirectory(t)
	n.startFolder(t)

	reads := dispatch.Reads{Directory: n.directory, Store: n.db}
	recorder := n.startDispatch(t)
	deps := standin.Deps()
	deps.Recorder = recorder
	deps.Full = recorder.Full
	deps.Reader = reads
	deps.Homes = standin.Homes(reads)
	deps.Auth = n.startTokens(t)
	deps.Leavers = n.startLeavers(t, reads)
	deps.Store = n.db
	deps.Imports = n.db
	deps.ResendSince = n.db.ResendSince
	deps.Settle = n.folder.Settle
	deps.Cluster = n.cluster
	deps.Log = n.telemetry.Log
	deps.Meter = n.telemetry.Meter
	deps.Tracer = n.telemetry.Tracer
	handler, err := api.New(api.Config{
		Node: self.Node, Region: home, PunchTimeout: n.settings.PunchTimeout, MaxBody: n.settings.Public.MaxBody,
	}, deps)
	check(t, err)
	t.Cleanup(handler.Close)
	n.Handler = handler
	synctest.Wait()
	return n
}

// awaitPolls returns when the polls for sessions and leavers have just run, which leaves five seconds without any.
func (n *node) awaitPolls() {
	const bothEvery = 10 * time.Second
	synctest.Sleep(bothEvery - time.Since(n.started)%bothEvery)
}

// awaitQuiet is like awaitPolls, and also loads the directory again, so that no request happens to refresh its company's entry.
func (n *node) awaitQuiet(t *testing.T) {
	const connectionsLast = 10 * time.Minute // the shortest lifetime that package dbconn gives a connection
	n.awaitPolls()
	if age := time.Since(n.started); age >= connectionsLast {
		t.Fatalf("the node is %s old, so a new connection could be counted; start another node for further operations", age)
	}
	check(t, n.db.Homes(t.Context(), region.DefaultDirectoryConfig().Capacity, n.directory.Put))
}

// defaultSettings returns the defaults of `punchclock node`.
func defaultSettings(t *testing.T) (settings config.Node) {
	parser, err := kong.New(&settings, kong.Vars{"hostname": self.Node})
	check(t, err)
	parsed, err := kong.Trace(parser, nil)
	check(t, err)
	check(t, parsed.ApplyDefaults())
	return settings
}

// newTelemetry keeps metrics and samples no trace, like a node without an exporter. Warnings appear in the test's output.
func newTelemetry(t *testing.T) store.Deps {
	return store.Deps{
		Log:    slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
		Meter:  sdkmetric.NewMeterProvider(sdkmetric.WithReader(sdkmetric.NewManualReader())),
		Tracer: sdktrace.NewTracerProvider(sdktrace.WithSampler(sdktrace.NeverSample())),
	}
}

// openStore opens one connection for each kind of work, because each connection has its own plans, and it would be left
// to chance which of several runs a statement. The timeouts are long because PostgreSQL applies them in real time.
func openStore(t *testing.T, url string, telemetry store.Deps) *store.DB {
	db, err := store.Open(t.Context(), store.Config{
		URL: url, Home: home, ConnectionsPerHome: 1, ReadConnections: 1, MoveConnections: 1,
		ConnectTimeout: 10 * time.Minute, AttemptTimeout: 10 * time.Minute,
	}, telemetry)
	check(t, err)
	check(t, db.CheckSchema(t.Context()))
	return db
}

func (n *node) startDirectory(t *testing.T) {
	cfg := region.DefaultDirectoryConfig()
	var err error
	n.directory, err = region.NewDirectory(cfg, region.DirectoryDeps{Source: n.db})
	check(t, err)
	t.Cleanup(n.directory.Close)
	check(t, n.db.Homes(t.Context(), cfg.Capacity, n.directory.Put))
}

// startFolder starts a folder that does not sweep. It takes itself to be in another region, and so leaves the sweep to
// the home's node.
func (n *node) startFolder(t *testing.T) {
	var err error
	n.folder, err = fold.New(fold.DefaultConfig("visitor", "elsewhere"), fold.Deps{
		Store: n.db, Present: store.Present{DB: n.db}, View: n.cluster.Snapshot, Homes: homes,
		Level: opengate.Open{}.Level, Busy: func(region.Name) float64 { return 0 },
		Clock: time.Now, Log: n.telemetry.Log, Meter: n.telemetry.Meter, Tracer: n.telemetry.Tracer,
	})
	check(t, err)
	t.Cleanup(func() { check(t, n.folder.Close(context.Background())) })
}

func (n *node) startDispatch(t *testing.T) *dispatch.Dispatch {
	rates, err := admission.NewRates(admission.RatesConfig{
		EmployeeBurst: n.settings.Employee.Burst, EmployeeInterval: n.settings.Employee.Interval,
	})
	check(t, err)
	queue := n.settings.Queue
	d, err := dispatch.New(dispatch.Config{
		MaxFutureSkew: n.settings.MaxFutureSkew, CallTimeout: n.settings.PunchTimeout, Capacity: uint32(queue.MaxItems),
	}, dispatch.Deps{
		Directory: n.directory, Router: region.NewRouter(self, n.cluster, new(region.Switches)), Store: n.db, Rates: rates,
		Present: func(string) bool { return true },
		OpenLocal: func(context.Context, region.Name) (dispatch.Batcher, error) {
			return batcher.New(batcher.Config{
				MaxSpacing: 250 * time.Millisecond, // a node's
				Home:       home, Kind: "database", MaxItems: queue.MaxItems, MaxBytes: queue.MaxBytes, MaxWait: queue.MaxWait,
				MaxBatchItems: n.settings.Batch.MaxItems, MaxWrites: 1, Spans: tracing.BatchSpec{Name: "batch.write", Item: "punch.commit"},
			}, batcher.Deps{
				Writer: delayedWriter{n.db.Writer(home)}, Observer: n.folder,
				Log: n.telemetry.Log, Meter: n.telemetry.Meter, Tracer: n.telemetry.Tracer,
			})
		},
		Log: n.telemetry.Log, Meter: n.telemetry.Meter, Tracer: n.telemetry.Tracer,
	})
	check(t, err)
	t.Cleanup(func() { check(t, d.Close(context.Background())) })
	return d
}

// delayedWriter lets a commit take a little longer than the time between two presses. If it took no time on the bubble's
// clock, every press would find the batcher idle and be written alone.
type delayedWriter struct{ batcher.Writer }

func (w delayedWriter) Write(ctx context.Context, items []punch.Item) []punch.Outcome {
	time.Sleep(4 * time.Millisecond)
	return w.Writer.Write(ctx, items)
}

// startTokens starts a verifier, which loads all sessions. It needs a file of keys, although no caller has a signed token.
func (n *node) startTokens(t *testing.T) *auth.Verifier {
	key, err := auth.NewDevelopmentKey()
	check(t, err)
	keys := filepath.Join(t.TempDir(), "jwks.json")
	check(t, key.WriteJWKS(keys))
	verifier, err := auth.New(
		auth.Config{JWKS: keys, Issuer: n.settings.Tokens.Issuer, Audience: n.settings.Tokens.Audience, Development: true},
		auth.Deps{Sessions: n.db, Clock: time.Now, Log: n.telemetry.Log, Meter: n.telemetry.Meter},
	)
	check(t, err)
	t.Cleanup(verifier.Close)
	check(t, verifier.Start(t.Context()))
	return verifier
}

func (n *node) startLeavers(t *testing.T, reads dispatch.Reads) *leavers.Guard {
	guard := leavers.New(func(ctx context.Context, company string) (limits access.Limits, err error) {
		err = reads.AtHome(ctx, company, func(home string) error {
			limits, err = n.db.AccessLimits(ctx, home, company)
			return err
		})
		return limits, err
	}, n.directory.Known, tempo.Tempo{})
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { guard.Watch(t.Context(), n.db, homes) })
	running.Go(func() { guard.Run(t.Context()) })
	return guard
}
