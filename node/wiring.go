package node

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/leavers"
	"github.com/punchclock/punchclock/node/internal/api"
	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/console"
	"github.com/punchclock/punchclock/node/internal/cluster/controls"
	"github.com/punchclock/punchclock/node/internal/cluster/health"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/intake/batcher"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/intake/listener"
	"github.com/punchclock/punchclock/node/internal/intake/peer"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
	"github.com/punchclock/punchclock/node/internal/intake/sources"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/node/internal/status"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/web"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/gossip"
	"github.com/punchclock/punchclock/tracing"
)

func (n *Node) startTelemetry(ctx context.Context) (err error) {
	n.telemetry, err = tracing.Setup(ctx, tracing.Config{
		Service: "punchclock", Version: Version, Node: n.self.Node, Region: string(n.self.Region), Log: n.log,
	})
	if err != nil {
		return err
	}
	n.closer.add("telemetry", 0, func(ctx context.Context) error {
		// Shutdown logs its failure. A failed stop means that requests were abandoned, which lost spans do not.
		_ = n.telemetry.Shutdown(ctx)
		return nil
	})
	return nil
}

func (n *Node) meter() tracing.Meter {
	return tracing.NewMeter(n.telemetry.MeterProvider, "punchclock/node")
}

func (n *Node) startCertificates(context.Context) error {
	set, err := certs.New(certs.DefaultConfig(), certs.Deps{Log: n.log, Meter: n.telemetry.MeterProvider})
	if err != nil {
		return err
	}
	n.closer.add("certificates", 0, func(context.Context) error {
		set.Close()
		return nil
	})
	n.certs, err = loadCertificates(set, &n.cfg)
	return err
}

func (n *Node) startGate(context.Context) error {
	err := n.idle.Open()
	if err == nil {
		n.closer.add("gate", 0, func(context.Context) error {
			n.gate.Close()
			return n.idle.Close()
		})
	}
	return err
}

func (n *Node) startOps(ctx context.Context) error {
	pages, err := web.NewConsole()
	if err != nil {
		return err
	}
	// The parts that answer an operator start later. n.operators refuses every token until the node has started.
	n.operators = operators{monitor: n.monitor, log: n.log}
	n.figures = status.Figures(n.telemetry.Metrics)
	n.console = console.New(console.Deps{
		Node: n.self.Node, Status: n.reporter.View, Members: n.members, Own: n.figures, Companies: n.reporter.StoredCompanies, Log: n.log,
		Ask: func(ctx context.Context, region, addr string) (*peerpb.FiguresResponse, error) {
			return n.peers.Figures(ctx, region, addr)
		},
	})
	handler, err := adminapi.New(adminapi.Config{
		Node: n.self.Node, Region: string(n.self.Region), Version: Version,
	}, adminapi.Deps{
		NotReady: n.monitor.NotReady, Metrics: n.telemetry.MetricsHandler, Operator: n.operators.check, Status: n.reporter.Status,
		Set: n.operators.set, StoreDrill: n.reporter.StoreDrill, Keyrings: n.reporter.Keyrings,
		Pages: pages, Events: n.console, Log: n.log, Clock: n.clock,
	})
	if err != nil {
		return err
	}
	// There is no write timeout: a profile takes as long as its caller asks for.
	_, err = n.serve(ctx, "operations", listener.Config{Addr: n.cfg.Ops.Addr}, nil, &http.Server{
		Handler: handler, TLSConfig: n.certs.opsServer(n.cfg.Ops.Addr), ReadHeaderTimeout: listener.HeaderTimeout,
		IdleTimeout: 2 * time.Minute, // scrapers come every few seconds
	})
	return err
}

func (n *Node) startDatabase(ctx context.Context) error {
	url, err := n.cfg.DB.DatabaseURL()
	if err == nil {
		err = dbconn.CheckTransport(url, n.cfg.Insecure)
	}
	if err != nil {
		return err
	}
	n.db, err = store.Open(ctx, store.Config{
		URL: url, Home: n.cfg.Region, ConnectionsPerHome: n.cfg.DB.ConnectionsPerHome, ReadConnections: n.cfg.DB.ReadConnections,
		MoveConnections: foldConnections,
		ConnectTimeout:  n.cfg.DB.ConnectTimeout, AttemptTimeout: n.cfg.PunchTimeout / 3, Tempo: n.tempo,
	}, store.Deps{Log: n.log, Meter: n.telemetry.MeterProvider, Tracer: n.telemetry.TracerProvider})
	if err != nil {
		return err
	}
	n.closer.add("database", 0, func(context.Context) error {
		n.db.Close()
		return nil
	})
	if err := n.db.CheckSchema(ctx); err != nil {
		return err
	}
	if err := n.startRegions(ctx); err != nil {
		return err
	}
	n.openHealth()
	return nil
}

// openHealth creates the controls and the watcher. They start later, but must exist before gossip starts, because gossip
// calls both.
func (n *Node) openHealth() {
	n.controls = controls.New(controls.Deps{
		Region: n.self.Region, Store: n.db, Known: &n.switches, Monitor: n.monitor, Members: n.members, Log: n.log, Clock: n.clock,
		Broadcast: func(s region.Switch) { n.gossip.BroadcastSwitch(s) },
	})
	n.watcher = health.New(health.Deps{
		Node: n.self.Node, Monitor: n.monitor, Database: n.db, Members: n.members, Log: n.log, Clock: n.clock,
	})
}

func (n *Node) startRegions(ctx context.Context) error {
	n.regions = routing.NewRegions(n.db.Regions, n.log)
	known, err := n.regions.Refresh(ctx)
	if err == nil && !slices.Contains(known, n.self.Region) {
		err = fmt.Errorf("--region: the database has no region %s, its regions are %v", n.self.Region, known)
	}
	if err != nil {
		return err
	}
	n.closer.goUntilClosed(ctx, "list of regions", n.regions.KeepFresh)
	return nil
}

func (n *Node) startDirectory(ctx context.Context) (err error) {
	cfg := region.DefaultDirectoryConfig()
	// followDirectory polls for changes, so an entry needs a refresh of its own only if keepDirectory has not reloaded
	// it.
	cfg.Capacity = n.cfg.Directory.Capacity
	cfg.RefreshAfter = 2 * directoryEvery
	if n.directory, err = region.NewDirectory(cfg, region.DirectoryDeps{Source: n.db}); err != nil {
		return err
	}
	n.closer.add("company directory", 0, func(context.Context) error {
		n.directory.Close()
		return nil
	})
	observeDirectory(n.meter(), n.followDirectory(ctx))
	observeHealth(n.meter(), n.monitor, n.watcher, n.controls)
	observeRegions(n.meter(), n.cluster, n.regions, n.evacuated, n.evacuatedPercent)
	observeAdmission(n.meter(), n.gate, n.levels)
	return n.db.Homes(ctx, cfg.Capacity, n.directory.Put)
}

func (n *Node) startTokens(ctx context.Context) (err error) {
	n.verifier, err = auth.New(auth.Config{
		JWKS: n.cfg.Tokens.JWKS, Issuer: n.cfg.Tokens.Issuer, Audience: n.cfg.Tokens.Audience,
		EmployeeClaim: n.cfg.Tokens.EmployeeClaim, CacheFile: n.cfg.Tokens.CacheFile, Development: n.cfg.Development,
	}, auth.Deps{
		Log: n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock, Tempo: n.tempo,
		Sessions: n.db, Keys: n.db, Providers: n.providers, Accounts: n.accounts,
	})
	if err != nil {
		return err
	}
	n.closer.add("tokens", 0, func(context.Context) error {
		n.verifier.Close()
		return nil
	})
	if err := n.verifier.Start(ctx); err != nil || n.cfg.Ops.LinksFile == "" {
		return err
	}
	links, err := auth.New(auth.Links(n.cfg.Ops.LinksFile), auth.Deps{Log: n.log, Meter: metricnoop.NewMeterProvider(), Clock: n.clock})
	if err != nil {
		return err
	}
	if err := links.Start(ctx); err != nil {
		// The node starts anyway, because a broken file of emergency keys must not keep people from punching.
		n.log.ErrorContext(ctx, "--ops-links-file cannot be read, so its operators are refused; repair it and restart the node", "error", err)
		return nil
	}
	n.operators.links = links
	n.closer.add("links of operators", 0, func(context.Context) error {
		links.Close()
		return nil
	})
	return nil
}

// startDispatch wires the path of a punch through this node: directory, router, batchers, writer and peers.
func (n *Node) startDispatch(context.Context) (err error) {
	n.peers = peer.NewClient(peer.ClientDeps{TLS: n.certs.peerClient(n.cfg.Deployment)})
	n.closer.add("peer client", 0, func(context.Context) error {
		n.peers.Close()
		return nil
	})
	observePeers(n.meter(), n.peers)
	rates, err := admission.NewRates(admission.RatesConfig{
		EmployeeBurst: n.cfg.Employee.Burst, EmployeeInterval: n.cfg.Employee.Interval,
	})
	if err != nil {
		return err
	}
	local := batcher.Config{
		Kind: "database", MaxWrites: n.cfg.DB.ConnectionsPerHome, MaxSpacing: n.tempo.Poll(databaseSpacing),
		Spans: tracing.BatchSpec{Name: "batch.write", Kind: trace.SpanKindInternal, Item: "punch.commit", ItemKind: trace.SpanKindInternal},
	}
	remote := batcher.Config{
		Kind: "peer", MaxWrites: n.cfg.Peer.MaxCalls, MaxSpacing: n.tempo.Poll(peerSpacing),
		Spans: tracing.BatchSpec{Name: "batch.forward", Kind: trace.SpanKindInternal, Item: "peer.call", ItemKind: trace.SpanKindClient},
	}
	n.dispatch, err = dispatch.New(dispatch.Config{
		MaxFutureSkew: n.cfg.MaxFutureSkew, CallTimeout: n.cfg.PunchTimeout / 3,
		Capacity: uint32(n.cfg.Queue.MaxItems),
	}, dispatch.Deps{
		Directory: n.directory, Router: n.placement, Keeps: n.placement.KeepsPunch, Store: n.db,
		Peers: n.peers, Rates: rates, Present: n.present,
		OpenLocal: func(ctx context.Context, home region.Name) (dispatch.Batcher, error) {
			if err := n.regions.Check(ctx, home); err != nil {
				return nil, err
			}
			return n.openBatcher(local, home, n.db.Writer(string(home)), n.observer())
		},
		OpenRemote: func(home region.Name, w dispatch.Writer) (dispatch.Batcher, error) {
			return n.openBatcher(remote, home, w, nil)
		},
		Tracer: n.telemetry.TracerProvider, Meter: n.telemetry.MeterProvider, Log: n.log,
	})
	if err == nil {
		n.closer.add("batchers", reserveForDatabase, n.dispatch.Close)
	}
	return err
}

func (n *Node) members() []region.Member { return n.cluster.Snapshot().Members() }

// evacuated reports whether the operator has the region out of service.
func (n *Node) evacuated(r region.Name) bool { return n.switches.Evacuated(r, n.clock()) }

// evacuatedPercent returns how much of a region's traffic a partial evacuation sends elsewhere.
func (n *Node) evacuatedPercent(r region.Name) uint8 {
	return n.switches.Get(region.Evacuation, r).ShareAt(n.clock())
}

func (n *Node) present(node string) bool {
	return slices.ContainsFunc(n.members(), func(m region.Member) bool { return m.Node == node })
}

// These are the longest times that each kind of batcher lets a batch grow. A busy database gains a lot from fewer
// statements. Calls to a peer gain little from larger batches, and their punches wait a second time at the home. The two
// limits together must leave most of the two seconds that a caller waits, because a database that has moved farther away
// also looks busy, and a batch that contains a replay takes two round trips to it.
const (
	databaseSpacing = 250 * time.Millisecond
	peerSpacing     = 100 * time.Millisecond
)

// openBatcher completes the configuration of one kind of batcher with the settings that all kinds share.
func (n *Node) openBatcher(cfg batcher.Config, home region.Name, w dispatch.Writer, o batcher.Observer) (dispatch.Batcher, error) {
	cfg.Home = string(home)
	cfg.MaxItems = n.cfg.Queue.MaxItems
	cfg.MaxBytes = n.cfg.Queue.MaxBytes
	cfg.MaxBatchItems = n.cfg.Batch.MaxItems
	cfg.MaxWait = n.cfg.Queue.MaxWait
	return batcher.New(cfg, batcher.Deps{Writer: w, Observer: o, Log: n.log, Tracer: n.telemetry.TracerProvider, Meter: n.telemetry.MeterProvider})
}

func (n *Node) startPeers(ctx context.Context) error {
	if n.cfg.Alone {
		// Without certificates the listener would be plain text, so any user of this machine could punch for anybody.
		return nil
	}
	server := n.certs.peerServer(n.cfg.Deployment, peer.Deps{
		Home: n.dispatch, Gate: n.gate, Tracer: n.telemetry.TracerProvider, Figures: n.figures,
	})
	server.Handler = n.receiver.Beside(server.Handler)
	l, err := n.serve(ctx, "peer", listener.Config{Addr: n.cfg.Peer.Addr}, nil, server)
	if err == nil {
		bound := l.Addr()
		n.self.PeerAddr = cmp.Or(n.cfg.Peer.Advertise, bound)
	}
	return err
}

func (n *Node) startGossip(ctx context.Context) error {
	keys, again, err := gossipKeys(&n.cfg, n.log)
	if err != nil {
		return err
	}
	n.gossip, err = gossip.New(gossip.Config{
		Self: n.self, Addr: cmp.Or(n.cfg.Gossip.Addr, "none"), Advertise: n.cfg.Gossip.Advertise,
		Seeds: n.cfg.Gossip.Seeds, Label: n.cfg.Deployment, Keys: keys,
	}, gossip.Deps{
		Cluster: n.cluster, Log: n.log, Meter: n.telemetry.MeterProvider,
		Load: n.load, Keys: again,
		Switches: n.switches.All, MergeSwitch: n.controls.Merge,
	})
	if err != nil {
		return err
	}
	n.closer.add("gossip", reserveForBatchers, func(ctx context.Context) error {
		if err := n.gossip.Leave(ctx); err != nil { // peers that are leaving at the same time do not confirm
			n.log.InfoContext(ctx, "no peer confirmed that this node leaves; peers will notice", "error", err)
		}
		return n.gossip.Close()
	})
	n.monitor.OnChange(n.gossip.SetState)
	return n.gossip.Start(ctx)
}

func (n *Node) startControls(ctx context.Context) error {
	n.reporter.Deps = status.Deps{
		Self: n.self, Cluster: n.cluster, Switches: &n.switches, Regions: n.regions, Gate: n.gate, Dispatch: n.dispatch,
		Gossip: n.gossip, DB: n.db, Folder: n.folder, Replication: &n.replication,
		Log: n.log, Clock: n.clock, Tempo: n.tempo,
	}
	n.closer.goUntilClosed(ctx, "regions with nodes", n.reporter.WatchRegions)

	n.operators.verifier = n.verifier
	n.operators.controls = n.controls
	n.operators.regions = n.regions

	// The console reads from the parts that started earlier, so it is registered here in order to close before them.
	n.closer.add("console", 0, func(context.Context) error {
		n.console.Close()
		return nil
	})
	n.closer.add("controls", reserveForGossip, func(context.Context) error {
		n.controls.Close()
		return nil
	})
	if n.db.Engine == store.PostgreSQL {
		n.closer.goUntilClosed(ctx, "backups and disk", n.reporter.WatchUpkeep)
		n.reporter.ObserveUpkeep(n.meter())
	}
	return n.controls.Start(ctx)
}

func (n *Node) startReplicationWatch(ctx context.Context) error {
	n.closer.goUntilClosed(ctx, "replication watch", func(ctx context.Context) { n.replication.Run(ctx, n.db, n.log) })
	n.replication.Observe(n.meter())
	return nil
}

func (n *Node) startWatcher(ctx context.Context) error {
	n.closer.add("health watcher", reserveForGossip, func(context.Context) error {
		n.watcher.Close()
		return nil
	})
	return n.watcher.Start(ctx)
}

// startSources starts the tracker that stores what devices report about the punches that they still hold.
func (n *Node) startSources(ctx context.Context) (err error) {
	n.sources, err = sources.New(sources.DefaultConfig(n.self.Region), sources.Deps{
		Store: n.db, Directory: n.directory, Log: n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock, Tempo: n.tempo,
		Busy: func(home region.Name) bool { return n.slow(home) || n.slow(n.self.Region) },
	})
	if err != nil {
		return err
	}
	n.closer.add("sources", reserveForDatabase, n.sources.Close)
	n.sources.Start(ctx)
	return nil
}

func (n *Node) startLeavers(ctx context.Context, reads dispatch.Reads) *leavers.Guard {
	guard := leavers.New(func(ctx context.Context, company string) (limits access.Limits, err error) {
		err = reads.AtHome(ctx, company, func(home string) error {
			limits, err = n.db.AccessLimits(ctx, home, company)
			return err
		})
		return limits, err
	}, n.directory.Known, n.tempo)
	n.closer.goUntilClosed(ctx, "changes of rosters", func(ctx context.Context) { guard.Watch(ctx, n.db, n.regions.All) })
	n.closer.goUntilClosed(ctx, "leavers", guard.Run)
	return guard
}

func (n *Node) startPublic(ctx context.Context) error {
	reads := dispatch.Reads{Directory: n.directory, Store: n.db}
	pages, err := web.New(web.Config{
		Origins: n.cfg.Public.Origins, AssetBaseURL: n.cfg.AssetBaseURL, EmployeeClaim: n.cfg.Tokens.EmployeeClaim, Issuer: issuer(&n.cfg),
		Providers: n.providers,
	})
	if err != nil {
		return err
	}
	handler, err := api.New(api.Config{
		Node: n.self.Node, Region: n.self.Region, PunchTimeout: n.cfg.PunchTimeout, MaxBody: n.cfg.Public.MaxBody,
		Secure: n.certs.public != nil, Origins: n.cfg.Public.Origins, Mail: n.cfg.Mail.Server != "", Tempo: n.tempo,
	}, api.Deps{
		Recorder: n.dispatch, Full: n.dispatch.Full, Reader: reads, Imports: n.db, Contacts: n.sources, ResendSince: n.db.ResendSince,
		Store: n.db, Homes: reads, Corrected: n.corrected(), Settle: n.folder.Settle, Feed: n.feed, Sealer: n.sealer,
		Auth: n.verifier, Leavers: n.startLeavers(ctx, reads), Providers: n.providers, SignIn: n.signIn, Pages: pages,
		Gate: n.gate, Swamped: n.gate.Swamped, Levels: n.levels, CallerLeft: listener.CallerLeft,
		Cluster: n.cluster, Forwarder: n.forwarder, Withholds: n.placement.Withholds,
		Ready: n.monitor.Ready, Draining: n.monitor.Leaving, ClockWrong: func() bool { return n.monitor.Has(health.WrongClock) },
		Clock: n.clock, Log: n.log, Tracer: n.telemetry.TracerProvider, Meter: n.telemetry.MeterProvider,
	})
	if err != nil {
		return err
	}
	n.closer.add("public API", 0, func(context.Context) error {
		handler.Close()
		return nil
	})
	n.receiver.Open(handler)
	n.closer.add("forwarded requests", reserveForGossip, func(ctx context.Context) error {
		n.receiver.Close(ctx)
		return nil
	})

	server := &http.Server{
		Handler:           handler,
		TLSConfig:         n.certs.publicServer(),
		ReadHeaderTimeout: listener.HeaderTimeout,
		ReadTimeout:       30 * time.Second,                    // 1 MiB on a slow mobile network
		WriteTimeout:      30*time.Second + n.cfg.PunchTimeout, // counted from the end of the headers, so it includes the read
		IdleTimeout:       2 * time.Minute,                     // devices come back within the rush, balancers close after a minute or so
		// The longest valid request is an export of 100 teams and 100 sites, whose names take 68 kB in the URL. A token has
		// at most 8 KiB.
		MaxHeaderBytes: 80 << 10,
	}
	door := &listener.Door{Connect: n.gate.EnterConnection, Handshake: n.gate.EnterHandshake}
	l, err := n.serve(ctx, "public", listener.Config{Addr: n.cfg.Public.Addr, MaxConnections: n.cfg.Public.MaxConnections}, door, server)
	if err != nil {
		return err
	}
	n.api = handler
	n.publicAddr = l.Addr()
	n.certs.public.Obtain()
	observeConnections(n.meter(), l)
	return nil
}

// issuer returns the OpenID provider at which people sign in on the pages, or nil if there is none.
func issuer(cfg *config.Node) *web.Issuer {
	s := &cfg.SignIn
	tokens := &cfg.Tokens
	if s.ClientID == "" {
		return nil
	}
	return &web.Issuer{
		Name: tokens.Issuer, Audience: tokens.Audience, ClientID: s.ClientID, AuthorizeURL: s.AuthorizeURL, TokenURL: s.TokenURL, Scope: s.Scope,
	}
}

// load returns the load that this node gossips to its peers once a second.
func (n *Node) load() region.Load {
	load := n.dispatch.Load()
	load.DatabaseAway = n.watcher.DatabaseAway()
	load.HomeStuck = slices.Contains(status.StuckHomes(n.dispatch), n.self.Region)
	load.Refuses = n.gate.State().Limit > 0
	// The level is only recomputed when it is read, so this call also keeps it current on a node that gets no requests.
	load.Level = n.levels.Level()
	return load
}
