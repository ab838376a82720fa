package api

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/punch"
)

// addPlace answers PUT /v1/me/punches/{id}/place. A phone uses it to add a location that it only obtained after it had
// sent the punch.
func (a *API) addPlace(c *call) (reply, error) {
	id, err := punch.ParseID(c.r.PathValue("id"))
	if err != nil {
		return reply{}, punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	}
	var place punch.Place
	if err := decodeObject(c.buf.Bytes(), &place); err != nil {
		return reply{}, err
	}
	if err := place.Validate(); err != nil {
		return reply{}, err
	}
	key := punch.Key{Company: c.caller.Company, Employee: c.caller.Employee, ID: id}
	placed, err := a.store.AddPlace(c.ctx, key, c.caller.Subject, place)
	if err != nil {
		return reply{}, err
	}
	if placed.New {
		// The place affects the same dates as adding the punch would, so it is reported as such a correction.
		a.deps.Corrected(placed.Home, key.Company, &correction.Entry{
			Employee: key.Employee, Op: attendance.OpAdd, Decision: attendance.Accepted, At: placed.PunchedAt, WorkDate: attendance.DateOf(placed.PunchedAt.UTC()),
		})
	}
	return c.answerChange(placed.Place, !placed.New)
}
