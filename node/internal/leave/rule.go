package leave

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	maxRules = 200
	// firstYear bounds how far back a balance that is carried over must be read.
	firstYear = 2000
)

// Accrual says how a year's allowance is earned.
type Accrual string

// The default is Yearly.
const (
	Yearly   Accrual = "yearly"   // all of it, however short the employment
	Prorated Accrual = "prorated" // the share of the year's dates within the employment
	Monthly  Accrual = "monthly"  // a twelfth at the end of each month, prorated likewise
	ByWork   Accrual = "worked"   // a percentage of the hours worked, up to the allowance
)

// Rule replaces the Allowance of a kind of leave from FromYear until the next rule for that kind. A company's rule without
// a quantity means that there is no limit. Whatever a person's rule leaves out is taken from the company's rule.
type Rule struct {
	Kind     string `json:"kind"`
	FromYear int    `json:"from_year"`
	ledger.Quantity
	Accrual   Accrual    `json:"accrual,omitempty"`
	Percent   float64    `json:"percent,omitzero"`
	CarryOver *CarryOver `json:"carry_over,omitzero"`
	// From, if set, is the rule's first date, in place of the start of FromYear.
	From attendance.Date `json:"from,omitzero"`
	// MaxBalance is the balance at which earning stops.
	MaxBalance ledger.Quantity `json:"max_balance,omitzero"`
}

// CarryOver moves the balance that remains at the end of a year into the next year. Its Quantity, if set, is the most that
// is moved.
type CarryOver struct {
	ledger.Quantity
	Expires string `json:"expires,omitempty"` // the last date on which it can be used, as MM-DD
}

// lastDate returns the date within a leave year on which carried leave expires, or zero if it does not. c may be nil.
func (c *CarryOver) lastDate(years YearStart, year int) attendance.Date {
	if c == nil {
		return 0
	}
	for _, calendarYear := range []int{year, year + 1} {
		date, err := attendance.ParseDate(fmt.Sprintf("%d-%s", calendarYear, c.Expires))
		if err == nil && years.YearOf(date) == year {
			return date
		}
	}
	return 0
}

func (r *Rule) start(years YearStart) attendance.Date {
	if r.From != 0 {
		return r.From
	}
	return years.First(r.FromYear)
}

func (r *Rule) validate() error {
	switch last := attendance.MaxDate.Time().Year(); {
	case r.FromYear < firstYear || r.FromYear > last:
		return punch.InvalidField("from_year", "must be %d to %d, is %d", firstYear, last, r.FromYear)
	case r.From != 0 && (r.From < NewYear(r.FromYear) || r.From >= NewYear(r.FromYear+2)):
		return punch.InvalidField("from_year", "must be the year of %s, is %d", r.From, r.FromYear)
	case r.IsSet() && r.MaxBalance.IsSet() && r.Unit() != r.MaxBalance.Unit():
		return punch.InvalidField("max_balance", "must be in %s, like its rule", r.Unit())
	case r.Accrual != "" && r.Accrual != Yearly && r.Accrual != Prorated && r.Accrual != Monthly && r.Accrual != ByWork:
		return punch.InvalidField("accrual", "must be yearly, prorated, monthly or worked")
	case r.Accrual == ByWork && (r.Percent <= 0 || r.Percent > 100):
		return punch.InvalidField("percent", "must be above 0 and at most 100, is %v", r.Percent)
	case r.Accrual != ByWork && r.Percent != 0:
		return punch.InvalidField("percent", "applies only if accrual is worked")
	}
	carry := cmp.Or(r.CarryOver, &CarryOver{})
	if r.IsSet() && carry.IsSet() && r.Unit() != carry.Unit() {
		return punch.InvalidField("carry_over", "must be in %s, like its rule", r.Unit())
	}
	const commonYear = 2001
	if carry.Expires != "" && carry.lastDate(0, commonYear) == 0 {
		return punch.InvalidField("expires", "must be a month and day that every year has, such as 03-31")
	}
	if err := validKind(r.Kind); err != nil {
		return err
	}
	if err := r.Check(false); err != nil {
		return err
	}
	if err := r.MaxBalance.Check(false); err != nil {
		return err
	}
	return carry.Check(false)
}

// rule returns the latest rule for a kind that begins on or before date. If there is none, it returns the kind's allowance
// as a Rule whose FromYear is zero.
func (p Policy) rule(kind string, years YearStart, date attendance.Date) (found Rule) {
	if i := p.index(kind); i >= 0 {
		found = Rule{Kind: kind, Days: p.Allowances[i].Days}
	}
	var latest attendance.Date
	for _, r := range p.Rules {
		if r.Kind != kind {
			continue
		}
		if start := r.start(years); latest <= start && start <= date {
			latest = start
			found = r
		}
	}
	return found
}

// Rule merges the company's and the person's rules for a kind of leave on the last day of a leave year. personal reports
// whether the quantity comes from the person's own policy.
func (a *Account) Rule(kind string, year int) (r Rule, personal bool) {
	return a.ruleOn(kind, a.years().Last(year))
}

func (a *Account) years() YearStart { return a.Company.YearStarts }

func (a *Account) ruleOn(kind string, date attendance.Date) (r Rule, personal bool) {
	if a.Company.index(kind) < 0 && a.Personal.index(kind) < 0 {
		return r, false
	}
	r = a.Company.rule(kind, a.years(), date)
	own := a.Personal.rule(kind, a.years(), date)
	if personal = own.IsSet() || (own.Kind != "" && own.FromYear == 0); personal {
		r.Quantity = own.Quantity
	}
	if own.Accrual != "" {
		r.Accrual = own.Accrual
		r.Percent = own.Percent
	}
	r.Kind = kind
	r.FromYear = max(r.FromYear, own.FromYear)
	r.CarryOver = cmp.Or(own.CarryOver, r.CarryOver)
	r.MaxBalance = cmp.Or(own.MaxBalance, r.MaxBalance)
	return r, personal
}

// SetAllowance makes q the person's allowance on a date, unless it is already. It edits the personal rule that has begun
// within the date's leave year, or else adds one from the start of that year.
func (a *Account) SetAllowance(kind string, date attendance.Date, q ledger.Quantity) error {
	current, _ := a.ruleOn(kind, date)
	if current.IsSet() && current.Unit() == q.Unit() && current.Value() == q.Value() {
		return nil
	}
	years := a.years()
	year := years.YearOf(date)
	own := a.Personal.rule(kind, years, date)
	rules := slices.Clone(a.Personal.Rules)
	if i := slices.Index(rules, own); i >= 0 && own.start(years) >= years.First(year) {
		rules[i].Quantity = q
	} else {
		own.Kind = kind
		own.FromYear = year
		own.From = 0
		own.Quantity = q
		rules = append(rules, own)
	}
	a.Personal = Policy{Allowances: append([]Allowance{}, a.Personal.Allowances...), Rules: rules}
	return a.Personal.Validate()
}
