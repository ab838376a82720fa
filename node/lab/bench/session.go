package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// The regions. Each of them is the home of a third of the companies.
var regions = []string{"us-east", "eu-west", "ap-south"}

const (
	// Generator and servers must not take CPU from each other, so each has a core.
	serverCore, generatorCore = 0, 1
	// patient is the number of callers of a closed loop. It is more than a node needs to fill its batches.
	patient = 256
	// files is the wanted limit of open files, and spareFiles the number that are no connection of a caller.
	files, spareFiles = 131_072, 1000
)

// session is a run on one engine. It has the sites of the part that runs, or a cluster with companies and the nodes that
// the part asks for.
type session struct {
	cmd     *Command
	env     *cluster.Environment // nil unless the cluster runs
	engine  string
	results *results
	began   time.Time
	say     cluster.Say

	turn        int  // of nextCompany
	receiptOnly bool // of the part that runs

	sites []*site
}

func (c *Command) newSession(engine string, progress io.Writer) (s *session, err error) {
	engines := cluster.Engines()
	i := slices.IndexFunc(engines, func(e cluster.Engine) bool { return engine == "" || e.Name == engine })
	if i < 0 {
		return nil, errors.New("the database engine was not found: run scripts/setup database")
	}
	s = &session{cmd: c, engine: engines[i].Name, began: time.Now()}
	s.say = func(format string, args ...any) {
		_, _ = fmt.Fprintf(progress, "%6.1fs  %s\n", time.Since(s.began).Seconds(), fmt.Sprintf(format, args...)) // only for the eye
	}
	if s.results, err = readResults(c.Out, s.engine); err != nil {
		return nil, err
	}
	s.results.Version = engines[i].Version
	return s, nil
}

// startCluster starts the database of three regions, unless it runs.
func (s *session) startCluster(ctx context.Context) (err error) {
	if s.env != nil {
		return nil
	}
	setup := cluster.Setup{Engine: s.engine, NodesPerRegion: 2, CompaniesPerRegion: 10, Binary: s.cmd.Binary}
	s.env, err = setup.Start(ctx, io.Discard, func(cfg *cluster.Config) {
		// each part starts the nodes that it needs
		cfg.Regions = regions
		cfg.WithoutNodes = regions
	})
	if err != nil {
		s.env = nil
		return err
	}
	if s.engine == cluster.Cockroach {
		// It would count the rows all the time, because tables that began empty double in seconds. Its own metrics over time
		// cost little on three machines, and much on a share of one core.
		for _, setting := range []string{
			"sql.stats.automatic_collection", "timeseries.storage", "kv.timeseries_maintenance_queue",
		} {
			err = errors.Join(err, s.exec(ctx, "SET CLUSTER SETTING "+setting+".enabled = false"))
		}
	}
	if err := errors.Join(err, s.env.Database.WaitReplicated(ctx)); err != nil {
		return errors.Join(err, s.closeCluster(ctx))
	}
	return nil
}

func (s *session) closeCluster(ctx context.Context) error {
	if s.env == nil {
		return nil
	}
	env := s.env
	s.env = nil
	return env.Close(ctx)
}

// nodes starts and stops nodes until each region has the given number.
func (s *session) nodes(ctx context.Context, counts map[string]int) error {
	groups := make(map[string]cluster.NodeGroup)
	for region, n := range counts {
		groups[region] = cluster.NodeGroup{Count: n}
	}
	return s.groups(ctx, groups)
}

// pair is one node in each of two regions.
func (s *session) pair(ctx context.Context) error {
	return s.nodes(ctx, map[string]int{"us-east": 1, "eu-west": 1})
}

func (s *session) groups(ctx context.Context, groups map[string]cluster.NodeGroup) error {
	if err := s.setNodes(ctx, groups); err != nil {
		return err
	}
	return s.meet(ctx)
}

// setNodes returns when the nodes say that they are ready. It sends them no punch.
func (s *session) setNodes(ctx context.Context, groups map[string]cluster.NodeGroup) error {
	for _, region := range regions {
		if _, wanted := groups[region]; !wanted {
			if err := s.env.RemoveNodes(ctx, region, quietly); err != nil {
				return err
			}
		}
	}
	for _, region := range slices.Sorted(maps.Keys(groups)) {
		group := groups[region]
		group.Binary = s.env.Binary
		if s.receiptOnly {
			group.Settings = maps.Clone(group.Settings)
			if group.Settings == nil {
				group.Settings = make(map[string]string)
			}
			group.Settings["fold"] = "false"
		}
		if running, _ := s.running(); len(running) == 0 { // a node that starts alone waits 10 s for another one
			two := group
			two.Count = 2
			if err := s.env.SetNodes(ctx, region, two, quietly); err != nil {
				return err
			}
		}
		if err := s.env.SetNodes(ctx, region, group, quietly); err != nil {
			return err
		}
	}
	return nil
}

// quietly leaves out the progress of starts and stops, which are many.
func quietly(string, ...any) {}

// meet waits until a punch of every home is recorded through every node. Connections, plans and routes are warm then.
func (s *session) meet(ctx context.Context) error {
	targets, _ := s.running()
	_, err := s.generate(ctx, &job{Closed: &closedJob{
		Targets: targets, Companies: s.companies(), Connections: 4 * len(targets) * len(regions), Duration: 2 * time.Second,
	}})
	return err
}

// running returns the base URLs and the process ids of the nodes that run.
func (s *session) running(in ...string) (urls []string, pids []int) {
	for _, n := range s.env.Nodes() {
		if n.Running() && (len(in) == 0 || slices.Contains(in, n.Region)) {
			urls = append(urls, n.PublicURL)
			pids = append(pids, n.PID())
		}
	}
	return urls, pids
}

// companies returns the companies of the given homes, or all of them.
func (s *session) companies(homes ...string) []cluster.Company {
	if len(homes) == 0 {
		return s.env.Companies
	}
	return slices.DeleteFunc(slices.Clone(s.env.Companies), func(c cluster.Company) bool { return !slices.Contains(homes, c.Home) })
}

func (s *session) databasePIDs() (pids []int) {
	for _, h := range s.env.Database.Hosts() {
		pids = append(pids, h.PID)
	}
	return pids
}

// pinServers gives cores to the database and the nodes that run.
func (s *session) pinServers(cores ...int) error {
	_, nodes := s.running()
	servers := load.Processes{Nodes: nodes, Database: s.databasePIDs()}
	return servers.Pin(cores...)
}

// closed returns the job of a closed loop of single punches.
func (s *session) closed(targets []string, companies []cluster.Company) closedJob {
	return closedJob{Targets: targets, Companies: companies, Connections: patient, Duration: s.cmd.Round}
}

// peer is a running design of the peers' command.
type peer struct {
	*child
	url string
}

// peerConfig is the configuration of the peers' command.
type peerConfig struct {
	Design      string `json:"design"`
	JWKS        string `json:"jwks"`
	DatabaseURL string `json:"database_url"`
	Region      string `json:"region"`
	Connections int    `json:"connections"`
	Batch       int    `json:"batch"`
	Redis       string `json:"redis,omitempty"`
	Dir         string `json:"dir,omitempty"`
	SyncAlways  bool   `json:"sync_always,omitempty"`
	CertFile    string `json:"cert_file,omitempty"`
	KeyFile     string `json:"key_file,omitempty"`
}

const (
	nodeRole = "punchclock_node" // the peers reach the database as nodes do
	// The defaults of a node: connections to the database for each home, and punches in one statement.
	nodeConnections, nodeBatch = 4, 512
)

func (s *session) startPeer(ctx context.Context, cfg *peerConfig) (*peer, error) {
	cfg.JWKS = s.env.Path("jwks.json")
	cfg.Region = "us-east"
	cfg.DatabaseURL = s.env.Database.URLAs(nodeRole, cluster.DatabaseName, "us-east")
	cfg.Connections = nodeConnections
	cfg.Batch = nodeBatch
	binary, err := filepath.Abs(s.cmd.Peers)
	if err != nil {
		return nil, err
	}
	c, err := startChild(ctx, serverCore, cfg, binary)
	if err != nil {
		return nil, fmt.Errorf("--peers: %w", err)
	}
	return &peer{child: c}, nil
}

// startServer starts a design that serves HTTP.
func (s *session) startServer(ctx context.Context, cfg *peerConfig) (*peer, error) {
	p, err := s.startPeer(ctx, cfg)
	if err == nil {
		p.url, err = p.line()
	}
	return p, err
}

func median(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}
