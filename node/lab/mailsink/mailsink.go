// Package mailsink is an SMTP server on loopback that accepts every message, for programs that run nodes. It relays
// nothing. Tests of the SMTP client use node/lab/mailbox, which is a real server.
package mailsink

import (
	"net"
	"net/textproto"
	"sync"
)

// Sink accepts messages until Close.
type Sink struct {
	listener net.Listener
	receive  func(message []byte)
	serving  sync.WaitGroup
}

// Start starts a Sink. It calls receive for each message, possibly for several at once.
func Start(receive func(message []byte)) (*Sink, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	m := &Sink{listener: listener, receive: receive}
	m.serving.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			m.serving.Go(func() { m.serve(textproto.NewConn(conn)) })
		}
	})
	return m, nil
}

// Addr returns the value for --mail-server.
func (m *Sink) Addr() string { return m.listener.Addr().String() }

func (m *Sink) serve(c *textproto.Conn) {
	defer c.Close() //nolint:errcheck // the client has left
	for status := 220; c.PrintfLine("%d ok", status) == nil; {
		var command string
		var err error
		if status == 354 {
			var message []byte
			if message, err = c.ReadDotBytes(); err == nil {
				m.receive(message)
			}
		} else {
			command, err = c.ReadLine()
		}
		switch {
		case err != nil:
			return
		case command == "DATA":
			status = 354
		case command == "QUIT":
			status = 221
		default:
			status = 250
		}
	}
}

// Close waits for the clients to leave.
func (m *Sink) Close() {
	_ = m.listener.Close() // nothing is buffered
	m.serving.Wait()
}
