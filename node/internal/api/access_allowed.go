package api

import (
	"maps"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// allowed reads what package change must know in order to say what the caller may do with the people of a response. For most
// callers that takes no read.
func (a *API) allowed(c *call, look board.Look, employees ...string) (*change.Allowed, error) {
	allowed, unplaced := change.NewAllowed(c.by(), c.action, employees)
	if len(unplaced) == 0 {
		return allowed, nil
	}
	return allowed, a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		members, err := a.store.Members(c.ctx, home, c.caller.Company, unplaced, look)
		maps.Copy(allowed.Members, members)
		return err
	})
}

// allowedToDecide is allowed for a list of requests, where it also matters whether managers may approve their own.
func (a *API) allowedToDecide(c *call, employees []string) (*change.Allowed, error) {
	allowed, err := a.allowed(c, board.Look{Fresh: true}, employees...)
	if err != nil || !allowed.DecidesAboutHerself(employees) {
		return allowed, err
	}
	co, err := a.freshCompany(c)
	if err != nil {
		return nil, err
	}
	allowed.SelfApproval, err = a.approvesHerself(c, &co, employees)
	return allowed, err
}

// employeesOf returns the employee of each row.
func employeesOf[Row any](rows []Row, employee func(*Row) string) []string {
	ids := make([]string, len(rows))
	for i := range rows {
		ids[i] = employee(&rows[i])
	}
	return ids
}
