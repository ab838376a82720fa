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

// connections follows the connections of a server: it bounds their number and ends idle ones in order.
type connections struct {
	limit       int           // most connections; 0 for no limit
	admit       func() bool   // whether a new connection may enter now; nil for always
	last        time.Duration // lastCall, also the grace period of an eviction; a test on a busy machine needs more
	crowd       int           // the constants of these names, but in tests
	crowdedIdle time.Duration

	mu   sync.Mutex // guards the fields below
	open int
	// order has the connections: the idle ones, longest idle first, then divider, then the active ones.
	// With one list a change of state allocates nothing, and each refusal has two such changes.
	order   *list.List // of net.Conn
	divider *list.Element
	places  map[net.Conn]*list.Element
	http2   map[net.Conn]multiplexed
	gone    chan struct{} // closed when none is idle or active; nil before lastCall
	closed  bool
	shed    uint64 // connections that were refused or ended to make room
}

func newConnections(limit int, admit func() bool) *connections {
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

// place makes a connection the latest of its state. The lock is held.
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

// admits asks the door about a new connection.
func (c *connections) admits() bool {
	if c.admit != nil && !c.admit() {
		c.countShed()
		return false
	}
	return true
}

// takes reports whether a new connection fits the limit. The connection that has been idle longest makes room for it.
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

// lastCall stops accepting connections, and ends the idle ones after a moment in which a request that has arrived is
// still answered. It also waits for answers in this time. The server makes a connection active, and drops the request that
// it has read if Shutdown begins before its handler.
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
	case <-time.After(2 * c.last): // an answer in these moments made its connection idle again
	case <-ctx.Done():
	}
}
