package dbconn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// ErrNotPrimary says that a statement was not sent, because its server is a standby or has been replaced as the primary.
var ErrNotPrimary = errors.New("not connected to a writable primary")

// pollEvery is how often each server is asked for its role, and so how late a node learns of a promotion. Each poll is
// one small query on an open connection.
const pollEvery = 500 * time.Millisecond

// roleSQL reads a server's role, and needs no privileges. For that reason a standby's timeline comes from its control
// file, which records a new timeline late, at the next restartpoint at the latest. A server that is no standby, but only
// defaults to read-only transactions, reports no position.
const roleSQL = `SELECT writable,
	CASE WHEN writable THEN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int8
		ELSE greatest((pg_control_checkpoint()).timeline_id, (pg_control_recovery()).min_recovery_end_timeline) END,
	coalesce(CASE WHEN writable THEN pg_current_wal_flush_lsn()
		WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() END - '0/0', 0)::int8
FROM (SELECT current_setting('transaction_read_only') = 'off' AS writable) AS s`

// role is what a PostgreSQL server has said about itself.
type role struct {
	writable bool
	timeline int64     // each promotion raises it
	position int64     // in the write-ahead log: flushed by a primary, replayed by a standby
	asked    time.Time // the position is at least this recent
}

// has reports whether a standby has all commits that a primary had. Positions on different timelines say nothing: a
// standby that still follows the old primary may be further in a log that has been abandoned.
func (r role) has(primary role) bool {
	return r.timeline == primary.timeline && r.position >= primary.position
}

// querier is a connection or a pool.
type querier interface {
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}

func readRole(ctx context.Context, q querier) (role, error) {
	r := role{asked: time.Now()}
	err := q.QueryRow(ctx, roleSQL).Scan(&r.writable, &r.timeline, &r.position)
	return r, err
}

// roles finds the primary among several PostgreSQL servers by polling each of them. It only observes; a failover manager
// such as Patroni decides. The primary is the writable server on the highest timeline. A server keeps its last known role
// while it does not respond. So a single failed poll does not divert punches, and an old primary that returns is refused
// even while its successor is unreachable. A nil *roles stands for a database whose servers all accept writes.
type roles struct {
	all []*Gateway
	log *slog.Logger

	mu      sync.Mutex // guards the fields below
	last    map[*Gateway]role
	silent  map[*Gateway]error // why the latest poll failed
	history []role             // the primary's answers within maxStandbyAge, the oldest first
}

// watchRoles polls until ctx ends, in goroutines of wg. It returns when each server has answered or failed once.
func watchRoles(ctx context.Context, wg *sync.WaitGroup, all []*Gateway, log *slog.Logger) (*roles, error) {
	rs := &roles{all: all, log: log, last: make(map[*Gateway]role), silent: make(map[*Gateway]error)}
	var first sync.WaitGroup
	first.Add(len(all))
	for _, g := range all {
		wg.Go(func() { rs.poll(ctx, g, sync.OnceFunc(first.Done)) })
	}
	first.Wait()
	return rs, rs.checkPoolers()
}

func (rs *roles) poll(ctx context.Context, g *Gateway, polled func()) {
	var conn *pgx.Conn
	ask := func() (r role, err error) {
		if conn == nil || conn.IsClosed() {
			if conn, err = connectChecked(ctx, g.ConnConfig(ctx)); err != nil {
				return r, err
			}
		}
		limited, cancel := context.WithTimeout(ctx, PingTimeout)
		defer cancel()
		return readRole(limited, conn)
	}
	for again := true; again; again = routine.Sleep(ctx, pollEvery) {
		r, err := ask()
		rs.note(g, r, err)
		polled()
	}
	if conn != nil {
		_ = conn.Close(ctx) // ctx has ended, so this does not wait for the server
	}
}

// note records the result of a poll. When a new primary appears, it closes the sockets to the old one. If the old primary
// is frozen or cut off, its statements would otherwise hold their punches until they time out.
func (rs *roles) note(g *Gateway, r role, err error) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.silent[g] = err
	if err != nil {
		return
	}
	before, known := rs.last[g]
	rs.last[g] = r
	if !rs.isPrimary(g) {
		return
	}
	// A server that is being promoted can report its new timeline one poll before it is writable.
	if !before.writable || before.timeline != r.timeline {
		if known {
			rs.log.Warn("the database has a new primary", "addr", g.Addr, "timeline", r.timeline)
		}
		for other, was := range rs.last {
			if was.writable && was.timeline < r.timeline {
				other.sever()
			}
		}
	}
	rs.history = append(slices.DeleteFunc(rs.history, func(old role) bool {
		return old.timeline != r.timeline || time.Since(old.asked) > maxStandbyAge
	}), r)
}

// newest returns the highest timeline. The caller holds mu.
func (rs *roles) newest() (timeline int64) {
	for _, r := range rs.last {
		timeline = max(timeline, r.timeline)
	}
	return timeline
}

// isPrimary reports whether g leads to the primary. Several gateways may do so, if they are routes to the same server.
// The caller holds mu.
func (rs *roles) isPrimary(g *Gateway) bool {
	return rs.last[g].writable && rs.last[g].timeline == rs.newest()
}

// candidates returns the gateways of the primary, or all of them if no primary is known.
func (rs *roles) candidates(all []*Gateway) []*Gateway {
	if rs == nil {
		return all
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if found := slices.DeleteFunc(slices.Clone(all), func(g *Gateway) bool { return !rs.isPrimary(g) }); len(found) > 0 {
		return found
	}
	return all
}

// refused reports whether g claims to be the primary although it has a successor, or has the wrong kind of pooler.
func (rs *roles) refused(g *Gateway) bool {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return (rs.last[g].writable && !rs.isPrimary(g)) || errors.Is(rs.silent[g], ErrPoolMode)
}

// checkPoolers returns an error if any server is behind a pooler in the wrong mode. It includes the standbys, because the
// mistake would otherwise show only after a failover.
func (rs *roles) checkPoolers() error {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for g, err := range rs.silent {
		if errors.Is(err, ErrPoolMode) {
			return fmt.Errorf("%s: %w", g.Addr, err)
		}
	}
	return nil
}

// primary returns a gateway that answered its latest poll as the primary. The error describes each server.
func (rs *roles) primary() (*Gateway, error) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	var states []string
	for _, g := range rs.all {
		switch r := rs.last[g]; {
		case rs.silent[g] != nil:
			states = append(states, fmt.Sprintf("%s does not answer (%v)", g.Addr, rs.silent[g]))
		case rs.isPrimary(g):
			return g, nil
		case r.writable:
			states = append(states, fmt.Sprintf("%s is an old primary (timeline %d, not %d; if it was restored from a backup, restart the nodes)",
				g.Addr, r.timeline, rs.newest()))
		default:
			states = append(states, g.Addr+" is read-only")
		}
	}
	return nil, fmt.Errorf("%w: %s", ErrNotPrimary, strings.Join(states, "; "))
}

// CheckPrimary returns an error that wraps ErrNotPrimary if none of several PostgreSQL servers answered its latest poll
// as the primary. It asks no server.
func (gs *Gateways) CheckPrimary() (err error) {
	if gs.roles != nil {
		_, err = gs.roles.primary()
	}
	return err
}

// await returns the primary's gateway. During a failover it waits for one until ctx ends.
func (rs *roles) await(ctx context.Context) (*Gateway, error) {
	for n := 0; ; n++ {
		g, err := rs.primary()
		if err == nil {
			return g, nil
		}
		if n%10 == 0 {
			rs.log.WarnContext(ctx, "waiting for the database's primary", "error", err)
		}
		if !routine.Sleep(ctx, pollEvery) {
			return nil, err
		}
	}
}

// failoverPatience is twice what Patroni needs with its default timings.
const failoverPatience = time.Minute

// OutwaitFailover waits for a failover to finish, and reports whether there was one: that is, whether PostgreSQL has a
// primary now, and had none or a different one a moment ago. A statement can fail before a poll notices the failover, so
// the method first lets one poll pass.
func (gs *Gateways) OutwaitFailover(ctx context.Context) bool {
	if gs.roles == nil {
		return false
	}
	before, _ := gs.roles.primary() // nil without one
	ctx, cancel := context.WithTimeout(ctx, failoverPatience)
	defer cancel()
	if !routine.Sleep(ctx, 2*pollEvery) {
		return false
	}
	if now, _ := gs.roles.primary(); now != nil {
		return now != before
	}
	_, err := gs.roles.await(ctx)
	return err == nil
}

// Primary narrows the settings of a PostgreSQL connection to the host that is the primary now. It waits out a failover.
// A single host is taken as it is.
func Primary(ctx context.Context, cc *pgx.ConnConfig, log *slog.Logger) (*pgx.ConnConfig, error) {
	addrs := addresses(cc)
	if len(addrs) == 1 {
		return cc, nil
	}
	files := &tlsFiles{url: cc.ConnString(), log: log}
	all := make([]*Gateway, len(addrs))
	for i, addr := range addrs {
		all[i] = newGateway(addr.String(), files)
		all[i].pingConfig = cc.Copy()
		addr.only(all[i].pingConfig)
	}

	var polls sync.WaitGroup
	defer polls.Wait()
	ctx, cancel := context.WithTimeout(ctx, failoverPatience)
	defer cancel()

	rs, err := watchRoles(ctx, &polls, all, log)
	if err != nil {
		return nil, err
	}
	g, err := rs.await(ctx)
	if err != nil {
		return nil, err
	}
	return g.pingConfig, nil
}
