package api

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/punch"
)

// maxGroupNames bounds the teams, and the sites, with which an export compares each person.
const maxGroupNames = 100

// payGroup reads the parameters that choose the people of an export.
func (p *parameters) payGroup() payroll.Group {
	g := payroll.Group{Teams: p.groupNames("teams"), Sites: p.groupNames("sites"), Except: p.flag("except")}
	if g.Except && len(g.Teams)+len(g.Sites) == 0 {
		p.fail(punch.InvalidField("except", "needs the teams or sites to leave out"))
	}
	return g
}

func (p *parameters) groupNames(parameter string) []string {
	malformed := func(name string) bool {
		return name == "" || len(name) > 200 || !utf8.ValidString(name) || strings.ContainsFunc(name, unicode.IsControl)
	}
	names := p.values[parameter]
	if len(names) > maxGroupNames || slices.ContainsFunc(names, malformed) {
		p.fail(punch.InvalidField(parameter, "may appear %d times, each with 1 to 200 bytes of UTF-8 and no control characters", maxGroupNames))
	}
	return names
}

// placeMoved settles the teams of those who have changed theirs since an earlier file, or refuses if the caller has not said how.
func (a *API) placeMoved(c *call, home string, q *payExportQuery, run *payroll.Export) error {
	if !q.ByTeam || q.moved == "current" {
		return nil
	}
	moves, err := a.store.TeamMoves(c.ctx, home, q.ExportQuery)
	if err != nil {
		return err
	}
	if q.moved == "" {
		return run.Group.CheckMoves(moves)
	}
	run.Group.Earlier = moves
	return nil
}

// checkGroup refuses a site or a team that the company does not have, because an export that leaves out a mistyped team
// would pay that team's people.
func (a *API) checkGroup(c *call, home string, run *payroll.Export) error {
	if err := run.CheckGroup(); err != nil || len(run.Group.Teams) == 0 {
		return err
	}
	teams, _, err := a.store.Teams(c.ctx, home, board.Scope{Company: c.caller.Company}, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	if len(teams) == people.MaxTeams {
		return nil // the list may be cut off, so it cannot prove that a team is missing
	}
	for _, team := range run.Group.Teams {
		if !slices.Contains(teams, team) && !run.Group.HadTeam(team) {
			return punch.InvalidField("teams", "nobody is in the team %q; check its spelling and capitals", team)
		}
	}
	return nil
}

// readSites gives a page of people their sites on the export's last date, if its group depends on them.
func (a *API) readSites(c *call, home string, q *payExportQuery, page []board.Person) error {
	if len(q.group.Sites) == 0 || len(page) == 0 {
		return nil
	}
	facts, err := a.store.KioskFacts(c.ctx, home, q.Company, page[0].Employee, page[len(page)-1].Employee, q.look())
	if err != nil {
		return err
	}
	for i := range page {
		page[i].Site = attendance.PostingOn(facts.Postings[page[i].Employee], q.To).Site
	}
	return nil
}
