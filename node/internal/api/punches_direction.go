package api

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// punchDirection tells a kiosk whether a punch clocked someone in or out. It folds the days around the punch instead of
// reading the stored days, which lag behind in a rush.
func (a *API) punchDirection(c *call) (reply, error) {
	employee := c.r.PathValue("employee")
	if !punch.ValidEmployee(employee) {
		return reply{}, punch.InvalidField("employee", punch.EmployeeRule)
	}
	id, err := punch.ParseID(c.r.PathValue("id"))
	if err != nil || c.at.Sub(id.Time()).Abs() > 24*time.Hour {
		return reply{}, punch.InvalidField("id", "must be the id of a punch of the last 24 hours")
	}
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	// The zone moves the work date by up to a day either way, and a night shift by one more.
	date := attendance.DateOf(id.Time().UTC())
	span := fold.Span{Employee: employee, From: date - 2, To: date + 1}
	var sheet fold.Sheet
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		sheet, err = a.store.Sheet(c.ctx, region.Name(home), c.caller.Company, span)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return reply{}, err
	}
	for _, row := range sheet.Rows {
		if result, found := direction.Of(attendance.ID(id), row.Timeline, rules, c.at); found {
			return c.answerChange(result, true)
		}
	}
	return reply{}, punch.Errorf(punch.NotFound, "employee %s has no punch %s", employee, id)
}
