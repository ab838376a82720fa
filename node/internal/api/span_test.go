package api

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// spanText returns what a span tells a collector.
func spanText(s sdktrace.ReadOnlySpan) string {
	text := fmt.Sprintln(s.Name(), s.Status(), s.Events())
	for _, a := range s.Attributes() {
		text += fmt.Sprintf("%s=%s\n", a.Key, a.Value.String())
	}
	return text
}

func TestNoRouteTracesAPersonOrASecret(t *testing.T) {
	longtest.Keep(t, "it searches the span of every route")
	const private = "anna.berg"
	h := newShop(t).serve(t)
	h.eventsFor = 0
	token := h.as(t, auth.Manager, private)
	for _, rt := range append(h.routes(), route{method: "GET", path: "/board/people/{employee}"}) {
		for _, method := range []string{rt.method, "PATCH"} {
			path := regexp.MustCompile(`\{.*?\}`).ReplaceAllString(rt.path, private)
			r := httptest.NewRequest(method, path+"?employee="+private+"&key="+private, strings.NewReader(`{"employee":"`+private+`"}`))
			r.Header = http.Header{"Authorization": {token}, "Content-Type": {"application/json"}, "User-Agent": {private}, "Referer": {private}}
			h.spans.Reset()
			h.ServeHTTP(httptest.NewRecorder(), r)
			if len(h.spans.Ended()) == 0 && !rt.noSpan {
				t.Errorf("%s %s has no span", method, rt.path)
			}
			for _, span := range h.spans.Ended() {
				if text := spanText(span); strings.Contains(text, private) || strings.Contains(text, token) || strings.Contains(text, r.RemoteAddr) {
					t.Errorf("%s %s traces private data: %q", method, rt.path, text)
				}
			}
		}
	}
}

// The caller repeats an id that every ratio would sample, with the sampled flag. The harness's clock stands still, so only
// the trace id tells the replays from the first request.
func TestACallersTraceIDDecidesNothing(t *testing.T) {
	const theirs, requests = "00000000000000010000000000000000", 40
	spans := tracetest.NewSpanRecorder()
	h := newHarness(t, func(_ *Config, d *Deps) {
		d.Tracer = sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(spans), sdktrace.WithSampler(sdktrace.ParentBased(sdktrace.TraceIDRatioBased(0.5))))
	})
	for n := range requests {
		got := h.send(t, request{method: "POST", path: "/v1/punches", authorization: h.as(t, auth.Kiosk, "gate"), body: good,
			header: http.Header{"Traceparent": {"00-" + theirs + "-00f067aa0ba902b7-01"}, "Sec-Fetch-Site": {"same-origin"}}}).receipt(t)
		if got.TraceID == theirs || got.Replayed != (n > 0) {
			t.Fatalf("request %d got %+v; want a trace id of the node's, and a replay after the first", n, got)
		}
	}
	if n := len(spans.Started()); n == 0 || n == requests {
		t.Fatalf("%d of %d requests were sampled, want about half", n, requests)
	}
	if text := spanText(spans.Started()[0]); !strings.Contains(text, "punchclock.caller.trace_id="+theirs) {
		t.Errorf("a search for the caller's id would not find %q", text)
	}
}

func TestAnImportsSpanHasCountsAndNoContent(t *testing.T) {
	h := newShop(t).serve(t)
	for _, c := range []struct{ media, body, want string }{
		{"text/csv", "employee,name\nanna,Anna\nanna berg,\n", "import.refused=1"},
		{"application/json", `{"employee":"anna","name":"Anna"}`, "import.read=1"},
		{"text/csv", "anna,berg\n", "punchclock.code=invalid"},
	} {
		h.spans.Reset()
		h.send(t, request{method: "POST", path: "/v1/roster/employees", body: c.body, reader: strings.NewReader(c.body),
			authorization: h.as(t, auth.Manager, "boss"), header: http.Header{"Content-Type": {c.media}}})
		span := h.span(t, 0)
		if text := spanText(span); span.Name() != "roster.import" || !span.Parent().IsValid() || !strings.Contains(text, c.want) || strings.Contains(text, "anna") {
			t.Errorf("%q gives the span %q; want roster.import below the request, with %s and no name", c.body, text, c.want)
		}
	}
}
