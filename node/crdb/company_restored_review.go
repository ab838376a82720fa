package crdb

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

// A restore loses the record of what it has lost, so nothing can tell which access was ended or which run was paid after the
// backup. People have to check that. Whom to ask follows from the time of the latest restore, which release 0.5 stores too,
// so a restore writes nothing for this purpose.

// restoreReviewDocument names the company's document that says after which restore an owner has last reviewed its access.
const restoreReviewDocument = "restore_review"

// holdWebhooks returns an error while a restore is not complete, because a webhook may have been removed after the backup.
func holdWebhooks(ctx context.Context, q querier) error {
	at, err := restoredAt(ctx, q)
	if err != nil || at == "" {
		return err
	}
	return webhooksHeld(at)
}

func webhooksHeld(restoredAt string) error {
	return punch.Errorf(punch.Unavailable, "the database was restored at %s, so webhooks wait for `punchclock company complete`", restoredAt)
}

// queueLatestRestore is latestRestore as a part of a company's read.
func (v *companyView) queueLatestRestore(at *time.Time) {
	var text string
	forEach(v.tx.Queue(controlSQL, feedRestoredControl), []any{&text}, func() error { return at.UnmarshalText([]byte(text)) })
}

// DueReview implements store.Store.
func (db app) DueReview(ctx context.Context, company string) (store.RestoreReview, error) {
	var due, done store.RestoreReview
	err := db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		v.queueLatestRestore(&due.RestoredAt)
		v.queueDocument(restoreReviewDocument, &done)
		return nil
	})
	if err != nil || due.RestoredAt.IsZero() || due.RestoredAt.Equal(done.RestoredAt) {
		return store.RestoreReview{}, err
	}
	// A company that is newer than the restore has got no access from the backup.
	c, err := db.Company(ctx, company)
	if err != nil || c.CreatedAt.After(due.RestoredAt) {
		return store.RestoreReview{}, err
	}
	return due, nil
}

// ConfirmReview implements store.Store.
func (db app) ConfirmReview(ctx context.Context, company string, done store.RestoreReview) error {
	due, err := db.DueReview(ctx, company)
	if err != nil || due.RestoredAt.IsZero() {
		return err
	}
	if !due.RestoredAt.Equal(done.RestoredAt) {
		return punch.Errorf(punch.Conflict, "the latest restore was at %s; review the access after that restore", due.RestoredAt.Format(time.RFC3339Nano))
	}
	return db.PutDocument(ctx, company, restoreReviewDocument, due)
}
