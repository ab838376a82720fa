package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxRateLimit is the highest limit of a company. No node takes more punches a second, so a higher number is a mistake.
const MaxRateLimit = 1_000_000

// maxSwitchText limits the reason for a suspension and the name of an operator, in bytes, to about one line of a
// terminal.
const maxSwitchText = 200

// Switches are the operator's switches of a company: a suspension and a limit.
type Switches struct {
	Suspended      bool
	SuspendedUntil *time.Time // nil: until the company is resumed
	Reason         string     // of the suspension
	RateLimit      int        // punches a second that each node takes from the company's devices; 0: no limit
	SwitchedAt     *time.Time // when the suspension or the limit was changed last; nil: never
	SwitchedBy     string     // who changed it, as the command said
}

// SuspendedAt reports whether the company is suspended at that time.
func (s Switches) SuspendedAt(now time.Time) bool {
	return s.Suspended && (s.SuspendedUntil == nil || now.Before(*s.SuspendedUntil))
}

// Suspension says until when a company is suspended, and why.
type Suspension struct {
	Until  time.Time // zero: until the company is resumed
	Reason string
}

// Suspend makes all nodes refuse the company's punches, and returns the changed company. Devices keep the punches, and
// reads go on. A suspended company gets the new end and reason.
func (db *DB) Suspend(ctx context.Context, by access.Actor, company string, s Suspension) (Company, error) {
	if !s.Until.IsZero() && !s.Until.After(time.Now()) {
		return Company{}, punch.InvalidField("until", "must be in the future, is %s", s.Until.Format(time.RFC3339))
	}
	if err := usertext.CheckLine("reason", s.Reason, maxSwitchText); err != nil {
		return Company{}, err
	}
	if state.OfSuspension(s.Reason) != state.Suspended {
		return Company{}, punch.InvalidField("reason", "is the text that marks a closed company; choose another")
	}
	var until *time.Time
	if !s.Until.IsZero() {
		cut := punch.Microseconds(s.Until)
		until = &cut
	}
	c, err := db.switchCompany(ctx, by, company, "suspension", unlessClosed(func(c *Switches) (changed bool) {
		same := c.Suspended && c.Reason == s.Reason &&
			(c.SuspendedUntil == nil) == (until == nil) && (until == nil || c.SuspendedUntil.Equal(*until))
		c.Suspended = true
		c.SuspendedUntil = until
		c.Reason = s.Reason
		return !same
	}))
	if err != nil {
		return c, fmt.Errorf("suspend company %s: %w", company, err)
	}
	return c, nil
}

// Resume ends the suspension of a company and returns the changed company.
func (db *DB) Resume(ctx context.Context, by access.Actor, company string) (Company, error) {
	c, err := db.switchCompany(ctx, by, company, "suspension", unlessClosed((*Switches).resume))
	if err != nil {
		return c, fmt.Errorf("resume company %s: %w", company, err)
	}
	return c, nil
}

func (s *Switches) resume() (changed bool) {
	changed = s.Suspended
	s.Suspended = false
	s.SuspendedUntil = nil
	s.Reason = ""
	return changed
}

// unlessClosed refuses a change of a closed company's switches, which would end the closing or move its date.
func unlessClosed(change func(*Switches) (changed bool)) func(*Company) (bool, error) {
	return func(c *Company) (bool, error) {
		if states := c.states(time.Now()); states.Has(state.Closed) || states.Has(state.Erased) {
			return false, punch.Errorf(punch.Conflict, "the company is closed; unless it has been erased, `punchclock company reopen` ends that")
		}
		return change(&c.Switches), nil
	}
}

// LimitRate sets how many punches a second each node takes from the company's devices. 0 removes the limit. It returns
// the changed company.
func (db *DB) LimitRate(ctx context.Context, by access.Actor, company string, perSecond int) (Company, error) {
	if perSecond < 0 || perSecond > MaxRateLimit {
		return Company{}, punch.InvalidField("rate", "must be 1 to %d punches a second, or none, is %d", MaxRateLimit, perSecond)
	}
	c, err := db.switchCompany(ctx, by, company, "limit", unlessClosed(func(c *Switches) (changed bool) {
		changed = c.RateLimit != perSecond
		c.RateLimit = perSecond
		return changed
	}))
	if err != nil {
		return c, fmt.Errorf("limit company %s: %w", company, err)
	}
	return c, nil
}

// switchCompany changes the switches of a company, and records the context's actor as the author.
//
// Every change raises the epoch, as a change of time zone does. The next punch through a node that does not know of the
// change therefore fails the fence, which makes that node read the company again. While the company is moving the epoch
// must stay the same, because the move depends on it. Nodes then learn of the change when they refresh their directory,
// within a minute.
func (db *DB) switchCompany(ctx context.Context, by access.Actor, company, action string, change func(*Company) (changed bool, _ error)) (c Company, err error) {
	if err := usertext.CheckLine("by", by.Logged.Name, maxSwitchText); err != nil {
		return c, err
	}
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		m, err := lockCompany(ctx, tx, company)
		if err != nil {
			return err
		}
		if c, err = oneCompany(ctx, tx, company); err != nil {
			return err
		}
		if changed, err := change(&c); err != nil || !changed {
			return err
		}
		epoch := m.Epoch
		if !m.Carrying() {
			if err := db.raiseFence(ctx, tx, m); err != nil {
				return err
			}
			epoch++
		}
		// The time is that of this statement, so that it is later than every punch that has passed the fence.
		if err := execOne(ctx, tx, `UPDATE companies SET suspended = $2, suspended_until = $3, suspension_reason = $4,
			rate_limit = nullif($5::int8, 0), switched_at = statement_timestamp(), switched_by = $6, epoch = $7, version = version + 1
			WHERE company_id = $1`,
			company, c.Suspended, c.SuspendedUntil, c.Reason, c.RateLimit, by.Logged.Name, epoch); err != nil {
			return err
		}
		if err := writeAudit(ctx, by, tx, string(m.Home), company, audited{action: action, subject: c.Switches.state(action)}); err != nil {
			return err
		}
		c, err = oneCompany(ctx, tx, company)
		return err
	})
	return c, err
}

// state describes the result of a change for the audit log.
func (s *Switches) state(action string) string {
	switch {
	case action == "limit" && s.RateLimit == 0:
		return "none"
	case action == "limit":
		return fmt.Sprintf("%d punches a second for each node", s.RateLimit)
	case action == closingAction && s.Suspended:
		return "closed"
	case action == closingAction:
		return "reopened"
	case !s.Suspended:
		return "resumed"
	case s.SuspendedUntil == nil:
		return "suspended"
	default:
		return "suspended until " + s.SuspendedUntil.UTC().Format(time.RFC3339)
	}
}

// switchedWhere repeats the predicate of the partial index companies_switched, so that a status request does not read all
// companies. It leaves out closed companies, which would soon crowd out the others.
const switchedWhere = `WHERE (suspended OR rate_limit IS NOT NULL) AND suspension_reason <> '` + state.ClosedReason + `' AND ` + notErased + `
	ORDER BY company_id LIMIT $1`

// SwitchedCompanies returns up to limit companies that are suspended or limited but not closed, in the order of their ids.
func (db *DB) SwitchedCompanies(ctx context.Context, limit int) (list []Company, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		list, err = companies(ctx, pool, switchedWhere, limit)
		return err
	})
	return list, err
}
