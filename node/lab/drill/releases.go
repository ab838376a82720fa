package drill

import (
	"bytes"
	"context"
	"errors"
	"os"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// releases are the executables of two releases. The drill's cluster starts with the older one.
type releases struct {
	dir        string // of an executable that the drill has built, else empty
	older, own string
}

// findReleases returns this release and the one before. Without a named executable it builds the release before from
// the git history of the working folder.
func findReleases(ctx context.Context, binary, older string, say cluster.Say) (r *releases, err error) {
	r = &releases{older: older}
	if r.own, err = cluster.FindBinary(binary); err != nil {
		return r, err
	}
	if older == "" {
		if r.dir, err = os.MkdirTemp("", "punchclock-release-"); err != nil {
			return r, err
		}
		var name string
		if r.older, name, err = cluster.BuildPrevious(ctx, r.dir); err != nil {
			return r, err
		}
		say("built the release before: %s", name)
	}
	return r, r.checkDifferent()
}

// errSameRelease is returned while the product has not changed since its last release.
var errSameRelease = errors.New("this release and the one before are the same executable, so no node would be replaced")

// checkDifferent keeps the drill from passing without an upgrade, because the cluster leaves a node running if its new
// executable has the same content.
func (r *releases) checkDifferent() error {
	older, err := os.ReadFile(r.older)
	if err != nil {
		return err
	}
	own, err := os.ReadFile(r.own)
	if err != nil {
		return err
	}
	if bytes.Equal(older, own) {
		return errSameRelease
	}
	return nil
}

// lacksOlderRelease reports whether findReleases has found nothing to upgrade from, which skips the drill.
func lacksOlderRelease(err error) bool {
	return errors.Is(err, cluster.ErrNoHistory) || errors.Is(err, errSameRelease)
}

func (r *releases) remove() error {
	if r.dir == "" {
		return nil
	}
	return os.RemoveAll(r.dir)
}
