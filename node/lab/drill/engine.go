package drill

import (
	"fmt"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// chooseEngine sets c.Engine and fits the scenario to it. Only a scenario on the drill's own Patroni keeps its failover.
func (c *Command) chooseEngine(sc *Scenario) (err error) {
	switch {
	case c.Cluster != "" && sc.needs.patroni:
		return fmt.Errorf("%s needs a cluster of its own, whose roles the drill knows: leave out --cluster", sc.Name)
	case c.Cluster != "":
		sc.failover = nil
		return nil
	}
	if c.Engine, err = c.engineFor(sc); c.Engine != cluster.Patroni {
		sc.failover = nil
	}
	if sc.failover != nil {
		sc.fitToFailover()
	}
	return err
}

// engineFor returns the engine on which a scenario runs, or a *skipped. Without --engine, a scenario that can lose a
// region's database gets Patroni rather than a single PostgreSQL.
func (c *Command) engineFor(sc *Scenario) (string, error) {
	engine, err := cluster.FindEngine(c.Engine)
	if err != nil {
		return "", err
	}
	var noPatroni error
	if c.Engine == "" && (sc.needs.patroni || (sc.failover != nil && engine.Name == cluster.Postgres)) {
		if _, noPatroni = cluster.FindEngine(cluster.Patroni); noPatroni == nil {
			engine.Name = cluster.Patroni
		}
	}
	reason := sc.needs.unmetBy(engine.Name)
	if reason == "" {
		return engine.Name, nil
	}
	if noPatroni != nil {
		reason += "; " + noPatroni.Error()
	}
	return "", &skipped{reason}
}

// unmetBy says why a scenario cannot run on an engine. It is empty if it can.
func (n needs) unmetBy(engine string) string {
	switch {
	case n.restores && engine == cluster.Patroni:
		return "the lab restores only CockroachDB and a single PostgreSQL: use --engine postgres"
	case n.regional && engine == cluster.Postgres:
		return "needs CockroachDB or Patroni: PostgreSQL is one process for all regions and cannot lose one region"
	case n.patroni && engine != cluster.Patroni:
		return "needs Patroni: no other engine has a primary and standbys"
	case n.releases && engine == cluster.Patroni:
		return "an older release may not find the primary among several hosts: use --engine postgres"
	default:
		return ""
	}
}
