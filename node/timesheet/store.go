package timesheet

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/region"
)

// Store is the database as a Folder needs it.
type Store interface {
	// Fold runs one transaction for companies of a home. It locks their rows in timesheets, then reads a Sheet for each, calls
	// do, and stores the outcomes in the order of their changes. A company that is not at this home, or that is moving, is
	// left out: do does not see it, and skipped names it. do may run more than once.
	Fold(ctx context.Context, home region.Name, work []Work, known RulesVersions, do func([]Sheet) []Outcome) (skipped []string, err error)
	// Look reads what Fold would read, a few seconds old and without a lock. Its sheets hold no punches that only pairing
	// needs: they are good for attendance.InputsOf alone.
	// Fold and Look give an employee the punches under the badges that the employee held. Punches under the employee's own
	// id count as well, unless that id was the badge of another employee at the time.
	Look(ctx context.Context, home region.Name, work Work, known RulesVersions) (Sheet, error)
	// Companies returns companies of a home that are not moving, in the order of their ids.
	Companies(ctx context.Context, home region.Name, after string, limit int) ([]string, error)
	// Employees returns employees of the roster in the order of their ids, and Punched those with a punch of an id day.
	Employees(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	Punched(ctx context.Context, home region.Name, company string, day attendance.Date, after string, limit int) ([]string, error)
	// OnDate returns employees with a punch of an id day, or with a day of that date.
	OnDate(ctx context.Context, home region.Name, company string, date attendance.Date, after string, limit int) ([]string, error)
	// Folded returns employees with a row in the roster or in days, in the order of their ids.
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	// Dates returns the dates of an employee that have a row.
	Dates(ctx context.Context, home region.Name, company, employee string, from, to attendance.Date) ([]attendance.Date, error)
	// Holders returns all holdings of badges. An id that is no badge has none.
	Holders(ctx context.Context, home region.Name, badges []Badge) ([]Holding, error)
	// FirstDay returns the first date with a punch or a day of the company.
	FirstDay(ctx context.Context, home region.Name, company string) (day attendance.Date, found bool, err error)
	// Due returns days of the companies that can have changed by time alone.
	Due(ctx context.Context, home region.Name, companies []string, now time.Time, limit int) ([]Due, error)
	// Missed returns employees with such a punch and without a fold since. Date is the id day. It may leave out an employee
	// who was folded while the punch was committed.
	Missed(ctx context.Context, home region.Name, companies []string, punches Recorded, limit int) ([]Due, error)
	// Pending returns work that waits in the database, in the order of companies and employees. Done removes those of some
	// rows of one company that have not changed since.
	Pending(ctx context.Context, home region.Name, companies []string, limit int) ([]Pending, error)
	Done(ctx context.Context, home region.Name, rows []Pending) error
}

// RulesVersions returns the version of the compiled rules that the caller holds for a company, empty for none.
type RulesVersions func(company string) string

// Outcome is what a fold of one company writes. Everything in it is a change.
type Outcome struct {
	Company     string
	Days        []NewDay
	Adjustments []Adjustment
	// Touched are days whose document stays as it is, but not what their rows say of the fold.
	Touched map[DayKey]Touched
}

// Touched is what a fold without another result changes in the row of a day.
type Touched struct {
	FoldAgain   time.Time
	FoldVersion int
	Inputs      attendance.Inputs // differ from those in the document only for a closed day
}

// NewDay is a day with another document than the stored one.
type NewDay struct {
	attendance.Day
	Document  string
	Revision  int64
	FoldAgain time.Time
}
