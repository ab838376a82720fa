package api

import (
	"net/http"
	"net/url"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

const calendarPath = "/v1/shifts.ics"

func (a *API) calendarOf(c *call, s board.Scope, accept func(rota.Link) bool) (page rota.Page, err error) {
	err = a.deps.Homes.AtHome(c.ctx, s.Company, func(home string) (err error) {
		page, err = a.store.Calendar(c.ctx, home, s, accept)
		return err
	})
	return page, err
}

// calendar serves an employee's shifts in iCalendar format. It gives the same error for every bad link, so that it does
// not reveal which companies and employees exist.
func (a *API) calendar(c *call) (reply, error) {
	query := c.r.URL.Query()
	unknown := punch.Errorf(punch.NotFound, "this calendar link is wrong or has ended; make a new one")
	s := board.Scope{Company: query.Get("company"), Employee: query.Get("employee")}
	hash, err := rota.HashKey(query.Get("key"))
	if err != nil || !punch.ValidCompany(s.Company) || !punch.ValidEmployee(s.Employee) {
		return reply{}, unknown
	}
	page, err := a.calendarOf(c, s, func(l rota.Link) bool { return l.Has(hash) })
	if err != nil && punch.CodeOf(err) != punch.UnknownCompany {
		return reply{}, err
	}
	if len(page.Members) == 0 {
		return reply{}, unknown
	}
	text, err := page.Calendar(query.Get("language"), c.at)
	if err != nil {
		return reply{}, err
	}
	c.buf.WriteString(text)
	return reply{status: http.StatusOK, contentType: "text/calendar; charset=utf-8"}, nil
}

func (a *API) readCalendarLink(c *call) (reply, error) {
	page, err := a.calendarOf(c, board.Scope{Company: c.caller.Company, Employee: c.caller.Employee}, func(rota.Link) bool { return true })
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(map[string]bool{"active": len(page.Members) > 0}, true)
}

// setCalendarLink takes the key from the caller, so that a retry makes the same link.
func (a *API) setCalendarLink(c *call) (reply, error) {
	var body struct {
		Key string `json:"key"`
	}
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	hash, err := rota.HashKey(body.Key)
	if err == nil {
		err = a.store.SetCalendarLink(c.ctx, c.by(), c.caller.Company, c.caller.Employee, hash)
	}
	if err != nil {
		return reply{}, err
	}
	query := url.Values{"company": {c.caller.Company}, "employee": {c.caller.Employee}, "key": {body.Key}}
	return c.answerChange(map[string]string{"path": calendarPath + "?" + query.Encode()}, true)
}

func (a *API) endCalendarLink(c *call) (reply, error) {
	return reply{status: http.StatusNoContent}, a.store.SetCalendarLink(c.ctx, c.by(), c.caller.Company, c.caller.Employee, "")
}
