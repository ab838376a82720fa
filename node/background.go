package node

import (
	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/region"
)

// pacer returns the rule by which this node's background work gives way to punches.
func (n *Node) pacer() overload.Pacer {
	return overload.Pacer{Share: overload.Share, Yield: n.gate.Yield, Slow: n.slow}
}

// slow reports whether the punches that this node writes for a home queue in the database.
func (n *Node) slow(home region.Name) bool {
	return n.dispatch.Queueing(home) > overload.SlowQueueing
}

// backgroundPaused reports whether the degradation level stops the background work that can wait for hours, such as mail
// and sealing.
func (n *Node) backgroundPaused() bool {
	return n.levels.Level() >= region.NoBackground
}
