//go:build !linux

package listener

import (
	"math"
	"net"
)

// socket knows nothing here.
type socket struct{}

func socketOf(net.Conn) *socket { return nil }

func (*socket) left() bool { return false }

func resetWaiting(net.Listener, uint64) uint64 { return 0 }

func openFiles() int { return math.MaxInt32 }

func reserveFiles(net.Listener, int) {}

func (*socket) tookAll() bool { return true }

func newDirect(conn net.Conn) net.Conn { return conn }
