package feed

import (
	"context"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
)

// senderMetrics are about the webhooks of this node. No label names a company.
type senderMetrics struct {
	attempts metric.Int64Counter

	mu            sync.Mutex // guards the fields below
	waiting, dead int64
	lag           time.Duration
}

func newSenderMetrics(provider metric.MeterProvider) (*senderMetrics, error) {
	m := new(senderMetrics)
	meter := provider.Meter("punchclock/feed")
	var err error
	if m.attempts, err = meter.Int64Counter("punchclock.feed.deliveries", metric.WithUnit("{delivery}"),
		metric.WithDescription("Attempts to deliver a change to a webhook, by outcome: delivered or failed.")); err != nil {
		return nil, err
	}
	waiting, err := meter.Int64ObservableGauge("punchclock.feed.waiting", metric.WithUnit("{delivery}"),
		metric.WithDescription("Deliveries of this node's webhooks awaiting a retry."))
	if err != nil {
		return nil, err
	}
	dead, err := meter.Int64ObservableGauge("punchclock.feed.dead_letters", metric.WithUnit("{delivery}"),
		metric.WithDescription("Abandoned deliveries of this node's webhooks."))
	if err != nil {
		return nil, err
	}
	lag, err := meter.Float64ObservableGauge("punchclock.feed.lag", metric.WithUnit("s"),
		metric.WithDescription("Age of the oldest change not yet attempted by this node's webhooks."))
	if err != nil {
		return nil, err
	}
	_, err = meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		m.mu.Lock()
		defer m.mu.Unlock()
		o.ObserveInt64(waiting, m.waiting)
		o.ObserveInt64(dead, m.dead)
		o.ObserveFloat64(lag, m.lag.Seconds())
		return nil
	}, waiting, dead, lag)
	return m, err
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
