package listener

import (
	"errors"
	"io"
	"net"
	"testing"
	"time"
)

// TestSocketState sends a byte, looks at the connection, and closes it at the caller's end.
func TestSocketState(t *testing.T) {
	plain, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer plain.Close() //nolint:errcheck // nothing is served
	conn := mustDial(t, plain.Addr().String())
	served, err := plain.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer served.Close() //nolint:errcheck // nothing is sent
	if _, err := conn.Write([]byte("x")); err != nil {
		t.Fatal(err)
	}
	s := socketOf(served)
	if s.left() {
		t.Error("a caller that waits has left")
	}
	_ = conn.Close()
	for end := time.Now().Add(30 * time.Second); ; time.Sleep(time.Millisecond) { // the kernel hands the end over
		if s.left() {
			break
		}
		if time.Now().After(end) {
			t.Fatal("a caller that has closed its connection has not left")
		}
	}
	if socketOf(nil).left() {
		t.Error("a caller without a socket has left")
	}
}

// TestACallerThatLeftIsDroppedAtOnce connects and leaves before the server accepts.
func TestACallerThatLeftIsDroppedAtOnce(t *testing.T) {
	plain, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer plain.Close() //nolint:errcheck // the test ends
	gone := mustDial(t, plain.Addr().String())
	if _, err := gone.Write([]byte("GET / HTTP/1.1\r\nHost: x\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	_ = gone.Close()
	stays := mustDial(t, plain.Addr().String())
	accepted, err := bounded{Listener: plain, connections: newConnections(0, nil)}.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close() //nolint:errcheck // nothing is sent
	if got, want := accepted.RemoteAddr().String(), stays.LocalAddr().String(); got != want {
		t.Errorf("the server got the connection of %s, want that of %s, whose caller waits", got, want)
	}
}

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
