package board

import (
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
)

// Selection chooses people by team and site. Its zero value chooses everybody.
type Selection struct {
	// Teams and Sites are a manager's limit, which covers everyone in any of them. Both are empty if there is no limit.
	Teams, Sites []string
	// Team and Site are filters that a reader has asked for. They narrow the limit further.
	Team, Site string
	// Today is the date for which a query looks up people's sites. It is needed only if BySite is true.
	Today attendance.Date
}

// Everybody reports whether the selection has neither a limit nor a filter.
func (s Selection) Everybody() bool { return !s.Limited() && s.Team == "" && s.Site == "" }

// Limited reports whether the selection has a limit.
func (s Selection) Limited() bool { return len(s.Teams)+len(s.Sites) > 0 }

// BySite reports whether the selection depends on people's sites, and so on the date.
func (s Selection) BySite() bool { return len(s.Sites) > 0 || s.Site != "" }

// Filtered returns the selection with a reader's filters. A team that lies wholly within the limit replaces that limit, so that
// all who read this team share one simple query and its cached result.
func (s Selection) Filtered(team, site string) Selection {
	if team != "" && (!s.Limited() || slices.Contains(s.Teams, team)) {
		return Selection{Teams: []string{team}, Site: site}
	}
	s.Team = team
	s.Site = site
	return s
}

// CacheKey returns a text that differs for any two selections that may choose different people.
func (s Selection) CacheKey() string {
	if s.Everybody() {
		return ""
	}
	return fmt.Sprintf("%#v", s)
}

// Names lists the teams and sites of the limit, for a message.
func (s Selection) Names() string { return strings.Join(slices.Concat(s.Teams, s.Sites), ", ") }

// Covers reports whether a person is in one of the limit's teams, belongs to one of its sites, or is about to move to
// one.
func (s Selection) Covers(m Member) bool {
	return slices.Contains(s.Teams, m.Team) || slices.Contains(s.Sites, m.Site) || slices.Contains(s.Sites, m.NextSite)
}

// Insider returns a person whom the limit covers.
func (s Selection) Insider() (m Member) {
	if len(s.Teams) > 0 {
		m.Team = s.Teams[0]
	}
	if len(s.Sites) > 0 {
		m.Site = s.Sites[0]
	}
	return m
}

// Includes reports whether the limit of s covers everyone whom the limit of other covers.
func (s Selection) Includes(other Selection) bool {
	lacks := func(all, some []string) bool {
		return slices.ContainsFunc(some, func(name string) bool { return !slices.Contains(all, name) })
	}
	return !s.Limited() || (other.Limited() && !lacks(s.Teams, other.Teams) && !lacks(s.Sites, other.Sites))
}
