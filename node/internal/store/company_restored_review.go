package store

import (
	"context"
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// restoreWaitDocument is the name of state.Wait among a company's documents.
	restoreWaitDocument = "restore_wait"
	// restoreReviewDocument is the name of a RestoreReview. Among an owner's documents it is her own confirmation. Among
	// the company's it is state.Reviews.Done.
	restoreReviewDocument = "restore_review"

	presentOwner = `e.roles LIKE '%owner%' AND coalesce(e.active_to > now(), true)`
	ownersSQL    = `SELECT e.employee_id, e.name, coalesce((SELECT max(d.document) FROM employee_documents AS d
			WHERE HERE(d) AND d.employee_id = e.employee_id AND d.name = $4), '{}')
		FROM employees AS e WHERE HERE(e) AND ` + presentOwner + ` ORDER BY e.employee_id`

	// ownedCompaniesSQL finds the companies that were created before $2, and have a present owner in a region.
	ownedCompaniesSQL = `SELECT c.company_id, c.home_region::text FROM companies AS c WHERE c.created_at <= $2 AND c.company_id IN (
		SELECT e.company_id FROM employees AS e WHERE e.crdb_region = $1::text::crdb_internal_region AND ` + presentOwner + `)`
)

// beginWaits gives every company with an owner its wait. It acts once for each restore that is noted in restoredControl, even
// if release 0.6 has noted it, and must follow askToResend.
func beginWaits(ctx context.Context, tx pgx.Tx, regions []string) error {
	tag, err := tx.Exec(ctx, `UPDATE controls SET version = 3 WHERE name = $1 AND version = 2`, restoredControl)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	restored, err := latestRestore(ctx, tx)
	if err != nil || restored.IsZero() {
		return err
	}
	homes := make(map[string]string)
	var company, home string
	for _, name := range regions {
		// The backup may have an earlier wait. During a move it may lie in the old home, and a second row would stop the move.
		if _, err := tx.Exec(ctx, `DELETE FROM company_documents WHERE crdb_region = $1::text::crdb_internal_region AND name = $2`,
			name, restoreWaitDocument); err != nil {
			return err
		}
		if err := eachRow(ctx, tx, ownedCompaniesSQL, []any{name, restored}, []any{&company, &home}, func() error {
			homes[company] = home
			return nil
		}); err != nil {
			return err
		}
	}

	document, err := change.EncodeDocument(restoreWaitDocument, state.Wait{RestoredAt: restored})
	if err != nil {
		return err
	}
	var ids, names []string
	for company, home := range homes {
		ids = append(ids, company)
		names = append(names, home)
	}
	_, err = tx.Exec(ctx, `INSERT INTO company_documents (crdb_region, company_id, name, document)
		SELECT u.region::crdb_internal_region, u.company_id, $3::text, $4::text FROM unnest($1::text[], $2::text[]) AS u (region, company_id)`,
		names, ids, restoreWaitDocument, document)
	return err
}

// holdWebhooks returns an error while the database is recovering from a restore.
func holdWebhooks(ctx context.Context, q querier) error {
	at, err := restoredAt(ctx, q)
	if err != nil {
		return err
	}
	return state.Set{}.With(state.Recovering, at != "").Check(state.OperatorsWebhooks)
}

// statesOfWait returns the state that a stored wait stands for, or none for the empty text. A wait that cannot be read holds
// everything that a wait can hold.
func statesOfWait(document string) state.Set {
	var wait state.Wait
	if document != "" && json.Unmarshal([]byte(document), &wait) != nil {
		return state.Set{state.Restored}
	}
	return wait.States()
}

// latestRestoreKey is the key of the latest restore in a request's memo.
type latestRestoreKey struct{}

// LatestRestore returns when the database was last restored, or zero.
func (db *DB) LatestRestore(ctx context.Context) (time.Time, error) {
	return memoized(ctx, latestRestoreKey{}, func() (at time.Time, err error) {
		err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
			at, err = latestRestore(ctx, pool)
			return err
		})
		return at, err
	})
}

// queueLatestRestore is latestRestore as a part of a company's read.
func (v *companyView) queueLatestRestore(at *time.Time) {
	var text string
	forEach(v.tx.Queue(controlSQL, feedRestoredControl), []any{&text}, func() error { return at.UnmarshalText([]byte(text)) })
}

// readReviews reads the owners only if a review may be due, because finding them scans the roster.
func (v *companyView) readReviews(ctx context.Context, r *state.Reviews) error {
	*r = state.Reviews{}
	var done RestoreReview
	v.queueLatestRestore(&r.Latest)
	v.queueDocument(restoreWaitDocument, &r.Wait)
	v.queueDocument(restoreReviewDocument, &done)
	if err := v.tx.Flush(ctx); err != nil {
		return err
	}
	r.Done = done.RestoredAt
	if !r.Open() {
		return nil
	}

	var created time.Time
	forEach(v.tx.Queue(`SELECT created_at FROM companies WHERE company_id = $1`, v.company), []any{&created}, func() error {
		if created.After(r.Latest) { // such a company has got no access from the backup
			r.Latest = time.Time{}
		}
		return nil
	})
	into(&r.Owners, scanOwner, v.queue(ownersSQL, restoreReviewDocument))
	return v.tx.Flush(ctx)
}

func scanOwner(row pgx.CollectableRow) (o state.Owner, err error) {
	var document string
	if err := row.Scan(&o.Employee, &o.Name, &document); err != nil {
		return o, err
	}
	var review RestoreReview
	err = json.Unmarshal([]byte(document), &review)
	o.Reviewed = review.RestoredAt
	return o, err
}

// RestoreReview is an owner's review of the access that a restore may have brought back.
type RestoreReview struct {
	RestoredAt time.Time `json:"restored_at,omitzero"`
}

// DueReview returns the review that a caller has to confirm, or the zero value. employee is empty for an operator. Owners'
// pages call it whenever they open, so it is also where a wait ends whose last awaited owner has gone in a way that no code
// of this release has seen.
func (db *DB) DueReview(ctx context.Context, company, employee string) (RestoreReview, error) {
	var reviews state.Reviews
	err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) error { return v.readReviews(ctx, &reviews) })
	if err != nil {
		return RestoreReview{}, err
	}
	if reviews.Over() {
		db.endWaitIfOver(ctx, company)
	}
	return RestoreReview{RestoredAt: reviews.DueFor(employee)}, nil
}

// withReviews runs do under the company's lock.
func (db *DB) withReviews(ctx context.Context, company string, do func(context.Context, *companyView, *state.Reviews) error) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		var reviews state.Reviews
		if err := v.readReviews(ctx, &reviews); err != nil {
			return err
		}
		return do(ctx, v, &reviews)
	})
}

// ConfirmReview does nothing if no review is due, and refuses a review of another restore than the latest.
func (db *DB) ConfirmReview(ctx context.Context, by access.Actor, company, employee string, done RestoreReview) error {
	if due, err := db.DueReview(ctx, company, employee); err != nil || due.RestoredAt.IsZero() {
		return err
	}
	return db.withReviews(ctx, company, func(ctx context.Context, v *companyView, r *state.Reviews) error {
		due := RestoreReview{RestoredAt: r.Restore()}
		if !due.RestoredAt.Equal(done.RestoredAt) {
			return punch.Errorf(punch.Conflict, "the latest restore was at %s; review the access after that restore", due.RestoredAt.Format(time.RFC3339Nano))
		}
		if !r.IsOwner(employee) {
			return v.putDocument(ctx, by, restoreReviewDocument, due)
		}
		if err := v.putEmployeeDocument(ctx, by, employee, restoreReviewDocument, due); err != nil {
			return err
		}
		if slices.ContainsFunc(r.Awaited(), func(o state.Owner) bool { return o.Employee != employee }) {
			return nil
		}
		return v.finishReviews(ctx, by, r)
	})
}

// endWaitIfOver only logs a failure, because the next reader tries again.
func (db *DB) endWaitIfOver(ctx context.Context, company string) {
	err := db.withReviews(ctx, company, func(ctx context.Context, v *companyView, r *state.Reviews) error {
		if !r.Over() {
			return nil
		}
		return v.finishReviews(ctx, access.Node, r)
	})
	if err != nil {
		db.log.InfoContext(ctx, "the wait after a restore was not ended", "company", company, "error", err)
	}
}

// finishReviews records that no owner is left to ask.
func (v *companyView) finishReviews(ctx context.Context, by access.Actor, r *state.Reviews) error {
	if err := v.putDocument(ctx, by, restoreReviewDocument, RestoreReview{RestoredAt: r.Restore()}); err != nil {
		return err
	}
	return v.deleteWait(ctx, by, "reviewed")
}

func (v *companyView) deleteWait(ctx context.Context, by access.Actor, why string) error {
	deleted, err := v.deleteDocument(ctx, restoreWaitDocument)
	if err != nil || !deleted {
		return err
	}
	v.tx.Queue(announceSQL, v.home, []string{v.company})
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: "restore", subject: why})
}

// ReleaseWebhooks lets a restored company's own webhooks, keys and links go on, although not all owners have reviewed the
// restore. It reports whether it has changed anything.
func (db *DB) ReleaseWebhooks(ctx context.Context, by access.Actor, company string) (changed bool, err error) {
	err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		var wait state.Wait
		if err := v.document(ctx, restoreWaitDocument, &wait); err != nil {
			return err
		}
		changed = !wait.States().May(state.OwnWebhooks)
		if !changed {
			return nil
		}
		wait.WebhooksReleased = true
		v.tx.Queue(announceSQL, v.home, []string{company})
		return v.putDocument(ctx, by, restoreWaitDocument, wait)
	})
	return changed, err
}

// EndWait is like ReleaseWebhooks, and also lets the company's deleting go on. The owners are still asked for their reviews.
func (db *DB) EndWait(ctx context.Context, by access.Actor, company string) (changed bool, err error) {
	err = db.withReviews(ctx, company, func(ctx context.Context, v *companyView, r *state.Reviews) error {
		changed = !r.Wait.RestoredAt.IsZero()
		return v.deleteWait(ctx, by, "released by an operator")
	})
	return changed, err
}
