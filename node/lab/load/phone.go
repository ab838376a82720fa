package load

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"time"
)

// BrowserHeader returns the headers that a phone's browser adds to a punch, which a balancer passes on.
func BrowserHeader(origin string) http.Header {
	return http.Header{
		"Origin":          {origin},
		"Accept":          {"*/*"},
		"Accept-Encoding": {"gzip, deflate, br, zstd"},
		"Accept-Language": {"en-GB,en;q=0.9"},
		"Sec-Fetch-Dest":  {"empty"},
		"Sec-Fetch-Mode":  {"cors"},
		"Sec-Fetch-Site":  {"same-site"},
		"User-Agent":      {"Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Mobile Safari/537.36"},
	}
}

// phones sends every punch from a phone of its own. A phone makes a full TLS handshake, because yesterday's session
// ticket is of no use at another node. It speaks HTTP/2, and leaves its connection open until the node or the run ends it.
type phones struct {
	*target
	url, origin string
	transport   *http.Transport
	flood       *http.Transport // for the company of --flood
}

func newPhones(t *target, endpoint, origin string) (*phones, error) {
	if t.tls == nil {
		return nil, fmt.Errorf("--client=%s needs https, but an endpoint is %s", t.fleet.cfg.Stress.Client, endpoint)
	}
	transport := &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: t.tls.RootCAs}, DialContext: t.dialer().DialContext, Protocols: new(http.Protocols),
	}
	transport.Protocols.SetHTTP2(true)
	flood := transport.Clone()
	if addresses := t.fleet.cfg.Stress.FloodFrom; addresses > 0 {
		flood.DialContext = func(ctx context.Context, network, addr string) (net.Conn, error) {
			from := &net.TCPAddr{IP: net.IPv4(127, 1, 0, byte(1+rand.IntN(addresses)))}
			return (&net.Dialer{KeepAlive: -1, LocalAddr: from}).DialContext(ctx, network, addr)
		}
	}
	return &phones{target: t, url: endpoint + "/v1/punches", origin: origin, transport: transport, flood: flood}, nil
}

// press sends an attempt and settles it. A refused phone presses again on the connection that it has.
func (p *phones) press(a *attempt) {
	f := p.fleet
	a.begun(f)
	ctx, cancel := context.WithDeadline(f.dials, a.due.Add(f.patience))
	defer cancel()
	o, err := p.punch(ctx, a.call)
	if err != nil {
		o = answer{err: err, local: isLocal(err), gaveUp: errors.Is(err, context.DeadlineExceeded)}
	}
	if a.over.CompareAndSwap(false, true) {
		f.finish(a, &o)
	}
}

func (p *phones) punch(ctx context.Context, c *call) (o answer, err error) {
	conn := c.phone.Swap(nil)
	if conn != nil && p.fleet.cfg.Stress.Reconnect {
		_ = conn.Close() // nothing is in flight
		conn = nil
	}
	if conn == nil || conn.Available() == 0 {
		if conn, err = p.open(ctx, c); err != nil {
			return o, err
		}
	}
	c.phone.Store(conn)
	header := BrowserHeader(p.origin)
	header.Set("Authorization", "Bearer "+p.fleet.cfg.Companies[c.arrival.company].Token)
	header.Set("Content-Type", "application/json")
	return p.exchange(ctx, conn, header, c.body)
}

// open connects, and sends the CORS preflight if the client has one.
func (p *phones) open(ctx context.Context, c *call) (*http.ClientConn, error) {
	transport := p.transport
	if p.fleet.cfg.Companies[c.arrival.company].ID == p.fleet.cfg.Stress.Flood {
		transport = p.flood
	}
	conn, err := transport.NewClientConn(ctx, "https", p.addr)
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		p.fleet.fail(fmt.Errorf("%s: %w; --ca-file names the CA", p.addr, err))
	}
	if err != nil {
		return nil, err
	}
	alive, end := context.WithCancel(p.fleet.dials)
	conn.SetStateHook(func(conn *http.ClientConn) {
		if conn.Err() != nil {
			end()
		}
	})
	p.fleet.running.Go(func() {
		defer end()
		<-alive.Done()
		_ = conn.Close() // the node may have closed it
	})
	if p.fleet.cfg.Stress.Client != Preflight {
		return conn, nil
	}
	header := BrowserHeader(p.origin)
	header.Set("Access-Control-Request-Method", http.MethodPost)
	header.Set("Access-Control-Request-Headers", "authorization,content-type")
	o, err := p.exchange(ctx, conn, header, nil)
	if err == nil && o.status != http.StatusNoContent {
		err = fmt.Errorf("the preflight got status %d; --origin must be one of the node's --public-origins, is %s", o.status, p.origin)
		p.fleet.fail(err)
	}
	return conn, err
}

// exchange posts the body, or sends a preflight if there is none.
func (p *phones) exchange(ctx context.Context, conn *http.ClientConn, header http.Header, body []byte) (o answer, err error) {
	method := http.MethodPost
	if body == nil {
		method = http.MethodOptions
	}
	req, err := http.NewRequestWithContext(ctx, method, p.url, bytes.NewReader(body))
	if err != nil {
		return o, err
	}
	req.Header = header
	res, err := conn.RoundTrip(req)
	if err != nil {
		return o, err
	}
	if seconds, err := strconv.ParseUint(res.Header.Get("Retry-After"), 10, 31); err == nil {
		o.retryAfter = time.Duration(seconds) * time.Second
	}
	o.status = res.StatusCode
	o.body, err = io.ReadAll(io.LimitReader(res.Body, maxBody))
	return o, errors.Join(err, res.Body.Close())
}

// BalancerHeader returns the header lines of a phone's punch as a balancer passes them on.
func BalancerHeader(origin string) []byte {
	header := BrowserHeader(origin)
	header.Set("X-Forwarded-For", "192.0.2.1")
	header.Set("X-Forwarded-Proto", "https")
	var lines bytes.Buffer
	_ = header.Write(&lines) // a Buffer never fails
	return lines.Bytes()
}
