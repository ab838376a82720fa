//go:build !linux

package listener

import (
	"math"
	"net"
)

// socket is a stub, because only the Linux build asks the kernel about connections.
type socket struct{}

func socketOf(net.Conn) *socket { return nil }

func (*socket) left() bool { return false }

func openFiles() int { return math.MaxInt32 }

func (*socket) written() uint64 { return math.MaxUint64 }

func resetWaiting(net.Listener, func() bool) {}
