package access

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/punch"
)

// The functions in this file apply the table of package rights to a request of the API. They have every refusal that a
// handler can give a caller, so that handlers decide nothing themselves.

// Can reports whether the actor has a right for anybody.
func (a Actor) Can(action auth.Action) bool { return a.Reach(action) != auth.None }

// Check returns Forbidden unless the actor has a right for anybody.
func (a Actor) Check(action auth.Action) error {
	if !a.Can(action) {
		return punch.Errorf(punch.Forbidden, "a token of the role %s may not %s", a.Role, action)
	}
	return nil
}

// CheckOperation returns Forbidden unless the actor may call an operation, which the table lists under the action.
func (a Actor) CheckOperation(action auth.Action, operation string) error {
	if !a.IsKey() {
		return a.Check(action)
	}
	opening := rights.Table[string(action)].Operations[operation]
	switch {
	case slices.ContainsFunc(opening, func(scope string) bool { return a.Has(auth.Role(scope)) }):
		return nil
	case len(opening) == 0:
		return punch.Errorf(punch.Forbidden, "no API key may make this request; it needs a person's token")
	}
	return punch.Errorf(punch.Forbidden, "this request needs an API key with the scope %s", strings.Join(opening, " or "))
}

// FollowsRosterTeam reports whether the actor must be limited to the teams that the roster gives her. That is not needed for
// the session of an invited device, whose identity already has those teams and learns of a change sooner.
func (a Actor) FollowsRosterTeam(token string) bool {
	if a.Role != auth.Manager || a.Has(auth.Owner) {
		return false
	}
	_, session := enrol.TokenDigest(token)
	return !session || a.Employee == ""
}

// CheckAssigned is Check for an actor whom the roster may have limited since her token was checked.
func (a Actor) CheckAssigned(action auth.Action) error {
	if !a.Can(action) {
		return punch.Errorf(punch.Forbidden, "the roles of %s do not allow them to %s; an owner assigns roles", a.Person(), action)
	}
	return nil
}

// OnlyForTeam reports whether a right of the actor depends on each employee's team and site.
func (a Actor) OnlyForTeam(action auth.Action) bool { return a.Reach(action) == auth.Team }

// CheckEmployee refuses an employee who is outside the actor's reach. It calls member only if OnlyForTeam is true.
func (a Actor) CheckEmployee(action auth.Action, employee string, member func() (board.Member, error)) error {
	switch reach := a.Reach(action); {
	case reach == auth.None:
		return a.Check(action)
	case reach == auth.Company, employee != "" && a.Employee == employee:
		return nil
	case reach == auth.Own:
		return errOnlyOwn()
	}
	m, err := member()
	if err == nil && !a.Limit().Covers(m) {
		err = forbid("employee", "this token is for the employees of other teams or sites")
	}
	return err
}

// Narrow returns the employee to whom a list must be limited: the actor herself if she reaches nobody else, and otherwise
// the one whom she has asked for, if any.
func (a Actor) Narrow(action auth.Action, asked string) (employee string, err error) {
	switch {
	case a.Reach(action) > auth.Own:
		return asked, nil
	case a.Employee == "": // a list without an employee would have everybody
		return "", punch.Errorf(punch.Forbidden, "the token names no employee")
	case asked != "" && asked != a.Employee:
		return a.Employee, errOnlyOwn()
	}
	return a.Employee, nil
}

// Selects returns the teams and sites to which a list must be limited, with the filters that the actor has asked for.
func (a Actor) Selects(action auth.Action, team, site string) (board.Selection, error) {
	var limit board.Selection
	if a.OnlyForTeam(action) {
		limit = a.Limit()
		if team != "" && len(limit.Sites) == 0 && !slices.Contains(limit.Teams, team) {
			return limit, forbid("team", "this token is for the employees of the team "+limit.Names())
		}
	}
	return limit.Filtered(team, site), nil
}

// NarrowHistory limits a query to what the actor may read. If ofEmployee is true, the query's employee must also pass
// CheckEmployee. In a company without an owner, the managers of the whole company may read what an owner could.
func (a Actor) NarrowHistory(q *history.Query) (ofEmployee bool, err error) {
	q.Wages = a.Can(rights.ManageWages)
	if a.Can(rights.SeeWholeHistory) {
		return false, nil
	}
	kinds := history.ProfileKinds
	if q.Wages {
		kinds = append(slices.Clip(kinds), history.WagesKind)
	}
	beyondProfile := func(kind string) bool { return !slices.Contains(kinds, kind) }
	if q.Employee != "" && !slices.ContainsFunc(q.Kinds, beyondProfile) {
		if q.Kinds == nil {
			q.Kinds = kinds
		}
		return true, nil
	}
	q.Ownerless = true
	if !a.Can(rights.WriteRoster) {
		return false, history.OwnersOnly()
	}
	return false, nil
}

// SeesCosts reports whether the actor may see costs. managersMay is the choice of the company's owners.
func (a Actor) SeesCosts(managersMay bool) bool {
	return a.Can(rights.ManageWages) || (managersMay && a.Can(rights.ReadCosts))
}

// CheckCosts returns Forbidden unless SeesCosts is true.
func (a Actor) CheckCosts(managersMay bool) error {
	if !a.SeesCosts(managersMay) {
		return punch.Errorf(punch.Forbidden, "only owners and payroll see costs, unless an owner turns on managers_see_costs")
	}
	return nil
}

// RefuseAccount returns the refusal of someone whom an identity provider has signed in, but whose token Punchclock does not
// accept. It is final, because signing in again would give the same token.
func RefuseAccount(unaccepted error) error {
	return punch.Errorf(punch.Forbidden, "%s", punch.AsError(unaccepted).Message)
}

func errOnlyOwn() error {
	return forbid("employee", "this token may only read its own employee's records and make requests for that employee")
}

func forbid(field, message string) error {
	return &punch.Error{Code: punch.Forbidden, Field: field, Message: message}
}
