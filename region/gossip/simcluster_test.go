package gossip

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/dns"
)

// simCluster runs real nodes with the product's timings and encryption on a simNet. As in the Terraform modules, the
// seeds are one load balancer per region.
type simCluster struct {
	*simNet
	t      *testing.T
	nodes  []*simNode // those that run
	byName map[string]*simNode
	busy   atomic.Bool // every node's load changes all the time
	stops  sync.WaitGroup

	suspicions      atomic.Int64 // failed probes
	falseSuspicions atomic.Int64 // those of a running node on the prober's side of the split
	falseRemovals   atomic.Int64 // removals of such a node from one view
}

type simNode struct {
	*testNode
	*simHost
	sim          *simCluster
	router       *region.Router
	databaseAway atomic.Bool
}

func newSimCluster(t *testing.T, members, regions int, loss float64, seed uint64) *simCluster {
	c := &simCluster{
		simNet: &simNet{regions: regions, loss: loss, routes: map[string][]*simHost{}, rand: rand.New(rand.NewPCG(seed, 0))},
		t:      t, byName: map[string]*simNode{},
	}
	t.Cleanup(func() { time.Sleep(time.Minute) }) // memberlist's last probes and streams time out
	var seeds []string
	for place := range regions {
		seeds = append(seeds, fmt.Sprintf("10.%d.1.1:7946", place))
	}
	for i := range members {
		c.add(i%regions, i/regions, seeds)
	}
	t.Cleanup(func() {
		c.kill(c.nodes)
		c.stops.Wait()
	})
	return c
}

func (c *simCluster) add(place, index int, seeds []string) {
	ip := netip.AddrFrom4([4]byte{10, byte(place), 0, byte(index + 1)})
	n := &simNode{sim: c, simHost: &simHost{
		net: c.simNet, address: netip.AddrPortFrom(ip, 7946), place: place,
		packets: make(chan *memberlist.Packet, 128), streams: make(chan net.Conn, 128),
	}}
	name := region.Name(fmt.Sprintf("region-%02d", place))
	n.testNode = mustNew(c.t, name, fmt.Sprintf("node-%02d", index), func(cfg *Config, deps *Deps, p *timings) {
		cfg.Seeds, cfg.Keys = seeds, [][]byte{bytes.Repeat([]byte{1}, 32)}
		cfg.Self.State, cfg.Self.PeerAddr, cfg.Self.PublicAddrs = region.Ready, ip.String()+":7400", []netip.Addr{ip}
		deps.Load = n.currentLoad
		*p = defaultTimings()
		p.listen = func(context.Context, netip.AddrPort, *log.Logger) (memberlist.NodeAwareTransport, error) {
			n.up.Store(true)
			return n.simHost, nil
		}
		p.tune = func(m *memberlist.Config) {
			w := simWatcher{m.Events, n}
			m.Events, m.Logger = w, log.New(w, "", 0)
		}
	})
	n.router = region.NewRouter(n.cfg.Self, n.cluster, &n.known)
	for _, addr := range []string{n.address.String(), seeds[place]} {
		c.routes[addr] = append(c.routes[addr], n.simHost)
	}
	c.nodes, c.byName[n.cfg.Self.Node] = append(c.nodes, n), n
}

// start starts the nodes within about five seconds, and returns the time from then until all use all others.
func (c *simCluster) start() time.Duration {
	for _, n := range c.nodes {
		if err := n.begin(c.t.Context()); err != nil {
			c.t.Fatal(err)
		}
		time.Sleep(time.Duration(c.chance()*float64(10*time.Second)) / time.Duration(len(c.nodes)))
	}
	return c.untilWhole()
}

func (c *simCluster) kill(nodes []*simNode) {
	for _, n := range nodes {
		n.up.Store(false)
		c.stops.Go(func() { _ = n.Close() })
	}
	c.nodes = c.where(func(n *simNode) bool { return n.up.Load() })
}

func (c *simCluster) where(ok func(*simNode) bool) []*simNode {
	return slices.DeleteFunc(slices.Clone(c.nodes), func(n *simNode) bool { return !ok(n) })
}

// until returns the time until ok holds for all running nodes at once. It checks as often as a DNS server refreshes.
func (c *simCluster) until(what string, ok func(*simNode) bool) time.Duration {
	c.t.Helper()
	began := time.Now()
	for i, passed := 0, 0; passed < len(c.nodes); {
		if ok(c.nodes[i]) {
			i, passed = (i+1)%len(c.nodes), passed+1
			continue
		}
		if time.Since(began) > 5*time.Minute {
			c.t.Fatalf("not so after %s: %s %s", time.Since(began), c.nodes[i].cfg.Self.Node, what)
		}
		passed = 0
		time.Sleep(200 * time.Millisecond)
	}
	return time.Since(began)
}

func (c *simCluster) untilAvoided(lost []*simNode) time.Duration {
	return c.until("avoids the lost nodes", func(n *simNode) bool { return n.avoids(lost) })
}

func (c *simCluster) untilWhole() time.Duration {
	// Counting members first saves most of the CPU time.
	took := c.until("sees all nodes", func(n *simNode) bool { return n.members.others()+1 >= len(c.nodes) })
	return took + c.until("uses all nodes", func(n *simNode) bool {
		answers := n.answers(c.nodes)
		return !slices.ContainsFunc(c.nodes, func(other *simNode) bool {
			return !answers[other.address.Addr()] || (other.place != n.place && !n.routesTo(other))
		})
	})
}

// traffic returns the bytes per second that the average node sends in at least the next 10 s. Nodes that start
// together report their loads together, so it measures whole periods of the reports, which are a stretched interval.
func (c *simCluster) traffic(interval time.Duration) float64 {
	period := interval * time.Duration((len(c.nodes)-1)/loadReporters+1)
	d := (10*time.Second + period - 1).Truncate(period)
	before := c.sent.Load()
	time.Sleep(d)
	return float64(c.sent.Load()-before) / d.Seconds() / float64(len(c.nodes))
}

func (n *simNode) currentLoad() region.Load {
	load := region.Load{Capacity: 1000, DatabaseAway: n.databaseAway.Load()}
	if n.sim.busy.Load() {
		load.InFlight = uint32(1000 * n.sim.chance())
	}
	return load
}

func (n *simNode) routesTo(other *simNode) bool {
	return !n.router.Route(other.cfg.Self.Region, func(node string) bool { return node == other.cfg.Self.Node })[0].Local
}

// answers returns the addresses that n's DNS answers for the regions of the nodes.
func (n *simNode) answers(nodes []*simNode) map[netip.Addr]bool {
	addrs, asked := map[netip.Addr]bool{}, map[int]bool{}
	for _, other := range nodes {
		if !asked[other.place] {
			asked[other.place] = true
			for _, a := range dns.Choose(dns.Deps{Cluster: n.cluster}, other.cfg.Self.Region) {
				addrs[a] = true
			}
		}
	}
	return addrs
}

// avoids reports whether the router chooses none of the nodes, and DNS answers with others.
func (n *simNode) avoids(lost []*simNode) bool {
	if slices.ContainsFunc(lost, n.routesTo) {
		return false
	}
	answers := n.answers(lost)
	return len(answers) > 0 && !slices.ContainsFunc(lost, func(other *simNode) bool { return answers[other.address.Addr()] })
}

// simWatcher counts one node's suspicions and removals.
type simWatcher struct {
	memberlist.EventDelegate
	n *simNode
}

func (w simWatcher) wrongAbout(name string) bool {
	other := w.n.sim.byName[name]
	return w.n.up.Load() && other.up.Load() && w.n.far.Load() == other.far.Load()
}

func (w simWatcher) NotifyLeave(other *memberlist.Node) {
	if w.wrongAbout(other.Name) {
		w.n.sim.falseRemovals.Add(1)
	}
	w.EventDelegate.NotifyLeave(other)
}

// Write reads memberlist's log, because there is no event for a suspicion.
func (w simWatcher) Write(line []byte) (int, error) {
	if rest, ok := strings.CutPrefix(string(line), "[INFO] memberlist: Suspect "); ok {
		w.n.sim.suspicions.Add(1)
		if name, _, _ := strings.Cut(rest, " "); w.wrongAbout(name) {
			w.n.sim.falseSuspicions.Add(1)
		}
	}
	return len(line), nil
}
