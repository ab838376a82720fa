package listener

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
)

// listen wraps plain in a listener that applies the connection limits, and returns it with the function that serves it. If
// the server speaks TLS, its TLSConfig must hold the certificate.
func (c *connections) listen(plain net.Listener, server *http.Server) (l net.Listener, serve func(net.Listener) error) {
	inner := bounded{Listener: plain, connections: c}
	if server.TLSConfig == nil {
		return inner, server.Serve
	}
	return inner, func(l net.Listener) error { return server.ServeTLS(l, "", "") }
}

// bounded is a listener that resets new connections when admission control refuses them or the connection limit is
// reached. It also drops connections whose client has already disconnected. After a stall the backlog holds thousands of
// those, and the server would otherwise read and handle a request from each.
type bounded struct {
	net.Listener
	connections *connections
}

func (l bounded) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if !l.connections.admits(sourceOf(conn)) {
			reset(conn)
			// The sources in the backlog are not known, so they are refused only as long as every source would be.
			resetWaiting(l.Listener, func() bool { return l.connections.admits("") })
			continue
		}
		if !socketOf(conn).left() && l.connections.takes() {
			return conn, nil
		}
		reset(conn)
	}
}

func reset(conn net.Conn) {
	if tcp, ok := conn.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // a reset leaves nothing behind in the kernel, and the client knows at once
	}
	_ = conn.Close()
}

var errShed = errors.New("the node is overloaded, or the client has left")

// paceHandshakes makes each handshake wait for its turn after the ClientHello, before any cryptography. A refused
// handshake gets a TCP reset instead of a TLS alert, because a browser would show an alert as a security error.
func (c *connections) paceHandshakes(config *tls.Config, turn func(source string) bool) *tls.Config {
	paced := config.Clone()
	paced.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if !turn(sourceOf(hello.Conn)) || socketOf(hello.Conn).left() {
			c.countShed()
			reset(hello.Conn)
			return nil, errShed
		}
		if config.GetConfigForClient != nil {
			return config.GetConfigForClient(hello)
		}
		return nil, nil
	}
	return paced
}

// arrivalKey is the key of a connection's socket in the context of its requests.
type arrivalKey struct{}

// withArrival is the public server's ConnContext.
func withArrival(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, arrivalKey{}, socketOf(conn))
}

// CallerLeft reports whether the caller of a request has closed its connection. A handler asks before it begins its work.
func CallerLeft(ctx context.Context) bool {
	from, _ := ctx.Value(arrivalKey{}).(*socket)
	return from.left()
}
