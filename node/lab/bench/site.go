package bench

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"

	dto "github.com/prometheus/client_model/go"
	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
)

// site is a population with a PostgreSQL server and a node of its own, so that CPU time and statements are its alone.
type site struct {
	*session
	population
	phones   bool // the node terminates TLS
	built    time.Time
	mail     *mailsink.Sink
	mails    atomic.Int64 // that the sink has received
	restored bool         // from the cache, and not built
	start    usage        // of the node, until it had done the work of its start
	visits   int          // made so far
}

var (
	siteSettings = []string{
		"SET shared_preload_libraries = pg_stat_statements", "SET track_commit_timestamp = on", "SET shared_buffers = '2GB'",
		"SET max_wal_size = '8GB'", "SET checkpoint_timeout = '30min'",
		"SET wal_recycle = off", // spare segments would double the size of the cache
	}
	buildSettings = []string{"SET synchronous_commit = off", "SET wal_init_zero = off", "SET autovacuum = off"}
	builtSettings = []string{"RESET synchronous_commit", "RESET wal_init_zero", "RESET autovacuum"}
)

// newSite returns a site that has not started. It stops when the part ends.
func (s *session) newSite(p population) *site {
	t := &site{session: &session{cmd: s.cmd, engine: s.engine, say: s.say}, population: p.scaled(s.cmd.Scale), built: time.Now()}
	s.sites = append(s.sites, t)
	return t
}

// siteWith is newSite with another executable.
func (s *session) siteWith(binary string, p population) *site {
	cmd := *s.cmd
	cmd.Binary = binary
	t := s.newSite(p)
	t.cmd = &cmd
	return t
}

// theMillion returns the site of the whole population, which consecutive parts share.
func (s *session) theMillion(ctx context.Context) (*site, error) {
	if s.million == nil {
		t := s.newSite(million)
		if err := openSites(ctx, t); err != nil {
			return nil, err
		}
		s.million = t
	}
	return s.million, s.million.settle(ctx)
}

// closeSites stops all sites, except the million's if it is to be kept.
func (s *session) closeSites(ctx context.Context, keepMillion bool) (err error) {
	if !keepMillion {
		s.million = nil
	}
	sites := s.sites
	s.sites = nil
	for _, t := range sites {
		if t == s.million {
			s.sites = append(s.sites, t)
			continue
		}
		err = errors.Join(err, t.close(ctx))
	}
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

// openSites returns when every employee has a day, each node has ended its first sweep, and all run on the servers' core.
func openSites(ctx context.Context, sites ...*site) error {
	work, ctx := errgroup.WithContext(ctx)
	for _, t := range sites {
		work.Go(func() error {
			return inOrder(ctx, t.startDatabase, t.restoreOrBuild, func(context.Context) error { return t.pinServers(serverCore) })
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

// restoreOrBuild keeps a copy of the database from before the first visit. The modification time of a file beside it says
// when its morning began.
func (t *site) restoreOrBuild(ctx context.Context) error {
	seed := sha256.Sum256([]byte(populationSQL + t.env.Database.Version))
	cache := filepath.Join(t.cmd.Cache, slug(t.String()))
	stamp := filepath.Join(cache, fmt.Sprintf("built-%x", seed[:4]))
	data := filepath.Join(t.env.Dir(), "data", "postgres")
	if info, err := os.Stat(stamp); err == nil && time.Since(info.ModTime()) < shelfLife {
		t.built = info.ModTime()
		t.restored = true
		t.say("restoring %s", t)
		if err := t.copyData(ctx, cache, data); err != nil {
			return err
		}
		return inOrder(ctx, t.env.Migrate, t.startNode, t.bothCores, t.firstSweep)
	}
	t.say("building %s", t)
	err := errors.Join(os.RemoveAll(cache), os.MkdirAll(cache, 0o755), t.configure(ctx, buildSettings), inOrder(ctx, t.bothCores, t.seed))
	if err == nil && t.history > 0 {
		err = t.foldHistory(ctx)
	}
	if err != nil {
		return err
	}
	if err := inOrder(ctx, t.startNode, t.bothCores, t.firstSweep, t.sweepNoted, t.vacuum); err != nil {
		return err
	}
	if err := errors.Join(t.configure(ctx, builtSettings), t.exec(ctx, "CHECKPOINT"), t.copyData(ctx, data, cache)); err != nil {
		return err
	}
	return errors.Join(os.WriteFile(stamp, nil, 0o600), os.Chtimes(stamp, t.built, t.built))
}

// copyData copies the folders of a data directory while its server is down. The files beside them are the settings and
// certificates of one server.
func (t *site) copyData(ctx context.Context, from, to string) error {
	entries, err := os.ReadDir(from)
	err = errors.Join(err, t.env.Database.Kill(cluster.AllRegions))
	args := []string{"-a", "-t", to}
	for _, entry := range entries {
		if err == nil && entry.IsDir() {
			args = append(args, filepath.Join(from, entry.Name()))
			err = os.RemoveAll(filepath.Join(to, entry.Name()))
		}
	}
	if err != nil {
		return err
	}
	// Without the sync, the copy would be written to the disk during a measurement.
	for _, cmd := range []*exec.Cmd{exec.CommandContext(ctx, "cp", args...), exec.CommandContext(ctx, "sync", "-f", to)} {
		if text, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("copy %s: %w: %s", from, err, text)
		}
	}
	return t.env.Database.Restart(ctx, cluster.AllRegions)
}

func (t *site) startNode(ctx context.Context) (err error) {
	if t.mail, err = mailsink.Start(func([]byte) { t.mails.Add(1) }); err != nil {
		return err
	}
	settings := map[string]string{"mail-server": t.mail.Addr(), "mail-tls": "none", "mail-from": "clock@example.com"}
	settings["mail-interval"] = "30s" // so that the no-shows' mail falls into the measured minute
	if t.phones {
		settings["public-cert-file"], settings["public-key-file"] = t.certificates().Node(regions[0])
	}
	return t.env.SetNodes(ctx, regions[0], cluster.NodeGroup{Count: 1, Binary: t.env.Binary, Settings: settings}, quietly)
}

// firstSweep also counts the days, because the gauge is 0 until the node has listed its companies.
func (t *site) firstSweep(ctx context.Context) error {
	began := time.Now()
	u, err := t.observe(ctx, fmt.Sprint("sweep-", t.employees, "-", t.population.companies), 2*time.Second, func() error {
		for days := 0; days < t.employees; {
			cluster.Pause(ctx, time.Second)
			if err := errors.Join(t.settle(ctx), t.query(ctx, "SELECT count(*) FROM days WHERE work_date = '"+t.date(0)+"'", &days)); err != nil {
				return err
			}
		}
		return t.awaitQuiet(ctx)
	})
	t.say("the first sweep of %s took %s; CPU: node %.1f s, database %.1f s", t, brief(time.Since(began)), u.node, u.database)
	t.start = u
	return err
}

// awaitQuiet waits for the rest of a node's start, such as the loading of sessions, which no metric reports.
func (t *site) awaitQuiet(ctx context.Context) error {
	const quiet = 0.1 // of a core
	for before := math.Inf(-1); ctx.Err() == nil; cluster.Pause(ctx, time.Second) {
		used, err := cpuOf(append(t.databasePIDs(), t.node().PID())...)
		if err != nil || used-before < quiet {
			return err
		}
		before = used
	}
	return ctx.Err()
}

// sweepNoted waits until the node has stored the notes of its sweep, unless its schema has no place for them.
func (t *site) sweepNoted(ctx context.Context) error {
	return t.awaitNone(ctx, `timesheets AS t WHERE to_jsonb(t) -> 'swept' = 'null' AND company_id LIKE 'c_____'`)
}

// settle waits until neither the sweep nor the queue has work. It asks rarely, because a scrape costs the node CPU.
func (t *site) settle(ctx context.Context) error {
	for i := 1; ; i++ {
		waiting := 0.0
		if err := t.scrape(ctx, "punchclock_sweep_waiting", func(m *dto.Metric) { waiting += m.GetGauge().GetValue() }); err != nil {
			return err
		}
		if waiting == 0 {
			return t.folded(ctx)
		}
		if i%15 == 0 {
			t.say("%.0f companies wait for the sweep", waiting)
		}
		cluster.Pause(ctx, time.Second)
	}
}
