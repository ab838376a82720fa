package listener

import (
	"crypto/tls"
	"math"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// socket asks the kernel about a connection. The methods of a nil socket return their defaults.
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

// written returns how many bytes have been written to the connection, or the maximum if that is unknown.
func (s *socket) written() uint64 {
	n := uint64(math.MaxUint64)
	if s == nil {
		return n
	}
	_ = s.raw.Control(func(fd uintptr) { // it fails for a connection that is closed already
		if info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil && info.Bytes_sent > 0 {
			n = info.Bytes_sent + uint64(info.Notsent_bytes)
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

// resetAtOnce bounds resetWaiting, which holds up Close, to about a millisecond.
const resetAtOnce = 64

// resetWaiting drops the connections in the accept backlog after a refusal, until admits returns true again. It needs two
// system calls for each connection, far fewer than package net. They are raw calls, which bypass the Go scheduler, because
// neither can block. The backlog is counted first, so that each refusal hits a connection that was already waiting, and
// never one that arrives after the overload has ended.
func resetWaiting(l net.Listener, admits func() bool) {
	tcp, ok := l.(*net.TCPListener)
	if !ok {
		return
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return
	}
	_ = raw.Control(func(listener uintptr) { // it fails for a listener that is closed already
		info, err := unix.GetsockoptTCPInfo(int(listener), unix.IPPROTO_TCP, unix.TCP_INFO)
		if err != nil {
			return
		}
		waiting := info.Unacked // for a listening socket, the kernel reports the length of the backlog in this field
		for range min(waiting, resetAtOnce) {
			if admits() {
				return
			}
			fd, _, errno := unix.RawSyscall6(unix.SYS_ACCEPT4, listener, 0, 0, unix.SOCK_CLOEXEC, 0, 0)
			if errno != 0 {
				return
			}
			_, _, _ = unix.RawSyscall(unix.SYS_CLOSE, fd, 0, 0) // the kernel answers unread bytes with a reset
		}
	})
}
