package crdb

import (
	"context"
	"sync"
	"time"

	"github.com/punchclock/punchclock/region"
)

// homeReadPatience is how long a read of homes waits for the one before it. A read takes milliseconds. One that waits for
// a lease or for a move takes seconds, and must not stop the others.
const homeReadPatience = 250 * time.Millisecond

// homeReads joins the lookups that come during a statement into the next one. When a rush begins, a node looks up all
// companies at once. pgxpool would open a connection for each, and the handshakes would keep the database from punches.
// The zero value is not usable. It is safe for concurrent use.
type homeReads struct {
	read func(ctx context.Context, companies []string) (map[string]region.Home, error)
	turn chan struct{} // holds a value during a statement

	mu   sync.Mutex // guards next and its companies
	next *homeRead  // has not begun; nil if no lookup waits
}

// homeRead is one statement.
type homeRead struct {
	companies []string
	done      chan struct{} // closed when homes and err are set
	homes     map[string]region.Home
	err       error
}

// get returns homes that hold the company, if it has a row. They are from a statement that began after the call.
func (h *homeReads) get(ctx context.Context, company string) (map[string]region.Home, error) {
	h.mu.Lock()
	first := h.next == nil
	if first {
		h.next = &homeRead{done: make(chan struct{})}
	}
	r := h.next
	r.companies = append(r.companies, company)
	h.mu.Unlock()
	if first {
		h.run(ctx, r)
	} else {
		select {
		case <-r.done:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if r.err != nil && len(r.companies) > 1 && ctx.Err() == nil { // the cause may be another company, or a caller that has left
		return h.read(ctx, []string{company})
	}
	return r.homes, r.err
}

func (h *homeReads) run(ctx context.Context, r *homeRead) {
	defer close(r.done)
	select {
	case h.turn <- struct{}{}:
		defer func() { <-h.turn }()
	case <-time.After(homeReadPatience):
	case <-ctx.Done():
	}
	h.mu.Lock()
	h.next = nil
	h.mu.Unlock()
	r.homes, r.err = h.read(ctx, r.companies)
}
