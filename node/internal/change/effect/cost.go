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

func (c *comparison) compareCosts(rates wages.Rates, before, after version, periods []payperiod.Period) {
	who := wages.Named{Employee: before.timeline.Employee}
	draftedRates := rates
	if e := c.draft.people[who.Employee]; e != nil && e.rates != nil {
		draftedRates = *e.rates
	}
	was := wages.NewPerson(c.Prices, rates, before.timeline, before.rules)
	is := wages.NewPerson(c.Prices, draftedRates, after.timeline, after.rules)
	oldDays := before.pricedDays(c.Today, periods)
	newDays := after.pricedDays(c.Today, periods)
	for i := range oldDays {
		date := oldDays[i].Date
		old := summary.OfDay(&oldDays[i])
		next := summary.OfDay(&newDays[i])
		oldBill := was.Day(date, &old)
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
		if more != 0 || !next.SamePay(&old) || newBill.Unrated != oldBill.Unrated {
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
	c.WithoutRate = append(c.WithoutRate, other.WithoutRate...)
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
		lines = append(lines, names.Printable("  left out, without a rate: "+who.Employee+" "+who.Name))
	}
	for _, name := range c.Unpriced {
		lines = append(lines, names.Printable("  left out, without a supplement: "+name))
	}
	return lines
}
