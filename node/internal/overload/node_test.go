package overload_test

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/batcher"
	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// These are a node's defaults.
const (
	overloadWait = 150 * time.Millisecond
	queueWait    = 300 * time.Millisecond
	round        = 16
)

// The node runs in the first home, and also writes the punches of the second.
const (
	here  region.Name = "eu-west"
	there region.Name = "us-east"
)

// node is a simulated node. Its gate, levels, batchers and folder are the real ones, wired as package node wires them. Only
// the processor, the databases, and the handlers between those parts are models.
type node struct {
	*testing.T
	cpu       processor
	databases map[region.Name]*database
	tls       bool

	gate     *admission.Gate
	levels   *admission.Levels
	batchers map[region.Name]*batcher.Batcher
	folder   *fold.Folder
	days     days

	callers sync.WaitGroup
	seeds   uint64
	// pool holds a balancer's idle connections.
	pool chan struct{}
}

type client int

const (
	balancer client = iota // keeps its connections, and has no TLS
	phones                 // make a TLS handshake for every visit
)

// simulate runs a scenario on virtual time.
func simulate(t *testing.T, clients client, scenario func(*node)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		n := &node{
			T: t, tls: clients == phones, pool: make(chan struct{}, 20_000),
			databases: map[region.Name]*database{here: newDatabase(), there: newDatabase()},
			batchers:  make(map[region.Name]*batcher.Batcher),
		}
		n.start()
		defer n.stop()
		scenario(n)
	})
}

func (n *node) must(err error) {
	n.Helper()
	if err != nil {
		n.Fatal(err)
	}
}

func (n *node) start() {
	var err error
	n.gate, err = admission.New(admission.Config{MaxWait: overloadWait, Round: round, Handshakes: n.tls}, admission.Deps{Idle: n.cpu.idle})
	n.must(err)
	n.levels, err = admission.NewLevels(admission.LevelsDeps{
		Manual: func() uint8 { return 0 }, Gate: n.gate.State, Target: overloadWait / 2, Clock: time.Now,
	})
	n.must(err)

	log := slog.New(slog.DiscardHandler)
	meter := metricnoop.NewMeterProvider()
	tracer := tracenoop.NewTracerProvider()
	var cluster region.Cluster
	cluster.Set(region.NewView("a", []region.Member{{Node: "a", Region: here, State: region.Ready}}))
	n.days = days{node: n, received: make(map[string]time.Time)}
	n.folder, err = fold.New(fold.DefaultConfig("a", here), fold.Deps{
		Store: &n.days, View: cluster.Snapshot, Homes: func() []region.Name { return []region.Name{here} },
		Level: n.levels.Manual, Busy: n.busy, Yield: n.gate.Yield, Log: log, Meter: meter, Tracer: tracer, Clock: time.Now,
	})
	n.must(err)

	for home, db := range n.databases {
		n.batchers[home], err = batcher.New(batcher.Config{
			Home: string(home), Kind: "database", MaxItems: 10_000, MaxBytes: 1 << 24, MaxBatchItems: 512, MaxWrites: 4,
			MaxWait: queueWait, MaxSpacing: 250 * time.Millisecond,
		}, batcher.Deps{Writer: writer{n, db}, Observer: n.folder, Log: log, Meter: meter, Tracer: tracer})
		n.must(err)
	}
	n.folder.Start()
}

func (n *node) stop() {
	n.callers.Wait()
	for _, b := range n.batchers {
		n.must(b.Close(context.Background()))
	}
	n.must(n.folder.Close(context.Background()))
	n.gate.Close()
}

func (n *node) busy(home region.Name) float64 {
	if n.batchers[home].Queueing() > overload.SlowQueueing {
		return 1
	}
	return 0
}

// writer inserts the batches of a home.
type writer struct {
	node *node
	db   *database
}

func (w writer) Write(_ context.Context, items []punch.Item) []punch.Outcome {
	w.node.cpu.work(costOfStatement)
	w.db.run(databaseStatement + time.Duration(len(items))*databaseInsert)
	now := time.Now()
	outcomes := make([]punch.Outcome, len(items))
	for i := range items {
		outcomes[i].Receipt = punch.Receipt{PunchedAt: now, RecordedAt: now}
		w.node.days.expect(items[i].Employee)
	}
	return outcomes
}

// connect gives a request its connection, as package listener does, and reports whether it has one.
func (n *node) connect(source string) bool {
	if !n.tls {
		select {
		case <-n.pool:
			return true
		default:
		}
	}
	n.cpu.work(costOfReset)
	if !n.gate.EnterConnection(source) {
		return false
	}
	n.cpu.work(costOfAccept)
	if !n.tls {
		return true
	}
	if !n.gate.EnterHandshake(source) {
		return false
	}
	n.cpu.work(costOfHandshake)
	time.Sleep(mobileTrip)
	return true
}

// mobileTrip is the round trip of a mobile network, which passes between a handshake and its first request.
const mobileTrip = 60 * time.Millisecond

// release returns a balancer's connection to its pool, unless the node has closed it with a refusal.
func (n *node) release(refused bool) {
	if n.tls || (refused && n.gate.Swamped()) {
		return
	}
	n.pool <- struct{}{}
}

// enter reads a request and asks whether it may enter, as package api does.
func (n *node) enter(class admission.Class, home region.Name, company string) (retryAfter time.Duration, ok bool) {
	n.cpu.work(costOfRequest)
	if retryAfter, ok = n.levels.Serves(class); !ok {
		return retryAfter, false
	}
	if class == admission.Interactive && n.batchers[home].Full(company) {
		if home != here {
			return time.Second, false
		}
		return n.gate.Refuse(class, company, 1), false
	}
	return n.gate.Enter(class, company, 1)
}

func punchOf(home region.Name, company, employee string) (p punch.Punch) {
	p.Company = company
	p.Employee = employee
	p.HomeRegion = string(home)
	return p
}

func (n *node) record(ctx context.Context, home region.Name, company, employee string) error {
	_, err := n.batchers[home].Record(ctx, punchOf(home, company, employee))
	return err
}

// read runs a read that costs the database so much, unless its caller leaves while it waits for a connection.
func (n *node) read(ctx context.Context, home region.Name, cost time.Duration) error {
	db := n.databases[home]
	select {
	case db.readers <- struct{}{}:
		defer func() { <-db.readers }()
	case <-ctx.Done():
		return ctx.Err()
	}
	db.run(cost)
	return nil
}

// stall stops a processor for so long at regular intervals, as a garbage collection, a slow sync of the disk or a neighbour
// on the host does.
func (n *node) stall(p *processor, length, every, until time.Duration) {
	n.callers.Go(func() {
		for end := time.Now().Add(until); time.Now().Add(every).Before(end); {
			time.Sleep(every - length)
			p.occupy(length)
		}
	})
}
