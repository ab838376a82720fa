package bench

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"
)

// bareHandler is the peers' design "limit", which does the least work that still stores a punch.
type bareHandler struct {
	*peer
	database  *site // has no node
	authority string
}

// startBare starts and warms a bare handler for the visits of a site's population. It gets a database of its own, so that no
// node finds its punches. The caller must stop it.
func (s *session) startBare(ctx context.Context, like *site, cert certificate) (*bareHandler, error) {
	database := s.siteOf(s.cmd.Binary, like.population)
	s.sites = append(s.sites, database)
	if err := database.startDatabase(ctx); err != nil {
		return nil, err
	}
	server, err := database.startServer(ctx, &peerConfig{Design: "limit", CertFile: cert.file, KeyFile: cert.key})
	if err != nil {
		return nil, err
	}
	b := &bareHandler{peer: server, database: database, authority: cert.authority}
	if _, err := b.turn(ctx, like.costRate()); err != nil && !errors.Is(err, errNotHeld) {
		return nil, errors.Join(err, b.stop())
	}
	return b, nil
}

// turn is the bare handler's side in a comparison.
func (b *bareHandler) turn(ctx context.Context, rate float64) (usage, error) {
	t := b.database
	j := t.arrivals(rate, t.cmd.Round)
	j.URL = b.url
	j.Authority = b.authority

	before, beforeErr := t.spent(b.pid())
	r, err := t.generate(ctx, &job{Visit: j})
	after, afterErr := t.spent(b.pid())
	if err := errors.Join(beforeErr, err, afterErr); err != nil {
		return usage{}, err
	}
	if r.Visit.Failure != "" {
		return usage{}, fmt.Errorf("the bare handler: %w: %s", errNotHeld, r.Visit.Failure)
	}
	cost := after.minus(before).per(r.Visit.Receipts)
	t.say("the bare handler at %s: CPU each %s of the handler and %s of the database", b.url, asShort(cost.node), asShort(cost.database))
	return cost, nil
}

// slowTurn is a turn at a third of the rate, which a slow core carries even with an RSA certificate.
func (b *bareHandler) slowTurn(ctx context.Context, rate float64) (usage, error) {
	return b.turn(ctx, rate/3)
}

// certificate names the files with which a server terminates TLS. Its zero value means plain HTTP.
type certificate struct{ file, key, authority string }

// certificate returns that of the site's node, which has an ECDSA P-256 key.
func (t *site) certificate() certificate {
	file, key := t.certificates().Node(regions[0])
	return certificate{file: file, key: key, authority: t.certificates().CAFile()}
}

// writeRSACertificate writes a self-signed certificate for the loopback address, with the smallest RSA key that a public CA accepts.
func writeRSACertificate(dir string) (certificate, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return certificate{}, err
	}
	template := &x509.Certificate{IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, NotAfter: time.Now().Add(24 * time.Hour)}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return certificate{}, err
	}
	file := filepath.Join(dir, "rsa.crt")
	c := certificate{file: file, key: filepath.Join(dir, "rsa.key"), authority: file}
	return c, errors.Join(
		os.WriteFile(c.file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}), 0o600),
		os.WriteFile(c.key, pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}), 0o600))
}
