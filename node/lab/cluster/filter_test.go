//go:build linux

package cluster

import (
	"errors"
	"net"
	"strconv"
	"testing"
	"time"
)

// echoIn answers TCP and UDP on a server's port in a region's network, and returns the address.
func echoIn(t *testing.T, n *network, region int) string {
	t.Helper()
	addr := net.JoinHostPort(n.host(region), strconv.Itoa(lowestPort))
	var streams net.Listener
	var packets net.PacketConn
	if _, err := onThread(func() (struct{}, error) {
		return struct{}{}, n.enter(region, func() error {
			var tcp, udp error
			streams, tcp = net.Listen("tcp4", addr)
			packets, udp = net.ListenPacket("udp4", addr)
			return errors.Join(tcp, udp)
		})
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = streams.Close(), packets.Close() })
	go func() {
		for c, err := streams.Accept(); err == nil; c, err = streams.Accept() {
			_, _ = c.Write([]byte{1})
			_, _ = c.Read(make([]byte, 1)) // closing with unread data would reset the connection
			_ = c.Close()
		}
	}()
	go func() {
		b := make([]byte, 1)
		for _, from, err := packets.ReadFrom(b); err == nil; _, from, err = packets.ReadFrom(b) {
			_, _ = packets.WriteTo(b, from)
		}
	}()
	return addr
}

// sendByte sends a byte from a region and waits for one in return.
func sendByte(n *network, from int, protocol, addr string, patience time.Duration) error {
	_, err := onThread(func() (struct{}, error) {
		return struct{}{}, n.enter(from, func() error {
			c, err := net.DialTimeout(protocol, addr, patience)
			if err != nil {
				return err
			}
			defer c.Close() //nolint:errcheck // the answer has been read
			_ = c.SetDeadline(time.Now().Add(patience))
			if _, err = c.Write([]byte{1}); err == nil {
				_, err = c.Read(make([]byte, 1))
			}
			return err
		})
	})
	return err
}

func TestFiltersDropOnlyWhatTheyName(t *testing.T) { inOwnNetwork(t, filtersDropOnlyWhatTheyName) }

func filtersDropOnlyWhatTheyName(t *testing.T) {
	if err := errors.Join(CheckNetworks(), CheckFilters()); err != nil {
		t.Skip("no firewall for a region here:", err)
	}
	n, err := newNetwork(2, Config{}.between)
	if err != nil {
		t.Fatal(err)
	}
	defer n.close() //nolint:errcheck // TestNetworksDelayAndPart checks it
	addrs := map[int]string{1: echoIn(t, n, 1), 2: echoIn(t, n, 2)}
	type call struct {
		protocol string
		from, to int
	}
	check := func(when string, blocked map[call]bool) {
		for _, protocol := range []string{"tcp4", "udp4"} {
			for _, c := range []call{{protocol, 1, 2}, {protocol, 2, 1}, {protocol, 1, 1}} {
				patience := 10 * time.Second
				if blocked[c] {
					patience = 200 * time.Millisecond
				}
				err := sendByte(n, c.from, protocol, addrs[c.to], patience)
				failure, failed := errors.AsType[net.Error](err)
				if (err != nil) != blocked[c] || (failed && !failure.Timeout()) {
					t.Errorf("%s, %+v: error %v, want a timeout: %t", when, c, err, blocked[c])
				}
			}
		}
	}
	for name, c := range map[string]struct {
		filter  Filter
		blocked map[call]bool
	}{
		"BlockUDP":     {BlockUDP, map[call]bool{{"udp4", 1, 2}: true, {"udp4", 2, 1}: true}},
		"BlockInbound": {BlockInbound, map[call]bool{{"tcp4", 2, 1}: true, {"udp4", 2, 1}: true}},
	} {
		if err := n.addFilter(t.Context(), 1, 2, c.filter); err != nil {
			t.Fatal(err)
		}
		check("with "+name, c.blocked)
		if dropped, err := n.removeFilter(t.Context(), 1); err != nil || dropped < len(c.blocked) {
			t.Errorf("%s has dropped %d packets, want at least %d: %v", name, dropped, len(c.blocked), err)
		}
		check("after "+name, nil)
	}
}
