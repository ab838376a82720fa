package effect

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// Store reads the records that a preview copies. A draft of nothing but rules uses only the first four methods.
type Store interface {
	FirstDay(ctx context.Context, home region.Name, company string) (attendance.Date, bool, error)
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	WorkSheet(ctx context.Context, home region.Name, work timesheet.Work) (timesheet.Sheet, error)
	Staff(ctx context.Context, home string, q *people.Query, look board.Look) ([]people.Person, time.Duration, error)

	Holders(ctx context.Context, home region.Name, badges []timesheet.Badge) ([]timesheet.Holding, error)
	PunchDetails(ctx context.Context, home, company string, days map[string][]attendance.Date, limit int) ([]punch.Request, error)
	LeaveLedger(ctx context.Context, home string, s board.Span, today attendance.Date) (*leave.Account, error)
}

// Scope says whose days are compared, and which of them are past.
type Scope struct {
	Home    region.Name
	Company string
	Today   attendance.Date
	Now     time.Time
	// Patience is how long the comparison may take.
	Patience time.Duration
}

const (
	// maxDays covers a quarter of MaxPeople. A user waits for the comparison, and it shares the node with punches.
	maxDays = 100_000
	// maxNamed is the largest roster whose names are looked up. A larger one is shown by ids.
	maxNamed = 100_000

	peoplePerRead = 50
	datesPerRead  = 62
)

var errTooManyDays = errors.New("the preview has compared enough days")

// comparison is a preview under way.
type comparison struct {
	Impact
	Scope
	draft *Draft
	store Store

	dates   map[string]dates              // to compare, by person
	punches map[string][]attendance.Punch // those of the draft, by the person for whom they count
	placed  map[attendance.ID]bool        // the ids of those punches

	checked, touched map[string]bool
	open, closed     map[string]*Change
}

// Preview folds each day that the draft can alter with and without the draft, beginning with the latest. A change without
// an end, such as a new rule, is followed from the company's first day to yesterday. Preview does not compare with the
// stored days, because those may be waiting for a fold.
func (d *Draft) Preview(ctx context.Context, store Store, scope Scope) (*Impact, error) {
	c := &comparison{
		Scope: scope, draft: d, store: store, dates: make(map[string]dates),
		punches: make(map[string][]attendance.Punch), placed: make(map[attendance.ID]bool),
		checked: make(map[string]bool), touched: make(map[string]bool), open: make(map[string]*Change), closed: make(map[string]*Change),
	}
	c.Exact = true
	limited, cancel := tempo.WithTimeout(ctx, scope.Patience)
	defer cancel()
	err := c.run(limited)
	if err != nil && (limited.Err() != nil || errors.Is(err, errTooManyDays)) {
		c.Exact = false
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	return &c.Impact, c.finish(ctx)
}

func (c *comparison) run(ctx context.Context) error {
	if c.draft.everyone == (dates{}) && len(c.draft.people) == 0 {
		return nil
	}
	past := dates{from: attendance.MaxDate, to: c.Today - 1}
	first, found, err := c.store.FirstDay(ctx, c.Home, c.Company)
	if err != nil {
		return err
	}
	if found {
		past.from = first
	}
	if err := c.placePunches(ctx, past); err != nil {
		return err
	}
	if err := c.chooseDates(ctx, past); err != nil {
		return err
	}
	if err := c.compareDays(ctx); err != nil {
		return err
	}
	return c.compareBalances(ctx)
}

func (c *comparison) chooseDates(ctx context.Context, past dates) error {
	choose := func(employee string, d dates, endless bool) {
		if endless {
			d = dates{max(d.from, past.from), min(d.to, past.to)}
		}
		if d.to != 0 && d.from <= d.to {
			c.dates[employee] = d
		}
	}
	c.Exact = c.Exact && !c.draft.cut
	for employee, e := range c.draft.people {
		choose(employee, e.dates, e.dates.to == attendance.MaxDate)
	}
	everyone := c.draft.everyone
	if max(everyone.from, past.from) > min(everyone.to, past.to) {
		return nil
	}
	ids, err := c.store.Folded(ctx, c.Home, c.Company, "", MaxPeople+1)
	c.Exact = c.Exact && len(ids) <= MaxPeople
	for _, employee := range ids[:min(len(ids), MaxPeople)] {
		choose(employee, everyone, true)
	}
	return err
}

// compareDays goes back in time by windows of dates, so that a limit leaves out the oldest days of everyone.
func (c *comparison) compareDays(ctx context.Context) error {
	for len(c.dates) > 0 {
		var last attendance.Date
		for _, d := range c.dates {
			last = max(last, d.to)
		}
		first := last - datesPerRead + 1
		var spans []timesheet.Span
		for _, employee := range slices.Sorted(maps.Keys(c.dates)) {
			d := c.dates[employee]
			if d.to < first {
				continue
			}
			spans = append(spans, timesheet.Span{Employee: employee, From: max(d.from, first), To: d.to})
			c.dates[employee] = dates{d.from, first - 1}
			if d.from >= first {
				delete(c.dates, employee)
			}
		}
		for group := range slices.Chunk(spans, peoplePerRead) {
			if err := c.compareSpans(ctx, group); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *comparison) compareSpans(ctx context.Context, spans []timesheet.Span) error {
	if c.Checked >= maxDays {
		return errTooManyDays
	}
	sheet, err := c.store.WorkSheet(ctx, c.Home, timesheet.Work{Company: c.Company, Spans: spans})
	if err != nil {
		return err
	}
	stored, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return err
	}
	set := sheet.RuleSet
	if c.draft.rewrite != nil {
		set = c.draft.rewrite.RuleSet(set)
	}
	drafted, err := c.draft.rules.Rules(set)
	if err != nil {
		return err
	}
	for i := range sheet.Rows {
		t := sheet.Rows[i].Timeline
		edited := c.edited(t)
		before := attendance.Fold(t, stored, c.Now)
		after := attendance.Fold(edited, drafted, c.Now)
		c.Checked += len(before)
		c.checked[t.Employee] = true
		for j := range before {
			// A day without punches is never stored for someone who is not in the roster, so it does not count.
			if edited.Rostered || before[j].Inputs.Punches+after[j].Inputs.Punches > 0 {
				c.compareDay(t.Employee, &before[j], &after[j], sheet.Periods)
			}
		}
	}
	return nil
}

func (c *comparison) edited(t attendance.Timeline) attendance.Timeline {
	if c.draft.rewrite != nil {
		t.Shifts = slices.Clone(t.Shifts)
		for i := range t.Shifts {
			t.Shifts[i].Shift = c.draft.rewrite.Shift(t.Shifts[i].Shift)
		}
	}
	if e := c.draft.people[t.Employee]; e != nil {
		t = e.edit(t)
	}
	unmoved := slices.DeleteFunc(slices.Clone(t.Punches), func(p attendance.Punch) bool { return c.placed[p.ID] })
	own := slices.Clone(c.punches[t.Employee])
	stored := make(map[attendance.ID]*attendance.Punch)
	for i := range t.Punches {
		stored[t.Punches[i].ID] = &t.Punches[i]
	}
	for i := range own {
		if p := stored[own[i].ID]; p != nil {
			own[i] = *p // sending a punch again does not alter it
		}
	}
	t.Punches = slices.Concat(unmoved, own)
	return t
}

func (c *comparison) compareDay(employee string, before, after *attendance.Day, periods []timesheet.Period) {
	sameFigures := settings.SameHours(before, after)
	differs := !sameFigures || !slices.Equal(contentOf(before), contentOf(after))
	closed := slices.ContainsFunc(periods, func(p timesheet.Period) bool { return p.Closed && p.From <= before.Date && before.Date <= p.To })
	if !sameFigures || before.Status != after.Status || !slices.Equal(before.Marks, after.Marks) {
		c.Days++
		c.touched[employee] = true
		if closed {
			c.Closed++
		}
	}
	switch {
	case differs && closed:
		changeOf(c.closed, employee).addDay(before, after)
	case differs:
		changeOf(c.open, employee).addDay(before, after)
	}
}

func changeOf(changes map[string]*Change, employee string) *Change {
	if changes[employee] == nil {
		changes[employee] = &Change{Employee: employee}
	}
	return changes[employee]
}

// finish counts the people, and lists their changes with their names.
func (c *comparison) finish(ctx context.Context) error {
	c.People = len(c.touched)
	c.CheckedPeople = len(c.checked)
	if len(c.open)+len(c.closed) == 0 {
		return nil
	}
	query := &people.Query{Scope: board.Scope{Company: c.Company}, Limit: maxNamed}
	staff, _, err := c.store.Staff(ctx, string(c.Home), query, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	names := make(map[string]string, len(staff))
	for i := range staff {
		names[staff[i].ID] = staff[i].Name
	}
	list := func(changes map[string]*Change) (all []Change) {
		for employee, each := range changes {
			each.Name = names[employee]
			all = append(all, *each)
		}
		return all
	}
	c.Changes = list(c.open)
	c.ClosedChanges = list(c.closed)
	c.sort()
	return nil
}
