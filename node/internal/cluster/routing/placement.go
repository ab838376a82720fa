package routing

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

// margin is the difference in round-trip time below which two regions count as equally near. It exceeds the round trip
// between neighbouring data centres, because a hop between those would gain little and would concentrate the load.
const margin = 20 * time.Millisecond

// Placement tells which nodes are near a home's data. It also implements dispatch.Router, and so routes punches. It is
// safe for concurrent use.
type Placement struct {
	own      region.Name
	atHome   bool
	deployed func() upgrade.Version
	cluster  *region.Cluster
	router   *region.Router
	switches *region.Switches
	last     atomic.Pointer[layout]
}

// Database is what a Placement must know about the database.
type Database struct {
	AtHome   bool // it keeps data in its home region
	Deployed func() upgrade.Version
}

// NewPlacement returns the placement as the node self sees it.
func NewPlacement(self region.Member, cluster *region.Cluster, switches *region.Switches, db Database) *Placement {
	return &Placement{
		own: self.Region, atHome: db.AtHome, deployed: db.Deployed, cluster: cluster, switches: switches,
		router: region.NewRouter(self, cluster, switches),
	}
}

// layout is what Placement derives from a view of the cluster. It is computed once for each view and cached, because
// every punch consults it.
type layout struct {
	view   *region.View
	raised bool // the deployment had the newest version
	// near lists, in sorted order, the regions of the ready nodes closest to the primary. It is empty while any ready
	// node reports no distance, as on CockroachDB. Such a node divides the work by homes, and all nodes must agree
	// on which of them sweeps a company.
	near     []region.Name
	distance time.Duration // of the closest node
	workers  *region.View  // the members in the near regions, or all members
}

func (p *Placement) layout() *layout {
	view := p.cluster.Snapshot()
	l := p.last.Load()
	raised := p.deployed().Raised()
	if l == nil || l.view != view || l.raised != raised {
		l = newLayout(view)
		l.raised = raised
		// After the raise an older node still writes punches, but would never correct or sweep the companies that fell to it.
		if raised && slices.ContainsFunc(view.Members(), IsOlder) {
			l.workers = newLayout(region.NewView(view.Self, slices.DeleteFunc(slices.Clone(view.Members()), IsOlder))).workers
		}
		p.last.Store(l)
	}
	return l
}

// IsOlder reports whether a node runs a release before this one.
func IsOlder(m region.Member) bool { return upgrade.Version(m.NewestVersion) < upgrade.Newest } //nolint:gocritic // package slices passes values

func newLayout(view *region.View) *layout {
	l := &layout{view: view, workers: view}
	distances := make(map[region.Name]time.Duration)
	for _, m := range view.Members() {
		if m.State != region.Ready {
			continue
		}
		if m.DatabaseDistance == 0 {
			return l
		}
		if d, known := distances[m.Region]; !known || m.DatabaseDistance < d {
			distances[m.Region] = m.DatabaseDistance
		}
		if l.distance == 0 || m.DatabaseDistance < l.distance {
			l.distance = m.DatabaseDistance
		}
	}

	var workers []region.Member
	for _, name := range view.Regions() {
		if d, ready := distances[name]; ready && d <= l.distance+margin {
			l.near = append(l.near, name)
			workers = append(workers, view.In(name)...)
		}
	}
	// Degraded nodes pause some or all of their background work. If no near node is able to work, all nodes remain workers, because the
	// degradation of one region must not pause the background work of all homes.
	working := func(m region.Member) bool { return m.State == region.Ready && m.Load.Level < region.NoBackground }
	if len(l.near) < len(distances) && slices.ContainsFunc(workers, working) {
		l.workers = region.NewView(view.Self, workers)
	}
	return l
}

// firstNear returns the first of the preferred regions that is near, or else the first near region.
func (l *layout) firstNear(preferred ...region.Name) region.Name {
	for _, name := range preferred {
		if slices.Contains(l.near, name) {
			return name
		}
	}
	return l.near[0]
}

// staysLocal reports whether this node is as close to the primary as any other node. That can be true while this node is
// not ready, and so does not count towards near.
func (l *layout) staysLocal(own region.Name) bool {
	return len(l.near) == 0 || slices.Contains(l.near, own) || slices.ContainsFunc(l.view.In(own), func(m region.Member) bool {
		return m.Node == l.view.Self && m.DatabaseDistance <= l.distance+margin
	})
}

// Peers returns the nodes that are closer than this one to the data of a home, which is "" for a request without a
// known company. The caller must not change them.
func (p *Placement) Peers(home region.Name) []region.Member {
	switch l := p.layout(); {
	case p.atHome && home != p.own:
		return l.view.In(home)
	case p.atHome, l.staysLocal(p.own):
		return nil
	default:
		return l.view.In(l.firstNear(home))
	}
}

// AllPeers returns the nodes that Peers returns for any home.
func (p *Placement) AllPeers() (all []region.Member) {
	for _, name := range p.cluster.Snapshot().Regions() {
		if peers := p.Peers(name); len(peers) > 0 && peers[0].Region == name {
			all = append(all, peers...)
		}
	}
	return all
}

// Writer returns the region whose nodes should write a home's punches, and therefore also fold them. A punch takes only
// one round trip to the database, so forwarding it to a region that is closer to the primary, but not beside it, could
// only add latency.
func (p *Placement) Writer(home region.Name) region.Name {
	switch l := p.layout(); {
	case len(l.near) == 0:
		return home
	case l.distance > margin:
		return p.own
	default:
		return l.firstNear(home, p.own)
	}
}

// Route implements dispatch.Router.
func (p *Placement) Route(home region.Name, usable func(node string) bool) []region.Candidate {
	return p.router.Route(p.Writer(home), usable)
}

// Local implements dispatch.Router.
func (p *Placement) Local(home region.Name, usable func(node string) bool) bool {
	return p.router.Local(p.Writer(home), usable)
}

// Workers returns the cluster without the regions that are far from the data. Sweeps, webhooks and mail treat the
// companies of those regions like the companies of a lost region, and share them among the remaining nodes.
func (p *Placement) Workers() *region.View { return p.layout().workers }

// Works reports whether this node is among the Workers.
func (p *Placement) Works() bool { return len(p.Workers().In(p.own)) > 0 }
