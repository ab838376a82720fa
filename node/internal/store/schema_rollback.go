package store

import (
	"context"
	"fmt"
	"strings"
)

// rollbackPage is how many companies one statement checks.
const rollbackPage = 100

// rulesAboveSQL finds those of the companies $1 that have a document above the version $2, in the regions $3 and on. It looks
// in all regions at once, so it also finds the rows of a company that is moving.
func rulesAboveSQL(regions int) string {
	in := make([]string, regions)
	for i := range in {
		in[i] = fmt.Sprintf("$%d::text::crdb_internal_region", i+3)
	}
	var parts []string
	for _, table := range []string{"settings", "schedules", "shifts", "company_documents", "employee_documents"} {
		parts = append(parts, `SELECT t.company_id FROM `+table+` AS t
			WHERE t.crdb_region IN (`+strings.Join(in, ", ")+`) AND t.company_id = ANY ($1::text[]) AND t.rules_version > $2`)
	}
	return strings.Join(parts, "\nUNION ") + ` ORDER BY 1`
}

// CompaniesWithRulesAbove returns the companies that have a document of a higher version. It reads every versioned row of
// the database, so only commands may call it.
func (db *DB) CompaniesWithRulesAbove(ctx context.Context, version int64) (found []string, _ error) {
	regions, err := db.Regions(ctx)
	if err != nil {
		return nil, err
	}
	for after := ""; ; {
		var page, above []string
		err := db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) (err error) {
			page, err = queryStrings(ctx, pool, `SELECT company_id FROM companies WHERE company_id > $1 ORDER BY company_id LIMIT $2`,
				after, rollbackPage)
			if err != nil {
				return err
			}
			args := []any{page, version}
			for _, region := range regions {
				args = append(args, region)
			}
			above, err = queryStrings(ctx, pool, rulesAboveSQL(len(regions)), args...)
			return err
		})
		found = append(found, above...)
		if err != nil || len(page) < rollbackPage {
			return found, err
		}
		after = page[len(page)-1]
	}
}
