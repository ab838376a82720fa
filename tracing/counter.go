package tracing

import (
	"sync"
	"sync/atomic"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
)

// Counters holds the series of an observable counter, for events that are counted for every punch. An addition takes some
// nanoseconds, whereas the SDK's own counter resolves attributes and looks for an exemplar each time, which takes as long
// as hashing a token. Meter.Counters makes one. It is safe for concurrent use.
type Counters struct {
	mu   sync.Mutex // guards list
	list []*Counter
}

// Counter is one series of Counters.
type Counter struct {
	n     atomic.Int64
	attrs metric.MeasurementOption
}

// With adds the series of the attributes, which begins at 0. The caller must add each set of attributes once.
func (c *Counters) With(attrs ...attribute.KeyValue) *Counter {
	one := &Counter{attrs: metric.WithAttributeSet(attribute.NewSet(attrs...))}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.list = append(c.list, one)
	return one
}

// Add counts n.
func (c *Counter) Add(n int) { c.n.Add(int64(n)) }

func (c *Counters) observe(o metric.Observer, instrument metric.Int64Observable) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, one := range c.list {
		o.ObserveInt64(instrument, one.n.Load(), one.attrs)
	}
}
