package listener

import (
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// direct is a connection that reads and writes without telling Go's scheduler. That is safe, because the socket never
// blocks. Otherwise a busy runtime hands the processor to another thread during many of these calls.
type direct struct {
	*net.TCPConn
	in, out transfer
}

// transfer is one direction of a connection. Its functions are made once, so that a call allocates nothing.
type transfer struct {
	name string
	poll func(try func(fd uintptr) bool) error // calls try whenever the socket is ready, until it returns true
	try  func(fd uintptr) bool

	mu    sync.Mutex // guards the fields below, and is held for a whole call
	bytes []byte
	done  int
	errno syscall.Errno
}

func newDirect(conn net.Conn) net.Conn {
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return conn
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return conn
	}
	d := &direct{TCPConn: tcp, in: transfer{name: "read", poll: raw.Read}, out: transfer{name: "write", poll: raw.Write}}
	d.in.try, d.out.try = d.in.read, d.out.write
	return d
}

// Read implements net.Conn.
func (d *direct) Read(p []byte) (int, error) { return d.in.run(p) }

// Write implements net.Conn.
func (d *direct) Write(p []byte) (int, error) { return d.out.run(p) }

func (t *transfer) run(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.bytes, t.done = p, 0
	err := t.poll(t.try)
	t.bytes = nil
	switch {
	case err != nil:
		return t.done, err
	case t.errno != 0:
		return t.done, &net.OpError{Op: t.name, Net: "tcp", Err: os.NewSyscallError(t.name, t.errno)}
	case t.done == 0:
		return 0, io.EOF
	default:
		return t.done, nil
	}
}

func (t *transfer) read(fd uintptr) bool {
	t.call(unix.SYS_READ, fd)
	return t.errno != unix.EAGAIN
}

func (t *transfer) write(fd uintptr) bool {
	for t.errno = 0; t.errno == 0 && t.done < len(t.bytes); {
		t.call(unix.SYS_WRITE, fd)
	}
	return t.errno != unix.EAGAIN
}

func (t *transfer) call(trap, fd uintptr) {
	rest := t.bytes[t.done:]
	n, _, errno := unix.RawSyscall(trap, fd, uintptr(unsafe.Pointer(&rest[0])), uintptr(len(rest))) //nolint:gosec // used during the call only
	if t.errno = errno; errno == 0 {
		t.done += int(n)
	}
}
