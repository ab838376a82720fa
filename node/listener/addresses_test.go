package listener

import (
	"net"
	"net/netip"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestABusyAddressIsLimitedOnlyDuringAnOverload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a addresses
		// served sends handshakes of one address at the same moment, and counts those that get their turn.
		served := func(source string, handshakes int) int64 {
			var all sync.WaitGroup
			var n atomic.Int64
			for range handshakes {
				all.Go(func() {
					if a.await(netip.MustParseAddr(source), func() bool { time.Sleep(time.Millisecond); return true }) {
						n.Add(1)
					}
				})
				synctest.Wait()
			}
			all.Wait()
			return n.Load()
		}
		if n := served("192.0.2.1", 500); n != 500 {
			t.Errorf("on a normal morning, %d of an office's 500 phones are served", n)
		}
		refuseOne := func() { a.await(netip.MustParseAddr("192.0.2.9"), func() bool { return false }) }
		refuseOne()
		if n := served("192.0.2.1", 500); n != 500 {
			t.Errorf("in an overload behind a balancer, the limit has left only %d of its 500 handshakes to the gate", n)
		}
		for i := range manyAddresses {
			served("198.51.100."+strconv.Itoa(i), 1)
		}
		refuseOne()
		if flood, other := served("192.0.2.1", 500), served("192.0.2.2", 1); flood != mostWaiting || other != 1 {
			t.Errorf("in an overload, %d handshakes of the flood and %d of another address are served, want %d and 1", flood, other, mostWaiting)
		}
		time.Sleep(strictFor)
		if n := served("192.0.2.1", 500); n != 500 || len(a.waiting) > 0 {
			t.Errorf("after the overload, %d of 500 are served, and %d addresses are remembered", n, len(a.waiting))
		}
	})
}

type connFrom struct {
	net.Conn
	address string
}

func (c connFrom) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(c.address))
}

func TestAddressesOfOneDeviceCountAsOne(t *testing.T) {
	for pair, same := range map[[2]string]bool{
		{"192.0.2.1:1", "[::ffff:192.0.2.1]:2"}:          true,
		{"[::ffff:192.0.2.1]:1", "[::ffff:192.0.2.2]:1"}: false,
		{"[2001:db8::1]:1", "[2001:db8::ffff:2]:1"}:      true,
		{"[2001:db8::1]:1", "[2001:db8:0:1::1]:1"}:       false,
	} {
		if (sourceOf(connFrom{address: pair[0]}) == sourceOf(connFrom{address: pair[1]})) != same {
			t.Errorf("%v count as one: %t, want %t", pair, !same, same)
		}
	}
}
