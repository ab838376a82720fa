package cluster

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

// startRelay makes every URL of a single PostgreSQL server lead through the test relay, if a test has asked for one.
func (d *Database) startRelay(ctx context.Context) error {
	cfg, err := sqlrelay.Wanted(ctx)
	if err != nil || cfg == nil || d.Engine != Postgres || d.cfg.Networks {
		return err
	}
	h := d.hosts[0]
	server := sqlrelay.Server{Addr: h.addr, Certs: d.ws.certs, Regions: d.cfg.Regions}
	server.RoundTrip = func(from, to string) time.Duration {
		return Config{Distance: true}.between(slices.Index(server.Regions, from)+1, slices.Index(server.Regions, to)+1)
	}
	if d.relay, err = sqlrelay.Start(ctx, *cfg, server); err == nil {
		h.addr = d.relay.Addr
	}
	return err
}
