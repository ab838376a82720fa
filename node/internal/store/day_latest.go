package store

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// LatestPunches returns the last q.Limit punches between q.From and q.To that count for an employee, oldest first.
// Unlike List, it includes the punches of each badge while the employee held it. It applies no corrections.
func (db *DB) LatestPunches(ctx context.Context, home string, q punch.Query, look board.Look) (list []attendance.Stamp, err error) {
	_, err = db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) error {
		list = nil
		ids, err := idsOf(ctx, v, q.Employee, q.To)
		if err != nil {
			return err
		}
		for _, p := range ids {
			if !p.Until.After(q.From) {
				continue
			}
			since := slices.MaxFunc([]time.Time{p.Since, q.From}, time.Time.Compare)
			v.queue(`SELECT t.punch_id, t.kind, t.punched_at, coalesce(t.job, '') FROM punches AS t
				WHERE HERE(t) AND `+punchesAs+` ORDER BY t.punched_at DESC, t.punch_id DESC LIMIT $8`,
				daysOf(q), p.id, since, p.Until, q.Limit).Query(func(rows pgx.Rows) (err error) {
				list, err = pgx.AppendRows(list, rows, scanLatest)
				return err
			})
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, func(a, b attendance.Stamp) int { return cmp.Or(a.At.Compare(b.At), bytes.Compare(a.ID[:], b.ID[:])) })
	return list[max(0, len(list)-q.Limit):], nil
}

func scanLatest(row pgx.CollectableRow) (s attendance.Stamp, err error) {
	err = row.Scan((*[16]byte)(&s.ID), (*string)(&s.Kind), &s.At, &s.Job)
	s.At = s.At.UTC()
	return s, err
}
