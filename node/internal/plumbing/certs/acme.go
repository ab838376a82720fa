package certs

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"slices"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// ACME says which certificate a node obtains by itself.
type ACME struct {
	Host   string // its DNS name
	Dir    string // folder for the key of the account, and for the certificate with its key
	Server string // URL of the CA's directory
	Label  string // the value of the metrics' label "certificate"
}

const (
	// lookAgain is how often a renewed certificate is looked for. It is in memory already.
	lookAgain = time.Minute
	// tryAgain is the time between two attempts without a certificate. Let's Encrypt allows five failures in an hour.
	tryAgain = 15 * time.Minute
	// acmeTimeout bounds one request to the CA. An order takes some of them, and a CA answers each within a second.
	acmeTimeout = 30 * time.Second
)

// ACME returns a Source whose certificate Obtain gets from a CA. Until then, handshakes fail.
func (s *Set) ACME(cfg ACME) *Source {
	source := &Source{files: Files{Certificate: File{Label: cfg.Label}, CA: File{Label: cfg.Label}}, set: s, host: cfg.Host, acme: &autocert.Manager{
		Prompt: autocert.AcceptTOS, Cache: autocert.DirCache(cfg.Dir), HostPolicy: autocert.HostWhitelist(cfg.Host),
		Client: &acme.Client{
			DirectoryURL: cfg.Server, UserAgent: "punchclock",
			HTTPClient: &http.Client{Timeout: acmeTimeout, Transport: untilStopped{s.stopped}},
			RetryBackoff: func(n int, _ *http.Request, _ *http.Response) time.Duration {
				if n > 3 { // the next attempt comes after tryAgain
					return 0
				}
				return time.Second
			},
		},
	}}
	source.current.Store(&credentials{})
	source.loaded = sumOf(read(source.files)) // so that the file watcher never sees a change
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sources = append(s.sources, source)
	return source
}

// Obtain gets the certificate, and renews it when a third of its life is left, until the set is closed. The CA checks the
// host by a TLS handshake (TLS-ALPN-01, RFC 8737), so the listener with Server must be open. For a certificate from files
// it does nothing.
func (s *Source) Obtain() {
	if s == nil || s.acme == nil {
		return
	}
	s.set.loops.Go(func() {
		for wait := s.renew(s.set.stopped); routine.Sleep(s.set.stopped, wait); {
			wait = s.renew(s.set.stopped)
		}
	})
}

// renew takes the certificate from autocert, which obtains the first one and renews it in the background. It returns when
// to call it again.
func (s *Source) renew(ctx context.Context) time.Duration {
	own, err := s.acme.GetCertificate(&tls.ClientHelloInfo{
		ServerName: s.host, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}, // for a certificate with an elliptic curve
	})
	before := s.current.Load().own
	switch {
	case ctx.Err() != nil:
		return lookAgain
	case err != nil:
		s.set.metrics.reloadFailed(ctx, s.label())
		s.set.log.ErrorContext(ctx, "no certificate was obtained; the CA must reach this node at port 443 of the host. Restart the node to try at once",
			"host", s.host, "again", tryAgain.String(), "error", err)
		return tryAgain
	case before == nil || !slices.Equal(before.Certificate[0], own.Certificate[0]):
		s.current.Store(&credentials{own: own, ownEnds: own.Leaf.NotAfter})
		s.set.log.InfoContext(ctx, "a certificate was obtained", "certificate", s.label(), "host", s.host, "ends", own.Leaf.NotAfter)
	case time.Until(own.Leaf.NotAfter) < own.Leaf.NotAfter.Sub(own.Leaf.NotBefore)/5:
		// Renewal is overdue. autocert has been trying for weeks, and does not report its failures.
		s.set.metrics.reloadFailed(ctx, s.label())
		s.set.refusalLog.Do(func() {
			s.set.log.ErrorContext(ctx, "the certificate ends soon and is not renewed; the CA must reach this node at port 443 of the host",
				"host", s.host, "ends", own.Leaf.NotAfter)
		})
	}
	return lookAgain
}

// obtained is the GetCertificate of a listener. It never waits for the CA: a handshake ends within seconds.
func (s *Source) obtained(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if slices.Equal(hello.SupportedProtos, []string{acme.ALPNProto}) { // the CA checks the host
		return s.acme.GetCertificate(hello)
	}
	if own := s.current.Load().own; own != nil {
		return own, nil
	}
	return nil, errors.New("there is no certificate yet; the log of the node has the reason")
}

// untilStopped ends the requests to the CA when the set is closed. autocert takes no context.
type untilStopped struct{ stopped context.Context }

func (t untilStopped) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx, cancel := context.WithCancel(r.Context())
	// Cancel only when the set is closed, because the response body is read after this function returns.
	context.AfterFunc(t.stopped, cancel)
	return http.DefaultTransport.RoundTrip(r.WithContext(ctx))
}
