package listener

import (
	"net"
	"net/http"
	"time"
)

// multiplexed is the state of an HTTP/2 connection. net/http calls it idle slightly too early: before its last response is
// flushed, and between the client's preface and first request. So an evicted connection stays open until it has been idle
// for a short grace period, which has usually long passed. If a request begins meanwhile, another connection goes instead.
type multiplexed struct {
	idleSince time.Time
	evicted   bool
}

// overshoot is how many connections beyond the limit may wait out their grace period. A sixteenth stays within the files
// that the limit leaves free, and 64 lets a small limit absorb a burst.
func (c *connections) overshoot() int { return max(c.limit/16, 64) }

// followHTTP2 records a change of state. The lock is held.
func (c *connections) followHTTP2(conn net.Conn, state http.ConnState) {
	if state == http.StateIdle {
		c.http2[conn] = multiplexed{idleSince: time.Now()}
		return
	}
	if c.http2[conn].evicted {
		c.http2[conn] = multiplexed{}
		_ = conn.SetReadDeadline(time.Time{}) // it fails for a connection that is closed already
		if !c.closed {
			c.evict()
		}
	}
}

// evict ends the connection that has been idle longest, and reports whether that makes room for a new one. The lock is held.
func (c *connections) evict() (room bool) {
	for longest := range c.idle {
		c.forget(longest)
		end := time.Unix(1, 0)
		m, graceful := c.http2[longest]
		if graceful {
			end = m.idleSince.Add(c.last)
			c.http2[longest] = multiplexed{evicted: true}
		}
		_ = longest.SetReadDeadline(end) // the server closes it; it fails for a connection that is closed already
		return !graceful || c.open < c.limit+c.overshoot()
	}
	return false
}
