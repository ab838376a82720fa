package node_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

var deps = node.Deps{Log: discard, Clock: time.Now}

// settings returns the settings of a node in this process, on free ports.
func (w *world) settings(t *testing.T) config.Node {
	t.Helper()
	settings := plainSettings(t, w.nodeURL("us-east"))
	secure(t, &settings)
	return settings
}

// plainSettings lack certificates and keys.
func plainSettings(t *testing.T, databaseURL string) config.Node {
	t.Helper()
	return config.Node{
		Region: "us-east", Name: "in-process", Weight: 100,
		Public:     config.Public{Addr: "127.0.0.1:0", MaxBody: 1 << 20, MaxConnections: 100},
		Peer:       config.Peer{Addr: "127.0.0.1:0", MaxCalls: 1},
		Ops:        config.Ops{Addr: freeAddr(t)},
		Gossip:     config.Gossip{Addr: "127.0.0.1:0"},
		Deployment: t.Name(), // a cluster of its own, see secure
		DB: config.DB{
			URL: databaseURL, ConnectionsPerHome: 1, ReadConnections: 1, ConnectTimeout: 2 * time.Second,
		},
		Tokens:   config.Tokens{JWKS: shared.jwks, Issuer: "punchclock", Audience: "punchclock", EmployeeClaim: "sub"},
		Overload: config.Overload{Wait: time.Second},
		Queue:    config.Queue{MaxItems: 10, MaxBytes: 1 << 20, MaxWait: time.Second}, Batch: config.Batch{MaxItems: 10},
		Directory:    config.Directory{Capacity: 1000, Refresh: time.Minute},
		Fold:         true,
		PunchTimeout: 15 * time.Second, ShutdownTimeout: 20 * time.Second, Development: true,
	}
}

func freeAddr(t *testing.T) string {
	t.Helper()
	addrs, err := cluster.FreeAddrs(1)
	if err != nil {
		t.Fatal(err)
	}
	return addrs[0]
}

// TestStartStopStress stops nodes at many moments of their start and after it. No stop may hang or leave a goroutine.
func TestStartStopStress(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, w *world) {
		http.DefaultClient.CloseIdleConnections()
		before := goleak.IgnoreCurrent()
		for _, after := range []time.Duration{0, time.Millisecond, 10 * time.Millisecond, 50 * time.Millisecond, 200 * time.Millisecond} {
			n, err := node.New(w.settings(t), deps)
			if err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(context.Background(), after)
			if err := n.Run(ctx); err != nil {
				t.Errorf("stopped after %s: %v", after, err)
			}
			cancel()
		}
		for range 3 {
			runWhileReady(t, w.settings(t), func() {})
		}
		goleak.VerifyNone(t, before)
	})
}

// TestANewNodeStartsWhileTheIssuerIsAway starts a node without a file of keys, as each morning's new machines are.
func TestANewNodeStartsWhileTheIssuerIsAway(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, w *world) {
		issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, shared.jwks) }))
		defer issuer.Close()
		first, second := w.settings(t), w.settings(t)
		first.Tokens.JWKS, second.Tokens.JWKS, second.Public.Addr = issuer.URL, issuer.URL, freeAddr(t)
		runWhileReady(t, first, func() {
			for ctx := longtest.Context(t); routine.Sleep(ctx, 10*time.Millisecond); {
				if _, err := w.store.TokenKeys(ctx, issuer.URL); err == nil {
					return
				}
			}
			t.Error("the first node has stored no keys")
		})
		issuer.Close()
		runWhileReady(t, second, func() {
			wantStatus(t, send(t, http.MethodGet, "http://"+second.Public.Addr+"/v1/regions", token(t, "acme"), nil), http.StatusOK, "")
		})
	})
}

// An exit status other than 0 tells an operator that punches were abandoned, so lost spans must not cause one.
func TestANodeStopsCleanlyWhileTheCollectorIsAway(t *testing.T) {
	onOneEngine(t, func(t *testing.T, w *world) {
		asked := make(chan struct{}, 1)
		silent := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body) // the server notices that a client has left only after the body
			select {
			case asked <- struct{}{}:
			default:
			}
			<-r.Context().Done()
		}))
		defer silent.Close()
		t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", silent.URL)
		// With these limits, the first export is still waiting when the node stops.
		t.Setenv("OTEL_BSP_EXPORT_TIMEOUT", "3600000")
		t.Setenv("OTEL_EXPORTER_OTLP_TIMEOUT", "3600000")
		settings := w.settings(t)
		settings.Public.Addr = freeAddr(t)
		runWhileReady(t, settings, func() {
			wantStatus(t, send(t, http.MethodGet, "http://"+settings.Public.Addr+"/v1/regions", token(t, "acme"), nil), http.StatusOK, "")
			select {
			case <-asked:
			case <-longtest.Context(t).Done():
				t.Error("the node has sent no spans to the collector")
			}
		})
	})
}

// runWhileReady runs a node until it is ready and do has returned.
func runWhileReady(t *testing.T, settings config.Node, do func()) {
	t.Helper()
	n, err := node.New(settings, deps)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- n.Run(ctx) }()
	deadline := time.Now().Add(time.Minute)
	for !ready(settings.Ops.Addr) {
		if time.Now().After(deadline) {
			t.Error("not ready in a minute")
			break
		}
		time.Sleep(10 * time.Millisecond) // poll
	}
	do()
	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

func ready(ops string) bool {
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: time.Second}
	res, err := client.Get("http://" + ops + "/readyz")
	if err != nil {
		return false
	}
	_, _ = io.Copy(io.Discard, res.Body)
	_ = res.Body.Close()
	return res.StatusCode == http.StatusOK
}

func TestANodeDoesNotStartWithWrongSettings(t *testing.T) {
	t.Parallel()
	onEveryEngine(t, func(t *testing.T, w *world) {
		taken, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer taken.Close() //nolint:errcheck // nobody connected
		notKeys := filepath.Join(t.TempDir(), "jwks.json")
		if err := os.WriteFile(notKeys, []byte("{}"), 0o600); err != nil {
			t.Fatal(err)
		}
		for want, change := range map[string]func(*config.Node){
			"--region":                  func(c *config.Node) { c.Region = "mars"; secure(t, c) },
			"--queue-max-items":         func(c *config.Node) { c.Queue.MaxItems = 0 },
			"public listener":           func(c *config.Node) { c.Public.Addr = taken.Addr().String() },
			"--token-jwks":              func(c *config.Node) { c.Tokens.JWKS = notKeys },
			"development":               func(c *config.Node) { c.Development = false },
			"run `punchclock migrate`":  func(c *config.Node) { c.DB.URL = strings.Replace(c.DB.URL, "/clock?", "/"+w.emptyDatabase(t)+"?", 1) },
			"database \"nowhere\" does": func(c *config.Node) { c.DB.URL = strings.Replace(c.DB.URL, "/clock?", "/nowhere?", 1) },
			"--gossip-key-file":         func(c *config.Node) { c.Gossip.KeyFile = notKeys },
			"--peer-cert-file":          func(c *config.Node) { c.Peer.CertFile = notKeys },
			"--peer-ca-file":            func(c *config.Node) { c.Peer.CAFile = notKeys },
			"--database-url":            func(c *config.Node) { c.DB.URL = strings.Replace(c.DB.URL, "verify-full", "require", 1) },
		} {
			settings := w.settings(t)
			change(&settings)
			ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
			n, err := node.New(settings, deps)
			if err == nil {
				err = n.Run(ctx)
			}
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("want an error with %q, got: %v", want, err)
			}
			cancel()
		}
	})
}

func (w *world) emptyDatabase(t *testing.T) string {
	t.Helper()
	const name = "empty"
	if w.cluster.Database == nil {
		t.Fatal("the cluster has no database of its own")
	}
	if err := w.cluster.Database.CreateDatabase(longtest.Context(t), name); err != nil {
		t.Fatal(err)
	}
	return name
}
