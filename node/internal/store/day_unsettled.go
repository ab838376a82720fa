package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

const (
	// changesBack is how many dates before its own a change can reach.
	changesBack = 3
	// sessionDates is how many dates before the last one can have a session that lasts beyond the last date.
	sessionDates = 2
	// maxUnended limits how many days without a clock-out are read for one date. A day has about 2 kB.
	maxUnended = 1000
)

// queuePending finds out whether a refold is queued that can change a date up to and including to. Refolds of earlier
// dates count too, because they can produce an adjustment that is paid on these dates.
func (v *companyView) queuePending(to attendance.Date, pending *bool) {
	v.queue(`SELECT p.employee_id FROM pending AS p WHERE HERE(p) AND p.from_date <= $4 LIMIT 1`, (to + changesBack).Time()).
		Query(func(rows pgx.Rows) error {
			*pending = rows.Next()
			return nil
		})
}

// queuePendingOf is like queuePending for some people, and passes those with a queued refold to found, perhaps twice.
func (v *companyView) queuePendingOf(ids []string, to attendance.Date, found func(id string)) {
	const everyone = ""
	var employee string
	q := v.queue(`SELECT p.employee_id FROM pending AS p WHERE HERE(p) AND p.employee_id = ANY ($4::text[]) AND p.from_date <= $5`,
		append([]string{everyone}, ids...), (to + changesBack).Time())
	forEach(q, []any{&employee}, func() error {
		if employee != everyone {
			found(employee)
			return nil
		}
		for _, id := range ids {
			found(id)
		}
		return nil
	})
}

// FoldsPending implements feed.ExportStore.
func (db *DB) FoldsPending(ctx context.Context, home, company string, to attendance.Date) (pending bool, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		v.queuePending(to, &pending)
		return nil
	})
	return pending, err
}

func (v *companyView) queueUnsettled(from, to attendance.Date, u *board.Unsettled) {
	v.queueSchedules(&u.Schedules)
	v.queuePending(to, &u.FoldsPending)
	// The condition on the employee is always true, and is the predicate of the index shifts_dates.
	into(&u.Shifts, func(row pgx.CollectableRow) (shift *attendance.Shift, err error) {
		var document string
		if err = row.Scan(&document); err == nil {
			shift, err = parseShift(document, v.company)
		}
		return shift, err
	}, v.queue(`SELECT DISTINCT `+ruleText("s")+` FROM shifts AS s WHERE HERE(s) AND s.date = $4 AND length(s.employee_id) > 0`, to.Time()))
	v.queuePersonalZones(to, u)
	for date := max(from, to-sessionDates); date <= to; date++ {
		v.queueUnended(date, u)
	}
}

func (v *companyView) queuePersonalZones(date attendance.Date, u *board.Unsettled) {
	var name string
	var isEmployed bool
	q := v.queue(`SELECT DISTINCT e.zone, `+employed+` FROM employees AS e WHERE HERE(e) AND e.zone <> ''`, date.Time())
	forEach(q, []any{&name, &isEmployed}, func() error {
		if isEmployed {
			u.Zones = append(u.Zones, name)
		} else {
			u.OtherZones = append(u.OtherZones, name)
		}
		return nil
	})
}

// queueUnended notes the sessions without an out of one date. Date and status are a prefix of the index days_board.
func (v *companyView) queueUnended(date attendance.Date, u *board.Unsettled) {
	statuses := []string{string(attendance.Working), string(attendance.OnBreak), string(attendance.MissingOuts)}
	q := v.queue(`SELECT d.document FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND d.status = ANY ($5::text[])
		LIMIT $6`, date.Time(), statuses, maxUnended)
	var read int
	var document string
	forEach(q, []any{&document}, func() error {
		var day attendance.Day
		if err := decodeDay(&day, document); err != nil {
			return unknownDocument("days", v.company, err)
		}
		u.Note(&day)
		read++
		u.Unread = u.Unread || read == maxUnended
		return nil
	})
}
