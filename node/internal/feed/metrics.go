package feed

import (
	"context"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

// senderMetrics are about the webhooks of this node. No label names a company.
type senderMetrics struct {
	attempts metric.Int64Counter

	mu            sync.Mutex // guards the fields below
	waiting, dead int64
	lag           time.Duration
}

func newSenderMetrics(provider metric.MeterProvider) *senderMetrics {
	m := new(senderMetrics)
	meter := tracing.NewMeter(provider, "punchclock/feed")
	m.attempts = meter.Int64Counter("punchclock.feed.deliveries", "{delivery}",
		"Attempts to deliver a change to a webhook, by outcome: delivered or failed.")
	waiting := meter.Int64ObservableGauge("punchclock.feed.waiting", "{delivery}",
		"Deliveries of this node's webhooks awaiting a retry.")
	dead := meter.Int64ObservableGauge("punchclock.feed.dead_letters", "{delivery}",
		"Abandoned deliveries of this node's webhooks.")
	lag := meter.Float64ObservableGauge("punchclock.feed.lag", "s",
		"Age of the oldest change not yet attempted by this node's webhooks.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		m.mu.Lock()
		defer m.mu.Unlock()
		o.ObserveInt64(waiting, m.waiting)
		o.ObserveInt64(dead, m.dead)
		o.ObserveFloat64(lag, m.lag.Seconds())
	}, waiting, dead, lag)
	return m
}

func (m *senderMetrics) attempt(ctx context.Context, err error) {
	outcome := "delivered"
	if err != nil {
		outcome = "failed"
	}
	m.attempts.Add(ctx, 1, metric.WithAttributes(attribute.String("outcome", outcome)))
}

func (m *senderMetrics) observe(own []WebhookState, now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.waiting = 0
	m.dead = 0
	m.lag = 0
	for i := range own {
		m.waiting += int64(own[i].Waiting)
		m.dead += int64(own[i].Dead)
		if !own[i].Oldest.IsZero() {
			m.lag = max(m.lag, now.Sub(own[i].Oldest))
		}
	}
}
