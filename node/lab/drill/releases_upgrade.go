package drill

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/lab/workload"
)

// The drill mixed-releases upgrades a deployment from the release before, rolls it back, upgrades it again and raises its
// version, all under the load of punches that every drill has. This file has the phases. In them, visitors send every
// writing route to both releases (releases_routes.go), package workload writes and audits what became of its writes, and
// an older node sleeps through the raise (releases_fence.go).

// upgradeRun is one run of the drill mixed-releases.
type upgradeRun struct {
	*target
	// straggler is the last node to be upgraded, and pioneer the first.
	straggler, pioneer *cluster.Node

	contract *routes.Contract // of this release
	users    *workload.Workload
	raised   bool // the deployment's version
	phones   []phone
	boards   []*countedBoard
}

// mixReleases plays the phases. It stops after a phase in which a check has failed, because each phase builds on the one before.
func mixReleases(ctx context.Context, s *target) error {
	nodes := s.environment.Nodes()
	r := &upgradeRun{target: s, straggler: nodes[0], pioneer: nodes[len(nodes)-1]}
	defer func() {
		if r.users != nil {
			r.users.Close()
		}
	}()
	for _, phase := range []struct {
		name string
		play func(context.Context) error
	}{
		{"both releases run", r.beginUpgrade},
		{"all nodes are upgraded", r.completeUpgrade},
		{"all nodes are rolled back", r.rollBack},
		{"all nodes but one are upgraded again", r.upgradeAgain},
		{"the version rises while that node is frozen", r.raiseBehindFrozenNode},
		{"the upgrade is final", r.useNewestVersion},
	} {
		s.say("phase: %s", phase.name)
		if err := phase.play(ctx); err != nil {
			return fmt.Errorf("in the phase %q: %w", phase.name, err)
		}
		if slices.ContainsFunc(s.checks, func(c Check) bool { return !c.OK }) {
			return fmt.Errorf("a check has failed in the phase %q", phase.name)
		}
	}
	return nil
}

// beginUpgrade migrates the database, and upgrades one node.
func (r *upgradeRun) beginUpgrade(ctx context.Context) (err error) {
	r.binary = r.releases.older
	if err := r.enrolPhones(ctx, "older"); err != nil {
		return err
	}
	revoked, err := r.migrate(ctx, r.releases.own)
	if err != nil {
		return err
	}
	if revoked != "" {
		r.notes = append(r.notes, "migrate revoked rights of the release before, which its nodes must not need: "+revoked)
	}
	if err := r.replace(ctx, r.releases.own, r.pioneer); err != nil {
		return err
	}
	if r.contract, err = fetchContract(ctx, r.pioneer); err != nil {
		return err
	}
	return r.visitBothReleases(ctx)
}

// completeUpgrade leaves days, seals and counts that only this release has worked on, for the rollback to meet.
func (r *upgradeRun) completeUpgrade(ctx context.Context) (err error) {
	if err := r.replace(ctx, r.releases.own, r.nodesBut(r.pioneer)...); err != nil {
		return err
	}
	if err := r.enrolPhones(ctx, "newer"); err != nil {
		return err
	}
	r.checkReads(ctx, "after the upgrade")
	if err := r.storeCounts(ctx); err != nil {
		return err
	}

	cfg := r.workloadConfig()
	cfg.Regions = cfg.Regions[:1]
	cfg.Slowdown = busyMachine
	cfg.Withheld = r.withholds
	if r.users, err = workload.Prepare(ctx, cfg); err != nil {
		return err
	}
	r.work(ctx, "after the upgrade")
	r.checkThat("upgrade check allows the rollback", r.run(ctx, "upgrade", "check", "--to="+upgrade.PreviousRelease))
	return nil
}

// rollBack replaces the executables and nothing else. From then on the older release also runs the commands of the audits.
func (r *upgradeRun) rollBack(ctx context.Context) error {
	r.binary = r.releases.older
	if err := r.replace(ctx, r.releases.older, r.environment.Nodes()...); err != nil {
		return err
	}
	r.checkReads(ctx, "after the rollback")
	r.checkThat("after the rollback, days and seals are as the older release would store them", r.checkStored(ctx))
	r.checkThat("after the rollback, the older release serves every company that the drill has set up", r.checkServed(ctx))
	r.work(ctx, "after the rollback")
	if err := r.changeCounts(ctx); err != nil {
		return err
	}

	// A deployment may run migrate at every start, which must leave the rights of the newer release alone.
	revoked, err := r.migrate(ctx, r.releases.older)
	if revoked != "" {
		return fmt.Errorf("migrate of the release before revoked rights of the newer one: %s", revoked)
	}
	return err
}

func (r *upgradeRun) upgradeAgain(ctx context.Context) error {
	if _, err := r.migrate(ctx, r.releases.own); err != nil {
		return err
	}
	if err := r.replace(ctx, r.releases.own, r.nodesBut(r.straggler)...); err != nil {
		return err
	}
	r.checkCounts(ctx)
	r.checkThat("upgrade finalize refuses while an older node runs", wantRefusal(r.run(ctx, "upgrade", "finalize"), "older release"))
	return nil
}

// useNewestVersion uses what the raise has allowed, and then checks all that the drill has stored.
func (r *upgradeRun) useNewestVersion(ctx context.Context) error {
	r.checkReads(ctx, "after the raise")
	r.visitNewestVersion(ctx)
	r.work(ctx, "after the raise")
	r.checkThat("in the end, no company awaits a correction", r.awaitCorrections(ctx))
	r.checkThat("in the end, days and seals equal a rebuild", r.checkStored(ctx))
	r.checkThat("in the end, a rebuild changes no export", r.checkExports(ctx))
	return nil
}

// work lets the users of the workload try every journey, and audits all that they have written so far.
func (r *upgradeRun) work(ctx context.Context, when string) {
	trying, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	r.users.TryEverything(trying)
	var errs []error
	for _, v := range r.users.Audit(ctx, afterPatience()) {
		errs = append(errs, fmt.Errorf("%s: %s: %s", v.Company, v.Rule, v.Detail))
	}
	r.checkThat(when+", the workload passes its audit", errors.Join(errs...))
}

// replace restarts nodes with an executable, one after the other.
func (r *upgradeRun) replace(ctx context.Context, binary string, nodes ...*cluster.Node) error {
	for _, n := range nodes {
		if err := r.environment.Replace(ctx, n, binary); err != nil {
			return err
		}
	}
	return nil
}

func (r *upgradeRun) nodesBut(left *cluster.Node) []*cluster.Node {
	return slices.DeleteFunc(r.environment.Nodes(), func(n *cluster.Node) bool { return n == left })
}

// migrate runs the migration of an executable, which also runs all later commands. It returns the rights that this has revoked.
func (r *upgradeRun) migrate(ctx context.Context, binary string) (revoked string, _ error) {
	r.binary = binary
	before, err := r.rights(ctx)
	if err != nil {
		return "", err
	}
	if err := r.run(ctx, "migrate", "--regions="+strings.Join(r.state.Regions, ",")); err != nil {
		return "", err
	}
	now, err := r.rights(ctx)
	if err != nil {
		return "", err
	}
	gone := slices.DeleteFunc(before, func(right string) bool { return slices.Contains(now, right) })
	return strings.Join(gone, "; "), nil
}

// rights returns the rights of nodes and operators on tables, each as "role table privilege".
func (r *upgradeRun) rights(ctx context.Context) ([]string, error) {
	list, err := selectColumn[string](ctx, r.target, `SELECT grantee || ' ' || table_name || ' ' || privilege_type
		FROM information_schema.table_privileges WHERE table_schema = 'public' AND grantee IN ('punchclock_node', 'punchclock_operator') ORDER BY 1`)
	if err == nil && len(list) == 0 {
		err = errors.New("the nodes' role has no rights at all")
	}
	return list, err
}
