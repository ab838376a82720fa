package api

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/region"
)

func TestCallersShareOneWriteProbe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		probes, takes := 0, time.Second
		p := newWriteProbe(nil)
		p.write = func(ctx context.Context) error {
			probes++
			select {
			case <-time.After(takes):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		ask := func(want error, wantProbes int) {
			t.Helper()
			var callers sync.WaitGroup
			for range 100 {
				callers.Go(func() {
					if err := p.check(t.Context()); !errors.Is(err, want) {
						t.Errorf("got %v, want %v", err, want)
					}
				})
			}
			if callers.Wait(); probes != wantProbes {
				t.Errorf("%d probes so far, want %d", probes, wantProbes)
			}
		}
		impatient, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		_ = p.check(impatient) // it leaves during its probe, whose result the others get
		ask(nil, 1)

		takes = time.Hour
		time.Sleep(probeFor)
		began := time.Now()
		ask(context.DeadlineExceeded, 2)
		ask(context.DeadlineExceeded, 2)
		if took := time.Since(began); took != probeTimeout {
			t.Errorf("a database that hangs took %s, want %s", took, probeTimeout)
		}

		takes = 0
		time.Sleep(time.Hour)
		ask(nil, 3)
	})
}

func TestAFailedWriteProbeHidesItsCauseAndLeavesTheNodeReady(t *testing.T) {
	h := newHarness(t)
	h.probe.write = func(context.Context) error { return errors.New("connection refused by 10.0.0.7") }
	if got := h.send(t, request{method: "GET", path: "/writez"}); got.status != http.StatusServiceUnavailable || strings.Contains(string(got.body), "10.0.0.7") {
		t.Errorf("/writez: %d %s, want 503 without the cause", got.status, got.body)
	}
	if got := h.send(t, request{method: "GET", path: "/readyz"}); got.status != http.StatusOK {
		t.Errorf("/readyz: %d, want 200", got.status)
	}
}

func TestWritezFailsWhenPunchesDoAlthoughTheProbeSucceeds(t *testing.T) {
	h := newHarness(t)
	h.probe.write = func(context.Context) error { return nil }
	for _, c := range []struct {
		stuck      string
		clockWrong bool
		want       int
	}{{"a-peer", false, http.StatusOK}, {h.cfg.Node, false, http.StatusServiceUnavailable}, {"a-peer", true, http.StatusServiceUnavailable}} {
		h.cluster.Set(region.NewView(h.cfg.Node, []region.Member{{Node: c.stuck, Region: h.cfg.Region, Load: region.Load{HomeStuck: true}}}))
		h.clockWrong.Store(c.clockWrong)
		if got := h.send(t, request{method: "GET", path: "/writez"}); got.status != c.want {
			t.Errorf("%+v: got %d %s", c, got.status, got.body)
		}
	}
}
