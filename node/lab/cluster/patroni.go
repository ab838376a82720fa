package cluster

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	_ "embed"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// The files that the how-to tells operators to install. The lab changes only their addresses and paths.
var (
	//go:embed patroni.yml
	patroniConfig string
	//go:embed etcd.env
	etcdConfig string
)

// replicationUser is the role with which patroni.yml lets standbys connect.
const replicationUser = "replicator"

// member is what a region runs on the engine Patroni besides its host, which is Patroni with its PostgreSQL.
type member struct {
	dir       string
	api, peer string // addresses of Patroni's REST API, and of etcd for other etcd members
	etcd      *host
}

func (m *member) configFile() string { return filepath.Join(m.dir, "patroni.yml") }

func findPatroni() (Engine, error) {
	e, err := findPostgres()
	if err = errors.Join(err, checkKeeper()); err != nil {
		return Engine{}, err
	}
	for _, program := range []string{"patroni", "patronictl", "etcd"} {
		if _, err := exec.LookPath(program); err != nil {
			return Engine{}, fmt.Errorf("no %s on the PATH: run scripts/setup patroni", program)
		}
	}
	e.Name = Patroni
	return e, nil
}

// patroniHosts plans one member for each region, with an empty folder.
func (d *Database) patroniHosts() ([]*host, error) {
	if len(d.cfg.Regions) < 2 {
		return nil, errors.New("patroni: one region has no standby, and could not commit: name two regions or more")
	}
	credential, err := unprivileged()
	if err != nil {
		return nil, err
	}
	var hosts []*host
	for i, region := range d.cfg.Regions {
		addrs, err := d.ws.pick(d.ws.host(i+1), 4)
		if err != nil {
			return nil, err
		}
		hosts = append(hosts, &host{region: region, addr: addrs[0], member: &member{
			dir: filepath.Join(d.ws.dir, "data", "patroni-"+region),
			api: addrs[1], peer: addrs[2], etcd: &host{region: region, addr: addrs[3]},
		}})
	}
	for i, h := range hosts {
		m := h.member
		fill := d.placeholders(h, hosts)
		if err := d.fillMemberFolder(m, fill.Replace(patroniConfig), credential); err != nil {
			return nil, fmt.Errorf("patroni %s: %w", h.region, err)
		}
		plan := func(program string, env ...string) command {
			path, _ := exec.LookPath(program) // findPatroni has found it
			return command{
				name: program + " " + h.region, path: path, dir: m.dir, log: d.ws.logFile(program + "-" + h.region),
				env:        append(memberEnvironment(m), env...),
				credential: credential, region: i + 1, lastSignal: syscall.SIGKILL,
			}
		}
		m.etcd.command = plan("etcd", settingsIn(fill.Replace(etcdConfig))...)
		env, err := d.linkStandby(hosts, i)
		if err != nil {
			return nil, fmt.Errorf("patroni %s: %w", h.region, err)
		}
		h.command = plan("patroni", env...)
		h.command.args = []string{m.configFile()}
		h.command = kept(h.command)
	}
	return hosts, nil
}

// memberEnvironment leaves out this process's PG…, PATRONI_… and ETCD_…, and its proxies. Patroni writes a password file
// into its home.
func memberEnvironment(m *member) []string {
	return []string{"PATH=" + os.Getenv("PATH"), "HOME=" + m.dir, "LC_ALL=C.UTF-8", "TZ=UTC"}
}

// placeholders turns the addresses and paths of patroni.yml and etcd.env into those of a member.
func (d *Database) placeholders(h *host, all []*host) *strings.Replacer {
	var peers []string
	for _, other := range all {
		peers = append(peers, other.region+"=https://"+other.member.peer)
	}
	m := h.member
	return strings.NewReplacer(
		"$REGION", h.region, "$ETCD_PEERS", strings.Join(peers, ","),
		"$ADDRESS:5432", h.addr, "$ADDRESS:8008", m.api, "$ADDRESS:2379", m.etcd.addr, "$ADDRESS:2380", m.peer,
		"/etc/patroni/tls", m.dir, "/etc/etcd/tls", m.dir, "/usr/lib/postgresql/15/bin", d.engine.Path,
		"/var/lib/postgresql/punchclock", filepath.Join(m.dir, "postgres"), "/var/lib/etcd/punchclock", filepath.Join(m.dir, "etcd"),
		"/var/run/postgresql", `""`, // the path in a temporary folder may be too long for a socket
	)
}

// settingsIn returns the lines NAME=value of an environment file.
func settingsIn(file string) (settings []string) {
	for line := range strings.Lines(file) {
		if !strings.HasPrefix(line, "#") {
			settings = append(settings, strings.TrimSpace(line))
		}
	}
	return settings
}

// fillMemberFolder makes the folder with the configuration and the certificates. The lab has one CA for everything.
func (d *Database) fillMemberFolder(m *member, config string, credential *syscall.Credential) error {
	if err := ownFolder(m.dir, credential); err != nil {
		return err
	}
	files := map[string]string{"ca.crt": "ca.crt", "member-ca.crt": "ca.crt", "member.crt": "node.crt", "member.key": "node.key"}
	for _, name := range []string{"server", "client." + d.superuser(), "client." + replicationUser} {
		files[name+".crt"] = name + ".crt"
		files[name+".key"] = name + ".key"
	}
	for to, from := range files {
		if err := copyFor(credential, filepath.Join(m.dir, to), filepath.Join(d.ws.certs.Database(), from)); err != nil {
			return err
		}
	}
	return os.WriteFile(m.configFile(), []byte(config), 0o644)
}

// startEtcd starts all members of etcd, and waits until they are healthy.
func (d *Database) startEtcd(ctx context.Context) error {
	var etcd []*host
	for _, h := range d.hosts {
		etcd = append(etcd, h.member.etcd)
	}
	if err := d.spawn(etcd); err != nil {
		return err
	}
	for _, h := range etcd { // a Patroni that finds no etcd sleeps for 5 s
		if err := poll(ctx, d.processOf(h), func(ctx context.Context) error { return d.askMember(ctx, h.addr, "/health") }); err != nil {
			return err
		}
	}
	return nil
}

// startPatroni starts etcd, then the first region's Patroni, which so becomes the primary, and then the others. It returns
// when the primary can commit.
func (d *Database) startPatroni(ctx context.Context) error {
	if err := d.startEtcd(ctx); err != nil {
		return err
	}
	groups := [][]*host{d.hosts[:1], d.hosts[1:]}
	if d.cfg.Distance {
		// Patroni keeps the first standby that catches up as the synchronous one, and that should be the nearest.
		groups = [][]*host{d.hosts[:1], d.hosts[1:2], d.hosts[2:]}
	}
	for _, hosts := range groups {
		if err := d.spawn(hosts); err != nil {
			return err
		}
		if err := d.await(ctx, hosts); err != nil {
			return err
		}
	}
	return d.WaitReplicated(ctx)
}

// askMember returns nil if etcd or Patroni responds to a GET with status 200.
func (d *Database) askMember(ctx context.Context, addr, path string) error {
	dir := d.ws.certs.Database()
	pair, errPair := tls.LoadX509KeyPair(filepath.Join(dir, "node.crt"), filepath.Join(dir, "node.key"))
	ca, errCA := os.ReadFile(d.ws.certs.CAFile())
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+addr+path, nil)
	if err = errors.Join(err, errPair, errCA); err != nil {
		return err
	}
	config := &tls.Config{Certificates: []tls.Certificate{pair}, RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
	config.RootCAs.AppendCertsFromPEM(ca)
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: config}, Timeout: pingTimeout}
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }() // the status is enough
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", req.URL, resp.Status)
	}
	return nil
}

// withEtcd returns the hosts, each followed by its etcd member if it has one.
func withEtcd(hosts []*host) (all []*host) {
	for _, h := range hosts {
		all = append(all, h)
		if h.member != nil {
			all = append(all, h.member.etcd)
		}
	}
	return all
}
