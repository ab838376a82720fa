package effect

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Store reads the records that a preview copies. A draft of nothing but rules uses only the first five methods, and
// BookedBanks in a company that banks overtime.
type Store interface {
	FirstDay(ctx context.Context, home region.Name, company string) (attendance.Date, bool, error)
	Periods(ctx context.Context, home region.Name, company string) ([]payperiod.Period, error)
	Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error)
	WorkSheet(ctx context.Context, home region.Name, work fold.Work) (fold.Sheet, error)
	Staff(ctx context.Context, home string, q *people.Query, look board.Look) ([]people.Person, time.Duration, error)

	Holders(ctx context.Context, home region.Name, badges []fold.Badge) ([]fold.Holding, error)
	PunchDetails(ctx context.Context, home, company string, days map[string][]attendance.Date, limit int) ([]punch.Request, error)
	LeavePolicy(ctx context.Context, home, company string) (leave.Policy, error)
	WageRates(ctx context.Context, home, company string, employees []string) (map[string]wages.Rates, error)
	LeaveLedgers(ctx context.Context, home string, q leave.LedgerQuery) ([]*leave.Account, error)
	BookedBanks(ctx context.Context, home string, q bank.Query) ([]*bank.Account, error)
}

// Scope says whose days are compared, and which of them are past.
type Scope struct {
	Home    region.Name
	Company string
	Today   attendance.Date
	Now     time.Time
	// Patience is how long the comparison may take.
	Patience time.Duration
	// Prices is nil unless the preview shows costs.
	Prices *wages.Options
}

const (
	// maxDays covers a quarter of MaxPeople. A user waits for the comparison, and it shares the node with punches.
	maxDays = 100_000
	// maxNamed is the largest roster whose names are looked up. A larger one is shown by ids.
	maxNamed = 100_000

	// datesAhead is how far a change without an end is followed into the future. Eight weeks show every common rotation.
	datesAhead = 8 * week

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

	periods []payperiod.Period
	drafted attendance.RuleSet
	banks   map[string]*banking
}

// Preview folds each day that the draft can alter with and without the draft. It begins with the open pay runs, because they are
// paid next. Leave balances, the dates ahead and the closed runs follow, so a limit leaves out what matters least. Preview does not
// compare with the stored days, because those may be waiting for a fold.
func (d *Draft) Preview(ctx context.Context, store Store, scope Scope) (*Impact, error) {
	c := &comparison{
		Scope: scope, draft: d, store: store, dates: make(map[string]dates),
		punches: make(map[string][]attendance.Punch), placed: make(map[attendance.ID]bool),
		checked: make(map[string]bool), touched: make(map[string]bool), open: make(map[string]*Change), closed: make(map[string]*Change),
		banks: make(map[string]*banking),
	}
	c.Exact = true
	if scope.Prices != nil {
		c.Cost = &Cost{Currency: scope.Prices.Currency, Decimals: scope.Prices.Decimals()}
	}
	limited, cancel := context.WithTimeout(ctx, scope.Patience)
	defer cancel()
	err := c.run(limited)
	if err != nil && (limited.Err() != nil || errors.Is(err, errTooManyDays)) {
		c.Exact = false
		c.uneven = !errors.Is(err, errTooManyDays) // Time can run out in the middle of a window.
		err = ctx.Err()
	}
	if err == nil {
		err = c.compareBanks()
	}
	if err != nil {
		return nil, err
	}
	c.UncheckedPast = !c.Exact && d.beginsBefore(scope.Today)
	return &c.Impact, c.finish(ctx)
}

func (c *comparison) run(ctx context.Context) error {
	if len(c.draft.everyone)+len(c.draft.people) == 0 {
		return nil
	}
	first, found, err := c.store.FirstDay(ctx, c.Home, c.Company)
	if err != nil {
		return err
	}
	if !found {
		first = c.Today
	}
	if c.periods, err = c.store.Periods(ctx, c.Home, c.Company); err != nil {
		return err
	}
	if err := c.placePunches(ctx, first); err != nil {
		return err
	}
	if err := c.chooseDates(ctx, first); err != nil {
		return err
	}

	if err := c.includeWeekChanges(ctx); err != nil {
		return err
	}

	firstOpen := min(timesheet.FirstOpen(c.periods), c.Today)
	if err := c.compareDays(ctx, span{firstOpen, c.Today - 1}); err != nil {
		return err
	}
	if err := c.compareBalances(ctx); err != nil {
		return err
	}
	if err := c.compareDays(ctx, span{c.Today, attendance.MaxDate}); err != nil {
		return err
	}
	return c.compareDays(ctx, span{attendance.MinDate, firstOpen - 1})
}

// chooseDates decides which days are compared. A change of the rules, or one without an end, is followed from the company's first
// day until some weeks after today or after its own beginning.
func (c *comparison) chooseDates(ctx context.Context, firstDay attendance.Date) error {
	bounded := func(all dates) dates {
		begins := all[0].from
		if endless := all[len(all)-1]; endless.to == attendance.MaxDate {
			begins = endless.from
		}
		// A change can alter the week before it begins, and those dates do not count towards the weeks ahead.
		last := max(c.Today, begins+week) + datesAhead
		c.Continues = c.Continues || all.extent().to > last
		return all.within(span{min(firstDay, c.Today), last})
	}
	c.Exact = c.Exact && !c.draft.cut
	for employee, e := range c.draft.people {
		c.dates[employee] = e.dates
		if len(e.dates) == 0 || e.dates.extent().to < attendance.MaxDate {
			continue
		}
		own := bounded(e.dates)
		for _, begins := range e.newLimits {
			if begins > c.Today {
				own.include(begins-week, begins+datesAhead)
			}
		}
		c.dates[employee] = own
	}
	if len(c.draft.everyone) == 0 {
		return nil
	}
	everyone := bounded(c.draft.everyone)
	if len(everyone) == 0 {
		return nil
	}
	ids, err := c.store.Folded(ctx, c.Home, c.Company, "", MaxPeople+1)
	c.Exact = c.Exact && len(ids) <= MaxPeople
	for _, employee := range ids[:min(len(ids), MaxPeople)] {
		own := slices.Clone(c.dates[employee])
		for _, s := range everyone {
			own.include(s.from, s.to)
		}
		c.dates[employee] = own
	}
	return err
}

// compareDays compares the days of a range by windows of dates, moving away from today. So what a limit leaves out is the same for
// everyone, and the preview can say how far it got.
func (c *comparison) compareDays(ctx context.Context, rest span) error {
	for {
		window, found := c.nextWindow(rest)
		if !found {
			return nil
		}
		if c.Checked >= maxDays {
			return errTooManyDays
		}
		var spans []fold.Span
		for _, employee := range slices.Sorted(maps.Keys(c.dates)) {
			for _, s := range c.dates[employee].within(window) {
				spans = append(spans, fold.Span{Employee: employee, From: s.from, To: s.to})
			}
		}
		for group := range slices.Chunk(spans, peoplePerRead) {
			if err := c.compareSpans(ctx, group); err != nil {
				return err
			}
		}
		c.CheckedFrom = min(cmp.Or(c.CheckedFrom, window.from), window.from)
		c.CheckedTo = max(c.CheckedTo, window.to)
		if window.from >= c.Today {
			rest.from = window.to + 1
		} else {
			rest.to = window.from - 1
		}
	}
}

// nextWindow returns the dates of a range that are nearest to today, and that somebody has to compare.
func (c *comparison) nextWindow(rest span) (window span, found bool) {
	var all dates
	for _, own := range c.dates {
		for _, s := range own.within(rest) {
			all.include(s.from, s.to)
		}
	}
	if len(all) == 0 {
		return span{}, false
	}
	affordable := (maxDays - c.Checked) / len(c.dates)
	length := attendance.Date(min(max(affordable, week), datesPerRead))
	window = all.extent()
	if window.from >= c.Today {
		window.to = min(window.to, window.from+length-1)
	} else {
		window.from = max(window.from, window.to-length+1)
	}
	return all.within(window).extent(), true
}

func (c *comparison) compareSpans(ctx context.Context, spans []fold.Span) error {
	sheet, err := c.store.WorkSheet(ctx, c.Home, fold.Work{Company: c.Company, Spans: spans})
	if err != nil {
		return err
	}
	stored, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return err
	}
	c.drafted = c.draft.rules.Set(sheet.RuleSet)
	if err := c.readBanks(ctx, spans, &sheet); err != nil {
		return err
	}
	drafted, err := attendance.NewRules(c.drafted)
	if err != nil {
		return err
	}
	rates, err := c.ratesOf(ctx, spans)
	if err != nil {
		return err
	}
	reaches, err := c.reachesOf(ctx, spans, rates, stored, drafted)
	if err != nil {
		return err
	}
	for i := range sheet.Rows {
		t := sheet.Rows[i].Timeline
		edited := c.edited(t)
		before := attendance.Fold(t, stored, c.Now)
		after := attendance.Fold(edited, drafted, c.Now)
		if c.Cost != nil {
			c.compareCosts(rates[t.Employee], version{t, stored, before}, version{edited, drafted, after}, reaches, sheet.Periods)
		}
		c.banks[t.Employee].note(version{t, stored, before}, version{edited, drafted, after}, rates[t.Employee])
		c.Checked += len(before)
		c.checked[t.Employee] = true
		removed := removals(before, after, lostPunches(&t, &edited), func() (was, is []attendance.Day) {
			return planned(t, stored, c.Now), planned(edited, drafted, c.Now)
		})
		for j := range before {
			if len(c.draft.punches) > 0 {
				if paid := summary.PaidDayOf(&before[j], &after[j], c.placed); len(paid.Ins) > 0 {
					c.Paid = append(c.Paid, paid)
				}
			}
			// A day without punches is never stored for someone who is not in the roster, so it does not count.
			if edited.Rostered || before[j].Inputs.Punches+after[j].Inputs.Punches > 0 {
				c.compareDay(t.Employee, dayPair{&before[j], &after[j], removed[j]}, sheet.Periods)
			}
		}
	}
	return nil
}

func (c *comparison) edited(t attendance.Timeline) attendance.Timeline {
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

// dayPair is a day without and with the draft.
type dayPair struct {
	before, after *attendance.Day
	removed       []Removed
}

func (c *comparison) compareDay(employee string, day dayPair, periods []payperiod.Period) {
	was := summary.OfDay(day.before)
	is := summary.OfDay(day.after)
	date := day.before.Date
	closed := isClosed(periods, date)
	ahead := !closed && date >= c.Today
	samePay := is.SamePay(&was)
	if !samePay || day.before.Status != day.after.Status || !slices.Equal(day.before.Marks, day.after.Marks) {
		c.Days++
		c.touched[employee] = true
		if closed {
			c.Closed++
		}
		if ahead {
			c.DaysAhead++
		}
	}
	if samePay && was.Waiting == is.Waiting && len(day.removed) == 0 && sameExceptions(day) && !gainsContent(day) {
		return
	}
	changes := c.open
	if closed {
		changes = c.closed
	}
	changeOf(changes, employee).addDay(day, ahead)
}

func isClosed(periods []payperiod.Period, date attendance.Date) bool {
	return slices.ContainsFunc(periods, func(p payperiod.Period) bool { return p.Closed && p.From <= date && date <= p.To })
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
	if c.Cost != nil && !c.Cost.differs {
		c.Cost = nil
	}
	if len(c.open)+len(c.closed) == 0 && c.Cost == nil {
		return nil
	}
	query := &people.Query{Company: c.Company, Limit: maxNamed}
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
			each.finish()
			all = append(all, *each)
		}
		return all
	}
	c.Cost.name(names)
	c.Changes = list(c.open)
	c.ClosedChanges = list(c.closed)
	c.sumUp()
	return nil
}
