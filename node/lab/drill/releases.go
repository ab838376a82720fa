package drill

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// releases are the executables of two releases. The drill's cluster starts with the older one.
type releases struct {
	dir        string // of an executable that the drill has built, else empty
	older, own string
	phones     []phone
	boards     []*countedBoard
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

// upgradeNodes migrates the database with this release and then replaces node after node. The release before has created the
// database and so has finalized it, which must not stand in the way of a rollback to that release.
func upgradeNodes(ctx context.Context, s *target) error {
	s.binary = s.releases.older
	if err := s.enrolPhones(ctx, "older"); err != nil {
		return err
	}
	before, err := s.rights(ctx)
	if err != nil {
		return err
	}
	if err := s.migrate(ctx, s.releases.own); err != nil {
		return err
	}
	now, err := s.rights(ctx)
	if err != nil {
		return err
	}
	if gone := without(before, now); len(gone) > 0 {
		s.notes = append(s.notes, "migrate revoked rights of the release before, which its nodes must not need: "+strings.Join(gone, "; "))
	}
	if err := s.replaceNodes(ctx, s.releases.own); err != nil {
		return err
	}
	if err := s.enrolPhones(ctx, "newer"); err != nil {
		return err
	}
	s.checkReads(ctx, "after the upgrade")
	if err := s.storeCounts(ctx); err != nil {
		return err
	}
	text, err := s.operate(ctx, "upgrade", "check", "--to="+upgrade.PreviousRelease)
	if err != nil {
		err = fmt.Errorf("%w\n%s", err, text)
	}
	s.checkThat("upgrade check allows the rollback", err)
	return nil
}

// rollBack replaces node after node by the release before. Then it runs the migrate of that release, as a deployment
// does every day. This must leave the rights of the newer release alone.
func rollBack(ctx context.Context, s *target) error {
	if err := s.replaceNodes(ctx, s.releases.older); err != nil {
		return err
	}
	s.checkReads(ctx, "after the rollback")
	if err := s.checkCounts(ctx); err != nil {
		return err
	}
	before, err := s.rights(ctx)
	if err != nil {
		return err
	}
	if err := s.migrate(ctx, s.releases.older); err != nil {
		return err
	}
	now, err := s.rights(ctx)
	if err != nil {
		return err
	}
	if gone := without(before, now); len(gone) > 0 {
		return fmt.Errorf("migrate of the release before revoked rights of the newer one: %s", strings.Join(gone, "; "))
	}
	return nil
}

func (s *target) migrate(ctx context.Context, binary string) error {
	s.binary = binary // of the nodes that fold from now on
	text, err := s.operate(ctx, "migrate", "--regions="+strings.Join(s.state.Regions, ","))
	if err != nil {
		return fmt.Errorf("migrate: %w\n%s", err, text)
	}
	s.say("migrate: %s", strings.TrimSpace(string(text)))
	return nil
}

// replaceNodes replaces all nodes, one after the other.
func (s *target) replaceNodes(ctx context.Context, binary string) error {
	for _, region := range s.state.Regions {
		if err := s.replaceRegion(ctx, region, binary); err != nil {
			return err
		}
	}
	return nil
}

func (s *target) replaceRegion(ctx context.Context, region, binary string) error {
	group := cluster.NodeGroup{Count: len(s.environment.Region(region)), Binary: binary}
	return s.environment.SetNodes(ctx, region, group, s.say)
}

// rights are the rights on tables of every role but the owner, each as "role table privilege".
func (s *target) rights(ctx context.Context) (map[string]bool, error) {
	conn, err := pgx.Connect(ctx, s.state.Database.URL)
	if err != nil {
		return nil, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // only read
	rows, err := conn.Query(ctx, `SELECT grantee || ' ' || table_name || ' ' || privilege_type
		FROM information_schema.table_privileges WHERE table_schema = 'public' AND grantee IN ('punchclock_node', 'punchclock_operator')`)
	if err != nil {
		return nil, err
	}
	list, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err == nil && len(list) == 0 {
		err = errors.New("the nodes' role has no rights at all")
	}
	found := make(map[string]bool, len(list))
	for _, right := range list {
		found[right] = true
	}
	return found, err
}

// without returns the sorted keys of a that b does not have.
func without(a, b map[string]bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a)), func(key string) bool { return b[key] })
}
