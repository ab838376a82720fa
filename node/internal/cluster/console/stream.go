package console

import (
	"encoding/json/jsontext"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// writeTimeout ends a stream whose watcher has stopped reading. A watcher that is merely slow skips some states, but
// still gets every plot point.
const writeTimeout = 10 * time.Second

// plotted are the numbers that plots keep of a region: punches and refusals a second, and the 99th percentile in seconds.
type plotted [3]float64

// pointOf is the part of a State that the plots keep.
type pointOf struct {
	At      int64              `json:"at"` // milliseconds since 1970
	Entries map[string]plotted `json:"entries"`
	Written map[string]plotted `json:"written"`
}

func (s *State) point() pointOf {
	p := pointOf{At: s.At.UnixMilli(), Entries: make(map[string]plotted), Written: make(map[string]plotted)}
	for name, t := range s.Entries {
		p.Entries[name] = plotted{t.Punches, t.Refused, t.Slow}
	}
	for name, t := range s.Written {
		p.Written[name] = plotted{t.Punches, t.Refused, t.Slow}
	}
	return p
}

// Event is the data of one event of the stream.
type Event struct {
	State State `json:"state"`
	// Points are those since the last event that the watcher has seen, at most some minutes of them.
	Points []jsontext.Value `json:"points"`
}

// ServeHTTP streams the state as server-sent events, one a second. Last-Event-ID brings the points that a watcher has
// missed. The caller must have checked that the watcher is an operator.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := c.enter(); err != nil {
		w.Header().Set("Retry-After", "5")
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	defer c.leave()
	seen, _ := strconv.ParseInt(r.Header.Get("Last-Event-ID"), 10, 64) // 0 for a new watcher
	h := w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no") // nginx would hold events back until its buffer is full
	control := http.NewResponseController(w)
	defer func() { _ = control.SetWriteDeadline(time.Time{}) }() // the connection may carry another request
	end := time.NewTimer(maxStream)
	defer end.Stop()
	for {
		state, points, id, changed := c.since(seen)
		if state != nil && id > seen {
			seen = id
			// The error is ignored because some writers, such as a recorder in a test, do not support deadlines.
			_ = control.SetWriteDeadline(time.Now().Add(writeTimeout))
			_, err := fmt.Fprintf(w, "id: %d\ndata: {\"state\":%s,\"points\":[%s]}\n\n", id, state, strings.Join(points, ","))
			if err != nil || control.Flush() != nil {
				return
			}
		}
		select {
		case <-changed:
		case <-end.C:
			return
		case <-r.Context().Done():
			return
		case <-c.life.Done():
			return
		}
	}
}

// since returns the latest state, the points after an id, and a channel that the next round closes.
func (c *Console) since(seen int64) (state []byte, points []string, id int64, changed <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.points {
		if p.id > seen {
			points = append(points, string(p.text))
		}
	}
	return c.state, points, c.last, c.changed
}
