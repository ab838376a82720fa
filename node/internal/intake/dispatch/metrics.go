package dispatch

import (
	"context"
	"sync"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

type instruments struct {
	routed    *tracing.Counters
	forwarded metric.Int64Counter
	staleHome metric.Int64Counter

	mu           *sync.RWMutex // guards destinations
	destinations map[destination]*tracing.Counter
}

// destination is where a punch is routed.
type destination struct {
	home  region.Name
	local bool
}

func newInstruments(provider metric.MeterProvider, bs *breakers) instruments {
	meter := tracing.NewMeter(provider, "punchclock/dispatch")
	m := instruments{mu: new(sync.RWMutex), destinations: make(map[destination]*tracing.Counter)}
	m.routed = meter.Counters("punchclock.dispatch.routed", "{punch}",
		"Punches by home, and whether this node writes them.")
	m.forwarded = meter.Int64Counter("punchclock.peer.forwarded", "{punch}",
		"Punches sent to other nodes, by target region and result.")
	m.staleHome = meter.Int64Counter("punchclock.dispatch.stale_home", "{punch}",
		"Punches that were sent to a company's former home, because this node had not yet learned of its move.")
	meter.ReadGauge("punchclock.dispatch.open_circuits", "{peer}",
		"Peers whose circuit breaker is open.", func() int64 { return int64(len(bs.open())) })
	return m
}

func (m *instruments) countRouted(to destination) {
	m.mu.RLock()
	counter := m.destinations[to]
	m.mu.RUnlock()
	if counter == nil {
		counter = m.addDestination(to)
	}
	counter.Add(1)
}

func (m *instruments) addDestination(to destination) *tracing.Counter {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.destinations[to] == nil { // another punch may be the first one at the same time
		m.destinations[to] = m.routed.With(attribute.String("home_region", string(to.home)), attribute.Bool("local", to.local))
	}
	return m.destinations[to]
}

func (m *instruments) countForwarded(ctx context.Context, target region.Name, result string, n int) {
	if n > 0 {
		m.forwarded.Add(ctx, int64(n), metric.WithAttributes(
			attribute.String("target_region", string(target)), attribute.String("result", result)))
	}
}

func (m *instruments) countStaleHome(ctx context.Context, home region.Name) {
	m.staleHome.Add(ctx, 1, metric.WithAttributes(attribute.String("home_region", string(home))))
}
