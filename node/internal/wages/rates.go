package wages

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// Document names a person's rates among her documents, and the Options among the company's.
	Document = "wages"
	// HistoryDocument has the last 100 changes that release 0.7 made to a person's rates. Later ones are in the audit log.
	HistoryDocument = "wages-history"
)

const (
	// MaxRates allows a yearly rise in five jobs over a working life.
	MaxRates = 200

	// These suit the weakest currencies, and keep the cost of a date far within an Amount.
	maxHourly = 10_000_000 * One
	maxSalary = 10_000_000_000 * One
)

// Per is the time for which a salary is paid.
type Per string

// The times of salaries.
const (
	Year  Per = "year"
	Month Per = "month"
	Week  Per = "week"
)

// Rate applies from a date until the next rate for the same job. A rate without a job is the person's own. A rate with neither
// amount ends the one before it.
type Rate struct {
	From attendance.Date `json:"from,omitzero"` // zero for a rate that has always applied
	Job  string          `json:"job,omitempty"`
	// Hourly pays every hour. Beside a salary it pays only overtime and supplements.
	Hourly *Amount `json:"hourly,omitzero"`
	Salary *Amount `json:"salary,omitzero"`
	Per    Per     `json:"per,omitempty"`
}

// Validate returns an Invalid error that names the wrong field. No message quotes an amount.
func (r *Rate) Validate() error {
	switch {
	case r.Hourly != nil && (*r.Hourly < 0 || *r.Hourly > maxHourly):
		return punch.InvalidField("hourly", "must be from 0 to %d", maxHourly/One)
	case r.From == 0 && !r.pays():
		return punch.InvalidField("hourly", "or salary is required, unless the rate has a date from which it ends an earlier one")
	case r.Salary == nil && r.Per != "":
		return punch.InvalidField("per", "applies only to a salary")
	case r.Salary == nil:
		return nil
	case *r.Salary < 0 || *r.Salary > maxSalary:
		return punch.InvalidField("salary", "must be from 0 to %d", maxSalary/One)
	case r.Job != "":
		return punch.InvalidField("job", "can have an hourly rate, but no salary")
	case !slices.Contains([]Per{Year, Month, Week}, r.Per):
		return punch.InvalidField("per", "must be year, month or week for a salary")
	}
	return nil
}

func (r *Rate) pays() bool { return r.Hourly != nil || r.Salary != nil }

// PaysLike reports whether two rates have the same amounts.
func (r *Rate) PaysLike(other *Rate) bool {
	same := func(a, b *Amount) bool { return a == b || (a != nil && b != nil && *a == *b) }
	return same(r.Hourly, other.Hourly) && same(r.Salary, other.Salary) && r.Per == other.Per
}

// Rates are all of one person's rates, ordered by date and job.
type Rates []Rate

func (list Rates) find(r *Rate) (int, bool) {
	return slices.BinarySearchFunc(list, r, func(have Rate, r *Rate) int {
		return cmp.Or(cmp.Compare(have.From, r.From), cmp.Compare(have.Job, r.Job))
	})
}

// At returns the rate that has the date and the job of r, or nil.
func (list Rates) At(r *Rate) *Rate {
	if i, found := list.find(r); found {
		return &list[i]
	}
	return nil
}

// Without returns a copy without the rate that has the date and the job of r.
func (list Rates) Without(r *Rate) Rates {
	if i, found := list.find(r); found {
		return slices.Delete(slices.Clone(list), i, i+1)
	}
	return list
}

// With returns a copy that has r in place of any rate with its date and job.
func (list Rates) With(r Rate) Rates {
	others := slices.Clone(list.Without(&r))
	i, _ := others.find(&r)
	return slices.Insert(others, i, r)
}

// On returns the latest rate for exactly this job on a date, or the zero Rate.
func (list Rates) On(date attendance.Date, job string) (current Rate) {
	for _, r := range list {
		if r.From <= date && r.Job == job {
			current = r
		}
	}
	return current
}

// hourly returns the rate of a job on a date, or else the person's own. It returns nil if she has neither.
func (list Rates) hourly(date attendance.Date, job string) *Amount {
	if ofJob := list.On(date, job).Hourly; ofJob != nil {
		return ofJob
	}
	return list.On(date, "").Hourly
}

// HasSalary reports whether any of the rates is a salary.
func (list Rates) HasSalary() bool {
	return slices.ContainsFunc(list, func(r Rate) bool { return r.Salary != nil })
}

func (list Rates) anyOn(date attendance.Date) bool {
	return slices.ContainsFunc(list, func(r Rate) bool {
		current := list.On(date, r.Job)
		return current.pays()
	})
}
