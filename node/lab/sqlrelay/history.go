package sqlrelay

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// FollowerLag is how old the rows of a follower read are on CockroachDB with its default settings.
const FollowerLag = 4200 * time.Millisecond

// snapshotsPerLag bounds the connections of a history. A follower read may be younger than the lag by this part of it.
const snapshotsPerLag = 6

// history is the recent past of one database. PostgreSQL can read old rows only through a snapshot that another transaction
// has exported and still holds. So while the database has sessions, a goroutine exports snapshots at regular intervals, each
// on a connection of its own, and reuses the connections of those that have become too old.
type history struct {
	lag time.Duration

	mu        sync.Mutex  // guards the fields below, and the readers of the snapshots
	snapshots []*snapshot // the oldest first
	// granted has the time at which a role got the right to read a table. PostgreSQL checks the present privileges
	// whatever the snapshot, so the relay has to check the old ones itself.
	granted   map[grant]time.Time
	sessions  int
	lastLeft  time.Time
	recording bool
}

type grant struct{ role, table string }

type snapshot struct {
	conn    *pgconn.PgConn
	at      time.Time // it has everything that was committed before this time
	use     string    // the statements that make a new transaction read it
	readers int
}

// joinHistory returns the history of a database for a new session, which must leave it when it ends.
func (r *Relay) joinHistory(ctx context.Context, database string) *history {
	stored, _ := r.histories.LoadOrStore(database, &history{lag: r.cfg.OldReads, granted: make(map[grant]time.Time)})
	h := stored.(*history)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.sessions++
	if h.lag > 0 && !h.recording {
		h.recording = true
		r.running.Go(func() { h.record(ctx, r.server.url(database, "postgres")) })
	}
	return h
}

func (h *history) leave() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.sessions--
	h.lastLeft = time.Now()
}

func (h *history) record(ctx context.Context, url string) {
	ticker := time.NewTicker(h.lag / snapshotsPerLag)
	defer ticker.Stop()
	for !h.stopIfUnused(ctx) {
		h.export(ctx, url)
		select {
		case <-ticker.C:
		case <-ctx.Done():
		}
	}
}

// stopIfUnused closes the connections once nobody can have written within the lag, because tests make dozens of databases.
func (h *history) stopIfUnused(ctx context.Context) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	used := h.sessions > 0 || time.Since(h.lastLeft) < h.lag
	if used && ctx.Err() == nil {
		return false
	}
	for _, s := range h.snapshots {
		_ = s.conn.Conn().Close() // its transaction has written nothing
	}
	h.snapshots = nil
	h.recording = false
	return true
}

// export adds a snapshot of the present. It adds none if the database is down or has been dropped.
func (h *history) export(ctx context.Context, url string) {
	sql := `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT pg_export_snapshot(), now()`
	s := h.takeExpired()
	if s != nil {
		sql = `ROLLBACK; ` + sql
	} else {
		conn, err := pgconn.Connect(ctx, url)
		if err != nil {
			return
		}
		s = &snapshot{conn: conn}
	}
	s.at = time.Now()
	results, err := s.conn.Exec(ctx, sql).ReadAll()
	if err != nil {
		_ = s.conn.Close(ctx) // the next export makes a new connection
		return
	}
	row := results[len(results)-1].Rows[0]
	s.use = `SET TRANSACTION SNAPSHOT '` + string(row[0]) + `'; SET LOCAL relay.as_of = '` + string(row[1]) + `'`

	h.mu.Lock()
	defer h.mu.Unlock()
	h.snapshots = append(h.snapshots, s)
}

func (h *history) takeExpired() *snapshot {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, s := range h.snapshots {
		if s.readers == 0 && time.Since(s.at) > h.lag {
			h.snapshots = slices.Delete(h.snapshots, i, i+1)
			return s
		}
	}
	return nil
}

// acquire returns the snapshot for a follower read, or nil for the present. It is never older than the lag, so that waiting for
// follower_read_timestamp() is as reliable as on CockroachDB, however busy the machine is. The caller must release it.
func (h *history) acquire() *snapshot {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.snapshots {
		if time.Since(s.at) <= h.lag {
			s.readers++
			return s
		}
	}
	return nil
}

func (h *history) release(s *snapshot) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s.readers--
}

var (
	grantOfSelect = regexp.MustCompile(`^GRANT .*SELECT.* ON TABLE (.*) TO (\w+)$`)
	tableRead     = regexp.MustCompile(`\b(?:FROM|JOIN) (\w+)`)
)

// noteGrant remembers the time of a statement that lets a role read tables.
func (h *history) noteGrant(sql string) {
	found := grantOfSelect.FindStringSubmatch(sql)
	if found == nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for table := range strings.SplitSeq(found[1], ", ") {
		h.granted[grant{found[2], table}] = time.Now()
	}
}

// denies reports whether a statement reads a table that the role could not read yet at the time of the snapshot.
func (h *history) denies(s *snapshot, role, sql string) bool {
	tables := tableRead.FindAllStringSubmatch(sql, -1)
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.ContainsFunc(tables, func(found []string) bool { return h.granted[grant{role, found[1]}].After(s.at) })
}
