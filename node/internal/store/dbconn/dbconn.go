// Package dbconn manages the connections to the database: the pools of each gateway, the choice of a healthy gateway or
// of PostgreSQL's primary, TLS, and the classification of errors. It knows no tables and retries no statements; package
// store does both, and node/internal/store/DESIGN.md gives the reasons.
package dbconn

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// poolCheckEvery is the period of a pool's health check. It bounds how long a pool lacks an idle connection before it
// opens one, and how soon it tries again after a failure.
const poolCheckEvery = 5 * time.Second

// Config describes the pools that each gateway gets.
type Config struct {
	// Base is the parsed connection URL, with its connect timeout and dialer. Each of its hosts becomes a gateway.
	Base *pgxpool.Config
	// NoCancelRequests is for a server that ends a statement when its connection closes, as CockroachDB does.
	NoCancelRequests bool
	// PostgreSQL says that one server at most accepts writes, and that a commit may have to wait for a standby.
	PostgreSQL bool

	Writes, Reads, Control, Background, SignIn PoolConfig
}

// PoolConfig describes the pool for one kind of work.
type PoolConfig struct {
	Name    string                                 // in metrics and in application_name
	Attempt time.Duration                          // becomes Pool.Attempt
	Size    int                                    // 0 leaves the pool out, which only Background and SignIn allow
	Idle    int                                    // connections that are kept open and idle
	Opens   int                                    // connections that may be opened at the same time
	Orphans int                                    // statements that may outlive their callers; see Pool
	Params  map[string]string                      // session settings
	Warm    func(context.Context, *pgx.Conn) error // prepares a new connection; may be nil
}

// Deps are the sinks for logs, metrics and traces.
type Deps struct {
	Log      *slog.Logger
	Meter    metric.MeterProvider
	Tracer   trace.TracerProvider
	Prepares metric.Int64Counter // counts prepared statements by pool
}

// Open creates the pools, which connect in the background, and starts to watch the health of the gateways. Among
// several PostgreSQL servers it waits for a primary until ctx ends.
func Open(ctx context.Context, cfg Config, deps Deps) (*Gateways, error) {
	files := &tlsFiles{url: cfg.Base.ConnString(), log: deps.Log}
	gs := &Gateways{log: deps.Log}
	for _, addr := range addresses(cfg.Base.ConnConfig) {
		traced := newSQLTracer(cfg, addr, deps)
		g := newGateway(addr.String(), files)
		gs.All = append(gs.All, g) // before its pools open, so that Close covers it after any failure
		for _, c := range []struct {
			target **Pool
			PoolConfig
		}{
			{&g.Writes, cfg.Writes}, {&g.Reads, cfg.Reads}, {&g.Control, cfg.Control}, {&g.Background, cfg.Background}, {&g.SignIn, cfg.SignIn},
		} {
			if c.Size == 0 {
				continue
			}
			pc := poolConfig(cfg.Base, addr, c.PoolConfig)
			opener := &connects{
				sqlTracer: traced, pool: c.Name, prepares: deps.Prepares, files: files, warm: c.Warm,
				noCancel: cfg.NoCancelRequests, timeout: cfg.Base.ConnConfig.ConnectTimeout,
			}
			opener.use(pc, c.Opens)
			settings := map[string]string{"statement_timeout": fmt.Sprint(serverTimeout(c.Attempt).Milliseconds())}
			maps.Copy(settings, c.Params)
			if cfg.PostgreSQL {
				maps.Copy(settings, abandonmentSettings(c.Attempt))
				opener.settings = settings
				pc.ConnConfig.OnNotice = onNotice
				pc.ConnConfig.DialFunc = g.severable(pc.ConnConfig.DialFunc)
				pc.PrepareConn = func(ctx context.Context, conn *pgx.Conn) (bool, error) { return gs.admit(ctx, g, conn) }
			} else {
				maps.Copy(pc.ConnConfig.RuntimeParams, settings)
			}
			if c.target == &g.Reads || c.target == &g.Background { // no punch waits for these pools
				pc.ShouldPing = pingSparingly
			}

			p, err := pgxpool.NewWithConfig(ctx, pc)
			if err == nil {
				err = otelpgx.RecordStats(p, otelpgx.WithStatsMeterProvider(deps.Meter),
					otelpgx.WithStatsAttributes(poolName(c.Name), attribute.String("host", g.Addr)))
			}
			if err != nil {
				gs.Close()
				return nil, fmt.Errorf("database pool for %s: %w", g.Addr, err)
			}
			*c.target = newPool(p, c.Attempt, c.Orphans)
			(*c.target).confirms = cfg.PostgreSQL
		}
		g.pingConfig = poolConfig(cfg.Base, addr, PoolConfig{Name: "probe"}).ConnConfig
	}
	if err := gs.start(ctx, cfg.PostgreSQL && len(gs.All) > 1); err != nil {
		gs.Close()
		return nil, fmt.Errorf("database: %w", err)
	}
	return gs, nil
}

// FormatTag ends the application_name of every connection, and names the newest version of a deployment that this release
// runs on. `punchclock upgrade finalize` recognises older releases by its absence.
var FormatTag = fmt.Sprintf(" (format %d)", upgrade.Newest)

func poolConfig(base *pgxpool.Config, addr address, c PoolConfig) *pgxpool.Config {
	cfg := base.Copy()
	if len(addresses(base.ConnConfig)) > 1 {
		addr.only(cfg.ConnConfig)
	}
	cfg.ConnConfig.RuntimeParams["application_name"] = "punchclock " + c.Name + FormatTag
	cfg.MaxConns = int32(min(c.Size, 1024))
	// Idle connections save a sudden load from waiting for handshakes, such as the first punch after a quiet minute, or
	// all punches after a change of gateway.
	cfg.MinIdleConns = int32(c.Idle)
	// After a gateway has recovered, connections spread out again within the lifetime plus the jitter. The jitter is as
	// long as the lifetime, because connections that were opened together must not expire together, or a punch in a quiet
	// minute could find none open.
	cfg.MaxConnLifetime = 10 * time.Minute
	cfg.MaxConnLifetimeJitter = 10 * time.Minute
	// An expired connection is replaced either by the health check or by its next user, who then waits for a handshake.
	// The check costs microseconds, so it runs often enough to get there first.
	cfg.HealthCheckPeriod = poolCheckEvery
	// Otherwise an idle connection to a frozen gateway would block its first user.
	cfg.PingTimeout = PingTimeout
	return cfg
}

func poolName(name string) attribute.KeyValue { return attribute.String("pool", name) }
