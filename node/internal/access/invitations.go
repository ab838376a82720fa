package access

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
)

// MaxInvited bounds the people of one Invite.
const MaxInvited = 500

// Invite asks for one sign-in code for each of some people on the roster.
type Invite struct {
	Company        string
	Employees      []string
	CodeEnds, Ends time.Time
	// Maker and Sponsor have the same meaning as in enrol.Session. Both are empty for an operator.
	Maker, Sponsor string
	// Limited is set if the maker may not assign roles. She could use the codes herself, so they sign in as an employee
	// only, even after the invited person is promoted.
	Limited bool
	// Self is the maker's own employee id. A code that she creates for herself carries her roles even if Limited is set,
	// because it gives her no right that she does not already have.
	Self string
}

// MadeBy returns the invitation with the actor as its maker, or Forbidden if the actor may not make codes. For an
// operator it keeps whichever maker the invitation names. A manager of teams or sites must also pass CheckColleague for
// each invited person.
func (in Invite) MadeBy(by Actor) (Invite, error) {
	if err := by.Need(rights.MakeCode); err != nil && !by.ManagesSome() {
		return in, err
	}
	if !by.Has(auth.Operator) {
		in.Maker, in.Sponsor = by.Maker()
		in.Limited = !by.Governs()
	}
	return in, nil
}

// CarriesRoles reports whether an employee's code gives the roles that the roster has for that person. Otherwise it signs
// in as an employee only. That is always so if it is mailed to an unconfirmed address, because a manager may have entered
// her own address on a colleague's record.
func (in Invite) CarriesRoles(employee string, toUnconfirmedAddress bool) bool {
	return (!in.Limited || employee == in.Self) && !toUnconfirmedAddress
}

// Invitation is a code and the roles that it gives today.
type Invitation struct {
	Employee string      `json:"employee"`
	Code     string      `json:"code"`
	Roles    []auth.Role `json:"roles"`
}
