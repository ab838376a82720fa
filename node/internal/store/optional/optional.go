// Package optional declares the methods that were added after the interface that needs them had been released.
//
// A released interface cannot gain a method, because other programs implement it. So its consumer asks with a type
// assertion for one of the interfaces here, and otherwise falls back to what the released interface offers. A type
// assertion that no longer matches fails silently. To prevent that, package node assigns its own implementations to each
// of these interfaces, so that the compiler proves that a node never takes a fallback.
//
// A type parameter stands for the type of that name in timesheet, feed, board or auth. Those packages import this one, so
// it cannot import them.
package optional

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/enrol"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// VersionedPages extends httpapi.Pages with the version that the response to a visit names.
type VersionedPages interface {
	Version() string
}

// KnownStates extends httpapi.Homes with the states that a node knows without asking the database.
type KnownStates interface {
	KnownStates(ctx context.Context, company string) state.Set
}

// DayHistoryPages extends httpapi.Timesheet with a read of a day's history in pages of bounded size.
type DayHistoryPages[Change any] interface {
	DayHistoryPage(
		ctx context.Context, home region.Name, company, employee string, date attendance.Date, after int64,
	) (list []Change, more bool, err error)
}

// LatestPunches extends httpapi.Attendance with the latest punches of one employee.
type LatestPunches[Look any] interface {
	LatestPunches(ctx context.Context, home string, q punch.Query, look Look) ([]attendance.Stamp, error)
}

// SessionDevices extends httpapi.Sessions, so that a session records the kind of its device.
type SessionDevices interface {
	BeginSessionOn(ctx context.Context, code, token, device string) (enrol.Session, error)
}

// SessionRevoker extends httpapi.Sessions. It ends the sessions of several roles at once, and knows who invited whom.
type SessionRevoker interface {
	Revoke(ctx context.Context, company, subject string, roles []string) (ended int, err error)
	EnrolledBy(ctx context.Context, company, manager string) ([]enrol.Session, error)
}

// ManagerTeams extends httpapi.Leavers with the teams to which the roster limits a manager.
type ManagerTeams[Identity any] interface {
	Team(ctx context.Context, caller Identity) (string, error)
	Changed(company string)
}

// FormerTokens extends httpapi.Leavers with the refusal of signed tokens from an earlier employment.
type FormerTokens[Identity any] interface {
	CheckToken(caller Identity, token string) error
}

// BoundContacts extends httpapi.Contacts, so that each report of a source names the credential that made it.
type BoundContacts[Actor any] interface {
	HeardFrom(reporter Actor, company, source string, at time.Time)
	ReportFrom(reporter Actor, company, source string, w punch.Waiting, at time.Time)
}
