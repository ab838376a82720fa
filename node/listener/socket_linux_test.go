package listener

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/admission"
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

// TestACallerThatGaveUpWastesNoConnection refuses a request whose caller has closed the connection meanwhile.
func TestACallerThatGaveUpWastesNoConnection(t *testing.T) {
	h := mustOpenHouse(t, nil, nil)
	judged, left := make(chan struct{}), make(chan struct{})
	h.before.Store(new(func() { close(judged); <-left }))
	h.verdict.Store(int64(admission.Refused))
	conn := mustDial(t, h.addr)
	if _, err := io.WriteString(conn, getX); err != nil {
		t.Fatal(err)
	}
	<-judged
	_ = conn.Close()
	h.connections.mu.Lock()
	served := slices.Collect(maps.Keys(h.connections.places))[0].(*doorway)
	h.connections.mu.Unlock()
	for end := time.Now().Add(30 * time.Second); !served.socket.left() && time.Now().Before(end); { // the kernel hands the end over
		time.Sleep(time.Millisecond)
	}
	close(left)
	if awaitOpen(t, h.connections, 0); h.wasted.Load() != 0 {
		t.Errorf("%d wasted connections, want 0", h.wasted.Load())
	}
}

// TestADirectConnection moves more than the kernel's buffers hold, meets a deadline, and reads the end.
func TestADirectConnection(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close() //nolint:errcheck // nothing is served
	caller := mustDial(t, l.Addr().String())
	served, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	conn := newDirect(served).(*direct)
	defer conn.Close() //nolint:errcheck // all is read
	_ = conn.SetReadDeadline(time.Now().Add(time.Millisecond))
	if n, err := conn.Read(make([]byte, 1)); n != 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatalf("a read without data gives %d bytes, %v; want the deadline's error", n, err)
	}
	_ = conn.SetDeadline(time.Now().Add(time.Minute))
	sent := make([]byte, 12<<20)
	_, _ = rand.Read(sent) // never fails
	var work sync.WaitGroup
	defer work.Wait()
	work.Go(func() { _, _ = io.Copy(caller, caller); _ = caller.Close() }) // the comparison below finds a failure
	work.Go(func() {
		if n, err := conn.Write(sent); n != len(sent) || errors.Join(err, conn.CloseWrite()) != nil {
			t.Errorf("wrote %d of %d bytes, %v", n, len(sent), err)
		}
	})
	if got, err := io.ReadAll(conn); err != nil || !bytes.Equal(got, sent) {
		t.Errorf("read %d bytes, %v; want the %d that were sent", len(got), err, len(sent))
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

// TestTheTableOfFilesGrowsAtTheStart allows more connections than the process may have files.
func TestTheTableOfFilesGrowsAtTheStart(t *testing.T) {
	size := func() (files int) {
		status, err := os.ReadFile("/proc/self/status")
		if err == nil {
			_, rest, _ := strings.Cut(string(status), "FDSize:")
			_, err = fmt.Sscan(rest, &files)
		}
		if err != nil {
			t.Fatal(err)
		}
		return files
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close() //nolint:errcheck // it has no connection
	before := size()
	var limit, restored syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil || limit.Cur < uint64(2*before) {
		t.Skipf("the table has %d files, and the process may have %d (%v)", before, limit.Cur, err)
	}
	limit.Cur, restored = uint64(2*before), limit
	if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		t.Fatal(err)
	}
	defer syscall.Setrlimit(syscall.RLIMIT_NOFILE, &restored) //nolint:errcheck // it was the limit before
	if reserveFiles(l, 4*before); size() <= before {
		t.Errorf("the table still has %d files", before)
	}
}
