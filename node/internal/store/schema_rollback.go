package store

import "context"

// rulesAboveSQL scans all regions at once, so it also finds the rows of a company that is moving.
const rulesAboveSQL = `SELECT company_id FROM settings WHERE rules_version > $1
	UNION SELECT company_id FROM schedules WHERE rules_version > $1
	UNION SELECT company_id FROM shifts WHERE rules_version > $1
	UNION SELECT company_id FROM company_documents WHERE rules_version > $1
	UNION SELECT company_id FROM employee_documents WHERE rules_version > $1
	ORDER BY 1`

// CompaniesWithRulesAbove returns the companies that have a document of a higher version. It reads every versioned row of
// the database, so only commands may call it.
func (db *DB) CompaniesWithRulesAbove(ctx context.Context, version int64) (companies []string, err error) {
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		companies, err = queryStrings(ctx, pool, rulesAboveSQL, version)
		return err
	})
	return companies, err
}
