package console

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
	"github.com/punchclock/punchclock/region"
)

const (
	// asked limits the concurrent calls to nodes. Most deployments have fewer nodes than this.
	asked = 256
	// window is the number of rounds over which rates are averaged. With few punches, the rate of a single second would
	// jump between 0 and a few.
	window = 3
	// silentAfter is how long a node may be silent before its figures are left out. It tolerates one lost response.
	silentAfter = 2 * time.Second
	// goneFor is how long a node stays in the list after gossip has lost it, so that an operator who was paged can still
	// find it.
	goneFor = 10 * time.Minute
	// maxGone limits the lost nodes that are remembered, for deployments that keep replacing all their nodes.
	maxGone = 100
)

// rounds holds the state of the polling, which asks all nodes for their figures once per round. Only one goroutine uses
// it.
type rounds struct {
	deps  Deps
	nodes map[string]*followed

	companies Companies
	counting  sync.WaitGroup
	counted   chan Companies // holds the latest count until the next round takes it
	countedAt time.Time
}

// followed is a node that gossip shows or has shown.
type followed struct {
	member  region.Member
	row     adminapi.Member
	first   time.Time
	shown   time.Time // when gossip last listed the node
	samples []sample  // the newest last, window+1 at most
	err     string    // the error of the latest call
}

type sample struct {
	at      time.Time
	figures *peerpb.FiguresResponse
}

func newRounds(deps Deps) *rounds {
	return &rounds{deps: deps, nodes: make(map[string]*followed), counted: make(chan Companies, 1)}
}

func (r *rounds) close() { r.counting.Wait() }

// next asks every node and returns the state of the cluster.
func (r *rounds) next(ctx context.Context) *State {
	r.count(ctx)
	now := time.Now()
	status := r.deps.Status()
	rows := make(map[string]adminapi.Member, len(status.Nodes))
	for _, m := range status.Nodes {
		rows[m.Name] = m
	}
	for _, m := range r.deps.Members() {
		f := r.nodes[m.Node]
		if f == nil {
			f = &followed{first: now}
			r.nodes[m.Node] = f
		}
		f.member = m
		f.shown = now
		if row, known := rows[m.Node]; known {
			f.row = row
		}
	}
	r.forget(now)
	r.ask(ctx)
	return r.state(time.Now(), now, &status)
}

// ask polls all followed nodes in parallel.
func (r *rounds) ask(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	turn := make(chan struct{}, asked)
	var calls sync.WaitGroup
	for _, f := range r.nodes {
		turn <- struct{}{}
		calls.Go(func() {
			defer func() { <-turn }()
			f.ask(ctx, &r.deps)
		})
	}
	calls.Wait()
}

// ask fetches one sample from the node. A node that gossip has lost is polled too, because the fault may lie in the
// network.
func (f *followed) ask(ctx context.Context, deps *Deps) {
	var figures *peerpb.FiguresResponse
	var err error
	if f.member.Node == deps.Node {
		figures, err = deps.Own()
	} else {
		figures, err = deps.Ask(ctx, string(f.member.Region), f.member.PeerAddr)
	}
	if err != nil {
		f.err = err.Error()
		return
	}
	f.err = ""
	f.samples = append(f.samples, sample{time.Now(), figures})
	if len(f.samples) > window+1 {
		f.samples = slices.Delete(f.samples, 0, len(f.samples)-window-1)
	}
}

// answers reports whether the node has responded recently enough for its figures to count.
func (f *followed) answers(now time.Time) bool {
	return len(f.samples) > 0 && now.Sub(f.samples[len(f.samples)-1].at) < silentAfter
}

// forget drops the nodes that left long ago, and those that have restarted under a new name.
func (r *rounds) forget(now time.Time) {
	present := make(map[string]bool)
	for _, f := range r.nodes {
		if f.shown.Equal(now) {
			present[host(f.member.Node)] = true
		}
	}
	maps.DeleteFunc(r.nodes, func(name string, f *followed) bool {
		return !f.shown.Equal(now) && (now.Sub(f.shown) > goneFor || present[host(name)])
	})
	if len(r.nodes) > len(present)+maxGone {
		maps.DeleteFunc(r.nodes, func(_ string, f *followed) bool { return !f.shown.Equal(now) })
	}
}

// host is the name of a node without the part that changes with each start.
func host(node string) string {
	if name, _, _ := strings.CutLast(node, "-"); name != "" {
		return name
	}
	return node
}

// count picks up the latest count of the companies, and starts a new count when one is due. Counting runs in a goroutine
// of its own, because the console must keep working while the database is down.
func (r *rounds) count(ctx context.Context) {
	select {
	case r.companies = <-r.counted:
	default:
	}
	if time.Since(r.countedAt) < countEvery {
		return
	}
	r.countedAt = time.Now()
	r.counting.Go(func() {
		ctx, cancel := context.WithTimeout(ctx, countEvery/2) // so that two counts never run at once
		defer cancel()
		companies, err := r.deps.Companies(ctx)
		if err != nil {
			companies = Companies{Unknown: "the database did not answer"}
			if ctx.Err() == nil {
				r.deps.Log.Info("the console cannot count the companies", "error", err)
			}
		}
		r.counted <- companies
	})
}
