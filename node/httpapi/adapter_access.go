package httpapi

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/enrol"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/punch"
)

// newerAccess is what Deps.Sessions, Deps.Leavers and Deps.Contacts have gained since they were released.
type newerAccess struct {
	redeemCode func(ctx context.Context, code, token, device string) (enrol.Session, error)
	signOut    func(ctx context.Context, by access.Actor, company string, s access.SignOut) (ended int, err error)
	enrolledBy func(ctx context.Context, company, manager string) ([]enrol.Session, error)

	teams        optional.ManagerTeams[auth.Identity]
	formerTokens optional.FormerTokens[auth.Identity]
	reporters    optional.BoundContacts[board.Actor]
}

func (b *backend) adaptSessions(deps *Deps) {
	b.redeemCode = func(ctx context.Context, code, token, _ string) (enrol.Session, error) {
		return b.BeginSession(ctx, code, token)
	}
	if db, ok := deps.Sessions.(optional.SessionDevices); ok {
		b.redeemCode = db.BeginSessionOn
	}

	b.signOut = b.signOutRoleByRole
	b.enrolledBy = func(context.Context, string, string) ([]enrol.Session, error) { return nil, nil }
	if db, ok := deps.Sessions.(optional.SessionRevoker); ok {
		b.enrolledBy = db.EnrolledBy
		b.signOut = func(ctx context.Context, _ access.Actor, company string, s access.SignOut) (int, error) {
			return db.Revoke(ctx, company, s.Subject, s.Roles)
		}
	}
	// RevokeAs is preferred because the database's Revoke acts with an operator's rights instead of the caller's.
	if db := store.Of(deps.Sessions); db != nil {
		b.signOut = db.RevokeAs
	}
}

func (b *backend) signOutRoleByRole(ctx context.Context, _ access.Actor, company string, s access.SignOut) (ended int, err error) {
	for _, role := range s.Roles {
		n, err := b.EndSessions(ctx, company, role, s.Subject)
		if err != nil {
			return ended, err
		}
		ended += n
	}
	return ended, nil
}

func (b *backend) adaptCallers(deps *Deps) {
	var ok bool
	if b.teams, ok = deps.Leavers.(optional.ManagerTeams[auth.Identity]); !ok {
		b.teams = trustedTokens{}
	}
	if b.formerTokens, ok = deps.Leavers.(optional.FormerTokens[auth.Identity]); !ok {
		b.formerTokens = trustedTokens{}
	}
	if b.reporters, ok = deps.Contacts.(optional.BoundContacts[board.Actor]); !ok {
		b.reporters = unboundContacts{deps.Contacts}
	}
}

// trustedTokens takes a token at its word, because the program's Leavers knows neither teams nor earlier employments.
type trustedTokens struct{}

func (trustedTokens) Team(context.Context, auth.Identity) (string, error) { return "", nil }

func (trustedTokens) Changed(string) {}

func (trustedTokens) CheckToken(auth.Identity, string) error { return nil }

// unboundContacts passes reports on without the credential that made them.
type unboundContacts struct{ Contacts }

func (u unboundContacts) HeardFrom(_ board.Actor, company, source string, at time.Time) {
	u.Heard(company, source, at)
}

func (u unboundContacts) ReportFrom(_ board.Actor, company, source string, w punch.Waiting, at time.Time) {
	u.Report(company, source, w, at)
}
