package api

import (
	"bufio"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/testkit/opengate"
)

// levelled serves boards or not.
type levelled struct {
	opengate.Open
	without chan struct{} // closed when boards are no longer served
}

func (l levelled) Serves(class admission.Class) (time.Duration, bool) {
	select {
	case <-l.without:
		return time.Minute, class != admission.Board
	default:
		return 0, true
	}
}

// listen opens the stream of events and returns a function that reads the next id. It returns "" at the end.
func (h *harness) listen(t *testing.T, last string) func() string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.url+"/v1/days/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Authorization": {h.as(t, auth.Manager, "boss")}, "Last-Event-Id": {last}}
	resp, err := h.client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = resp.Body.Close() })
	if resp.StatusCode != http.StatusOK || resp.Header.Get("Content-Type") != "text/event-stream" || resp.Header.Get("X-Accel-Buffering") != "no" {
		t.Fatalf("answered %d %v", resp.StatusCode, resp.Header)
	}
	lines := bufio.NewScanner(resp.Body)
	return func() string {
		for lines.Scan() {
			if id, ok := strings.CutPrefix(lines.Text(), "id: "); ok {
				return id
			}
		}
		return ""
	}
}

func TestBoardHearsOfChanges(t *testing.T) {
	f := &numbered{n: 3, arrive: make(chan struct{})}
	levels := levelled{without: make(chan struct{})}
	h := newHarness(t, func(_ *Config, deps *Deps) { deps.Feed, deps.Levels = f, levels })
	next := h.listen(t, "")
	if id := next(); id != "3" {
		t.Errorf("the first event has the id %q, want the present number 3", id)
	}
	f.arrive <- struct{}{}
	if id := next(); id != "4" {
		t.Errorf("the event of a change has the id %q, want 4", id)
	}
	h.draining.Store(true)
	if id := next(); id != "" {
		t.Errorf("a node that drains sent the event %s, want the end of the stream", id)
	}
	refused := h.send(t, request{method: "GET", path: "/v1/days/events", authorization: h.as(t, auth.Manager, "boss")})
	if refused.status != http.StatusServiceUnavailable {
		t.Errorf("a node that drains answered %d, want 503", refused.status)
	}
	h.draining.Store(false)

	next = h.listen(t, "2") // what came since the last event of another node
	if id := next(); id != "4" {
		t.Errorf("the event after 2 has the id %q, want 4", id)
	}
	close(levels.without)
	if id := next(); id != "" {
		t.Errorf("a node that serves no boards sent the event %s, want the end of the stream", id)
	}
}

func TestEventsRefuseABadID(t *testing.T) {
	h := newHarness(t)
	for _, id := range []string{"-1", "x", "1.5"} {
		got := h.send(t, request{method: "GET", path: "/v1/days/events", authorization: h.as(t, auth.Manager, "boss"), header: http.Header{"Last-Event-Id": {id}}})
		if got.status != http.StatusBadRequest || !strings.Contains(string(got.body), "Last-Event-ID") {
			t.Errorf("Last-Event-ID %s: %d %s, want 400 that names it", id, got.status, got.body)
		}
	}
}
