package node

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/intake/peer"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// warmUpTimeout bounds the warm-up. Handshakes with several gateways and peers take about a second. A home or a peer
	// that does not answer must not keep the node out of service: the other homes need it.
	warmUpTimeout = 5 * time.Second
	// warmCall bounds one call to a peer: a connection with TLS between the farthest regions takes about a second.
	warmCall = 2 * time.Second
	// warmAgain is how often a connection to a peer is used. Load balancers and firewalls between regions forget a
	// connection after some minutes of silence, and our own client after five.
	warmAgain = time.Minute
	// warmCheck is how often the node looks for peers to call, and so how soon it calls a peer that has joined. A new
	// peer gets few punches during that time (see region.Router).
	warmCheck = 5 * time.Second
	// warmParallel limits the concurrent calls, so that a node that joins 300 others is not stalled by handshakes.
	warmParallel = 16
	// directoryEvery is how often, on average, the homes of all companies are reloaded. An entry that no punch has used
	// expires after a day, but a company that is idle over the weekend needs its entry on Monday. Reloading 100,000
	// companies transfers a few MB.
	directoryEvery = time.Hour
)

// warmUp opens what the first punches of each home need: connections to the database with prepared statements, and
// connections to peers. A home or a peer that cannot be reached is logged and skipped. warmUp then starts the loops that
// keep the peer connections and the directory warm.
func (n *Node) warmUp(ctx context.Context) error {
	warm := &warmth{own: n.self.Region, members: n.members, client: n.peers, log: n.log, called: make(map[string]time.Time)}
	first, cancel := context.WithTimeout(ctx, warmUpTimeout)
	defer cancel()
	var parts sync.WaitGroup
	parts.Go(func() {
		homes := make([]string, 0, 8)
		for _, home := range n.regions.All() {
			homes = append(homes, string(home))
		}
		if err := n.db.Warm(first, homes); err != nil {
			n.log.WarnContext(ctx, "the first punches of some homes will wait for a connection to the database", "error", err)
		}
	})
	parts.Go(func() { warm.peers(first) })
	parts.Wait()
	n.closer.goUntilClosed(ctx, "connections to peers", warm.keep)
	n.closer.goUntilClosed(ctx, "directory of companies", func(ctx context.Context) {
		keepDirectory(ctx, n.log, func() error { return n.db.Homes(ctx, n.cfg.Directory.Capacity, n.directory.Put) })
	})
	return ctx.Err()
}

// warmth keeps the connections to peers open. Only one goroutine uses it at a time.
type warmth struct {
	own     region.Name
	members func() []region.Member
	client  *peer.Client
	log     *slog.Logger
	called  map[string]time.Time // by the peer's name, which a restart changes
}

// keep calls each peer now and then, until ctx ends.
func (w *warmth) keep(ctx context.Context) {
	for range routine.Ticks(ctx, warmCheck) {
		w.peers(ctx)
	}
}

// peers calls the peers that may be asked to record a punch and that were not called for a while.
func (w *warmth) peers(ctx context.Context) {
	now := time.Now()
	present := make(map[string]time.Time, len(w.called))
	turn := make(chan struct{}, warmParallel)
	var calls sync.WaitGroup
	for _, m := range w.members() {
		// Peers in this region are skipped, because no punch is forwarded within a region. A peer that is still starting
		// is called, because it will be ready in a moment.
		if m.Region == w.own || m.PeerAddr == "" || m.State == region.Draining {
			continue
		}
		present[m.Node] = w.called[m.Node]
		if now.Sub(w.called[m.Node]) < warmAgain {
			continue
		}
		present[m.Node] = now
		turn <- struct{}{}
		calls.Go(func() {
			defer func() { <-turn }()
			w.call(ctx, &m)
		})
	}
	calls.Wait()
	w.called = present // this drops the nodes that have left
}

// call connects to a peer. A failure is only logged, because it is up to gossip, the router and the circuit breakers to
// judge a peer's health.
func (w *warmth) call(ctx context.Context, m *region.Member) {
	ctx, cancel := context.WithTimeout(ctx, warmCall)
	defer cancel()
	if err := w.client.Warm(ctx, string(m.Region), m.PeerAddr); err != nil {
		w.log.DebugContext(ctx, "no connection to a peer yet", "peer", m.Node, "error", err)
	}
}

// keepDirectory periodically reloads the homes of all companies until ctx ends. The interval has jitter, so that nodes
// that started together do not read at the same time.
func keepDirectory(ctx context.Context, log *slog.Logger, read func() error) {
	for {
		if !routine.Sleep(ctx, directoryEvery/2+rand.N(directoryEvery)) {
			return
		}
		if err := read(); err != nil && ctx.Err() == nil {
			log.InfoContext(ctx, "the homes of the companies cannot be read again; known ones stay in use", "error", err)
		}
	}
}

// followedDirectory is a directory whose count of failures includes the failed polls of followDirectory.
type followedDirectory struct {
	*region.Directory
	failures atomic.Uint64
}

func (d *followedDirectory) Stats() region.DirectoryStats {
	stats := d.Directory.Stats()
	stats.Failures += d.failures.Load()
	return stats
}

// followDirectory polls for changed companies. Refreshing each entry when it is used would cost a small company a
// statement for nearly every punch.
func (n *Node) followDirectory(ctx context.Context) *followedDirectory {
	d := &followedDirectory{Directory: n.directory}
	n.closer.goUntilClosed(ctx, "changes of companies", func(ctx context.Context) {
		var known int64
		for range routine.Ticks(ctx, n.cfg.Directory.Refresh) {
			poll, cancel := context.WithTimeout(ctx, time.Minute)
			if changes, err := n.db.ChangedHomes(poll, known, d.Put); err == nil {
				known = changes
			} else {
				d.failures.Add(1)
			}
			cancel()
		}
	})
	return d
}
