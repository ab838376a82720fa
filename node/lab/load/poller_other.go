//go:build !linux

package load

import (
	"errors"
	"net/netip"
	"syscall"
	"time"
)

// poller does not exist here. Each connection has a goroutine instead.
type poller struct{}

func newPoller() (*poller, error) { return nil, nil }

func (*poller) dial(*conn, netip.AddrPort) error { return errors.ErrUnsupported }

func (*poller) wait(time.Duration) {}

func (*poller) close() {}

// fromAnyLoopback does nothing. Other systems have only one address on the loopback interface.
func fromAnyLoopback(string, string, syscall.RawConn) error { return nil }
