package listener

import (
	"container/list"
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"time"
)

// connections tracks a server's connections in order to bound their number. At the limit, a new connection evicts the one
// that has been idle longest, and is refused if none is idle. A connection with a request in flight is never evicted. See
// "Idle connections" in node/internal/overload/admission/DESIGN.md.
type connections struct {
	limit int                      // most connections; 0 for no limit
	admit func(source string) bool // whether a new connection may enter now; nil for always
	// last is the grace period of an idle connection at shutdown and on eviction. It equals lastCall, except in tests,
	// which need more on a busy machine.
	last time.Duration
	// crowd and crowdedIdle equal the constants of the same names, except in tests.
	crowd       int
	crowdedIdle time.Duration

	mu   sync.Mutex // guards the fields below
	open int
	// order lists the idle connections, longest idle first, then divider, then the active connections. They share one list
	// so that a change of state allocates nothing, which matters because each refused request causes two changes.
	order   *list.List // of net.Conn
	divider *list.Element
	places  map[net.Conn]*list.Element
	http2   map[net.Conn]multiplexed
	gone    chan struct{} // closed when no connection is idle or active; nil before lastCall
	closed  bool
	shed    uint64 // connections that were refused or ended to make room
}

func newConnections(limit int, admit func(source string) bool) *connections {
	order := list.New()
	return &connections{
		limit: limit, admit: admit, last: lastCall, order: order, divider: order.PushBack(nil), places: make(map[net.Conn]*list.Element),
		crowd: crowd, crowdedIdle: crowdedIdle, http2: make(map[net.Conn]multiplexed),
	}
}

// follow is the server's ConnState.
func (c *connections) follow(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch state {
	case http.StateIdle, http.StateActive:
		c.place(conn, state)
	case http.StateHijacked, http.StateClosed:
		c.forget(conn)
		delete(c.http2, conn)
		c.open--
	}
	if c.gone != nil && len(c.places) == 0 {
		close(c.gone)
		c.gone = nil
	}
}

// place moves a connection to its position in c.order for its new state. The lock is held.
func (c *connections) place(conn net.Conn, state http.ConnState) {
	if isHTTP2(conn) {
		c.followHTTP2(conn, state)
		if c.closed {
			return
		}
	}
	place := c.places[conn]
	if place == nil {
		place = c.order.PushBack(conn)
		c.places[conn] = place
	}
	if state == http.StateIdle {
		c.order.MoveBefore(place, c.divider)
	} else {
		c.order.MoveAfter(place, c.divider)
	}
}

// forget takes a connection out of the order. The lock is held.
func (c *connections) forget(conn net.Conn) {
	if place := c.places[conn]; place != nil {
		c.order.Remove(place)
		delete(c.places, conn)
	}
}

// idle yields the idle connections, longest idle first. The lock is held.
func (c *connections) idle(yield func(net.Conn) bool) {
	for place := c.order.Front(); place != c.divider && yield(place.Value.(net.Conn)); {
		place = place.Next()
	}
}

func isHTTP2(conn net.Conn) bool {
	secured, ok := conn.(*tls.Conn)
	return ok && secured.ConnectionState().NegotiatedProtocol == "h2"
}

// admits asks the Door whether a new connection may enter, and counts a refusal.
func (c *connections) admits(source string) bool {
	if c.admit != nil && !c.admit(source) {
		c.countShed()
		return false
	}
	return true
}

// takes reports whether a new connection fits within the limit, and counts it as open if so. At the limit it evicts the
// connection that has been idle longest.
func (c *connections) takes() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.limit == 0 || c.open < c.limit {
		c.open++
		return true
	}
	c.shed++
	if !c.evict() {
		return false
	}
	c.open++
	return true
}

func (c *connections) countShed() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.shed++
}

func (c *connections) count() (open int, shed uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.open, c.shed
}

func (c *connections) closing() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closed
}

// lastCall stops accepting connections, and closes the idle ones after a grace period, during which a request that has
// already arrived is still served. It also waits briefly for active connections, because net/http drops a request that it
// has read if Shutdown begins before the handler does.
func (c *connections) lastCall(ctx context.Context, listener net.Listener) {
	c.mu.Lock()
	c.closed = true
	for conn := range c.http2 { // Shutdown sends GOAWAY, which tells these clients which requests were not taken
		c.forget(conn)
	}
	end := time.Now().Add(c.last)
	for conn := range c.idle {
		_ = conn.SetReadDeadline(end) // it fails for a connection that is closed already
	}
	var gone chan struct{}
	if len(c.places) > 0 {
		gone = make(chan struct{})
		c.gone = gone
	}
	c.mu.Unlock()
	_ = listener.Close() // Serve returns; Shutdown closes the listener a second time
	if gone == nil {
		return
	}
	select {
	case <-gone:
	case <-time.After(2 * c.last): // a response during the grace period made its connection idle again
	case <-ctx.Done():
	}
}
