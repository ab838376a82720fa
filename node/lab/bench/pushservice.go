package bench

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// pushAddress belongs to a deprecated range that nobody uses. The mock needs an address that is not private, because a node
	// sends to no other. It exists only in the benchmark's network namespace.
	pushAddress = "192.88.99.1"
	// pushDelay stands for the way to a real push service and back.
	pushDelay = 100 * time.Millisecond
)

// pushService is a mock that accepts every message.
type pushService struct {
	*httptest.Server

	mu       sync.Mutex             // guards arrivals
	arrivals map[string][]time.Time // by path
}

// startPushService writes its certificate to a file, which a node has to trust.
func startPushService(ctx context.Context, certificateFile string) (*pushService, error) {
	if err := takePushAddress(ctx); err != nil {
		return nil, err
	}
	certificate, err := pushCertificate(certificateFile)
	if err != nil {
		return nil, err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", pushAddress+":0")
	if err != nil {
		return nil, err
	}
	p := &pushService{arrivals: make(map[string][]time.Time)}
	p.Server = &httptest.Server{
		Listener: listener, Config: &http.Server{Handler: p, ReadHeaderTimeout: time.Minute},
		TLS: &tls.Config{Certificates: []tls.Certificate{certificate}}, EnableHTTP2: true,
	}
	p.StartTLS()
	return p, nil
}

// takePushAddress refuses in a namespace with a way out, so that it cannot change the machine's network.
func takePushAddress(ctx context.Context) error {
	devices, err := net.Interfaces()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(devices, func(d net.Interface) bool { return d.Flags&(net.FlagUp|net.FlagLoopback) == net.FlagUp }) {
		return errors.New("the mock push service needs a network namespace that has only loopback; see node/lab/bench/further.md")
	}
	if text, err := exec.CommandContext(ctx, "ip", "address", "replace", pushAddress+"/32", "dev", "lo").CombinedOutput(); err != nil {
		return fmt.Errorf("ip address: %w: %s", err, text)
	}
	return nil
}

func pushCertificate(file string) (tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{IPAddresses: []net.IP{net.ParseIP(pushAddress)}, NotBefore: time.Now(), NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return tls.Certificate{}, err
	}
	err = os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, err
}

func (p *pushService) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	p.arrivals[r.URL.Path] = append(p.arrivals[r.URL.Path], time.Now())
	p.mu.Unlock()
	routine.Sleep(r.Context(), pushDelay)
	w.WriteHeader(http.StatusCreated)
}
