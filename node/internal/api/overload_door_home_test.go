package api

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/region"
)

// TestAFullHomeRefusesBeforeTheGate holds that a punch whose home is full is refused before any work begins for it. Only the home in
// the node's own region makes the node overloaded.
func TestAFullHomeRefusesBeforeTheGate(t *testing.T) {
	gate, err := admission.New(admission.Config{MaxWait: time.Second, Round: 100}, admission.Deps{Idle: func() {}})
	if err != nil {
		t.Fatal(err)
	}
	var full region.Name
	h := newHarness(t, func(_ *Config, deps *Deps) {
		deps.Gate, deps.Full = gate, func(company string) (region.Name, bool) { return full, full != "" && company == "acme" }
	})
	for _, c := range []struct {
		full    region.Name
		status  int
		counted uint64
	}{{"", http.StatusCreated, 0}, {"elsewhere", http.StatusServiceUnavailable, 0}, {h.cfg.Region, http.StatusServiceUnavailable, 1}} {
		full = c.full
		status := h.send(t, request{method: "POST", path: "/v1/punches", authorization: h.as(t, auth.Kiosk, "gate"), body: benchPunch}).status
		if counted := gate.State().Counts[admission.Interactive].Refused; status != c.status || counted != c.counted {
			t.Errorf("status %d, and the gate counts %d refusals; want %+v", status, counted, c)
		}
	}
}

func TestOnlyASwampedNodeClosesTheConnectionOfARefusal(t *testing.T) {
	for swamped, want := range map[bool]string{false: "", true: "close"} {
		h := newHarness(t, func(_ *Config, deps *Deps) {
			deps.Gate, deps.Swamped = &fullGate{wait: time.Second}, func() bool { return swamped }
		})
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/v1/punches", nil))
		if w.Code != http.StatusServiceUnavailable || w.Header().Get("Retry-After") != "1" || w.Header().Get("Connection") != want {
			t.Errorf("swamped %t: %d %v, want 503 with Retry-After and Connection %q", swamped, w.Code, w.Header(), want)
		}
	}
}
