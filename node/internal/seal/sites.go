package seal

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
)

// ownSites returns a test for the sites that a fold of the statement can read: those that the person's plan and schedules
// name, and those at which the person has punched.
func (s *Statement) ownSites() func(*attendance.Site) bool {
	sites := make(map[string]bool)
	planned := func(shift *attendance.Shift) {
		for ; shift != nil; shift = shift.Next {
			sites[shift.Site] = true
		}
	}
	for _, p := range s.Plan.Postings {
		sites[p.Site] = true
	}
	for _, dated := range s.Plan.Shifts {
		planned(dated.Shift)
	}
	for i := range s.Rules.Schedules {
		for _, shift := range s.Rules.Schedules[i].Cycle {
			planned(shift)
		}
	}
	sources := make(map[string]bool)
	for i := range s.Punches {
		sources[s.Punches[i].Source] = true
	}
	for i := range s.Corrections {
		sources[s.Corrections[i].Source] = true
	}
	for source := range sources {
		sites[sitesource.Site(source)] = true
	}
	return func(site *attendance.Site) bool {
		return sites[site.ID] || slices.ContainsFunc(site.Kiosks, func(kiosk string) bool { return sources[kiosk] })
	}
}

// withSites returns a copy of the rules that has only some sites, and no coordinates, because a site may be someone's home.
func (r *Rules) withSites(keep func(*attendance.Site) bool) Rules {
	narrow := *r
	narrow.Settings = slices.Clone(r.Settings)
	for i := range narrow.Settings {
		all := narrow.Settings[i].Workplace
		if all == nil {
			continue
		}
		own := &attendance.Workplace{Jobs: all.Jobs}
		for j := range all.Sites {
			site := all.Sites[j]
			site.Area = nil
			// This choice is invalid without an area. It only marks days, so the hours are the same without it.
			if site.ClockIn == attendance.NearSite {
				site.ClockIn = ""
			}
			if keep(&site) {
				own.Sites = append(own.Sites, site)
			}
		}
		narrow.Settings[i].Workplace = own
	}
	return narrow
}

// Terms returns, by name, the parts of a statement's plan and rules that take effect by the period's last date. The sites
// come apart from their settings and without coordinates, because two versions of a statement may list different ones.
func (e *LogEntry) Terms() (plan, rules, sites map[string]any) {
	inPeriod := func(list []named) map[string]any {
		parts := make(map[string]any)
		for _, part := range list {
			if part.date <= e.To {
				parts[part.name] = part.value
			}
		}
		return parts
	}
	var siteList []named
	narrow := e.Statement.Rules.withSites(func(*attendance.Site) bool { return true })
	narrow.hideListedKinds(nil) // each version has references of its own
	for i := range narrow.Settings {
		s := &narrow.Settings[i]
		if s.Workplace == nil {
			continue
		}
		for j := range s.Workplace.Sites {
			site := &s.Workplace.Sites[j]
			siteList = append(siteList, named{site.ID + " " + s.EffectiveFrom.String(), s.EffectiveFrom, site})
		}
		s.Workplace.Sites = nil
	}
	revealed := e.revealedPlan()
	return inPeriod(revealed.named(e.From)), inPeriod(narrow.named()), inPeriod(siteList)
}
