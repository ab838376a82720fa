package listener

import (
	"crypto/tls"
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

// TestACrowdsIdleConnectionsCloseEarly has a server without an idle timeout.
func TestACrowdsIdleConnectionsCloseEarly(t *testing.T) {
	p := mustServePhones(t, 100, lastCall)
	p.connections.mu.Lock()
	p.connections.crowd, p.connections.crowdedIdle = 0, 2*time.Second
	p.connections.mu.Unlock()
	balancer := tls.Client(mustDial(t, p.Addr()), p.tls)
	finish := p.hold(p.phone())
	if !ask(balancer) {
		t.Fatal("no answer over HTTP/1.1")
	}
	if err := p.phone()("/large"); err != nil { // on a slow link it would still be arriving
		t.Fatal(err)
	}
	if err := p.phone()("/"); err != nil {
		t.Fatal(err)
	}
	awaitOpen(t, p.connections, 3)
	p.connections.mu.Lock()
	for _, m := range p.connections.http2 {
		if m.expires {
			t.Error("a connection with a request in flight or a large response is about to close")
		}
	}
	p.connections.mu.Unlock()
	if err := finish(); err != nil {
		t.Errorf("the request in flight: %v", err)
	}
	if !ask(balancer) {
		t.Error("the idle HTTP/1.1 connection was closed")
	}
}

func TestTheBacklogIsDroppedUntilThereIsRoom(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	const refusals = 3
	var dialed []net.Conn
	for range refusals + 3 {
		dialed = append(dialed, mustDial(t, l.Addr().String()))
	}
	asked := 0
	c := newConnections(0, func(string) bool { asked++; return asked > refusals })
	conn, err := bounded{Listener: l, connections: c}.Accept()
	if err != nil {
		t.Fatal(err)
	}
	_ = conn.Close()
	if open, shed := c.count(); open != 1 || shed != refusals {
		t.Errorf("%d connections are open and %d shed, want 1 and %d", open, shed, refusals)
	}
	if want := dialed[refusals].LocalAddr(); conn.RemoteAddr().String() != want.String() {
		t.Errorf("accepted the connection from %s, want the first one that was not refused, from %s", conn.RemoteAddr(), want)
	}
}

func TestAConnectionThatArrivesAfterTheOverloadIsNotDroppedWithTheBacklog(t *testing.T) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	_ = l.SetDeadline(time.Now().Add(30 * time.Second)) // a test that hangs must end
	mustDial(t, l.Addr().String())
	var late net.Conn
	c := newConnections(0, func(string) bool {
		if late != nil {
			return true
		}
		late = mustDial(t, l.Addr().String())
		return false
	})
	conn, err := bounded{Listener: l, connections: c}.Accept()
	if err != nil {
		t.Fatalf("admission refused only the first connection, but the second was not accepted: %v", err)
	}
	_ = conn.Close()
	if conn.RemoteAddr().String() != late.LocalAddr().String() {
		t.Errorf("accepted the connection from %s, want the one from %s", conn.RemoteAddr(), late.LocalAddr())
	}
}
