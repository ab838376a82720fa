package cluster

import (
	"fmt"
	"net"
	"slices"
	"strings"
	"syscall"
	"time"
)

// roundTrips are those of Config.Distance among the first three regions, which stand for Virginia, Ireland and Mumbai.
var roundTrips = [3][3]time.Duration{
	{0, 80 * time.Millisecond, 190 * time.Millisecond},
	{80 * time.Millisecond, 0, 120 * time.Millisecond},
	{190 * time.Millisecond, 120 * time.Millisecond, 0},
}

// furtherRoundTrip lies between any further region and each of the others.
const furtherRoundTrip = 120 * time.Millisecond

// RoundTrip returns the time that the lab adds to a call from one region to another.
func (c *Cluster) RoundTrip(from, to string) time.Duration {
	return c.cfg.between(c.regionNumber(from), c.regionNumber(to))
}

// between returns the round trip between two regions by their numbers from 1. Number 0 is for processes that belong to no
// region, such as the lab's clients, which are near every region.
func (c Config) between(a, b int) time.Duration {
	switch {
	case a == b || a == 0 || b == 0:
		return 0
	case c.Distance && max(a, b) <= len(roundTrips):
		return roundTrips[a-1][b-1]
	case c.Distance:
		return furtherRoundTrip
	case c.Networks:
		return c.RoundTrip
	default:
		return 0
	}
}

func (c *Cluster) describeDistance() string {
	if !c.cfg.Distance {
		return ""
	}
	var pairs []string
	regions := c.Regions()
	for i, from := range regions {
		for _, to := range regions[i+1:] {
			pairs = append(pairs, fmt.Sprintf("%s to %s %d ms", from, to, c.RoundTrip(from, to).Milliseconds()))
		}
	}
	text := "round trips " + strings.Join(pairs, ", ")
	switch {
	case c.Database.Engine == Postgres:
		return text + "; PostgreSQL is in " + regions[0]
	case c.Database.Engine == Cockroach && !c.cfg.Networks:
		return text + "; CockroachDB's servers reach each other WITHOUT delay"
	default:
		return text
	}
}

// link opens a proxy that lives as long as the workspace, and returns its address.
func (w *workspace) link(listen, target string, roundTrip func(net.Conn) time.Duration) (string, error) {
	p, err := listenProxy(listen, target, roundTrip)
	if err != nil {
		return "", err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.links = append(w.links, p)
	return p.addr, nil
}

func always(roundTrip time.Duration) func(net.Conn) time.Duration {
	return func(net.Conn) time.Duration { return roundTrip }
}

// linkDatabase returns the address at which the nodes of a region reach a database server, or the Proxy in front of it.
func (c *Cluster) linkDatabase(region string, h *host, addr string) (string, error) {
	place := h.region
	if place == AllRegions && c.cfg.postgresNetwork() == 0 {
		place = c.cfg.Regions[0] // with Networks too, because it runs in no region's network
	} else if c.cfg.Networks {
		return addr, nil
	}
	if !c.cfg.Distance || place == region {
		return addr, nil
	}
	ip, _, _ := net.SplitHostPort(addr)
	return c.ws.link(net.JoinHostPort(ip, "0"), addr, always(c.RoundTrip(region, place)))
}

// linkPeers gives a node a proxy to advertise. All regions learn the same address from gossip and call it from 127.0.0.1,
// so the proxy asks the operating system which node has opened each connection.
func (c *Cluster) linkPeers(n *Node) error {
	if !c.cfg.Distance || c.cfg.Networks {
		return nil
	}
	caller, err := chooseCallerFinder()
	if err != nil {
		return err
	}
	ip, _, _ := net.SplitHostPort(n.PeerAddr)
	n.advertised, err = c.ws.link(net.JoinHostPort(ip, "0"), n.PeerAddr, func(conn net.Conn) time.Duration {
		var pids []int
		regions := make(map[int]string)
		for _, other := range c.Nodes() {
			if p := other.current(); other.Region != n.Region && !p.exited() {
				pids = append(pids, p.pid())
				regions[p.pid()] = other.Region
			}
		}
		pid, err := caller(conn, pids)
		if err != nil {
			c.ws.log.Warn("a peer's connection is not delayed, because its caller is unknown", "node", n.Name, "error", err)
		}
		return c.RoundTrip(regions[pid], n.Region)
	})
	return err
}

// linkStandby delays the connections from one member of Patroni to the others' PostgreSQL, and returns the environment
// that it needs for that. Patroni gives all standbys the same address of the primary, but with PGHOSTADDR libpq keeps only
// the port and dials the member's own IP address, where a proxy listens on the port of each other member. That covers
// streaming, pg_basebackup and pg_rewind.
func (d *Database) linkStandby(hosts []*host, own int) (env []string, err error) {
	if !d.cfg.Distance || d.cfg.Networks {
		return nil, nil
	}
	ip := d.ws.host(own + 1)
	m := hosts[own].member
	for i, other := range hosts {
		if i == own {
			continue
		}
		_, port, _ := net.SplitHostPort(other.addr)
		listen := net.JoinHostPort(ip, port)
		if slices.Contains([]string{hosts[own].addr, m.api, m.peer, m.etcd.addr}, listen) {
			return nil, fmt.Errorf("proxy: %s: %w", listen, syscall.EADDRINUSE)
		}
		if _, err := d.ws.link(listen, other.addr, always(d.cfg.between(own+1, i+1))); err != nil {
			return nil, err
		}
	}
	return []string{"PGHOSTADDR=" + ip}, nil
}
