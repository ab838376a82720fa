package node

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/region"
)

// pacer returns the rule by which this node's background work gives way to punches.
func (n *Node) pacer() overload.Pacer {
	return overload.Pacer{Share: overload.Share, Yield: n.gate.Yield, Slow: n.slow}
}

// slow reports whether the punches of a home need its database.
func (n *Node) slow(home region.Name) bool {
	if writer := n.placement.Writer(home); writer != n.self.Region && anyRefuses(n.cluster.Snapshot().In(writer)) {
		return true
	}
	return n.dispatch.Queueing(home) > overload.SlowQueueing
}

// anyRefuses is the signal for a node that forwards a home's punches, and so cannot measure its database. Such a node takes
// background work over exactly when the nodes near the database are degraded, and would otherwise run it at full speed.
func anyRefuses(writers []region.Member) bool {
	return slices.ContainsFunc(writers, func(m region.Member) bool { return m.Load.Refuses })
}

// backgroundPaused reports whether the degradation level stops the background work that can wait for hours, such as mail
// and sealing.
func (n *Node) backgroundPaused() bool {
	return n.levels.Level() >= region.NoBackground
}
