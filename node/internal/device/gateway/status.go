package gateway

import (
	"context"
	"encoding/json/v2"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

// status is what GET /status shows.
type status struct {
	Refused   int              `json:"refused"` // requests of unknown terminals since the start
	Terminals []terminalStatus `json:"terminals"`
}

type terminalStatus struct {
	Serial      string    `json:"serial"`
	LastContact time.Time `json:"last_contact,omitzero"`
	Waiting     int       `json:"waiting"`
	Quarantined int       `json:"quarantined"`
	Aside       int       `json:"aside"` // lines without a punch
	Error       string    `json:"error,omitempty"`
}

// serveProgram serves /status and /metrics. Only loopback clients get them, because the status names all terminals.
func (g *Gateway) serveProgram(w http.ResponseWriter, r *http.Request, page string) {
	if from, err := netip.ParseAddrPort(r.RemoteAddr); err != nil || !from.Addr().Unmap().IsLoopback() {
		http.NotFound(w, r)
		return
	}
	if page == "metrics" {
		g.deps.Metrics.ServeHTTP(w, r)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.MarshalWrite(w, g.status(r.Context())) // a caller that has left reads nothing
}

func (g *Gateway) status(ctx context.Context) status {
	g.refusals.mu.Lock()
	s := status{Refused: g.refusals.count}
	g.refusals.mu.Unlock()
	for _, serial := range slices.Sorted(maps.Keys(g.devices)) {
		d := g.devices[serial]
		d.mu.Lock()
		one := terminalStatus{Serial: serial, LastContact: d.heard}
		if d.accessControl {
			one.Error = errAccessControl.Error()
		}
		d.mu.Unlock()
		aside, err := d.box.Aside(ctx)
		one.Aside = len(aside)
		if err == nil {
			one.Waiting, one.Quarantined, err = d.box.Len(ctx)
		}
		if err != nil {
			one.Error = err.Error()
		}
		s.Terminals = append(s.Terminals, one)
	}
	return s
}

// observe makes metrics of the status. None has a label for the terminal: a gateway may serve a thousand.
func (g *Gateway) observe() {
	meter := tracing.NewMeter(g.deps.Meter, "punchclock/gateway")
	refused := meter.Int64ObservableCounter("punchclock.gateway.refused", "{request}",
		"Requests of terminals that are not in the settings of `punchclock gateway`.")
	events := meter.Int64ObservableGauge("punchclock.gateway.events", "{event}",
		"Time clock events without a receipt, by state: waiting, quarantined (refused for good) or aside (unreadable lines).")
	terminals := meter.Int64ObservableGauge("punchclock.gateway.terminals", "{terminal}",
		"Terminals in the settings, by state: connected, silent for 2 minutes, or failed because of access-control mode or an unreadable folder.")
	meter.Observe(func(ctx context.Context, o metric.Observer) {
		s := g.status(ctx)
		o.ObserveInt64(refused, int64(s.Refused))
		kept := map[string]int{"waiting": 0, "quarantined": 0, "aside": 0}
		states := map[string]int{"connected": 0, "silent": 0, "failed": 0}
		for i := range s.Terminals {
			t := &s.Terminals[i]
			kept["waiting"] += t.Waiting
			kept["quarantined"] += t.Quarantined
			kept["aside"] += t.Aside
			states[t.state(g.deps.Clock())]++
		}
		for gauge, by := range map[metric.Int64Observable]map[string]int{events: kept, terminals: states} {
			for state, n := range by {
				o.ObserveInt64(gauge, int64(n), metric.WithAttributes(attribute.String("state", state)))
			}
		}
	}, refused, events, terminals)
}

func (t *terminalStatus) state(now time.Time) string {
	switch {
	case t.Error != "":
		return "failed"
	case now.Sub(t.LastContact) > silentAfter:
		return "silent"
	default:
		return "connected"
	}
}
