package dbconn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"golang.org/x/time/rate"
)

type address struct {
	host string
	port uint16
}

func addressOf(way *pgconn.FallbackConfig) address { return address{host: way.Host, port: way.Port} }

func (a address) String() string { return net.JoinHostPort(a.host, strconv.Itoa(int(a.port))) }

// only narrows the settings of a connection with several hosts to this one, which must be among them. It keeps the
// tls.Config values of cc, because pgx would present no client certificate with any other. target_session_attrs is
// dropped, because it chooses among hosts and would keep a node from watching the standbys.
func (a address) only(cc *pgx.ConnConfig) {
	own := slices.DeleteFunc(ways(cc), func(way *pgconn.FallbackConfig) bool { return addressOf(way) != a })
	cc.Host = a.host
	cc.Port = a.port
	cc.TLSConfig = own[0].TLSConfig
	cc.Fallbacks = own[1:]
	cc.ValidateConnect = nil
}

// addresses returns the addresses of a connection URL in their order. With sslmode=prefer or allow, pgx lists an address
// once for each TLS mode.
func addresses(cc *pgx.ConnConfig) []address {
	var list []address
	for _, way := range ways(cc) {
		if a := addressOf(way); !slices.Contains(list, a) {
			list = append(list, a)
		}
	}
	return list
}

// Gateway is a database server with its own pools.
type Gateway struct {
	Addr        string
	Writes      *Pool           // write punches
	Reads       *Pool           // read punches
	Control     *Pool           // all other statements
	Background  *Pool           // folds, sweeps and moves, which give way to punches; may be nil
	SignIn      *Pool           // sign-ins; may be nil
	pingConfig  *pgx.ConnConfig // for pings when no connection is idle, since a busy pool does not mean a dead gateway
	files       *tlsFiles       // gives each new connection the present certificates
	health      atomic.Int32    // a Health
	promptPings int             // fast pings in a row; only the watcher uses it
	pingLimit   rate.Sometimes  // limits the pings that slow attempts cause
	sockets
}

// BackgroundPool returns the pool for background work, or Control if the database was opened without such a pool.
func (g *Gateway) BackgroundPool() *Pool {
	if g.Background == nil {
		return g.Control
	}
	return g.Background
}

// SignInPool returns the pool for sign-ins, or Control if the database was opened without such a pool.
func (g *Gateway) SignInPool() *Pool {
	if g.SignIn == nil {
		return g.Control
	}
	return g.SignIn
}

// Health says how well a gateway answers. A smaller value is better.
type Health int32

// The states of a gateway.
const (
	Up   Health = iota
	Slow        // answers, but another gateway is much faster
	Down        // lost a connection, stops or starts, or did not answer a ping
)

func (t Health) String() string { return [...]string{"up", "slow", "down"}[t] }

// Health returns what the latest attempts and pings have shown.
func (g *Gateway) Health() Health { return Health(g.health.Load()) }

// ConnConfig returns the settings for a connection outside the pools, with the present certificates.
func (g *Gateway) ConnConfig(ctx context.Context) *pgx.ConnConfig {
	cc := g.pingConfig.Copy()
	g.files.refresh(ctx, cc)
	return cc
}

func newGateway(addr string, files *tlsFiles) *Gateway {
	return &Gateway{Addr: addr, files: files, pingLimit: rate.Sometimes{Interval: probeEvery}}
}

// Gateways chooses the gateway for each attempt: the nearest of the healthiest. A gateway that accepts and never
// answers is down once a ping times out. A gateway is slow when its pings are slow and those of another are fast. With
// several PostgreSQL servers the choice is among the gateways of the primary.
type Gateways struct {
	All   []*Gateway
	log   *slog.Logger
	roles *roles // nil unless the gateways are several PostgreSQL servers

	stop   context.CancelFunc
	wg     sync.WaitGroup
	probes chan *Gateway
}

const (
	// PingTimeout allows for a new connection. With TLS that takes up to six round trips of about 300 ms between regions.
	PingTimeout = 2 * time.Second
	// probeEvery is how often a gateway that is slow or down is pinged, and so how soon a recovery is noticed.
	probeEvery = 2 * time.Second
	// SlowPing exceeds the round trip between the farthest regions, which is about 300 ms. An attempt that takes longer
	// may be the fault of the gateway or of one home's ranges, so the gateway is pinged to find out. If the ping also
	// takes longer than this, the gateway is compared with the others.
	SlowPing = 500 * time.Millisecond
	// promptPingsNeeded is how many fast pings in a row, ten seconds' worth, bring a slow gateway back into use. One is
	// not enough, because a gateway that is slow from load becomes fast as soon as it is no longer used.
	promptPingsNeeded = 5
	// closeTimeout is enough for a statement to end and for a connection to close, as long as the database responds.
	closeTimeout = 2 * time.Second
)

func (gs *Gateways) start(opening context.Context, replicated bool) (err error) {
	ctx, cancel := context.WithCancel(context.Background())
	gs.stop = cancel
	gs.probes = make(chan *Gateway, len(gs.All))
	if replicated {
		if gs.roles, err = watchRoles(ctx, &gs.wg, gs.All, gs.log); err == nil {
			_, err = gs.roles.await(opening)
		}
	}
	gs.wg.Go(func() { gs.watch(ctx) })
	return err
}

// Close stops the pings and closes the pools. It waits a short time for running statements.
func (gs *Gateways) Close() {
	if gs.stop != nil {
		gs.stop()
		gs.wg.Wait()
	}
	// pgx waits up to 15 s for a frozen server to close a connection. After the timeout the Dialer closes the sockets.
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		var pools sync.WaitGroup
		for _, g := range gs.All {
			for _, pool := range []*Pool{g.Writes, g.Reads, g.Control, g.Background, g.SignIn} {
				if pool != nil {
					pools.Go(pool.Close)
				}
			}
		}
		pools.Wait()
	}()
	patience := time.NewTimer(closeTimeout)
	defer patience.Stop()
	select {
	case <-closed:
	case <-patience.C:
		gs.log.Warn("some database connections are still open; they are closed without waiting for the server")
	}
}

// Pick returns the gateway for the given attempt, counted from 0. Attempts rotate over the healthiest gateways, the
// nearest first.
func (gs *Gateways) Pick(attempt int) *Gateway {
	best := make([]*Gateway, 0, 8)
	least := Down
	for _, g := range gs.roles.candidates(gs.All) {
		switch t := g.Health(); {
		case t < least:
			best = append(best[:0], g)
			least = t
		case t == least:
			best = append(best, g)
		}
	}
	return best[attempt%len(best)]
}

// Try runs one attempt on a pool of g, and updates the gateway's health from the outcome. If a commit within the attempt
// did not wait for the standby, Try returns ErrUnconfirmed, whatever do returned.
func (gs *Gateways) Try(ctx context.Context, g *Gateway, p *Pool, timeout time.Duration, do func(context.Context) error) (Cause, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var unconfirmed atomic.Bool
	began := time.Now()
	err := do(context.WithValue(ctx, unconfirmedKey{}, &unconfirmed))
	if unconfirmed.Load() {
		err = ErrUnconfirmed
	}
	reason := Classify(err)
	if reason == CauseWrongHost && !errors.Is(err, ErrNotPrimary) {
		// The address may be a DNS name or a proxy that leads to the new primary by now, so the pool reconnects.
		p.Reset()
		g.Reads.ResetSometimes() // reads never get this error, so their pool would not be reset otherwise
		err = fmt.Errorf("%s is read-only; --database-url must lead to the primary or list all servers: %w", g.Addr, err)
	}
	if reason == CauseConnection {
		if none := gs.CheckPrimary(); none != nil {
			err = fmt.Errorf("%w; %s", err, none.Error())
		}
	}
	gs.Observe(g, reason, time.Since(began))
	return reason, err
}

// Observe updates the health of g from the outcome of an attempt. A lost connection proves that the gateway is down. A
// timeout or a slow response may be the fault of one home's ranges only, so the gateway is pinged before all other homes
// are made to avoid it.
func (gs *Gateways) Observe(g *Gateway, reason Cause, took time.Duration) {
	if len(gs.All) == 1 {
		return // there is no other gateway
	}
	switch {
	case reason == CauseConnection, reason == CauseDraining:
		gs.setHealth(g, Down)
	case reason == CauseTimeout, took > SlowPing:
		g.pingLimit.Do(func() { gs.ProbeSoon(g) })
	}
}

// ProbeSoon asks the watcher to ping g ahead of its schedule. It does not block.
func (gs *Gateways) ProbeSoon(g *Gateway) {
	select {
	case gs.probes <- g:
	default: // enough pings are waiting
	}
}

func (gs *Gateways) setHealth(g *Gateway, t Health) {
	if before := Health(g.health.Swap(int32(t))); before != t {
		gs.log.Warn("the health of a database gateway changed", "addr", g.Addr, "health", t.String(), "before", before.String())
	}
}

func (gs *Gateways) watch(ctx context.Context) {
	tick := time.NewTicker(probeEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case g := <-gs.probes:
			gs.Probe(ctx, g)
		case <-tick.C:
			for _, g := range gs.All {
				if g.Health() != Up {
					gs.Probe(ctx, g)
				}
			}
		}
	}
}

// Probe pings a gateway and sets its health. It must not run while the watcher pings the same gateway.
func (gs *Gateways) Probe(ctx context.Context, g *Gateway) {
	took, err := g.Ping(ctx, PingTimeout)
	if ctx.Err() != nil {
		return
	}
	was := g.Health()
	switch {
	case err != nil:
		g.promptPings = 0
		gs.setHealth(g, Down)
	case took > SlowPing && gs.fasterExists(ctx, g, took):
		g.promptPings = 0
		gs.setHealth(g, Slow)
	case was == Slow && g.promptPings+1 < promptPingsNeeded:
		g.promptPings++
	default:
		g.promptPings = 0
		gs.setHealth(g, Up)
	}
}

// fasterExists reports whether another gateway responds in less than half the time, because only then is a more distant
// gateway worth using. If all gateways are slow, the cause is this machine or the network.
func (gs *Gateways) fasterExists(ctx context.Context, than *Gateway, took time.Duration) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the pings that are still running
	found := make(chan bool, len(gs.All))
	for _, g := range gs.All {
		if g == than {
			continue
		}
		gs.wg.Go(func() {
			other, err := g.Ping(ctx, PingTimeout)
			found <- err == nil && other < took/2
		})
	}
	for range len(gs.All) - 1 {
		if <-found {
			return true
		}
	}
	return false
}

// Ping returns the time of an empty statement: one round trip in which the server answered within the limit. It uses an
// idle connection when there is one, because connecting takes a slow gateway several round trips.
func (g *Gateway) Ping(ctx context.Context, limit time.Duration) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if idle := g.idleConn(ctx); idle != nil {
		took, err := roundTrip(ctx, idle.Conn())
		idle.Release()
		if err == nil || ctx.Err() != nil {
			return took, err
		}
	}
	conn, err := connectProbe(ctx, g.ConnConfig(ctx))
	if err != nil {
		return 0, err
	}
	took, err := roundTrip(ctx, conn)
	_ = conn.Close(ctx) // the connection was for this ping
	return took, err
}

func roundTrip(ctx context.Context, conn *pgx.Conn) (time.Duration, error) {
	began := time.Now()
	err := conn.Ping(ctx)
	return time.Since(began), err
}

// idleConn returns an idle connection of any pool, or nil, without waiting. Pings prefer such a connection, so that a
// busy gateway does not count as down merely because its handshakes are slow.
func (g *Gateway) idleConn(ctx context.Context) *pgxpool.Conn {
	for _, p := range []*Pool{g.Control, g.Reads, g.Writes} {
		if all := p.AcquireAllIdle(OnAnyServer(ctx)); len(all) > 0 {
			for _, conn := range all[1:] {
				conn.Release()
			}
			return all[0]
		}
	}
	return nil
}
