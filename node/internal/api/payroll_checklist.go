package api

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/store"
)

// withPartOfTime calls search with a deadline that leaves a third of the request's remaining time to the rest of the checklist,
// which is needed to close and export the run. It reports whether the search has finished.
func (a *API) withPartOfTime(c *call, what string, search func() error) bool {
	whole := c.ctx
	defer func() { c.ctx = whole }()
	deadline, _ := whole.Deadline()
	ctx, cancel := context.WithTimeout(whole, time.Until(deadline)*2/3)
	defer cancel()
	c.ctx = ctx
	err := search()
	if err != nil {
		a.deps.Log.WarnContext(whole, "a search of the checklist did not finish", "search", what, "company", c.caller.Company, "error", err)
	}
	return err == nil
}

// layoutQuestions returns the saved layouts that would be refused for a run. It reads the run as an export does, so it reads nothing
// for a company without layouts.
func (a *API) layoutQuestions(c *call, r *chosenRun) (questions payroll.Questions) {
	if len(r.layouts) == 0 {
		return questions
	}
	questions.Incomplete = !a.withPartOfTime(c, "unanswered amounts", func() (err error) {
		q := &payExportQuery{}
		q.ExportQuery = feed.ExportQuery{Company: c.caller.Company, From: r.From, To: r.To, Primary: true}
		run := a.newPayExport(c, q)
		run.Settings = r.co.Settings
		run.Periods = r.calendar.Stored
		if run.Pay, err = a.payRun(c, &r.co, store.RunQuery{From: r.From, To: r.To}); err != nil {
			return err
		}
		questions.Layouts, err = run.Questions(r.layouts)
		return err
	})
	return questions
}

// bankDebts returns the people whose accounts of banked overtime are negative at the end of a run, or today if it has not ended.
func (a *API) bankDebts(c *call, r *chosenRun) (debts payroll.Debts) {
	if !bank.Exists(r.co.Settings) || c.by().CheckOperation(rights.ReadTotals, "GET /v1/overtime-bank") != nil {
		return debts
	}
	q := bank.Query{Company: c.caller.Company, To: min(r.To, r.calendar.Today), Today: r.calendar.Today, Limit: bank.PageSize}
	q.From = bank.SubtotalDate(q.To)
	debts.Incomplete = !a.withPartOfTime(c, "debts", func() error {
		for {
			page, err := a.store.BankAccounts(c.ctx, r.home, q)
			if err != nil {
				return err
			}
			for _, account := range page {
				q.After = account.Employee
				if balance := account.Statement(q.From, q.To).Balance; balance < 0 {
					debts.Add(payroll.Debt{Employee: account.Employee, Name: account.Name, Balance: balance})
				}
			}
			if len(page) < q.Limit {
				return nil
			}
		}
	})
	return debts
}
