package webhooks

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"syscall"
	"time"
)

// notPublic are ranges that net/netip does not call private, and that must not be reached from a node.
var notPublic = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"), netip.MustParsePrefix("100.64.0.0/10"), netip.MustParsePrefix("192.0.0.0/24"),
	netip.MustParsePrefix("192.0.2.0/24"), netip.MustParsePrefix("198.18.0.0/15"), netip.MustParsePrefix("198.51.100.0/24"),
	netip.MustParsePrefix("203.0.113.0/24"), netip.MustParsePrefix("240.0.0.0/4"), netip.MustParsePrefix("64:ff9b::/96"),
	netip.MustParsePrefix("64:ff9b:1::/48"), netip.MustParsePrefix("2001::/23"), netip.MustParsePrefix("2001:db8::/32"),
	netip.MustParsePrefix("2002::/16"), netip.MustParsePrefix("fec0::/10"), netip.MustParsePrefix("::/96"),
}

// Public reports whether a webhook may be delivered to the address.
func Public(a netip.Addr) bool {
	a = a.Unmap().WithZone("")                 // no prefix contains an address that has a zone
	if !a.IsGlobalUnicast() || a.IsPrivate() { // loopback, link-local and multicast addresses are not global unicast
		return false
	}
	for _, p := range notPublic {
		if p.Contains(a) {
			return false
		}
	}
	return true
}

// FakeDialer makes the TLS connections of a sender in a test. It gets the dialer that it replaces, whose Control function
// holds the rule on private addresses.
type FakeDialer func(ctx context.Context, replaced *net.Dialer, address string) (net.Conn, error)

// ErrPrivate says that a webhook's name resolves to an address that is not public.
var ErrPrivate = errors.New("the address is not public")

// NewClient returns the client for deliveries. Unless private is set, it refuses to connect to addresses that are not
// public, so that a webhook cannot reach into the node's network. It checks the address at the moment of dialling,
// because a name may resolve differently than it did a moment before. It uses no proxy and follows no redirect, because
// either would send the request on to another address. perHost is the usual number of requests
// to one host at once, and fake is nil outside tests.
func NewClient(private bool, timeout time.Duration, perHost int, fake FakeDialer) *http.Client {
	dialer := &net.Dialer{Timeout: timeout / 2}
	if !private {
		dialer.Control = func(_, address string, _ syscall.RawConn) error {
			to, err := netip.ParseAddrPort(address)
			if err == nil && !Public(to.Addr()) {
				err = fmt.Errorf("%w: %s", ErrPrivate, to.Addr())
			}
			return err
		}
	}
	transport := &http.Transport{
		DialContext: dialer.DialContext, TLSHandshakeTimeout: timeout / 2, ForceAttemptHTTP2: true,
		MaxIdleConnsPerHost: perHost, MaxConnsPerHost: 2 * perHost, IdleConnTimeout: time.Minute, MaxResponseHeaderBytes: 64 << 10,
	}
	if fake != nil {
		transport.DialTLSContext = func(ctx context.Context, _, address string) (net.Conn, error) { return fake(ctx, dialer, address) }
	}
	return &http.Client{
		Timeout: timeout, Transport: transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
