package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/notify"
)

// Access is the part of Store about roles and sign-ins.
type Access interface {
	signin.Database
	credential.Store
	AccessLimits(ctx context.Context, home, company string) (access.Limits, error)
	// Members returns the teams and sites of those of the people who are on the roster, without their zones.
	Members(ctx context.Context, home, company string, employees []string, look board.Look) (map[string]board.Member, error)
	InviteAs(ctx context.Context, by access.Actor, in access.Invite) ([]access.Invitation, error)
	InviteByMailAs(ctx context.Context, by access.Actor, home string, in access.Invite, now time.Time) (notify.Invited, error)
	RevokeAs(ctx context.Context, by access.Actor, company string, s access.SignOut) (ended int, err error)
}
