package access

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// Grants, sessions and tokens store a manager's limit as one text, in their field Team. A limit to one team is that team's name.
// Any other limit is a list of items, each of which has this prefix, the letter t for a team or s for a site, and the name. No
// team's name, token claim or request parameter may contain a control character, so a caller cannot forge a limit.
const unit = "\x1f"

// Limit returns the teams and sites to which the grant limits a manager.
func (g Grant) Limit() board.Selection { return parseLimit(g.Team) }

// Limit returns the teams and sites to which the actor is limited as a manager.
func (a Actor) Limit() board.Selection { return parseLimit(a.Team) }

// parseLimit reads what formatLimit returned.
func parseLimit(text string) (s board.Selection) {
	if text != "" && !strings.HasPrefix(text, unit) {
		return board.Selection{Teams: []string{text}}
	}
	for item := range strings.SplitSeq(text, unit) {
		if item == "" {
			continue
		}
		switch item[0] {
		case 't':
			s.Teams = append(s.Teams, item[1:])
		case 's':
			s.Sites = append(s.Sites, item[1:])
		default: // a kind of limit from a later release is kept as a team that nobody is in
			s.Teams = append(s.Teams, unit+item)
		}
	}
	return s
}

// formatLimit returns the stored form of a selection's limit.
func formatLimit(s board.Selection) string {
	if len(s.Teams) == 1 && len(s.Sites) == 0 {
		return s.Teams[0]
	}
	var text strings.Builder
	write := func(kind string, names []string) {
		for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
			if name != "" {
				text.WriteString(unit + kind + name)
			}
		}
	}
	write("t", s.Teams)
	write("s", s.Sites)
	return text.String()
}

// Reaches is Identity.May for an actor who can have several teams or sites.
func (a Actor) Reaches(action auth.Action, employee string, m board.Member) bool {
	if a.Limit().Covers(m) {
		return a.May(action, employee, a.Team)
	}
	return a.May(action, employee, "")
}
