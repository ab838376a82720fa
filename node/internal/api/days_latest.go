package api

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// maxLatest covers several days of punches, which is more than a phone needs to choose its next action.
const maxLatest = 20

// latestPunches returns the caller's newest punches, including those made by badge. A phone needs them besides the days,
// because folding falls behind in a rush.
func (a *API) latestPunches(c *call, look board.Look) (list []attendance.Stamp, err error) {
	q := punch.Query{
		Company: c.caller.Company, Employee: c.caller.Employee, From: c.at.Add(-defaultSpan), To: c.at.Add(futureSpan), Limit: maxLatest,
	}
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		list, err = a.store.LatestPunches(c.ctx, home, q, look)
		return err
	})
	return append([]attendance.Stamp{}, list...), err // never nil, which a response would leave out
}
