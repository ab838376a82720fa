package firstrun

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
)

const serviceAccount = "punchclock"

// hiddenFolders are the folders that systemd's ProtectHome and PrivateTmp hide from the service, whatever a file's mode.
var hiddenFolders = []string{"/home/", "/root/", "/run/user/", "/tmp/", "/var/tmp/"}

// CheckCertificate fails if the node could not serve its name with the user's own certificate. It does not check the
// issuer, which may be a private CA that only the devices know.
func (m Machine) CheckCertificate(ctx context.Context, p *config.Public) error {
	if p.CertFile == "" {
		return nil
	}
	origin, err := url.Parse(p.URL)
	if err != nil || origin.Scheme != "https" {
		return errors.New("--public-cert-file: give the name that it is for, as in `punchclock init clock.example.com` or https://localhost:8443")
	}
	pair, err := tls.LoadX509KeyPair(p.CertFile, p.KeyFile)
	if err != nil {
		return fmt.Errorf("%s and %s must be a certificate and its unencrypted key, in PEM: %w", p.CertFile, p.KeyFile, err)
	}
	if err := pair.Leaf.VerifyHostname(origin.Hostname()); err != nil {
		return fmt.Errorf("%s does not cover %s: %w", p.CertFile, origin.Hostname(), err)
	}
	if now := time.Now(); now.Before(pair.Leaf.NotBefore) || now.After(pair.Leaf.NotAfter) {
		return fmt.Errorf("%s is valid only from %s to %s", p.CertFile, pair.Leaf.NotBefore.Format(time.RFC3339), pair.Leaf.NotAfter.Format(time.RFC3339))
	}
	if !m.Service {
		return nil
	}
	for _, path := range []string{p.CertFile, p.KeyFile} {
		err := visibleToService(path)
		if err == nil {
			err = readableBy(ctx, serviceAccount, path)
		}
		if err != nil {
			return fmt.Errorf("the service cannot read %s: %w\ncopy it with `sudo install -g %s -m 640 FILE %s/`, and name the copy", path, err, serviceAccount, m.Folder)
		}
	}
	return nil
}

func visibleToService(path string) error {
	target, err := filepath.EvalSymlinks(path)
	for _, folder := range hiddenFolders {
		if strings.HasPrefix(path, folder) || strings.HasPrefix(target, folder) {
			return fmt.Errorf("systemd hides %s from it", folder)
		}
	}
	return err
}

// readableBy tries to read the file as the account, so that the account's groups, ACLs and every parent folder are taken
// into account.
func readableBy(ctx context.Context, account, path string) error {
	return execute(ctx, "runuser", "-u", account, "--", "head", "-c", "0", path)
}
