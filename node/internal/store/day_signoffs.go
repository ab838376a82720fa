package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
)

// A sign-off is one of the signed person's documents, so that moves, exports and erasure cover it.
const (
	signOffPrefix = "sign-off:"
	isSignOff     = `t.name LIKE '` + signOffPrefix + `%'`
)

// signOffName has both dates of the run, so that a sign-off does not pass to another run when the pay period changes.
func signOffName(from, to attendance.Date) string {
	return signOffPrefix + from.String() + ":" + to.String()
}

// fromSignOffs selects the documents t of the people $4 that have the name $5.
const fromSignOffs = ` FROM employee_documents AS t WHERE HERE(t) AND ` + ofEmployee + ` AND t.name = $5`

func (v *companyView) queueSignOffs(of change.RunPeople, take func(employee string, s payroll.SignOff)) {
	q := v.queue(`SELECT t.employee_id, `+ruleText("t")+fromSignOffs, of.Employees, signOffName(of.Run.From, of.Run.To))
	var employee, document string
	forEach(q, []any{&employee, &document}, func() error {
		var s payroll.SignOff
		if err := decodeRule(document, "employee_documents", v.company, &s); err != nil {
			return err
		}
		take(employee, s)
		return nil
	})
}

// queueSigners reads the names of those who have signed off the people and of their sponsors, by id. It is not a join,
// which without current statistics takes seconds for a thousand people.
func (v *companyView) queueSigners(of change.RunPeople) map[string]string {
	names := make(map[string]string)
	var id, name string
	keyedRead[string]{
		keys: `SELECT coalesce(t.document::jsonb->>'by', '')` + fromSignOffs +
			` UNION SELECT coalesce(t.document::jsonb->>'sponsor', '')` + fromSignOffs,
		args: []any{of.Employees, signOffName(of.Run.From, of.Run.To)},
		rows: `SELECT e.employee_id, e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = ANY (%s::text[])`,
	}.queue(v, func(q *pgx.QueuedQuery) {
		forEach(q, []any{&id, &name}, func() error {
			names[id] = name
			return nil
		})
	})
	return names
}

func (l *factLoader) queueSignOffs(of change.RunPeople) {
	if len(of.Employees) > 0 {
		l.v.queueSignOffs(of, func(employee string, s payroll.SignOff) { l.SignOffs[of.Key(employee)] = s })
	}
}

func (v *companyView) writeSignOffs(list []change.Delta[change.SignOffKey, payroll.SignOff]) error {
	return v.saveDocuments(list, func(k change.SignOffKey) (employee, name string) { return k.Employee, signOffName(k.From, k.To) })
}

// PeopleOfRun returns a page of the people of a span, ordered by id and without their days.
func (db *DB) PeopleOfRun(ctx context.Context, home string, s board.Span) (people []board.Person, more bool, err error) {
	_, err = db.readCompany(ctx, home, s.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		people, more, err = db.people(ctx, v.last(), s)
		return err
	})
	return people, more, err
}

// orderedDaysOfPeopleSQL is daysOfPeopleSQL for PostgreSQL, and reads each person's $7 dates as one index range; see
// orderedDaysOfSQL.
const orderedDaysOfPeopleSQL = `SELECT d.employee_id, d.revision, d.document FROM unnest($4::text[]) AS u (id),
	LATERAL (SELECT * FROM days AS d WHERE HERE(d) AND (d.employee_id, d.work_date) >= (u.id, $5::date)
		ORDER BY d.employee_id, d.work_date LIMIT $7) AS d
	WHERE d.employee_id = u.id AND d.work_date <= $6::date ORDER BY d.employee_id, d.work_date`

func (db *DB) queueDaysOfRun(v *companyView, of change.RunPeople, sheetOf map[string]*payroll.RunSheet) {
	sql := daysOfPeopleSQL
	args := []any{of.Employees, of.Run.From.Time(), of.Run.To.Time()}
	if db.Engine == PostgreSQL {
		sql = orderedDaysOfPeopleSQL
		args = append(args, int(of.Run.To-of.Run.From+1))
	}
	var employee, document string
	forEach(v.queue(sql, args...), []any{&employee, nil, &document}, func() error {
		var day attendance.Day
		if err := decodeDay(&day, document); err != nil {
			return unknownDocument("days", v.company, err)
		}
		sheetOf[employee].AddDay(&day)
		return nil
	})
}

// RunSheets returns the hours and sign-offs of some people, in the same order and without their names and teams. It takes
// one round trip, and holds one day in memory at a time.
func (db *DB) RunSheets(ctx context.Context, home, company string, of change.RunPeople) (sheets []payroll.RunSheet, err error) {
	span := board.Span{From: of.Run.From, To: of.Run.To}
	sheets = make([]payroll.RunSheet, len(of.Employees))
	var names map[string]string
	adjusted := make([]board.Person, len(of.Employees))
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		sheetOf := make(map[string]*payroll.RunSheet, len(sheets))
		for i, id := range of.Employees {
			sheets[i] = payroll.RunSheet{Employee: id}
			adjusted[i] = board.Person{Employee: id}
			sheetOf[id] = &sheets[i]
		}
		db.planForArguments(v)
		db.queueDaysOfRun(v, of, sheetOf)
		v.queueAdjustments(span, adjusted)
		names = v.queueSigners(of)
		v.queueSignOffs(of, func(employee string, s payroll.SignOff) { sheetOf[employee].SignOff = &s })
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i := range sheets {
		if s := sheets[i].SignOff; s != nil {
			sheets[i].SignerName = s.SignerName(names)
		}
		if err := sheets[i].Finish(of.Run, adjusted[i].Adjustments); err != nil {
			return nil, err
		}
	}
	return sheets, nil
}
