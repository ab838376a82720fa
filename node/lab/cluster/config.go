package cluster

import (
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Config describes a cluster. Its zero value is enough for StartDatabase. Start needs Binary and JWKS.
type Config struct {
	// Binary is the punchclock executable; see FindBinary and Build.
	Binary string
	// OtherBinaries gives the nodes with these names, such as us-east-n1, another executable than Binary.
	OtherBinaries map[string]string
	// CreatedBy is an executable of the release before, which migrates the new database first. The deployment then keeps the version
	// of that release, whose nodes can start on it. By default it has the newest version.
	CreatedBy string
	// Dir is an existing folder, in which the cluster makes its own for data and logs. Default: the system's temporary
	// folder.
	Dir string
	// Engine is Cockroach, Postgres or Patroni. Default: the choice of FindEngine.
	Engine string
	// Regions are the names of the regions, the primary one first. Default: us-east, eu-west and ap-south.
	Regions []string
	// NodesPerRegion is DefaultNodesPerRegion if it is 0.
	NodesPerRegion int
	// WithoutNodes are regions whose nodes have addresses and do not start. SetNodes starts them later.
	WithoutNodes []string
	// DatabaseURL is an existing database to use instead of starting one.
	DatabaseURL string
	// NodeDatabaseURLs has the URL that each region's nodes get in place of DatabaseURL, for an account and a server of their own.
	NodeDatabaseURLs map[string]string
	// Database is a Sibling on a running server of the lab, to use instead of starting one. Unlike with DatabaseURL, nodes
	// and operators keep their own roles.
	Database *Database
	// NoFsync lets a single PostgreSQL server acknowledge commits before they are on the disk. That is faster, and loses
	// data only if the machine itself fails. Nodes warn about it.
	NoFsync bool
	// SocketDir is a folder in which a single PostgreSQL server also listens on a socket, as on one machine. Its account must be able to
	// write there. Default: no socket.
	SocketDir string
	// JWKS is the file or URL of the keys that sign the callers' tokens. The nodes run with --development, so they
	// accept development keys.
	JWKS string
	// ExtraEnv returns settings NAME=value for one node, such as OTEL_… or PUNCHCLOCK_…. The nodes inherit this
	// process's environment without PUNCHCLOCK_….
	ExtraEnv func(*Node) []string
	// ExtraFlags come after the cluster's own flags of every node, and override them.
	ExtraFlags []string
	// Seals gives the nodes a key for sealing pay periods.
	Seals bool
	// Proxies puts a Proxy between the nodes and each region's database.
	Proxies bool
	// DNSZone makes every node answer DNS for clock.<zone> with the addresses of the nodes. Default: no DNS.
	DNSZone string
	// Networks gives each region a network of its own, with RoundTrip between them. Cut and Mend part and join them.
	// CheckNetworks says whether this machine permits it. Proxies cannot be used with it.
	Networks  bool
	RoundTrip time.Duration
	// PostgresInRegion puts a single PostgreSQL into the first region's network, so that partitions cut it off too. It has
	// an effect only with Networks.
	PostgresInRegion bool
	// Distance puts round trips of 80 ms between the first two regions, 190 ms between the first and the third, and 120 ms
	// between any others. A single PostgreSQL is in the first region. Proxies delay peer calls, the nodes' database
	// connections and PostgreSQL's replication, which needs no root. Gossip, etcd, Patroni's REST API and the traffic among
	// CockroachDB's servers are delayed only with Networks, where Distance overrides RoundTrip. Calls to a node's public
	// address and the database URLs that a Cluster returns are never delayed.
	Distance bool
	// KeepDir leaves the cluster's folder behind, even after a stop without failure.
	KeepDir bool
	// Log receives what happens. Default: nothing is logged.
	Log *slog.Logger
}

// DefaultRegions returns the regions of a Config that names none.
func DefaultRegions() []string { return []string{"us-east", "eu-west", "ap-south"} }

// DefaultNodesPerRegion is the lowest number with which a region survives the loss of a node.
const DefaultNodesPerRegion = 2

// regionName matches what CockroachDB accepts in a locality and a file system in a name.
var regionName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,30}$`)

// maxRegions keeps a region's number within one octet of its loopback address.
const maxRegions = 200

// forDatabase fills in the defaults of a database and checks them.
func (c Config) forDatabase() (Config, error) {
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if len(c.Regions) == 0 {
		c.Regions = DefaultRegions()
	}
	if c.Networks && c.Proxies {
		return c, errors.New("cluster: Networks and Proxies exclude each other: a proxy would be in no region's network")
	}
	return c, checkRegions(c.Regions)
}

func checkRegions(regions []string) error {
	if len(regions) > maxRegions {
		return fmt.Errorf("cluster: Regions: %d are more than %d", len(regions), maxRegions)
	}
	for i, r := range regions {
		if !regionName.MatchString(r) {
			return fmt.Errorf("cluster: Regions: %q does not match %s", r, regionName)
		}
		if slices.Contains(regions[:i], r) {
			return fmt.Errorf("cluster: Regions: %q is listed twice", r)
		}
	}
	return nil
}

// forNodes fills in the defaults of a whole cluster and checks them.
func (c Config) forNodes() (Config, error) {
	c, err := c.forDatabase()
	if err != nil {
		return c, err
	}
	if c.Binary == "" {
		return c, errors.New("cluster: Binary: name the punchclock executable")
	}
	if c.JWKS == "" {
		return c, errors.New("cluster: JWKS: name the file or URL of the token keys")
	}
	if c.Distance && c.DatabaseURL != "" {
		return c, errors.New("cluster: Distance and DatabaseURL exclude each other: the lab cannot tell in which regions that database is")
	}
	if c.Database != nil && (c.Networks || c.DatabaseURL != "") {
		return c, errors.New("cluster: Database excludes Networks and DatabaseURL: its server is already running outside the regions' networks")
	}
	if c.NodesPerRegion == 0 {
		c.NodesPerRegion = DefaultNodesPerRegion
	}
	if c.NodesPerRegion < 0 {
		return c, fmt.Errorf("cluster: NodesPerRegion: %d is negative", c.NodesPerRegion)
	}
	for _, r := range c.WithoutNodes {
		if !slices.Contains(c.Regions, r) {
			return c, fmt.Errorf("cluster: WithoutNodes: %q is none of the regions %s", r, strings.Join(c.Regions, ", "))
		}
	}
	if c.Binary, err = filepath.Abs(c.Binary); err != nil {
		return c, fmt.Errorf("cluster: Binary: %w", err)
	}
	return c, nil
}
