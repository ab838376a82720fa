package console

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
	"github.com/punchclock/punchclock/region"
)

// cluster is two regions with a node each. The node of eu-west answers unless it is dead.
type cluster struct {
	asked atomic.Int64
	dead  atomic.Bool
	began time.Time
}

func (c *cluster) console(t *testing.T) *Console {
	t.Helper()
	c.began = time.Now()
	figures := func() (*peerpb.FiguresResponse, error) { // ten punches a second
		n := int64(time.Since(c.began) / (time.Second / 10))
		return &peerpb.FiguresResponse{
			Punches: map[string]int64{"recorded": n}, Homes: []*peerpb.HomeFigures{{HomeRegion: "us-east", Forwarded: n}},
		}, nil
	}
	members := []region.Member{{Node: "us-east-a-1", Region: "us-east", State: region.Ready}, {Node: "eu-west-b-1", Region: "eu-west", State: region.Ready}}
	made := New(Deps{
		Node: "us-east-a-1", Log: slog.New(slog.DiscardHandler), Members: func() []region.Member { return members }, Own: figures,
		Status: func() adminapi.Status {
			return adminapi.Status{Node: "us-east-a-1", Regions: []adminapi.Region{{Name: "eu-west", Ready: 1, Nodes: 1}, {Name: "us-east", Ready: 1, Nodes: 1}}}
		},
		Companies: func(context.Context) (Companies, error) { return Companies{}, errors.New("no database") },
		Ask: func(ctx context.Context, _, _ string) (*peerpb.FiguresResponse, error) {
			c.asked.Add(1)
			if c.dead.Load() {
				<-ctx.Done()
				return nil, ctx.Err()
			}
			return figures()
		},
	})
	return made
}

// watch streams for a while, and returns the events and the id of the last one.
func watch(t *testing.T, c *Console, last string, d time.Duration) (events []Event, id string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), d)
	defer cancel()
	r := httptest.NewRequestWithContext(ctx, http.MethodGet, "/console/events", http.NoBody)
	r.Header.Set("Last-Event-ID", last)
	w := httptest.NewRecorder()
	c.ServeHTTP(w, r)
	if w.Code == http.StatusOK && w.Header().Get("X-Accel-Buffering") != "no" {
		t.Errorf("the stream's headers %v let a proxy buffer it", w.Header())
	}
	for line := range strings.Lines(w.Body.String()) {
		if text, ok := strings.CutPrefix(line, "id: "); ok {
			id = strings.TrimSpace(text)
		}
		if text, ok := strings.CutPrefix(line, "data: "); ok {
			var e Event
			if err := json.Unmarshal([]byte(text), &e); err != nil {
				t.Fatalf("%v in %s", err, text)
			}
			events = append(events, e)
		}
	}
	return events, id
}

func TestNodesAreAskedOnlyWhileSomebodyWatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c cluster
		watched := c.console(t)
		defer watched.Close()
		time.Sleep(time.Minute)
		if n := c.asked.Load(); n > 0 {
			t.Errorf("a node was asked %d times before anybody watched", n)
		}
		events, last := watch(t, watched, "", 5500*time.Millisecond)
		if len(events) != 5 {
			t.Errorf("%d events in 5.5 s, want 5", len(events))
		}
		time.Sleep(10 * time.Second) // the page loads again: it must not miss these seconds
		events, _ = watch(t, watched, last, 1500*time.Millisecond)
		if n := len(events[0].Points); n < 10 || n > 11 {
			t.Errorf("a watcher that was away for 10 s gets %d points, want 10 or 11", n)
		}
		time.Sleep(linger + 2*time.Second)
		before := c.asked.Load()
		time.Sleep(time.Hour)
		if n := c.asked.Load(); n != before {
			t.Errorf("a node was asked %d times although the last watcher has left", n-before)
		}
	})
}

func TestDeadNodeIsShownAndDelaysNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c cluster
		watched := c.console(t)
		defer watched.Close()
		events, last := watch(t, watched, "", 4500*time.Millisecond)
		state := events[len(events)-1].State
		if got := state.Entries["eu-west"].Punches; got < 9 || got > 11 || len(state.Findings) > 0 {
			t.Errorf("eu-west takes %v punches a second with the findings %v, want 10 and none", got, state.Findings)
		}
		c.dead.Store(true)
		events, _ = watch(t, watched, last, 5*time.Second)
		if len(events) < 4 {
			t.Errorf("%d events in 5 s: a dead node delays the others", len(events))
		}
		state = events[len(events)-1].State
		if len(state.Findings) != 1 || state.Findings[0].Kind != regionLost || state.Findings[0].Region != "eu-west" || state.Findings[0].Around {
			t.Errorf("5 s after the death of its node the findings are %+v, want that eu-west is lost; gossip still has its node", state.Findings)
		}
		if flow := state.Flows[1]; flow.From != "eu-west" || flow.Way != Closed {
			t.Errorf("the flow from the lost region is %+v", flow)
		}
		var screen strings.Builder
		if err := (Screen{}).Write(&screen, &state); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(screen.String()) {
			if len([]rune(strings.TrimSuffix(line, "\n"))) > 80 {
				t.Errorf("a line is longer than 80 columns: %s", line)
			}
		}
		if !strings.Contains(screen.String(), "No node of eu-west answers.") {
			t.Errorf("the screen does not say that eu-west is lost:\n%s", &screen)
		}
	})
}

// TestFiguresAreMetricsThatExist: a metric with another name would be missing in the console without a word.
func TestFiguresAreMetricsThatExist(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/reference/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	known := strings.ReplaceAll(string(page), ".", "_")
	for name := range readers {
		for _, suffix := range []string{"_total", "_seconds", "_per_second"} { // of the kind and the unit
			name = strings.TrimSuffix(name, suffix)
		}
		if !strings.Contains(known, "`"+name+"`") {
			t.Errorf("docs/reference/metrics.md has no metric %s", name)
		}
	}
}

func TestQuantileLiesInItsBucket(t *testing.T) {
	d := &peerpb.Durations{Bounds: []float64{1, 2, 4}, Counts: []uint64{0, 50, 50, 0}}
	for q, want := range map[float64]float64{0.25: 1.5, 0.5: 2, 0.75: 3, 1: 4} {
		if got := quantile(d, q); got != want {
			t.Errorf("quantile %v is %v, want %v", q, got, want)
		}
	}
	if got := quantile(&peerpb.Durations{Bounds: []float64{1}, Counts: []uint64{0, 0}}, 0.5); got != 0 {
		t.Errorf("the quantile of nothing is %v, want 0", got)
	}
}
