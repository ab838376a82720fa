package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/table"
)

// ImportAnswers implements rosterfile.Store.
func (db *DB) ImportAnswers(ctx context.Context, company string) (answers []table.Answer, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		v.queueDocument(change.AnswersDocument, &answers)
		return nil
	})
	return answers, err
}
