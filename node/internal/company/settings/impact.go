package settings

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// ImpactStore reads the inputs of folds.
type ImpactStore interface {
	FirstDay(ctx context.Context, home region.Name, company string) (attendance.Date, bool, error)
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	WorkSheet(ctx context.Context, home region.Name, work timesheet.Work) (timesheet.Sheet, error)
}

// ImpactScope says whose days are compared, and which of them are past.
type ImpactScope struct {
	Home  region.Name
	ID    string
	Today attendance.Date
	Now   time.Time
}

// Impact counts the days whose status, marks or hours would change. A day is one date of one person.
type Impact struct {
	Days    int `json:"days"`
	People  int `json:"people"`
	Closed  int `json:"closed_days"`
	Checked int `json:"checked_days"`
	// Exact is false when a limit ended the comparison, so that the counts are lower bounds.
	Exact bool `json:"exact"`
}

// The comparison is limited in size and time, because a user is waiting for it and it shares the node with punches.
const (
	maxDays   = 20_000
	maxPeople = 1000
	maxTime   = 5 * time.Second

	peoplePerRead = 25
	datesPerRead  = 62
)

// Impact counts the past days that the draft would change. It folds each day with and without the draft, going back from
// yesterday until it reaches the company's first day or one of the limits above. It does not compare with the stored days,
// because those may be out of date and waiting to be folded again.
func (d *Draft) Impact(ctx context.Context, store ImpactStore, co ImpactScope) (Impact, error) {
	limited, cancel := tempo.WithTimeout(ctx, maxTime)
	defer cancel()
	c := comparison{draft: d, store: store, company: co, people: make(map[string]bool)}
	err := c.run(limited)
	if limited.Err() != nil {
		err = ctx.Err()
	}
	c.People = len(c.people)
	return c.Impact, err
}

type comparison struct {
	Impact
	draft   *Draft
	store   ImpactStore
	company ImpactScope
	people  map[string]bool
}

func (c *comparison) run(ctx context.Context) error {
	first, found, err := c.store.FirstDay(ctx, c.company.Home, c.company.ID)
	if err != nil {
		return err
	}
	from, to := c.draft.reach()
	from = max(from, first)
	to = min(to, c.company.Today-1)
	if !found || from > to {
		c.Exact = true
		return nil
	}
	ids, err := c.store.Folded(ctx, c.company.Home, c.company.ID, "", maxPeople+1)
	if err != nil {
		return err
	}
	for ; to >= from; to -= datesPerRead {
		for group := range slices.Chunk(ids, peoplePerRead) {
			if c.Checked >= maxDays {
				return nil
			}
			if err := c.compare(ctx, group, max(from, to-datesPerRead+1), to); err != nil {
				return err
			}
		}
	}
	c.Exact = len(ids) <= maxPeople
	return nil
}

func (c *comparison) compare(ctx context.Context, ids []string, from, to attendance.Date) error {
	work := timesheet.Work{Company: c.company.ID}
	for _, id := range ids {
		work.Spans = append(work.Spans, timesheet.Span{Employee: id, From: from, To: to})
	}
	sheet, err := c.store.WorkSheet(ctx, c.company.Home, work)
	if err != nil {
		return err
	}
	stored, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return err
	}
	drafted, err := c.draft.Rules(sheet.RuleSet)
	if err != nil {
		return err
	}
	for i := range sheet.Rows {
		row := &sheet.Rows[i]
		before := attendance.Fold(row.Timeline, stored, c.company.Now)
		after := attendance.Fold(row.Timeline, drafted, c.company.Now)
		c.Checked += len(before)
		for j := range before {
			a := &before[j]
			b := &after[j]
			// A day without punches is never stored for someone who is not in the roster, so it does not count.
			if sameResult(a, b) || (!row.Rostered && a.Inputs.Punches+b.Inputs.Punches == 0) {
				continue
			}
			c.Days++
			c.people[row.Employee] = true
			if slices.ContainsFunc(sheet.Periods, func(p timesheet.Period) bool { return p.Closed && p.From <= a.Date && a.Date <= p.To }) {
				c.Closed++
			}
		}
	}
	return nil
}

func sameResult(a, b *attendance.Day) bool {
	return a.Status == b.Status && slices.Equal(a.Marks, b.Marks) && SameHours(a, b)
}

// SameHours reports whether payroll gets the same figures for two days.
func SameHours(a, b *attendance.Day) bool {
	return a.Totals == b.Totals && a.Rounding.Round(a.Totals.Worked) == b.Rounding.Round(b.Totals.Worked) &&
		slices.Equal(a.Premiums, b.Premiums) && slices.Equal(a.OvertimeRates, b.OvertimeRates) && slices.Equal(a.AbsenceTotals, b.AbsenceTotals) &&
		slices.Equal(a.Shares, b.Shares)
}
