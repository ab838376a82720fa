package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/region"
)

// ExplainDay folds one day from a fresh snapshot, so a correction shows before the stored day follows. Unlike Sheet it
// uses the reads pool, because people must not hold up the background folds.
func (db *DB) ExplainDay(ctx context.Context, home, company string, key fold.DayKey, now time.Time) (r timesheet.Explanation, err error) {
	var planned []history.AuditEntry
	// An error of the fold is kept apart from the database's errors, because readCompany would retry it.
	var refusal error
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		if err := v.refuseIfMoving(time.Second); err != nil {
			return err
		}
		work := fold.Work{Company: company, Spans: []fold.Span{{Employee: key.Employee, From: key.Date, To: key.Date}}}
		sheet, err := db.loadSheet(ctx, v.tx, region.Name(home), work, loadAll(func(string) string { return "" }))
		if err != nil {
			return err
		}
		if r, refusal = timesheet.Explain(&sheet, key, now); refusal == nil {
			v.queueAttribution(&r)
			v.queueUncheckedPINs(&r)
			db.queuePlanHistory(v, key.Employee, key.Date, &planned)
		}
		return nil
	})
	if err != nil {
		return r, err
	}
	r.NameAuthors(planned)
	return r, refusal
}

// queueAttribution adds the decisions about a report's corrections, and the names of the people involved.
func (v *companyView) queueAttribution(r *timesheet.Explanation) {
	ids := make([][16]byte, len(r.Corrections))
	for i := range ids {
		ids[i] = r.Corrections[i].ID
	}
	into(&r.Decisions, func(row pgx.CollectableRow) (correction.Decision, error) {
		var s scannedCorrection
		if err := row.Scan(s.targets()...); err != nil {
			return correction.Decision{}, err
		}
		return *s.entry().Decided, nil
	}, v.queue(correctionRows+` AND c.correction_id = ANY ($4::uuid[]) AND d.decision IS NOT NULL ORDER BY c.correction_id`, ids))
	const names = `SELECT e.employee_id, e.name, coalesce(e.team, '') FROM employees AS e WHERE HERE(e) AND e.name <> '' AND e.employee_id `
	var id, name, team string
	r.Imported = timesheet.OnlyImported(&r.Day, "")
	r.People = make(map[string]string)
	take := func() error {
		r.People[id] = name
		if id == r.Day.Employee {
			r.Imported = timesheet.OnlyImported(&r.Day, team)
		}
		return nil
	}
	// The decisions are only queued, so Mentioned does not know their authors yet. The second statement finds those.
	forEach(v.queue(names+`= ANY ($4::text[])`, r.Mentioned()), []any{&id, &name, &team}, take)
	forEach(v.queue(names+`IN (SELECT d.author FROM decisions AS d WHERE HERE(d) AND d.correction_id = ANY ($4::uuid[]))`, ids), []any{&id, &name, &team}, take)
}

// missingOutsSQL lists its dates, so that each is one short range of the index days_board. Closed periods are left out,
// because their stored days keep their status after a correction.
const missingOutsSQL = `SELECT d.employee_id, d.work_date,
		coalesce((SELECT e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = d.employee_id), '')
	FROM days AS d
	WHERE HERE(d) AND d.work_date = ANY ($4::date[]) AND d.status = 'missing_out' AND ($5 = '' OR d.employee_id = $5)
		AND NOT EXISTS (SELECT 1 FROM periods AS p WHERE HERE(p) AND p.state = 'closed' AND d.work_date BETWEEN p.from_date AND p.to_date)`

// MissingOuts lists the days of open periods that lack a clock-out, the latest first.
func (db *DB) MissingOuts(ctx context.Context, home string, s board.Span, look board.Look) (list []timesheet.MissingOut, age time.Duration, err error) {
	var dates []time.Time
	for d := s.From; d <= s.To; d++ {
		dates = append(dates, d.Time())
	}
	args := []any{dates, s.Employee, s.Limit}
	sql := missingOutsSQL + inScope(&args, s.Among, `d.employee_id`) + ` ORDER BY d.work_date DESC, d.employee_id LIMIT $6`
	age, err = db.readCompany(ctx, home, s.Company, look, func(ctx context.Context, v *companyView) (err error) {
		list, err = v.last().collect(ctx, func(row pgx.CollectableRow) (m timesheet.MissingOut, err error) {
			var date time.Time
			err = row.Scan(&m.Employee, &date, &m.Name)
			m.Date = dateOf(date)
			return m, err
		}, sql, args...)
		return err
	})
	return list, age, err
}
