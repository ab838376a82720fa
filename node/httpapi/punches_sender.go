package httpapi

import (
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/punch"
)

// senderOf returns the sender to store with a punch for an employee.
//
// A fold applies a site's rule for clocking in to the punches that people send for themselves. It recognises those by the
// role employee, or by a manager's subject that equals the employee's id. But the subject of a work account is the
// provider's own id, and the role payroll outranks the role employee. In those cases a person's own punch is stored with
// the role employee. The subject still names the credential, and the fold needs no new input, so older nodes and sealed
// statements give the same result.
//
// An API key sends punches as a kiosk does, whose late deliveries are not suspect. But its maker's punches count as her own.
func senderOf(caller *auth.Identity, employee string) punch.Sender {
	role := caller.Role
	unrecognised := role == auth.Payroll || (role == auth.Manager && caller.Subject != employee)
	switch {
	case unrecognised && caller.Person() == employee, role == apikey.Role && caller.Is(employee):
		role = auth.Employee
	case role == apikey.Role:
		role = auth.Kiosk
	}
	return punch.Sender{Role: string(role), Subject: caller.Subject}
}
