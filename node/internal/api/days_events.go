package api

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// eventsFor is the longest lifetime of an event stream. Each stream ends up to a fifth earlier at random, so that
	// boards that were opened together in the morning do not all reconnect in the same second.
	eventsFor = 5 * time.Minute
	// eventsBeat is the interval of heartbeats on an idle stream, by which a page soon notices that it has lost its node.
	eventsBeat = 5 * time.Second
	// eventsStall is the write timeout of one event, which is only a few dozen bytes.
	eventsStall = 10 * time.Second
)

// dayEvents answers GET /v1/days/events with a stream of server-sent events, one whenever the company has a new change.
// An event's id is the number of the change, so a client can resume on any node. All streams of a node share the feed's
// polling of the database. The caller's access is checked again before each event.
func (a *API) dayEvents(c *call) (reply, error) {
	seen := int64(-1) // so that the first Wait returns the current number
	if id := c.r.Header.Get("Last-Event-ID"); id != "" {
		var err error
		if seen, err = strconv.ParseInt(id, 10, 64); err != nil || seen < 0 {
			return reply{}, punch.InvalidField("Last-Event-ID", "must be the id of an event from this stream, or be omitted")
		}
	}
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()

	var told time.Time // time of the last write; zero until the headers are sent
	end := time.Now().Add(time.Duration(float64(a.eventsFor) * (0.8 + 0.2*rand.Float64())))
	for a.sendsEvents() && c.ctx.Err() == nil && time.Now().Before(end) {
		ctx, cancel := context.WithDeadline(c.ctx, times.Earlier(end, time.Now().Add(changesWaitSlice)))
		last, err := a.deps.Feed.Wait(ctx, c.caller.Company, seen)
		cancel()
		if err == nil {
			err = a.reauthorize(c)
		}
		if err != nil {
			if told.IsZero() {
				return reply{}, feedError(err)
			}
			break // the client reconnects, and then gets the error as a response
		}
		var text string
		switch {
		case last > seen:
			text = fmt.Sprintf("id: %d\ndata: {\"last\":%[1]d}\n\n", last)
		case time.Since(told) >= eventsBeat:
			text = ":\n\n" // an SSE comment, as a heartbeat
		default:
			continue
		}
		if !a.writeEvent(c, told.IsZero(), text) {
			break
		}
		seen = last
		told = time.Now()
	}
	if told.IsZero() {
		return reply{}, punch.Retryable(punch.Unavailable, time.Second, "this node sends no events now; read /v1/days instead", nil)
	}
	return reply{status: http.StatusOK, streamed: true}, nil
}

// sendsEvents reports whether the node may keep its streams open. It may not while it drains, or while it is so degraded
// that it serves no boards.
func (a *API) sendsEvents() bool {
	_, serves := a.deps.Levels.Serves(admission.Board)
	return serves && !a.deps.Draining()
}

// writeEvent sends text, preceded by the headers if first is set, and reports whether the stream should continue.
func (a *API) writeEvent(c *call, first bool, text string) bool {
	if first {
		a.setCommonHeaders(c.w.Header())
		c.w.Header().Set("Content-Type", "text/event-stream")
		c.w.Header().Set("X-Accel-Buffering", "no") // nginx would hold events back until its buffer is full
		c.w.WriteHeader(http.StatusOK)
	}
	control := http.NewResponseController(c.w)
	// The error is ignored because not every ResponseWriter supports deadlines.
	_ = control.SetWriteDeadline(time.Now().Add(eventsStall))
	_, err := c.w.Write([]byte(text))
	return err == nil && control.Flush() == nil && c.r.Method != http.MethodHead
}
