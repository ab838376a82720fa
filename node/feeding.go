package node

import (
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/region"
)

// startFeed starts the change feed for waiting callers, and the delivery of webhooks.
func (n *Node) startFeed(ctx context.Context) (err error) {
	reads := dispatch.Reads{Directory: n.directory, Store: n.db}
	n.feed, err = feed.New(feed.DefaultConfig(), feed.Deps{Store: n.db, AtHome: reads.AtHome, Log: n.log, Meter: n.telemetry.MeterProvider})
	if err != nil {
		return err
	}
	n.closer.add("feed", reserveForDatabase, func(context.Context) error {
		n.feed.Close()
		return nil
	})
	if err := n.feed.Start(ctx); err != nil {
		return err
	}
	cfg := feed.DefaultSenderConfig()
	cfg.Private = n.cfg.WebhookPrivate
	sender, err := feed.NewSender(cfg, feed.SenderDeps{
		Store: n.db, Homes: n.deliveryHomes, Owns: n.worksOn(state.OperatorsWebhooks),
		Paused: n.backgroundPaused,
		Log:    n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock, FakeDialer: n.fakeDialer,
	})
	if err != nil {
		return err
	}
	n.closer.add("webhooks", reserveForDatabase, func(context.Context) error {
		sender.Close()
		return nil
	})
	return sender.Start(ctx)
}

// deliveryHomes returns the homes in which this node may own companies: its own, and those without a ready worker.
func (n *Node) deliveryHomes() (homes []string) {
	view := n.placement.Workers()
	for _, r := range n.workHomes() {
		ready := slices.ContainsFunc(view.In(r), func(m region.Member) bool { return m.State == region.Ready })
		switch {
		case r == n.self.Region:
			// The node's own home goes first, because the database of a lost region may be slow to respond.
			homes = slices.Insert(homes, 0, string(r))
		case !ready:
			homes = append(homes, string(r))
		}
	}
	return homes
}
