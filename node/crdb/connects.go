package crdb

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/metric"
)

const (
	// mostConnects is how many connections a pool for punches opens at the same time: those of one home. Other pools open
	// half as many.
	mostConnects = 4
	// mostPatience bounds the doublings of the connect time-out: from 2 s to 8 s by default.
	mostPatience = 2
)

// connects opens the connections of one pool. A busy database takes seconds for a handshake. If each attempt gave up
// early and came again at once, the attempts alone would keep the database busy, and none would succeed. So few are under
// way at a time, and after each that took too long the next one may take longer.
type connects struct {
	*otelpgx.Tracer
	pool    string
	metrics metrics
	files   *tlsFiles
	warm    func(context.Context, *pgx.Conn) error // prepares a new connection; may be nil

	timeout time.Duration // of the first attempt
	slots   chan struct{} // holds a value for each attempt that is under way
	late    atomic.Int32  // attempts in a row that took too long, at most mostPatience
}

// use makes a pool open its connections in this way.
func (c *connects) use(cfg *pgxpool.Config) {
	cfg.ConnConfig.Tracer, cfg.BeforeConnect, cfg.AfterConnect = c, c.begin, c.prepare
}

func (c *connects) patience() time.Duration { return c.timeout << c.late.Load() }

func (c *connects) begin(ctx context.Context, cc *pgx.ConnConfig) error {
	select {
	case c.slots <- struct{}{}:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	c.files.refresh(ctx, cc)
	cc.ConnectTimeout = c.patience()
	return nil
}

// TraceConnectEnd implements pgx.ConnectTracer. A connection that is open still needs prepare.
func (c *connects) TraceConnectEnd(ctx context.Context, data pgx.TraceConnectEndData) {
	c.Tracer.TraceConnectEnd(ctx, data)
	if data.Err != nil {
		c.end(data.Err)
	}
}

func (c *connects) prepare(ctx context.Context, conn *pgx.Conn) (err error) {
	if c.warm != nil {
		limited, cancel := context.WithTimeout(ctx, c.patience())
		defer cancel()
		err = c.warm(limited, conn)
	}
	c.end(err)
	return err
}

func (c *connects) end(err error) {
	<-c.slots
	switch late := c.late.Load(); {
	case err == nil:
		c.late.Store(0)
	case errors.Is(err, context.DeadlineExceeded) && late < mostPatience:
		c.late.CompareAndSwap(late, late+1) // attempts that began together count once
	}
}

// TracePrepareStart implements pgx.PrepareTracer. It counts the statements that are prepared.
func (c *connects) TracePrepareStart(ctx context.Context, conn *pgx.Conn, data pgx.TracePrepareStartData) context.Context {
	c.metrics.prepares.Add(ctx, 1, metric.WithAttributes(poolName(c.pool)))
	return c.Tracer.TracePrepareStart(ctx, conn, data)
}
