package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// deletion says what a company's erasures and its retention have begun to do.
type deletion struct {
	erasing  bool       // the erasure of a person is unfinished
	keptFrom *time.Time // the first date that retention keeps, if the company has one
}

func (v *companyView) queueDeletion(d *deletion) {
	v.queue(`SELECT count(nullif(e.pseudonym, '')) > 0, max(CASE WHEN e.employee_id = '' THEN e.kept_from END)
		FROM erasures AS e WHERE HERE(e)`).QueryRow(func(row pgx.Row) error { return row.Scan(&d.erasing, &d.keptFrom) })
}

// IsDeleting reports whether retention or a person's erasure has begun to change what is paid from a date on, and has not
// finished. An adjustment of any earlier date may be paid in a range, so an unfinished erasure counts whatever its dates
// are.
func (db *DB) IsDeleting(ctx context.Context, home, company string, from attendance.Date) (deleting bool, err error) {
	periods, err := db.laterPeriods(ctx, home, company, from)
	begun := periods.deletion
	if err != nil || begun.erasing || begun.keptFrom == nil || dateOf(*begun.keptFrom) <= from {
		return begun.erasing, err
	}
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		deleting = false
		for _, t := range companyTables {
			if t.name != "days" && t.name != "adjustments" {
				continue
			}
			left := v.queue(`SELECT 1 FROM `+t.name+` AS t WHERE HERE(t) AND t.work_date >= $5 AND `+t.expired+` LIMIT 1`,
				*begun.keptFrom, earliestPaid(t, from))
			forEach(left, []any{nil}, func() error {
				deleting = true
				return nil
			})
		}
		return nil
	})
	return deleting, err
}

// earliestPaid returns the first work date of a table's rows that can be paid from a date on.
func earliestPaid(t companyTable, from attendance.Date) time.Time {
	if t.name == "adjustments" {
		return attendance.MinDate.Time()
	}
	return from.Time()
}
