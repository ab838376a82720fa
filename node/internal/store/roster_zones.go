package store

import (
	"cmp"
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// ZonesOn returns each person's zones on the two dates from and to.
func (db *DB) ZonesOn(ctx context.Context, home, company string, from, to attendance.Date) (map[string][2]string, error) {
	look := board.Look{Fresh: true}
	people, err := db.whereabouts(ctx, home, company, look, ``)
	l := db.locator(ctx, home, company, look)
	zones := make(map[string][2]string)
	for id, w := range people {
		if names := [2]string{l.zoneOn(w, from), l.zoneOn(w, to)}; names != [2]string{} {
			zones[id] = names
		}
	}
	return zones, cmp.Or(err, l.err)
}

// whereabouts reads the people who may have another zone than the company, by id.
func (db *DB) whereabouts(ctx context.Context, home, company string, look board.Look, and string, args ...any) (all map[string]whereabouts, err error) {
	_, err = db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		all = make(map[string]whereabouts)
		var id string
		var w whereabouts
		forEach(v.queue(`SELECT e.employee_id, `+whereaboutsColumns+` FROM employees AS e WHERE HERE(e) AND (e.zone <> '' OR e.postings <> '')`+and, args...),
			[]any{&id, &w.zone, &w.postings}, func() error {
				all[id] = w
				return nil
			})
		return nil
	})
	return all, err
}

// Holdings returns who has held each of the company's badges.
func (db *DB) Holdings(ctx context.Context, home, company string) (all map[string][]fold.Holding, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		all = make(map[string][]fold.Holding)
		var s scannedHolding
		forEach(v.queue(`SELECT `+holdingColumns+` FROM badges AS b WHERE HERE(b) ORDER BY b.badge, b.valid_from`), s.targets(), func() error {
			all[s.ID] = append(all[s.ID], s.holding())
			return nil
		})
		return nil
	})
	return all, err
}
