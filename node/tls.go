package node

import (
	"crypto/tls"
	"net/http"
	"net/url"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/intake/listener"
	"github.com/punchclock/punchclock/node/internal/intake/peer"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// certificates are the certificates that this node presents, and the CAs by which it checks its peers.
type certificates struct {
	peer   *certs.Source // nil with --insecure and --alone
	public *certs.Source // nil without a public certificate
}

func loadCertificates(set *certs.Set, cfg *config.Node) (c certificates, err error) {
	if !cfg.Insecure && !cfg.Alone {
		c.peer, err = set.Load(certs.Files{
			Certificate: certs.File{Path: cfg.Peer.CertFile, Setting: "--peer-cert-file", Label: "peer"},
			Key:         certs.File{Path: cfg.Peer.KeyFile, Setting: "--peer-key-file"},
			CA:          certs.File{Path: cfg.Peer.CAFile, Setting: "--peer-ca-file", Label: "ca"},
			Self:        certs.Name{Deployment: cfg.Deployment, Region: cfg.Region},
		})
		if err != nil {
			return c, err
		}
	}
	if cfg.Public.CertFile != "" {
		c.public, err = set.Load(certs.Files{
			Certificate: certs.File{Path: cfg.Public.CertFile, Setting: "--public-cert-file", Label: "public"},
			Key:         certs.File{Path: cfg.Public.KeyFile, Setting: "--public-key-file"},
		})
		if err != nil {
			return c, err
		}
	}
	if cfg.Public.ACMEDir != "" {
		public, err := url.Parse(cfg.Public.URL)
		if err != nil {
			return c, err
		}
		c.public = set.ACME(certs.ACME{
			Host: public.Hostname(), Dir: cfg.Public.ACMEDir, Server: cfg.Public.ACMEServer, Label: "public",
		})
	}
	return c, loadDatabaseCertificates(set, cfg)
}

// loadDatabaseCertificates watches the certificate files that the database URL names. Connections read these files
// themselves, so they are loaded here only to validate them and to report when they expire.
func loadDatabaseCertificates(set *certs.Set, cfg *config.Node) error {
	dsn, err := cfg.DB.DatabaseURL()
	if err != nil {
		return err
	}
	certificate, key, ca := dbconn.CertificateFiles(dsn)
	if certificate == "" && ca == "" {
		return nil
	}
	_, err = set.Load(certs.Files{
		Certificate: certs.File{Path: certificate, Setting: "--database-url: sslcert", Label: "database"},
		Key:         certs.File{Path: key, Setting: "sslkey"},
		CA:          certs.File{Path: ca, Setting: "--database-url: sslrootcert", Label: "database_ca"},
	})
	return err
}

// peerServer returns the server of the peer listener. It speaks plain text with --insecure.
func (c certificates) peerServer(deployment string, deps peer.Deps) *http.Server {
	server := &http.Server{
		Protocols:         new(http.Protocols),
		ReadHeaderTimeout: listener.HeaderTimeout,
		IdleTimeout:       10 * time.Minute, // longer than a client keeps a connection, so that the client closes first
	}
	if c.peer == nil {
		server.Protocols.SetUnencryptedHTTP2(true)
	} else {
		server.Protocols.SetHTTP2(true)
		server.TLSConfig = c.peer.PeerServer(deployment)
		deps.CallerRegion = certs.CallerRegion
	}
	server.Handler = peer.NewHandler(deps)
	return server
}

// peerClient returns nil with --insecure and --alone.
func (c certificates) peerClient(deployment string) func(region string) *tls.Config {
	if c.peer == nil {
		return nil
	}
	return func(region string) *tls.Config {
		return c.peer.PeerClient(certs.Name{Deployment: deployment, Region: region})
	}
}

// publicServer returns nil without a certificate.
func (c certificates) publicServer() *tls.Config {
	if c.public == nil {
		return nil
	}
	return c.public.Server()
}

// opsServer returns the TLS configuration of the operations listener, or nil for plain HTTP. It is nil on loopback, where
// no other machine can eavesdrop, so that a person who is logged in on the machine can inspect the node without
// certificate files.
func (c certificates) opsServer(addr string) *tls.Config {
	if c.peer == nil || config.Loopback(addr) {
		return nil
	}
	return c.peer.Server()
}
