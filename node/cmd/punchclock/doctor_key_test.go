package main

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
)

func mustWritePublicPair(t *testing.T, key crypto.Signer) *config.Public {
	t.Helper()
	template := &x509.Certificate{DNSNames: []string{"clock.example"}, NotAfter: time.Now().AddDate(1, 0, 0)}
	certificate, signErr := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	private, encodeErr := x509.MarshalPKCS8PrivateKey(key)
	dir := t.TempDir()
	public := &config.Public{CertFile: filepath.Join(dir, "public.crt"), KeyFile: filepath.Join(dir, "public.key")}
	if err := errors.Join(signErr, encodeErr,
		os.WriteFile(public.CertFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), 0o600),
		os.WriteFile(public.KeyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), 0o600)); err != nil {
		t.Fatal(err)
	}
	return public
}

func TestDoctorNotesWhatAnRSAKeyCosts(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	found := examinePublicKey(mustWritePublicPair(t, key))
	want := regexp.MustCompile(`^RSA-2048 takes \d+\.\d\d ms .* ECDSA P-256 would take \d+\.\d\d ms`)
	if len(found) != 1 || found[0].Wrong != "" || !want.MatchString(found[0].Note) {
		t.Errorf("an RSA key gave %+v, want one note that matches %s", found, want)
	}
}

func TestDoctorSaysNothingAboutOtherKeys(t *testing.T) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	missing := filepath.Join(t.TempDir(), "missing")
	for name, public := range map[string]*config.Public{
		"an ECDSA key":   mustWritePublicPair(t, key),
		"plain HTTP":     {},
		"a missing file": {CertFile: missing, KeyFile: missing},
	} {
		if found := examinePublicKey(public); len(found) > 0 {
			t.Errorf("%s gave %+v, want no finding", name, found)
		}
	}
}
