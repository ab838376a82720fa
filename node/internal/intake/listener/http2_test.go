package listener

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// phones is a listener with TLS and a connection limit. A request for /slow stays in flight until release is closed.
type phones struct {
	*Listener
	t                *testing.T
	tls              *tls.Config
	entered, release chan struct{}
	overloaded       atomic.Bool // handshakes get no turn
}

func mustServePhones(t *testing.T, limit int, grace time.Duration) *phones {
	t.Helper()
	server, client := mustMakeTLS(t)
	p := &phones{t: t, tls: client, entered: make(chan struct{}), release: make(chan struct{})}
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/slow" {
			p.entered <- struct{}{}
			select {
			case <-p.release:
			case <-r.Context().Done():
			}
		}
		if r.URL.Path == "/large" {
			_, _ = w.Write(make([]byte, 80<<10))
		}
		_, _ = io.WriteString(w, "receipt")
	})
	var err error
	p.Listener, err = New(Config{Addr: "127.0.0.1:0", MaxConnections: limit}, Deps{
		Server: &http.Server{Handler: handler, TLSConfig: server}, Door: &Door{Handshake: func(string) bool { return !p.overloaded.Load() }},
		Log: slog.New(slog.DiscardHandler), Failed: func(err error) { t.Error(err) },
	})
	if err != nil {
		t.Fatal(err)
	}
	p.connections.last = grace
	if err := p.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Close(t.Context()) })
	return p
}

// phone returns a client with a connection of its own, which it keeps open.
func (p *phones) phone() func(path string) error {
	transport := &http.Transport{TLSClientConfig: p.tls.Clone(), ForceAttemptHTTP2: true}
	p.t.Cleanup(transport.CloseIdleConnections)
	return func(path string) error {
		res, err := (&http.Client{Transport: transport}).Post("https://"+p.Addr()+path, "", nil)
		if err != nil {
			return err
		}
		defer res.Body.Close() //nolint:errcheck // it was only read
		if body, err := io.ReadAll(res.Body); err != nil || !strings.HasSuffix(string(body), "receipt") || res.ProtoMajor != 2 {
			return fmt.Errorf("got %q over %s, %v; want a receipt over HTTP/2", body, res.Proto, err)
		}
		return nil
	}
}

// hold starts a request and returns once it is in flight. finish lets it end.
func (p *phones) hold(phone func(string) error) (finish func() error) {
	result := make(chan error, 1)
	go func() { result <- phone("/slow") }()
	select {
	case <-p.entered:
	case err := <-result:
		p.t.Fatalf("the request did not reach the handler: %v", err)
	}
	return func() error { close(p.release); return <-result }
}

func TestIdleHTTP2ConnectionsMakeRoom(t *testing.T) {
	const limit, all, wave = 300, 1000, 50
	p := mustServePhones(t, limit, lastCall)
	finish := p.hold(p.phone()) // the oldest connection
	var receipts atomic.Int64
	for sent := wave; sent <= all; sent += wave {
		var group sync.WaitGroup
		for range wave {
			phone := p.phone()
			group.Go(func() {
				if phone("/") == nil {
					receipts.Add(1)
				}
			})
		}
		group.Wait()
		awaitOpen(t, p.connections, min(sent+1, limit))
	}
	if receipts.Load() != all {
		t.Errorf("%d of %d phones got a receipt", receipts.Load(), all)
	}
	if err := finish(); err != nil {
		t.Errorf("the request in flight: %v", err)
	}
}

func TestABusyHTTP2ConnectionIsNotEvicted(t *testing.T) {
	p := mustServePhones(t, 1, lastCall)
	busy := p.phone()
	finish := p.hold(busy)
	if err := busy("/"); err != nil { // the end of one stream does not make the connection idle
		t.Fatal(err)
	}
	if p.phone()("/") == nil {
		t.Error("a connection beyond the limit was served although none was idle")
	}
	if err := finish(); err != nil {
		t.Errorf("the request in flight: %v", err)
	}
}

func TestARequestPassesAnHTTP2EvictionOn(t *testing.T) {
	p := mustServePhones(t, 1, time.Second)
	first := p.phone()
	for _, phone := range []func(string) error{first, p.phone()} {
		if err := phone("/"); err != nil {
			t.Fatal(err)
		}
		for end := time.Now().Add(30 * time.Second); !p.connections.idleAre(1); time.Sleep(time.Millisecond) {
			if time.Now().After(end) {
				t.Fatal("the connection did not become idle")
			}
		}
	}
	finish := p.hold(first)
	awaitOpen(t, p.connections, 1)
	if err := finish(); err != nil {
		t.Errorf("the request in flight: %v", err)
	}
}

// mustMakeTLS returns the configurations of a server and of its client.
func mustMakeTLS(t *testing.T) (server, client *tls.Config) {
	t.Helper()
	s := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(s.Close)
	server, client = s.TLS.Clone(), s.Client().Transport.(*http.Transport).TLSClientConfig.Clone()
	server.NextProtos, client.NextProtos, client.ServerName = nil, nil, "example.com"
	return server, client
}

func TestARefusedHandshakeIsAResetAndNoTLSError(t *testing.T) {
	p := mustServePhones(t, 10, lastCall)
	connected := p.phone()
	if err := connected("/"); err != nil {
		t.Fatal(err)
	}
	p.overloaded.Store(true)
	if err := p.phone()("/"); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("a new phone got %v, want a reset", err)
	}
	if err := connected("/"); err != nil {
		t.Errorf("a phone with a connection: %v", err)
	}
	awaitOpen(t, p.connections, 1)
	if _, shed := p.Connections(); shed != 1 {
		t.Errorf("%d connections count as shed, want 1", shed)
	}
}
