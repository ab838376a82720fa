package api

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// Homes is the node's directory of companies.
type Homes interface {
	// AtHome runs a read at the home of a company. If the read returns NotHome, AtHome looks the home up in the database and
	// retries once.
	AtHome(ctx context.Context, company string, read func(home string) error) error
	// KnownStates returns the states of a company that the node knows without asking the database.
	KnownStates(ctx context.Context, company string) state.Set
}

// company holds a company's rules and sources, with the age of these rows and the time of the request.
type company struct {
	board.Company
	age time.Duration
	now time.Time
}

// company reads the rules and the sources.
func (a *API) company(c *call, home string, look board.Look) (company, error) {
	rules, age, err := a.store.CompanyRules(c.ctx, home, c.caller.Company, look)
	return company{rules, age, c.at}, err
}

// freshCompany reads the caller's company as it is now, for a change.
func (a *API) freshCompany(c *call) (co company, err error) {
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		co, err = a.company(c, home, board.Look{Fresh: true})
		return err
	})
	return co, err
}

// location returns the company's time zone on a date, or UTC if this build does not know the zone.
func (co *company) location(d attendance.Date) *time.Location {
	return timesheet.Location(&co.Company, "", d)
}

// locationOf returns a person's zone, or the company's if the name is empty or unknown.
func (co *company) locationOf(own string, d attendance.Date) *time.Location {
	return timesheet.Location(&co.Company, own, d)
}

func (co *company) today() attendance.Date { return co.todayIn("") }

func (co *company) todayIn(own string) attendance.Date {
	d := attendance.DateOf(co.now.UTC())
	return board.Today(co.now, co.On(d), co.locationOf(own, d))
}

// The completeness of data has one form, because a closed period stores it as responses show it.
type (
	wireComplete = timesheet.Completeness
	wireSource   = timesheet.Source
)

// completeness returns how complete the data is up to the end of the date to, with all outstanding sources, and the
// company's time zone on that date.
func (co *company) completeness(to attendance.Date) (board.Completeness, *time.Location) {
	return timesheet.CompleteUntil(&co.Company, to, co.now)
}

// complete returns the result of completeness in the form that responses use.
func (co *company) complete(to attendance.Date) wireComplete {
	return timesheet.NewCompleteness(co.completeness(to))
}

// fill sets a day's Complete field. The field is computed on every read instead of being stored, because completeness
// changes even when the day does not.
func (co *company) fill(d *attendance.Day) {
	c, loc := co.forDay(d).completeness(d.Date)
	d.Complete = attendance.Complete{}
	if !c.Until.IsZero() {
		d.Complete.Until = c.Until.In(loc).Truncate(time.Second)
	}
	for _, s := range c.Outstanding[:min(len(c.Outstanding), timesheet.MaxOutstanding)] {
		d.Complete.Silent = append(d.Complete.Silent, attendance.Source{
			Name: s.Name, CompleteUntil: s.CompleteUntil().In(loc).Truncate(time.Second), Waiting: s.Waiting,
		})
	}
}

// sources answers GET /v1/sources, which shows the devices that keep a date from being complete.
func (a *API) sources(c *call) (reply, error) {
	p := c.parameters("date", "fresh")
	date, given := p.date("date")
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var co company
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		co, err = a.company(c, home, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	if !given {
		date = co.today()
	}
	body := struct {
		Date attendance.Date `json:"date"`
		Zone string          `json:"zone"`
		wireComplete
		Sources []wireSource `json:"sources"`
	}{date, co.On(date).Zone, co.complete(date), make([]wireSource, len(co.Sources))}
	for i := range co.Sources {
		body.Sources[i] = timesheet.NewSource(&co.Sources[i], co.location(date))
	}
	return c.answerDerived(body, co.age)
}
