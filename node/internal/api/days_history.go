package api

import (
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// dayHistory answers GET /v1/employees/{employee}/days/{date}/history.
func (a *API) dayHistory(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	date, err := attendance.ParseDate(c.r.PathValue("date"))
	if err != nil {
		return reply{}, punch.InvalidField("date", "%s", err)
	}
	var after int64
	if cursor := c.r.URL.Query().Get("cursor"); cursor != "" {
		if after, err = strconv.ParseInt(cursor, 10, 64); err != nil || after < 1 {
			return reply{}, notCursor()
		}
	}
	var list []fold.Change
	var more bool
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		list, more, err = a.store.DayHistory(c.ctx, region.Name(home), c.caller.Company, employee, date, after)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body := struct {
		Employee string          `json:"employee"`
		Date     attendance.Date `json:"date"`
		Changes  []wireChange    `json:"changes"`
		Next     string          `json:"next,omitempty"`
	}{Employee: employee, Date: date, Changes: make([]wireChange, len(list))}
	for i := range list {
		body.Changes[i] = newWireChange(&list[i])
	}
	if more {
		body.Next = strconv.FormatInt(list[len(list)-1].Seq, 10)
	}
	return c.answerDerived(body, 0)
}
