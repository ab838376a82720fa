package api

import (
	"encoding/base64"
	"encoding/json/v2"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

// maxGridPage is the most people on a page of timesheets.
const maxGridPage = 50

type wireGrid struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	Zone string          `json:"zone"`
	wireComplete
	Settled   bool                `json:"settled"`
	Employees []timesheet.GridRow `json:"employees"`
	Next      string              `json:"next,omitempty"`
}

// gridQuery reads everything but the dates, whose defaults depend on the company. It asks for one person more than the
// page holds, to learn whether there is a next page.
func (c *call) gridQuery(p *parameters) *timesheet.GridQuery {
	q := &timesheet.GridQuery{Scope: c.scope(p), Search: p.text("search"), Filter: summary.Exception(p.text("filter")), Limit: p.limit(maxGridPage) + 1}
	if q.Filter != "" && !q.Filter.IsFilter() {
		p.fail(punch.InvalidField("filter", "must be any, %s, or one of %v", summary.AwaitingApproval, summary.Exceptions))
	}
	if id := p.text("employee"); id != "" {
		if !punch.ValidEmployee(id) {
			p.fail(punch.InvalidField("employee", punch.EmployeeRule))
		}
		q.Employee = c.narrow(p, id)
	}
	if cursor := p.values.Get("cursor"); cursor != "" {
		text, err := base64.RawURLEncoding.Strict().DecodeString(cursor)
		if err != nil || json.Unmarshal(text, &q.After) != nil || !punch.ValidEmployee(q.After.Employee) || strings.ContainsRune(q.After.Name, 0) {
			p.fail(notCursor())
		}
	}
	return q
}

func (a *API) timesheets(c *call) (reply, error) {
	p := c.parameters("from", "to", "team", "employee", "search", "filter", "cursor", "limit", "fresh")
	q := c.gridQuery(p)
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var co company
	var body wireGrid
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if co, err = a.company(c, home, look); err != nil {
			return err
		}
		q.From, q.To = p.span(co.today())
		if p.err != nil {
			return p.err
		}
		body, err = a.gridPage(c, home, q, look, co.complete(q.To))
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body.From = q.From
	body.Zone = co.On(q.To).Zone
	body.To = q.To
	return c.answerDerived(body, co.age)
}

// gridPage lists one page of people, settles their days and then reads the days. It does not list the people again after
// settling, because someone who gained an exception would move to a page that the reader has already passed.
func (a *API) gridPage(c *call, home string, q *timesheet.GridQuery, look board.Look, sources wireComplete) (page wireGrid, err error) {
	// This must come before the list, because the sweep may fold someone's exception in between.
	othersPending := q.Filter != "" && a.mayBePending(c, home, q.To)
	list, err := a.store.GridEntries(c.ctx, home, q, look)
	if err != nil {
		return page, err
	}
	if len(list) == q.Limit {
		list = list[:len(list)-1]
		last, err := json.Marshal(list[len(list)-1])
		if err != nil {
			return page, err
		}
		page.Next = base64.RawURLEncoding.EncodeToString(last)
	}
	covered := a.settle(c, home, reliance{Settlement: daysOfListed(q, list), sources: sources, patience: pagePatience, othersPending: othersPending})
	page.wireComplete = covered.wireComplete
	page.Settled = covered.Done
	if len(list) == 0 {
		return page, nil
	}
	if page.Settled || othersPending { // the listed people's days may just have been folded
		look = board.Look{Fresh: true, Nearby: !look.Fresh}
	}
	people, err := a.store.GridPeople(c.ctx, home, q, list, look)
	if err != nil {
		return page, err
	}
	q.Reorder(people, list)
	page.Employees, err = q.Rows(people)
	return page, err
}

func daysOfListed(q *timesheet.GridQuery, list []timesheet.GridPosition) fold.Settlement {
	s := fold.Settlement{From: q.From, To: q.To, Only: make([]string, len(list))}
	for i := range list {
		s.Only[i] = list[i].Employee
	}
	return s
}
