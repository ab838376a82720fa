// Package controls keeps a node's copy of the operators' switches up to date. It collects switches from the database and
// from gossip, sets new ones, and tells the health monitor whether this node's own region is evacuated. All other effects
// of a switch are up to the router, DNS and package admission, which read the same list.
package controls

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/health"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Store keeps the switches in the database.
type Store interface {
	Switches(ctx context.Context) ([]region.Switch, error)
	// SetSwitches stores switches of one kind under a new version, and returns them as they were stored. A *punch.Error
	// means that the change was refused. After any other error it is unknown whether the switches were stored.
	SetSwitches(ctx context.Context, kind region.SwitchKind, list []region.Switch) ([]region.Switch, error)
}

const (
	// Gossip is faster than polling. Polling reaches the nodes that a gossip message missed, within the two seconds that are
	// promised to the operator.
	pollEvery = time.Second
	// If the database does not answer within pollTimeout, the next poll may find it again.
	pollTimeout = time.Second
)

// Deps is what Controls work with.
type Deps struct {
	Region region.Name // this node's own
	Store  Store
	// Known is the node's list of switches, which the router and DNS read. Controls add to it.
	Known   *region.Switches
	Monitor *health.Monitor
	// Broadcast tells the other nodes by gossip.
	Broadcast func(s region.Switch)
	// Members returns the cluster's nodes as this node sees them.
	Members func() []region.Member
	Log     *slog.Logger
	Clock   func() time.Time // says whether an evacuation has ended
}

// ErrNotConfirmed is returned by Set if the database did not answer: it may have stored the switches or not.
var ErrNotConfirmed = errors.New("the database did not confirm the change")

// Controls distributes switches over two paths. Set stores a switch in the database and broadcasts it by gossip, which is
// fast but can miss a node, so every node also polls the database. Switches from both paths are merged into Deps.Known by
// their versions. While the database is down, an operator can set a switch by gossip alone; it is then not stored, and
// holds only on the nodes that hear of it.
//
// Controls is safe for concurrent use.
type Controls struct {
	deps Deps

	// applying is held while the state of the evacuation is read and passed to the monitor, so that an older state cannot
	// overwrite a newer one.
	applying sync.Mutex
	lastRead atomic.Pointer[time.Time]
	// merged signals to applyMerged that a switch from gossip is waiting to be applied.
	merged chan struct{}

	running sync.WaitGroup
	stop    context.CancelFunc // nil until Start has succeeded
}

// New returns Controls that do not read yet.
func New(deps Deps) *Controls {
	return &Controls{deps: deps, merged: make(chan struct{}, 1)}
}

// startRetry is the pause between two attempts to read the switches before the node is ready.
const startRetry = time.Second

// Start reads the switches, so that a node of an evacuated region does not come up ready, and keeps reading until
// Close. It waits for the database: a node may start during a failover. It gives up when ctx ends.
func (c *Controls) Start(ctx context.Context) error {
	for {
		list, err := c.read(ctx)
		if err == nil {
			c.take(list)
			break
		}
		c.deps.Log.WarnContext(ctx, "the switches cannot be read from the database yet", "error", err)
		if !routine.Sleep(ctx, startRetry) {
			return err
		}
	}
	follow, stop := context.WithCancel(context.WithoutCancel(ctx))
	c.stop = stop
	// These are separate goroutines because a gossip-only switch is meant for times when the database does not respond,
	// so applying it must not wait for a poll.
	c.running.Go(func() { c.applyMerged(follow) })
	c.running.Go(func() { c.poll(follow) })
	return nil
}

// Close ends the reading. It may be called without Start.
func (c *Controls) Close() {
	if c.stop != nil {
		c.stop()
		c.running.Wait()
	}
}

// Merge adds a switch from gossip to the list, and reports whether the list changed. Because memberlist's goroutines call
// it, it does not block, and calls neither gossip nor the monitor.
func (c *Controls) Merge(s region.Switch) (changed bool) {
	if !c.deps.Known.Merge(s) {
		return false
	}
	c.log(s)
	select {
	case c.merged <- struct{}{}:
	default: // a signal is already pending, and covers this switch too
	}
	return true
}

// LastRead returns when the database was last read successfully, or the zero time. Polling continues at night, when
// nobody punches, so this shows whether the morning's punches would reach the database.
func (c *Controls) LastRead() time.Time {
	if at := c.lastRead.Load(); at != nil {
		return *at
	}
	return time.Time{}
}

// Set stores switches of one kind and broadcasts them to the other nodes. The database may refuse them. With gossipOnly
// nothing is stored, and the switches hold only on the nodes that hear of them.
func (c *Controls) Set(ctx context.Context, list []region.Switch, gossipOnly bool) ([]region.Switch, error) {
	set := slices.Clone(list)
	for i := range set {
		if err := c.check(set[i], gossipOnly); err != nil {
			return nil, err
		}
		set[i].Version = c.deps.Known.Next()
	}
	if !gossipOnly {
		stored, err := c.deps.Store.SetSwitches(ctx, set[0].Kind, set)
		if _, refused := errors.AsType[*punch.Error](err); err != nil && !refused {
			return nil, fmt.Errorf("%w: %w", ErrNotConfirmed, err)
		}
		if err != nil {
			return nil, err
		}
		set = stored
	}
	c.take(set)
	for _, s := range set {
		c.deps.Broadcast(s)
	}
	return set, nil
}

// check validates a switch against this node's view, which includes gossip-only switches that the database does not have.
func (c *Controls) check(s region.Switch, gossipOnly bool) error {
	switch {
	case s.Kind != region.Evacuation:
		return nil
	case s.Share > 0 && gossipOnly:
		return errors.New("--share needs the database, so it cannot be used with --gossip-only")
	case (s.Level > 0 || s.Share > 0) && !c.othersReady(s.Region):
		return fmt.Errorf("no other region has a ready node in service: evacuating %s would leave no region", s.Region)
	default:
		return routing.MayReplaceSwitch(s, c.deps.Known.Get(s.Kind, s.Region), c.deps.Clock())
	}
}

func (c *Controls) othersReady(leaving region.Name) bool {
	now := c.deps.Clock()
	return slices.ContainsFunc(c.deps.Members(), func(m region.Member) bool {
		return m.Region != leaving && m.State == region.Ready && !c.deps.Known.Evacuated(m.Region, now)
	})
}

func (c *Controls) read(ctx context.Context) ([]region.Switch, error) {
	list, err := c.deps.Store.Switches(ctx)
	if err == nil {
		now := time.Now() // not deps.Clock, because this time is only used to compute an age
		c.lastRead.Store(&now)
	}
	return list, err
}

func (c *Controls) applyMerged(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.merged:
			c.apply()
		}
	}
}

func (c *Controls) poll(ctx context.Context) {
	for range routine.Ticks(ctx, pollEvery) {
		attempt, cancel := context.WithTimeout(ctx, pollTimeout)
		list, err := c.read(attempt)
		cancel()
		if err != nil {
			list = nil // the known switches hold; the health watcher reports a database that is away
		}
		c.take(list) // even without new switches, because an evacuation may have expired
	}
}

// take merges switches into the list, and then tells the monitor whether this node's region is evacuated.
func (c *Controls) take(list []region.Switch) {
	for _, s := range list {
		if c.deps.Known.Merge(s) {
			c.log(s)
		}
	}
	c.apply()
}

func (c *Controls) log(s region.Switch) {
	c.deps.Log.Info(s.Kind.String(), "target", string(s.Region), "level", s.Level, "share", s.Share, "version", s.Version, "until", s.Until)
}

func (c *Controls) apply() {
	c.applying.Lock()
	defer c.applying.Unlock()
	reason := ""
	if c.deps.Known.Evacuated(c.deps.Region, c.deps.Clock()) {
		reason = "the region is evacuated"
	}
	c.deps.Monitor.Set(health.Evacuated, reason)
}
