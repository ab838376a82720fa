package cluster

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Proxy carries connections between the nodes and a region's database, and can make them slow. It changes no byte.
type Proxy struct {
	addr   string
	target string
	delay  atomic.Int64 // nanoseconds, in each direction
	// roundTrip returns the distance between a caller and the target, which adds to the delay.
	roundTrip func(caller net.Conn) time.Duration

	listener net.Listener
	ctx      context.Context //nolint:containedctx // the lifetime of the proxy
	cancel   context.CancelFunc
	running  sync.WaitGroup
}

// newProxy listens on host. close must be called.
func newProxy(host, target string) (*Proxy, error) {
	return listenProxy(net.JoinHostPort(host, "0"), target, always(0))
}

func listenProxy(addr, target string, roundTrip func(net.Conn) time.Duration) (*Proxy, error) {
	listener, err := net.Listen("tcp4", addr)
	if err != nil {
		return nil, fmt.Errorf("proxy: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	p := &Proxy{addr: listener.Addr().String(), target: target, roundTrip: roundTrip, listener: listener, ctx: ctx, cancel: cancel}
	p.running.Go(p.accept)
	return p, nil
}

// Delay holds back all bytes for d in each direction, so an answer comes 2d later. 0 ends the delay.
func (p *Proxy) Delay(d time.Duration) { p.delay.Store(int64(d)) }

func (p *Proxy) accept() {
	for {
		from, err := p.listener.Accept()
		if err != nil {
			return // closed
		}
		p.running.Go(func() { p.join(from.(*net.TCPConn)) }) //nolint:forcetypeassert // the listener is TCP
	}
}

// join carries one connection until both ends have closed it, one has reset it, or the proxy closes.
//
// The kernel completes the caller's TCP handshake at once, so its round trip is spent before the first byte instead. For
// the same reason a dead target cannot refuse the connection: the caller gets a reset when the refusal would have come.
func (p *Proxy) join(from *net.TCPConn) {
	accepted := time.Now()
	roundTrip := p.roundTrip(from)
	routine.Sleep(p.ctx, roundTrip-time.Since(accepted))
	conn, err := (&net.Dialer{}).DialContext(p.ctx, "tcp4", p.target)
	to, ok := conn.(*net.TCPConn)
	if err != nil || !ok {
		reset(from)
		return
	}
	defer func() {
		_ = from.Close()
		_ = to.Close()
	}() // all bytes are carried or lost
	ctx, abort := context.WithCancel(p.ctx)
	defer abort()
	defer context.AfterFunc(ctx, func() { reset(from, to) })()
	delay := func() time.Duration { return roundTrip/2 + time.Duration(p.delay.Load()) }
	var both sync.WaitGroup
	for _, way := range [][2]*net.TCPConn{{from, to}, {to, from}} {
		held := make(chan chunk, 256) // chunks of at most 32 KiB: room for several large batches
		both.Go(func() { takeIn(ctx, way[0], held, delay) })
		both.Go(func() {
			if !passOn(ctx, held, way[1], delay) {
				reset(from, to)
				abort()
			}
		})
	}
	both.Wait()
}

// reset closes connections with RST instead of FIN.
func reset(conns ...*net.TCPConn) {
	for _, c := range conns {
		// both fail only if it is closed already
		_ = c.SetLinger(0)
		_ = c.Close()
	}
}

// chunk is some bytes and the time at which they may continue.
type chunk struct {
	due  time.Time
	data []byte
	end  error // why no more bytes follow
}

// takeIn reads a connection to its end. The delays of several chunks overlap, as on a long line.
func takeIn(ctx context.Context, from net.Conn, held chan<- chunk, delay func() time.Duration) {
	defer close(held)
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		select {
		case held <- chunk{time.Now().Add(delay()), bytes.Clone(buffer[:n]), err}:
		case <-ctx.Done():
			return
		}
		if err != nil {
			return
		}
	}
}

// passOn writes each chunk when it is due, and reports whether the sender closed its side in good order.
func passOn(ctx context.Context, held <-chan chunk, to *net.TCPConn, delay func() time.Duration) bool {
	for c := range held {
		if !routine.Sleep(ctx, time.Until(c.due)) {
			return false
		}
		if _, err := to.Write(c.data); err != nil {
			routine.Sleep(ctx, delay()) // the reset travels back behind the receiver's last bytes
			return false
		}
		if errors.Is(c.end, io.EOF) {
			_ = to.CloseWrite() // the other direction notices a receiver that is gone
			return true
		}
	}
	return false
}

func (p *Proxy) close() error {
	p.cancel()
	err := p.listener.Close()
	p.running.Wait()
	return err
}

// startProxies puts a proxy in front of each region's database.
func (c *Cluster) startProxies() error {
	if c.Database == nil {
		return errors.New("cluster: Proxies: the cluster must start the database itself")
	}
	c.proxies = make(map[string]*Proxy)
	for i, region := range c.cfg.Regions {
		hosts := c.Database.all()
		target := hosts[min(i, len(hosts)-1)].addr // PostgreSQL has one for all
		p, err := newProxy(c.ws.host(i+1), target)
		if err != nil {
			return err
		}
		c.proxies[region] = p
	}
	return nil
}

// Proxy returns the proxy in front of a region's database. It is nil without Config.Proxies.
func (c *Cluster) Proxy(region string) *Proxy { return c.proxies[region] }

// nodeDatabaseURL is the connection URL of a region's nodes, with their role and through the proxies. On PostgreSQL it
// has the region's own proxy alone, because all proxies lead to the same server.
func (c *Cluster) nodeDatabaseURL(region string) (string, error) {
	if c.Database == nil {
		return cmp.Or(c.cfg.NodeDatabaseURLs[region], c.cfg.DatabaseURL), nil
	}
	var addrs []string
	for _, h := range c.Database.near(region) {
		addr := h.addr
		if p := c.proxies[cmp.Or(h.region, region)]; p != nil { // a region that was added later has none
			addr = p.addr
		}
		addr, err := c.linkDatabase(region, h, addr)
		if err != nil {
			return "", err
		}
		addrs = append(addrs, addr)
	}
	return c.Database.url(nodeUser, c.Database.Name, addrs), nil
}

func (c *Cluster) closeProxies() error {
	var errs []error
	for _, p := range c.proxies {
		errs = append(errs, p.close())
	}
	c.proxies = nil
	return errors.Join(errs...)
}
