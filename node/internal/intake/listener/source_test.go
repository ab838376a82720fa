package listener

import (
	"net"
	"net/netip"
	"testing"
)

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
