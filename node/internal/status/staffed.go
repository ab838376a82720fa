package status

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store"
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

// usesAge is how long UnseenRegion trusts that a region has no companies, because counting them reads all companies.
const usesAge = time.Minute

// UnseenRegion returns a region in use in which this node sees no node, or nothing. A region is in use if it is the home of a company, or
// if this node has ever seen a node there. If the database does not answer, every region counts as in use.
func (r *Reporter) UnseenRegion(ctx context.Context) region.Name {
	ctx, cancel := r.Tempo.WithTimeout(ctx, companiesTimeout)
	defer cancel()
	view := r.Cluster.Snapshot()
	for _, name := range r.Regions.All() {
		if len(view.In(name)) > 0 {
			continue
		}
		if r.staffed.has(name) {
			return name
		}
		uses, err := r.uses.get(r.Clock(), r.Tempo.Poll(usesAge), func() ([]store.RegionUse, error) { return r.DB.RegionUses(ctx) })
		if err != nil || isHome(uses, string(name)) {
			return name
		}
	}
	return ""
}

func isHome(uses []store.RegionUse, name string) bool {
	return slices.ContainsFunc(uses, func(u store.RegionUse) bool { return u.Name == name && u.Homes > 0 })
}
