package store

import (
	"context"
	"fmt"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

type metrics struct {
	retries   metric.Int64Counter
	rows      metric.Int64Counter
	inTransit metric.Int64Counter
	prepares  metric.Int64Counter
}

// retriedCauses are the causes after which an attempt is repeated.
var retriedCauses = []dbconn.Cause{
	dbconn.CauseConflict, dbconn.CauseAmbiguous, dbconn.CauseConnection, dbconn.CauseTimeout, dbconn.CauseDraining, dbconn.CauseUnavailable,
	dbconn.CauseLicence, dbconn.CauseStale, dbconn.CauseUnknown, dbconn.CauseUnresolved, dbconn.CauseWrongHost, dbconn.CauseUnconfirmed,
}

func newMetrics(provider metric.MeterProvider) (m metrics, err error) {
	meter := provider.Meter("punchclock/crdb")
	if m.retries, err = meter.Int64Counter("punchclock.database.retries", metric.WithUnit("{attempt}"),
		metric.WithDescription("Database retries, by cause.")); err != nil {
		return m, fmt.Errorf("database metrics: %w", err)
	}
	if m.rows, err = meter.Int64Counter("punchclock.database.punches", metric.WithUnit("{punch}"),
		metric.WithDescription("Punches that this node tried to write, by home region and result: recorded, replayed or an error code.")); err != nil {
		return m, fmt.Errorf("database metrics: %w", err)
	}
	if m.inTransit, err = meter.Int64Counter("punchclock.database.punches.in_transit", metric.WithUnit("{punch}"),
		metric.WithDescription("Punches of companies that are moving, by home region.")); err != nil {
		return m, fmt.Errorf("database metrics: %w", err)
	}
	if m.prepares, err = meter.Int64Counter("punchclock.database.prepares", metric.WithUnit("{statement}"),
		metric.WithDescription("Statements that were prepared on a connection, by pool. Nodes prepare those for punches in advance.")); err != nil {
		return m, fmt.Errorf("database metrics: %w", err)
	}
	// A counter must exist before the first failure, or an alert on its increase misses that failure.
	for _, reason := range retriedCauses {
		m.retries.Add(context.Background(), 0, metric.WithAttributes(attribute.String("cause", string(reason))))
	}
	m.inTransit.Add(context.Background(), 0)
	return m, nil
}

func (m metrics) countInTransit(ctx context.Context, home string, n int) {
	m.inTransit.Add(ctx, int64(n), metric.WithAttributes(attribute.String("home_region", home)))
}

func (m metrics) retried(ctx context.Context, reason dbconn.Cause) {
	m.retries.Add(ctx, 1, metric.WithAttributes(attribute.String("cause", string(reason))))
}

func (m metrics) results(ctx context.Context, home, result string, n int) {
	if n > 0 {
		m.rows.Add(ctx, int64(n), metric.WithAttributes(attribute.String("home_region", home), attribute.String("result", result)))
	}
}
