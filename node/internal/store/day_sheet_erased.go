package store

import (
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
)

const erasuresOfSQL = `SELECT e.company_id, e.employee_id, e.since, e.until, e.kept_from
` + spansSQL + `
JOIN erasures AS e
    ON e.crdb_region = $1::text::crdb_internal_region AND e.company_id = u.company_id AND e.employee_id = u.employee_id`

// erased is what a fold must leave alone.
type erased struct {
	times map[employeeKey][]fold.Times // the erased time spans of each id under which punches are stored
	// keptFrom is the first date that a fold may write. The empty employee stands for the whole company.
	keptFrom map[employeeKey]attendance.Date
}

// has reports whether a punch is covered by an erasure. Such a punch can exist again, because a device may have resent
// it.
func (e *erased) has(id employeeKey, at time.Time) bool {
	return slices.ContainsFunc(e.times[id], func(t fold.Times) bool { return !at.Before(t.Since) && at.Before(t.Until) })
}

// queueErased reads what is erased of the employees, their badges and their companies.
func (l *sheetLoader) queueErased(b *pgx.Batch) {
	l.erased = erased{times: make(map[employeeKey][]fold.Times), keptFrom: make(map[employeeKey]attendance.Date)}
	ids := make(map[employeeKey]struct{}, 2*len(l.keys))
	for _, k := range l.keys {
		ids[k] = struct{}{}
		ids[employeeKey{k.company, ""}] = struct{}{}
		for i := range l.held[k] {
			ids[employeeKey{k.company, l.held[k][i].ID}] = struct{}{}
		}
	}
	var company, id []string
	for k := range ids {
		company = append(company, k.company)
		id = append(id, k.employee)
	}
	var k employeeKey
	var t fold.Times
	var from time.Time
	l.queue(b, erasuresOfSQL, []any{company, id}, []any{&k.company, &k.employee, &t.Since, &t.Until, &from}, func() error {
		l.erased.times[k] = append(l.erased.times[k], t)
		l.erased.keptFrom[k] = max(l.erased.keptFrom[k], dateOf(from))
		return nil
	})
}

// leaveErased removes from the sheets the dates whose punches an erasure or retention has deleted. A fold would find no
// punches on those dates, and would write empty days in place of the totals that were kept.
func (l *sheetLoader) leaveErased() {
	if len(l.erased.keptFrom) == 0 {
		return
	}
	for i := range l.sheets {
		s := &l.sheets[i]
		expired := l.erased.keptFrom[employeeKey{s.Company, ""}]
		for j := range s.Rows { // does not visit the rows that the loop appends
			r := &s.Rows[j]
			kept := l.erased.keptFrom[employeeKey{r.Company, r.Employee}]
			r.Cut = r.From < max(kept, expired)
			r.From = max(r.From, kept)
			if r.From < expired {
				s.Rows = append(s.Rows, wrongClock(*r, expired-1))
				s.Rows[j].From = expired
			}
		}
		s.Rows = slices.DeleteFunc(s.Rows, func(r fold.Row) bool { return r.From > r.To })
	}
}

// wrongClock returns the expired part of a row, up to last, with only the punches that need review, or a row without
// dates if there are none. A terminal whose clock was reset to 1970 may have made such a punch yesterday, and a person
// must see it. The punch adds nothing to any totals.
func wrongClock(r fold.Row, last attendance.Date) fold.Row {
	r.To = min(r.To, last)
	r.Fill = false
	r.Punches = slices.DeleteFunc(slices.Clone(r.Punches), func(p attendance.Punch) bool { return !p.Review })
	if len(r.Punches) == 0 {
		r.From = r.To + 1
	}
	return r
}
