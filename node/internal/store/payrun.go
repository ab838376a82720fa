package store

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

type payRunStore interface {
	// PayProfile returns the company's profile. In the same round trip it reads the rules and PeriodsSince into the request's memo.
	PayProfile(ctx context.Context, home, company string, since attendance.Date) (settings.Profile, error)
	// PeriodsSince returns, in the order of their dates, at least the periods that a reader of the dates from since on needs:
	//
	//   - those that end on or after that date;
	//   - the latest closed one before it, whose adjustments may be paid on those dates;
	//   - those with a name that a run on those dates could otherwise be given.
	PeriodsSince(ctx context.Context, home region.Name, company string, since attendance.Date) ([]timesheet.Period, error)
	// OpenPoints reads in one round trip what needs attention in a run. Only a company with sites can have marked days.
	OpenPoints(ctx context.Context, home, company string, run payroll.Run, hasSites bool) (payroll.OpenPoints, error)
	// SummedPeople returns the listed people in the same order. It adds up the stored figures of their days, and returns only
	// the other days.
	SummedPeople(ctx context.Context, home string, q *days.GridQuery, list []days.GridPosition, look board.Look) ([]days.SummedPerson, error)
	// WrongFigures returns the days from one date to another whose stored figures differ from those of their documents.
	WrongFigures(ctx context.Context, home, company string, from, to attendance.Date) ([]timesheet.DayKey, error)
	// OwnPay returns what people did that raises their own pay in a run. After an error it returns what it has found so far.
	OwnPay(ctx context.Context, home, company string, review payroll.Review) (payroll.OwnPayItems, error)
	// PeopleOfRun returns a page of the people of a span, ordered by id and without their days.
	PeopleOfRun(ctx context.Context, home string, s board.Span) (people []board.Person, more bool, err error)
	// RunSheets returns the hours and sign-offs of some people, in the same order and without their names and teams.
	RunSheets(ctx context.Context, home, company string, of change.RunPeople) ([]payroll.RunSheet, error)
	// FirstWorkDate returns the first date on which somebody worked or was on leave, or zero.
	FirstWorkDate(ctx context.Context, home, company string) (attendance.Date, error)
}
