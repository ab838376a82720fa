package effect

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/internal/wages"
)

// Cost is by how much a draft would raise the figures of the report of costs, on the dates that were compared.
type Cost struct {
	Currency string `json:"currency,omitempty"`
	Decimals int    `json:"decimals"`
	// Past and Closed are actual costs, of the open runs until yesterday and of the closed runs. Ahead is the planned cost from today on.
	Past   wages.Amount `json:"past"`
	Closed wages.Amount `json:"closed"`
	Ahead  wages.Amount `json:"ahead"`
	wages.Gaps

	differs bool
}

func (d *Draft) addWages(p *change.Plan) {
	for _, c := range p.Wages {
		e := d.of(c.Key)
		e.rates = c.New
		if c.New == nil {
			e.rates = new(wages.Rates)
		}
		var old wages.Rates
		if c.Old != nil {
			old = *c.Old
		}
		for _, each := range e.rates.ChangesSince(old) {
			e.dates.include(each.From(), attendance.MaxDate)
		}
	}
}

func (c *comparison) ratesOf(ctx context.Context, spans []fold.Span) (rates map[string]wages.Rates, _ error) {
	if c.Cost == nil {
		return rates, nil
	}
	employees := make([]string, len(spans))
	for i, s := range spans {
		employees[i] = s.Employee
	}
	return c.store.WageRates(ctx, string(c.Home), c.Company, employees)
}

// version is a person's dates without or with the draft.
type version struct {
	timeline attendance.Timeline
	rules    *attendance.Rules
	days     []attendance.Day
}

// pricedDays returns the days that have a cost. From today on those are the planned ones, because they have hardly any punches.
func (v *version) pricedDays(today attendance.Date, periods []payperiod.Period) []attendance.Day {
	if v.timeline.To < today {
		return v.days
	}
	days := slices.Clone(v.days)
	planned := wages.AsPlanned(v.timeline, v.rules)
	for i := range days {
		if date := days[i].Date; date >= today && !isClosed(periods, date) {
			days[i] = planned[i]
		}
	}
	return days
}

// reachesOf reads the timelines of those spans whose people have a salary, for all dates that unpaid leave links with the spans.
func (c *comparison) reachesOf(
	ctx context.Context, spans []fold.Span, rates map[string]wages.Rates, rules ...*attendance.Rules,
) ([]attendance.Timeline, error) {
	var reaches []fold.Span
	for _, s := range spans {
		reach := s
		for _, list := range []wages.Rates{rates[s.Employee], c.draftedRates(s.Employee, rates[s.Employee])} {
			for _, each := range rules {
				first, last := list.Reach(s.From, s.To, each)
				reach.From = min(reach.From, first)
				reach.To = max(reach.To, last)
			}
		}
		switch last := len(reaches) - 1; {
		case reach == s:
		case last >= 0 && reaches[last].Employee == s.Employee:
			reaches[last].From = min(reaches[last].From, reach.From)
			reaches[last].To = max(reaches[last].To, reach.To)
		default:
			reaches = append(reaches, reach)
		}
	}
	if c.Cost == nil || len(reaches) == 0 {
		return nil, nil
	}
	sheet, err := c.store.WorkSheet(ctx, c.Home, fold.Work{Company: c.Company, Spans: reaches})
	timelines := make([]attendance.Timeline, len(sheet.Rows))
	for i := range sheet.Rows {
		timelines[i] = sheet.Rows[i].Timeline
	}
	return timelines, err
}

func (c *comparison) draftedRates(employee string, stored wages.Rates) wages.Rates {
	if e := c.draft.people[employee]; e != nil && e.rates != nil {
		return *e.rates
	}
	return stored
}

// widen returns both versions for the dates of their reach, if they have one in which somebody is absent.
func (c *comparison) widen(before, after version, reaches []attendance.Timeline) (version, version) {
	own := &before.timeline
	for _, t := range reaches {
		if t.Employee != own.Employee || t.From > own.From || t.To < own.To {
			continue
		}
		if edited := c.edited(t); len(t.Absences)+len(edited.Absences) > 0 {
			return version{t, before.rules, attendance.Fold(t, before.rules, c.Now)}, version{edited, after.rules, attendance.Fold(edited, after.rules, c.Now)}
		}
	}
	return before, after
}

func (c *comparison) compareCosts(rates wages.Rates, before, after version, reaches []attendance.Timeline, periods []payperiod.Period) {
	who := wages.Named{Employee: before.timeline.Employee}
	compared := span{before.timeline.From, before.timeline.To}
	isCompared := func(date attendance.Date) bool { return compared.from <= date && date <= compared.to }
	before, after = c.widen(before, after, reaches)
	oldDays := before.pricedDays(c.Today, periods)
	newDays := after.pricedDays(c.Today, periods)
	changed := slices.DeleteFunc(slices.Clone(newDays), func(d attendance.Day) bool { return !isCompared(d.Date) || isClosed(periods, d.Date) })
	was := wages.NewPerson(c.Prices, rates, before.timeline, before.rules).With(oldDays...)
	unchanged := wages.NewPerson(c.Prices, c.draftedRates(who.Employee, rates), after.timeline, after.rules).With(oldDays...)
	is := unchanged.With(changed...)
	for i := range oldDays {
		date := oldDays[i].Date
		old := summary.OfDay(&oldDays[i])
		next := summary.OfDay(&newDays[i])
		oldBill := was.Day(date, &old)
		if !isCompared(date) {
			// Such a date counts only with what the compared dates' unpaid leave takes from it.
			next = old
			oldBill = unchanged.Day(date, &old)
		}
		newBill := is.Day(date, &next)
		sum := &c.Cost.Past
		switch {
		case isClosed(periods, date):
			// A closed day keeps its hours, and the difference is paid as an adjustment, which is rounded by itself.
			sum = &c.Cost.Closed
			newBill = is.Day(date, &old)
			newBill.Add(is.Adjustment(date, new(next.PayBeyond(&old))))
		case date >= c.Today:
			sum = &c.Cost.Ahead
		}
		more := newBill.Total() - oldBill.Total()
		if more != 0 || !next.SamePay(&old) || !slices.Equal(newBill.LeftOut, oldBill.LeftOut) {
			*sum += more
			c.Cost.differs = true
			c.Cost.Note(who, &newBill)
		}
	}
}

// name adds the names of the people without a rate. The receiver may be nil.
func (c *Cost) name(byEmployee map[string]string) {
	for i := 0; c != nil && i < len(c.WithoutRate); i++ {
		c.WithoutRate[i].Name = byEmployee[c.WithoutRate[i].Employee]
	}
}

// plus returns the sum of two costs, either of which may be nil.
func (c *Cost) plus(other *Cost) *Cost {
	if c == nil {
		return other
	}
	if other == nil {
		return c
	}
	c.Past += other.Past
	c.Closed += other.Closed
	c.Ahead += other.Ahead
	for _, who := range other.WithoutRate {
		c.Note(who.Named, &wages.Bill{LeftOut: who.LeftOut})
	}
	c.Note(wages.Named{}, &wages.Bill{Unpriced: other.Unpriced})
	return c
}

// lines describes the cost for a terminal. A nil cost has no lines.
func (c *Cost) lines() []string {
	if c == nil {
		return nil
	}
	title := strings.TrimSpace("change of cost " + c.Currency)
	lines := []string{fmt.Sprintf("%s: %s until yesterday, %s in closed runs, %s planned from today on", title, c.Past, c.Closed, c.Ahead)}
	for _, who := range c.WithoutRate {
		lines = append(lines, names.Printable("  left out, without a rate: "+who.Employee+" "+who.Name+" ("+who.Text()+")"))
	}
	for _, name := range c.Unpriced {
		lines = append(lines, names.Printable("  left out, without a supplement: "+name))
	}
	return lines
}
