package access

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/punch"
)

// maxRevoked bounds how many subjects of a company may have a revocation, because every node holds all revocations in
// memory.
const maxRevoked = 50_000

// SignOut ends the links, codes and sessions of a subject in some roles.
type SignOut struct {
	Subject string
	Roles   []string
	Keep    *string // the digest of a session's token that stays valid
}

// Check returns Forbidden unless the actor may sign out the subject, whose roles on the roster are g. otherOwner says
// whether the company has an owner besides the subject, and matters only if LocksOutOwner is true.
//
// A manager of teams or sites must also pass CheckColleague. She ends only the role employee, because the subject may hold a
// manager's link, of which the database knows nothing.
func (s SignOut) Check(by Actor, g Grant, otherOwner bool) error {
	if by.Has(auth.Operator) {
		return nil
	}
	if !by.Governs() && (g.Has(auth.Payroll) || slices.Contains(s.Roles, string(auth.Payroll))) {
		return &punch.Error{Code: punch.Forbidden, Field: "subject", Message: "only an owner may sign out payroll or an owner"}
	}
	if by.ManagesSome() && !g.Privileged() && slices.Equal(s.Roles, []string{string(auth.Employee)}) {
		return nil
	}
	if err := by.Need(rights.MakeCode); err != nil {
		return err
	}
	if s.LocksOutOwner(g) && !otherOwner {
		return LastOwner(punch.Forbidden)
	}
	return nil
}

// LocksOutOwner reports whether the subject is an owner who would keep no session.
func (s SignOut) LocksOutOwner(g Grant) bool { return g.Has(auth.Owner) && s.Keep == nil }

// LastOwner returns the refusal of something that would leave a company without an owner.
func LastOwner(code punch.Code) error {
	return &punch.Error{Code: code, Field: "roles", Message: "this is the last owner; make someone else an owner first"}
}

// CheckRevocations refuses a sign-out or a demotion after which too many of a company's people would have a revocation.
// It is not applied to an operator's sign-out, so that a manager cannot protect herself by using up the limit.
func CheckRevocations(revoked int) error {
	if revoked > maxRevoked {
		return punch.Errorf(punch.Forbidden, "managers have revoked the access of %d people, which is their limit; ask an operator", maxRevoked)
	}
	return nil
}

// ErrJustRevoked refuses a new code or role from a manager who was demoted or signed out everywhere in the last three
// minutes. Nodes accept her old token until their next poll, and give a new token from an identity provider her old roles
// for up to two minutes. She could use that time to restore her access.
var ErrJustRevoked error = punch.Retryable(punch.Unavailable, time.Minute,
	"a manager cannot grant access for three minutes after being demoted or signed out everywhere", nil)
