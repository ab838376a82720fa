package payroll

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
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
}

// Has reports whether a person is in the group. If the group names sites, the person's Site must have been read.
func (g Group) Has(p *board.Person) bool {
	if len(g.Teams)+len(g.Sites) == 0 {
		return true
	}
	named := slices.Contains(g.Teams, p.Team) || slices.Contains(g.Sites, p.Site)
	return named != g.Except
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
