package store

import (
	"context"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
	"github.com/punchclock/punchclock/region"
)

// WaitingDays returns a page of the stored days that may have time which waits for approval. A short page is the last. A
// closed day keeps its marks, so an adjusted day is taken from its latest adjustment instead.
func (db *DB) WaitingDays(ctx context.Context, home string, q *inbox.Query) (list []inbox.Stored, err error) {
	args := []any{max(q.From, q.After.Date).Time(), q.To.Time(), q.After.Date.Time(), q.After.Employee, q.Limit}
	flagged := hasMark(attendance.MarkUnapprovedTime)
	wanted := hasException + ` AND ` + flagged
	if q.UnflaggedFrom != 0 {
		// No column or index tells which days have a few minutes, so the caller must look at every day with punches.
		args = append(args, q.UnflaggedFrom.Time())
		wanted = `((d.work_date >= $9 AND d.punches > 0) OR ` + flagged + `)`
	}
	inPage := `HERE(d) AND d.work_date BETWEEN $4 AND $5 AND (d.work_date, d.employee_id) > ($6, $7)` + inScope(&args, q.Among, `d.employee_id`)
	const adjusted = `SELECT 1 FROM adjustments AS a WHERE HERE(a) AND a.employee_id = d.employee_id AND a.work_date = d.work_date`
	sql := `SELECT w.work_date, w.employee_id, coalesce(e.name, ''), coalesce(e.team, ''), w.adjusted, w.document FROM (
			(SELECT d.work_date, d.employee_id, false AS adjusted, d.document FROM days AS d
				WHERE ` + inPage + ` AND ` + wanted + ` AND NOT EXISTS (` + adjusted + `) ORDER BY 1, 2 LIMIT $8)
			UNION ALL
			(SELECT d.work_date, d.employee_id, true, d.document FROM adjustments AS d
				WHERE ` + inPage + ` AND ` + flagged + ` AND NOT EXISTS (` + adjusted + ` AND a.seq > d.seq) ORDER BY 1, 2 LIMIT $8)
		) AS w` + db.joinEmployeeUnhinted(`w.employee_id`) + ` ORDER BY 1, 2 LIMIT $8`
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		db.planForArguments(v)
		list, err = v.last().collect(ctx, scanWaitingDay, sql, args...)
		return err
	})
	return list, err
}

func scanWaitingDay(row pgx.CollectableRow) (s inbox.Stored, err error) {
	var date time.Time
	var adjusted bool
	var document string
	if err := row.Scan(&date, &s.Employee, &s.Name, &s.Team, &adjusted, &document); err != nil {
		return s, err
	}
	var latest fold.Adjustment
	if adjusted {
		err = json.Unmarshal([]byte(document), &latest)
	} else {
		err = decodeDay(&latest.Day, document)
	}
	sum := summary.OfDay(&latest.Day)
	s.Date = dateOf(date)
	s.Unapproved = sum.Unapproved
	s.Waiting = sum.Waiting
	return s, err
}

// DayFolds reads, in one snapshot, what is needed to fold some days. Like ExplainDay it uses the reads pool, because people
// must not hold up the background folds.
func (db *DB) DayFolds(ctx context.Context, home, company string, keys []fold.DayKey) (*inbox.Folds, error) {
	var sheet fold.Sheet
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		if err := v.refuseIfMoving(time.Second); err != nil {
			return err
		}
		sheet, err = db.loadDays(ctx, v, keys)
		return err
	})
	if err != nil {
		return nil, err
	}
	return inbox.NewFolds(&sheet)
}

// loadDays reads what the folds of single days need.
func (db *DB) loadDays(ctx context.Context, v *companyView, keys []fold.DayKey) (fold.Sheet, error) {
	load := loadAll(func(string) string { return "" })
	load.documents = false
	work := []fold.Work{{Company: v.company, Spans: inbox.SpansOf(keys)}}
	sheets, err := db.loadSheets(ctx, v.tx, region.Name(v.home), work, nil, load)
	if err != nil {
		return fold.Sheet{}, err
	}
	return sheets[0], nil
}

func (l *factLoader) loadDays(ctx context.Context, keys []fold.DayKey) error {
	if len(keys) == 0 {
		return nil
	}
	sheet, err := l.db.loadDays(ctx, l.v, keys)
	if err != nil {
		return err
	}
	l.Days, err = inbox.NewFolds(&sheet)
	return err
}
