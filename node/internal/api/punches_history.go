package api

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/punch"
)

// ImportLog adds imported punches to the history. It is all that the path of a punch asks of the store.
type ImportLog interface {
	LogImport(ctx context.Context, by access.Actor, home string, imported history.Import) error
}

// importLogTimeout limits how long the receipts of recorded punches wait for their entry in the history.
const importLogTimeout = 2 * time.Second

// logImport adds newly recorded punches to the history if they come from a file, or if a manager has sent them for others
// long after their time. The outboxes of phones and kiosks are neither, so they cost no further write.
//
// A failure is only logged, because the punches are committed, and each is stored with its sender and its time of arrival.
func (a *API) logImport(c *call, items []item) {
	report, _ := punch.ParseWaiting(c.r.Header.Get(punch.WaitingHeader))
	fromFile := !report.Until.IsZero() && a.mayReport(c)
	var imported history.Import
	var home string
	for i := range items {
		receipt := &items[i].receipt
		if items[i].err == nil && !receipt.Replayed && (fromFile || c.by().BackDates(receipt)) {
			localTime := receipt.PunchedAt.In(time.FixedZone("", int(receipt.UTCOffset)))
			imported.Add(attendance.DateOf(localTime))
			home = receipt.HomeRegion
			if receipt.ReceivedAt.Sub(receipt.PunchedAt).Abs() <= attendance.SentLateAfter {
				imported.Recent = append(imported.Recent, receipt.Employee)
			}
		}
	}
	if imported.Punches == 0 {
		return
	}

	// The caller must not be able to avoid the entry by hanging up.
	ctx, cancel := a.cfg.Tempo.WithTimeout(context.WithoutCancel(c.ctx), importLogTimeout)
	defer cancel()
	if err := a.deps.Imports.LogImport(ctx, c.by(), home, imported); err != nil {
		a.deps.Log.WarnContext(ctx, "imported punches are recorded, but missing from the history",
			"company", c.caller.Company, "punches", imported.Punches, "error", err)
	}
}
