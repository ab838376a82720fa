package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/region"
)

// This file collects the facts for the table of package state. "States of a company" in DESIGN.md says where each is stored.

// states returns the states that a company's own row shows.
func (c *Company) states(now time.Time) state.Set {
	return state.Set{}.With(state.OfSuspension(c.Reason), c.SuspendedAt(now)).With(state.Moving, c.MovingFrom != "")
}

// states returns the state that the fence shows.
func (v *companyView) states() state.Set { return state.Set(nil).With(state.Moving, v.from != v.home) }

// hasFence reports whether the company's rows can be read. They cannot during an erasure or a transfer by migrate-from.
func (c *Company) hasFence() bool {
	return !c.Suspended || !slices.Contains([]string{state.ErasingReason, state.ErasedReason, adopting, arriving, handedOver}, c.Reason)
}

// notErased is the condition that a row of companies is no tombstone.
const notErased = `suspension_reason NOT IN ('` + state.ErasingReason + `', '` + state.ErasedReason + `')`

// States reads all states of a company. It also ends a wait after a restore if no owner is left to wait for.
func (db *DB) States(ctx context.Context, company string) (state.Report, error) {
	c, err := db.Company(ctx, company)
	if err != nil {
		return state.Report{}, err
	}
	report := state.Report{States: c.states(time.Now())}
	if !c.hasFence() {
		return report, nil
	}

	var reviews state.Reviews
	var request state.Request
	var latest time.Time
	var recovering []string
	err = db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) error {
		v.queueDocument(closingRequestDocument, &request)
		v.queueLatestRestore(&latest)
		into(&recovering, pgx.RowTo[string], v.tx.Queue(controlSQL, restoredControl))
		return v.readReviews(ctx, &reviews)
	})
	if err != nil {
		return report, err
	}
	report.AskedAt = request.AskedAt
	report.States = report.States.With(state.Recovering, len(recovering) > 0)
	if reviews.Over() {
		db.endWaitIfOver(ctx, company)
	} else if waits := reviews.Wait.States(); waits != nil {
		report.States = append(report.States, waits...)
		report.RestoredAt = reviews.Wait.RestoredAt
		report.Awaited = reviews.Awaited()
	}
	if report.States.Has(state.Closed) {
		report.ClosedAt = valueOf(c.SwitchedAt).UTC()
		report.ErasableFrom = state.ErasableFrom(report.ClosedAt, latest)
	}
	return report, nil
}

// permit returns the table's refusal if any state of a company forbids an action.
func (db *DB) permit(ctx context.Context, company string, action state.Action) error {
	report, err := db.States(ctx, company)
	if err != nil {
		return err
	}
	return report.States.Check(action)
}

// homeStatesSQL lists the companies of a home that are not moving, and once more those that are suspended, with the reason.
const homeStatesSQL = `SELECT company_id, false, '' FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND moving_from IS NULL
	UNION ALL SELECT company_id, true, suspension_reason FROM companies
		WHERE suspended AND home_region = $1::text::crdb_internal_region AND coalesce(suspended_until > now(), true) AND ` + notErased + `
	ORDER BY 1`

// CompanyStates implements fold.Store.
func (db *DB) CompanyStates(ctx context.Context, home region.Name) (all []string, states map[string]state.Set, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		all = nil
		states = make(map[string]state.Set)
		var company, reason string
		var suspended bool
		return eachRow(ctx, q, homeStatesSQL, []any{string(home)}, []any{&company, &suspended, &reason}, func() error {
			if suspended {
				states[company] = state.Set{state.OfSuspension(reason)}
			} else {
				all = append(all, company)
			}
			return nil
		})
	})
	return all, states, err
}

// StatesOverview reads a row of every company, so it may be some seconds old unless fresh is set. Commands set it, because
// an operator may run one right after the command whose result it must find.
func (db *DB) StatesOverview(ctx context.Context, fresh bool) (o state.Overview, _ error) {
	regions, err := db.Regions(ctx)
	if err != nil {
		return o, err
	}
	search := func(read func(context.Context, querier) error) error {
		if fresh {
			return db.query(ctx, backgroundLane, db.withoutWaiting(read))
		}
		return db.poll(ctx, backgroundLane, read)
	}
	for _, name := range regions {
		var found []struct{ Company, Name string }
		read := rowsInto(&found, pgx.RowToStructByPos[struct{ Company, Name string }], `SELECT company_id, name FROM company_documents
			WHERE crdb_region = $1::text::crdb_internal_region AND name IN ($2, $3)`, name, restoreWaitDocument, closingRequestDocument)
		if err := search(read); err != nil {
			return o, err
		}
		for _, document := range found {
			if document.Name == restoreWaitDocument {
				o.Restored = append(o.Restored, document.Company)
			} else {
				o.Asking = append(o.Asking, document.Company)
			}
		}
	}
	err = search(rowsInto(&o.Closed, pgx.RowTo[string], `SELECT company_id FROM companies WHERE suspended AND suspension_reason IN ($1, $2)`,
		state.ClosedReason, state.ErasingReason))
	o.Closed = distinct(o.Closed)
	o.Restored = distinct(o.Restored)
	o.Asking = slices.DeleteFunc(distinct(o.Asking), func(company string) bool {
		_, closed := slices.BinarySearch(o.Closed, company)
		return closed
	})
	return o, err
}
