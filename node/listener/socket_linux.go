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

// openFiles returns how many files this process may have open.
func openFiles() int {
	var limit unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32))
}
