package load

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
)

// TestWhatClientsSend refuses every first press, and looks at the requests of each connection.
func TestWhatClientsSend(t *testing.T) {
	t.Parallel()
	const origin = "https://clock.example"
	for client, want := range map[string]string{
		Phone: "POST/2 POST/2 ", Preflight: "OPTIONS/2 POST/2 POST/2 ", Balancer: "POST/1 POST/1 POST/1 ",
	} {
		t.Run(client, func(t *testing.T) {
			t.Parallel()
			cfg, s := mustConfig(t)
			cfg.Load.Rate, cfg.Load.Steady, cfg.Load.Repeats = 5, true, 0
			cfg.Load.Duration *= 60
			cfg.Stress = Stress{Client: client, Origin: origin, Stampede: true, Presses: 2}
			var mu sync.Mutex
			var refused sync.Map
			requests, seen := make(map[string]string), make(chan struct{})
			stop := sync.OnceFunc(func() { close(seen) })
			s.code, s.status = "overloaded", func(id string) int {
				if _, again := refused.LoadOrStore(id, true); again {
					return 0
				}
				return http.StatusServiceUnavailable
			}
			server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				defer mu.Unlock()
				got := requests[r.RemoteAddr] + r.Method + r.Proto[4:6] + " "
				requests[r.RemoteAddr] = got
				if r.Header.Get("Origin") != origin || (client != Balancer && (r.TLS.DidResume || !strings.HasPrefix(want, got))) {
					t.Errorf("a connection carried %q from %q, resumed: %t; want %q", got, r.Header.Get("Origin"), r.TLS.DidResume, want)
				}
				if got == want && (client == Balancer || len(requests) > 2) {
					stop()
				}
				if r.Method == http.MethodOptions {
					w.WriteHeader(http.StatusNoContent)
					return
				}
				s.serve(w, r, regionNames[0])
			}))
			server.EnableHTTP2 = true
			server.StartTLS()
			t.Cleanup(server.Close)
			cfg.Roots, cfg.Stop = server.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs, seen
			for i := range cfg.Entries {
				cfg.Entries[i].Endpoints = []string{server.URL}
			}
			r, err := Run(bounded(t), cfg)
			if err != nil || r.Presses.NoAnswer > 0 || r.Presses.Refused[http.StatusServiceUnavailable] != r.Sent {
				t.Errorf("%v, want one refusal for each punch\n%s", err, &r)
			}
			select {
			case <-seen:
			default:
				t.Errorf("no connection carried %q", want)
			}
		})
	}
}

func TestPhonesNeedHTTPS(t *testing.T) {
	cfg, _ := mustConfig(t)
	cfg.Stress.Client = Phone
	if _, err := Run(bounded(t), cfg); err == nil || !strings.Contains(err.Error(), "needs https") {
		t.Errorf("got %v, want an error that asks for https", err)
	}
}

func TestPhonesNameAnUntrustedCertificate(t *testing.T) {
	cfg, _ := mustConfig(t)
	cfg.Stress.Client = Phone
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.EnableHTTP2 = true
	server.StartTLS()
	t.Cleanup(server.Close)
	for i := range cfg.Entries {
		cfg.Entries[i].Endpoints = []string{server.URL}
	}
	if _, err := Run(bounded(t), cfg); err == nil || !strings.Contains(err.Error(), "--ca-file") {
		t.Errorf("got %v, want an error that asks for the CA", err)
	}
}
