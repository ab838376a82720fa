package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// People returns employees with their days of a span, and whether there are more employees.
func (db *DB) People(ctx context.Context, home string, s board.Span, look board.Look) (
	people []board.Person, more bool, age time.Duration, err error,
) {
	var w whereabouts
	age, err = db.readCompany(ctx, home, s.Company, look, func(ctx context.Context, v *companyView) error {
		people, more, err = db.peopleAnd(ctx, v, s, &w)
		if err != nil || len(people) == 0 {
			return err
		}
		v.queueDays(s, people)
		v.queueAdjustments(s, people)
		return nil
	})
	if err == nil && s.Employee != "" {
		l := db.locator(ctx, home, s.Company, look)
		people[0].Zone = l.zoneOn(w, s.To)
		err = l.err
	}
	return people, more, age, err
}

// booked is the condition that an adjustment a is paid within the dates $4 to $5. It tests the booking date instead of
// the period, because the period may not have been declared when the adjustment was made.
//
// Release 0.6 leaves the column booked_on empty, so for its rows the date comes from the document. An adjustment is always
// booked after its work date.
const booked = `((a.booked_on BETWEEN $4 AND $5 AND ` + anyAdjusted + `) OR (a.booked_on IS NULL AND ` + anyAdjusted + `
	AND a.work_date < $5 AND (a.document::jsonb->>'booked_on')::date BETWEEN $4 AND $5))`

// adjusts is the condition that an adjustment a changes one of the dates $4 to $5.
const adjusts = `(a.work_date BETWEEN $4 AND $5 AND ` + anyAdjusted + `)`

// anyAdjusted is always true. It is the predicate of the indexes adjustments_booked and adjustments_dates, which a fold's
// lookups of single employees must not use.
const anyAdjusted = `length(a.employee_id) > 0`

// people returns a page of employees without their days: those in the roster, and those with a day or an adjustment. If s
// names a single employee, the name and team are filled in only when the queue is flushed.
func (db *DB) people(ctx context.Context, v *companyView, s board.Span) (people []board.Person, more bool, err error) {
	return db.peopleAnd(ctx, v, s, new(whereabouts))
}

// peopleAnd is like people. If s names a single employee, it also queues a read of that person's zone and postings into
// w.
func (db *DB) peopleAnd(ctx context.Context, v *companyView, s board.Span, w *whereabouts) (people []board.Person, more bool, err error) {
	if s.Employee != "" {
		one := []board.Person{{Employee: s.Employee}}
		forEach(v.queue(`SELECT e.name, e.team, `+whereaboutsColumns+` FROM employees AS e WHERE HERE(e) AND e.employee_id = $4`, s.Employee),
			[]any{&one[0].Name, &one[0].Team, &w.zone, &w.postings}, func() error { return nil })
		return one, false, nil
	}
	db.planForArguments(v)
	const page = ` ORDER BY 1 LIMIT $7)`
	roster := `(SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND e.employee_id > $6
		AND (e.active_from IS NULL OR e.active_from < $5::date + 2)
		AND (e.active_to IS NULL OR e.active_to > $4::date - 1)`
	adjusted := ` UNION (SELECT DISTINCT a.employee_id FROM adjustments AS a WHERE HERE(a) AND a.employee_id > $6
		AND (` + adjusts + ` OR ` + booked + `)`
	ids := roster + page + adjusted + page + ` UNION (SELECT DISTINCT d.employee_id FROM days AS d
		WHERE HERE(d) AND d.employee_id > $6 AND d.work_date BETWEEN $4 AND $5` + page
	args := []any{s.From.Time(), s.To.Time(), s.After, s.Limit + 1}
	if !s.Among.Everybody() {
		chosen := among(&args, s.Among)
		ids = roster + chosen + page + adjusted +
			` AND a.employee_id IN (SELECT e.employee_id FROM employees AS e WHERE HERE(e)` + chosen + `)` + page
	}
	sql := `SELECT i.employee_id, coalesce(e.name, ''), coalesce(e.team, '') FROM (` + ids + `) AS i` +
		db.joinEmployeeUnhinted(`i.employee_id`) + ` ORDER BY 1 LIMIT $7`
	if people, err = v.collect(ctx, scanPerson, sql, args...); err == nil && len(people) > s.Limit {
		people = people[:s.Limit]
		more = true
	}
	return people, more, err
}

func scanPerson(row pgx.CollectableRow) (p board.Person, err error) {
	return p, row.Scan(&p.Employee, &p.Name, &p.Team)
}

// byEmployee returns the ids of the people, and a map from each id to its element of people.
func byEmployee(people []board.Person) (ids []string, places map[string]*board.Person) {
	places = make(map[string]*board.Person, len(people))
	for i := range people {
		ids = append(ids, people[i].Employee)
		places[people[i].Employee] = &people[i]
	}
	return ids, places
}

const daysOfPeopleSQL = `SELECT d.employee_id, d.revision, d.document FROM days AS d
		WHERE HERE(d) AND d.employee_id = ANY ($4::text[]) AND d.work_date BETWEEN $5 AND $6 ORDER BY d.employee_id, d.work_date`

func (v *companyView) queueDays(s board.Span, people []board.Person) {
	ids, places := byEmployee(people)
	q := v.queue(daysOfPeopleSQL, ids, s.From.Time(), s.To.Time())
	var employee, document string
	var revision int64
	forEach(q, []any{&employee, &revision, &document}, func() error {
		p := places[employee]
		if p.Days == nil {
			// A day is large, so it is decoded in its place, and the list is not copied as it grows.
			p.Days = make([]board.StoredDay, 0, min(s.To-s.From+1, rangeDates))
		}
		p.Days = append(p.Days, board.StoredDay{Revision: revision})
		return decodeDay(&p.Days[len(p.Days)-1].Day, document)
	})
}

// queueAdjustments reads into people the adjustments to closed days within the span, and those that are paid within it.
func (v *companyView) queueAdjustments(s board.Span, people []board.Person) {
	ids, places := byEmployee(people)
	q := v.queue(`SELECT a.employee_id, a.period, a.work_date, a.document, a.made_at FROM adjustments AS a
		WHERE HERE(a) AND a.employee_id = ANY ($6::text[]) AND (a.work_date BETWEEN $4 AND $5 OR `+booked+`)
		ORDER BY a.employee_id, a.work_date, a.seq`, s.From.Time(), s.To.Time(), ids)
	var employee, document string
	var a board.Adjustment
	var date time.Time
	forEach(q, []any{&employee, &a.Period, &date, &document, &a.MadeAt}, func() error {
		a.WorkDate = attendance.DateOf(date)
		a.Document = []byte(document)
		places[employee].Adjustments = append(places[employee].Adjustments, a)
		return nil
	})
}
