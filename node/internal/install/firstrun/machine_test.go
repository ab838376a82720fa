package firstrun

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/lab/executable"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func mustWrite(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := executable.Write(path, []byte(text)); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestSystemdIsAskedForTheUnit(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	for script, want := range map[string]string{
		"echo warning >&2; echo loaded": "true <nil>", "echo not-found": "false <nil>", "echo masked": `as "masked"`, "echo no bus >&2; exit 1": "no bus",
	} {
		mustWrite(t, filepath.Join(dir, "systemctl"), "#!/bin/sh\n"+script)
		if got := fmt.Sprint(hasService(t.Context(), dir)); !strings.Contains(got, want) {
			t.Errorf("with a systemctl that does %q: %s, want %s", script, got, want)
		}
		if has, err := hasService(t.Context(), filepath.Join(dir, "missing")); has || err != nil {
			t.Errorf("without a running systemd: %v, %v; want no service", has, err)
		}
	}
}

func TestATrialChoosesItsPostgreSQL(t *testing.T) {
	root, trial := t.TempDir(), t.TempDir()
	t.Setenv("PATH", root)
	install := func(version string) {
		mustWrite(t, filepath.Join(root, version, "initdb"), "#!/bin/sh\necho 'initdb (PostgreSQL) "+version+"'")
	}
	expect := func(want string) {
		t.Helper()
		if got := fmt.Sprint(findPostgres(t.Context(), trial, []string{root + "/*"})); !strings.Contains(got, want) {
			t.Errorf("findPostgres = %s, want %s", got, want)
		}
	}
	install("14.9")
	expect("install the package postgresql")
	install("15.2")
	install("18beta1")
	expect("/18beta1")
	mustWrite(t, filepath.Join(trial, dataFolder, "PG_VERSION"), "15\n")
	expect("/15.2")
	mustWrite(t, filepath.Join(trial, dataFolder, "PG_VERSION"), "16\n")
	expect(`needs PostgreSQL "16"`)
}

func TestAServerThatCannotStartNamesItsLog(t *testing.T) {
	s := server{bin: t.TempDir(), dir: t.TempDir()}
	mustWrite(t, filepath.Join(s.bin, "postgres"), "#!/bin/sh\necho disk full >&2; exit 1")
	err := s.serve(t.Context(), s.dir, func(context.Context) error { return nil })
	path := filepath.Join(s.dir, serverLog)
	if log, _ := os.ReadFile(path); !strings.Contains(fmt.Sprint(err), path) || string(log) != "disk full\n" {
		t.Errorf("serve = %v with the log %q; want an error that points to the cause", err, log)
	}
}

func mustCertificate(t *testing.T, name string, life time.Duration) (certificate, key string) {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{DNSNames: []string{name}, NotBefore: time.Now().Add(-2 * time.Hour), NotAfter: time.Now().Add(life)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	return mustWrite(t, dir+"/crt", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))),
		mustWrite(t, dir+"/key", string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret})))
}

func TestAnOwnCertificateIsChecked(t *testing.T) {
	t.Setenv("TMPDIR", "/tmp")
	t.Setenv("GOTMPDIR", "")
	const url = "https://clock.shop.test"
	crt, key := mustCertificate(t, "*.shop.test", time.Hour)
	oldCrt, oldKey := mustCertificate(t, "*.shop.test", -time.Hour)
	for want, p := range map[string]config.Public{
		"<nil>":                           {URL: url + ":8443", CertFile: crt, KeyFile: key},
		"does not match":                  {URL: url, CertFile: crt, KeyFile: oldKey},
		"switched":                        {URL: url, CertFile: key, KeyFile: crt},
		"is valid only from":              {URL: url, CertFile: oldCrt, KeyFile: oldKey},
		"does not cover clock.other.test": {URL: "https://clock.other.test", CertFile: crt, KeyFile: key},
		"give the name":                   {URL: "http://localhost:8080", CertFile: crt, KeyFile: key},
	} {
		if got := fmt.Sprint(Machine{}.CheckCertificate(t.Context(), &p)); !strings.Contains(got, want) {
			t.Errorf("%+v: %s, want %s", p, got, want)
		}
	}
	m := Machine{Folder: t.TempDir(), Service: true}
	if err := m.CheckCertificate(t.Context(), &config.Public{URL: url, CertFile: crt, KeyFile: key}); !strings.Contains(fmt.Sprint(err), "systemd hides /tmp/") {
		t.Errorf("a service's certificate in /tmp: %v, want it refused", err)
	}
	s, err := m.Plan(Settings{"public-url": url, "public-cert-file": crt, "public-key-file": key})
	if err != nil || s["public-addr"] != ":443" || s["public-acme-dir"] != "" || s["public-key-file"] != key {
		t.Errorf("Plan = %v, %v; want the certificate on port 443, without ACME", s, err)
	}
}

func TestReadingIsTriedAsTheAccount(t *testing.T) {
	if _, err := exec.LookPath("runuser"); err != nil || os.Geteuid() != 0 {
		t.Skip("it needs root and runuser")
	}
	if err := readableBy(t.Context(), "nobody", "/bin/sh"); err != nil {
		t.Errorf("a public file: %v", err)
	}
	if err := readableBy(t.Context(), "nobody", mustWrite(t, t.TempDir()+"/key", "secret")); err == nil {
		t.Error("root's private file counts as readable")
	}
}
