package sqlrelay

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/url"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// Counter is a proxy that changes nothing, and counts its clients' statements and their waits for the server. It leaves
// out the round trips that depend on which connection a pool hands out: the start of a session, pings, and pgx's
// preparing of a statement outside a transaction.
//
// It reads only the first bytes of each message and reuses its buffers, so that a test in the same process can count the
// product's allocations.
type Counter struct {
	// URL leads to the database through the Counter. It has no TLS, because the Counter makes the TLS connection itself.
	URL               string
	Statements, Trips atomic.Int64

	server  *pgconn.Config
	stop    context.CancelFunc
	running sync.WaitGroup
	// upstreams has a *upstream for each open connection, as a key.
	upstreams sync.Map
}

// upstream is the server's side of a connection.
type upstream struct {
	net.Conn
	// borrowed says that the next reply is to a statement of RunInEach, and must not reach the client.
	borrowed atomic.Bool
	returned chan struct{}
	ended    <-chan struct{}
}

// StartCounter starts a Counter in front of the first host of a connection URL. ctx bounds the start only.
func StartCounter(ctx context.Context, databaseURL string) (*Counter, error) {
	server, err := pgconn.ParseConfig(databaseURL)
	if err != nil {
		return nil, err
	}
	// The Counter makes the handshake itself, and pgx's settings do not hold the client's certificate.
	certificate, key, _ := dbconn.CertificateFiles(databaseURL)
	pair, err := tls.LoadX509KeyPair(certificate, key)
	if err != nil {
		return nil, err
	}
	server.TLSConfig.Certificates = []tls.Certificate{pair}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	own := url.URL{
		Scheme: "postgres", User: url.User(server.User), Host: listener.Addr().String(), Path: "/" + server.Database,
		RawQuery: "sslmode=disable",
	}
	c := &Counter{URL: own.String(), server: server}
	ctx, c.stop = context.WithCancel(context.WithoutCancel(ctx))
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	c.running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			c.running.Go(func() { c.serve(ctx, client) })
		}
	})
	return c, nil
}

// Close ends all connections.
func (c *Counter) Close() {
	c.stop()
	c.running.Wait()
}

// serve carries one connection. It reports no errors, because the client sees any failure as a closed connection.
func (c *Counter) serve(ctx context.Context, client net.Conn) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	context.AfterFunc(ctx, func() { _ = client.Close() })
	plain, err := new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(c.server.Host, strconv.Itoa(int(c.server.Port))))
	if err != nil {
		return
	}
	context.AfterFunc(ctx, func() { _ = plain.Close() })

	// If any of these three steps fails, the handshake fails too.
	request, _ := new(pgproto3.SSLRequest).Encode(nil)
	_, _ = plain.Write(request)
	_, _ = plain.Read(make([]byte, 1))
	server := tls.Client(plain, c.server.TLSConfig)
	s := &upstream{Conn: server, returned: make(chan struct{}, 1), ended: ctx.Done()}
	c.upstreams.Store(s, nil)
	defer c.upstreams.Delete(s)
	c.running.Go(func() {
		defer end()
		s.passReplies(client)
	})
	c.passRequests(bufio.NewReader(client), bufio.NewWriter(server))
}

// RunInEach runs a statement on each open connection, and returns when all have replied. The clients must be idle. They do
// not see the statement, and it is not counted.
func (c *Counter) RunInEach(sql string) {
	query, _ := (&pgproto3.Query{String: sql}).Encode(nil) // it fails only for a gigabyte of text
	for key := range c.upstreams.Range {
		s := key.(*upstream)
		s.borrowed.Store(true)
		_, _ = s.Write(query) // a failure ends the connection
		select {
		case <-s.returned:
		case <-s.ended:
		}
	}
}

// endOfReply is the message with which a reply ends outside a transaction.
const endOfReply = "Z\x00\x00\x00\x05I"

func (s *upstream) passReplies(client io.Writer) {
	buffer := make([]byte, 32<<10)
	var withheld []byte
	for {
		n, err := s.Read(buffer)
		if err != nil {
			return
		}
		if !s.borrowed.Load() {
			_, _ = client.Write(buffer[:n]) // passRequests notices a client that has gone
			continue
		}
		withheld = append(withheld, buffer[:n]...)
		if bytes.HasSuffix(withheld, []byte(endOfReply)) {
			withheld = withheld[:0]
			s.borrowed.Store(false)
			s.returned <- struct{}{}
		}
	}
}

// The types of a client's messages in PostgreSQL's protocol.
const (
	parseMessage   = 'P'
	queryMessage   = 'Q'
	executeMessage = 'E'
	syncMessage    = 'S'
)

// passRequests counts each message before it passes it on, so the counts are complete when the client has its reply.
func (c *Counter) passRequests(client *bufio.Reader, server *bufio.Writer) {
	uncounted := true // the first round trip starts the session
	message, err := readMessage(client, nil, untyped)
	for err == nil {
		_, _ = server.Write(message) // Flush reports a failure
		if client.Buffered() == 0 && server.Flush() != nil {
			return
		}
		if message, err = readMessage(client, message, typed); err != nil {
			return
		}
		body := message[headerBytes:]
		switch message[0] {
		case parseMessage:
			uncounted = uncounted || bytes.HasPrefix(body, []byte("stmtcache_"))
		case queryMessage:
			if string(body) != "-- ping\x00" {
				c.Trips.Add(1)
				c.Statements.Add(1)
			}
		case executeMessage:
			c.Statements.Add(1)
		case syncMessage:
			if !uncounted {
				c.Trips.Add(1)
			}
			uncounted = false
		}
	}
}
