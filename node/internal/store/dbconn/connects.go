package dbconn

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/metric"
)

// mostPatience is how many times the connect timeout may double. By default it grows from 2 s to 8 s.
const mostPatience = 2

// connects opens the connections of one pool, and limits how many handshakes run at a time. A busy database takes seconds
// for a handshake. If each attempt timed out early and was retried at once, the attempts alone would keep the database
// busy, and none would succeed. So each attempt that times out closes one of the slots, except the last, and doubles the
// timeout of the next attempt. Each success reopens one slot and resets the timeout. The price is that a pool fills up
// slowly after an overload.
type connects struct {
	*sqlTracer
	pool     string
	prepares metric.Int64Counter
	files    *tlsFiles
	warm     func(context.Context, *pgx.Conn) error // prepares a new connection; may be nil
	noCancel bool                                   // Config.NoCancelRequests
	settings map[string]string                      // for startSession; nil on CockroachDB

	timeout time.Duration // of the first attempt
	slots   chan struct{} // holds a value for each attempt that is under way, and for each closed slot
	closed  chan struct{} // holds a value for each slot that stays closed until an attempt succeeds
	late    atomic.Int32  // attempts in a row that took too long, at most mostPatience
}

// use makes a pool open its connections through c, with no more than most attempts at a time.
func (c *connects) use(cfg *pgxpool.Config, most int) {
	c.slots = make(chan struct{}, most)
	c.closed = make(chan struct{}, most-1)
	cfg.ConnConfig.Tracer = c
	cfg.BeforeConnect = c.begin
	cfg.AfterConnect = c.prepare
}

func (c *connects) patience() time.Duration { return c.timeout << c.late.Load() }

// callerKey is the context key for the context of the caller whose Acquire caused a connection attempt.
type callerKey struct{}

// TraceAcquireStart implements pgxpool.AcquireTracer. pgxpool passes the values of the caller's context to a connection
// attempt, but not its cancellation. So the context is stored as a value, which lets begin drop the attempt if the caller
// has left. Otherwise a database that recovers would get a handshake for every statement that it has missed.
func (c *connects) TraceAcquireStart(ctx context.Context, _ *pgxpool.Pool, _ pgxpool.TraceAcquireStartData) context.Context {
	return context.WithValue(ctx, callerKey{}, ctx)
}

func (c *connects) begin(ctx context.Context, cc *pgx.ConnConfig) error {
	caller, ok := ctx.Value(callerKey{}).(context.Context)
	if !ok {
		caller = ctx // no caller is waiting: the pool is opening an idle connection
	}
	if err := caller.Err(); err != nil {
		return err
	}
	select {
	case c.slots <- struct{}{}:
	case <-caller.Done():
		return caller.Err()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	c.files.refresh(ctx, cc)
	cc.ConnectTimeout = c.patience()
	if c.noCancel {
		withoutCancelRequests(&cc.Config)
	}
	return nil
}

// withoutCancelRequests suppresses pgx's cancel requests for one connection, by failing every dial once the connection is
// open. Before pgx closes an interrupted connection, it opens a second one to cancel the statement. CockroachDB does not
// need that extra handshake, because it ends a statement when its connection closes.
func withoutCancelRequests(cc *pgconn.Config) {
	var open atomic.Bool
	dial := cc.DialFunc
	cc.AfterConnect = func(context.Context, *pgconn.PgConn) error {
		open.Store(true)
		return nil
	}
	cc.DialFunc = func(ctx context.Context, network, addr string) (net.Conn, error) {
		if open.Load() {
			return nil, errors.ErrUnsupported
		}
		return dial(ctx, network, addr)
	}
}

// TraceConnectEnd implements pgx.ConnectTracer. It ends a failed attempt. A successful attempt keeps its slot until
// prepare has run.
func (c *connects) TraceConnectEnd(ctx context.Context, data pgx.TraceConnectEndData) {
	noteErrorType(ctx, data.Err)
	c.Tracer.TraceConnectEnd(ctx, data)
	if data.Err != nil {
		c.end(data.Err)
	}
}

func (c *connects) prepare(ctx context.Context, conn *pgx.Conn) (err error) {
	step := func(do func(context.Context, *pgx.Conn) error) error {
		limited, cancel := context.WithTimeout(ctx, c.patience())
		defer cancel()
		return do(limited, conn)
	}
	if c.settings != nil {
		err = step(func(ctx context.Context, conn *pgx.Conn) error { return startSession(ctx, conn, c.settings) })
	}
	if err == nil && c.warm != nil {
		err = step(c.warm)
	}
	c.end(err)
	return err
}

// end releases or closes the slot of a finished attempt, and adjusts the timeout.
func (c *connects) end(err error) {
	switch {
	case err == nil:
		c.late.Store(0)
		select {
		case <-c.closed:
			<-c.slots
		default:
		}
	case errors.Is(err, context.DeadlineExceeded):
		if late := c.late.Load(); late < mostPatience {
			c.late.CompareAndSwap(late, late+1)
		}
		select {
		case c.closed <- struct{}{}:
			return
		default: // the last slot stays open
		}
	}
	<-c.slots
}

// TracePrepareStart implements pgx.PrepareTracer. It counts the statements that are prepared.
func (c *connects) TracePrepareStart(ctx context.Context, conn *pgx.Conn, data pgx.TracePrepareStartData) context.Context {
	c.prepares.Add(ctx, 1, metric.WithAttributes(poolName(c.pool)))
	return c.Tracer.TracePrepareStart(ctx, conn, data)
}
