package node

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"os"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/status"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/dns"
)

// startDNS answers clock.<zone> if the settings ask for it.
func (n *Node) startDNS(ctx context.Context) error {
	if !n.cfg.DNS.Enabled() {
		return nil
	}
	files := dnsFiles{settings: n.cfg.DNS, own: n.self.Region, log: n.log}
	cfg, err := files.config()
	if err != nil {
		return err
	}
	server, err := dns.New(cfg, dns.Deps{
		Cluster: n.cluster, Log: n.log, Meter: n.telemetry.MeterProvider,
		Share:   n.evacuatedPercent,
		Regions: n.regions.All, Evacuated: n.evacuated, Stuck: func() []region.Name { return status.StuckHomes(n.dispatch) }, Suspects: n.dispatch.OpenBreakers,
	})
	if err != nil {
		return err
	}
	if err := server.Start(ctx); err != nil {
		return err
	}
	follow, stop := context.WithCancel(context.WithoutCancel(ctx))
	var following sync.WaitGroup
	following.Go(func() { files.follow(follow, server, dnsFilesEvery) })
	// The name server closes last, because resolvers keep querying it while the node drains. During that time its
	// responses leave out this node's addresses.
	n.closer.addLast("DNS", func(context.Context) error {
		stop()
		following.Wait()
		return server.Close()
	})
	n.log.InfoContext(ctx, "answering DNS", "addr", server.Addr().String(), "zone", n.cfg.DNS.Zone)
	return nil
}

// dnsFilesEvery is how often the files of the name server are read. Clients keep an answer for about as long.
const dnsFilesEvery = 10 * time.Second

// dnsFiles reads the settings of the name server, and the files that they name.
type dnsFiles struct {
	settings config.DNS
	own      region.Name
	log      *slog.Logger
}

// follow reloads the files of networks and records periodically until ctx ends. If either file has an error, the server
// keeps the previous contents of both.
func (d dnsFiles) follow(ctx context.Context, server *dns.Server, every time.Duration) {
	logged := ""
	for range routine.Ticks(ctx, every) {
		cfg, err := d.config()
		if err == nil {
			server.Use(cfg.Networks, cfg.Records)
			logged = ""
		} else if err.Error() != logged { // log a lasting error only once
			logged = err.Error()
			d.log.ErrorContext(ctx, "a file of the name server cannot be read; the present tables stay in use", "error", err)
		}
	}
}

func (d dnsFiles) config() (cfg dns.Config, err error) {
	settings := d.settings
	cfg = dns.Config{Zone: settings.Zone, TTL: settings.TTL, NameServers: settings.NameServers}
	for _, r := range settings.Regions {
		cfg.Regions = append(cfg.Regions, region.Name(r))
	}
	if len(cfg.Regions) == 0 {
		// Most resolvers query the name server that responds fastest, so this node's region is probably near the client.
		cfg.Regions = []region.Name{d.own}
	}
	if cfg.Addr, err = settings.Address(); err != nil {
		return cfg, err
	}
	err = readSetting("dns-networks-file", settings.NetworkFile, func(f io.Reader) (err error) {
		cfg.Networks, err = dns.ParseNetworks(f)
		return err
	})
	if err != nil {
		return cfg, err
	}
	err = readSetting("dns-records-file", settings.RecordFile, func(f io.Reader) (err error) {
		cfg.Records, err = dns.ParseRecords(f, settings.Zone)
		return err
	})
	return cfg, err
}

// readSetting reads the file of a setting, if the setting names one.
func readSetting(name, path string, read func(io.Reader) error) error {
	if path == "" {
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("--%s: %w", name, err)
	}
	defer f.Close() //nolint:errcheck // only read
	if err := read(f); err != nil {
		return fmt.Errorf("--%s: %s: %w", name, path, err)
	}
	return nil
}

// publicAddrs returns the addresses that DNS gives out for this node. It converts IPv4-mapped addresses to IPv4, so that
// equal addresses compare equal.
func publicAddrs(settings []netip.Addr) (addrs []netip.Addr) {
	for _, a := range settings {
		addrs = append(addrs, a.Unmap())
	}
	return addrs
}
