package store

import (
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
)

var shiftsOfSQL = `SELECT s.company_id, s.employee_id, s.date, ` + ruleText("s") + `
` + spansSQL + `
JOIN shifts AS s
    ON s.crdb_region = $1::text::crdb_internal_region AND s.company_id = u.company_id AND s.employee_id = u.employee_id
    AND s.date BETWEEN $4 AND $5`

func (l *sheetLoader) queueShifts(b *pgx.Batch, company, employee []string) {
	var k employeeKey
	var date time.Time
	var document string
	window := []any{company, employee, (l.first - l.load.back - change.ShiftReach).Time(), (l.last + l.load.forward + change.ShiftReach).Time()}
	l.queue(b, shiftsOfSQL, window, []any{&k.company, &k.employee, &date, &document}, func() error {
		shift, err := parseShift(document, k.company)
		if err != nil {
			return err
		}
		s := attendance.DatedShift{Date: dateOf(date), Shift: shift}
		l.each(k, func(r *fold.Row) { r.Shifts = append(r.Shifts, s) })
		return nil
	})
}
