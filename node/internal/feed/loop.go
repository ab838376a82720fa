package feed

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// withoutWebhooks multiplies the polling interval while no webhook exists. Most deployments have none, and each poll
	// wakes the node and its database. In return, the first change for the first webhook may be delayed by that longer
	// interval.
	withoutWebhooks = 10
	// slotPatience is how long a round waits for slots. A webhook that gets none in time is read again, because it may have
	// been changed or removed meanwhile.
	slotPatience = 5 * time.Second
)

// loop gives webhooks their passes. A sender runs one loop for the operator's webhooks and one for the owners', so that each
// kind has its own slots. A round reads the webhooks and starts a pass for each one that has work. It does not wait for those
// passes, so a slow receiver or a locked company delays the others only while all slots are taken.
type loop struct {
	sender  *Sender
	failure string // the log message for a pass that has failed
	// list returns the webhooks of this node that may have work. some says whether any webhook may exist, even one of
	// another node.
	list   func(context.Context) (own []listed, some bool)
	slots  chan struct{}
	passes sync.WaitGroup
	known  map[string]*served // by listed.key; only the loop's goroutine uses the map
}

// listed is a webhook as a round has read it.
type listed struct {
	key       string // company/name
	changedAt time.Time
	hasWork   bool
	pass      func(context.Context, *pause) error
}

// served is what the loop remembers of a webhook. While busy is set, the loop leaves the other fields alone.
type served struct {
	listed
	busy  atomic.Bool
	pause *pause
	at    time.Time // when its last pass began
}

// run makes rounds until ctx ends, and then waits for their passes.
func (l *loop) run(ctx context.Context) {
	defer l.passes.Wait()
	every := l.sender.cfg.Every
	for interval := every; routine.Sleep(ctx, interval); {
		interval = every
		if !l.sender.deps.Paused() && !l.round(ctx) {
			interval = withoutWebhooks * every
		}
	}
}

// round starts a pass for each webhook that has work, beginning with the one that has waited longest. It reports whether
// there is any webhook.
func (l *loop) round(ctx context.Context) bool {
	due, some := l.refresh(ctx)
	slices.SortFunc(due, func(a, b *served) int { return a.at.Compare(b.at) })
	patience, cancel := context.WithTimeout(ctx, slotPatience)
	defer cancel()
	for _, w := range due {
		select {
		case l.slots <- struct{}{}:
		case <-patience.Done():
			return some
		}
		w.at = l.sender.deps.Clock()
		w.busy.Store(true)
		l.passes.Go(func() {
			if err := w.pass(ctx, w.pause); err != nil {
				l.sender.complain(ctx, l.failure, fmt.Errorf("webhook %s: %w", w.key, err))
			}
			w.busy.Store(false)
			<-l.slots
		})
	}
	return some
}

// refresh reads the webhooks of this node, and returns those that need a pass.
func (l *loop) refresh(ctx context.Context) (due []*served, some bool) {
	// The busy webhooks are noted before the read, because a pass that ends during the read makes its cursor stale.
	kept := make(map[string]*served)
	for key, w := range l.known {
		if w.busy.Load() {
			kept[key] = w
		}
	}
	own, some := l.list(ctx)
	for _, current := range own {
		if kept[current.key] != nil {
			continue
		}
		w := l.known[current.key]
		if w == nil {
			w = &served{pause: new(pause)}
		}
		if !w.changedAt.Equal(current.changedAt) {
			w.pause = new(pause) // an owner who has repaired a webhook should not wait for its pause to end
		}
		w.listed = current
		kept[current.key] = w
		if w.hasWork {
			due = append(due, w)
		}
	}
	l.known = kept
	return due, some
}
