package api

import (
	"cmp"
	"encoding/json/jsontext"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/region"
)

// maxTotalsPage is the most employees in one response of totals. Up to 62 days are read for each of them.
const maxTotalsPage = 200

// wireDay is a day with its revision number.
type wireDay struct {
	attendance.Day
	Revision int64 `json:"revision"`
}

// wireAdjustment is a difference of a day in a closed period.
type wireAdjustment struct {
	Period   string          `json:"period"` // the period that pays the difference
	WorkDate attendance.Date `json:"work_date"`
	MadeAt   string          `json:"made_at"`
	Change   jsontext.Value  `json:"change"`
}

// wireTotals are the totals of an employee. They include worked time both exact and rounded.
type wireTotals struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
	Team     string `json:"team,omitempty"`
	attendance.Period
	// NotFolded counts the dates of the span without a derived day.
	NotFolded   int              `json:"not_folded_days"`
	Adjustments []wireAdjustment `json:"adjustments"`
}

func newWireTotals(co *company, p *board.Person, s *board.Span) wireTotals {
	var sum summary.Summary
	for i := range p.Days {
		sum.Add(summary.OfDay(&p.Days[i].Day))
	}
	w := wireTotals{
		Employee: p.Employee, Name: p.Name, Team: p.Team, Period: sum.Period, NotFolded: int(s.To-s.From) + 1 - sum.Days,
		Adjustments: make([]wireAdjustment, len(p.Adjustments)),
	}
	loc := co.location(s.To)
	for i, a := range p.Adjustments {
		w.Adjustments[i] = wireAdjustment{a.Period, a.WorkDate, timesheet.LocalTime(a.MadeAt, loc), jsontext.Value(a.Document)}
	}
	return w
}

// readSpan reads the company and the people of a span. The parameters from and to are dates.
func (a *API) readSpan(c *call, p *parameters, scope board.Scope, limit int, after string) (co company, s board.Span, people []board.Person, more bool, err error) {
	look := a.freshness(p)
	if p.err != nil {
		return co, s, nil, false, p.err
	}
	err = a.deps.Homes.AtHome(c.ctx, scope.Company, func(home string) (err error) {
		if co, err = a.company(c, home, look); err != nil {
			return err
		}
		s = board.Span{Scope: scope, After: after, Limit: limit}
		s.From, s.To = p.span(co.today())
		if p.err != nil {
			return p.err
		}
		var age time.Duration
		people, more, age, err = a.store.People(c.ctx, home, s, look)
		if err == nil && scope.Employee != "" && len(people) == 1 {
			// The zone comes with the days, so a second read is needed only while the person's date is not the company's.
			if from, to := p.span(co.todayIn(people[0].Zone)); to != s.To && p.err == nil {
				s.From = from
				s.To = to
				people, more, age, err = a.store.People(c.ctx, home, s, look)
			}
		}
		co.age = max(co.age, age)
		return err
	})
	return co, s, people, more, err
}

// days answers GET /v1/employees/{employee}/days.
func (a *API) days(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	p := c.parameters("from", "to", "fresh")
	co, s, people, _, err := a.readSpan(c, p, board.Scope{Company: c.caller.Company, Employee: employee}, 1, "")
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(newWireDays(&co, &s, &people[0]), co.age)
}

// wireDays are the days of an employee.
type wireDays struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	Team     string          `json:"team,omitempty"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	Zone     string          `json:"zone"`
	wireComplete
	Days      []wireDay         `json:"days"`
	NotFolded []attendance.Date `json:"not_folded"`
}

func newWireDays(co *company, s *board.Span, person *board.Person) wireDays {
	companyZone := co.On(s.To).Zone
	w := wireDays{
		Employee: person.Employee, Name: person.Name, Team: person.Team, From: s.From, To: s.To,
		Zone: cmp.Or(person.Zone, companyZone), wireComplete: co.complete(s.To),
		Days: make([]wireDay, len(person.Days)), NotFolded: []attendance.Date{},
	}
	missing := s.From
	for i, d := range person.Days {
		co.fill(&d.Day)
		w.Days[i] = wireDay{d.Day, d.Revision}
		for ; missing < d.Date; missing++ {
			w.NotFolded = append(w.NotFolded, missing)
		}
		missing = d.Date + 1
	}
	for ; missing <= s.To; missing++ {
		w.NotFolded = append(w.NotFolded, missing)
	}
	return w
}

// totals answers GET /v1/totals: a timesheet by employee.
func (a *API) totals(c *call) (reply, error) {
	p := c.parameters("from", "to", "team", "cursor", "limit", "fresh")
	scope := c.scope(p)
	after := p.cursor()
	limit := p.limit(maxTotalsPage)
	co, s, people, more, err := a.readSpan(c, p, scope, limit, after)
	if err != nil {
		return reply{}, err
	}
	var covered coverage
	page := reliance{Settlement: behindPage(&s, people, more), sources: co.complete(s.To), patience: pagePatience}
	err = a.deps.Homes.AtHome(c.ctx, scope.Company, func(home string) (err error) {
		// Read again even if the settlement folded nothing, because the queue may have folded days since the first read.
		if covered = a.settle(c, home, page); covered.Done {
			people, more, _, err = a.store.People(c.ctx, home, s, a.presentRows(p))
		}
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body := struct {
		From attendance.Date `json:"from"`
		To   attendance.Date `json:"to"`
		Zone string          `json:"zone"`
		wireComplete
		Unchecked string       `json:"unchecked,omitempty"`
		Employees []wireTotals `json:"employees"`
		Next      string       `json:"next,omitempty"`
	}{From: s.From, To: s.To, Zone: co.On(s.To).Zone, wireComplete: covered.wireComplete, Employees: make([]wireTotals, len(people))}
	body.Unchecked = payroll.Unchecked(covered.Settled)
	for i := range people {
		body.Employees[i] = newWireTotals(&co, &people[i], &s)
	}
	if more {
		body.Next = nextAfter(people[len(people)-1].Employee)
	}
	return c.answerDerived(body, co.age)
}

// behindPage returns the days behind a page of totals. If the page is limited to a team or an employee, those are the days of
// its people. Otherwise they cover its whole range of ids, because somebody whose punches have never been folded is not on
// the page yet.
func behindPage(span *board.Span, people []board.Person, more bool) fold.Settlement {
	s := fold.Settlement{From: span.From, To: span.To, After: span.After}
	switch {
	case !span.Among.Everybody() || span.Employee != "":
		s.Only = make([]string, len(people))
		for i := range people {
			s.Only[i] = people[i].Employee
		}
	case more:
		s.Until = people[len(people)-1].Employee
	}
	return s
}

// me answers GET /v1/me with an employee's own days, totals and corrections, including requested corrections.
func (a *API) me(c *call) (reply, error) {
	p := c.parameters("from", "to", "fresh", "overtime_from", "overtime_until")
	overtime := correction.Input{Employee: c.caller.Employee, From: p.text("overtime_from"), Until: p.text("overtime_until")}
	co, s, people, _, err := a.readSpan(c, p, board.Scope{Company: c.caller.Company, Employee: c.caller.Employee}, 1, "")
	if err != nil {
		return reply{}, err
	}
	body := struct {
		wireDays
		Totals   wireTotals         `json:"totals"`
		Requests []correction.Entry `json:"requests"`

		Latest []attendance.Stamp `json:"latest_punches,omitzero"`
		wireOvertimeRequests
		TimeOffAllowed *bool `json:"time_off_allowed,omitzero"`
	}{newWireDays(&co, &s, &people[0]), newWireTotals(&co, &people[0], &s), []correction.Entry{}, nil, co.overtimeRequests(latestSite(&people[0])), nil}
	if body.TimeOffAllowed, err = a.allowsTimeOff(c, overtime); err != nil {
		return reply{}, err
	}
	if body.Latest, err = a.latestPunches(c, a.freshness(p)); err != nil {
		return reply{}, err
	}
	q := correction.Query{Employee: c.caller.Employee, From: s.From, To: s.To, Limit: maxCorrections}
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		list, err := a.store.Corrections(c.ctx, region.Name(home), c.caller.Company, q)
		body.Requests = append(body.Requests[:0], list...)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, co.age)
}
