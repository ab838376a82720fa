// Package firstrun has the steps of `punchclock init`, which sets up one machine, of upgrading that machine, and of restoring a
// backup of PostgreSQL. Each step adds only what is missing, so an interrupted run can be repeated. The company's name, rules and
// people are left to the set-up guide in the browser.
package firstrun

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
	"github.com/punchclock/punchclock/node/internal/plumbing/yamltext"
)

// LocalDatabase is where Debian's PostgreSQL listens. It identifies a client by its system account.
const LocalDatabase = "postgres:///punchclock?host=/var/run/postgresql"

// Settings are values by the names of a node's flags.
type Settings map[string]string

var hostName = regexp.MustCompile(`^[a-z0-9-]{1,63}(\.[a-z0-9-]{1,63}){0,9}$`)

// ParseAddress turns a host name or URL into the origin of the pages.
func ParseAddress(address string) (*url.URL, error) {
	text := strings.TrimSuffix(strings.ToLower(address), "/")
	if !strings.Contains(text, "://") {
		text = "//" + text
	}
	u, err := url.Parse(text)
	if err != nil || !hostName.MatchString(u.Hostname()) || !strings.HasSuffix(text, "//"+u.Host) || u.Path != "" {
		return nil, fmt.Errorf("the address %.100q must be a host name such as clock.example.com, without a path", address)
	}
	if host := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "8080")); config.Loopback(host) && cmp.Or(u.Scheme, "http") == "http" {
		return &url.URL{Scheme: "http", Host: host}, nil
	}
	if cmp.Or(u.Scheme, "https") != "https" {
		return nil, fmt.Errorf("the address %.100q must use https, without which phones cannot work offline", address)
	}
	return &url.URL{Scheme: "https", Host: strings.TrimSuffix(u.Host, ":443")}, nil
}

// File returns the path of the node's settings.
func (m Machine) File() string { return filepath.Join(m.Folder, "node.yaml") }

func (m Machine) read() ([]byte, error) {
	text, err := os.ReadFile(m.File())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}

// Plan returns the settings to save, or nil if the file already has settings. In that case it fails unless the saved
// settings agree with the given ones.
func (m Machine) Plan(given Settings) (Settings, error) {
	text, err := m.read()
	if err != nil {
		return nil, err
	}
	have, err := yamltext.Map[any](text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", m.File(), err)
	}
	if len(have) == 0 {
		return m.complete(given)
	}
	if fmt.Sprint(have["alone"]) != "true" {
		return nil, fmt.Errorf("%s lacks `alone: true`, and init sets up only a single machine; nothing was changed", m.File())
	}
	for key, value := range given {
		// The error does not quote the value, because it may hold a password.
		if value != "" && strings.TrimSuffix(fmt.Sprint(have[key]), "/") != value {
			return nil, fmt.Errorf("%s has a different %s, and init never overwrites settings; edit the file, or leave the option out", m.File(), key)
		}
	}
	return nil, nil
}

func (m Machine) complete(given Settings) (Settings, error) {
	if m.Service && given["public-url"] == "" {
		return nil, errors.New("give this server's DNS name, as in `punchclock init clock.example.com`, or localhost for a trial")
	}
	u, err := ParseAddress(cmp.Or(given["public-url"], given["public-addr"], "localhost"))
	if err != nil {
		return nil, err
	}
	s := Settings{
		"region": "shop", "alone": "true", "database-url": LocalDatabase, "public-url": u.String(), "public-addr": u.Host,
		"token-jwks": filepath.Join(m.Folder, "links.json"), "gossip-off": "true",
		"drain-delay": "0s", // there is no load balancer to wait for
	}
	// On loopback, a reverse proxy has the certificate. For a container, Publish has decided that.
	if u.Scheme == "https" && !config.Loopback(given["public-addr"]) && !m.Container {
		s["public-addr"] = ":" + cmp.Or(u.Port(), "443")
		s["public-acme-dir"] = filepath.Join(m.Folder, "acme")
		if m.Service {
			s["public-acme-dir"] = serviceACMEFolder
		}
	}
	if given["public-cert-file"] != "" {
		delete(s, "public-acme-dir")
	}
	if given["database-url-file"] != "" {
		delete(s, "database-url")
	}
	for key, value := range given {
		if value != "" {
			s[key] = value
		}
	}
	return s, nil
}

// Save adds the planned settings below the file's comments, and creates the key set without which no node starts.
func (m Machine) Save(s Settings) error {
	if err := os.MkdirAll(m.Folder, 0o700); err != nil {
		return err
	}
	if _, err := os.Stat(s["token-jwks"]); errors.Is(err, fs.ErrNotExist) {
		if _, err := auth.LinkFile(s["token-jwks"]).Create(nil, time.Now()); err != nil {
			return err
		}
	}
	comments, err := m.read()
	if err != nil {
		return err
	}
	text, err := yaml.Marshal(s)
	if err != nil {
		return err
	}
	mode := fs.FileMode(0o600)
	if m.hasAccount() {
		mode = 0o644 // the package lets only the service's group into the folder
	}
	return atomicfile.Write(m.File(), fmt.Appendf(comments, "\n# Added by `punchclock init`.\n%s", text), mode)
}
