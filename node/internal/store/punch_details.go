package store

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

const punchDetailsSQL = `SELECT p.employee_id, p.punch_id, p.kind, p.punched_at, coalesce(p.source, ''), coalesce(p.job, '')
	FROM punches AS p WHERE HERE(p) AND p.day = ANY ($4::date[]) AND p.employee_id = ANY ($5::text[]) LIMIT $6`

// detailedEmployees is how many employees share a statement, which looks each of them up on the days of all of them.
const detailedEmployees = 50

// PunchDetails returns at least the punches whose ids are of the given days of each employee, with their sources and jobs
// and in no order. It returns TooLarge if it finds more than limit.
func (db *DB) PunchDetails(ctx context.Context, home, company string, days map[string][]attendance.Date, limit int) (list []punch.Request, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		list = nil
		var p punch.Request
		columns := []any{&p.Employee, (*[16]byte)(&p.ID), (*string)(&p.Kind), &p.At, &p.Source, &p.Job}
		for employees := range slices.Chunk(slices.Sorted(maps.Keys(days)), detailedEmployees) {
			wanted := make(map[time.Time]bool)
			for _, employee := range employees {
				for _, day := range days[employee] {
					wanted[day.Time()] = true
				}
			}
			forEach(v.queue(punchDetailsSQL, slices.Collect(maps.Keys(wanted)), employees, limit+1), columns, func() error {
				if len(list) == limit {
					return punch.Errorf(punch.TooLarge, "more than %d punches are recorded for these people and dates; use fewer dates at a time", limit)
				}
				list = append(list, p)
				return nil
			})
		}
		return nil
	})
	return list, err
}
