package dbconn

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// CheckTransport returns an error unless every host of a connection URL is either a Unix socket or has its name verified
// by TLS. If plaintext is set, TLS is not required, but every host must be on this machine, so that a node is never only
// partly secured.
func CheckTransport(url string, plaintext bool) error {
	cc, err := pgx.ParseConfig(url)
	if err != nil {
		return fmt.Errorf("--database-url: %w", err)
	}
	for _, way := range ways(cc) {
		network, _ := pgconn.NetworkAddress(way.Host, way.Port)
		// pgx leaves InsecureSkipVerify unset only for sslmode=verify-full.
		verified := way.TLSConfig != nil && !way.TLSConfig.InsecureSkipVerify
		ip := net.ParseIP(way.Host)
		local := way.Host == "localhost" || (ip != nil && ip.IsLoopback())
		switch {
		case network == "unix" || (verified && !plaintext) || (plaintext && local):
		case plaintext:
			return fmt.Errorf("--insecure: is refused because the database host %s is not on loopback", way.Host)
		default:
			return errors.New("--database-url: must have sslmode=verify-full and sslrootcert; only for development on loopback there is --insecure")
		}
	}
	return nil
}

// CertificateFiles returns the files that a connection URL or the environment names. It reads URLs only, and no other
// form of connection string.
func CertificateFiles(dsn string) (certificate, key, authority string) {
	_, query, _ := strings.Cut(dsn, "?")
	values, err := url.ParseQuery(query)
	if err != nil {
		values = nil // pgx reports the error
	}
	value := func(name, variable string) string {
		if v := values.Get(name); v != "" {
			return v
		}
		return os.Getenv(variable)
	}
	authority = value("sslrootcert", "PGSSLROOTCERT")
	if authority == "system" { // the list of the operating system
		authority = ""
	}
	return value("sslcert", "PGSSLCERT"), value("sslkey", "PGSSLKEY"), authority
}

// tlsFiles does for a connection URL's certificate files what pgx does not. pgx reads the client's certificate again for
// each handshake, but it reads the authority only once, and it fails a handshake while the certificate's file is invalid.
// So tlsFiles gives each new connection the present authority, and keeps a spare certificate, because a renewal that went
// wrong must not stop punches while the old certificate is still valid.
type tlsFiles struct {
	url string
	log *slog.Logger

	mu        sync.Mutex // guards the fields below, which hold what the files contained when they were last valid
	authority *x509.CertPool
	spare     []tls.Certificate
}

// refresh updates the TLS settings of one new connection. It edits them in place, because pgx knows a certificate's files
// only for the tls.Config values that it has made itself.
func (t *tlsFiles) refresh(ctx context.Context, cc *pgx.ConnConfig) {
	fresh, err := pgx.ParseConfig(t.url)
	t.mu.Lock()
	defer t.mu.Unlock()
	if err == nil {
		t.remember(fresh)
	} else {
		t.log.WarnContext(ctx, "the database's certificate files are not valid; the last good ones stay in use", "error", err)
	}
	for _, config := range tlsConfigs(cc) {
		if t.authority != nil {
			config.RootCAs = t.authority
		}
		if err != nil {
			config.Certificates = t.spare
		}
	}
}

// remember keeps the contents of files that pgx has just found valid.
func (t *tlsFiles) remember(fresh *pgx.ConnConfig) {
	if configs := tlsConfigs(fresh); len(configs) > 0 {
		t.authority = configs[0].RootCAs
	}
	certificate, key, _ := CertificateFiles(t.url)
	// There is no spare for a login without a certificate, for an encrypted key, or for files that neither a URL nor the
	// environment names.
	if pair, err := tls.LoadX509KeyPair(certificate, key); err == nil {
		t.spare = []tls.Certificate{pair}
	}
}

// ways returns every combination of an address and a TLS mode that pgx tries, in its order.
func ways(cc *pgx.ConnConfig) []*pgconn.FallbackConfig {
	first := &pgconn.FallbackConfig{Host: cc.Host, Port: cc.Port, TLSConfig: cc.TLSConfig}
	return append([]*pgconn.FallbackConfig{first}, cc.Fallbacks...)
}

// tlsConfigs returns the TLS settings of the ways that use TLS.
func tlsConfigs(cc *pgx.ConnConfig) []*tls.Config {
	var configs []*tls.Config
	for _, way := range ways(cc) {
		if way.TLSConfig != nil {
			configs = append(configs, way.TLSConfig)
		}
	}
	return configs
}
