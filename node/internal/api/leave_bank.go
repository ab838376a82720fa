package api

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/punch"
)

type wireBankAccount struct {
	Employee string `json:"employee"`
	Name     string `json:"name"`
	Team     string `json:"team,omitempty"`
	bank.Statement
}

type wireBank struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	wireComplete
	Employees []wireBankAccount `json:"employees"`
	Next      string            `json:"next,omitempty"`
}

// overtimeBank answers GET /v1/overtime-bank.
func (a *API) overtimeBank(c *call) (reply, error) {
	p := c.parameters("from", "to", "employee", "team", "cursor", "limit")
	scope := c.scope(p)
	limit := p.limit(bank.PageSize)
	q := bank.Query{Company: scope.Company, Among: scope.Among, After: p.cursor(), Limit: limit + 1}
	if employee := c.narrow(p, p.text("employee")); employee != "" {
		q.Only = []string{employee}
	}
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if hasFrom && hasTo && to < from {
		p.fail(punch.InvalidField("to", "must not be before from"))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	var body wireBank
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		q.Today = co.today()
		q.To = q.Today
		if hasTo {
			q.To = min(to, q.Today)
		}
		q.From = bank.SubtotalDate(q.To)
		if hasFrom {
			q.From = min(from, q.To+1)
		}
		body = wireBank{From: q.From, To: q.To, wireComplete: co.complete(q.To)}
		return a.readBanks(c, home, q, &body)
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// readBanks settles the recent days of a page of accounts, and adds their statements to body. q asks for one account more than
// fits.
func (a *API) readBanks(c *call, home string, q bank.Query, body *wireBank) error {
	accounts, err := a.store.BankAccounts(c.ctx, home, q)
	if err != nil || len(accounts) == 0 {
		return err
	}
	if len(accounts) == q.Limit {
		accounts = accounts[:q.Limit-1]
		body.Next = nextAfter(accounts[len(accounts)-1].Employee)
	}
	detailed := q.Only != nil
	q.Only = nil
	for _, account := range accounts {
		q.Only = append(q.Only, account.Employee)
	}
	body.wireComplete = a.settleBanks(c, home, q, body.wireComplete).wireComplete
	if accounts, err = a.store.BankAccounts(c.ctx, home, q); err != nil {
		return err
	}
	for _, account := range accounts {
		statement := account.Statement(q.From, q.To)
		if !detailed {
			statement.Lines = nil
			statement.Amounts = nil
		}
		body.Employees = append(body.Employees, wireBankAccount{account.Employee, account.Name, account.Team, statement})
	}
	return nil
}

// settleBanks folds what is outdated among the last days of some accounts. An earlier day follows its change within seconds.
func (a *API) settleBanks(c *call, home string, q bank.Query, sources wireComplete) coverage {
	days := fold.Settlement{From: bank.SubtotalDate(q.To), To: q.To, Only: q.Only}
	return a.settle(c, home, reliance{Settlement: days, sources: sources, patience: pagePatience})
}

// bankOf returns one person's bank from a date until today, or nil if she has none.
func (a *API) bankOf(c *call, home, employee string, from, today attendance.Date) (*bank.Account, error) {
	q := bank.Query{Company: c.caller.Company, Only: []string{employee}, Limit: 1, From: from, To: today, Today: today}
	if err := a.settleBanks(c, home, q, wireComplete{}).err; err != nil {
		return nil, err
	}
	accounts, err := a.store.BankAccounts(c.ctx, home, q)
	if err != nil || len(accounts) == 0 {
		return nil, err
	}
	return accounts[0], nil
}

// bankedHours returns a person's banked overtime with the time off that is booked or requested against it, or nil.
func (a *API) bankedHours(c *call, home string, co *company, scope board.Scope) (*leave.InLieu, error) {
	if !bank.Exists(co.Settings) {
		return nil, nil //nolint:nilnil // most companies have no bank
	}
	from, to := leave.InLieuReach(co.today())
	account, err := a.store.LeaveAccount(c.ctx, home, board.Span{Scope: scope, From: from, To: to})
	if err != nil {
		return nil, err
	}
	account.Today = co.today()
	hours, err := a.bankOf(c, home, scope.Employee, account.BankFrom(), account.Today)
	if hours == nil {
		return nil, err
	}
	return account.Banked(hours), nil
}

// wireBankDay is what a date has to do with a person's bank.
type wireBankDay struct {
	Amounts []bank.Amount `json:"amounts,omitempty"` // what the date has banked, and what has become of it
	Payouts []bank.Payout `json:"payouts,omitempty"`
	Taken   int64         `json:"taken_seconds,omitzero"`
}

func (a *API) explainBank(c *call, home string, co *company, key fold.DayKey) (w wireBankDay, err error) {
	if !bank.Exists(co.Settings) || key.Date > co.today() {
		return w, nil
	}
	account, err := a.bankOf(c, home, key.Employee, key.Date, co.today())
	if account == nil {
		return w, err
	}
	onDate := account.Statement(key.Date, key.Date)
	w.Payouts = onDate.Payouts
	w.Taken = onDate.Taken
	for _, amount := range account.Statement(key.Date, co.today()).Amounts {
		if amount.Date == key.Date {
			w.Amounts = append(w.Amounts, amount)
		}
	}
	return w, nil
}
