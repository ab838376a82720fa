package certs

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

type metrics struct {
	reloadFailures, handshakeFailures metric.Int64Counter
	stop                              func() // ends the observation
}

func (s *Set) observe(provider metric.MeterProvider) {
	meter := tracing.NewMeter(provider, "punchclock/certs")
	expiry := meter.Int64ObservableGauge("punchclock.certificate.expiry", "s",
		"Earliest expiry of the certificates in a file, in Unix time.")
	reloadFailures := meter.Int64Counter("punchclock.certificate.reload.failures", "{check}",
		"Checks that found changed and invalid certificate files. The loaded certificates stayed in use.")
	handshakeFailures := meter.Int64Counter("punchclock.tls.handshake.failures", "{connection}",
		"Connections that this node refused because of the other side's certificate.")
	stop := meter.Observe(func(_ context.Context, o metric.Observer) {
		for _, source := range s.all() {
			h := source.current.Load()
			if h.own != nil {
				o.ObserveInt64(expiry, h.ownEnds.Unix(), labelled(source.files.Certificate.Label))
			}
			if h.roots != nil {
				o.ObserveInt64(expiry, h.rootsEnd.Unix(), labelled(source.files.CA.Label))
			}
		}
	}, expiry)
	// Start each series at 0, because Prometheus's rate() misses the first value of a series.
	reloadFailures.Add(context.Background(), 0)
	handshakeFailures.Add(context.Background(), 0)
	s.metrics = metrics{reloadFailures: reloadFailures, handshakeFailures: handshakeFailures, stop: stop}
}

func labelled(certificate string) metric.MeasurementOption {
	return metric.WithAttributes(attribute.String("certificate", certificate))
}

func (m *metrics) reloadFailed(ctx context.Context, certificate string) {
	m.reloadFailures.Add(ctx, 1, labelled(certificate))
}

func (m *metrics) handshakeFailed(ctx context.Context, side, reason string) {
	m.handshakeFailures.Add(ctx, 1, metric.WithAttributes(attribute.String("side", side), attribute.String("reason", reason)))
}
