package gateway_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"

	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/tracing"
)

// TestMetricsCountWhatIsNotRecorded sends a punch and a line without one through a gateway that reaches no service.
func TestMetricsCountWhatIsNotRecorded(t *testing.T) {
	telemetry, err := tracing.Setup(t.Context(), tracing.Config{Service: "gateway", Node: "g1", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer telemetry.Shutdown(context.Background()) //nolint:errcheck // it sends nothing
	g := mustGateway(t, config(t.TempDir()), func(d *gateway.Deps) { d.Meter, d.Metrics = telemetry.MeterProvider, telemetry.MetricsHandler })
	ask(g, "POST", upload, "", "7\t2026-11-28 08:51:00\t0\t1\r\nno line of a terminal")
	ask(g, "GET", "/iclock/ping?SN=unknown", "", "")

	r, w := httptest.NewRequest(http.MethodGet, "/metrics", nil), httptest.NewRecorder()
	r.RemoteAddr = "127.0.0.1:1"
	g.ServeHTTP(w, r)
	for _, want := range []string{
		`gateway_events{.*state="waiting".*} 1`, `gateway_events{.*state="aside".*} 1`, `gateway_events{.*state="quarantined".*} 0`,
		`gateway_terminals{.*state="connected".*} 1`, `gateway_refused_total(?:{.*})? 1`,
	} {
		if !regexp.MustCompile(`(?m)^punchclock_` + want + `$`).MatchString(w.Body.String()) {
			t.Errorf("the metrics have no %s:\n%s", want, w.Body)
		}
	}
}
