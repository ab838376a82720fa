package firstrun

import (
	"bytes"
	"os"
	"testing"
)

func TestParseAddress(t *testing.T) {
	for address, want := range map[string]string{
		"Clock.example.com": "https://clock.example.com", "https://clock.example.com:443/": "https://clock.example.com",
		"localhost": "http://localhost:8080", "127.0.0.1:81": "http://127.0.0.1:81",
		"http://clock.example.com": "", "example.com/clock": "", "me@example.com": "", "a b": "", "example.com#x": "", "a\nalone: false": "",
	} {
		if u, err := ParseAddress(address); (err != nil) != (want == "") || (err == nil && u.String() != want) {
			t.Errorf("ParseAddress(%q) = %v, %v; want %q", address, u, err, want)
		}
	}
}

func TestSettingsAreAddedOnce(t *testing.T) {
	m, given := Machine{Folder: t.TempDir(), Service: true}, Settings{"public-url": "https://clock.example.com"}
	packaged, err := os.ReadFile("../../../../scripts/release/files/node.yaml")
	if err == nil {
		err = os.WriteFile(m.File(), packaged, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	s, err := m.Plan(given)
	if err != nil || s["public-addr"] != ":443" || s["public-acme-dir"] != "/var/lib/punchclock/acme" {
		t.Fatalf("Plan = %v, %v; want port 443 and certificates in the service's state folder", s, err)
	}
	if err := m.Save(s); err != nil {
		t.Fatal(err)
	}
	if text, err := m.read(); err != nil || !bytes.HasPrefix(text, packaged) {
		t.Errorf("the package's comments are lost: %v\n%s", err, text)
	}
	if s, err := m.Plan(given); s != nil || err != nil {
		t.Errorf("the second Plan = %v, %v; want nothing to save", s, err)
	}
	if _, err := m.Plan(Settings{"public-url": "https://other.example.com"}); err == nil {
		t.Error("another address was accepted")
	}
	if err := os.WriteFile(m.File(), []byte("region: eu-west\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := m.Plan(nil); err == nil {
		t.Error("the settings of a cluster's node were accepted")
	}
}
