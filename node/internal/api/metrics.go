package api

import (
	"context"
	"net/http"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// These are the values of the label outcome, in addition to the error codes of refusals.
const (
	outcomeOK       = "ok"
	outcomeRecorded = "recorded" // a new punch
	outcomeReplayed = "replayed" // a punch that was committed before
	outcomeGone     = "gone"     // the caller left before the answer
)

// outcomeOf returns the outcome of a failed request. A request whose caller has disconnected counts as gone, because a
// 503 that nobody reads says nothing about the service.
func outcomeOf(ctx context.Context, code punch.Code) string {
	if clientGone(ctx) {
		return outcomeGone
	}
	return string(code)
}

// outcomes lists every outcome of a request.
func outcomes() []string {
	list := []string{outcomeOK, outcomeGone}
	for code := range refusals {
		list = append(list, string(code))
	}
	return list
}

type instruments struct {
	scheme attribute.KeyValue
	// duration follows OpenTelemetry's conventions for HTTP servers, with the outcome in addition.
	duration metric.Float64Histogram
	// requests counts the same requests as duration, but its series can be exported at 0. A histogram has no series
	// before its first value, and Prometheus's rate ignores the first value of a series, so alerts on duration would miss
	// the first failures after a start.
	requests *tracing.Counters
	punches  map[string]*tracing.Counter // by outcome
}

func newInstruments(meter tracing.Meter, secure bool, inFlight, held func() int64) *instruments {
	m := &instruments{scheme: semconv.URLScheme("http"), punches: make(map[string]*tracing.Counter)}
	if secure {
		m.scheme = semconv.URLScheme("https")
	}
	m.duration = meter.Float64Histogram("http.server.request.duration", "s",
		"Time from a request's headers to its response.")
	m.requests = meter.Counters("punchclock.http.requests", "{request}",
		"Requests, by outcome: ok, gone (the caller disconnected first) or the error's code.")
	punches := meter.Counters("punchclock.http.punches", "{punch}",
		"Punches, alone or in batches, by outcome.")
	meter.ReadGauge("punchclock.http.in_flight", "{punch}",
		"Punches accepted and not yet answered.", inFlight)
	meter.ReadGauge("punchclock.http.memory", "By",
		"Memory reserved for punches and batches in flight. At the limit, new ones are refused.", held)
	for _, outcome := range append(outcomes(), outcomeRecorded, outcomeReplayed) {
		// Each series is created at 0, because Prometheus's rate ignores the first value of a series.
		m.punches[outcome] = punches.With(attribute.String("outcome", outcome))
	}
	return m
}

func (m *instruments) punch(outcome string) {
	counter, known := m.punches[outcome]
	if !known { // toProblem answers such a code as unavailable
		counter = m.punches[string(punch.Unavailable)]
	}
	counter.Add(1)
}

// routeMetrics records the requests of one route.
type routeMetrics struct {
	instruments *instruments
	route       string // empty for paths that match no route

	mu       sync.RWMutex // guards the fields below
	counters map[requestCount]*tracing.Counter
	// attrs caches the attribute sets of duration, because building a set takes longer than recording a request.
	attrs map[requestKind]metric.MeasurementOption
}

// requestCount identifies a series of the counter of requests.
type requestCount struct{ method, outcome string }

// requestKind identifies a series of the duration histogram within a route. Every field has a bounded set of values.
type requestKind struct {
	requestCount
	status int // 0 when the caller left before the answer
}

func (m *instruments) forRoute(rt route) *routeMetrics {
	rm := &routeMetrics{
		instruments: m, route: rt.path, counters: make(map[requestCount]*tracing.Counter),
		attrs: make(map[requestKind]metric.MeasurementOption),
	}
	if rt.path == "/" {
		rm.route = ""
	}
	// Only POST routes, which include those of punches, get their series in advance. No alert watches the failures of
	// other routes.
	if rt.method == http.MethodPost {
		for _, outcome := range outcomes() {
			count := requestCount{method: rt.method, outcome: outcome}
			rm.counters[count] = m.requests.With(rm.countAttrs(count)...)
		}
	}
	return rm
}

// record counts a request. Status is 0 when the caller left before the answer.
func (rm *routeMetrics) record(ctx context.Context, r *http.Request, outcome string, status int, took time.Duration) {
	kind := requestKind{requestCount{knownMethod(r.Method), outcome}, status}
	rm.mu.RLock()
	counter := rm.counters[kind.requestCount]
	attrs := rm.attrs[kind]
	rm.mu.RUnlock()
	if counter == nil || attrs == nil {
		counter, attrs = rm.add(kind)
	}
	counter.Add(1)
	rm.instruments.duration.Record(ctx, took.Seconds(), attrs)
}

// add creates the counter and the attribute set for the first request of a kind. It checks again under the lock, because
// another request of that kind may have created them meanwhile.
func (rm *routeMetrics) add(kind requestKind) (*tracing.Counter, metric.MeasurementOption) {
	rm.mu.Lock()
	defer rm.mu.Unlock()
	if rm.counters[kind.requestCount] == nil {
		rm.counters[kind.requestCount] = rm.instruments.requests.With(rm.countAttrs(kind.requestCount)...)
	}
	if rm.attrs[kind] == nil {
		rm.attrs[kind] = metric.WithAttributeSet(attribute.NewSet(rm.durationAttrs(kind)...))
	}
	return rm.counters[kind.requestCount], rm.attrs[kind]
}

func (rm *routeMetrics) countAttrs(of requestCount) []attribute.KeyValue {
	list := []attribute.KeyValue{semconv.HTTPRequestMethodKey.String(of.method), attribute.String("outcome", of.outcome)}
	if rm.route != "" {
		list = append(list, semconv.HTTPRoute(rm.route))
	}
	return list
}

func (rm *routeMetrics) durationAttrs(kind requestKind) []attribute.KeyValue {
	list := append(rm.countAttrs(kind.requestCount), rm.instruments.scheme)
	if kind.status > 0 {
		list = append(list, semconv.HTTPResponseStatusCode(kind.status))
	}
	if kind.status >= http.StatusInternalServerError {
		list = append(list, semconv.ErrorTypeKey.String(kind.outcome))
	}
	return list
}

// knownMethod keeps callers from making up label values, as OpenTelemetry's conventions ask.
func knownMethod(method string) string {
	switch method {
	case http.MethodConnect, http.MethodDelete, http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodPatch,
		http.MethodPost, http.MethodPut, http.MethodTrace:
		return method
	default:
		return semconv.HTTPRequestMethodOther.Value.AsString()
	}
}
