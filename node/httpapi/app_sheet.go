package httpapi

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// maxGridPage is the most people on a page of timesheets.
const maxGridPage = 50

func (a *API) sheetRoutes() []route {
	return []route{a.appRoute("GET /v1/timesheets", auth.ReadTotals, ofPage, a.timesheets)}
}

type wireGrid struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	Zone string          `json:"zone"`
	wireComplete
	Settled   bool           `json:"settled"`
	Employees []days.GridRow `json:"employees"`
	Next      string         `json:"next,omitempty"`
}

// gridQuery reads everything but the dates, whose defaults depend on the company. It asks for one person more than the
// page holds, to learn whether there is a next page.
func (c *call) gridQuery(p *parameters) *days.GridQuery {
	q := &days.GridQuery{Scope: c.scope(p), Search: p.text("search"), Filter: days.Exception(p.text("filter")), Limit: p.limit(maxGridPage) + 1}
	if q.Filter != "" && q.Filter != days.AnyException && !slices.Contains(days.Exceptions, q.Filter) {
		p.fail(punch.InvalidField("filter", "must be any, or one of %v", days.Exceptions))
	}
	if id := p.text("employee"); id != "" {
		if !punch.ValidEmployee(id) {
			p.fail(punch.InvalidField("employee", punch.EmployeeRule))
		}
		if q.Employee = cmp.Or(q.Employee, id); q.Employee != id {
			p.fail(&punch.Error{Code: punch.Forbidden, Field: "employee", Message: "employees may read only their own timesheet"})
		}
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
		var pending bool
		// Only the people on the page get settled. With a filter the page may still lack someone, because a pending fold
		// can give that person an exception.
		if q.Filter != "" {
			if pending, err = a.store.FoldsPending(c.ctx, home, q.Company, q.To); err != nil {
				return err
			}
		}
		body, err = a.gridPage(c.ctx, home, q, look)
		body.Settled = body.Settled && !pending
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body.From = q.From
	body.Zone = co.On(q.To).Zone
	body.wireComplete = co.complete(q.To)
	body.To = q.To
	body.Complete = body.Complete && body.Settled
	return c.answerDerived(body, co.age)
}

// gridPage lists one page of people, settles their days and then reads the days. It does not list the people again after
// settling, because someone who gained an exception would move to a page that the reader has already passed.
func (a *API) gridPage(ctx context.Context, home string, q *days.GridQuery, look board.Look) (page wireGrid, err error) {
	list, err := a.store.GridEntries(ctx, home, q, look)
	if err != nil || len(list) == 0 {
		return wireGrid{Settled: true}, err
	}
	if len(list) == q.Limit {
		list = list[:len(list)-1]
		last, err := json.Marshal(list[len(list)-1])
		if err != nil {
			return page, err
		}
		page.Next = base64.RawURLEncoding.EncodeToString(last)
	}
	if a.settleListed(ctx, home, q, list) {
		page.Settled = true
		look = board.Look{Fresh: true, Nearby: !look.Fresh}
	}
	people, err := a.store.GridPeople(ctx, home, q, list, look)
	if err != nil {
		return page, err
	}
	page.Employees, err = q.Rows(people)
	return page, err
}

// settleListed brings the days of some people up to date, and reports whether it has finished. A failure is not an error,
// because stored days can be read from a replica while the home is away.
func (a *API) settleListed(ctx context.Context, home string, q *days.GridQuery, list []days.GridPosition) bool {
	s := timesheet.Settlement{Home: region.Name(home), Company: q.Company, From: q.From, To: q.To}
	for _, e := range list {
		s.Only = append(s.Only, e.Employee)
	}
	slices.Sort(s.Only)
	ctx, cancel := tempo.WithTimeout(ctx, pagePatience+pagePatience/4)
	defer cancel()
	settled, err := a.settle(ctx, s, pagePatience)
	return err == nil && settled.Done
}
