package access

import (
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// Colleague is a person whom a manager of teams or sites wants to invite or to sign out.
type Colleague struct {
	board.Member
	// Privileged says that the person is more than an employee: on the roster, or by a code for the role manager or payroll.
	Privileged bool
}

// ManagesSome reports whether the actor is a manager who is limited to teams or sites.
func (a Actor) ManagesSome() bool { return a.Reach(rights.ReplacePhones) == auth.Team }

// CheckColleague returns Forbidden unless a manager of teams or sites may invite a person, or sign the person out. c is zero
// for an id that is not on the roster, so that she cannot tell such an id from that of another team's employee.
//
// She could use the invitation herself. So it must be for a plain employee whose hours she already reads and corrects.
func (a Actor) CheckColleague(employee string, c Colleague) error {
	switch {
	case a.Is(employee):
		return punch.Errorf(punch.Forbidden, "add or sign out your own devices under Your account")
	case !a.Reaches(rights.ReplacePhones, employee, c.Member):
		return punch.Errorf(punch.Forbidden, "%s is not in your teams or at your sites; ask a manager of the whole company", employee)
	case c.Privileged:
		return punch.Errorf(punch.Forbidden, "%s is a manager or has payroll access; ask an owner", employee)
	}
	return nil
}
