package payroll

import (
	"encoding/json/v2"
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/punch"
)

// Group chooses the people of an export: those in any of the teams or at any of the sites or, with Except, all others. Its
// zero value has everyone.
//
// A person belongs to one site only, that of the export's last date, so the files of different sites never pay anyone
// twice. The site filter of other reads would, because it lists someone who is about to move at both sites.
type Group struct {
	Teams, Sites []string
	Except       bool
	// Earlier has the people who count for the team that they have left.
	Earlier TeamMoves
}

// Has reports whether a person is in the group. If the group names sites, the person's Site must have been read.
func (g Group) Has(p *board.Person) bool {
	if len(g.Teams)+len(g.Sites) == 0 {
		return true
	}
	team := p.Team
	if move, found := g.Earlier[p.Employee]; found {
		team = move.From
	}
	named := slices.Contains(g.Teams, team) || slices.Contains(g.Sites, p.Site)
	return named != g.Except
}

// TeamMoves has, by employee, the changes of team since a run's first file by team. A team has no dates, so such a change would put the
// person into two of the run's files, or into none.
type TeamMoves map[string]TeamMove

// TeamMove is a person's first and latest team.
type TeamMove struct{ From, To string }

// Add notes the changes of team in an audit entry about an employee. Entries must come in the order of their times.
func (m TeamMoves) Add(record *history.Record) {
	teamIn := func(values history.Values) (team string) {
		_ = json.Unmarshal(values["team"], &team) // the member is missing for someone without a team
		return team
	}
	for _, d := range record.Changes {
		from := teamIn(d.Old)
		to := teamIn(d.New)
		if d.Old == nil || from == to { // a new person has left no team
			continue
		}
		if earlier, found := m[record.Employee]; found {
			from = earlier.From
		}
		m[record.Employee] = TeamMove{from, to}
	}
}

// CheckMoves refuses a file if somebody has joined or left the group's teams.
func (g Group) CheckMoves(moves TeamMoves) error {
	const mostNamed = 20
	crossed := slices.DeleteFunc(slices.Sorted(maps.Keys(moves)), func(employee string) bool {
		return slices.Contains(g.Teams, moves[employee].From) == slices.Contains(g.Teams, moves[employee].To)
	})
	if len(crossed) == 0 {
		return nil
	}
	if len(crossed) > mostNamed {
		crossed = append(crossed[:mostNamed], "…")
	}
	return &punch.Error{Code: punch.Conflict, Field: "moved", Message: "people have changed teams since the first file by team of these dates (" +
		strings.Join(crossed, ", ") + "), so the files could pay them twice or not at all; send moved=earlier for their teams of that time, " +
		"or moved=current if you replace the earlier files"}
}

// HadTeam reports whether somebody counts for a team that she has left.
func (g Group) HadTeam(team string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(g.Earlier)), func(move TeamMove) bool { return move.From == team })
}

// CheckGroup refuses a site that the company has never had, because a mistyped id would silently pay the wrong people.
func (r *Export) CheckGroup() error {
	sites := r.directory().sites
	for _, id := range r.Group.Sites {
		if _, known := sites[id]; !known {
			return punch.InvalidField("sites", "the company has no site with the id %q", id)
		}
	}
	return nil
}
