// Package gateway takes the punches of time clocks that speak ZKTeco's push protocol and hands them to an outbox of the
// reference client. A terminal gets its acknowledgement when each line of its request is on the disk.
//
// The package resolves no badges, controls no terminal and takes no fingerprints or photos. DESIGN.md has the protocol.
package gateway

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"go.opentelemetry.io/otel/metric"
	"golang.org/x/net/netutil"

	"github.com/punchclock/punchclock/node/client"
)

const (
	// maxTerminals bounds folders and goroutines. A larger company has several sites, each with a gateway of its own.
	maxTerminals = 1000
	// maxConnections stays below 1,024, the usual bound on open files. A terminal has one connection, rarely two.
	maxConnections = 900
	// maxHeader is several times the longest header of a terminal. The default of net/http is 1 MiB for each connection.
	maxHeader = 16 << 10
	// maxBody is twice the memory of a large terminal: 100,000 punches of 40 bytes.
	maxBody = 8 << 20
	// headerTimeout has a wide margin over the second that headers take on the worst mobile network.
	headerTimeout = 10 * time.Second
	// requestTimeout lets a terminal send its whole memory over a slow modem, and a slow disk store it.
	requestTimeout = 10 * time.Minute
	// idleTimeout is longer than the pause between two polls of a terminal, see Delay in the handshake.
	idleTimeout = 90 * time.Second
	// stopTimeout is below the 30 s after which systemd and Kubernetes kill a process. A terminal that gets no answer
	// repeats its request.
	stopTimeout = 20 * time.Second
)

// Sender is the service. A *client.Client is one.
type Sender interface {
	client.Sender
	Contact(ctx context.Context, source string) error
}

// Deps is what a Gateway works with.
type Deps struct {
	Sender  Sender
	Log     *slog.Logger
	Clock   func() time.Time
	Meter   metric.MeterProvider
	Metrics http.Handler // serves what Meter has collected
}

// Gateway serves terminals and sends their punches.
type Gateway struct {
	cfg      Config
	deps     Deps
	devices  map[string]*device // by serial number
	refusals refusals
}

// New opens the outboxes of all terminals. It sends nothing before Run.
func New(cfg Config, deps Deps) (*Gateway, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	g := &Gateway{cfg: cfg, deps: deps, devices: make(map[string]*device, len(cfg.Terminals))}
	for serial, t := range cfg.Terminals {
		d, err := newDevice(&cfg, serial, t, deps)
		if err != nil {
			return nil, fmt.Errorf("terminals: %s: %w", serial, err)
		}
		g.devices[serial] = d
	}
	g.observe()
	return g, nil
}

// Run listens and serves until ctx ends. Punches that wait then stay on the disk.
func (g *Gateway) Run(ctx context.Context) error {
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", g.cfg.Addr)
	if err != nil {
		return fmt.Errorf("addr: %w", err)
	}
	return g.Serve(ctx, l)
}

// Serve is Run with a listener, which it closes.
func (g *Gateway) Serve(ctx context.Context, l net.Listener) error {
	server := &http.Server{
		Handler: g, MaxHeaderBytes: maxHeader, ReadHeaderTimeout: headerTimeout,
		ReadTimeout: requestTimeout, WriteTimeout: requestTimeout, IdleTimeout: idleTimeout,
		ErrorLog: slog.NewLogLogger(g.deps.Log.Handler(), slog.LevelDebug), // what terminals do to connections is no warning
	}
	g.deps.Log.InfoContext(ctx, "the gateway serves terminals", "addr", l.Addr().String(), "terminals", len(g.devices), "tls", g.cfg.CertFile != "")
	sending, stop := context.WithCancel(ctx)
	var all sync.WaitGroup
	defer all.Wait()
	defer stop()
	for _, d := range g.devices {
		all.Go(func() { d.send(sending) })
	}
	served := make(chan error, 1)
	l = netutil.LimitListener(l, maxConnections)
	go func() {
		if g.cfg.CertFile != "" {
			served <- server.ServeTLS(l, g.cfg.CertFile, g.cfg.KeyFile)
			return
		}
		served <- server.Serve(l)
	}()
	select {
	case err := <-served:
		_ = l.Close() // ServeTLS leaves it open if it cannot read the certificate
		return err
	case <-ctx.Done():
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
	defer cancel()
	if err := server.Shutdown(ctx); err != nil {
		g.deps.Log.WarnContext(ctx, "terminals that were sending get no answer and will repeat their requests", "error", err)
		_ = server.Close() // it closes connections whose requests will come again
	}
	if err := <-served; !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
