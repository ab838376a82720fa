package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// closingRequestDocument is the name of state.Request among a company's documents.
	closingRequestDocument = "closing_request"
	// closingAction is the audit log's action for a request to close a company, its closing and its reopening.
	closingAction = "company closing"
)

// AskToClose stores or withdraws an owner's request. A repeated request keeps the time of the first.
func (db *DB) AskToClose(ctx context.Context, by access.Actor, company string, asked bool) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		var stored state.Request
		if err := v.document(ctx, closingRequestDocument, &stored); err != nil || asked != stored.AskedAt.IsZero() {
			return err
		}
		if asked {
			return v.putDocument(ctx, by, closingRequestDocument, state.Request{AskedAt: time.Now().UTC().Truncate(time.Second)})
		}
		if _, err := v.deleteDocument(ctx, closingRequestDocument); err != nil {
			return err
		}
		return writeAudit(ctx, by, v.tx, v.home, company, audited{action: closingAction, subject: "request withdrawn"})
	})
}

// CloseCompany closes a company, and needs the migrator's role. Closing a closed company changes nothing, so its 30 days do
// not start again.
func (db *DB) CloseCompany(ctx context.Context, by access.Actor, company string) error {
	_, err := db.switchCompany(ctx, by, company, closingAction, func(c *Company) (bool, error) {
		states := c.states(time.Now())
		switch {
		case states.Has(state.Closed):
			return false, nil
		case !c.hasFence():
			return false, punch.Errorf(punch.Conflict, "the company cannot be closed, because its state is %q", c.Reason)
		}
		c.Suspended = true
		c.SuspendedUntil = nil
		c.Reason = state.ClosedReason
		// During a move the epoch cannot rise, so nodes would go on taking punches after the closing.
		return true, states.Check(state.Edit)
	})
	return err
}

// ReopenCompany reports whether it has reopened a closed company, and needs the migrator's role. It withdraws the owner's
// request first, so that a later closing needs a new one.
func (db *DB) ReopenCompany(ctx context.Context, by access.Actor, company string) (bool, error) {
	c, err := db.Company(ctx, company)
	if err != nil {
		return false, err
	}
	if states := c.states(time.Now()); !states.Has(state.Closed) {
		return false, states.Check(state.Read)
	}
	if err := db.AskToClose(ctx, by, company, false); err != nil {
		return false, err
	}
	_, err = db.switchCompany(ctx, by, company, closingAction, func(c *Company) (bool, error) {
		if states := c.states(time.Now()); !states.Has(state.Closed) {
			return false, states.Check(state.Read)
		}
		return c.resume(), nil
	})
	return err == nil, err
}
