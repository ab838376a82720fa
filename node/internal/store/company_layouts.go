package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
)

// ExportLayouts returns a company's saved CSV layouts.
func (db *DB) ExportLayouts(ctx context.Context, home, company string) (all payroll.Layouts, err error) {
	_, err = db.Document(ctx, home, company, change.LayoutsDocument, board.Look{Fresh: true}, &all)
	return all, err
}

const absenceKindsSQL = `SELECT a.kind FROM absences AS a WHERE HERE(a) GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT $4`

// UsedAbsenceKinds returns the most frequent kinds among a company's absences.
func (db *DB) UsedAbsenceKinds(ctx context.Context, home, company string, limit int) (kinds []string, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true, Nearby: true}, func(ctx context.Context, v *companyView) error {
		kinds, err = v.last().collect(ctx, pgx.RowTo[string], absenceKindsSQL, limit)
		return err
	})
	return kinds, err
}
