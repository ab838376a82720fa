package console

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/region"
)

// Finding is something that an operator must know, in one line. The page has its own words for each kind.
type Finding struct {
	Kind   string `json:"kind"`
	Region string `json:"region,omitempty"`
	Ready  int    `json:"ready"` // nodes of the region that take punches
	Nodes  int    `json:"nodes"`
	// Around says that other regions carry the region's punches.
	Around bool `json:"around"`
	// Evacuated is set whatever the kind, because a worse finding must not hide an operator's switch.
	Evacuated bool `json:"evacuated,omitempty"`
	// Share is the percentage of a partial evacuation. Like Evacuated, it is set whatever the kind.
	Share    uint8 `json:"share,omitempty"`
	Practice bool  `json:"practice,omitempty"`
}

// These are the kinds of findings. The slice kinds ranks them by severity, so that an operator sees the worst first.
const (
	homeStuck       = "stuck"     // no write to the region's home succeeds
	regionLost      = "lost"      // no node of the region answers
	regionNotReady  = "not_ready" // nodes of the region answer, and none takes punches
	regionRefuses   = "refuses"   // nodes of the region refuse punches under overload
	regionPartly    = "partly"    // some nodes of the region take punches, and others do not
	regionEvacuated = "evacuated"
	regionShared    = "shared" // a share of the region's traffic is evacuated
	regionDegraded  = "degraded"
	regionEmpty     = "empty" // the database has the region, and no node was seen there
)

var kinds = []string{homeStuck, regionLost, regionNotReady, regionRefuses, regionPartly, regionEvacuated, regionDegraded, regionShared, regionEmpty}

// text formats the finding for a terminal.
func (f *Finding) text() string {
	if f.Share == 0 {
		return f.condition()
	}
	share := fmt.Sprintf("%s is %d%% evacuated.", f.Region, f.Share)
	if f.Practice {
		share += " This is a practice."
	}
	if f.Kind == regionShared {
		return share
	}
	return f.condition() + " " + share
}

func (f *Finding) condition() string {
	others := ""
	if f.Evacuated && f.Kind != regionEvacuated {
		others = fmt.Sprintf(" %s is evacuated.", f.Region)
	}
	if f.Around && f.Kind != homeStuck && f.Kind != regionEmpty {
		others += " Other regions take its punches."
	}
	switch f.Kind {
	case homeStuck:
		return fmt.Sprintf("The database does not take punches of companies in %s. Devices keep them.%s", f.Region, others)
	case regionLost:
		return fmt.Sprintf("No node of %s answers.%s", f.Region, others)
	case regionNotReady:
		return fmt.Sprintf("No node of %s is ready.%s", f.Region, others)
	case regionRefuses:
		return fmt.Sprintf("Nodes of %s are overloaded and refuse some punches. Devices send them again.", f.Region)
	case regionPartly:
		return fmt.Sprintf("%d of %d nodes of %s take punches.", f.Ready, f.Nodes, f.Region)
	case regionEvacuated:
		return fmt.Sprintf("%s is evacuated.%s", f.Region, others)
	case regionDegraded:
		return fmt.Sprintf("%s serves less than usual. Punches go first.", f.Region)
	default:
		return fmt.Sprintf("%s has no nodes.%s", f.Region, others)
	}
}

// findings judges the regions. It fills in Findings.
func (s *State) findings(nodes map[string]*followed, shown, now time.Time) {
	stuck := s.stuckHomes()
	taking := 0
	for _, r := range s.Regions {
		f := Finding{Region: r.Name, Evacuated: r.Evacuated, Share: r.Share, Practice: r.Practice}
		answering, limited := f.count(s, nodes, shown, now)
		f.Kind = f.judge(answering, limited, r.Evacuated, r.Level)
		if f.Kind == regionEmpty && (s.Stored.Homes == nil || s.Stored.Homes[r.Name].Companies > 0) {
			// The region is, or may be, the home of companies, so it has lost its nodes and gossip has since forgotten
			// them.
			f.Kind = regionLost
		}
		if stuck[r.Name] {
			f.Kind = homeStuck
		}
		// As long as gossip shows ready nodes in the region, it may be only this node that cannot reach them.
		f.Around = r.Ready == 0
		if f.Ready > 0 {
			taking++
		}
		if f.Kind != "" {
			s.Findings = append(s.Findings, f)
		}
	}
	for i := range s.Findings {
		s.Findings[i].Around = s.Findings[i].Around && taking > 0
	}
	slices.SortStableFunc(s.Findings, func(a, b Finding) int {
		return cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind))
	})
}

// count counts the nodes of the region. It returns how many answer, and whether one of them refuses punches.
func (f *Finding) count(s *State, nodes map[string]*followed, shown, now time.Time) (answering int, limited bool) {
	for name, node := range nodes {
		present := node.shown.Equal(shown)
		if string(node.member.Region) != f.Region || (!present && node.member.State == region.Draining) {
			continue // a node that shut down cleanly does not count as missing
		}
		f.Nodes++
		if node.answers(now) || (node.err == "" && len(node.samples) == 0) {
			answering++
			if present && node.member.State == region.Ready {
				f.Ready++
			}
		}
		limited = limited || (s.Figures[name].Limit > 0 && s.Figures[name].Refused > 0)
	}
	return answering, limited
}

// stuckHomes returns the homes to which no region can write.
func (s *State) stuckHomes() map[string]bool {
	stuck := make(map[string]bool)
	for _, f := range s.Flows {
		if f.Way == Closed {
			continue
		}
		all, seen := stuck[f.To]
		stuck[f.To] = f.Way == Stuck && (all || !seen)
	}
	return stuck
}

func (f *Finding) judge(answering int, limited, evacuated bool, level uint8) string {
	switch {
	case f.Nodes == 0:
		return regionEmpty
	case answering == 0:
		return regionLost
	case evacuated:
		return regionEvacuated
	case f.Ready == 0:
		return regionNotReady
	case limited:
		return regionRefuses
	case f.Ready < f.Nodes:
		return regionPartly
	case level > 0:
		return regionDegraded
	case f.Share > 0:
		return regionShared
	default:
		return ""
	}
}
