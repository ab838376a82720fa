package drill

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// databaseProbe asks PostgreSQL's primary directly, so that its results do not depend on the product. It reconnects after
// any error, and is for one goroutine.
type databaseProbe struct {
	url  string
	conn *pgx.Conn
}

// answerWithin is ten times the longest round trip to a synchronous standby.
const answerWithin = 2 * time.Second

// probeRows returns the rows of a statement, or none if the database does not respond in time.
func probeRows[T any](ctx context.Context, p *databaseProbe, scan pgx.RowToFunc[T], sql string, args ...any) []T {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	if p.conn == nil {
		conn, err := pgx.Connect(ctx, p.url)
		if err != nil {
			return nil
		}
		p.conn = conn
	}
	rows, _ := p.conn.Query(ctx, sql, args...) // CollectRows returns the error
	list, err := pgx.CollectRows(rows, scan)
	if err != nil {
		p.close(ctx)
		return nil
	}
	return list
}

func (p *databaseProbe) close(ctx context.Context) {
	if p.conn != nil {
		_ = p.conn.Close(ctx) // it has written nothing that matters
		p.conn = nil
	}
}

// commit writes an empty message to the log, which waits for the synchronous standby like any other write. It returns
// the address of the primary, or "" if the database accepts no writes.
func (p *databaseProbe) commit(ctx context.Context) string {
	hosts := probeRows(ctx, p, pgx.RowTo[string], `SELECT host(inet_server_addr()) FROM pg_logical_emit_message(true, 'lab', '')`)
	if len(hosts) == 0 {
		return ""
	}
	return hosts[0]
}

// abandonedAfter is longer than any living node pauses within a transaction.
const abandonedAfter = 3 * time.Second

// heldLock is a company's lock with the session that holds it.
type heldLock struct {
	Company string
	Host    string
	Port    int
	Idle    bool // the session waits for its client
	// Abandoned is set if the session has waited for its client for abandonedAfter.
	Abandoned bool
}

// locks lists the companies that are locked. PostgreSQL stores the id of the locking transaction in a row's xmax.
func (p *databaseProbe) locks(ctx context.Context) []heldLock {
	return probeRows(ctx, p, pgx.RowToStructByPos[heldLock], `SELECT t.company_id, host(a.client_addr), a.client_port,
			a.wait_event_type IS NOT DISTINCT FROM 'Client',
			a.wait_event_type IS NOT DISTINCT FROM 'Client' AND a.state_change < now() - $1::interval
		FROM timesheets AS t JOIN pg_stat_activity AS a ON a.backend_xid = t.xmax`, abandonedAfter)
}
