package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// Released is the part of Store that releases up to 0.4 have published as methods of crdb.DB. It is the type of
// httpapi.Deps.App, so its methods must stay as they are.
type Released interface {
	// Roles and devices.
	RolesOf(ctx context.Context, home, company, employee string) (access.Grant, error)
	Devices(ctx context.Context, company, employee, current string) ([]access.Device, error)
	Kiosks(ctx context.Context, company string) ([]access.Device, error)

	// A company's profile, rules and kiosks.
	Profile(ctx context.Context, home, company string, look board.Look) (settings.Profile, time.Duration, error)
	RuleSet(ctx context.Context, company string) (*attendance.RuleSet, error)
	SourceNames(ctx context.Context, home, company string, look board.Look) (map[string]string, error)
	NameSource(ctx context.Context, company, source, name string) error
	RetireSource(ctx context.Context, company, source string, discardWaiting bool) error
	FirstDay(ctx context.Context, home region.Name, company string) (attendance.Date, bool, error)
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	WorkSheet(ctx context.Context, home region.Name, work timesheet.Work) (timesheet.Sheet, error)

	// People.
	Staff(ctx context.Context, home string, q *people.Query, look board.Look) ([]people.Person, time.Duration, error)
	Teams(ctx context.Context, home string, s board.Scope, look board.Look) ([]string, time.Duration, error)

	// The rota.
	Rota(ctx context.Context, home string, s board.Span, look board.Look) (rota.Page, time.Duration, error)
	SetCalendarLink(ctx context.Context, company, employee, hash string) error
	Calendar(ctx context.Context, home string, s board.Scope, accept func(rota.Link) bool) (rota.Page, error)

	// Leave.
	LeaveRequests(ctx context.Context, home string, q leave.Query) ([]leave.Request, error)
	LeaveAccount(ctx context.Context, home string, s board.Span) (*leave.Account, error)
	LeavePolicy(ctx context.Context, home, company string) (leave.Policy, error)

	// Days.
	Sheet(ctx context.Context, home region.Name, company string, span timesheet.Span) (timesheet.Sheet, error)
	FoldsPending(ctx context.Context, home, company string, to attendance.Date) (bool, error)
	GridEntries(ctx context.Context, home string, q *days.GridQuery, look board.Look) ([]days.GridPosition, error)
	GridPeople(ctx context.Context, home string, q *days.GridQuery, list []days.GridPosition, look board.Look) ([]board.Person, error)
	ExplainDay(ctx context.Context, home, company string, key timesheet.DayKey, now time.Time) (days.Explanation, error)
	MissingOuts(ctx context.Context, home string, s board.Span, look board.Look) ([]days.MissingOut, time.Duration, error)

	// Pay runs and their exports.
	PayRunChecklist(ctx context.Context, home, company string, run payroll.Run) (payroll.Checklist, error)
	PayRunAdjusted(ctx context.Context, home, company string, run payroll.Run) (bool, error)
	PayRunChanges(ctx context.Context, home string, s board.Span, after int64) ([]payroll.ExplainedAdjustment, error)
	ExportLayouts(ctx context.Context, home, company string) (payroll.Layouts, error)
	UsedAbsenceKinds(ctx context.Context, home, company string, limit int) ([]string, error)

	// E-mail.
	Subscriber(ctx context.Context, home, company, employee, key string) (*notify.Contact, error)
	SetMailPreference(ctx context.Context, company, employee string, p notify.Preference) error
}
