package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// ReplicationState says what a commit on PostgreSQL waits for.
type ReplicationState string

// The states of replication. CockroachDB has none of them, because it commits by quorum.
const (
	SingleServer ReplicationState = "single"       // there is no sign of a standby
	Synchronous  ReplicationState = "synchronous"  // commits wait for standbys, and enough of them are connected
	Asynchronous ReplicationState = "asynchronous" // there are or were standbys, and commits wait for none
	NoStandby    ReplicationState = "no_standby"   // commits wait for standbys that are not connected
	NoPrimary    ReplicationState = "no_primary"   // the URL leads to no server that accepts writes
)

// Replication is what an account without privileges can see of PostgreSQL's replication.
type Replication struct {
	State    ReplicationState
	Evidence string // what was seen, for an operator
	FsyncOff bool
}

// replicationSQL works without pg_read_all_stats. pg_stat_replication then hides state and sync_state, so a standby is
// recognised by exclusion: logical senders are connected to a database, and backups show in their progress view or by
// their names. Neon runs without fsync by design, because its storage service makes commits durable.
const replicationSQL = `WITH other AS (
		SELECT pid FROM pg_stat_activity WHERE datid IS NOT NULL OR application_name IN ('pg_basebackup', 'pg_receivewal')
		UNION SELECT pid FROM pg_stat_progress_basebackup
		UNION SELECT active_pid FROM pg_replication_slots WHERE starts_with(slot_name, 'pg_basebackup_'))
	SELECT current_setting('transaction_read_only') = 'on',
		current_setting('fsync') = 'off' AND coalesce(current_setting('neon.timeline_id', true), '') = '',
		current_setting('synchronous_standby_names'), pg_postmaster_start_time(),
		ARRAY(SELECT application_name FROM pg_stat_replication AS r WHERE NOT EXISTS (SELECT FROM other WHERE pid = r.pid) ORDER BY 1),
		ARRAY(SELECT slot_name::text FROM pg_replication_slots
			WHERE slot_type = 'physical' AND NOT temporary AND NOT EXISTS (SELECT FROM other WHERE pid = active_pid) ORDER BY 1)`

// Replication judges PostgreSQL's replication. It returns the zero value for CockroachDB.
func (db *DB) Replication(ctx context.Context) (r Replication, err error) {
	if db.Engine != PostgreSQL {
		return r, nil
	}
	var readOnly bool
	var setting string
	var started time.Time
	var standbys, slots []string
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, replicationSQL).Scan(&readOnly, &r.FsyncOff, &setting, &started, &standbys, &slots)
	})
	if err != nil { // the query went to the last known primary, which may be dead
		err = cmp.Or(db.gateways.CheckPrimary(), err)
	}
	switch {
	case errors.Is(err, dbconn.ErrNotPrimary):
		r.State = NoPrimary
		r.Evidence = strings.Join(strings.Fields(err.Error()), " ")
	case err != nil:
		return Replication{}, fmt.Errorf("read the state of replication: %w", err)
	case readOnly:
		r.State = NoPrimary
		r.Evidence = "the server is a standby or read-only"
	case setting != "":
		r.State = NoStandby
		r.Evidence = fmt.Sprintf("synchronous_standby_names is '%s', connected standbys: %v", setting, standbys)
		if enoughStandbys(setting, standbys) {
			r.State = Synchronous
		}
	default:
		r.State = SingleServer
		if sign := db.signOfStandbys(ctx, standbys, slots, started); sign != "" {
			r.State = Asynchronous
			r.Evidence = "synchronous_standby_names is empty, although " + sign
		}
	}
	return r, nil
}

// signOfStandbys describes the evidence that the primary is meant to have standbys, or returns "". A standby that has
// just been lost leaves only its replication slot, or its address in the URL. Several addresses may also lead to the same
// server, which is recognised by its start time.
func (db *DB) signOfStandbys(ctx context.Context, standbys, slots []string, started time.Time) string {
	switch {
	case len(standbys) > 0:
		return fmt.Sprintf("standbys are connected: %v", standbys)
	case len(slots) > 0:
		return fmt.Sprintf("there are physical replication slots: %v", slots)
	case len(db.gateways.All) == 1:
		return ""
	}
	for _, g := range db.gateways.All {
		if at, err := db.startOf(ctx, g); err != nil {
			return "--database-url also names " + g.Addr + ", which does not answer"
		} else if !at.Equal(started) {
			return "--database-url also names another server, " + g.Addr
		}
	}
	return ""
}

// startOf connects outside the pools, because they serve only the primary.
func (db *DB) startOf(ctx context.Context, g *gateway) (at time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, db.cfg.ConnectTimeout+dbconn.PingTimeout)
	defer cancel()
	conn, err := pgx.ConnectConfig(ctx, g.ConnConfig(ctx))
	if err != nil {
		return at, err
	}
	defer conn.Close(ctx) //nolint:errcheck // it has only read
	err = conn.QueryRow(ctx, `SELECT pg_postmaster_start_time()`).Scan(&at)
	return at, err
}

// synchronous_standby_names is "[FIRST|ANY] n (name, …)", or a bare list that means n = 1. Names may be double-quoted.
var (
	standbyCount = regexp.MustCompile(`(?i)^\s*(?:first|any)?\s*(\d+)\s*\(`)
	standbyName  = regexp.MustCompile(`"((?:[^"]|"")*)"|([^\s,()"]+)`)
)

// enoughStandbys reports whether the connected standbys can confirm a commit. PostgreSQL has validated the setting, and
// compares names without regard to case.
func enoughStandbys(setting string, connected []string) bool {
	need := 1
	if m := standbyCount.FindStringSubmatch(setting); m != nil {
		need, _ = strconv.Atoi(m[1]) // the pattern matches only digits
		setting = setting[len(m[0]):]
	}
	names := standbyName.FindAllStringSubmatch(setting, -1)
	for _, standby := range connected {
		if slices.ContainsFunc(names, func(m []string) bool {
			name := strings.ReplaceAll(m[1], `""`, `"`) + m[2]
			return name == "*" || strings.EqualFold(name, standby)
		}) {
			need--
		}
	}
	return need <= 0
}
