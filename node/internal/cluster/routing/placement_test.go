package routing

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

// seenFrom has one node in each of us, eu and ap, with its distance in milliseconds. A negative one is draining.
func seenFrom(own region.Name, millis [3]int, atHome bool) *Placement {
	var members []region.Member
	for i, name := range []region.Name{"us", "eu", "ap"} {
		m := region.Member{Node: string(name), Region: name, State: region.Ready, PeerAddr: "peer:1"}
		if m.DatabaseDistance = (time.Duration(millis[i]) * time.Millisecond).Abs(); millis[i] < 0 {
			m.State = region.Draining
		}
		members = append(members, m)
	}
	cluster := new(region.Cluster)
	cluster.Set(region.NewView(string(own), members))
	return NewPlacement(region.Member{Node: string(own), Region: own}, cluster, new(region.Switches),
		Database{AtHome: atHome, Deployed: func() upgrade.Version { return upgrade.Previous }})
}

func TestWorkGoesToTheData(t *testing.T) {
	for name, c := range map[string]struct {
		millis      [3]int
		entry, home region.Name
		want        string // who serves a request, who writes a punch, and who sweeps
	}{
		"CockroachDB, away":                {[3]int{}, "ap", "eu", "eu eu [ap eu us]"},
		"CockroachDB, at home":             {[3]int{}, "eu", "eu", "eu eu [ap eu us]"},
		"one data centre":                  {[3]int{1, 2, 12}, "ap", "eu", "ap eu [ap eu us]"},
		"far from the primary":             {[3]int{1, 80, 190}, "ap", "eu", "us us [us]"},
		"at home, far from the primary":    {[3]int{1, 80, 190}, "eu", "eu", "us us [us]"},
		"beside the primary":               {[3]int{1, 80, 190}, "us", "ap", "us us [us]"},
		"after a failover":                 {[3]int{80, 1, 120}, "us", "us", "eu eu [eu]"},
		"the home is as near as any":       {[3]int{12, 1, 190}, "ap", "us", "us us [eu us]"},
		"no node beside the primary":       {[3]int{-1, 80, 190}, "ap", "eu", "eu ap [eu]"},
		"draining beside the primary":      {[3]int{-1, 80, 190}, "us", "eu", "us us [eu]"},
		"beside a node of 0.3":             {[3]int{1, 0, 190}, "ap", "eu", "ap eu [ap eu us]"},
		"the last node, far from the data": {[3]int{-1, -80, 190}, "ap", "eu", "ap ap [ap eu us]"},
	} {
		p := seenFrom(c.entry, c.millis, strings.HasPrefix(name, "CockroachDB"))
		server, usable := c.entry, func(string) bool { return true }
		for _, m := range p.Peers(c.home) {
			if server = m.Region; !slices.ContainsFunc(p.AllPeers(), func(other region.Member) bool { return other.Node == m.Node }) {
				t.Errorf("%s: no link is kept to %s", name, m.Node)
			}
		}
		writer := p.Route(c.home, usable)[0]
		if got := fmt.Sprintf("%s %s %s", server, writer.Region, p.Workers().Regions()); got != c.want || p.Local(c.home, usable) != writer.Local {
			t.Errorf("%s: got %q, want %q; Local is %t", name, got, c.want, p.Local(c.home, usable))
		}
		// Otherwise two nodes could each leave a company to the other.
		for _, other := range []region.Name{"us", "eu", "ap"} {
			if seenFrom(other, c.millis, p.atHome).Works() != slices.Contains(p.Workers().Regions(), other) {
				t.Errorf("%s: %s and %s disagree on the workers", name, c.entry, other)
			}
		}
	}
}

func TestHomesWorkWhileThePrimarysRegionIsDegraded(t *testing.T) {
	p := seenFrom("ap", [3]int{1, 80, 190}, false)
	members := slices.Clone(p.cluster.Snapshot().Members())
	members[2].Load.Level = region.NoBackground // us
	p.cluster.Set(region.NewView("ap", members))
	if !p.Works() || p.Writer("ap") != "us" {
		t.Errorf("%v sweep and %s writes, want every region and us", p.Workers().Regions(), p.Writer("ap"))
	}
}

func TestAnOlderNodeGetsNoCompaniesAfterTheRaise(t *testing.T) {
	near := region.Member{Node: "old", Region: "eu", State: region.Ready, DatabaseDistance: time.Millisecond}
	far := region.Member{Node: "new", Region: "us", State: region.Ready, DatabaseDistance: time.Second, NewestVersion: uint32(upgrade.Newest)}
	cluster := new(region.Cluster)
	cluster.Set(region.NewView(far.Node, []region.Member{near, far}))
	deployed := upgrade.Previous
	p := NewPlacement(far, cluster, new(region.Switches), Database{Deployed: func() upgrade.Version { return deployed }})
	if p.Works() {
		t.Error("before the raise the distant node works, although the older one is beside the database")
	}
	deployed = upgrade.Newest
	if workers := p.Workers().Members(); len(workers) != 1 || workers[0].Node != far.Node || p.Writer("us") != "eu" {
		t.Errorf("after the raise %v work and %s writes punches, want only the new node, and still eu", workers, p.Writer("us"))
	}
}
