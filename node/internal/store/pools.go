package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// Nearly every statement of this package names one of these types.
type (
	pool    = dbconn.Pool
	gateway = dbconn.Gateway
)

// mostConnects is how many connections the pool for punches may be opening at the same time, as many as one home uses by
// default. The other pools open half as many.
const mostConnects = 4

// maxHomes sizes the pool for punches, because the number of regions is not known when the pool is created. The effective
// limit is the one that the batchers keep for each home.
const maxHomes = 16

// controlConnections serve the directory, the clock check and operators, whose statements are rare and touch single rows.
// They are separate so that they do not wait behind reads of punches. One connection is not enough, because a lookup in a
// global table may have to wait for the table's lease.
const controlConnections = 4

// backgroundTimeout limits an attempt of background work. A fold of many employees has fifteen statements, and a database
// that is busy with punches is slow to respond to each. With a shorter timeout the fold would start over again and again,
// and never finish.
const backgroundTimeout = 10 * time.Second

// openGateways opens four pools for each database server, so that one kind of work cannot use up the connections of
// another: Writes for punches, Reads for the reads of requests, Control for lookups and changes, and Background for
// folds, moves and other bulk work. Each of them keeps some connections idle, because connecting can take longer than a
// caller waits. CockroachDB gets a fifth pool for sign-ins. "Connections" in DESIGN.md has the details.
func (db *DB) openGateways(ctx context.Context, base *pgxpool.Config, deps Deps) (*dbconn.Gateways, error) {
	var signIn dbconn.PoolConfig
	if db.Engine == CockroachDB {
		signIn = dbconn.PoolConfig{Name: "sign-in", Attempt: db.cfg.AttemptTimeout, Size: db.signInRoom(), Opens: mostConnects / 2}
		// The fence and sign-ins rely on this default, which an administrator can change for the whole cluster.
		base.ConnConfig.RuntimeParams["default_transaction_isolation"] = "serializable"
		// CockroachDB may switch to a generic plan at any time if its statistics favour one. Such a plan does not know
		// the home, so it searches all regions, which makes a rebuild take three times as long.
		base.ConnConfig.RuntimeParams["plan_cache_mode"] = "force_custom_plan"
		// From version 26.2 on, a transaction's writes wait at the gateway until it commits. That causes more retries, and
		// Punchclock has never run with it. A session's setting needs no administrator, so it holds on every cluster.
		base.ConnConfig.RuntimeParams["kv_transaction_buffered_writes_enabled"] = "off"
	}
	// Flip runs on the control pool, so that pool must have room for all companies that move at the same time.
	control := max(controlConnections, db.cfg.MoveConnections)
	statement := db.cfg.AttemptTimeout
	perHome := db.cfg.ConnectionsPerHome
	// Far from the database, opening a connection takes longer than a whole request. A node therefore keeps a second
	// connection idle beside the one that its polling uses.
	idle := 1
	if db.cfg.Home != "" {
		idle = 2
	}
	// Reads and background work allow no orphans, which are statements that go on after their caller has left, because
	// the orphans of an unavailable home would use up the connections that other homes need.
	return dbconn.Open(ctx, dbconn.Config{
		Base: base, NoCancelRequests: db.Engine == CockroachDB, PostgreSQL: db.Engine == PostgreSQL,
		Writes: dbconn.PoolConfig{
			Name: "punches", Attempt: statement, Size: perHome * maxHomes, Idle: perHome, Opens: mostConnects,
			Orphans: 2 * perHome, Params: db.writeParams(), Warm: db.prepare,
		},
		Reads: dbconn.PoolConfig{
			Name: "reads", Attempt: statement, Size: db.cfg.ReadConnections, Idle: min(idle, db.cfg.ReadConnections), Opens: mostConnects / 2,
			Warm: db.prepareRead,
		},
		Control: dbconn.PoolConfig{
			Name: "control", Attempt: statement, Size: control + controlConnections, Idle: idle, Opens: mostConnects / 2,
			Orphans: controlConnections, Warm: db.prepareLookup,
		},
		Background: dbconn.PoolConfig{
			Name: "background", Attempt: max(statement, backgroundTimeout), Size: db.cfg.MoveConnections, Idle: min(idle, db.cfg.MoveConnections),
			Opens: mostConnects / 2, Params: db.backgroundParams(),
		},
		SignIn: signIn,
	}, dbconn.Deps{Log: deps.Log, Meter: deps.Meter, Tracer: deps.Tracer, Prepares: db.metrics.prepares})
}

func (db *DB) writeParams() map[string]string {
	if db.Engine != CockroachDB {
		return nil
	}
	return map[string]string{
		// With few companies the optimizer would scan all of homes, and every punch would then wait for the commit of a
		// change to any company.
		"disallow_full_table_scans":              "on",
		"large_full_scan_rows":                   "0",
		"default_transaction_quality_of_service": "critical",
	}
}

func (db *DB) backgroundParams() map[string]string {
	if db.Engine == CockroachDB {
		return map[string]string{"default_transaction_quality_of_service": "background"} // punches come first
	}
	// Folds must look rows up by key, even with a plan that PostgreSQL made while the tables were small. At the default
	// random_page_cost it would rather scan 50,000 companies than look up a hundred.
	return map[string]string{"plan_cache_mode": "force_generic_plan", "enable_seqscan": "off", "random_page_cost": "1.1"}
}
