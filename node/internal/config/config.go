// Package config holds every setting of a node: names, defaults and reasons in one struct. The settings come from
// flags, the environment and a file, and are checked before anything starts. The package starts no part itself.
package config

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/provider"
)

// Node is every setting of `punchclock node`. Each setting is a flag, an environment variable PUNCHCLOCK_<FLAG>, and a
// key of the settings file.
type Node struct {
	Deployment string `help:"Name of the deployment. Nodes of other deployments are refused, and certificates contain it." default:"punchclock"`
	Region     string `help:"Region that this node serves. It must be one of the database's regions."`
	Name       string `help:"Host part of the node's name. The node adds its region and a random id that changes with each start." default:"${hostname}"`
	Weight     uint16 `help:"Capacity relative to an ordinary node, which has 100. A node with 200 is sent twice as many punches." default:"100"`

	Public    Public    `embed:"" prefix:"public-"`
	Peer      Peer      `embed:"" prefix:"peer-"`
	Ops       Ops       `embed:"" prefix:"ops-"`
	Gossip    Gossip    `embed:"" prefix:"gossip-"`
	DNS       DNS       `embed:"" prefix:"dns-"`
	DB        DB        `embed:"" prefix:"database-"`
	Tokens    Tokens    `embed:"" prefix:"token-"`
	SignIn    SignIn    `embed:"" prefix:"sign-in-"`
	Overload  Overload  `embed:"" prefix:"overload-"`
	Queue     Queue     `embed:"" prefix:"queue-"`
	Batch     Batch     `embed:"" prefix:"batch-"`
	Directory Directory `embed:"" prefix:"directory-"`
	Employee  Employee  `embed:"" prefix:"employee-"`
	Mail      Mail      `embed:"" prefix:"mail-"`

	IdentityProviders string `help:"OpenID Connect providers at which people sign in, as YAML: {acme: {issuer: URL, client-id: ID, client-secret-file: FILE, company: acme}}."`

	Fold bool `help:"Calculate days from the punches that this node records, and check its companies for stale days in the background. --fold=false is for measurements, and leaves that work to the background checks of other nodes." default:"true"`

	RollbackWindow time.Duration `help:"How long after an upgrade you can still roll back. The deployment's version rises once new nodes have seen every region in use, and no older node, for this long without a gap. Give all nodes the same value." default:"72h"`

	PunchTimeout time.Duration `help:"Time limit for one punch. Then its device is told to retry. The default is about as long as a person waits at a gate. It outlasts the failover of a region on CockroachDB (2 to 7 s), but not that of replicated PostgreSQL (about 30 s), during which devices retry." default:"15s"`

	SealKeyFile string `help:"File of the keys that seal closed pay periods, the same on every node. 'punchclock seal-key add' creates it. Without it, periods close unsealed. The node reloads the file when it changes." type:"path" default:""`

	PasskeyDomain string `help:"Domain that passkeys belong to, if not the common parent of --public-url and --public-origins. A change makes all passkeys useless."`

	MaxFutureSkew   time.Duration `help:"How far ahead of the node's clock a punch's time may be. A terminal without time synchronization drifts by the default in about a month." default:"2m"`
	DrainDelay      time.Duration `help:"How long a stopping node keeps serving while /readyz answers 503. The default lets a load balancer miss a few health checks." default:"5s"`
	ShutdownTimeout time.Duration `help:"Time limit for stopping, counted from the signal. It must be at least --drain-delay plus --punch-timeout. systemd and Kubernetes kill a process after 30s or more." default:"25s"`

	// A node's live heap is a few tens of megabytes, and a punch allocates a few kilobytes. Go collects garbage whenever
	// the heap has doubled, so a node under load would collect many times a second. A higher GOGC would help, but would
	// also multiply the memory of a node with thousands of connections, which a fixed reserve does not.
	HeapReserve int `help:"Extra memory, in bytes, that the node may use so that it collects garbage less often. It collects when the garbage reaches half of the live heap plus this amount. If you set GOGC or GOMEMLIMIT, Go's usual rules apply instead, and the reserve is an unused allocation that counts towards GOMEMLIMIT." default:"67108864"`

	Alone bool `help:"This node has no other nodes, as on the one machine of a small company. It then needs no certificates and keys for them, and refuses their settings."`

	AssetBaseURL string `help:"Base URL of a content delivery network, such as https://cdn.example.com. The pages load their scripts and styles from its /assets/, which it fetches from a node. Without it they come from the node of the page."`

	WebhookPrivate bool `help:"Deliver the operator's webhooks to private addresses and over plain HTTP too. An operator who adds a webhook can then reach the network of the nodes. Webhooks that are added in Settings or by API never can."`

	Development bool   `help:"Accept development tokens, and token keys over plain http. Never use it in production."`
	Insecure    bool   `help:"Run peer RPC, gossip and the database connection without TLS or keys. Allowed on loopback addresses only, and not together with a certificate or key."`
	LogLevel    string `help:"Lowest level of log lines: debug, info, warn or error." enum:"debug,info,warn,error" default:"info"`
}

// Public is the listener for devices, people and integrators.
type Public struct {
	Addr           string       `help:"Address (host:port) of the public API." default:"127.0.0.1:8080"`
	URL            string       `help:"Base URL at which clients reach this node or its load balancer. /v1/regions shows it."`
	Addresses      []netip.Addr `help:"IP addresses at which clients reach this node or its load balancer, at most 8. The nodes' DNS servers answer with them."`
	Origins        []string     `help:"Origins of the deployment, as https://clock.example.com: one for the --public-url of each region. Pages of these origins may call this node from a browser."`
	MaxBody        int64        `help:"Largest request body in bytes. A batch of 1,000 punches has about 300,000 bytes." default:"1048576"`
	MaxConnections int          `help:"Maximum number of connections to the public API. At the limit, the connection that has been idle longest is closed for a new one. Set it so that the idle connections of a morning fit in memory." default:"20000"`
	CertFile       string       `help:"PEM file with the certificate of the public API and its intermediates. Without it the API speaks plain HTTP. The node reloads the file when it changes." type:"path"`
	KeyFile        string       `help:"PEM file with the key of --public-cert-file." type:"path"`
	ACMEDir        string       `help:"Folder for a certificate that the node obtains and renews by itself, for the host in --public-url. The CA must reach the node at port 443 of this host. You accept the terms of the CA." name:"acme-dir" type:"path"`
	ACMEServer     string       `help:"ACME directory of the CA." name:"acme-server" default:"https://acme-v02.api.letsencrypt.org/directory"`
}

// Secure reports whether the public API speaks TLS.
func (p *Public) Secure() bool { return p.CertFile != "" || p.ACMEDir != "" }

// Peer is the listener for other nodes.
type Peer struct {
	Addr      string `help:"Address (host:port) of the RPC between nodes." default:"127.0.0.1:7400"`
	Advertise string `help:"Address (host:port) that other nodes dial. The default is the listening address."`
	CertFile  string `help:"PEM file with this node's certificate and its intermediates. Its URI must be spiffe://<deployment>/node/<region>. The node reloads the file when it changes." type:"path"`
	KeyFile   string `help:"PEM file with the key of --peer-cert-file." type:"path"`
	CAFile    string `help:"PEM file with the CA certificates that sign nodes: two while one CA replaces another." type:"path"`
	MaxCalls  int    `help:"Maximum number of concurrent calls to each other region. A call spends most of its time waiting for the network." default:"8"`
}

// Ops is the operator's listener.
type Ops struct {
	Addr string `help:"Address (host:port) of health checks, metrics, profiles and the admin API. Keep it private. On loopback it speaks plain HTTP, elsewhere TLS with --peer-cert-file." default:"127.0.0.1:9090"`
	// LinksFile exists so that an outage of the identity provider cannot keep an operator from evacuating a region.
	LinksFile string `help:"File of sign-in links that 'punchclock link' writes. The operations listener (--ops-addr) accepts the operators' links in this file, even while the identity provider is down. It also accepts the operators' tokens that --token-jwks verifies." type:"path"`
}

// Gossip is the node's membership in the cluster.
type Gossip struct {
	Addr      string   `help:"Address (host:port) of gossip, over TCP and UDP." default:"127.0.0.1:7946"`
	Advertise string   `help:"Address (host:port) that other nodes gossip to. The default is the listening address."`
	Seeds     []string `help:"Addresses (host:port) of some nodes to join. The node resolves names again at each attempt."`
	KeyFile   string   `help:"File with one base64 key of 16, 24 or 32 bytes in each line. The first key encrypts, all keys decrypt. The node reloads the file when it changes." type:"path"`
	Off       bool     `help:"Open no gossip port. It needs --alone, which opens no peer port."`
}

// DB is how the node reaches its database.
type DB struct {
	URL     string `help:"PostgreSQL connection URL with sslmode=verify-full. Among several hosts, the node uses PostgreSQL's primary or the first healthy server of CockroachDB, so name the nearest first. Each new connection reads the certificate files again."`
	URLFile string `help:"File that holds --database-url, for a URL with a password." type:"path"`
	// CockroachDB works best with about 4 active connections for each vCPU. A statement carries hundreds of punches, so
	// a few connections already saturate a small database.
	ConnectionsPerHome int           `help:"Database connections for the punches of each home region, which is also the number of statements that can run at once." default:"4"`
	ReadConnections    int           `help:"Database connections for the reads of API requests." default:"4"`
	ConnectTimeout     time.Duration `help:"Time limit for connecting to one database host. Keep it far below --punch-timeout, so that a host that accepts and never answers leaves time for another host." default:"2s"`
}

// Tokens is how callers are recognized.
type Tokens struct {
	JWKS     string `help:"File or https URL of the JSON Web Key Set that verifies the callers' tokens."`
	Issuer   string `help:"Issuer (iss) that a token must have." default:"punchclock"`
	Audience string `help:"Audience (aud) that a token must have." default:"punchclock"`
	// EmployeeClaim is configurable because many identity providers use subjects that are not employee ids, such as
	// auth0|5f7c.
	EmployeeClaim string `help:"Claim with the employee id in the token of an employee." default:"sub"`
	CacheFile     string `help:"File in which the node keeps the last good key set of a URL. A node that starts while the issuer is down reads it if the database has no keys." type:"path"`
}

// SignIn lets people sign in on the pages at the issuer of the tokens, by OpenID Connect. Its zero value is for
// deployments whose people sign in by links and codes alone.
type SignIn struct {
	ClientID     string `help:"Client id of the pages at the issuer. It is a public client, with the authorization code flow and PKCE. The pages then offer to sign in there."`
	AuthorizeURL string `help:"The issuer's authorization_endpoint, to which the pages send people."`
	TokenURL     string `help:"The issuer's token_endpoint. It must permit requests from the origins of the pages."`
	Scope        string `help:"Scopes that the pages ask for, separated by spaces. With offline_access, many issuers let the pages renew a token without asking the person again." default:"openid"`
}

func (s *SignIn) check(wrong *problems, issuer string, development bool) {
	urls := map[string]string{"sign-in-authorize-url": s.AuthorizeURL, "sign-in-token-url": s.TokenURL}
	if s.ClientID != "" {
		urls["token-issuer"] = issuer
	}
	for setting, value := range urls {
		u, err := url.Parse(value)
		secure := err == nil && u.Host != "" && (u.Scheme == "https" || (u.Scheme == "http" && development))
		switch {
		case s.ClientID == "" && value != "":
			wrong.add(setting, "needs --sign-in-client-id")
		case s.ClientID != "" && (!secure || strings.ContainsAny(value, ";, ")):
			wrong.add(setting, "must be an https URL with --sign-in-client-id, is %q", value)
		}
	}
}

// Overload says when a node refuses work because it lacks processor time.
type Overload struct {
	Wait time.Duration `help:"Longest time that a request may wait for a processor in a lasting overload. In a burst it may wait seven times as long. A punch should take at most 250ms in a rush, and the default leaves 100ms of that for the commit." default:"150ms"`
}

// Queue bounds the punches that wait for the database or for another region.
type Queue struct {
	MaxItems int           `help:"Maximum number of punches that wait for each home region. The default is about one second of a large node's morning rush." default:"16384"`
	MaxWait  time.Duration `help:"Longest time that a punch may wait for its write. While writes succeed, a punch that would wait longer is refused at once. A forwarded punch may wait on two nodes, and with the default it still gets its receipt within a second." default:"300ms"`
	MaxBytes int           `help:"Bytes of memory that waiting punches may use for each home region. The default holds 16,384 punches with long notes." default:"33554432"`
}

// Batch bounds one statement and one call to a peer.
type Batch struct {
	MaxItems int `help:"Most punches in one statement or one call to a peer. Larger statements were not faster on CockroachDB." default:"512"`
}

// Directory bounds the cache of the companies' homes.
type Directory struct {
	Capacity int           `help:"Number of companies whose home region is cached. 100,000 companies take about 30 MB." default:"100000"`
	Refresh  time.Duration `help:"Time between two polls for companies whose home has changed. If an entry is out of date, one punch has to be routed twice." default:"1m"`
}

// Employee limits how often punches of one employee arrive at the node. Its zero value is no limit.
type Employee struct {
	Burst    int           `help:"Number of punches that one employee may send in a burst. A person sends one, and a stuck key sends hundreds. Punches that a device has stored and uploads later do not count. With 0 there is no limit." default:"5"`
	Interval time.Duration `help:"Time after which an employee who has used up the burst may send one more punch." default:"3s"`
}

var hostPart = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9.-]{0,62}$`)

// problems collects the wrong settings, each with its name.
type problems []error

func (p *problems) add(setting, format string, args ...any) {
	*p = append(*p, fmt.Errorf("--%s: "+format, append([]any{setting}, args...)...))
}

// Validate returns an error that names every wrong setting.
func (c *Node) Validate() error {
	var wrong problems
	if !hostPart.MatchString(c.Name) {
		wrong.add("name", "must be 1 to 63 letters, digits, '.' and '-', and begin with a letter or digit; is %q", c.Name)
	}
	if c.Region == "" {
		wrong.add("region", "is required: the region that this node serves")
	}
	c.checkIssuers(&wrong)
	if c.Tokens.EmployeeClaim == "" {
		wrong.add("token-employee-claim", "is required: the claim with the employee id, such as sub")
	}
	c.checkAddresses(&wrong)
	c.checkSecurity(&wrong)
	c.checkBounds(&wrong)
	c.DNS.check(&wrong)
	c.Mail.check(&wrong, c.Public.URL)
	c.SignIn.check(&wrong, c.Tokens.Issuer, c.Development)
	if err := c.DB.check(); err != nil {
		wrong = append(wrong, err)
	}
	if strings.HasPrefix(c.Tokens.JWKS, "http://") && !c.Development {
		wrong.add("token-jwks", "must be an https URL or a file: keys that are fetched over http can be replaced on the way")
	}
	return errors.Join(wrong...)
}

func (c *Node) checkIssuers(wrong *problems) {
	providers, err := provider.Parse(c.IdentityProviders, c.Development)
	if err != nil {
		wrong.add("identity-providers", "%w", err)
	}
	if c.Tokens.JWKS == "" && ((err == nil && len(providers) == 0) || c.SignIn.ClientID != "") {
		wrong.add("token-jwks", "is required: the keys that verify the callers' tokens")
	}
	for _, p := range providers {
		if c.Tokens.JWKS != "" && p.Issued(c.Tokens.Issuer, []string{c.Tokens.Audience}) {
			wrong.add("identity-providers", "%q repeats --token-issuer and --token-audience; configure it in one place", p.ID)
		}
	}
}

func (c *Node) checkAddresses(wrong *problems) {
	for setting, addr := range map[string]string{
		"public-addr": c.Public.Addr, "peer-addr": c.Peer.Addr, "ops-addr": c.Ops.Addr, "gossip-addr": c.Gossip.Addr,
	} {
		if _, _, err := net.SplitHostPort(addr); err != nil {
			wrong.add(setting, "must be host:port: %w", err)
		}
	}
	for name, a := range map[string]struct{ addr, advertise string }{
		"peer": {c.Peer.Addr, c.Peer.Advertise}, "gossip": {c.Gossip.Addr, c.Gossip.Advertise},
	} {
		host, _, err := net.SplitHostPort(a.advertise)
		bound, _, _ := net.SplitHostPort(a.addr)
		switch {
		case a.advertise != "" && (err != nil || host == ""):
			wrong.add(name+"-advertise", "must be host:port, is %q", a.advertise)
		case a.advertise == "" && (bound == "" || net.ParseIP(bound).IsUnspecified()):
			wrong.add(name+"-advertise", "is required because --%s-addr %s is no address that other nodes can dial", name, a.addr)
		}
	}
	for _, seed := range c.Gossip.Seeds {
		if _, _, err := net.SplitHostPort(seed); err != nil {
			wrong.add("gossip-seeds", "must be host:port: %w", err)
		}
	}
	if c.Public.URL != "" {
		if u, err := url.Parse(c.Public.URL); err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
			wrong.add("public-url", "must be an http or https URL, is %q", c.Public.URL)
		}
	}
	for _, origin := range c.Public.Origins {
		u, err := url.Parse(origin)
		if err != nil || u.Host == "" || strings.ContainsAny(u.Host, "*,; ") || u.Scheme+"://"+u.Host != origin || (u.Scheme != "http" && u.Scheme != "https") {
			wrong.add("public-origins", "must be origins such as https://clock.example.com, without a path or a final slash; one is %q", origin)
		}
	}
	if base := c.AssetBaseURL; base != "" {
		u, err := url.Parse(base)
		if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") || u.Scheme+"://"+u.Host+u.Path != base || strings.ContainsAny(base, `*,; "'<`) || strings.HasSuffix(base, "/") {
			wrong.add("asset-base-url", "must be a URL such as https://cdn.example.com, without a query or a final slash; is %q", base)
		}
	}
	if len(c.Public.Addresses) > 8 {
		wrong.add("public-addresses", "must be at most 8 addresses, are %d", len(c.Public.Addresses))
	}
}

func (c *Node) checkBounds(wrong *problems) {
	for setting, v := range map[string]int64{
		"weight": int64(c.Weight), "public-max-body": c.Public.MaxBody, "public-max-connections": int64(c.Public.MaxConnections),
		"database-connections-per-home": int64(c.DB.ConnectionsPerHome), "database-read-connections": int64(c.DB.ReadConnections),
		"queue-max-items": int64(c.Queue.MaxItems), "queue-max-wait": int64(c.Queue.MaxWait),
		"overload-wait": int64(c.Overload.Wait), "batch-max-items": int64(c.Batch.MaxItems),
		"peer-max-calls": int64(c.Peer.MaxCalls), "directory-capacity": int64(c.Directory.Capacity),
		"directory-refresh": int64(c.Directory.Refresh), "database-connect-timeout": int64(c.DB.ConnectTimeout),
	} {
		if v <= 0 {
			wrong.add(setting, "must be more than 0, is %d", v)
		}
	}
	// Peers refuse an item with a longer deadline, and a larger batch.
	if c.PunchTimeout < time.Second || c.PunchTimeout > 2*time.Minute {
		wrong.add("punch-timeout", "must be 1s to 2m, is %s", c.PunchTimeout)
	}
	if c.Batch.MaxItems > 4096 {
		wrong.add("batch-max-items", "must be at most 4096, is %d", c.Batch.MaxItems)
	}
	if c.Employee.Burst < 0 {
		wrong.add("employee-burst", "must not be negative, is %d", c.Employee.Burst)
	}
	if c.Employee.Burst > 0 && c.Employee.Interval <= 0 {
		wrong.add("employee-interval", "must be more than 0, is %s", c.Employee.Interval)
	}
	if c.HeapReserve < 0 {
		wrong.add("heap-reserve", "must not be negative, is %d", c.HeapReserve)
	}
	if c.MaxFutureSkew < 0 {
		wrong.add("max-future-skew", "must not be negative, is %s", c.MaxFutureSkew)
	}
	if c.RollbackWindow < 0 {
		wrong.add("rollback-window", "must not be negative, is %s", c.RollbackWindow)
	}
	if c.DrainDelay < 0 {
		wrong.add("drain-delay", "must not be negative, is %s", c.DrainDelay)
	}
	// With a shorter timeout the node would abandon the last punches that it accepted.
	if least := c.DrainDelay + c.PunchTimeout; c.ShutdownTimeout < least {
		wrong.add("shutdown-timeout", "must be at least --drain-delay and --punch-timeout together, %s, is %s", least, c.ShutdownTimeout)
	}
	// Entries expire after a day, and must be read again well before.
	if c.Directory.Refresh > 12*time.Hour {
		wrong.add("directory-refresh", "must be at most 12h, is %s", c.Directory.Refresh)
	}
	if c.Queue.MaxBytes < 64<<10 { // a punch takes up to about 1 kB
		wrong.add("queue-max-bytes", "must be at least 65536, is %d", c.Queue.MaxBytes)
	}
}

// DatabaseURL returns the URL. If the settings name a file, it reads the URL from there.
func (c *DB) DatabaseURL() (string, error) {
	if err := c.check(); err != nil {
		return "", err
	}
	if c.URLFile == "" {
		return c.URL, nil
	}
	b, err := os.ReadFile(c.URLFile)
	if err != nil {
		return "", fmt.Errorf("--database-url-file: %w", err)
	}
	return strings.TrimSpace(string(b)), nil
}

func (c *DB) check() error {
	switch {
	case c.URL == "" && c.URLFile == "":
		return errors.New("--database-url: is required, or --database-url-file")
	case c.URL != "" && c.URLFile != "":
		return errors.New("--database-url: must not be given together with --database-url-file")
	default:
		return nil
	}
}
