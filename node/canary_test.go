package node_test

import (
	"context"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/device/canary"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/tracing"
)

// canary returns a canary for every entry and every home of the cluster, and the URL of its metrics.
func (w *world) canary(t *testing.T) (c *canary.Canary, metrics string) {
	t.Helper()
	cfg := canary.Config{Employee: "canary", Every: time.Minute, Timeout: 5 * time.Second}
	for _, r := range regions {
		file := filepath.Join(t.TempDir(), r)
		if err := os.WriteFile(file, []byte(token(t, w.company(t, r))), 0o600); err != nil {
			t.Fatal(err)
		}
		cfg.Home = append(cfg.Home, canary.Home{Region: r, TokenFile: file})
		cfg.Entry = append(cfg.Entry, canary.Entry{Name: r, URL: w.cluster.Region(r)[0].PublicURL})
	}
	telemetry, err := tracing.Setup(longtest.Context(t), tracing.Config{Service: "canary", Node: "canary", Log: discard})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = telemetry.Shutdown(context.Background()) }) // it sends nothing
	if c, err = canary.New(cfg, canary.Deps{Log: discard, Meter: telemetry.MeterProvider}); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(telemetry.MetricsHandler)
	t.Cleanup(server.Close)
	return c, server.URL
}

// TestTheCanarySeesAFailedHome keeps the database from answering for one home. The canary must name this home at every
// entry, and no other home.
func TestTheCanarySeesAFailedHome(t *testing.T) {
	onOneEngine(t, func(t *testing.T, w *world) {
		c, _ := w.canary(t)
		w.awaitCanary(t, c)
		tx, err := w.db.Begin(longtest.Context(t))
		if err != nil {
			t.Fatal(err)
		}
		defer tx.Rollback(context.Background()) //nolint:errcheck // a failure must not keep the lock
		if _, err := tx.Exec(longtest.Context(t), `UPDATE homes SET epoch = epoch WHERE crdb_region = 'eu-west'`); err != nil {
			t.Fatal(err)
		}
		for _, r := range c.Check(longtest.Context(t)) {
			if down := r.Home == "eu-west"; down != (r.Err != nil) {
				t.Errorf("through %s to %s, while eu-west does not answer: %v", r.Entry, r.Home, r.Err)
			}
		}
		if err := tx.Rollback(longtest.Context(t)); err != nil {
			t.Fatal(err)
		}
		w.awaitCanary(t, c)
	})
}

// awaitCanary waits until every punch works. The circuit breaker of a home may be open for some seconds.
func (*world) awaitCanary(t *testing.T, c *canary.Canary) {
	t.Helper()
	for end := time.Now().Add(time.Minute); ; {
		bad := 0
		var last error
		for _, r := range c.Check(longtest.Context(t)) {
			if r.Err != nil {
				bad, last = bad+1, r.Err
			}
		}
		if bad == 0 {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%d punches of the canary fail: %v", bad, last)
		}
	}
}
