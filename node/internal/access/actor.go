package access

import (
	"cmp"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// Actor is who makes a change. It is passed as an argument, and its zero value has no rights.
type Actor struct {
	auth.Identity
	// Logged names the actor in the audit log.
	Logged board.Actor
	// Session is the digest of the session token that the actor has shown, if any. New credentials record it as their origin.
	Session string
}

// Caller returns the actor who holds a token.
func Caller(id auth.Identity) Actor {
	role := id.Role
	if id.Has(auth.Owner) && !id.Has(auth.Operator) {
		role = auth.Owner
	}
	return Actor{Identity: id, Logged: board.Actor{Name: id.Subject, Role: string(role)}}
}

// Operator returns the actor for a command, which acts as an operator because it holds the database's credentials. The name
// is for the audit log, and is not verified.
func Operator(name string) Actor {
	return Actor{Role: auth.Operator, Logged: board.Actor{Name: name, Role: string(auth.Operator)}}
}

// Named returns an actor without rights. It names in the audit log someone who has shown no token, but a code or a link.
func Named(name, role string) Actor { return Actor{Logged: board.Actor{Name: name, Role: role}} }

// Node is the actor of the changes that a node makes by itself.
var Node = Named("node", "node")

// Governs reports whether the actor is an owner or an operator.
func (a Actor) Governs() bool { return a.Has(auth.Owner) || a.Has(auth.Operator) }

// AsOwner returns the employee id of an actor who is an owner. It is empty for an operator, whose subject could be any id.
func (a Actor) AsOwner() string {
	if !a.Has(auth.Owner) {
		return ""
	}
	return a.Person()
}

// IsKey reports whether the actor is a program with an API key.
func (a Actor) IsKey() bool { return a.Role == apikey.Role }

// IsEnrolledPayroll reports whether the actor has signed in with a code for payroll that an owner has made.
func (a Actor) IsEnrolledPayroll() bool { return a.Role == auth.Payroll && a.Sponsor != "" }

// Need returns Forbidden unless the actor may do an action for the whole company.
func (a Actor) Need(action auth.Action) error {
	if a.Reach(action) != auth.Company {
		return punch.Errorf(punch.Forbidden, "this caller may not %s", action)
	}
	return nil
}

// Maker returns the manager who grants access, and her sponsor. The sponsor is the manager who enrolled her, or she
// herself if no manager did. A sponsor could have used the enrolment code herself, so she also counts as a holder of the
// maker's token. Both results are empty for an operator.
func (a Actor) Maker() (maker, sponsor string) {
	if a.Role != auth.Manager {
		return "", ""
	}
	maker = a.Person()
	return maker, cmp.Or(a.Sponsor, maker)
}
