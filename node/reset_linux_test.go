package node

import (
	"errors"
	"io"
	"net"
	"testing"
)

func TestWaitingConnectionsAreReset(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	if n := resetWaiting(l, 1); n != 0 {
		t.Fatalf("%d connections were reset while none waited", n)
	}
	conns := []net.Conn{mustDial(t, l.Addr().String()), mustDial(t, l.Addr().String())}
	for left := uint64(len(conns)); left > 0; { // a dial may return before the listener has its connection
		n := resetWaiting(l, 1)
		if left -= n; n > 1 {
			t.Fatalf("%d connections were reset, want 1 at most", n)
		}
	}
	for _, conn := range conns {
		if _, err := conn.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
			t.Errorf("a read gives %v, want the end of the connection", err)
		}
	}
}
