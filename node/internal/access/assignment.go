package access

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// These limit the number of one manager's teams and sites, and the bytes of their text form. Each of her sessions carries
// that text, so the limits bound the space that her sessions take in the cache that punches rely on.
const (
	maxManaged     = 20
	maxManagedText = 1000
)

// Assignment is a Grant in the form that the API and the audit log use. A manager manages everyone who is in Team, in one
// of Teams or at one of Sites.
type Assignment struct {
	Roles []auth.Role `json:"roles"`
	Team  string      `json:"team,omitempty"`
	Teams []string    `json:"teams,omitempty"`
	Sites []string    `json:"sites,omitempty"`
}

// Assignment converts the grant, and lists its implied roles too. A limit of exactly one team goes into Team.
func (g Grant) Assignment() Assignment {
	a := Assignment{Roles: g.Complete().Roles}
	s := g.Limit()
	if len(s.Teams) == 1 && len(s.Sites) == 0 {
		a.Team = s.Teams[0]
	} else {
		a.Teams = s.Teams
		a.Sites = s.Sites
	}
	return a
}

// Grant returns the stored form, or an Invalid error that names the wrong field.
func (a Assignment) Grant() (Grant, error) {
	s := board.Selection{Teams: a.Teams, Sites: a.Sites}
	if a.Team != "" {
		s.Teams = append(slices.Clone(s.Teams), a.Team)
	}
	s.Teams = slices.Compact(slices.Sorted(slices.Values(s.Teams)))
	g := Grant{a.Roles, formatLimit(s)}
	switch {
	case a.Team != "" && !ValidTeam(a.Team):
		return g, punch.InvalidField("team", "must be at most %d bytes of UTF-8 without control characters", maxTeam)
	case slices.ContainsFunc(a.Teams, func(team string) bool { return !ValidTeam(team) }):
		return g, punch.InvalidField("teams", "must each have 1 to %d bytes of UTF-8 without control characters", maxTeam)
	case slices.ContainsFunc(a.Sites, func(site string) bool { return !punch.ValidSource(site) }):
		return g, punch.InvalidField("sites", punch.NameRule)
	case !s.Limited() && (a.Teams != nil || a.Sites != nil): // an empty choice must not give the whole company
		return g, punch.InvalidField("teams", "or sites must name at least one; leave both out for a manager of the whole company")
	case len(s.Teams)+len(s.Sites) > maxManaged || len(g.Team) > maxManagedText:
		return g, punch.InvalidField("teams", "and sites must together be at most %d, with at most %d bytes", maxManaged, maxManagedText)
	}
	return g, g.Validate()
}

// ValidTeam reports whether a text can be the name of a team.
func ValidTeam(name string) bool {
	return name != "" && len(name) <= maxTeam && usertext.IsLine(name)
}
