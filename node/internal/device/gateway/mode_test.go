package gateway

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/metric/noop"
)

type anyContact struct{ Sender }

func (anyContact) Contact(context.Context, string) error { return nil }

// mustStandStill returns a gateway for terminal T1 whose clock shows 2026-07-02 08:00:05 UTC. call takes "METHOD ACTION?QUERY".
func mustStandStill(t *testing.T, zone string) (g *Gateway, log *bytes.Buffer, call func(string) *httptest.ResponseRecorder) {
	t.Helper()
	log = new(bytes.Buffer)
	g, err := New(Config{Company: "acme", Folder: t.TempDir(), Terminals: Terminals{"T1": {Zone: zone, From: "192.0.2.1"}}}, Deps{
		Log: slog.New(slog.NewTextHandler(log, nil)), Meter: noop.NewMeterProvider(),
		Clock: func() time.Time { return time.Date(2026, 7, 2, 8, 0, 5, 0, time.UTC) },
	})
	if err != nil {
		t.Fatal(err)
	}
	return g, log, func(request string) *httptest.ResponseRecorder {
		method, target, _ := strings.Cut(request, " ")
		w := httptest.NewRecorder()
		g.ServeHTTP(w, httptest.NewRequest(method, "/iclock/"+target+"&SN=T1", nil))
		return w
	}
}

func TestAccessControlModeIsNoContact(t *testing.T) {
	for request, code := range map[string]int{
		"GET cdata?options=all&DeviceType=acc": http.StatusOK,
		"POST registry?":                       http.StatusNotFound,
		"POST cdata?table=rtlog":               http.StatusServiceUnavailable,
		"POST cdata?table=transaction":         http.StatusServiceUnavailable,
	} {
		for _, cure := range []string{"GET cdata?options=all&DeviceType=att", "POST cdata?table=ATTLOG"} {
			g, log, call := mustStandStill(t, "UTC")
			v := voice{anyContact{}, g.devices["T1"]}
			for range 2 {
				if got := call(request).Code; got != code {
					t.Errorf("%s: status %d, want %d", request, got, code)
				}
				call("GET cdata?options=all")
				call("GET getrequest?")
			}
			s := g.status(t.Context()).Terminals[0]
			if !strings.Contains(s.Error, "access-control") || !s.LastContact.IsZero() || v.Contact(t.Context(), "T1") == nil {
				t.Errorf("%s: status %+v, want the cause and no contact", request, s)
			}
			if n := strings.Count(log.String(), "T&A PUSH"); n != 1 {
				t.Errorf("%s: the remedy is logged %d times, want once", request, n)
			}
			call(cure)
			if s, err := g.status(t.Context()).Terminals[0], v.Contact(t.Context(), "T1"); s.Error != "" || err != nil {
				t.Errorf("%s, then %s: status %+v, %v; want contact", request, cure, s, err)
			}
		}
	}
}

func TestATerminalIsToldTheTime(t *testing.T) {
	for _, c := range []struct{ zone, request, want string }{
		{"Asia/Kolkata", "GET cdata?type=time", "Time=2026-07-02T13:30:05+05:30"},
		{"UTC", "GET cdata?type=time", "Time=2026-07-02T08:00:05+00:00"},
		{"America/New_York", "GET rtdata?type=time", "DateTime=851846405,ServerTZ=-0400"},
		{"Pacific/Auckland", "GET cdata?options=all", "TimeZone=720\n"},
	} {
		_, _, call := mustStandStill(t, c.zone)
		if got := call(c.request).Body.String(); !strings.Contains(got, c.want) {
			t.Errorf("%s in %s: got %q, want %q", c.request, c.zone, got, c.want)
		}
	}
}
