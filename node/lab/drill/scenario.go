package drill

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// Scenario breaks something and heals it. Its bounds must hold meanwhile, and the ledger must be clean.
type Scenario struct {
	Name  string
	About string // what breaks, in one sentence
	// Before and After are the time under load around the break. During is the time between the end of inject and
	// heal.
	Before, During, After time.Duration
	Bounds                Bounds
	// offlineDevices adds devices that can reach the victim alone. They keep rejected punches in an outbox, and every
	// such punch must be recorded after the heal.
	offlineDevices bool
	payday         bool // a payroll consumer reads the feed of a company; see payday
	needs          needs
	failover       *failover                                  // nil unless the scenario makes Patroni act
	inject, heal   func(ctx context.Context, s *target) error // heal may be nil
}

// needs lists the requirements of a scenario.
type needs struct {
	restores  bool // a database that the lab can destroy and restore: CockroachDB or a single PostgreSQL
	regional  bool // a database that can lose one region: CockroachDB or Patroni
	patroni   bool // a primary with standbys
	proxies   bool // proxies between nodes and database
	networks  bool // a network for each region, which needs root
	filters   bool // nftables, for a firewall in such a network
	collector bool // a collector of the nodes' spans
	clock     bool // a binary whose clock can be set
	terraform bool // Terraform runs the victim's nodes instead of the cluster
	releases  bool // the release before this one, with which the cluster starts
	workload  bool // nodes that seal periods and deliver webhooks, and a database inside the regions' networks
	visitors  bool // nodes with a mail server, a domain for passkeys and an identity provider
	// olderVersion is a deployment whose version has not been raised, so that a node of the release before can start.
	olderVersion bool
	// outside is set if the operator's own commands are enough. Then the drill can break a cluster that it did not
	// start.
	outside bool
}

// Bounds are the limits of a scenario on one idle machine, for punches after the client's retries, from the break on.
// Zero means no limit. The victim is the region that is broken.
type Bounds struct {
	NoneFailed  bool          // every punch is acknowledged within the client's time limit
	P99         time.Duration // of every home, during and after the break
	OthersP99   time.Duration // of every home except the victim's, during and after the break
	Gap         time.Duration // the longest gap of any home and entry
	VictimGap   time.Duration // the longest gap of the victim's home, through any entry
	MajorityGap time.Duration // the longest gap of any home, through entries outside the victim
	// Resumed is the longest gap of any home after Patroni's primary accepts writes, through entries that reach it.
	Resumed time.Duration
	// LossSeen is the time until all nodes outside the victim miss a node.
	LossSeen time.Duration
	// Folded is the time until the punches have their days that a dead node had committed and not folded.
	Folded time.Duration
	// Goodput is the least share of the capacity that is acknowledged in each overload.
	Goodput float64
	// Calm is the time until the p99 is usual again after each overload.
	Calm time.Duration
}

const (
	second = time.Second
	before = 10 * second // some hundred punches of each home show the normal latency
	after  = 15 * second // a node that comes back has its full share of the load by then

	nodeLoss   = 8 * second  // until all others miss one node
	regionLoss = 10 * second // until all others miss the nodes of a region
)

// Scenarios returns all scenarios.
func Scenarios() []Scenario {
	return slices.Concat(regionScenarios(), shareScenarios(), standbyScenarios(), lossScenarios(),
		gossipScenarios(), nodeScenarios(), attendanceScenarios(), randomScenarios())
}

// regionScenarios take a region or a part of it away.
func regionScenarios() []Scenario {
	return []Scenario{
		{
			Name: "kill-region", About: "all nodes of a region die at once",
			Before: before, During: 20 * second, After: after,
			Bounds: Bounds{Gap: 2 * second, LossSeen: regionLoss},
			inject: killRegion, heal: restartRegion,
		},
		{
			Name: "kill-region-with-database", About: "all nodes of a region and its database die at once",
			// Time for the leases to move and for the circuit breakers to open and close.
			Before: before, During: 30 * second, After: 2 * after,
			Bounds: Bounds{VictimGap: 10 * second, OthersP99: second, LossSeen: regionLoss},
			needs:  needs{regional: true}, failover: &failover{},
			inject: killRegionWithDatabase, heal: restartRegionWithDatabase,
		},
		{
			Name: "freeze-region-database", About: "the database of a region holds its connections and answers nothing (SIGSTOP)",
			Before: before, During: 40 * second, After: 2 * after,
			Bounds: Bounds{VictimGap: 25 * second, OthersP99: second},
			needs:  needs{regional: true}, failover: &failover{nodesServe: true},
			inject: func(_ context.Context, s *target) error { return s.environment.Database.Freeze(s.victim) },
			heal:   thawDatabase,
		},
		{
			Name: "partition-region", About: "a region is cut off from the others, and its clients still reach it",
			// Longer than members need to declare each other dead.
			Before: before, During: 60 * second, After: 2 * after,
			Bounds:         Bounds{MajorityGap: 20 * second, LossSeen: regionLoss},
			offlineDevices: true,
			needs:          needs{networks: true}, failover: &failover{},
			inject: func(_ context.Context, s *target) error { return s.environment.Cut(s.victim) },
			heal:   func(_ context.Context, s *target) error { return s.environment.Mend(s.victim) },
		},
		{
			Name: "evacuate-region", About: "the operator takes a region out of service and puts it back",
			Before: before, During: 15 * second, After: after,
			Bounds: Bounds{NoneFailed: true, Gap: second},
			needs:  needs{outside: true},
			inject: switchRegion("evacuate"), heal: switchRegion("restore"),
		},
		{
			Name: "terraform-region", About: "terraform destroy takes the nodes of a region away, terraform apply brings them back",
			Before: before, During: 15 * second, After: after,
			Bounds: Bounds{NoneFailed: true, P99: second, Gap: second},
			needs:  needs{terraform: true},
			inject: terraform("destroy -auto-approve"), heal: terraform("apply -auto-approve"),
		},
		{
			Name: "move-region", About: "the operator moves all companies of a region to another one, and back",
			Before: before, During: 5 * second, After: after,
			// On CockroachDB each company waits twice for a write to a global table.
			Bounds: Bounds{NoneFailed: true, P99: 3 * second, Gap: 3 * second},
			needs:  needs{outside: true},
			inject: moveAway, heal: moveBack,
		},
		{
			Name:   "stampede",
			About:  "a region's whole load meets one of its nodes, then the region dies under overload; the callers have no manners",
			Before: before, After: after,
			Bounds: Bounds{Goodput: leastGoodput, Calm: calmWithin},
			inject: stampede, heal: endStampede,
		},
	}
}

// standbyScenarios exist on Patroni alone. fitToFailover gives them their times and their bound.
func standbyScenarios() []Scenario {
	return []Scenario{
		{
			Name: "kill-region-with-standby", About: "all nodes of a region and its database, the synchronous standby, die at once",
			Bounds: Bounds{LossSeen: regionLoss},
			needs:  needs{patroni: true}, failover: &failover{standby: true},
			inject: killRegionWithDatabase, heal: restartRegionWithDatabase,
		},
		{
			Name: "switchover", About: "the operator makes the synchronous standby the primary",
			Bounds: Bounds{NoneFailed: true},
			needs:  needs{patroni: true}, failover: &failover{nodesServe: true},
			inject: func(ctx context.Context, s *target) error { return s.environment.Database.Switchover(ctx) },
		},
	}
}

// lossScenarios take all data away.
func lossScenarios() []Scenario {
	return []Scenario{{
		Name: "lose-everything", About: "all servers of the database and their disks are destroyed, and a new cluster restores a backup",
		// The nodes refuse punches meanwhile. Devices must keep them, and send again what came after the backup.
		Before: before, During: 10 * second, After: 2 * after,
		offlineDevices: true,
		needs:          needs{restores: true},
		inject:         loseEverything, heal: restoreEverything,
	}}
}

// nodeScenarios affect a single node or a service behind it.
func nodeScenarios() []Scenario {
	return []Scenario{
		{
			Name: "kill-node", About: "a node dies without a word (SIGKILL)",
			Before: before, During: 15 * second, After: after,
			Bounds: Bounds{NoneFailed: true, P99: second, LossSeen: nodeLoss},
			inject: killNode, heal: restartRegion,
		},
		{
			Name: "freeze-node", About: "a node holds its connections and answers nothing (SIGSTOP)",
			Before: before, During: 20 * second, After: after,
			Bounds: Bounds{NoneFailed: true, P99: 3 * second, LossSeen: nodeLoss},
			inject: func(_ context.Context, s *target) error { return s.nodes()[0].Freeze() },
			heal:   func(_ context.Context, s *target) error { return s.nodes()[0].Thaw() },
		},
		{
			Name: "wrong-clock", About: "the clock of a node is 10 minutes behind, then right, then 10 minutes ahead",
			Before: before, During: 15 * second, After: after,
			Bounds: Bounds{NoneFailed: true, P99: second, LossSeen: nodeLoss},
			needs:  needs{clock: true},
			inject: wrongClock(-wrongBy, wrongBy), heal: rightClock,
		},
		{
			Name: "slow-database", About: "a region's nodes reach the database 300 ms later each way",
			Before: before, During: 20 * second, After: after,
			// A punch of the slow home waits for a write before its own: two answers, and the same again for a
			// read-back.
			Bounds: Bounds{NoneFailed: true, P99: 3 * second, OthersP99: second},
			needs:  needs{proxies: true},
			inject: slowDatabase(300 * time.Millisecond), heal: slowDatabase(0),
		},
		{
			Name: "rolling-restart", About: "every node is stopped and started, one after the other",
			Before: before, After: after,
			Bounds: Bounds{NoneFailed: true, P99: second},
			inject: rollingRestart(func(s *target) []*cluster.Node { return s.environment.Nodes() }),
		},
		{
			Name:   "mixed-releases",
			About:  "the nodes are upgraded from the release before, rolled back and upgraded again, and the version is raised while one is frozen",
			Before: before, After: after,
			Bounds: Bounds{NoneFailed: true, P99: 3 * second}, // as for any frozen node
			needs:  needs{releases: true, workload: true, visitors: true},
			inject: mixReleases,
		},
		{
			Name: "collector-down", About: "the collector of the traces goes away",
			Before: before, During: 15 * second, After: after,
			Bounds: Bounds{NoneFailed: true, P99: second, Gap: second},
			needs:  needs{collector: true},
			inject: func(ctx context.Context, s *target) error { return s.collector.Close(ctx) },
			heal:   restartCollector,
		},
	}
}

// attendanceScenarios judge what is derived from punches.
func attendanceScenarios() []Scenario {
	return []Scenario{
		{
			Name: "kill-folder", About: "a node dies (SIGKILL) after it has committed punches and before it has folded them into days",
			Before: before, During: second, After: after,
			Bounds: Bounds{NoneFailed: true, LossSeen: nodeLoss, Folded: time.Minute},
			inject: killFolder, heal: awaitFolder,
		},
		{
			Name: "payday", About: "a payroll consumer reads the feed of a company while it moves to a region that dies, and while it moves back",
			Before: before, During: 15 * second, After: after,
			// The move, and then the loss of the home: with its database where regions have one each.
			Bounds: Bounds{VictimGap: 10 * second, LossSeen: regionLoss},
			payday: true, failover: &failover{},
			inject: moveAndLose, heal: healAndMoveBack,
		},
	}
}

// find returns the scenario with that name.
func find(name string) (Scenario, bool) {
	all := Scenarios()
	i := slices.IndexFunc(all, func(s Scenario) bool { return s.Name == name })
	if i < 0 {
		return Scenario{}, false
	}
	return all[i], true
}
