package listener

import (
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"
)

const (
	// mostWaiting handshakes of one address may wait for their turns while the node is overloaded. Turns come several times a
	// second even then, so this still serves the rush of an office with thousands of people.
	mostWaiting = 2
	// strictFor is how long that limit applies after admission control has refused a connection. For as long, the node counts
	// as overloaded, and its background work gives way.
	strictFor = 2 * time.Second
	// The limit applies only if manyAddresses different addresses have connected within diverseFor. A node that sees fewer is
	// behind a balancer that hides its clients, where the limit would hit all phones together.
	manyAddresses = 32
	diverseFor    = time.Minute
)

// addresses keeps a few busy addresses from filling the queue of handshakes, in which nobody's company is known yet. It
// refuses nothing unless the node is overloaded. See "New connections" in node/admission/DESIGN.md.
type addresses struct {
	mu          sync.Mutex         // guards the fields below
	waiting     map[netip.Addr]int // has no zeros, so it is never larger than the queue
	strictUntil time.Time

	seen                    []netip.Addr // at most manyAddresses
	seenSince, diverseUntil time.Time
}

// sourceOf returns a client's address. All addresses of an IPv6 network count as one, because a device can use any of them.
func sourceOf(conn net.Conn) netip.Addr {
	remote, _ := conn.RemoteAddr().(*net.TCPAddr)
	address := remote.AddrPort().Addr().Unmap()
	if address.Is6() {
		return netip.PrefixFrom(address, 64).Masked().Addr()
	}
	return address
}

// overloaded notes that admission control has refused a connection.
func (a *addresses) overloaded() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if now := time.Now(); now.Before(a.diverseUntil) {
		a.strictUntil = now.Add(strictFor)
	}
}

// see notes the address of a handshake.
func (a *addresses) see(source netip.Addr) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := time.Now()
	if now.Sub(a.seenSince) > diverseFor || len(a.seen) == manyAddresses {
		a.seen = a.seen[:0]
		a.seenSince = now
	}
	if !slices.Contains(a.seen, source) {
		a.seen = append(a.seen, source)
	}
	if len(a.seen) == manyAddresses {
		a.diverseUntil = now.Add(diverseFor)
	}
}

// full reports whether a further handshake of an address must be refused.
func (a *addresses) full(source netip.Addr) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.waiting[source] >= mostWaiting && time.Now().Before(a.strictUntil)
}

// await waits for the turn of a handshake, unless its address is full. It reports whether the handshake may begin.
func (a *addresses) await(source netip.Addr, turn func() bool) bool {
	if a.full(source) {
		return false
	}
	a.see(source)
	a.count(source, 1)
	defer a.count(source, -1)
	if !turn() {
		a.overloaded()
		return false
	}
	return true
}

func (a *addresses) count(source netip.Addr, change int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.waiting == nil {
		a.waiting = make(map[netip.Addr]int)
	}
	a.waiting[source] += change
	if a.waiting[source] == 0 {
		delete(a.waiting, source)
	}
}
