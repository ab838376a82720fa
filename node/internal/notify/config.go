package notify

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"os"
	"regexp"
	"strings"

	"github.com/punchclock/punchclock/node/internal/config"
)

// fullName matches a domain name that EHLO can carry, but no IP address or bare host name.
var fullName = regexp.MustCompile(`^([\w-]+\.)+[A-Za-z][\w-]*$`)

// SMTPFromConfig builds an SMTP from settings that have been validated. It reads the password and CA files that they name.
func SMTPFromConfig(cfg *config.Mail, publicURL string) (SMTP, error) {
	s := SMTP{Addr: cfg.Server, From: cfg.From, User: cfg.User, Implicit: cfg.TLS == "implicit"}
	if u, err := url.Parse(cmp.Or(cfg.BaseURL, publicURL)); err == nil && fullName.MatchString(u.Hostname()) {
		s.Name = u.Hostname()
	}
	if cfg.PasswordFile != "" {
		password, err := os.ReadFile(cfg.PasswordFile)
		if err != nil {
			return s, fmt.Errorf("--mail-password-file: %w", err)
		}
		s.Password = strings.TrimRight(string(password), "\r\n")
	}
	if cfg.OAuthTokenURL != "" {
		secrets := strings.Fields(s.Password)
		if len(secrets) != 1 && len(secrets) != 2 {
			return s, fmt.Errorf("--mail-password-file: %s must hold the client secret, and may hold a refresh token on a second line", cfg.PasswordFile)
		}
		s.OAuth = &OAuth{
			TokenURL: cfg.OAuthTokenURL, ClientID: cfg.OAuthClientID, Scope: cfg.OAuthScope,
			ClientSecret: secrets[0], RefreshToken: strings.Join(secrets[1:], ""),
		}
	}
	if cfg.TLS == "none" {
		return s, nil
	}
	host, _, _ := net.SplitHostPort(cfg.Server) // the caller has validated the address
	s.TLS = &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if cfg.CAFile != "" {
		pem, err := os.ReadFile(cfg.CAFile)
		if err != nil {
			return s, fmt.Errorf("--mail-ca-file: %w", err)
		}
		if s.TLS.RootCAs = x509.NewCertPool(); !s.TLS.RootCAs.AppendCertsFromPEM(pem) {
			return s, fmt.Errorf("--mail-ca-file: %s has no PEM certificate", cfg.CAFile)
		}
	}
	return s, nil
}
