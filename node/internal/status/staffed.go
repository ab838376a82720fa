package status

import (
	"context"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// staffedEvery is how often staffedRegions samples the gossip view. It is several times shorter than the time that gossip
// needs to declare a node dead.
const staffedEvery = time.Second

// staffedRegions remembers the regions in which this node has seen a node. Gossip forgets dead nodes, so its view cannot
// tell a lost region from a new one.
type staffedRegions struct{ seen sync.Map }

func (s *staffedRegions) has(name region.Name) bool {
	_, found := s.seen.Load(name)
	return found
}

// WatchRegions samples the view until ctx ends.
func (r *Reporter) WatchRegions(ctx context.Context) {
	for range routine.NowAndTicks(ctx, staffedEvery) {
		for _, name := range r.Cluster.Snapshot().Regions() {
			r.staffed.seen.Store(name, true)
		}
	}
}
