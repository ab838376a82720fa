package api

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/wages"
)

// readAround adds the plans and the days outside the report's dates whose unpaid leave can lower the workers' salaries.
func (r *costReader) readAround(c *call, workers []*wages.Worker, rules *attendance.Rules) error {
	hasUnpaid := func(s attendance.Settings) bool { return s.TimeOff != nil && len(s.TimeOff.Unpaid) > 0 }
	if !slices.ContainsFunc(r.company.Settings, hasUnpaid) {
		return nil
	}
	var salaried []*wages.Worker
	var people []board.Person
	days := fold.Span{From: r.From, To: r.To}
	plans := days
	for _, w := range workers {
		if !w.Rates.HasSalary() {
			continue
		}
		salaried = append(salaried, w)
		people = append(people, *w.Person)
		days = widened(days, w.Rates, r.From, r.To, rules)
		plans = widened(plans, w.Rates, r.From, r.To, rules)
		for _, a := range w.Adjustments {
			plans = widened(plans, w.Rates, a.WorkDate, a.WorkDate, rules)
		}
	}
	if plans.From == r.From && plans.To == r.To {
		return nil
	}
	return c.api.deps.Homes.AtHome(c.ctx, r.query.Company, func(home string) error {
		page, _, err := c.api.store.PlansAndRates(c.ctx, home, r.query.Company, people, max(plans.From-wages.Lead, attendance.MinDate), plans.To)
		if err != nil {
			return err
		}
		for i, w := range salaried {
			w.Timeline = r.timelineOf(&page.Members[i])
			w.Around = nil
		}
		if err := r.readDaysAround(c, home, salaried, days.From, r.From-1); err != nil {
			return err
		}
		return r.readDaysAround(c, home, salaried, r.To+1, days.To)
	})
}

// widened returns a span that also has the reach of some dates.
func widened(s fold.Span, rates wages.Rates, from, to attendance.Date, rules *attendance.Rules) fold.Span {
	first, last := rates.Reach(from, to, rules)
	return fold.Span{From: min(s.From, first), To: max(s.To, last)}
}

func (r *costReader) readDaysAround(c *call, home string, workers []*wages.Worker, from, to attendance.Date) error {
	q := *r.query
	q.From = from
	q.To = min(to, r.Today)
	if !r.Actual || q.From > q.To {
		return nil
	}
	listed := make([]timesheet.GridPosition, len(workers))
	for i, w := range workers {
		listed[i].Employee = w.Employee
	}
	// Once a settlement has run out of patience, the report is incomplete anyway.
	if r.covered.Done {
		settled := c.api.settle(c, home, reliance{Settlement: daysOfListed(&q, listed), patience: pagePatience})
		r.covered.Done = settled.Done
		r.covered.lacks(!settled.Done)
	}
	people, err := c.api.store.GridPeople(c.ctx, home, &q, listed, r.look)
	for i := range people {
		for j := range people[i].Days {
			workers[i].Around = append(workers[i].Around, people[i].Days[j].Day)
		}
	}
	return err
}
