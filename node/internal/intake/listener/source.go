package listener

import (
	"net"
	"net/netip"
)

// sourceOf names a client by its address. All addresses of an IPv6 network count as one, because a device can use any of
// them. The name is the address in binary form, which is cheaper to make than its text.
func sourceOf(conn net.Conn) string {
	remote, _ := conn.RemoteAddr().(*net.TCPAddr)
	address := remote.AddrPort().Addr().Unmap()
	if address.Is6() {
		address = netip.PrefixFrom(address, 64).Masked().Addr()
	}
	return string(address.AsSlice())
}
