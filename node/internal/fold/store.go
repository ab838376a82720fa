package fold

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/region"
)

// Store is the database as a Folder needs it.
type Store interface {
	// Fold runs one transaction for companies of a home. It locks their rows in the table timesheets, reads a Sheet for
	// each, calls do, and stores the outcomes in the order of their changes. A company that is moving or has another home
	// is not passed to do, and is returned in skipped. do may run more than once, because the transaction may be retried.
	Fold(ctx context.Context, home region.Name, work []Work, known RulesVersions, do func([]Sheet) []Outcome) (skipped []string, err error)
	// Look reads what Fold would read, but without a lock and from data that is a few seconds old. Its sheets leave out
	// the punches that only pairing needs, so they are meant for attendance.InputsOf.
	//
	// Both Fold and Look give an employee the punches of the badges that the employee held. Punches under the employee's
	// own id count as well, unless that id was another employee's badge at the time.
	Look(ctx context.Context, home region.Name, work Work, known RulesVersions) (Sheet, error)
	// CompanyStates returns the companies of a home that are not moving, in the order of their ids, and the states of those
	// that have any.
	CompanyStates(ctx context.Context, home region.Name) ([]string, map[string]state.Set, error)
	// Employees returns employees of the roster in the order of their ids. Punched returns those with a punch whose id
	// day is day, which is the UTC date inside the punch's id.
	Employees(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	Punched(ctx context.Context, home region.Name, company string, day attendance.Date, after string, limit int) ([]string, error)
	// OnDate returns the employees who have a stored day on the date, or a punch with that id day.
	OnDate(ctx context.Context, home region.Name, company string, date attendance.Date, after string, limit int) ([]string, error)
	// Folded returns employees with a row in the roster or in days, in the order of their ids.
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	// Dates returns the dates of an employee that have a row.
	Dates(ctx context.Context, home region.Name, company, employee string, from, to attendance.Date) ([]attendance.Date, error)
	// Holders returns all holdings of the badges. An id that is not a badge has none.
	Holders(ctx context.Context, home region.Name, badges []Badge) ([]Holding, error)
	// FirstDay returns the first date with a punch or a day of the company.
	FirstDay(ctx context.Context, home region.Name, company string) (day attendance.Date, found bool, err error)
	// Missed returns the employees who have one of the selected punches and have not been folded since. Date is the
	// punch's id day. The result may leave out an employee who was folded while the punch was being committed.
	Missed(ctx context.Context, home region.Name, companies []string, punches Recorded, limit int) ([]Due, error)
	// Pending returns the refolds that are queued in the database, sorted by company and employee.
	Pending(ctx context.Context, home region.Name, companies []string, limit int) ([]Pending, error)

	// The remaining methods serve many companies with one statement.

	// DueAtHome returns a page of the days that must be folded again by the time until, in the order of their due times.
	// The page begins behind the day named by after, whose due time is at. If another page may follow, last is the due time
	// of this page's last day, and otherwise it is zero.
	DueAtHome(
		ctx context.Context, home region.Name, at time.Time, after Due, until time.Time, limit int,
	) (list []Due, last time.Time, err error)
	// WithPending returns at least the companies that have a refold which was queued after since. It may miss those of the
	// last seconds.
	WithPending(ctx context.Context, home region.Name, since time.Time) ([]string, error)
	// Done removes finished refolds from the queue. It leaves those whose Mark has changed since they were read.
	Done(ctx context.Context, home region.Name, rows []Pending) error
	// SmallCompanies returns, by company, the employees who have a punch or a day in the first span of its work, and also
	// its whole roster if roster is set. It leaves out companies with thousands of rows, which the caller reads in pages.
	SmallCompanies(ctx context.Context, home region.Name, work []Work, roster bool) (map[string][]string, error)
	// LookAtAll is Look for several companies.
	LookAtAll(ctx context.Context, home region.Name, work []Work, known RulesVersions) ([]Sheet, error)
	// SaveSweeps stores what the sweep knows of each company. It skips a company that is moving.
	SaveSweeps(ctx context.Context, home region.Name, sweeps map[string]Sweep) error
	// Sweeps returns what is stored for the companies. It leaves a handover empty if it has expired, or if the company's
	// rules or employees have changed since.
	Sweeps(ctx context.Context, home region.Name, companies []string) (map[string]Sweep, error)
	// RuleCache returns the compiled rules that the store itself uses, so that a node keeps one copy of them.
	RuleCache() *storedrules.Cache
}

// RulesVersions returns the version of the compiled rules that the caller holds for a company, empty for none.
type RulesVersions func(company string) string

// Outcome is what a fold of one company writes. It holds only what differs from the stored data.
type Outcome struct {
	Company     string
	Days        []NewDay
	Adjustments []Adjustment
	// Touched holds the days whose document stays the same, but whose fold metadata must be updated.
	Touched map[DayKey]Touched
	// Changes has the days that change, by employee, if any day of the sheet has to do with banked overtime. The store settles the hours
	// that these changes take from the bank before it writes the rest.
	Changes map[string]bank.Changes
	// Wider has the people for whom the fold writes nothing, because more of their dates must be folded together; see putOff.
	Wider []Span
}

// Touched is the fold metadata in a day's row, which is updated when a fold leaves the document as it is.
type Touched struct {
	FoldAgain   time.Time
	FoldVersion int
	Inputs      attendance.Inputs // differ from those in the document only for a closed day
}

// NewDay is a day that is not stored yet, or whose document differs from the stored one.
type NewDay struct {
	attendance.Day
	Document  string
	Revision  int64
	FoldAgain time.Time
}
