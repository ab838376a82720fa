package bench

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

const (
	// Nobody is late for three hours after a population is built. So a run may begin within shelfLife, and its later parts
	// may still use the population until lastUse.
	shelfLife = 2 * time.Hour
	lastUse   = shelfLife + 45*time.Minute
	// buildLimit ends a build that hangs.
	buildLimit = 40 * time.Minute
)

var (
	buildSettings = []string{"SET synchronous_commit = off", "SET wal_init_zero = off", "SET autovacuum = off"}
	builtSettings = []string{"RESET synchronous_commit", "RESET wal_init_zero", "RESET autovacuum"}
)

// cacheFolder holds a copy of a population's database from before the first visit.
func (c *Command) cacheFolder(p population) string { return filepath.Join(c.Cache, slug(p.String())) }

// ensureCached builds a population unless the cache has a recent one, and returns when its morning began.
//
// The last release builds it, if there is one, and each executable then migrates its own copy as in an upgrade. The cache
// thus suits every later build, even while a migration that is not released yet keeps changing.
func (s *session) ensureCached(ctx context.Context, p population) (built time.Time, err error) {
	seed := sha256.Sum256(fmt.Append(nil, populationSQL, s.results.Version, p.bounds()))
	stamp := filepath.Join(s.cmd.cacheFolder(p), fmt.Sprintf("built-%x", seed[:4]))
	if info, err := os.Stat(stamp); err == nil && s.began.Sub(info.ModTime()) < shelfLife && time.Since(info.ModTime()) < lastUse {
		return info.ModTime(), nil
	}

	s.say("building %s", p)
	ctx, cancel := context.WithTimeout(ctx, buildLimit)
	defer cancel()
	t := s.siteOf(cmp.Or(s.cmd.Previous, s.cmd.Binary), p)
	if err := errors.Join(t.build(ctx), t.close(ctx)); err != nil {
		return built, fmt.Errorf("build %s: %w", p, err)
	}
	return t.built, errors.Join(os.WriteFile(stamp, nil, 0o600), os.Chtimes(stamp, t.built, t.built))
}

// build seeds the site's population, lets the product calculate its days, and copies the database into the cache.
func (t *site) build(ctx context.Context) error {
	cache := t.cmd.cacheFolder(t.population)
	if err := errors.Join(os.RemoveAll(cache), os.MkdirAll(cache, 0o755), t.startDatabase(ctx)); err != nil {
		return err
	}
	if err := t.configure(ctx, buildSettings); err != nil {
		return err
	}
	if err := inOrder(ctx, t.bothCores, t.seed, t.foldHistory, t.startNode, t.bothCores, t.firstSweep, t.sweepNoted, t.vacuum); err != nil {
		return err
	}
	return errors.Join(t.configure(ctx, builtSettings), t.exec(ctx, "CHECKPOINT"), t.copyData(ctx, t.dataFolder(), cache))
}

// restore replaces the site's database by the cached one.
func (t *site) restore(ctx context.Context) error {
	t.say("restoring %s for %s", t, t.name())
	if err := t.copyData(ctx, t.cmd.cacheFolder(t.population), t.dataFolder()); err != nil {
		return err
	}
	if err := t.env.Database.Restart(ctx, cluster.AllRegions); err != nil {
		return err
	}
	return t.env.Migrate(ctx)
}

func (t *site) dataFolder() string { return filepath.Join(t.env.Dir(), "data", "postgres") }

// copyData stops the database and copies the folders of a data directory. The files beside them are the settings and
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
	return nil
}
