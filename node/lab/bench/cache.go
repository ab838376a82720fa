package bench

import (
	"context"
	"crypto/sha256"
	"encoding/json/v2"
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

// cached is a copy of a population's database from before the first visit.
type cached struct {
	folder string
	built  time.Time // when its morning began
}

// ensureCached lets an executable build a population, unless the cache has a recent one with its schema and fold version.
// A node would fold the days of another version again, and that work would count as the cost of its visits.
func (s *session) ensureCached(ctx context.Context, binary string, p population) (cached, error) {
	formats, err := formatsOf(ctx, binary)
	if err != nil {
		return cached{}, err
	}
	folder := filepath.Join(s.cmd.Cache, slug(p.String()+" "+formats))
	seed := sha256.Sum256(fmt.Append(nil, populationSQL, approvalsSQL, s.results.Version, p.bounds()))
	stamp := filepath.Join(folder, fmt.Sprintf("built-%x", seed[:4]))
	if info, err := os.Stat(stamp); err == nil && s.began.Sub(info.ModTime()) < shelfLife && time.Since(info.ModTime()) < lastUse {
		return cached{folder: folder, built: info.ModTime()}, nil
	}

	s.say("building %s, with %s", p, formats)
	ctx, cancel := context.WithTimeout(ctx, buildLimit)
	defer cancel()
	t := s.siteOf(binary, p)
	t.folder = folder
	if err := errors.Join(t.build(ctx), t.close(ctx)); err != nil {
		return cached{}, fmt.Errorf("build %s: %w", p, err)
	}
	return t.cached, errors.Join(os.WriteFile(stamp, nil, 0o600), os.Chtimes(stamp, t.built, t.built))
}

// formatsOf names the versions of what an executable stores.
func formatsOf(ctx context.Context, binary string) (string, error) {
	binary, err := cluster.FindBinary(binary)
	if err != nil {
		return "", err
	}
	text, err := exec.CommandContext(ctx, binary, "version", "--json").Output()
	if err != nil {
		return "", fmt.Errorf("%s version: %w", binary, err)
	}
	var version struct {
		Schema int `json:"schema"`
		Fold   int `json:"fold_version"`
	}
	if err := json.Unmarshal(text, &version); err != nil {
		return "", fmt.Errorf("%s version: %w", binary, err)
	}
	return fmt.Sprintf("schema %d and fold version %d", version.Schema, version.Fold), nil
}

// build seeds the site's population, lets the product calculate its days, and copies the database into the cache.
func (t *site) build(ctx context.Context) error {
	if err := errors.Join(os.RemoveAll(t.folder), os.MkdirAll(t.folder, 0o755), t.startDatabase(ctx)); err != nil {
		return err
	}
	if err := t.configure(ctx, buildSettings); err != nil {
		return err
	}
	// The node meets the companies before they have a history, as it would in real life. Otherwise it could not know which
	// version has folded their days, and would fold all of them again.
	err := inOrder(ctx, t.bothCores, t.seed, t.startNode, t.bothCores, t.firstSweep, t.foldHistory, t.awaitIdle, t.sweepNoted, t.vacuum)
	if err != nil {
		return err
	}
	return errors.Join(t.configure(ctx, builtSettings), t.exec(ctx, "CHECKPOINT"), t.copyData(ctx, t.dataFolder(), t.folder))
}

// restore replaces the site's database by the cached one, and migrates it if an earlier release has built it.
func (t *site) restore(ctx context.Context) error {
	t.say("restoring %s for %s", t, t.name())
	if err := t.copyData(ctx, t.folder, t.dataFolder()); err != nil {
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
