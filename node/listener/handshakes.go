package listener

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"time"
)

// handshakes is a listener whose connections have finished their TLS handshake. It gives HTTP/1 connections a doorway.
// net/http makes the handshake itself otherwise, and then reads requests from the TLS connection: there is no place for a
// door. HTTP/2 connections stay as they are, because net/http must know them by their type.
type handshakes struct {
	bounded
	config *tls.Config
	ready  chan accepted
	closed chan struct{}
	ended  sync.WaitGroup

	mu       sync.Mutex // guards the fields below
	underWay map[net.Conn]struct{}
	shut     bool
}

type accepted struct {
	conn net.Conn
	err  error
}

func newHandshakes(l bounded, config *tls.Config) *handshakes {
	h := &handshakes{
		bounded: l, config: config, ready: make(chan accepted), closed: make(chan struct{}), underWay: make(map[net.Conn]struct{}),
	}
	h.ended.Go(h.run)
	return h
}

// withHTTP returns the configuration with the protocols that net/http offers.
func withHTTP(config *tls.Config) *tls.Config {
	config = config.Clone()
	for _, protocol := range []string{"h2", "http/1.1"} {
		if !slices.Contains(config.NextProtos, protocol) {
			config.NextProtos = append(config.NextProtos, protocol)
		}
	}
	return config
}

func (h *handshakes) run() {
	for {
		conn, err := h.bounded.Accept()
		if err == nil {
			h.ended.Go(func() { h.handshake(conn) })
			continue
		}
		if !h.deliver(accepted{err: err}) || errors.Is(err, net.ErrClosed) {
			return
		}
	}
}

// deliver hands a connection or an error to the next Accept. It is false when the listener is closed.
func (h *handshakes) deliver(a accepted) bool {
	select {
	case h.ready <- a:
		return true
	case <-h.closed:
		return false
	}
}

func (h *handshakes) handshake(conn net.Conn) {
	if !h.begin(conn) || !h.deliverSecured(conn) {
		h.connections.lose()
		_ = conn.Close() // the client is told nothing more
	}
	h.forget(conn)
}

// forget keeps Close away from a connection. Behind its handshake the server ends it.
func (h *handshakes) forget(conn net.Conn) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.underWay, conn)
}

func (h *handshakes) begin(conn net.Conn) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.underWay[conn] = struct{}{}
	return !h.shut
}

func (h *handshakes) deliverSecured(conn net.Conn) bool {
	_ = conn.SetDeadline(time.Now().Add(HeaderTimeout)) // it fails for a connection that is closed already
	secured := tls.Server(conn, h.config)
	if err := secured.HandshakeContext(context.Background()); err != nil {
		if _, plain := errors.AsType[tls.RecordHeaderError](err); plain { // as net/http answers
			_, _ = io.WriteString(conn, "HTTP/1.0 400 Bad Request\r\n\r\nThis port speaks HTTPS.\n")
		}
		return false
	}
	h.forget(conn)
	_ = conn.SetDeadline(time.Time{})
	if secured.ConnectionState().NegotiatedProtocol == "h2" {
		return h.deliver(accepted{conn: secured})
	}
	return h.deliver(accepted{conn: newDoorway(secured, h.connections)})
}

// Accept implements net.Listener.
func (h *handshakes) Accept() (net.Conn, error) {
	select {
	case a := <-h.ready:
		return a.conn, a.err
	case <-h.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. It ends the handshakes that are under way: no request has come on their connections.
func (h *handshakes) Close() error {
	h.mu.Lock()
	first := !h.shut
	h.shut = true
	for conn := range h.underWay {
		_ = conn.SetDeadline(time.Unix(1, 0)) // it fails for a connection that is closed already
	}
	h.mu.Unlock()
	err := h.bounded.Close()
	if first {
		close(h.closed)
		h.ended.Wait()
	}
	return err
}
