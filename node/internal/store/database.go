// Package store stores punches and companies in CockroachDB or PostgreSQL, which may have standbys. It holds the schema,
// the batch writer, the queries and their retries; node/internal/store/dbconn holds the connections. It neither queues
// nor routes punches. DESIGN.md has the reasons.
package store

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

//go:embed dml/*.sql
var dml embed.FS

func statement(name string) string {
	b, err := dml.ReadFile("dml/" + name + ".sql")
	if err != nil {
		panic(err) // the files are embedded: only a misspelt name fails
	}
	return string(b)
}

// Engine is the kind of database that the URL leads to.
type Engine string

// The engines. PostgreSQL has one write region at a time.
const (
	CockroachDB Engine = "cockroach"
	PostgreSQL  Engine = "postgres"
)

// Config says how to reach the database.
type Config struct {
	// URL may name several gateways, the nearest first. Each gateway has its own pools, so that an attempt can be
	// repeated through another gateway. On PostgreSQL they are the primary and its standbys, in any order; if the first
	// is a standby, it serves the reads that allow one.
	URL string
	// Home is the region whose statements a new connection for punches prepares before its first use. Empty means that
	// it prepares none.
	Home string
	// ConnectionsPerHome limits the concurrent statements of one home. Batchers keep to it, and the pool enforces it.
	// As many connections are kept idle.
	ConnectionsPerHome int
	// ReadConnections limits the concurrent reads of punches. One company can use half of them. Lookups of companies have
	// their own connections.
	ReadConnections int
	// MoveConnections limits concurrent background work, such as folds and carrying the rows of moving companies.
	MoveConnections int
	ConnectTimeout  time.Duration
	// AttemptTimeout limits the wait for one reply, except in background work, so that a gateway that accepts a
	// connection and never responds leaves time to try another gateway.
	AttemptTimeout time.Duration
	Tempo          tempo.Tempo
}

// Validate returns an error that names the wrong field.
func (c Config) Validate() error {
	if _, err := pgxpool.ParseConfig(c.URL); err != nil {
		return fmt.Errorf("--database-url: %w", err)
	}
	for _, field := range []struct {
		name    string
		value   int64
		minimum int64
	}{
		{"ConnectionsPerHome", int64(c.ConnectionsPerHome), 1},
		{"ReadConnections", int64(c.ReadConnections), 1},
		{"MoveConnections", int64(c.MoveConnections), 0},
		{"ConnectTimeout", int64(c.ConnectTimeout), 1},
		{"AttemptTimeout", int64(c.AttemptTimeout), 1},
	} {
		if field.value < field.minimum {
			return fmt.Errorf("store: %s must be at least %d, is %d", field.name, field.minimum, field.value)
		}
	}
	return nil
}

// Deps are the sinks for logs, metrics and traces.
type Deps struct {
	Log    *slog.Logger
	Meter  metric.MeterProvider
	Tracer trace.TracerProvider
}

// DB is the database for one node. It is safe for concurrent use.
type DB struct {
	Engine  Engine
	Version string // the version string that the server reports

	rules         *storedrules.Cache
	cfg           Config
	log           *slog.Logger
	metrics       metrics
	dial          pgconn.DialFunc
	closeSockets  context.CancelFunc
	gateways      *dbconn.Gateways
	homeReads     homeReads
	readSlots     sync.Map         // home region to *fairshare.Slots: a slot for each concurrent read
	visitSQL      sync.Map         // region to *visitStatements
	visitBatchers sync.Map         // visitLane to *visitBatcher
	changeSlots   sync.Map         // home region to *fairshare.Slots: a slot for each concurrent change
	transactions  *fairshare.Slots // limits the concurrent transactions of each company's requests
	queries       *fairshare.Slots // limits each company's concurrent queries on the control and background pools
	signIns       *fairshare.Slots // limits the concurrent transactions of each signInStep, and of all together
	largeBoards   sync.Map         // companies that this node has found large enough for stored counts
	unknownZones  sync.Map         // time zones that this build does not know and that were logged
	refusalLog    rate.Sometimes   // limits how often punches that the schema refuses are logged
	tablesKnown   atomic.Bool      // the database has no regional table that a move would leave behind
	resendSince   atomic.Value     // a string, for ResendSince

	upgrade atomic.Pointer[Upgrade] // as last read; nil until CheckSchema
}

// Open connects, detects the engine and prepares the pools. It tries until ctx is done, because a node may start before
// its database.
func Open(ctx context.Context, cfg Config, deps Deps) (*DB, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	base, err := pgxpool.ParseConfig(cfg.URL)
	if err != nil {
		return nil, fmt.Errorf("--database-url: %w", err)
	}

	db := &DB{cfg: cfg, log: deps.Log, refusalLog: rate.Sometimes{Interval: time.Minute}}
	db.rules = storedrules.NewCache()
	db.transactions = fairshare.NewShares(connectionsPerCompany)
	db.queries = fairshare.NewShares(connectionsPerCompany)
	db.homeReads = homeReads{read: db.readHomes, turn: make(chan struct{}, 1)}
	db.metrics = newMetrics(deps.Meter)

	life, end := context.WithCancel(context.WithoutCancel(ctx))
	db.dial = dbconn.Dialer(life, cfg.ConnectTimeout)
	db.closeSockets = end
	base.ConnConfig.ConnectTimeout = cfg.ConnectTimeout
	base.ConnConfig.DialFunc = db.dial
	if err = db.detect(ctx, base.ConnConfig); err == nil {
		db.signIns = fairshare.NewSlots(db.signInRoom(), db.signInRoom()/2)
		db.gateways, err = db.openGateways(ctx, base, deps)
	}
	if err != nil {
		db.closeSockets()
		return nil, err
	}
	return db, nil
}

// Close waits a short time for running statements, and closes all connections.
func (db *DB) Close() {
	db.gateways.Close()
	db.closeSockets()
	db.closeVisitBatchers()
}

func (db *DB) detect(ctx context.Context, cc *pgx.ConnConfig) error {
	for {
		// Parse the URL anew for each attempt, which rereads the certificate files that it names, because a bad file may
		// have caused the last failure.
		if fresh, err := pgxpool.ParseConfig(db.cfg.URL); err == nil {
			fresh.ConnConfig.ConnectTimeout = cc.ConnectTimeout
			fresh.ConnConfig.DialFunc = cc.DialFunc
			cc = fresh.ConnConfig
		}
		version, err := dbconn.Version(ctx, cc)
		if err == nil {
			db.Version = version
			db.Engine = PostgreSQL
			if strings.HasPrefix(version, "CockroachDB") {
				db.Engine = CockroachDB
			}
			return nil
		}
		if permanent(err) {
			return fmt.Errorf("database: %w", err)
		}
		db.log.WarnContext(ctx, "the database does not answer yet", "error", err)
		if !routine.Sleep(ctx, retryInterval) {
			return fmt.Errorf("database: %w", errors.Join(context.Cause(ctx), err))
		}
	}
}

// permanent reports errors that waiting does not fix: a wrong password, user, database name or pool mode.
func permanent(err error) bool {
	var pg *pgconn.PgError
	return errors.Is(err, dbconn.ErrPoolMode) ||
		(errors.As(err, &pg) && (strings.HasPrefix(pg.Code, "28") || strings.HasPrefix(pg.Code, "3D")))
}

// Regions returns the labels of the database's regions. It tries until ctx is done.
func (db *DB) Regions(ctx context.Context) (list []string, err error) {
	err = db.query(ctx, startLane, func(ctx context.Context, pool *pool) error {
		list, err = labels(ctx, pool, db.Engine)
		return err
	})
	return list, err
}

// ClockOffset returns how far the given clock is ahead of the database's clock. The measurement is accurate to within
// half of the returned round trip.
func (db *DB) ClockOffset(ctx context.Context, clock func() time.Time) (offset, roundTrip time.Duration, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		// Acquire the connection before reading the clock, because connecting is not part of the round trip.
		conn, err := pool.Acquire(ctx)
		if err != nil {
			return err
		}
		defer conn.Release()
		var there time.Time
		sent := clock()
		if err := conn.QueryRow(ctx, "SELECT clock_timestamp()").Scan(&there); err != nil {
			return err
		}
		roundTrip = clock().Sub(sent)
		offset = sent.Add(roundTrip / 2).Sub(there)
		return nil
	})
	return offset, roundTrip, err
}
