package workload

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// restoreNotice is the part of a response that tells its reader of a restore.
type restoreNotice struct {
	RestoredAt string `json:"restored_at"`
}

// heldFor is how long webhooks must stay silent after a restore. It is several times the interval at which nodes serve them.
const heldFor = 5 * time.Second

// Forget tells the users that the database is being replaced by a backup that began at the given time. The nodes must have
// stopped. What was written since then may be lost, except punches, which their devices keep for Recover.
func (w *Workload) Forget(backup time.Time) {
	w.restored.Store(true)
	w.ledger.forget(backup)
	for _, c := range w.companies {
		c.deliveredBefore = len(w.receiver.received(c.id))
		for _, write := range w.ledger.of(c.id) {
			if write.Forgotten && write.punch != nil {
				c.outbox = append(c.outbox, c.upload(write.Kind, write.punch))
			}
		}
	}
}

// Recover takes the steps that the manual gives for the time after a restore. The next Audit judges the result.
func (w *Workload) Recover(ctx context.Context) error {
	var owners errgroup.Group
	for _, c := range w.companies {
		owners.Go(func() error { return c.recover(ctx) })
	}
	if err := owners.Wait(); err != nil {
		return err
	}
	routine.Sleep(ctx, heldFor)
	for _, c := range w.companies {
		if n := len(w.receiver.received(c.id)) - c.deliveredBefore; n > 0 {
			w.ledger.report(c.violation(RestoreIsKnown, "its webhook got %d changes before `company complete`", n)...)
		}
	}
	if output, err := w.cfg.Operate(ctx, "company", "complete"); err != nil {
		return fmt.Errorf("company complete: %w\n%s", err, output)
	}
	return nil
}

func (c *company) recover(ctx context.Context) error {
	c.ledger.report(c.insist(ctx, c.sendOutbox, time.Now())...)
	u := user{company: c, onlyNode: c.api.anyNode()}
	for p := range c.paid {
		if !u.close(ctx, p) {
			return fmt.Errorf("%s could not close the period %s again", c.id, p.From)
		}
	}

	var due restoreNotice
	if err := c.api.fetchJSON(ctx, c.asOwner("GET /v1/restore/review", nil), &due); err != nil {
		return err
	}
	if due.RestoredAt == "" {
		c.ledger.report(c.violation(RestoreIsKnown, "its owner is not asked to review the access that may have come back")...)
		return nil
	}
	_, err := c.api.fetch(ctx, c.asOwner("PUT /v1/restore/review", due))
	return err
}
