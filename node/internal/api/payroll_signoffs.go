package api

import (
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// signOffPageDays shortens the pages of a run that is longer than a month.
	signOffPageDays = 31 * payroll.MaxSignOffs
	// signOffReadDays is the most days in one read. The store takes a reply that lasts seconds for a failed database, so a
	// busy node could never read a full page at once.
	signOffReadDays = signOffPageDays / 8
	// signOffPatience leaves half of a request's time for reading the days that it has settled.
	signOffPatience = appDeadline / 2
	// signOffRetry is short enough for the pages to repeat the request by themselves.
	signOffRetry = 2 * time.Second
)

type wireSignOffs struct {
	Run       payroll.Run   `json:"run"`
	Settled   bool          `json:"settled"`
	Employees []wireSignOff `json:"employees"`
	Next      string        `json:"next,omitempty"`
}

type wireSignOff struct {
	payroll.RunSheet
	State        payroll.SignOffState `json:"state"`
	Own          bool                 `json:"own,omitzero"`
	SignedBy     string               `json:"signed_by,omitempty"`
	SignedByName string               `json:"signed_by_name,omitempty"`
	Sponsor      string               `json:"sponsor,omitempty"`
	SignedAt     time.Time            `json:"signed_at,omitzero"`
	May          []change.Deed        `json:"may"`
}

func newWireSignOff(sheet *payroll.RunSheet, r *chosenRun, allowed *change.Allowed) wireSignOff {
	w := wireSignOff{RunSheet: *sheet, State: sheet.State(), Own: allowed.NeedsSomeoneElse(sheet.Employee), SignedByName: sheet.SignerName}
	if s := sheet.SignOff; s != nil {
		w.SignedBy = s.By
		w.Sponsor = s.Sponsor
		w.SignedAt = s.At
	}
	if r.profile.SignsOff() {
		w.May = allowed.SignOff(r.Run, sheet.Employee)
	}
	return w
}

func (a *API) signOffs(c *call) (reply, error) {
	p := c.parameters("date", "team", "cursor", "limit")
	span := board.Span{Scope: c.scope(p), After: p.cursor()}
	limit := p.limit(payroll.MaxSignOffs)
	return a.answerPayRun(c, p, func(r *chosenRun) (any, error) {
		span.From = r.From
		span.To = r.To
		span.Limit = min(limit, signOffPageDays/int(r.To-r.From+1))
		page, more, err := a.store.PeopleOfRun(c.ctx, r.home, span)
		if err != nil || len(page) == 0 {
			return wireSignOffs{Run: r.Run, Settled: true}, err
		}
		listed := change.RunPeople{Run: r.Run}
		for i := range page {
			listed.Employees = append(listed.Employees, page[i].Employee)
		}
		sheets, settled, err := a.runSheets(c, r.home, listed)
		if err != nil {
			return nil, err
		}

		allowed, err := a.allowed(c, board.Look{Fresh: true}, listed.Employees...)
		if err != nil {
			return nil, err
		}
		if allowed.SelfApproval, err = a.approvesHerself(c, &r.co, listed.Employees); err != nil {
			return nil, err
		}

		w := wireSignOffs{Run: r.Run, Settled: settled}
		for i := range sheets {
			sheet := &sheets[i]
			sheet.Name = page[i].Name
			sheet.Team = page[i].Team
			if sheet.Listed() {
				w.Employees = append(w.Employees, newWireSignOff(sheet, r, allowed))
			}
		}
		if more {
			w.Next = nextAfter(page[len(page)-1].Employee)
		}
		return w, nil
	})
}

// runSheets brings people's days up to date and reads their sheets. Without the first step, a sign-off would seem to hold
// until the background work had folded a change.
func (a *API) runSheets(c *call, home string, of change.RunPeople) (sheets []payroll.RunSheet, settled bool, err error) {
	result := fold.Settled{Done: true}
	if of.Run.State != payroll.Closed {
		days := fold.Settlement{From: of.Run.From, To: of.Run.To, Only: of.Employees}
		result = a.settle(c, home, reliance{Settlement: days, patience: signOffPatience}).Settled
	}
	for ids := range slices.Chunk(of.Employees, signOffReadDays/int(of.Run.To-of.Run.From+1)) {
		part, err := a.store.RunSheets(c.ctx, home, c.caller.Company, change.RunPeople{Run: of.Run, Employees: ids})
		if err != nil {
			return nil, false, err
		}
		sheets = append(sheets, part...)
	}
	return sheets, result.Done, nil
}

func (a *API) signOff(c *call) (reply, error) {
	var w struct {
		Employees []struct {
			Employee string `json:"employee"`
			Version  string `json:"version"`
		} `json:"employees"`
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	what := change.SignOff{Seen: make(map[string]string)}
	for _, e := range w.Employees {
		what.Employees = append(what.Employees, e.Employee)
		what.Seen[e.Employee] = e.Version
	}
	if err := what.Validate(); err != nil {
		return reply{}, err
	}
	return reply{status: http.StatusNoContent}, a.withPayRun(c, c.parameters("date"), func(r *chosenRun) error {
		what.Run = r.Run
		sheets, settled, err := a.runSheets(c, r.home, what.RunPeople)
		if err != nil {
			return err
		}
		if !settled {
			return punch.Retryable(punch.Unavailable, signOffRetry, "recent changes have not reached the hours yet; sign off again in a moment", nil)
		}
		what.Current = sheets
		_, err = a.apply(c, roster.Change{}, what)
		return err
	})
}

func (a *API) withdrawSignOffs(c *call) (reply, error) {
	var w struct {
		Employees []string `json:"employees"`
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	return reply{status: http.StatusNoContent}, a.withPayRun(c, c.parameters("date"), func(r *chosenRun) error {
		_, err := a.apply(c, roster.Change{}, change.SignOffWithdrawal{Run: r.Run, Employees: w.Employees})
		return err
	})
}
