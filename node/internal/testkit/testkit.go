// Package testkit runs nodes inside a test's process, on a database of testdb, and prepares companies through the store.
// It is for tests of the API. Tests that kill, freeze or delay a node need the processes of node/lab/cluster, and can use
// the same fixtures through Attach. No product package imports it.
//
// A node in the test's process saves linking and starting a program. Because the test imports the node's code, Go also
// knows when a cached test result is out of date, and the race detector and coverage include that code.
package testkit

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

// Config describes a deployment. Its nodes run at the tempo of tests, as package tempo explains.
type Config struct {
	// Regions get one node each. The first is the primary one.
	Regions []string
	// Flags are given to every node as on its command line, and override those of the kit.
	Flags []string
	// WithoutSealing gives the nodes no key to seal with. An empty --seal-key-file in Flags would not override the kit's.
	WithoutSealing bool
	// Relay, if set, puts the relay between the nodes and the database.
	Relay *sqlrelay.Config
}

// Deployment is a database and the nodes that serve it. Tests can share one, if each has companies of its own.
type Deployment struct {
	Database *cluster.Database
	// Store is the database as an operator's commands open it.
	Store *store.DB

	nodes       []cluster.NodeState
	dir         string // has the key that signs tokens, and the files of tests
	sealKeyFile string
	binary      func() (string, error)
	receivers   *receivers // nil after Attach

	keep  func()                        // makes Close leave data and logs behind
	stops []func(context.Context) error // in the order of starting; Close runs them in reverse
}

// launchTimeout is enough for the first migration on a busy machine.
const launchTimeout = 5 * time.Minute

// launch runs a deployment in this process, on the first of cluster.TestEngines. It returns when all nodes are ready. The
// caller must Close the deployment.
func launch(cfg Config) (*Deployment, error) {
	ctx, cancel := context.WithTimeout(context.Background(), launchTimeout)
	defer cancel()
	if cfg.Relay != nil {
		ctx = sqlrelay.With(ctx, *cfg.Relay)
	}
	d := &Deployment{keep: func() {}, receivers: new(receivers)}
	if err := d.start(ctx, cfg); err != nil {
		d.Keep()
		return nil, errors.Join(err, d.Close(ctx))
	}
	return d, nil
}

func (d *Deployment) start(ctx context.Context, cfg Config) error {
	server, err := OpenServer(ctx, cfg.Regions)
	if err != nil {
		return err
	}
	d.stops = append(d.stops, server.Close)
	if err := d.makeFolder(server); err != nil {
		return err
	}
	if d.Database, err = server.Migrated(ctx, cfg.Regions...); err != nil {
		return err
	}
	if err := d.openStore(ctx, cfg.Regions[0]); err != nil {
		return err
	}
	if err := d.makeKeys(); err != nil {
		return err
	}
	return d.startNodes(ctx, cfg)
}

// OpenServer opens the database server of the first of cluster.TestEngines.
func OpenServer(ctx context.Context, regions []string) (*testdb.Server, error) {
	engines := cluster.TestEngines()
	if len(engines) == 0 {
		return nil, errors.New("no database engine was found: run scripts/setup database")
	}
	return testdb.Open(ctx, engines[0].Name, regions, schematest.Migrate)
}

func (d *Deployment) makeFolder(server *testdb.Server) error {
	folder, err := cluster.NewFolder("", "testkit-")
	if err != nil {
		return err
	}
	d.dir = folder.Path
	d.binary = buildOnce(d.dir)
	kept := false
	d.keep = func() {
		kept = true
		server.Keep()
	}
	d.stops = append(d.stops, func(context.Context) error {
		if kept {
			folder.Leave()
			return nil
		}
		return folder.Remove()
	})
	return nil
}

func (d *Deployment) makeKeys() error {
	key, err := auth.NewDevelopmentKey()
	if err != nil {
		return err
	}
	if err := key.WriteFile(d.Path(tokenKeyFile)); err != nil {
		return err
	}
	if err := key.WriteJWKS(d.Path(publicKeysFile)); err != nil {
		return err
	}
	d.sealKeyFile = d.Path("seal.key")
	_, err = sealing.AddKey(d.sealKeyFile)
	return err
}

// Attach gives a cluster of real processes the fixtures of the kit. Closing the result leaves the cluster running.
func Attach(ctx context.Context, env *cluster.Environment) (*Deployment, error) {
	d := &Deployment{
		Database: env.Database, nodes: env.State().Nodes, dir: env.Path(""), sealKeyFile: env.SealKeyFile(),
		binary: func() (string, error) { return env.Binary, nil },
		keep:   env.Keep,
	}
	return d, d.openStore(ctx, env.Regions()[0])
}

func open(ctx context.Context, url string) (*store.DB, error) {
	cfg := store.Config{
		URL: url, ConnectionsPerHome: 1, ReadConnections: 4,
		ConnectTimeout: time.Minute, AttemptTimeout: time.Minute, // the machine may be busy with other tests
	}
	deps := store.Deps{Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()}
	return store.Open(ctx, cfg, deps)
}

func (d *Deployment) openStore(ctx context.Context, region string) (err error) {
	if d.Store, err = open(ctx, d.OperatorURL(region)); err != nil {
		return fmt.Errorf("open the store: %w", err)
	}
	d.stops = append(d.stops, func(context.Context) error {
		d.Store.Close()
		return nil
	})
	return d.Store.CheckSchema(ctx)
}

// Keep lets Close leave the nodes' logs and the data behind, which a failed test needs as evidence. It returns the folder
// with the logs.
func (d *Deployment) Keep() string {
	d.keep()
	return d.dir
}

// Close stops the deployment, or ends what Attach has opened. Start and Shared call it themselves.
// It works after ctx has ended, as a test's context has in its cleanup.
func (d *Deployment) Close(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	var errs []error
	for _, stop := range slices.Backward(d.stops) {
		errs = append(errs, stop(ctx))
	}
	d.stops = nil
	return errors.Join(errs...)
}

// URL returns the address of the public API in a region, which must have a node.
func (d *Deployment) URL(region string) string {
	i := slices.IndexFunc(d.nodes, func(n cluster.NodeState) bool { return n.Region == region })
	return d.nodes[i].PublicURL
}

// State lists the nodes for the lab's clients.
func (d *Deployment) State() cluster.State {
	return cluster.State{Nodes: d.nodes, Tempo: tempo.ForTests()}
}

// DatabaseURL returns the superuser's connection URL from a region.
func (d *Deployment) DatabaseURL(region string) string { return d.Database.URL(region) }

// OperatorURL returns the connection URL of the operators' role from a region.
func (d *Deployment) OperatorURL(region string) string {
	return d.Database.URLAs(store.OperatorRole, d.Database.Name, region)
}

// SealKeyFile returns the file of the key with which the nodes seal pay periods.
func (d *Deployment) SealKeyFile() string { return d.sealKeyFile }

// Path names a file in a folder that is removed with the deployment.
func (d *Deployment) Path(name string) string { return filepath.Join(d.dir, name) }
