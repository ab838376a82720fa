package listener

import (
	"crypto/tls"
	"math"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// socket asks the kernel about a connection. A nil socket knows nothing.
type socket struct{ raw syscall.RawConn }

func socketOf(conn net.Conn) *socket {
	if secured, ok := conn.(*tls.Conn); ok {
		conn = secured.NetConn()
	}
	s, ok := conn.(syscall.Conn)
	if !ok {
		return nil
	}
	raw, err := s.SyscallConn()
	if err != nil {
		return nil
	}
	return &socket{raw}
}

// tcpEstablished is TCP_ESTABLISHED of the kernel: both sides may send. In any other state the caller has closed the
// connection, as a person who gives up does, or the network has.
const tcpEstablished = 1

// left reports whether the caller has left.
func (s *socket) left() (left bool) {
	if s == nil {
		return false
	}
	_ = s.raw.Control(func(fd uintptr) { // it fails for a connection that is closed already
		state, err := unix.GetsockoptByte(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO) // the first field of tcp_info
		left = err == nil && state != tcpEstablished
	})
	return left
}

// tcpCloseWait is TCP_CLOSE_WAIT of the kernel: the caller has closed the connection without a reset. With TLS the
// caller says goodbye before, while the connection is established.
const tcpCloseWait = 8

// tookAll reports whether a caller that has closed its connection got all that was written. A caller that had closed it
// before acknowledges nothing, and resets it.
func (s *socket) tookAll() (took bool) {
	if s == nil {
		return true
	}
	_ = s.raw.Control(func(fd uintptr) { // it fails for a connection that is closed already
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		took = err == nil && (info.State == tcpCloseWait || info.State == tcpEstablished) && info.Unacked == 0
	})
	return took
}

// resetWaiting resets connections that wait to be accepted, and returns their number. Go would first register each with
// its poller. No call here can block, so none tells the scheduler.
func resetWaiting(l net.Listener, most uint64) (n uint64) {
	control(l, func(listener uintptr) {
		for ; n < most; n++ {
			fd, _, errno := unix.RawSyscall6(unix.SYS_ACCEPT4, listener, 0, 0, unix.SOCK_CLOEXEC, 0, 0)
			if errno != 0 {
				return
			}
			_, _, _ = unix.RawSyscall(unix.SYS_CLOSE, fd, 0, 0) // the kernel answers unread bytes with a reset
		}
	})
	return n
}

// openFiles returns how many files this process may have open.
func openFiles() int {
	var limit unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32))
}

// reserveFiles lets the table of open files grow to its full size, at 8 bytes for each file. Linux otherwise doubles the
// table in the rush, and each time no connection is accepted for tens of milliseconds.
func reserveFiles(l net.Listener, files int) {
	files = min(files, openFiles()-1) // Linux refuses a higher number
	control(l, func(fd uintptr) {
		if high, err := unix.FcntlInt(fd, unix.F_DUPFD_CLOEXEC, files); err == nil {
			_ = unix.Close(high) // the table stays
		}
	})
}

// control calls a function with the file of a listener, unless the listener is closed.
func control(l net.Listener, do func(fd uintptr)) {
	if tcp, ok := l.(*net.TCPListener); ok {
		if raw, err := tcp.SyscallConn(); err == nil {
			_ = raw.Control(do)
		}
	}
}
