package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

const (
	// peopleSQL reads who is employed now or starts within a day, because a kiosk may be offline for that long.
	peopleSQL = `SELECT e.employee_id, e.name, e.pin_hash IS NOT NULL, e.code_secret::text FROM employees AS e
		WHERE HERE(e) AND e.employee_id > $4::text AND (e.active_from IS NULL OR e.active_from < now() + '1 day'::interval)
		AND (e.active_to IS NULL OR e.active_to > now())`
	// heldNowSQL reads the badges of these people. As in fold.HolderAt, the later of two holders counts.
	heldNowSQL = `SELECT b.employee_id, b.badge FROM badges AS b WHERE HERE(b) AND b.employee_id > $4::text AND b.employee_id <= $5::text
		AND b.badge NOT LIKE '@@%' AND b.valid_from <= now() AND (b.valid_to IS NULL OR b.valid_to > now()) AND NOT EXISTS (
			SELECT 1 FROM badges AS l WHERE HERE(l) AND l.badge = b.badge AND l.valid_from > b.valid_from AND l.valid_from <= now()
			AND (l.valid_to IS NULL OR l.valid_to > now()))
		ORDER BY b.employee_id, b.badge`
)

// RosterPeople returns what a kiosk knows of employees.
func (db *DB) RosterPeople(ctx context.Context, home string, q roster.PeopleQuery, look board.Look) (list []roster.Person, age time.Duration, err error) {
	sql := peopleSQL + ` ORDER BY e.employee_id LIMIT $5::int8`
	args := []any{q.After, q.Limit}
	if q.Employee != "" {
		sql = peopleSQL + ` AND e.employee_id = $5::text`
		args = []any{q.After, q.Employee}
	}
	age, err = db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) error {
		list, err = v.collect(ctx, func(row pgx.CollectableRow) (p roster.Person, err error) {
			err = row.Scan(&p.Employee, &p.Name, &p.PIN, &p.CodeSecret)
			return p, err
		}, sql, args...)
		if err != nil || len(list) == 0 {
			return err
		}
		places := make(map[string]int, len(list))
		for i := range list {
			places[list[i].Employee] = i
		}
		rows, err := v.last().query(ctx, heldNowSQL, q.After, list[len(list)-1].Employee)
		if err != nil {
			return err
		}
		var employee, badge string
		_, err = pgx.ForEachRow(rows, []any{&employee, &badge}, func() error {
			if i, found := places[employee]; found { // a holder may have left
				list[i].Badges = append(list[i].Badges, badge)
			}
			return nil
		})
		return err
	})
	return list, age, err
}
