package auth

import (
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/rights"
)

// Action is something that a caller may want to do. Each route of the public API needs one. Package rights
// lists them.
type Action string

// Reach says for whom a caller may do something.
type Reach int

// The reaches. Each one includes the reach before it.
const (
	None    Reach = iota
	Own           // the employee of the token
	Team          // the employees of the token's team
	Company       // everyone in the company
)

func (r Reach) String() string { return [...]string{"none", "own", "team", "company"}[r] }

// Reach returns for whom the caller may do the action: the widest reach of any of its roles.
func (i Identity) Reach(a Action) Reach {
	if i.Role == apikey.Role {
		return i.reachOfKey(a)
	}
	p := rights.Table[string(a)].Roles
	if i.Team != "" {
		p.Manager = p.TeamManager
	}
	of := func(r Role, reach rights.Reach) Reach {
		if i.Has(r) {
			return Reach(reach)
		}
		return None
	}
	return max(of(Employee, p.Employee), of(Kiosk, p.Kiosk), of(Manager, p.Manager), of(Payroll, p.Payroll),
		of(Owner, p.Owner), of(Operator, p.Operator))
}

// May reports whether the caller may do the action for the employee of a team. An employee without a team has team "".
func (i Identity) May(a Action, employee, team string) bool {
	switch i.Reach(a) {
	case Company:
		return true
	case Team:
		return (i.Team != "" && i.Team == team) || (i.Employee != "" && i.Employee == employee && rights.Table[string(a)].Roles.Employee != rights.None)
	case Own:
		return i.Employee != "" && i.Employee == employee
	default:
		return false
	}
}
