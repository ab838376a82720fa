package bench

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
)

// site is a population with a PostgreSQL server and a node of its own, so that CPU time and statements are its alone.
type site struct {
	*session
	population
	cached
	phones    bool // the node terminates TLS
	refolding bool // the days are those of the last release
	returning bool // people visit several times within minutes
	mail      *mailsink.Sink
	visits    int       // made so far
	calmAt    time.Time // when the node will have recovered from its latest overload
}

var siteSettings = []string{
	"SET shared_preload_libraries = pg_stat_statements", "SET track_commit_timestamp = on", "SET shared_buffers = '2GB'",
	"SET max_wal_size = '8GB'", "SET checkpoint_timeout = '30min'",
	"SET wal_recycle = off", // spare segments would double the size of the cache
}

// newSite returns a site of --binary that has not started. It stops when the part ends.
func (s *session) newSite(p population) *site { return s.siteWith(s.cmd.Binary, p) }

// siteWith is newSite with another executable.
func (s *session) siteWith(binary string, p population) *site {
	t := s.siteOf(binary, p.scaled(s.cmd.Scale))
	s.sites = append(s.sites, t)
	return t
}

// siteOf returns a site with exactly this population. The caller must close it.
func (s *session) siteOf(binary string, p population) *site {
	cmd := *s.cmd
	cmd.Binary = binary
	return &site{session: &session{cmd: &cmd, engine: s.engine, say: s.say}, population: p, built: time.Now()}
}

// closeSites stops all sites.
func (s *session) closeSites(ctx context.Context) (err error) {
	for _, t := range s.sites {
		err = errors.Join(err, t.close(ctx))
	}
	s.sites = nil
	return err
}

// close stops what the site has started. It may be called again.
func (t *site) close(ctx context.Context) (err error) {
	if t.env != nil {
		err = errors.Join(t.node().Kill(), t.env.Close(ctx))
		t.env = nil
	}
	if t.mail != nil {
		t.mail.Close()
		t.mail = nil
	}
	return err
}

func (t *site) node() *cluster.Node { return t.env.Nodes()[0] }

func (s *session) certificates() certs.Dir { return certs.Dir(filepath.Join(s.env.Dir(), "certs")) }

// openSites returns when each site has an idle node and a copy of its population that the same executable has folded,
// and all run on the servers' core.
func (s *session) openSites(ctx context.Context, sites ...*site) (err error) {
	for _, t := range sites {
		if t.cached, err = s.ensureCached(ctx, t.cmd.Binary, t.population); err != nil {
			return err
		}
	}
	work, ctx := errgroup.WithContext(ctx)
	for _, t := range sites {
		work.Go(func() error {
			return inOrder(ctx, t.startDatabase, t.restore, t.startNode, t.bothCores, t.firstSweep, t.tidy, t.oneCore)
		})
	}
	return work.Wait()
}

func inOrder(ctx context.Context, steps ...func(context.Context) error) error {
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (t *site) startDatabase(ctx context.Context) error {
	setup := cluster.Setup{Engine: cluster.Postgres, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: t.cmd.Binary}
	env, err := setup.Start(ctx, io.Discard, func(cfg *cluster.Config) {
		cfg.Regions = regions[:1]
		cfg.WithoutNodes = regions[:1]
	})
	if err != nil {
		return err
	}
	t.env = env
	return errors.Join(t.exec(ctx, "CREATE EXTENSION pg_stat_statements"), t.configure(ctx, siteSettings),
		env.Database.Restart(ctx, cluster.AllRegions))
}

func (t *site) configure(ctx context.Context, settings []string) (err error) {
	for _, setting := range settings {
		err = errors.Join(err, t.exec(ctx, "ALTER SYSTEM "+setting))
	}
	return errors.Join(err, t.exec(ctx, "SELECT pg_reload_conf()"))
}

func (t *site) bothCores(context.Context) error { return t.pinServers(serverCore, generatorCore) }

func (t *site) oneCore(context.Context) error { return t.pinServers(serverCore) }

func (t *site) startNode(ctx context.Context) (err error) {
	if t.mail == nil {
		if t.mail, err = mailsink.Start(func([]byte) {}); err != nil {
			return err
		}
	}
	settings := map[string]string{"mail-server": t.mail.Addr(), "mail-tls": "none", "mail-from": "clock@example.com"}
	settings["mail-interval"] = "30s" // so that every trial includes searches for due mail
	if t.cmd.Scale < 1 || t.approvals || t.refolding || t.returning {
		settings["employee-burst"] = "0" // these loads have more visits than the population has employees
	}
	if t.phones {
		settings["public-cert-file"], settings["public-key-file"] = t.certificates().Node(regions[0])
	}
	return t.env.SetNodes(ctx, regions[0], cluster.NodeGroup{Count: 1, Binary: t.env.Binary, Settings: settings}, quietly)
}
