package testkit

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
)

// publicAddress is what the name of a receiver seems to resolve to. Nothing ever connects to it.
const publicAddress = "93.184.215.14"

// ReceiveWebhooks serves handler on loopback until the test ends, and returns a URL such as https://hooks-1.example.com,
// under which the nodes deliver webhooks to it as to a public server. It needs a deployment from Start.
func (d *Deployment) ReceiveWebhooks(tb testing.TB, handler http.Handler) string {
	tb.Helper()
	return d.ReceiveWebhooksAt(tb, publicAddress, handler)
}

// ReceiveWebhooksAt is ReceiveWebhooks for a name that seems to resolve to ip. The nodes apply their rule on private
// addresses to ip, but connect only to the server on loopback.
func (d *Deployment) ReceiveWebhooksAt(tb testing.TB, ip string, handler http.Handler) string {
	tb.Helper()
	if d.receivers == nil {
		tb.Fatal("only the nodes of testkit.Start can deliver webhooks through a fake dialer")
	}
	server := httptest.NewTLSServer(handler)
	host := fmt.Sprintf("hooks-%d.example.com", d.receivers.count.Add(1)) // httptest's certificate covers *.example.com
	d.receivers.byHost.Store(host, receiver{ip: ip, server: server})
	tb.Cleanup(func() {
		d.receivers.byHost.Delete(host)
		server.Close()
	})
	return "https://" + host
}

// receivers is all of the network that the kit's nodes can reach with a webhook over HTTPS.
type receivers struct {
	count  atomic.Int64
	byHost sync.Map // of receiver
}

type receiver struct {
	ip     string
	server *httptest.Server
}

// dial is a webhooks.FakeDialer. Like net.Dialer, it asks Control about the resolved address before it connects.
func (r *receivers) dial(ctx context.Context, replaced *net.Dialer, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	found, _ := r.byHost.Load(host)
	to, ok := found.(receiver)
	if !ok {
		return nil, &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
	}
	if replaced.Control != nil {
		if err := replaced.Control("tcp", net.JoinHostPort(to.ip, port), nil); err != nil {
			return nil, err
		}
	}
	roots := x509.NewCertPool()
	roots.AddCert(to.server.Certificate())
	dialer := tls.Dialer{Config: &tls.Config{ServerName: host, RootCAs: roots, MinVersion: tls.VersionTLS12}}
	return dialer.DialContext(ctx, "tcp", to.server.Listener.Addr().String())
}
