package listener

import (
	"net"
	"net/http"
	"time"
)

// multiplexed is the state of an HTTP/2 connection. net/http reports such a connection as idle slightly too early: before
// its last response is flushed, and between the client's preface and first request. So an evicted connection stays open
// until it has been idle for a short grace period, which has usually long passed. If a request begins meanwhile, another
// connection is evicted instead.
type multiplexed struct {
	idleSince time.Time
	expires   bool // it has a read deadline
	evicted   bool
}

// An idle HTTP/2 connection holds two goroutines and their buffers, which every garbage collection scans, and a phone that
// has punched will not use it again. So with more than crowd connections open, it is closed after crowdedIdle, which
// leaves time to open the page and press the button. HTTP/1.1 is exempt, because a load balancer responds with 502 when
// its request races with the close.
const (
	crowd       = 500
	crowdedIdle = 5 * time.Second
)

// fewBytes is enough for a handshake and some receipts. A connection that has sent more keeps the usual idle timeout,
// because net/http reports it as idle while a download is still on its way over a slow link.
const fewBytes = 16 << 10

// overshoot is how many connections beyond the limit may be open while evicted ones wait out their grace period. A
// sixteenth stays within the file descriptors that the limit leaves free, and 64 lets a small limit absorb a burst.
func (c *connections) overshoot() int { return max(c.limit/16, 64) }

// followHTTP2 records a change of state. The lock is held.
func (c *connections) followHTTP2(conn net.Conn, state http.ConnState) {
	if state == http.StateIdle {
		m := multiplexed{idleSince: time.Now(), expires: c.open > c.crowd && socketOf(conn).written() < fewBytes}
		c.http2[conn] = m
		if m.expires {
			_ = conn.SetReadDeadline(m.idleSince.Add(c.crowdedIdle)) // it fails for a connection that is closed already
		}
		return
	}
	if m := c.http2[conn]; m.expires {
		c.http2[conn] = multiplexed{}
		_ = conn.SetReadDeadline(time.Time{})
		if m.evicted && !c.closed {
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
			c.http2[longest] = multiplexed{expires: true, evicted: true}
		}
		_ = longest.SetReadDeadline(end) // the server closes it; it fails for a connection that is closed already
		return !graceful || c.open < c.limit+c.overshoot()
	}
	return false
}
