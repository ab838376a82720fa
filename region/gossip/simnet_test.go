package gossip

import (
	"bytes"
	"context"
	"io"
	"math"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// Bytes on the wire, over IPv4.
const (
	udpHeaders = 28
	tcpHeaders = 52
	tcpSegment = 1400
)

// simNet is a wide-area network in memory, for use in a synctest bubble. Its regions lie on a ring: a round trip takes
// 1 ms within a region and 300 ms to the opposite one, plus up to 10% of jitter. Bandwidth is unlimited. A host that is
// down or beyond a split is silent, so senders learn of it only by timeouts.
type simNet struct {
	regions int
	loss    float64               // the share of packets between regions that is lost
	routes  map[string][]*simHost // a host by its address, or all hosts of a region by their load balancer's
	split   atomic.Bool           // nothing passes between the far hosts and the others
	sent    atomic.Int64          // bytes

	mu   sync.Mutex // guards rand
	rand *rand.Rand
}

func (n *simNet) chance() float64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.rand.Float64()
}

// route returns a running host behind the address, or nil.
func (n *simNet) route(addr string) *simHost {
	hosts := slices.DeleteFunc(slices.Clone(n.routes[addr]), func(h *simHost) bool { return !h.up.Load() })
	if len(hosts) == 0 {
		return nil
	}
	return hosts[int(n.chance()*float64(len(hosts)))]
}

// simHost is one node's transport on a simNet.
type simHost struct {
	net     *simNet
	address netip.AddrPort
	place   int // its region's position on the ring
	up, far atomic.Bool
	packets chan *memberlist.Packet
	streams chan net.Conn
}

func (h *simHost) reaches(to *simHost) bool {
	return to != nil && h.up.Load() && to.up.Load() && (!h.net.split.Load() || h.far.Load() == to.far.Load())
}

// delay returns the time for one way.
func (h *simHost) delay(to *simHost) time.Duration {
	arc := math.Abs(float64(h.place-to.place)) / float64(h.net.regions)
	millis := max(300*min(arc, 1-arc), 0.5) * (1 + h.net.chance()/10)
	return time.Duration(millis * float64(time.Millisecond))
}

// loses reports whether any of so many packets is lost.
func (h *simHost) loses(to *simHost, packets int) bool {
	return h.place != to.place && h.net.chance() >= math.Pow(1-h.net.loss, float64(packets))
}

func (h *simHost) PacketCh() <-chan *memberlist.Packet { return h.packets }
func (h *simHost) StreamCh() <-chan net.Conn           { return h.streams }
func (h *simHost) Shutdown() error                     { return nil }

func (h *simHost) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return h.address.Addr().AsSlice(), int(h.address.Port()), nil
}

func (h *simHost) WriteToAddress(b []byte, a memberlist.Address) (time.Time, error) {
	return h.WriteTo(b, a.Addr)
}

func (h *simHost) WriteTo(b []byte, addr string) (time.Time, error) {
	h.net.sent.Add(int64(len(b) + udpHeaders))
	if to := h.net.route(addr); h.reaches(to) && !h.loses(to, 1) {
		delay := h.delay(to)
		p := &memberlist.Packet{Buf: bytes.Clone(b), From: net.UDPAddrFromAddrPort(h.address), Timestamp: time.Now().Add(delay)}
		time.AfterFunc(delay, func() { offer(to.packets, p) })
	}
	return time.Now(), nil
}

// offer drops what does not fit, as a socket's buffer does.
func offer[T any](to chan<- T, v T) {
	select {
	case to <- v:
	default:
	}
}

func (h *simHost) DialAddressTimeout(a memberlist.Address, timeout time.Duration) (net.Conn, error) {
	return h.DialTimeout(a.Addr, timeout)
}

// DialTimeout takes a round trip, and repeats a lost handshake after 1, 2, 4... seconds.
func (h *simHost) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	deadline := time.Now().Add(timeout)
	for backoff := time.Second; time.Now().Before(deadline); backoff *= 2 {
		h.net.sent.Add(tcpHeaders)
		if to := h.net.route(addr); h.reaches(to) && !h.loses(to, 2) {
			if rtt := 2 * h.delay(to); rtt < time.Until(deadline) {
				time.Sleep(rtt)
				there, back := make(chan simWrite, 16), make(chan simWrite, 16)
				offer[net.Conn](to.streams, &simConn{from: to, to: h, in: there, out: back})
				return &simConn{from: h, to: to, in: back, out: there}, nil
			}
		}
		time.Sleep(min(backoff, time.Until(deadline)))
	}
	return nil, &net.OpError{Op: "dial", Net: "tcp", Err: context.DeadlineExceeded}
}

// simConn is one end of a TCP connection. memberlist uses each from one goroutine, and always with a deadline.
type simConn struct {
	net.Conn // nil: memberlist calls only the methods below
	from, to *simHost
	in, out  chan simWrite
	unread   []byte
	deadline time.Time
}

// simWrite is data on its way. Without data it ends the stream.
type simWrite struct {
	data    []byte
	arrives time.Time
}

func (c *simConn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.to.address) }

func (c *simConn) SetDeadline(t time.Time) error {
	c.deadline = t
	return nil
}

func (c *simConn) Close() error {
	_, err := c.Write(nil)
	return err
}

func (c *simConn) Write(b []byte) (int, error) {
	segments := len(b)/tcpSegment + 1
	c.from.net.sent.Add(int64(len(b) + segments*tcpHeaders))
	delay := c.from.delay(c.to)
	if c.from.loses(c.to, segments) {
		delay += 2*delay + 200*time.Millisecond // a retransmission timeout
	}
	if c.from.reaches(c.to) {
		c.out <- simWrite{bytes.Clone(b), time.Now().Add(delay)}
	}
	return len(b), nil
}

func (c *simConn) Read(b []byte) (int, error) {
	if len(c.unread) == 0 {
		select {
		case w := <-c.in:
			time.Sleep(min(time.Until(w.arrives), time.Until(c.deadline)))
			c.unread = w.data
		case <-time.After(time.Until(c.deadline)):
		}
	}
	if !time.Now().Before(c.deadline) {
		return 0, os.ErrDeadlineExceeded
	}
	if len(c.unread) == 0 {
		return 0, io.EOF
	}
	n := copy(b, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}
