package api

import (
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// restore answers GET /v1/restore.
func (a *API) restore(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	var r store.Restore
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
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
	}{timesheet.LocalTime(r.From, time.UTC), timesheet.LocalTime(r.Until, time.UTC), r.Senders[:listed], listed < len(r.Senders)}, 0)
}

func (a *API) dueReview(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	due, err := a.store.DueReview(c.ctx, c.caller.Company, c.by().AsOwner())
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
	if err := a.store.ConfirmReview(c.ctx, c.by(), c.caller.Company, c.by().AsOwner(), done); err != nil {
		return reply{}, err
	}
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, nil
}

// mayHaveBeenPaid returns the time of the latest restore if it may have lost a closing of some dates, and otherwise zero.
func (a *API) mayHaveBeenPaid(c *call, from, to attendance.Date) (time.Time, error) {
	restored, err := a.store.LatestRestore(c.ctx)
	if err != nil || restored.IsZero() {
		return time.Time{}, err
	}
	run := payroll.Export{From: from, To: to}
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		run.Zone = co.location(to)
		run.Periods, err = a.store.PeriodsSince(c.ctx, region.Name(home), c.caller.Company, from)
		return err
	})
	if err != nil || !run.MayHaveLostClosing(restored) {
		return time.Time{}, err
	}
	return restored.In(run.Zone), nil
}

// setRestoredAt adds the result of mayHaveBeenPaid to the headers of an export.
func setRestoredAt(h http.Header, restored time.Time) {
	if !restored.IsZero() {
		h.Set("Punchclock-Restored-At", restored.Format(time.RFC3339))
	}
}

// paidBefore returns the member restored_at of a run: the time of the restore if that may have lost the run's closing.
func (co *company) paidBefore(run payroll.Run, restored time.Time) string {
	zone := co.location(run.To)
	if !run.MayHaveLostClosing(restored, zone) {
		return ""
	}
	return timesheet.LocalTime(restored, zone)
}
