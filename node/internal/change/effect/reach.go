package effect

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/employment"
)

// addRefolds notes the dates that a plan can alter. A plan has one range for each person, which is often far wider than a preview
// can afford. So only the dates near the changed records are taken from that range.
func (d *Draft) addRefolds(p *change.Plan) {
	near := datesNearRecords(p)
	for _, employee := range slices.Sorted(maps.Keys(p.Refold)) {
		if employee == "" {
			continue
		}
		refolded := dates{{p.Refold[employee].From, p.Refold[employee].To + week}}
		if around, dated := near[employee]; dated {
			refolded = around.within(refolded[0])
		}
		for _, s := range refolded {
			d.of(employee).dates.include(s.from, s.to)
		}
	}
}

// datesNearRecords returns the dates that a plan's records can alter, by employee. It leaves out the people whose records do not
// tell, such as the holders of a badge.
func datesNearRecords(p *change.Plan) map[string]dates {
	const reach = week + 1 // a night can count on the date after its own
	near := make(map[string]dates)
	add := func(employee string, from, to attendance.Date) {
		around := near[employee]
		around.include(from-reach, to+reach)
		near[employee] = around
	}
	for _, c := range p.Absences {
		add(c.Key.Employee, c.Key.Date, c.Key.Date)
	}
	for _, c := range p.Shifts {
		add(c.Key.Employee, c.Key.Date, c.Key.Date)
	}
	for _, c := range p.Assignments {
		add(c.Key.Employee, c.Key.Date, attendance.MaxDate)
	}
	for _, c := range p.People {
		add(c.Key, firstDifference(c.Old, c.New), attendance.MaxDate)
	}
	for _, c := range p.Badges {
		delete(near, c.Key.Badge)
		for _, holding := range []*change.Holding{c.Old, c.New} {
			if holding != nil {
				delete(near, holding.Employee)
			}
		}
	}
	if len(p.Corrections) > 0 {
		return nil
	}
	return near
}

// firstDifference returns the first date on which two records of a person can give other hours, or MaxDate if there is none.
func firstDifference(old, next *change.StoredPerson) attendance.Date {
	if old == nil || old.Zone != next.Zone {
		return attendance.MinDate
	}
	first := attendance.MaxDate
	if date, differ := employment.FirstDifference(old.Postings, next.Postings); differ {
		first = date
	}
	was := limitsOf(old)
	is := limitsOf(next)
	for _, date := range slices.Concat(was, is) {
		if slices.ContainsFunc(was, date.Equal) != slices.ContainsFunc(is, date.Equal) {
			first = min(first, dateOfLimit(date))
		}
	}
	return first
}

// limitsOf returns the times at which a person's periods of employment begin and end. An open beginning is the zero time.
func limitsOf(p *change.StoredPerson) (limits []time.Time) {
	for _, period := range p.Periods {
		limits = append(limits, period.From)
		if !period.To.IsZero() {
			limits = append(limits, period.To)
		}
	}
	return limits
}

func dateOfLimit(limit time.Time) attendance.Date {
	if limit.IsZero() {
		return attendance.MinDate
	}
	return attendance.DateOf(limit.UTC())
}

// includeWeekChanges widens the dates that lie near a change of the week's first day. Two weeks overlap there, and their overtime is
// settled together, so a change in one of them can alter any day of the other.
func (c *comparison) includeWeekChanges(ctx context.Context) error {
	if len(c.dates) == 0 {
		return nil
	}
	someone := fold.Span{Employee: slices.Min(slices.Collect(maps.Keys(c.dates))), From: c.Today, To: c.Today}
	sheet, err := c.store.WorkSheet(ctx, c.Home, fold.Work{Company: c.Company, Spans: []fold.Span{someone}})
	if err != nil {
		return err
	}
	versions := slices.SortedFunc(slices.Values(sheet.RuleSet.Settings), func(a, b attendance.Settings) int { return int(a.EffectiveFrom - b.EffectiveFrom) })
	for i := 1; i < len(versions); i++ {
		if versions[i].WeekStart == versions[i-1].WeekStart {
			continue
		}
		both := span{versions[i].EffectiveFrom - week, versions[i].EffectiveFrom + 2*week}
		for employee, own := range c.dates {
			if len(own.within(both)) > 0 {
				own.include(both.from, both.to)
				c.dates[employee] = own
			}
		}
	}
	return nil
}
