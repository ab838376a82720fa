package firstrun

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestAContainersAddressFollowsEachStart(t *testing.T) {
	m := Machine{Folder: t.TempDir(), Container: true}
	if err := os.WriteFile(m.File(), []byte("# a comment\nalone: true\npublic-url: http://localhost:8080\nmail-from: a@example.com\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, published, want string }{
		{"localhost", "127.0.0.1:9000", "map[public-addr::8080 public-url:http://localhost:9000]"},
		{"clock.example.com", "443", "map[public-acme-dir:/var/lib/punchclock/acme public-addr::8080 public-url:https://clock.example.com]"},
		{"clock.example.com", "127.0.0.1:8080", "map[public-addr::8080 public-url:https://clock.example.com]"},
		{"localhost", "8080", "needs HTTPS"},
		{"localhost", "0.0.0.0:8080", "needs HTTPS"},
		{"localhost", "eighty", "must be like"},
	} {
		given, err := m.Publish(c.name, c.published)
		if got := fmt.Sprint(given, err); !strings.Contains(got, c.want) {
			t.Errorf("%s at %s gives %s, want %s", c.name, c.published, got, c.want)
		}
		if _, err := m.Plan(given); err != nil {
			t.Errorf("%s at %s is not saved: %v", c.name, c.published, err)
		}
	}
	if text, _ := m.read(); !strings.HasSuffix(string(text), "# a comment\nalone: true\nmail-from: a@example.com\n") || strings.Contains(string(text), "acme") {
		t.Errorf("the settings are\n%s", text)
	}
}
