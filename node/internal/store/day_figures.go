package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// hasFigures holds if the figures in the row d describe its document. Release 0.5 left them as they were, both when it wrote
// another revision and when an erasure stripped the document, which emptied the digest of the rules.
var hasFigures = fmt.Sprintf(`(d.figures_revision = d.revision AND d.rules <> '' AND (d.figures_flags & %[1]d) <> %[1]d)`, timesheet.AttendedNoShow)

// figureArrays are the columns of timesheet.StoredFigures for the days of a fold. A day without figures gets the revision 0.
type figureArrays struct {
	revision, late, overtime []int64
	flags                    []int32
}

func (a *figureArrays) add(d *fold.NewDay) {
	var revision int64
	stored, suffice := timesheet.StoredFiguresOf(&d.Day)
	if suffice {
		revision = d.Revision
	}
	a.revision = append(a.revision, revision)
	a.flags = append(a.flags, stored.Flags)
	a.late = append(a.late, stored.Late)
	a.overtime = append(a.overtime, stored.Overtime)
}

// summedDaysSQL adds up each person's days that have the same flags. A day without figures is a row of its own, with its document.
var summedDaysSQL = `SELECT d.employee_id, CASE WHEN ` + hasFigures + ` THEN '' ELSE d.document END, coalesce(d.figures_flags, 0),
		count(*), coalesce(sum(d.late_seconds), 0)::int8, coalesce(sum(d.overtime_seconds), 0)::int8
	FROM days AS d WHERE HERE(d) AND d.employee_id = ANY ($4::text[]) AND d.work_date BETWEEN $5 AND $6 GROUP BY 1, 2, 3`

// SummedPeople returns the listed people in the same order. It adds up the stored figures of their days, and returns only
// the other days.
func (db *DB) SummedPeople(
	ctx context.Context, home string, q *timesheet.GridQuery, list []timesheet.GridPosition, look board.Look,
) (people []timesheet.SummedPerson, err error) {
	_, err = db.readCompany(ctx, home, q.Company, look, func(_ context.Context, v *companyView) error {
		people = make([]timesheet.SummedPerson, len(list))
		byID := make(map[string]*timesheet.SummedPerson, len(list))
		ids := make([]string, len(list))
		for i, e := range list {
			people[i].Person = board.Person{Employee: e.Employee, Name: e.Name, Team: e.Team, Site: e.Site}
			byID[e.Employee] = &people[i]
			ids[i] = e.Employee
		}
		var employee, document string
		var sum timesheet.StoredFigures
		var count int
		db.planForArguments(v)
		rows := v.queue(summedDaysSQL, ids, q.From.Time(), q.To.Time())
		forEach(rows, []any{&employee, &document, &sum.Flags, &count, &sum.Late, &sum.Overtime}, func() error {
			p := byID[employee]
			if document == "" {
				p.AddStored(sum, count)
				return nil
			}
			p.Days = append(p.Days, board.StoredDay{})
			return decodeDay(&p.Days[len(p.Days)-1].Day, document)
		})
		return nil
	})
	return people, err
}

// figuresPage is how many days WrongFigures reads with one statement.
const figuresPage = 2000

// WrongFigures returns the days from one date to another whose stored figures differ from those of their documents.
func (db *DB) WrongFigures(ctx context.Context, home, company string, from, to attendance.Date) (wrong []fold.DayKey, _ error) {
	for after := (fold.DayKey{Date: from}); ; {
		var page []figuresRow
		_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
			page, err = v.last().collect(ctx, pgx.RowToStructByPos[figuresRow], `SELECT d.employee_id, d.work_date,
					CASE WHEN `+hasFigures+` THEN d.document ELSE '' END,
					coalesce(d.figures_flags, 0), coalesce(d.late_seconds, 0), coalesce(d.overtime_seconds, 0)
				FROM days AS d WHERE HERE(d) AND d.work_date BETWEEN $4 AND $5 AND (d.work_date, d.employee_id) > ($4, $6)
				ORDER BY d.work_date, d.employee_id LIMIT $7`, after.Date.Time(), to.Time(), after.Employee, figuresPage)
			return err
		})
		for _, row := range page {
			after = fold.DayKey{Employee: row.Employee, Date: dateOf(row.Date)}
			if row.Document != "" && !row.agrees() {
				wrong = append(wrong, after)
			}
		}
		if err != nil || len(page) < figuresPage {
			return wrong, err
		}
	}
}

type figuresRow struct {
	Employee string
	Date     time.Time
	Document string // empty if the day has no figures
	timesheet.StoredFigures
}

func (r *figuresRow) agrees() bool {
	var day attendance.Day
	if decodeDay(&day, r.Document) != nil {
		return false
	}
	figures, suffice := timesheet.StoredFiguresOf(&day)
	return suffice && figures == r.StoredFigures
}
