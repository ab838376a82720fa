package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// closer closes the parts in the opposite order of their start.
type closer struct{ parts []part }

type part struct {
	name    string
	reserve time.Duration
	stop    func(context.Context) error
}

// These are the parts of the shutdown timeout that a component must leave for the components that close after it. Without
// such a reserve, one slow client could use up the time that the batchers need for their last write, and that gossip
// needs to announce that this node leaves.
const (
	reserveForGossip   = 5 * time.Second // left by listeners and loops
	reserveForBatchers = 4 * time.Second // left by gossip, whose leave takes 2 s at most
	reserveForDatabase = 2 * time.Second // left by the batchers; telemetry has its own bound
)

func (c *closer) add(name string, reserve time.Duration, stop func(context.Context) error) {
	c.parts = append(c.parts, part{name, reserve, stop})
}

// goUntilClosed runs a loop until the node is closed.
func (c *closer) goUntilClosed(ctx context.Context, name string, loop func(context.Context)) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		loop(ctx)
	}()
	c.add(name, 0, func(context.Context) error {
		cancel()
		<-done
		return nil
	})
}

// addLast adds a part that is closed after all others except telemetry, which is the first part and stays open to record
// the shutdown.
func (c *closer) addLast(name string, stop func(context.Context) error) {
	c.parts = slices.Insert(c.parts, min(1, len(c.parts)), part{name, 0, stop})
}

// close closes every part, also after another one has failed.
func (c *closer) close(ctx context.Context) error {
	var errs []error
	for _, p := range slices.Backward(c.parts) {
		if err := p.within(ctx); err != nil {
			errs = append(errs, fmt.Errorf("close %s: %w", p.name, err))
		}
	}
	c.parts = nil
	return errors.Join(errs...)
}

func (p part) within(ctx context.Context) error {
	if deadline, ok := ctx.Deadline(); ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-p.reserve))
		defer cancel()
	}
	return p.stop(ctx)
}

// shutdown announces that the node leaves, and closes the parts after the drain delay. During the delay the node
// serves as before: peers, DNS and balancers notice that it is not ready, and each answer of the public API asks its
// client to use another connection. Then the listeners finish their requests, the batchers write what they hold, and
// gossip and database close.
func (n *Node) shutdown(ctx context.Context) error {
	n.monitor.Drain()
	if n.api != nil { // a node without an API never served a client, so it need not drain
		n.log.InfoContext(ctx, "draining", "delay", n.cfg.DrainDelay.String())
		routine.Sleep(ctx, n.cfg.DrainDelay)
	}
	err := n.closer.close(ctx)
	if err != nil {
		n.log.ErrorContext(ctx, "stopped", "error", err)
		return err
	}
	n.log.InfoContext(ctx, "stopped")
	return nil
}
