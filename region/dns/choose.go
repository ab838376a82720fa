package dns

import (
	"cmp"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"net/netip"
	"slices"
	"time"

	"github.com/punchclock/punchclock/region"
)

// regionHealth has the addresses of a region's nodes, by the health of the nodes.
type regionHealth struct {
	// good: the node is ready, reaches its database and answers calls.
	good pool
	// commits: the node is good, and writes to its own region do not fail.
	commits pool
	// ready: the node is ready.
	ready []netip.Addr
	// lastKnown is the last value of ready that was not empty.
	lastKnown []netip.Addr
	evacuated bool // all lists but lastKnown are empty
	// capacity is the spare capacity of the good nodes, in units of which an idle ordinary node has 100.
	capacity float64
}

// pool is a list of addresses, and since when it has had any. The time is zero for a list that was never empty.
type pool struct {
	addrs []netip.Addr
	since time.Time
}

// returnAfter is how long a region must have been good again before clients return to it. A region that comes and goes
// faster would move all its clients each time. Caches keep an answer for up to maxTTL, so a shorter time would send some
// resolvers there and back within one answer.
const returnAfter = maxTTL

// snapshot has the health of all regions at one moment. It is immutable.
type snapshot struct {
	at         time.Time
	configured []region.Name // in the order of preference
	others     []region.Name // by name
	regions    map[region.Name]regionHealth
	shares     map[region.Name]uint8 // of the partly evacuated regions
}

// The reasons for an answer.
const (
	reasonGood  = "good"
	reasonReady = "ready" // every region is degraded
	reasonLast  = "last"  // no node is ready
)

// choice is a region and its addresses for an answer.
type choice struct {
	region region.Name
	reason string
	addrs  []netip.Addr
}

// family reports whether an address is of the requested family.
type family func(netip.Addr) bool

func either(netip.Addr) bool { return true }

// forApex chooses for clock.<zone>. The near regions come before all others.
func (p *snapshot) forApex(near []region.Name, of family) choice {
	return p.choose(near, of, func(s regionHealth) pool { return s.commits })
}

// forRegion chooses for a region's own name. A stuck database is no reason to choose another region: punches of its
// companies wait everywhere, and punches of other companies do not wait.
func (p *snapshot) forRegion(own region.Name, of family) choice {
	return p.choose([]region.Name{own}, of, func(s regionHealth) pool { return s.good })
}

// forClient applies partial evacuations to a choice. A client in a region's share gets what it would get if the region
// were evacuated, unless that answer is worse: no other region is good, or none has the requested family.
func (p *snapshot) forClient(client netip.Prefix, of family, choose func(*snapshot) choice) choice {
	usual := choose(p)
	if p.shares[usual.region] == 0 {
		return usual
	}
	key := client.Masked().String()
	if !inShare(key, p.shares[usual.region]) {
		return usual
	}
	without := *p
	without.regions = maps.Clone(p.regions)
	for name, share := range p.shares {
		if inShare(key, share) {
			without.regions[name] = regionHealth{lastKnown: p.regions[name].lastKnown, evacuated: true}
		}
	}
	moved := choose(&without)
	if moved.reason != reasonGood || (slices.ContainsFunc(usual.addrs, of) && !slices.ContainsFunc(moved.addrs, of)) {
		return usual
	}
	return moved
}

// inShare reports whether a client's network is among the given percentage of all networks. All servers agree, and a larger
// share includes every smaller one.
func inShare(network string, share uint8) bool {
	return crc32.ChecksumIEEE([]byte(network))%100 < uint32(share)
}

// Choose returns the addresses, of both families, from which a Server that has just started would answer a region's
// name. It needs no socket, and of deps only Cluster is required.
func Choose(deps Deps, own region.Name) []netip.Addr {
	return newSnapshot(nil, nil, deps, time.Now()).forRegion(own, either).addrs
}

// choose walks the tiers from best to worst, and returns the first region that has addresses in that tier. The order is
// first, then the configured regions, then all others as shared returns them. If no address has ever been known, the
// choice is empty.
//
// The preferred region is the first one that ever had addresses. If it ever had addresses of the requested family, only
// a region with such addresses may replace it, while there is one. Otherwise a name would lose its IPv6 addresses with
// its region. If it never had them, any region will do, because its clients use the other family.
func (p *snapshot) choose(first []region.Name, of family, best func(regionHealth) pool) choice {
	order := slices.Concat(first, p.configured, p.shared())
	preferred := slices.IndexFunc(order, func(r region.Name) bool { return len(p.regions[r].lastKnown) > 0 })
	if preferred < 0 {
		return choice{}
	}
	if !slices.ContainsFunc(p.regions[order[preferred]].lastKnown, of) {
		of = either
	}
	steady := func(s regionHealth) []netip.Addr {
		if p.at.Sub(best(s).since) < returnAfter {
			return nil
		}
		return best(s).addrs
	}
	current := func(s regionHealth) []netip.Addr { return best(s).addrs }
	good := func(s regionHealth) []netip.Addr { return s.good.addrs }
	ready := func(s regionHealth) []netip.Addr { return s.ready }
	lastKnown := func(s regionHealth) []netip.Addr { return s.lastKnown }
	inService := func(s regionHealth) []netip.Addr {
		if s.evacuated {
			return nil
		}
		return s.lastKnown
	}
	for _, tier := range []struct {
		reason string
		addrs  func(regionHealth) []netip.Addr
		of     family
	}{
		{reasonGood, steady, of},
		{reasonGood, current, of},
		{reasonReady, good, of},
		{reasonReady, ready, of},
		{reasonGood, current, either}, // the other family reaches a node
		{reasonReady, good, either},
		{reasonReady, ready, either},
		{reasonLast, inService, of},
		{reasonLast, lastKnown, of},
		{reasonLast, inService, either},
		{reasonLast, lastKnown, either},
	} {
		for _, name := range order {
			if addrs := tier.addrs(p.regions[name]); slices.ContainsFunc(addrs, tier.of) {
				return choice{name, tier.reason, addrs}
			}
		}
	}
	return choice{}
}

// shared returns the regions that have no configured order, in a random order weighted by spare capacity: a region with
// twice as much comes first twice as often. The clients of a lost region therefore do not all go to the same next one.
func (p *snapshot) shared() []region.Name {
	if len(p.others) < 2 {
		return p.others
	}
	// Draw an exponentially distributed time for each region, with its capacity as the rate, and sort by these times.
	rings := make(map[region.Name]float64, len(p.others))
	for _, name := range p.others {
		rings[name] = rand.ExpFloat64() / max(p.regions[name].capacity, 1) // even a full region gets a few clients
	}
	order := slices.Clone(p.others)
	slices.SortFunc(order, func(a, b region.Name) int { return cmp.Compare(rings[a], rings[b]) })
	return order
}

// maxRegions limits the memory of removed regions.
const maxRegions = 256

// newSnapshot returns the snapshot after before, which is nil for the first one.
func newSnapshot(before *snapshot, configured []region.Name, d Deps, now time.Time) *snapshot {
	p := &snapshot{at: now, configured: configured, regions: make(map[region.Name]regionHealth), shares: make(map[region.Name]uint8)}
	for _, name := range configured {
		p.regions[name] = regionHealth{}
	}
	view := d.Cluster.Snapshot()
	names := view.Regions()
	if d.Regions != nil {
		names = append(names, d.Regions()...)
	}
	for _, name := range names {
		p.regions[name] = regionHealth{}
	}
	if before != nil {
		for name, s := range before.regions {
			if _, known := p.regions[name]; known || len(p.regions) < maxRegions {
				p.regions[name] = regionHealth{lastKnown: s.lastKnown}
			}
		}
	}
	var stuck []region.Name
	if d.Stuck != nil {
		stuck = d.Stuck()
	}
	var suspects []string
	if d.Suspects != nil {
		suspects = d.Suspects()
	}
	for name, s := range p.regions {
		s.evacuated = d.Evacuated != nil && d.Evacuated(name)
		if !s.evacuated {
			s.fill(view.In(name), suspects)
		}
		if d.Share != nil {
			if share := d.Share(name); share > 0 {
				p.shares[name] = share
			}
		}
		if slices.Contains(stuck, name) { // as this node sees it, whatever their nodes report
			s.commits.addrs = nil
		}
		if before != nil {
			old := before.regions[name]
			s.good.follow(old.good, old, now)
			s.commits.follow(old.commits, old, now)
		}
		p.regions[name] = s
		if !slices.Contains(configured, name) {
			p.others = append(p.others, name)
		}
	}
	slices.Sort(p.others)
	return p
}

// follow sets since by comparison with the same pool in the previous snapshot. A region that is seen for the first time
// keeps the zero time, so it need not wait for returnAfter.
func (l *pool) follow(before pool, old regionHealth, now time.Time) {
	switch {
	case len(before.addrs) > 0:
		l.since = before.since
	case len(old.lastKnown) > 0:
		l.since = now
	}
}

// fill adds the addresses of the region's nodes.
func (s *regionHealth) fill(members []region.Member, suspects []string) {
	for _, m := range members {
		if m.State != region.Ready {
			continue
		}
		s.ready = union(s.ready, m.PublicAddrs)
		if !m.Load.DatabaseAway && !slices.Contains(suspects, m.Node) {
			s.good.addrs = union(s.good.addrs, m.PublicAddrs)
			s.capacity += free(m)
			if !m.Load.HomeStuck {
				s.commits.addrs = union(s.commits.addrs, m.PublicAddrs)
			}
		}
	}
	if len(s.ready) > 0 {
		s.lastKnown = s.ready
	}
}

// union adds the missing addresses. All nodes may have the address of one load balancer.
func union(addrs, more []netip.Addr) []netip.Addr {
	for _, a := range more {
		if !slices.Contains(addrs, a) {
			addrs = append(addrs, a)
		}
	}
	return addrs
}

// free returns what a node can still carry. A node that has not said its capacity counts as idle.
func free(m region.Member) float64 {
	used := min(float64(m.Load.InFlight)/float64(max(m.Load.Capacity, 1)), 1)
	if m.Load.Capacity == 0 {
		used = 0
	}
	return float64(max(m.Weight, 1)) * (1 - used)
}
