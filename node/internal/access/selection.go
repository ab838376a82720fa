package access

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
)

// Selection chooses people by team and site.
//
// It is encoded as text, so that it fits into every field that holds the name of one team: in a grant, a session, an
// auth.Identity and a board.Scope. A selection of one team is encoded as that team's name. Any other selection begins
// with a control character, which no team name, token claim or request parameter may contain. So a caller cannot forge a
// selection, and code that mistakes one for a team's name, as release 0.3 does, matches nobody.
type Selection struct {
	// Teams and Sites are a manager's limit, which covers everyone in any of them. Both are empty if there is no limit.
	Teams, Sites []string
	// Team and Site are filters that a reader has asked for. They narrow the limit further.
	Team, Site string
	// Today is the date, such as 2026-03-01, for which a query looks up people's sites. It is never stored.
	Today string
}

// unit, the ASCII unit separator, begins each item of an encoded selection. A letter for the item's kind follows, and
// then its value.
const unit = "\x1f"

// Several reports whether a text stands for more than the name of one team.
func Several(text string) bool { return strings.HasPrefix(text, unit) }

// Select reads what Selection.String returned.
func Select(text string) (s Selection) {
	if text != "" && !Several(text) {
		return Selection{Teams: []string{text}}
	}
	for item := range strings.SplitSeq(text, unit) {
		if item == "" {
			continue
		}
		kind := item[0]
		value := item[1:]
		switch kind {
		case 't':
			s.Teams = append(s.Teams, value)
		case 's':
			s.Sites = append(s.Sites, value)
		case 'T':
			s.Team = value
		case 'S':
			s.Site = value
		case 'D':
			s.Today = value
		default: // a kind of limit from a later release is kept as a team that nobody is in
			s.Teams = append(s.Teams, unit+item)
		}
	}
	return s
}

// String returns the text form of the selection, which Select reads.
func (s Selection) String() string {
	if s.Team != "" && (!s.limited() || slices.Contains(s.Teams, s.Team)) {
		s.Teams = []string{s.Team}
		s.Sites = nil
		s.Team = ""
	}
	if len(s.Teams) == 1 && s.Team == "" && !s.BySite() {
		return s.Teams[0]
	}
	var text strings.Builder
	write := func(kind string, values ...string) {
		for _, value := range slices.Compact(slices.Sorted(slices.Values(values))) {
			if value != "" {
				text.WriteString(unit + kind + value)
			}
		}
	}
	write("t", s.Teams...)
	write("s", s.Sites...)
	write("T", s.Team)
	write("S", s.Site)
	write("D", s.Today)
	return text.String()
}

func (s Selection) limited() bool { return len(s.Teams)+len(s.Sites) > 0 }

// BySite reports whether the selection depends on people's sites, and so on the date.
func (s Selection) BySite() bool { return len(s.Sites) > 0 || s.Site != "" }

// Names lists the teams and sites of the limit, for a message.
func (s Selection) Names() string { return strings.Join(slices.Concat(s.Teams, s.Sites), ", ") }

// Covers reports whether a person is in one of the limit's teams, belongs to one of its sites, or is about to move to
// one.
func (s Selection) Covers(m board.Member) bool {
	return slices.Contains(s.Teams, m.Team) || slices.Contains(s.Sites, m.Site) || slices.Contains(s.Sites, m.NextSite)
}

// Insider returns a person whom the limit covers.
func (s Selection) Insider() (m board.Member) {
	if len(s.Teams) > 0 {
		m.Team = s.Teams[0]
	}
	if len(s.Sites) > 0 {
		m.Site = s.Sites[0]
	}
	return m
}

// includes reports whether the limit of s covers everyone whom the limit of other covers.
func (s Selection) includes(other Selection) bool {
	lacks := func(all, some []string) bool {
		return slices.ContainsFunc(some, func(name string) bool { return !slices.Contains(all, name) })
	}
	return !s.limited() || (other.limited() && !lacks(s.Teams, other.Teams) && !lacks(s.Sites, other.Sites))
}

// Reaches is Identity.May for an actor who can have several teams or sites.
func (a Actor) Reaches(action auth.Action, employee string, m board.Member) bool {
	if Select(a.Team).Covers(m) {
		return a.May(action, employee, a.Team)
	}
	return a.May(action, employee, "")
}
