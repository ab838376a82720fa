package crdb

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/roster"
)

// ImportAnswers implements table.Memory.
func (db *DB) ImportAnswers(ctx context.Context, company string) (answers []table.Answer, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		v.queueDocument(change.AnswersDocument, &answers)
		return nil
	})
	return answers, err
}

// RememberAnswers implements table.Memory, as an operator.
func (db *DB) RememberAnswers(ctx context.Context, company string, learned []table.Answer) error {
	_, err := db.operate(ctx, roster.Change{Company: company}, change.ImportAnswers{Answers: learned})
	return err
}
