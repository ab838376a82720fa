package auth

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
)

// Owner is a manager who also has payroll access and assigns roles. Only the roster grants it, never a token's claim, and
// an owner's Identity.Role is Manager.
const Owner Role = "owner"

// ranked lists the roles by their precedence for Identity.Role. The scopes of an API key count as further roles of that key.
var ranked = [...]Role{
	Operator, Manager, Payroll, Employee, Kiosk, Owner,
	apikey.Role, apikey.ReadHours, apikey.ManagePeople, apikey.ManageShifts, apikey.RecordPunches, apikey.ClosePayRuns, apikey.ManageWages,
}

// roleSet has a bit for each role of ranked. A slice would make Identity incomparable.
type roleSet uint16

func setOf(roles ...Role) (s roleSet) {
	for _, r := range roles {
		if at := slices.Index(ranked[:], r); at >= 0 {
			s |= 1 << at
		}
	}
	return s
}

// WithRoles adds roles, ignoring unknown ones, and makes the highest one the Role. The caller sets Employee and Team.
func (i Identity) WithRoles(roles ...Role) Identity {
	i.also |= setOf(i.Role) | setOf(roles...)
	if i.Has(Owner) {
		i.also = i.also | setOf(Manager, Payroll)
		i.Team = ""
	}
	if at := slices.IndexFunc(ranked[:], i.Has); at >= 0 {
		i.Role = ranked[at]
		i.also &^= setOf(i.Role)
	}
	return i
}

// Has reports whether the caller holds a role.
func (i Identity) Has(r Role) bool { return i.Role == r || (i.also != 0 && i.also&setOf(r) != 0) }

// Roles returns every role of the caller, beginning with Role.
func (i Identity) Roles() []Role {
	return slices.DeleteFunc(slices.Clone(ranked[:]), func(r Role) bool { return !i.Has(r) })
}
