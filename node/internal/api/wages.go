package api

import (
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/wages"
)

type wireWages struct {
	Options   wages.Options `json:"options"`
	Employees []wireRates   `json:"employees"`
	Next      string        `json:"next,omitempty"`
}

type wireRates struct {
	wages.Named
	Team    string         `json:"team,omitempty"`
	Rates   wages.Rates    `json:"rates"`
	History []wages.Change `json:"history,omitempty"`
}

// listWages answers GET /v1/wages.
func (a *API) listWages(c *call) (reply, error) {
	p := c.parameters("employee", "search", "team", "state", "cursor", "limit")
	q, limit := c.staffQuery(p)
	if q.Employee = p.text("employee"); q.Employee != "" {
		q.State = "all"
	}
	if p.err != nil {
		return reply{}, p.err
	}
	var body wireWages
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) error {
		list, _, err := a.store.Staff(c.ctx, home, q, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		body = wireWages{}
		if len(list) > limit {
			list = list[:limit]
			body.Next = staffCursorAfter(&list[limit-1])
		}
		return a.readWages(c, home, list, &body)
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

func (a *API) readWages(c *call, home string, list []people.Person, body *wireWages) error {
	company := c.caller.Company
	profile, setup, err := a.store.ProfileAndWages(c.ctx, home, company, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	body.Options = setup.Options
	body.Options.Currency = setup.CurrencyIn(profile.Country)
	rates, err := a.store.WageRates(c.ctx, home, company, employeesOf(list, func(p *people.Person) string { return p.ID }))
	if err != nil {
		return err
	}
	for i := range list {
		person := &list[i]
		body.Employees = append(body.Employees, wireRates{Employee: person.ID, Name: person.Name, Team: person.Team, Rates: rates[person.ID]})
	}
	if len(list) == 1 {
		body.Employees[0].History, err = a.store.WageHistory(c.ctx, home, company, list[0].ID)
	}
	return err
}

// changeWages answers POST /v1/wages.
func (a *API) changeWages(c *call) (reply, error) {
	var body struct {
		Changes []change.RateEdit `json:"changes"`
	}
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	return a.answerApplied(c, roster.Change{}, change.Rates{Edits: body.Changes})
}

// setWageOptions answers PUT /v1/wages/options.
func (a *API) setWageOptions(c *call) (reply, error) {
	var options change.WageOptions
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &options); err != nil {
		return reply{}, err
	}
	return a.answerApplied(c, roster.Change{}, options)
}
