package firstrun

import (
	"cmp"
	"fmt"
	"net"
	"regexp"
	"strconv"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

// containerAddr is where a node listens inside its container. The engine decides who can reach it.
const containerAddr = ":8080"

// InContainer returns the machine that compose.yaml describes. It has the package's folders and accounts, but no systemd.
func InContainer() Machine { return Machine{Folder: packageFolder, Container: true} }

// hasAccount reports whether the node runs under an account of its own, which is less privileged than init's.
func (m Machine) hasAccount() bool { return m.Service || m.Container }

// Publish returns the settings for a container's address, and updates them in settings that were saved earlier. Unlike all
// others, these follow every start, because the engine's port does too.
//
// published is the host's port, or its address and port. On loopback the node speaks plain HTTP, either to the browser on the same
// machine or to a proxy. Anywhere else it serves HTTPS for the DNS name.
func (m Machine) Publish(name, published string) (Settings, error) {
	if _, err := strconv.Atoi(published); err == nil {
		published = ":" + published
	}
	_, port, err := net.SplitHostPort(published)
	if err != nil {
		return nil, fmt.Errorf("the published port %.100q must be like 443 or 127.0.0.1:8080", published)
	}
	if name = cmp.Or(name, "localhost"); name == "localhost" {
		name += ":" + port
	}
	u, err := ParseAddress(name)
	if err != nil {
		return nil, err
	}
	if u.Scheme != "https" && !config.Loopback(published) {
		return nil, fmt.Errorf("the port %s is open to other machines, so it needs HTTPS: set a DNS name too, or use 127.0.0.1:%[1]s", port)
	}
	text, err := m.read()
	if err != nil {
		return nil, err
	}

	s := Settings{"public-url": u.String(), "public-addr": containerAddr}
	if !config.Loopback(published) && !hasSetting(text, "public-cert-file") {
		s["public-acme-dir"] = serviceACMEFolder
	}
	if !hasSetting(text, "alone") {
		return s, nil
	}
	lines, err := yaml.Marshal(s)
	if err != nil {
		return nil, err
	}
	return s, atomicfile.Write(m.File(), append(lines, addressLine.ReplaceAll(text, nil)...), 0o644)
}

var addressLine = regexp.MustCompile(`(?m)^public-(url|addr|acme-dir):.*\n?`)
