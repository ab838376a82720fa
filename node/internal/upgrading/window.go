// Package upgrading is what nodes do about an upgrade in the background. Before the deployment's version has risen, they count the
// rollback window, and raise the version at its end. Afterwards they give each company its one-time corrections. The rules are in
// package upgrade.
package upgrading

import (
	"context"
	"log/slog"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

const (
	// lookEvery is how often a node looks at its view of the cluster, which costs no statement.
	lookEvery = time.Second
	// reportEvery is how often it compares an unchanged view with the stored window. It writes only if no node has for as long,
	// because each write to the table takes CockroachDB most of a second.
	reportEvery = 10 * time.Second
	// settleFor is how long a node that has just started may not know its peers yet. Until then it reports only older nodes.
	settleFor = 10 * time.Second
)

// WindowStore is the database as a Counter needs it.
type WindowStore interface {
	Deployed() upgrade.Version
	UpgradeState(ctx context.Context) (store.UpgradeState, error)
	EditUpgrade(ctx context.Context, edit func(*store.UpgradeState) error) (store.UpgradeState, error)
}

// Counter counts the rollback window on behalf of one node.
type Counter struct {
	Store   WindowStore
	Length  time.Duration // --rollback-window
	Members func() []region.Member
	// Unseen returns a region in use in which this node sees no node, or nothing.
	Unseen func(context.Context) region.Name
	Log    *slog.Logger
	Tempo  tempo.Tempo
}

// Run counts until ctx ends. It goes on after the raise, because a restore can bring an earlier version back.
func (c Counter) Run(ctx context.Context) {
	started := time.Now()
	clearSince := started
	looked := started
	var reportedAt time.Time
	var reported upgrade.Sighting
	for range routine.NowAndTicks(ctx, c.Tempo.Poll(lookEvery)) {
		if c.Store.Deployed().Raised() {
			continue
		}
		seen := c.look(ctx)
		now := time.Now()
		// A node that was frozen has seen nothing meanwhile.
		if seen != (upgrade.Sighting{}) || now.Sub(looked) > reportEvery {
			clearSince = now
		}
		looked = now

		settling := seen.Older == "" && now.Sub(started) < c.Tempo.Poll(settleFor)
		if settling || (seen == reported && now.Sub(reportedAt) < c.Tempo.Poll(reportEvery)) {
			continue
		}
		reported = seen
		reportedAt = now
		seen.ClearFor = now.Sub(clearSince)
		if err := c.report(ctx, seen); err != nil && ctx.Err() == nil {
			c.Log.WarnContext(ctx, "the rollback window could not be counted; the node tries again", "error", err)
		}
	}
}

func (c Counter) look(ctx context.Context) upgrade.Sighting {
	seen := upgrade.Sighting{Unseen: string(c.Unseen(ctx))}
	for _, m := range c.Members() {
		if routing.IsOlder(m) {
			// All nodes name the same one, so that they do not keep replacing each other's reports.
			seen.Older = max(seen.Older, m.Node)
		}
	}
	return seen
}

// report adds a sighting to the stored window, and raises the version if the window has passed.
func (c Counter) report(ctx context.Context, seen upgrade.Sighting) error {
	ctx, cancel := c.Tempo.WithTimeout(ctx, reportEvery/2)
	defer cancel()
	// Most reports add nothing, which a read finds out without the lock.
	state, err := c.Store.UpgradeState(ctx)
	if err != nil || !c.add(&state, seen) {
		return err
	}
	raised := false
	_, err = c.Store.EditUpgrade(ctx, func(s *store.UpgradeState) error {
		raised = c.add(s, seen) && s.Version.Raised()
		return nil
	})
	if err == nil && raised {
		c.Log.InfoContext(ctx, "the rollback window has passed, so the deployment's version was raised", "version", int(upgrade.Newest))
	}
	return err
}

// add changes the state by a sighting, and reports whether it did. It leaves a window alone that another node has just renewed.
func (c Counter) add(s *store.UpgradeState, seen upgrade.Sighting) bool {
	stored := s.Window
	next := stored.With(seen, s.Now, c.Length)
	justRenewed := stored.Current(s.Now) && next.Until.Sub(stored.Until) < c.Tempo.Poll(reportEvery)
	switch {
	case s.Version.Raised():
		return false
	case next.Passed():
		s.Raise()
	case justRenewed && next.Older == stored.Older && next.Since.Equal(stored.Since):
		return false
	default:
		s.Window = next
	}
	return true
}
