package store

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/tracing"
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

func newMetrics(provider metric.MeterProvider) (m metrics) {
	meter := tracing.NewMeter(provider, "punchclock/crdb")
	m.retries = meter.Int64Counter("punchclock.database.retries", "{attempt}",
		"Database retries, by cause.")
	m.rows = meter.Int64Counter("punchclock.database.punches", "{punch}",
		"Punches that this node tried to write, by home region and result: recorded, replayed or an error code.")
	m.inTransit = meter.Int64Counter("punchclock.database.punches.in_transit", "{punch}",
		"Punches of companies that are moving, by home region.")
	m.prepares = meter.Int64Counter("punchclock.database.prepares", "{statement}",
		"Statements that were prepared on a connection, by pool. Nodes prepare those for punches in advance.")
	// A counter must exist before the first failure, or an alert on its increase misses that failure.
	for _, reason := range retriedCauses {
		m.retries.Add(context.Background(), 0, metric.WithAttributes(attribute.String("cause", string(reason))))
	}
	m.inTransit.Add(context.Background(), 0)
	return m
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
