package config

import (
	"cmp"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// deploymentPattern is the form that a SPIFFE ID allows for the deployment's name.
var deploymentPattern = regexp.MustCompile(`^[a-z0-9_-]+(\.[a-z0-9_-]+)*$`)

// checkSecurity requires all files that secure the traffic between nodes, or --insecure and none of them. A cluster
// that is half in plain text is a mistake.
func (c *Node) checkSecurity(wrong *problems) {
	if !deploymentPattern.MatchString(c.Deployment) || len(c.Deployment) > 255 { // memberlist's bound
		wrong.add("deployment", "must be 1 to 255 lower-case letters, digits, '_', '-' and single dots between them; is %q", c.Deployment)
	}
	files := []struct {
		setting, path string
		needed        bool
	}{
		{"peer-cert-file", c.Peer.CertFile, !c.Alone},
		{"peer-key-file", c.Peer.KeyFile, !c.Alone},
		{"peer-ca-file", c.Peer.CAFile, !c.Alone},
		{"gossip-key-file", c.Gossip.KeyFile, !c.Alone},
		{"public-cert-file", c.Public.CertFile, c.Public.KeyFile != ""},
		{"public-key-file", c.Public.KeyFile, c.Public.CertFile != ""},
		{"public-acme-dir", c.Public.ACMEDir, false},
	}
	for _, f := range files {
		switch {
		case c.Insecure && f.path != "":
			wrong.add("insecure", "must not be given together with --%s", f.setting)
		case !c.Insecure && f.needed && f.path == "":
			wrong.add(f.setting, "is required; --alone is for a node without other nodes, and on loopback --insecure replaces all certificates and keys")
		}
	}
	c.checkAlone(wrong)
	c.checkACME(wrong)
	if c.Insecure {
		for setting, addr := range c.addresses() {
			if !Loopback(addr) {
				wrong.add("insecure", "is allowed on loopback only, and --%s is %s", setting, addr)
			}
		}
	}
}

// checkAlone refuses, under --alone, the settings that only a cluster uses, because they suggest that there are other
// nodes after all.
func (c *Node) checkAlone(wrong *problems) {
	if !c.Alone {
		if c.Gossip.Off {
			wrong.add("gossip-off", "needs --alone, because nodes find each other by gossip")
		}
		return
	}
	for setting, value := range map[string]string{
		"peer-cert-file": c.Peer.CertFile, "peer-key-file": c.Peer.KeyFile, "peer-ca-file": c.Peer.CAFile, "peer-advertise": c.Peer.Advertise,
		"gossip-key-file": c.Gossip.KeyFile, "gossip-advertise": c.Gossip.Advertise, "gossip-seeds": strings.Join(c.Gossip.Seeds, ","),
	} {
		if value != "" {
			wrong.add("alone", "must not be given together with --%s, which is for other nodes", setting)
		}
	}
	// With --alone the node has no peer certificate, so these listeners cannot use TLS and must stay on loopback.
	for setting, addr := range map[string]string{"ops-addr": c.Ops.Addr, "gossip-addr": c.Gossip.Addr} {
		if !Loopback(addr) {
			wrong.add("alone", "needs --%s on loopback, and it is %s", setting, addr)
		}
	}
}

func (c *Node) checkACME(wrong *problems) {
	if c.Public.ACMEDir == "" {
		return
	}
	if c.Public.CertFile != "" {
		wrong.add("public-acme-dir", "must not be given together with --public-cert-file")
	}
	if !strings.HasPrefix(c.Public.ACMEServer, "https://") {
		wrong.add("public-acme-server", "must be an https URL, is %q", c.Public.ACMEServer)
	}
	// A CA gives certificates to public names, which have a dot.
	if u, err := url.Parse(c.Public.URL); err != nil || u.Scheme != "https" || !strings.Contains(u.Hostname(), ".") || net.ParseIP(u.Hostname()) != nil {
		wrong.add("public-url", "must be https:// and a host name with --public-acme-dir, such as https://clock.example.com; is %q", c.Public.URL)
	}
}

// addresses returns, by setting, the addresses that the node listens on, advertises or joins. For a setting that is a
// list, it returns only the first address that is not on loopback.
func (c *Node) addresses() map[string]string {
	list := map[string]string{
		"public-addr": c.Public.Addr, "peer-addr": c.Peer.Addr, "ops-addr": c.Ops.Addr, "gossip-addr": c.Gossip.Addr,
	}
	if c.Peer.Advertise != "" {
		list["peer-advertise"] = c.Peer.Advertise
	}
	if c.Gossip.Advertise != "" {
		list["gossip-advertise"] = c.Gossip.Advertise
	}
	if c.DNS.Addr != "" {
		list["dns-addr"] = c.DNS.Addr
	}
	if u, err := url.Parse(c.Public.URL); err == nil && u.Host != "" {
		list["public-url"] = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), u.Scheme))
	}
	if i := slices.IndexFunc(c.Public.Addresses, func(a netip.Addr) bool { return !a.Unmap().IsLoopback() }); i >= 0 {
		list["public-addresses"] = net.JoinHostPort(c.Public.Addresses[i].String(), "any")
	}
	if i := slices.IndexFunc(c.Gossip.Seeds, func(seed string) bool { return !Loopback(seed) }); i >= 0 {
		list["gossip-seeds"] = c.Gossip.Seeds[i]
	}
	return list
}

// Loopback reports whether only this machine can reach host:port.
func Loopback(addr string) bool {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && ip.IsLoopback())
}
