package node_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// pebble is a small ACME server of Let's Encrypt, as a process.
type pebble struct {
	directory string         // its URL
	trusted   *x509.CertPool // of its own listeners
	roots     string         // URL of the certificate that signs what it issues
}

// mustPebble starts the server. It asks the given name server, and checks hosts at the port of the given address.
func mustPebble(t *testing.T, dnsAddr, publicAddr string) pebble {
	t.Helper()
	binary, err := exec.LookPath("pebble")
	if err != nil {
		if binary, err = filepath.Abs("../.cache/bin/pebble"); err == nil {
			_, err = os.Stat(binary)
		}
	}
	if err != nil {
		t.Skip("pebble was not found: run make acme")
	}
	dir := certs.Dir(t.TempDir())
	if err := dir.Make(certs.Dev{Deployment: "ca", Regions: []string{"ca"}, Hosts: []string{"127.0.0.1"}, DatabaseHosts: []string{"127.0.0.1"}, Life: time.Hour}); err != nil {
		t.Fatal(err)
	}
	certificate, key := dir.Node("ca")
	port, err := netip.ParseAddrPort(publicAddr)
	if err != nil {
		t.Fatal(err)
	}
	api, management := freeAddr(t), freeAddr(t)
	settings, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": api, "managementListenAddress": management, "certificate": certificate, "privateKey": key,
		"tlsPort": port.Port(), "httpPort": 1, "keyAlgorithm": "ecdsa", "retryAfter": map[string]int{"authz": 1, "order": 1},
	}})
	if err == nil {
		err = os.WriteFile(filepath.Join(string(dir), "pebble.json"), settings, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(binary, "-config", filepath.Join(string(dir), "pebble.json"), "-dnsserver", dnsAddr)
	cmd.Env = append(os.Environ(), "PEBBLE_VA_NOSLEEP=1")
	log, err := os.Create(filepath.Join(string(dir), "pebble.log"))
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // it has no other end
		_ = cmd.Wait()
		if text, err := os.ReadFile(log.Name()); t.Failed() {
			t.Logf("the ACME server: %v\n%s", err, text)
		}
		_ = log.Close()
	})
	return pebble{directory: "https://" + api + "/dir", trusted: mustPool(t, dir.CAFile()), roots: "https://" + management + "/roots/0"}
}

// issuer returns the certificate that signs what the server issues.
func (p pebble) issuer(t *testing.T) *x509.CertPool {
	t.Helper()
	client := &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: p.trusted}}}
	pool := x509.NewCertPool()
	eventually(t, "the ACME server tells its root", func() bool {
		res, err := client.Get(p.roots)
		if err != nil {
			return false
		}
		defer res.Body.Close() //nolint:errcheck // only read
		text, err := io.ReadAll(res.Body)
		return err == nil && pool.AppendCertsFromPEM(text)
	})
	return pool
}

// mustNameServer answers each question for an address with that of this machine. Pebble asks over TCP.
func mustNameServer(t *testing.T) (addr string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &dns.Server{Listener: listener, Handler: dns.HandlerFunc(func(w dns.ResponseWriter, question *dns.Msg) {
		answer := new(dns.Msg).SetReply(question)
		if q := question.Question[0]; q.Qtype == dns.TypeA {
			answer.Answer = []dns.RR{&dns.A{Hdr: dns.RR_Header{Name: q.Name, Rrtype: q.Qtype, Class: q.Qclass}, A: net.IPv4(127, 0, 0, 1)}}
		}
		_ = w.WriteMsg(answer) // without an answer the check fails
	})}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = server.ActivateAndServe() // it ends with the socket
	}()
	t.Cleanup(func() { _ = listener.Close(); <-ended })
	return listener.Addr().String()
}

// TestANodeAloneObtainsItsCertificate runs a node as a small company does: no other nodes, no certificate files. A real
// ACME server checks the host over the node's public listener. The second start takes the certificate from the folder,
// while the ACME server is away.
func TestANodeAloneObtainsItsCertificate(t *testing.T) {
	longtest.Skip(t, "it starts an ACME server, and a node twice")
	onOneEngine(t, func(t *testing.T, w *world) {
		settings := w.settings(t)
		settings.Alone, settings.Peer, settings.Gossip = true, config.Peer{Addr: "127.0.0.1:0", MaxCalls: 1}, config.Gossip{Addr: "127.0.0.1:0"}
		settings.Public.Addr = freeAddr(t)
		settings.Public.URL, settings.Public.ACMEDir = "https://clock.shop.test", filepath.Join(t.TempDir(), "acme")
		ca := mustPebble(t, mustNameServer(t), settings.Public.Addr)
		settings.Public.ACMEServer = ca.directory

		original := http.DefaultTransport // by which a node calls a CA
		trusting := original.(*http.Transport).Clone()
		trusting.TLSClientConfig = &tls.Config{RootCAs: ca.trusted}
		http.DefaultTransport = trusting
		defer func() { http.DefaultTransport = original }()
		defer trusting.CloseIdleConnections()

		client := &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{
			DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: ca.issuer(t)},
			DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
				return new(net.Dialer).DialContext(ctx, network, settings.Public.Addr)
			},
		}}
		company := w.company(t, "us-east")
		for _, start := range []string{"first", "second"} {
			runWhileReady(t, settings, func() {
				var last error
				eventually(t, "the "+start+" start serves the page over TLS", func() bool {
					var res *http.Response
					if res, last = client.Get("https://clock.shop.test/"); last != nil {
						return false
					}
					_ = res.Body.Close()
					return res.StatusCode == http.StatusOK
				})
				r, err := http.NewRequest(http.MethodGet, "https://clock.shop.test/v1/regions", nil)
				if err != nil {
					t.Fatal(err)
				}
				r.Header.Set("Authorization", "Bearer "+token(t, company))
				res, err := client.Do(r)
				if err != nil || res.StatusCode != http.StatusOK {
					t.Errorf("a read over TLS: %v, %v", res, err)
				}
				if err == nil {
					_ = res.Body.Close()
				}
			})
			settings.Public.ACMEServer = "https://127.0.0.1:1/dir"
		}
		files, err := os.ReadDir(settings.Public.ACMEDir)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			if info, err := f.Info(); err != nil || info.Mode().Perm()&0o077 != 0 || strings.HasSuffix(f.Name(), ".tmp") {
				t.Errorf("%s: %v, %v; only the node may read keys", f.Name(), info.Mode(), err)
			}
		}
	})
}
