package adminapi

import (
	"fmt"
	"time"
)

// FoldFailure says that the answering node cannot fold the days of a home. It still takes punches.
type FoldFailure struct {
	Home  string    `json:"home"`
	Since time.Time `json:"since"`
	Cause string    `json:"cause"` // the latest error
}

// Replication is the state of PostgreSQL's replication.
type Replication struct {
	State   string `json:"state"`             // single, synchronous, asynchronous, no_standby or no_primary
	Warning string `json:"warning,omitempty"` // in the last three states, the consequence and the evidence
}

// LostRegions returns the regions that should have a live node and have none. Evacuated and unused regions need none.
func (s *Status) LostRegions() (names []string) {
	for _, r := range s.Regions {
		if r.Nodes == 0 && !r.Evacuated && !r.Unused {
			names = append(names, r.Name)
		}
	}
	return names
}

// warnings returns what an operator must not overlook in the tables.
func (s *Status) warnings() (list []string) {
	for _, r := range s.Regions {
		switch {
		case r.Nodes > 0:
		case r.Evacuated:
			list = append(list, r.Name+" has no live node and is evacuated")
		case r.Unused:
			list = append(list, r.Name+" has no live node and no companies")
		default:
			list = append(list, r.Name+" has no live node: start its nodes or evacuate it; see RUNBOOK.md#regionunreachable")
		}
	}
	if s.Replication != nil && s.Replication.Warning != "" {
		list = append(list, s.Replication.Warning)
	}
	s.Upkeep.Each(func(_, _, warning string) {
		if warning != "" {
			list = append(list, warning)
		}
	})
	for _, f := range s.FoldFailures {
		list = append(list, fmt.Sprintf("this node cannot fold days of %s since %s: %s; see RUNBOOK.md#nodecannotfold",
			f.Home, f.Since.UTC().Format(time.RFC3339), f.Cause))
	}
	return list
}
