package crdb

import (
	"context"
	"fmt"
	"maps"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// maxHomes sizes the pool, which does not know the number of regions. The batchers set the limit that matters.
const maxHomes = 16

// controlConnections serve the directory, the clock and operators: rare statements on single rows. They must not wait
// behind reads of punches. A lookup in a global table may wait for its lease, so one connection is not enough.
const controlConnections = 4

// poolCheckEvery is how long a pool may miss an idle connection, and how late a pool tries again after a failure.
const poolCheckEvery = 5 * time.Second

// resetEvery is longer than all gateways need to learn of a change of regions.
const resetEvery = 10 * time.Second

// backgroundTimeout limits an attempt of background work. The fold of many employees has fifteen statements, and a
// database that is busy with punches answers each of them late. If the fold ended sooner, it would begin again and never
// get through.
const backgroundTimeout = 10 * time.Second

func (db *DB) openGateways(ctx context.Context, base *pgxpool.Config, deps Deps) (*gateways, error) {
	traced := otelpgx.NewTracer(
		otelpgx.WithDisableAcquireTracer(), otelpgx.WithDisableConnectionDetailsInAttributes(),
		otelpgx.WithTracerProvider(deps.Tracer), otelpgx.WithMeterProvider(deps.Meter),
	)
	gs := &gateways{log: deps.Log}
	for _, addr := range addresses(base.ConnConfig) {
		g := newGateway(addr.String(), db.files)
		gs.all = append(gs.all, g) // before its pools open, so that close covers it after any failure
		// Each company that moves flips on the control pool.
		control, statement, perHome := max(controlConnections, db.cfg.MoveConnections), db.cfg.AttemptTimeout, db.cfg.ConnectionsPerHome
		// Reads and background work have no orphans: those of a home that is away would take the connections of the others.
		for _, c := range []struct {
			target  **pool
			name    string
			attempt time.Duration
			opens   int // connections at the same time
			size    int
			idle    int
			orphans int
			params  map[string]string
			warm    func(context.Context, *pgx.Conn) error
		}{
			{&g.writes, "punches", statement, mostConnects, perHome * maxHomes, perHome, 2 * perHome, db.writeParams(), db.prepare},
			{&g.reads, "reads", statement, mostConnects / 2, db.cfg.ReadConnections, 1, 0, nil, db.prepareRead},
			{&g.control, "control", statement, mostConnects / 2, control + controlConnections, 1, controlConnections, nil, db.prepareLookup},
			{&g.background, "background", max(statement, backgroundTimeout), mostConnects / 2, db.cfg.MoveConnections, 1, 0, db.backgroundParams(), nil},
		} {
			if c.size == 0 {
				continue
			}
			cfg := db.poolConfig(base, addr, c.size, c.idle, c.params)
			cfg.ConnConfig.RuntimeParams["application_name"] = "punchclock " + c.name
			cfg.ConnConfig.RuntimeParams["statement_timeout"] = fmt.Sprint(serverTimeout(c.attempt).Milliseconds())
			(&connects{
				Tracer: traced, pool: c.name, metrics: db.metrics, files: db.files, warm: c.warm,
				engine: db.Engine, timeout: db.cfg.ConnectTimeout,
			}).use(cfg, c.opens)
			p, err := pgxpool.NewWithConfig(ctx, cfg)
			if err == nil {
				err = otelpgx.RecordStats(p, otelpgx.WithStatsMeterProvider(deps.Meter),
					otelpgx.WithStatsAttributes(poolName(c.name), hostAddr(g.addr)))
			}
			if err != nil {
				gs.close()
				return nil, fmt.Errorf("database pool for %s: %w", g.addr, err)
			}
			*c.target = newPool(p, c.attempt, c.orphans)
		}
		g.pingConfig = db.poolConfig(base, addr, 1, 0, map[string]string{"application_name": "punchclock probe"}).ConnConfig
	}
	gs.start()
	return gs, nil
}

func (db *DB) poolConfig(base *pgxpool.Config, addr address, size, idle int, params map[string]string) *pgxpool.Config {
	cfg := base.Copy()
	cfg.ConnConfig.Host, cfg.ConnConfig.Port, cfg.ConnConfig.TLSConfig = addr.host, addr.port, addr.tls
	cfg.ConnConfig.Fallbacks = addr.alternatives
	maps.Copy(cfg.ConnConfig.RuntimeParams, params)
	if db.Engine == CockroachDB {
		// It may change to a generic plan at any time, if its statistics favour one. Such a plan does not know the home, so it
		// looks in all regions. A rebuild then takes three times as long.
		cfg.ConnConfig.RuntimeParams["plan_cache_mode"] = "force_custom_plan"
	}
	cfg.MaxConns = int32(min(size, 1024))
	// Idle connections spare sudden load the handshake: the first punch after a quiet minute, and all punches after a
	// change of gateway.
	cfg.MinIdleConns = int32(idle)
	// After a gateway came back, connections spread again within the sum of both. The jitter is as long as the lifetime:
	// connections that were made together must not end together, or a quiet minute would find none.
	cfg.MaxConnLifetime = 10 * time.Minute
	cfg.MaxConnLifetimeJitter = 10 * time.Minute
	// A connection that has expired is replaced by a check, or by its next user, who then waits for a handshake. The
	// check costs microseconds, so it runs often enough to come first.
	cfg.HealthCheckPeriod = poolCheckEvery
	// Otherwise an idle connection to a frozen gateway would block its first user.
	cfg.PingTimeout = pingTimeout
	return cfg
}

func (db *DB) writeParams() map[string]string {
	if db.Engine != CockroachDB {
		return nil
	}
	return map[string]string{
		// With few companies the optimizer would scan them all. Then every punch would wait for the commit of any
		// company's change.
		"disallow_full_table_scans":              "on",
		"large_full_scan_rows":                   "0",
		"default_transaction_quality_of_service": "critical",
		// The fence relies on this default, which an administrator can change for the whole cluster.
		"default_transaction_isolation": "serializable",
	}
}

func (db *DB) backgroundParams() map[string]string {
	if db.Engine == CockroachDB {
		return map[string]string{"default_transaction_quality_of_service": "background"} // punches come first
	}
	// Folds look rows up by key. A plan that PostgreSQL made while the tables were small must do so as well.
	return map[string]string{"plan_cache_mode": "force_generic_plan", "enable_seqscan": "off"}
}
