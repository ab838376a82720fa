package routing

import (
	"time"

	"github.com/punchclock/punchclock/region"
)

// KeepsPunch reports whether this node writes a company's punch itself because of a partial evacuation.
func (p *Placement) KeepsPunch(home region.Name, company string) bool {
	return p.Keeps(p.Writer(home), company)
}

// Keeps reports whether this node does a company's work itself, because a partial evacuation moves the company away from
// the region that would do it.
func (p *Placement) Keeps(from region.Name, company string) bool {
	return p.moved(from, company, func(view *region.View, m *region.Member) bool { return m.Node == view.Self })
}

// Withholds reports whether a company's clients should not be offered a region's endpoints, because a partial evacuation
// moves them to those of another region.
func (p *Placement) Withholds(from region.Name, company string) bool {
	return p.moved(from, company, func(_ *region.View, m *region.Member) bool { return m.PublicURL != "" })
}

// moved reports whether the company is in the region's evacuated share, and a suitable node elsewhere can take it.
func (p *Placement) moved(from region.Name, company string, suits func(*region.View, *region.Member) bool) bool {
	if p.switches.Get(region.Evacuation, from).Share == 0 { // the usual case, which every punch passes through
		return false
	}
	now := time.Now()
	view := p.cluster.Snapshot()
	if !p.inShare(from, company, now) {
		return false
	}
	members := view.Members()
	for i := range members {
		if m := &members[i]; suits(view, m) && m.State == region.Ready && !m.Load.DatabaseAway && !m.Load.HomeStuck &&
			!p.switches.Evacuated(m.Region, now) && !p.inShare(m.Region, company, now) {
			return true
		}
	}
	return false
}

func (p *Placement) inShare(of region.Name, company string, now time.Time) bool {
	return InEvacuatedShare(company, p.switches.Get(region.Evacuation, of).ShareAt(now))
}
