package dns

import (
	"net/netip"
	"slices"
	"testing"

	miekg "github.com/miekg/dns"

	"github.com/punchclock/punchclock/region"
)

func TestAShareOfTheClientsMoves(t *testing.T) {
	c, shares := newCluster(), map[region.Name]uint8{}
	s := mustNew(t, c, func(_ *Config, d *Deps) { d.Share = func(r region.Name) uint8 { return shares[r] } })
	// moved returns which of 1,000 networks are not sent to us-east.
	moved := func(name string) (list []int) {
		s.refresh()
		for i := range 1000 {
			reply := new(miekg.Msg).SetQuestion(name, miekg.TypeA)
			scope := s.resolve(reply, netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(i >> 8), byte(i), 0}), 24))
			if len(reply.Answer) == 0 || scope != 24 {
				t.Fatalf("%s has the answer %v with scope %d, want addresses for a /24", name, reply.Answer, scope)
			}
			if reply.Answer[0].(*miekg.A).A.To4()[2] != 1 {
				list = append(list, i)
			}
		}
		return list
	}
	for _, name := range []string{"clock.example.com.", "us-east.clock.example.com."} {
		var before []int
		for _, share := range []uint8{10, 50, 100} {
			shares["us-east"] = share
			now := moved(name)
			if off := len(now) - 10*int(share); off < -50 || off > 50 {
				t.Errorf("%s: %d%% moved %d of 1000 networks", name, share, len(now))
			}
			if slices.ContainsFunc(before, func(i int) bool { return !slices.Contains(now, i) }) {
				t.Errorf("%s: raising the share to %d%% brought a network back", name, share)
			}
			before = now
		}
	}
	shares["eu-west"] = 100
	c.set("ap-south", func(m *region.Member) { m.Load.DatabaseAway = true })
	if list := moved("clock.example.com."); len(list) > 0 {
		t.Errorf("%d networks moved although no region can take them", len(list))
	}
}
