package gossip

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/memberlist"

	"github.com/punchclock/punchclock/region"
)

// losesAnUpdate makes memberlist discard the first update that says Draining, as it does if a refutation overtakes it.
type losesAnUpdate struct{ lost atomic.Bool }

func (l *losesAnUpdate) NotifyAlive(n *memberlist.Node) error {
	if m, _ := decodeMeta(n.Meta); m.State == region.Draining && !l.lost.Swap(true) {
		return errors.New("overtaken")
	}
	return nil
}

func TestAStateThatMemberlistDiscardsIsSentAgain(t *testing.T) {
	loser := new(losesAnUpdate)
	lossy := fast()
	lossy.tune = func(c *memberlist.Config) {
		fast().tune(c)
		c.Alive = loser
	}
	nodes := mustCluster(t, 2, withTimings(lossy))
	nodes[0].SetState(region.Draining)
	eventually(t, "the other node sees the state", func() bool {
		m, ok := nodes[1].sees(nodes[0])
		return ok && m.State == region.Draining && loser.lost.Load()
	})
}
