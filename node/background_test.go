package node

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

func TestOnlyANodeThatForwardsPunchesGoesByTheRefusalsOfOthers(t *testing.T) {
	self := region.Member{Node: "a", Region: "eu-west", State: region.Ready}
	for _, refuses := range []bool{false, true} {
		n := &Node{self: self, cluster: new(region.Cluster), dispatch: new(dispatch.Dispatch)}
		n.placement = routing.NewPlacement(self, n.cluster, &n.switches, routing.Database{AtHome: true, Deployed: func() upgrade.Version { return upgrade.Previous }})
		load := region.Load{Refuses: refuses}
		n.cluster.Set(region.NewView("a", []region.Member{
			self, {Node: "b", Region: "eu-west", State: region.Ready, Load: load}, {Node: "c", Region: "us-east", State: region.Ready, Load: load},
		}))
		if own, other := n.slow("eu-west"), n.slow("us-east"); own || other != refuses {
			t.Errorf("while the others refuse (%t), the own home is slow: %t, and the other home: %t", refuses, own, other)
		}
	}
}
