package gateway_test

import (
	"crypto/x509"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestTheGatewaySpeaksTLS takes the certificate of httptest, which the client of httptest trusts.
func TestTheGatewaySpeaksTLS(t *testing.T) {
	other := httptest.NewTLSServer(http.NotFoundHandler())
	defer other.Close()
	pair := other.TLS.Certificates[0]
	key, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	cfg := config(t.TempDir())
	cfg.CertFile, cfg.KeyFile = filepath.Join(t.TempDir(), "cert.pem"), filepath.Join(t.TempDir(), "key.pem")
	for name, block := range map[string]*pem.Block{
		cfg.CertFile: {Type: "CERTIFICATE", Bytes: pair.Certificate[0]}, cfg.KeyFile: {Type: "PRIVATE KEY", Bytes: key},
	} {
		if err := os.WriteFile(name, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	address, _ := mustServe(t, cfg, "http://127.0.0.1:1")
	c := &timeClock{t: t, url: strings.Replace(address, "http:", "https:", 1) + "/t/" + secret, serial: serial, http: *other.Client()}
	if err := c.start(t.Context()); err != nil {
		t.Error(err)
	}
	c.http.CloseIdleConnections()
}

// lateBody sends its text only after release is closed. The transport reads it when the gateway has asked for it.
type lateBody struct {
	io.Reader
	asked   chan struct{}
	release chan struct{}
}

func (b *lateBody) Read(p []byte) (int, error) {
	select {
	case <-b.release:
	default:
		close(b.asked)
		<-b.release
	}
	return b.Reader.Read(p)
}

// TestAStoppingGatewayFinishesAnUpload stops the gateway while it reads a request.
func TestAStoppingGatewayFinishesAnUpload(t *testing.T) {
	address, stop := mustServe(t, config(t.TempDir()), "http://127.0.0.1:1")
	body := &lateBody{strings.NewReader("7\t2026-11-28 08:51:00\t0\t1\n"), make(chan struct{}), make(chan struct{})}
	r, err := http.NewRequestWithContext(within(t, 30*time.Second), http.MethodPost, address+upload, body)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Expect", "100-continue")
	c := http.Client{Transport: &http.Transport{ExpectContinueTimeout: time.Minute}}
	defer c.CloseIdleConnections()
	answers := make(chan string, 1)
	go func() {
		answer, err := c.Do(r)
		if err != nil {
			answers <- err.Error()
			return
		}
		text, _ := io.ReadAll(answer.Body) // a part is not the answer
		_ = answer.Body.Close()            // it was only read
		answers <- string(text)
	}()
	<-body.asked
	stopped := make(chan struct{})
	go func() { stop(); close(stopped) }()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	for { // until the gateway takes no connection any more
		conn, err := net.Dial("tcp", u.Host)
		if err != nil {
			break
		}
		_ = conn.Close() // nothing was sent
	}
	close(body.release)
	if got := <-answers; got != "OK: 1" {
		t.Errorf("the answer is %q, want OK: 1", got)
	}
	<-stopped
}
