package api

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// A balance can span years, so it gets more time than other reads.
const (
	flexitimePatience = 10 * time.Second
	flexitimeDeadline = 25 * time.Second
)

type wireFlexitime struct {
	Date attendance.Date `json:"date"`
	Zone string          `json:"zone"`
	wireComplete
	FoldsPending bool                      `json:"folds_pending"`
	Employees    []ledger.FlexitimeBalance `json:"employees"`
	Entries      []ledger.Line             `json:"entries,omitempty"`
	Next         string                    `json:"next,omitempty"`
}

// flexitime answers GET /v1/flexitime.
func (a *API) flexitime(c *call) (reply, error) {
	p := c.parameters("date", "employee", "team", "cursor", "limit", "fresh", "statement")
	scope := c.scope(p)
	q := ledger.FlexitimeQuery{Company: scope.Company, Among: scope.Among, After: p.cursor(), Limit: p.limit(maxTotalsPage), Primary: a.freshness(p).Fresh}
	if employee := c.narrow(p, p.text("employee")); employee != "" {
		q.Only = []string{employee}
	}
	statement := p.flag("statement")
	if statement && q.Only == nil {
		p.fail(punch.InvalidField("employee", "is required for a statement"))
	}
	date, given := p.date("date")
	if p.err != nil {
		return reply{}, p.err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	var body wireFlexitime
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true, Nearby: !q.Primary})
		if err != nil {
			return err
		}
		q.Date = date
		if !given {
			q.Date = co.today()
		}
		body = wireFlexitime{Date: q.Date, Zone: co.On(q.Date).Zone, wireComplete: co.complete(q.Date)}
		return a.readBalances(c, home, q, statement, &body)
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// readBalances settles the days of a page of accounts and then adds them up.
func (a *API) readBalances(c *call, home string, q ledger.FlexitimeQuery, statement bool, body *wireFlexitime) error {
	limit := q.Limit
	q.Limit++
	accounts, err := a.store.FlexitimeAccounts(c.ctx, home, q)
	if err != nil || len(accounts) == 0 {
		return err
	}
	if len(accounts) > limit {
		body.Next = nextAfter(accounts[limit-1].Employee)
		accounts = accounts[:limit]
	}
	q.Only = make([]string, len(accounts))
	for i := range accounts {
		q.Only[i] = accounts[i].Employee
	}

	days := fold.Settlement{From: q.Date, To: q.Date, Only: q.Only, Balances: true}
	covered := a.settle(c, home, reliance{Settlement: days, sources: body.wireComplete, patience: flexitimePatience})
	body.FoldsPending = !covered.Done

	if statement {
		body.Employees, body.Entries, err = a.monthOfFlexitime(c.ctx, home, q, accounts[0])
	} else {
		body.Employees, err = a.store.FlexitimeBalances(c.ctx, home, q)
	}
	for i := range body.Employees {
		covered.lacks(body.Employees[i].Seconds == nil || body.Employees[i].Uncounted > 0)
	}
	body.wireComplete = covered.wireComplete
	return err
}

// monthOfFlexitime returns the balance of one account, and its lines in the month of the query's date.
func (a *API) monthOfFlexitime(
	ctx context.Context, home string, q ledger.FlexitimeQuery, opened ledger.FlexitimeBalance,
) ([]ledger.FlexitimeBalance, []ledger.Line, error) {
	account, err := a.store.FlexitimeLedger(ctx, home, q, opened)
	if err != nil {
		return nil, nil, err
	}
	return []ledger.FlexitimeBalance{account.FlexitimeBalance}, account.Statement(ledger.MonthStart(q.Date)), nil
}
