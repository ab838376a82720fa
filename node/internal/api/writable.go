package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// probeFor is how long the result of a write probe is reused. Uptime monitors ask about once a minute.
	probeFor = 5 * time.Second
	// probeTimeout is shorter than readDeadline, so that a caller who waits for another caller's probe gets its result in
	// time.
	probeTimeout = 4 * time.Second
)

// writeProbe finds out whether the database commits. Its callers are anonymous, so they share one probe at a time and
// its result, good or bad, for probeFor. It does nothing while nobody asks.
type writeProbe struct {
	write func(context.Context) error

	turn chan struct{} // holds a value while a caller uses the fields below
	at   time.Time     // when the last probe ended
	err  error
}

func newWriteProbe(write func(context.Context) error) *writeProbe {
	return &writeProbe{write: write, turn: make(chan struct{}, 1)}
}

func (p *writeProbe) check(ctx context.Context) error {
	select {
	case p.turn <- struct{}{}:
		defer func() { <-p.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if time.Since(p.at) >= probeFor {
		// The probe is detached from the caller's context, because otherwise one caller's disconnect would be cached as
		// an outage for all others.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), probeTimeout)
		defer cancel()
		p.err = p.write(ctx)
		p.at = time.Now()
	}
	return p.err
}

// writable answers GET /writez for uptime monitors. Unlike /readyz it also fails when the fault affects every node, so a
// load balancer must not use it. The cause of a failure is logged but not shown to the caller.
func (a *API) writable(c *call) (reply, error) {
	if err := a.checkClock(); err != nil {
		return reply{}, err
	}
	err := a.probe.check(c.ctx)
	// The circuit breaker is checked as well, because the probe writes to a different place than punches do. On
	// CockroachDB its row may even be in another region.
	if err == nil && slices.ContainsFunc(a.deps.Cluster.Snapshot().In(a.cfg.Region), func(m region.Member) bool {
		return m.Node == a.cfg.Node && m.Load.HomeStuck
	}) {
		err = errors.New("the circuit breaker of this region's punches is open")
	}
	if err != nil {
		return reply{}, punch.Retryable(punch.Unavailable, probeFor, "punches cannot be written at the moment; devices keep them",
			fmt.Errorf("write probe: %w", err))
	}
	c.buf.WriteString(`{"status":"writable"}`)
	return reply{status: http.StatusOK}, nil
}
