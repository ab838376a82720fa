package node

import (
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/dispatch"
	"github.com/punchclock/punchclock/node/feed"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// startFeed starts to tell other systems about changes: callers that wait, and webhooks.
func (n *Node) startFeed(ctx context.Context) (err error) {
	reads := dispatch.Reads{Directory: n.directory, Store: n.db}
	n.feed, err = feed.New(feed.DefaultConfig(), feed.Deps{Store: n.db, AtHome: reads.AtHome, Log: n.log, Meter: n.telemetry.MeterProvider})
	if err != nil {
		return err
	}
	n.closer.add("feed", reserveForDatabase, func(context.Context) error { n.feed.Close(); return nil })
	if err := n.feed.Start(ctx); err != nil {
		return err
	}
	cfg := feed.DefaultSenderConfig()
	cfg.Private = n.cfg.WebhookPrivate
	webhooks, err := feed.NewSender(cfg, feed.SenderDeps{
		Store: n.db, Homes: func() []string { return webhookHomes(n.self.Region, n.regions.all(), n.cluster.Snapshot()) },
		Owns: func(home, company string) bool { // the node that sweeps a company also delivers for it
			return timesheet.Owner(n.cluster.Snapshot(), region.Name(home), company) == n.self.Node
		},
		Paused: func() bool { return n.levels.Level() >= region.NoBackground },
		Log:    n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock,
	})
	if err != nil {
		return err
	}
	n.closer.add("webhooks", reserveForDatabase, func(context.Context) error { webhooks.Close(); return nil })
	return webhooks.Start(ctx)
}

// webhookHomes returns this region, and the regions without a ready node: their companies must be told too.
func webhookHomes(own region.Name, all []region.Name, view *region.View) []string {
	homes := []string{string(own)}
	for _, r := range all {
		ready := slices.ContainsFunc(view.In(r), func(m region.Member) bool { return m.State == region.Ready })
		if r != own && !ready {
			homes = append(homes, string(r))
		}
	}
	return homes
}
