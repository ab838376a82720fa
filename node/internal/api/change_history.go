package api

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
)

// maxHistoryPage keeps a page of full records under a megabyte or two.
const maxHistoryPage = 100

func (a *API) readHistory(c *call) (reply, error) {
	p := c.parameters("employee", "author", "kind", "field", "details", "from", "to", "cursor", "limit", "fresh")
	q := p.historyQuery(c.caller.Company)
	look := a.freshness(p)
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if hasTo && to < from {
		p.fail(punch.InvalidField("to", "must not be before from"))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	ofEmployee, err := c.by().NarrowHistory(q)
	if ofEmployee {
		err = a.authorizeFor(c, q.Employee)
	}
	if err != nil {
		return reply{}, err
	}
	var page history.Page
	var age time.Duration
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if hasFrom || hasTo {
			co, err := a.company(c, home, look)
			if err != nil {
				return err
			}
			loc := co.location(co.today())
			q.Since = employment.StartOf(from, loc)
			if end := employment.StartOf(to+1, loc); hasTo && !end.After(q.Before.At) {
				q.Before = history.Position{At: end}
			}
		}
		page, age, err = a.store.History(c.ctx, home, q, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body, err := json.Marshal(page, json.Deterministic(true)) // the ETag depends on the order of members
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(jsontext.Value(body), age)
}

func (p *parameters) historyQuery(company string) *history.Query {
	q := &history.Query{
		Company: company, Employee: p.text("employee"), Author: p.text("author"), Field: p.text("field"),
		Before: history.Position{At: attendance.MaxDate.Time()}, Limit: p.limit(maxHistoryPage),
	}
	if q.Employee != "" && !punch.ValidEmployee(q.Employee) {
		p.fail(punch.InvalidField("employee", punch.EmployeeRule))
	}
	if kinds := p.values.Get("kind"); kinds != "" {
		q.Kinds = strings.SplitN(kinds, ",", len(history.Kinds))
	}
	if !within(q.Kinds, history.Kinds) {
		p.fail(punch.InvalidField("kind", "must be one or more of %s", strings.Join(history.Kinds, ",")))
	}
	if s := p.values.Get("cursor"); s != "" && q.Before.UnmarshalText([]byte(s)) != nil {
		p.fail(notCursor())
	}
	if s := p.values.Get("details"); s != "" {
		if q.Details = new(history.Bulk); q.Details.UnmarshalText([]byte(s)) != nil || q.Employee != "" {
			p.fail(punch.InvalidField("details", "must be the value of details in an entry, and cannot be combined with employee"))
		}
	}
	return q
}

func within(some, all []string) bool {
	return !slices.ContainsFunc(some, func(s string) bool { return !slices.Contains(all, s) })
}
