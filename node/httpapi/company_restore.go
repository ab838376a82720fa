package httpapi

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/internal/store"
)

// restore answers GET /v1/restore.
func (a *API) restore(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	var r store.Restore
	err := a.store.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		r, err = a.store.Restore(c.ctx, home, c.caller.Company)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	listed := min(len(r.Senders), store.MaxResenders)
	return c.answerDerived(struct {
		From    string           `json:"lost_from,omitempty"`
		Until   string           `json:"lost_until,omitempty"`
		Senders []store.Resender `json:"senders"`
		More    bool             `json:"more,omitzero"`
	}{days.LocalTime(r.From, time.UTC), days.LocalTime(r.Until, time.UTC), r.Senders[:listed], listed < len(r.Senders)}, 0)
}
