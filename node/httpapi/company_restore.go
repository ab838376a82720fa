package httpapi

import (
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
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

func (a *API) dueReview(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	due, err := a.store.DueReview(c.ctx, c.caller.Company)
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(due, 0)
}

func (a *API) confirmReview(c *call) (reply, error) {
	var done store.RestoreReview
	if err := decodeObject(c.buf.Bytes(), &done); err != nil {
		return reply{}, err
	}
	if done.RestoredAt.IsZero() {
		return reply{}, punch.InvalidField("restored_at", "is required; take it from GET /v1/restore/review")
	}
	if err := a.store.ConfirmReview(c.ctx, c.caller.Company, done); err != nil {
		return reply{}, err
	}
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, nil
}
