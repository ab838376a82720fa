package gateway

import (
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/client"
)

// TestTheGatewaySpeaksOnlyForTerminalsThatItHears counts contacts at the service.
func TestTheGatewaySpeaksOnlyForTerminalsThatItHears(t *testing.T) {
	var got []string
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got = append(got, r.URL.Path)
		w.WriteHeader(http.StatusNoContent)
	}))
	defer service.Close()
	c, err := client.New(client.Config{Endpoints: []string{service.URL}, Token: client.StaticToken("secret")})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	now := time.Date(2026, 11, 28, 8, 0, 0, 0, time.UTC)
	g, err := New(Config{
		Company: "acme", Folder: t.TempDir(), Terminals: Terminals{"T1": {Zone: "UTC", From: "192.0.2.1"}},
	}, Deps{Sender: c, Log: slog.New(slog.DiscardHandler), Clock: func() time.Time { return now }, Meter: noop.NewMeterProvider()})
	if err != nil {
		t.Fatal(err)
	}
	v := voice{c, g.devices["T1"]}
	if err := v.Contact(t.Context(), "T1"); !errors.Is(err, errSilent) {
		t.Errorf("before the terminal was heard: %v", err)
	}
	g.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/iclock/getrequest?SN=T1", nil)) // from 192.0.2.1
	if err := v.Contact(t.Context(), "T1"); err != nil {
		t.Errorf("after the terminal was heard: %v", err)
	}
	now = now.Add(silentAfter + time.Second)
	if err := v.Contact(t.Context(), "T1"); !errors.Is(err, errSilent) {
		t.Errorf("after the terminal is silent: %v", err)
	}
	if len(got) != 1 || got[0] != "/v1/sources/T1/contact" {
		t.Errorf("the service got %q, want one contact", got)
	}
}
