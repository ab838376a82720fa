package api

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/punch"
)

type wireWages struct {
	Options   wages.Options `json:"options"`
	Decimals  int           `json:"decimals"`
	Employees []wireRates   `json:"employees"`
	Next      string        `json:"next,omitempty"`
}

type wireRates struct {
	wages.Named
	Team    string         `json:"team,omitempty"`
	Rates   wages.Rates    `json:"rates"`
	History []wages.Change `json:"history,omitempty"`
	// Earlier is the cursor of the changes before those.
	Earlier *history.Position `json:"earlier_history,omitzero"`
}

// listWages answers GET /v1/wages.
func (a *API) listWages(c *call) (reply, error) {
	p := c.parameters("employee", "search", "team", "state", "cursor", "limit", "history_cursor")
	q, limit := c.staffQuery(p)
	if q.Employee = p.text("employee"); q.Employee != "" {
		q.State = "all"
	}
	before := history.Position{At: attendance.MaxDate.Time()}
	if cursor := p.values.Get("history_cursor"); cursor != "" && before.UnmarshalText([]byte(cursor)) != nil {
		p.fail(punch.InvalidField("history_cursor", "must be the value of earlier_history in a response"))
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
		if err := a.readWages(c, home, list, &body); err != nil || len(list) != 1 {
			return err
		}
		return a.readWageHistory(c, home, before, &body.Employees[0])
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
	body.Decimals = body.Options.Decimals()
	rates, stored, err := a.store.RatesAndHistory(c.ctx, home, company, employeesOf(list, func(p *people.Person) string { return p.ID }))
	if err != nil {
		return err
	}
	for i := range list {
		person := &list[i]
		body.Employees = append(body.Employees, wireRates{Employee: person.ID, Name: person.Name, Team: person.Team, Rates: rates[person.ID], History: stored})
	}
	return nil
}

// readWageHistory adds a page of the changes of a person's rates. The last page keeps those that release 0.7 stored, which
// person.History has at first.
func (a *API) readWageHistory(c *call, home string, before history.Position, person *wireRates) error {
	q := &history.Query{
		Company: c.caller.Company, Employee: person.Employee, Kinds: []string{history.WagesKind}, Wages: true, Before: before, Limit: maxHistoryPage,
	}
	page, _, err := a.store.History(c.ctx, home, q, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	if page.Next != nil {
		person.History = nil
	}
	person.Earlier = page.Next
	person.History, err = wages.ChangesIn(page.Entries, person.History)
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
