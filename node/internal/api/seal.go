package api

import (
	"cmp"
	"io"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/punch"
)

// startSealing wakes the sealer after a period has changed, and returns the state of the period's seal. If the state
// cannot be read it returns "" rather than an error, because the change is already stored.
func (a *API) startSealing(c *call, home, period string) seal.State {
	a.deps.Sealer.Wake(home, c.caller.Company)
	list, _ := a.store.SealPeriods(c.ctx, home, c.caller.Company)
	if i := slices.IndexFunc(list, func(p seal.Period) bool { return p.Name == period }); i >= 0 {
		return list[i].State(a.deps.Sealer.Keys())
	}
	return ""
}

// resumeSealing wakes the sealer if a period needs a seal and sealing has not begun. A period that release 0.3 has closed again
// is stored that way, without any work for the sealer.
func (a *API) resumeSealing(c *call, home string, periods ...seal.Period) {
	if slices.ContainsFunc(periods, func(p seal.Period) bool { return p.State(a.deps.Sealer.Keys()) == seal.Sealing && !p.Begun() }) {
		a.deps.Sealer.Wake(home, c.caller.Company)
	}
}

type wireSeal struct {
	Period   string          `json:"period"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	State    seal.State      `json:"state"`
	SealedAt time.Time       `json:"sealed_at,omitzero"`
}

func (a *API) wireSeal(p *seal.Period) wireSeal {
	w := wireSeal{Period: p.Name, From: p.From, To: p.To, State: p.State(a.deps.Sealer.Keys())}
	if w.State == seal.Sealed {
		w.SealedAt = p.Progress.SealedAt
	}
	return w
}

func (a *API) sealStatus(c *call) (reply, error) {
	var s sealing.Status
	err := c.parameters().err
	if err == nil {
		err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
			if s, err = a.store.SealStatus(c.ctx, home, c.caller.Company, c.r.PathValue("period")); !s.Failing {
				a.resumeSealing(c, home, s.Period)
			}
			return err
		})
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(struct {
		wireSeal
		Keys        []string                `json:"keys"`
		Failing     bool                    `json:"failing"`
		People      int                     `json:"people"`
		Amendments  int                     `json:"amendments"`
		Waiting     int                     `json:"unconfirmed"`
		Unconfirmed []sealing.NamedEmployee `json:"first_unconfirmed"`
	}{a.wireSeal(&s.Period), a.deps.Sealer.Keys().Public(), s.Failing, cmp.Or(s.Progress, &seal.Progress{}).People, s.Amendments, s.Waiting, s.Unconfirmed}, 0)
}

func (a *API) ownStatements(c *call) (reply, error) {
	var list []sealing.Own
	err := c.parameters().err
	if err == nil {
		err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
			list, err = a.store.OwnPeriods(c.ctx, home, c.caller.Company, c.caller.Employee)
			return err
		})
	}
	if err != nil {
		return reply{}, err
	}
	type wireOwn struct {
		wireSeal
		Entry       *int64      `json:"entry,omitzero"`
		ConfirmedAt time.Time   `json:"confirmed_at,omitzero"`
		Removed     seal.Absent `json:"removed,omitempty"`
	}
	body := struct {
		Periods      []wireOwn `json:"periods"`
		RestoredFrom string    `json:"restored_from,omitempty"`
	}{RestoredFrom: a.deps.ResendSince()}
	for i := range list {
		body.Periods = append(body.Periods, wireOwn{a.wireSeal(&list[i].Period), list[i].Entry, list[i].ConfirmedAt, list[i].Removed})
	}
	return c.answerDerived(body, 0)
}

// fileQuery reads the period and the parameter since.
func (c *call) fileQuery(p *parameters) sealing.Query {
	q := sealing.Query{Company: c.caller.Company, Period: c.r.PathValue("period")}
	var err error
	if q.Since, err = strconv.ParseInt(cmp.Or(p.text("since"), "0"), 10, 64); err != nil || q.Since < 0 || q.Since > seal.MaxSize {
		p.fail(punch.InvalidField("since", "must be the size of a tree, as in the second line of its checkpoint"))
	}
	if !punch.ValidSource(q.Period) {
		p.fail(punch.InvalidField("period", punch.NameRule))
	}
	return q
}

// ownFile answers GET /v1/me/statements/{period}. It responds even if the employee has no statement in the period, so
// that the phone can compare the company's tree with the one that it has seen before.
func (a *API) ownFile(c *call) (reply, error) {
	p := c.parameters("since")
	q := c.fileQuery(p)
	q.Employee = c.narrow(p, c.caller.Employee)
	if p.err != nil {
		return reply{}, p.err
	}
	page, err := a.sealedItems(c, q)
	if err == nil && page.Head.Size == 0 {
		err = punch.Errorf(punch.NotFound, "the company has no sealed period")
	}
	if err != nil {
		return reply{}, err
	}
	if page.Small() {
		return reply{status: http.StatusOK}, a.writeFile(c, c.buf, q, page, func(*seal.Item) {})
	}
	ofEmployees, err := c.take(largeStatementQuota)
	if err != nil {
		return reply{}, err
	}
	defer ofEmployees.release()
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	return a.sendFile(c, q, page, func(*seal.Item) {}), nil
}

func (a *API) periodFile(c *call) (reply, error) {
	p := c.parameters("since", "employee")
	q := c.fileQuery(p)
	if q.Employee = p.text("employee"); q.Employee != "" && !punch.ValidEmployee(q.Employee) {
		p.fail(punch.InvalidField("employee", "must be the id of an employee"))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	return a.streamFile(c, q, func(*seal.Item) {}, func(period *seal.Period) error {
		export := feed.ExportQuery{Company: q.Company, What: "sealed statements", From: period.From, To: period.To}
		return a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) error { return a.store.AuditExport(c.ctx, c.by(), home, export) })
	})
}

// streamFile sends a period's file of sealed statements if admit accepts the period.
func (a *API) streamFile(c *call, q sealing.Query, edit func(*seal.Item), admit func(*seal.Period) error) (reply, error) {
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	periods, err := a.sealPeriods(c)
	if err != nil {
		return reply{}, err
	}
	i := slices.IndexFunc(periods, func(p seal.Period) bool { return p.Name == q.Period })
	switch {
	case i >= 0 && (periods[i].Begun() || periods[i].State(a.deps.Sealer.Keys()) == seal.Sealing):
		return reply{}, punch.Retryable(punch.Unavailable, 5*time.Second, "the period is being sealed; try again in a moment", nil)
	case i < 0:
		return reply{}, punch.Errorf(punch.NotFound, "the company has no period %s", q.Period)
	}
	page, err := a.sealedItems(c, q)
	if err == nil && len(page.Items) == 0 {
		err = punch.Errorf(punch.NotFound, "the period %s has no such sealed statement", q.Period)
	}
	if err == nil {
		err = admit(&periods[i])
	}
	if err != nil {
		return reply{}, err
	}
	c.w.Header().Set("Content-Disposition", `attachment; filename="sealed-`+periods[i].From.String()+"-"+periods[i].To.String()+`.json"`)
	return a.sendFile(c, q, page, edit), nil
}

// sendFile streams a file. If an error occurs after the response has begun, it aborts the connection, as every export does.
func (a *API) sendFile(c *call, q sealing.Query, page sealing.Page, edit func(*seal.Item)) reply {
	a.setCommonHeaders(c.w.Header())
	c.w.Header()["Content-Type"] = jsonContent
	c.w.WriteHeader(http.StatusOK)
	if c.r.Method != http.MethodHead {
		a.abortExportOn(c, a.writeFile(c, stallWriter{c.w}, q, page, edit))
	}
	return reply{status: http.StatusOK, streamed: true}
}

func (a *API) sealPeriods(c *call) (list []seal.Period, err error) {
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		list, err = a.store.SealPeriods(c.ctx, home, c.caller.Company)
		a.resumeSealing(c, home, list...)
		return err
	})
	return list, err
}

func (a *API) sealedItems(c *call, q sealing.Query) (page sealing.Page, err error) {
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, appDeadline)
	defer cancel()
	err = a.deps.Homes.AtHome(ctx, q.Company, func(home string) (err error) {
		page, err = a.store.SealedItems(ctx, home, q)
		return err
	})
	return page, err
}

func (a *API) writeFile(c *call, w io.Writer, q sealing.Query, first sealing.Page, edit func(*seal.Item)) error {
	keys := a.deps.Sealer.Keys()
	first.Head.Checkpoint = keys.Countersign(q.Company, first.Head)
	h := seal.Header{Keys: keys.Public(), RestoredFrom: a.deps.ResendSince()}
	return sealing.WriteFile(w, h, q, first, func(q sealing.Query) (sealing.Page, error) { return a.sealedItems(c, q) }, edit)
}

func (a *API) confirmStatement(c *call) (reply, error) {
	var body struct {
		Entry *int64 `json:"entry"`
	}
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	if body.Entry == nil {
		return reply{}, punch.InvalidField("entry", "must be the index of the statement that you confirm")
	}
	at, err := a.store.Confirm(c.ctx, c.by(), c.caller.Company, c.caller.Employee, c.r.PathValue("period"), *body.Entry)
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(map[string]time.Time{"confirmed_at": at}, true)
}
