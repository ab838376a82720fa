package store

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// prepare runs the writer's statements with an empty batch, so that the first punch on a new connection does not wait for
// the server to plan them. One text serves all homes, because the home is a parameter.
func (db *DB) prepare(ctx context.Context, conn *pgx.Conn) error {
	return db.prepareAll(ctx, conn,
		prepared{db.insertSQL(), insertArgs(db.cfg.Home, nil)}, prepared{db.readbackSQL(), keyArgs(db.cfg.Home, nil)}, db.confirmation())
}

// prepareLookup is like prepare, for the lookup of a company that the directory does not know.
func (db *DB) prepareLookup(ctx context.Context, conn *pgx.Conn) error {
	return db.prepareAll(ctx, conn, prepared{db.byKey(homesSQL), []any{[]string{""}}})
}

// prepareRead is like prepare, for the statement that checks whether a punch is already recorded.
func (db *DB) prepareRead(ctx context.Context, conn *pgx.Conn) error {
	return db.prepareAll(ctx, conn, prepared{findSQL, []any{db.cfg.Home, db.cfg.Home, "", time.Time{}, "", [16]byte{}}}, db.confirmation())
}

// confirmation is the statement that QueryConfirmed adds on PostgreSQL.
func (db *DB) confirmation() prepared { return prepared{sql: db.dialect("", dbconn.ConfirmSQL)} }

type prepared struct {
	sql  string
	args []any // nil for a statement that is only prepared and must not run
}

// prepareAll runs or prepares statements whose arguments make them find and change nothing. Operators' commands have no
// home, and prepare nothing.
func (db *DB) prepareAll(ctx context.Context, conn *pgx.Conn, statements ...prepared) (err error) {
	if db.cfg.Home == "" {
		return nil
	}
	for _, s := range statements {
		switch {
		case s.sql == "":
		case s.args == nil, dbconn.ReadOnly(conn): // a standby cannot run the insert, but needs it after a promotion
			_, err = conn.Prepare(ctx, s.sql, s.sql)
		default:
			_, err = conn.Exec(ctx, s.sql, s.args...)
		}
		if err != nil {
			break
		}
	}
	if !conn.IsClosed() {
		// Even if the server refused a statement, the connection is usable, and the first punch will report the error.
		return nil
	}
	return err
}

// warmPoll is the interval at which Warm polls a pool, because pgxpool does not signal when its connections are open. It
// is short compared with a handshake.
const warmPoll = 10 * time.Millisecond

// Warm waits until the idle connections of each gateway are open and prepared. It also reads the homes once through each
// gateway, so that the server knows where their rows are. It gives up when ctx ends. The error names the gateways and
// homes that are not warm: their first punches wait for what is missing, and nothing else does.
func (db *DB) Warm(ctx context.Context, homes []string) error {
	errs := make([]error, len(db.gateways.All))
	var all sync.WaitGroup
	for i, g := range db.gateways.All {
		all.Go(func() {
			err := db.warm(ctx, g, homes)
			if err != nil {
				errs[i] = fmt.Errorf("%s: %w", g.Addr, err)
			}
		})
	}
	all.Wait()
	return errors.Join(errs...)
}

// warm warms one gateway. It gives up at once if the gateway refuses a ping, because the gateway's pools would try to
// connect again only after a while.
func (db *DB) warm(ctx context.Context, g *gateway, homes []string) error {
	if _, err := g.Ping(ctx, max(dbconn.PingTimeout, db.cfg.ConnectTimeout)); err != nil {
		return err
	}
	for pool, idle := range map[*pool]int{g.Writes: db.cfg.ConnectionsPerHome, g.Reads: 1, g.Control: 1} {
		for int(pool.Stat().IdleConns()) < idle {
			if !routine.Sleep(ctx, warmPoll) {
				return ctx.Err()
			}
		}
	}
	reads := new(errgroup.Group)
	reads.SetLimit(db.cfg.ConnectionsPerHome) // more would open connections that no punch needs
	errs := make([]error, len(homes))
	for i, home := range homes {
		reads.Go(func() error {
			errs[i] = db.touch(ctx, g, home)
			return nil // one home must not cancel the others
		})
	}
	_ = reads.Wait() // the errors are in errs
	return errors.Join(errs...)
}

// touch reads a key that no punch has, which makes a CockroachDB gateway learn where the home's rows are and connect to
// their server. It has a timeout, so that a home whose servers are down does not hold a connection that other homes need.
func (db *DB) touch(ctx context.Context, g *gateway, home string) error {
	ctx, cancel := context.WithTimeout(ctx, db.cfg.ConnectTimeout)
	defer cancel()
	args := []any{home, []string{""}, []time.Time{{}}, []string{""}, [][16]byte{{}}}
	if _, err := g.Writes.Exec(dbconn.OnAnyServer(ctx), db.readbackSQL(), args...); err != nil {
		return fmt.Errorf("home %s: %w", home, err)
	}
	return nil
}
