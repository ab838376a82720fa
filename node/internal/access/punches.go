package access

import (
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/punch"
)

// CheckPunch returns Forbidden unless the actor may send a punch for an employee.
func (a Actor) CheckPunch(employee string) error {
	if !a.MayPunch(employee) {
		return forbid("employee", "this token may only punch for its own employee")
	}
	return nil
}

// Sender returns the sender to store with a punch for an employee.
//
// A fold applies a site's rule for clocking in to the punches that people send for themselves. It recognises those by the
// role employee, or by a manager's subject that equals the employee's id. But the subject of a work account is the
// provider's own id, and the role payroll outranks the role employee. In those cases a person's own punch is stored with
// the role employee. The subject still names the credential, and the fold needs no new input, so sealed
// statements give the same result.
//
// An API key sends punches as a kiosk does, whose late deliveries are not suspect. But its maker's punches count as her own.
func (a Actor) Sender(employee string) punch.Sender {
	role := a.Role
	unrecognised := role == auth.Payroll || (role == auth.Manager && a.Subject != employee)
	switch {
	case unrecognised && a.Person() == employee, role == apikey.Role && a.Is(employee):
		role = auth.Employee
	case role == apikey.Role:
		role = auth.Kiosk
	}
	return punch.Sender{Role: string(role), Subject: a.Subject}
}

// LateSender is Sender for a punch that arrives long after its time. A manager may send anyone's punch, so the subject then says
// whether she could have made the same entry as a correction.
func (a Actor) LateSender(employee string) punch.Sender {
	sender := a.Sender(employee)
	if sender.Role == string(auth.Manager) && !a.Is(employee) {
		limited := a.Reach(rights.MakeCorrection) != auth.Company
		sender.Subject = bearer.LateSender(sender.Subject, a.Person(), limited, a.Limit().Teams)
	}
	return sender
}

// LateTeams returns the teams to store with such a punch, one on each line. The subject has room for only a few of them.
func (a Actor) LateTeams(employee string) string {
	if a.Role != auth.Manager || a.Is(employee) || a.Reach(rights.MakeCorrection) == auth.Company {
		return ""
	}
	return strings.Join(a.Limit().Teams, "\n")
}

// BackDates reports whether the actor is a manager who has sent someone else's punch long after its time.
func (a Actor) BackDates(r *punch.Receipt) bool {
	return a.Role == auth.Manager && r.Employee != a.Person() && r.ReceivedAt.Sub(r.PunchedAt) > attendance.SentLateAfter
}

// CheckSender returns Forbidden unless the caller sent the punch, because only its sender may add afterwards where it was
// made.
func CheckSender(id punch.ID, sender, caller string) error {
	if sender != caller {
		return punch.Errorf(punch.Forbidden, "only the sender of punch %s may say where it was made", id)
	}
	return nil
}
