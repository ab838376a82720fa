package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// correctionColumns are the columns of a correction c and of its decision d, which are NULL if there is no decision.
const correctionColumns = `c.employee_id, c.work_date, c.correction_id, c.op, c.target, c.kind, c.corrected_at, c.source, c.span_from,
    c.span_until, c.by_seconds, c.decision, c.reason, c.author, c.made_at, d.decision, d.reason, d.author, d.made_at, coalesce(c.job, '')`

// acrossEmployees is always true. It is the predicate of the index corrections_dates, which only a statement about the
// corrections c of a whole company may use, because it would make one about a person read those of all colleagues.
const acrossEmployees = `length(c.op) > 0`

// scannedCorrection holds the scanned correctionColumns of one row.
type scannedCorrection struct {
	employee, op, kind, source, decision, reason, author string
	date                                                 time.Time
	id                                                   [16]byte
	target                                               *[16]byte
	at, from, until                                      *time.Time
	madeAt                                               time.Time
	by                                                   int64
	decided, decidedReason, decidedBy                    *string
	decidedAt                                            *time.Time
	job                                                  string
}

func (s *scannedCorrection) targets() []any {
	return []any{
		&s.employee, &s.date, &s.id, &s.op, &s.target, &s.kind, &s.at, &s.source, &s.from, &s.until, &s.by, &s.decision, &s.reason,
		&s.author, &s.madeAt, &s.decided, &s.decidedReason, &s.decidedBy, &s.decidedAt, &s.job,
	}
}

// entry returns the correction with its decision applied, if it has one.
func (s *scannedCorrection) entry() correction.Entry {
	e := correction.Entry{
		Employee: s.employee, ID: s.id, Op: attendance.Op(s.op), WorkDate: dateOf(s.date), Kind: punch.Kind(s.kind), At: valueOf(s.at), Source: s.source,
		From: valueOf(s.from), Until: valueOf(s.until), BySeconds: s.by, Decision: attendance.Decision(s.decision), Reason: s.reason,
		Author: s.author, MadeAt: s.madeAt.UTC(), Job: s.job,
	}
	if s.target != nil {
		e.Target = *s.target
	}
	if s.decided != nil && e.Decision == attendance.Requested {
		correction.Decide(&e, correction.Decision{
			Correction: s.id, Decision: attendance.Decision(*s.decided), Reason: *s.decidedReason, Author: *s.decidedBy, MadeAt: s.decidedAt.UTC(),
		})
	}
	return e
}

// loadCorrections reads the corrections that a change needs. It follows their targets until it reaches a punch or the end,
// and each link of that chain costs a round trip.
func (l *factLoader) loadCorrections(ctx context.Context, n *change.Needs) error {
	if n.OpenRequestsOf != nil {
		l.v.queue(`SELECT count(*) FROM corrections AS c
		WHERE HERE(c) AND c.employee_id = $4 AND c.decision = 'requested'
		AND NOT EXISTS (SELECT 1 FROM decisions AS d WHERE HERE(d) AND d.correction_id = c.correction_id)`, *n.OpenRequestsOf).
			QueryRow(func(row pgx.Row) error { return row.Scan(&l.OpenRequests) })
	}
	asked := map[attendance.ID]bool{{}: true} // the zero id stands for no correction
	ask := func(id attendance.ID) {
		if !asked[id] {
			asked[id] = true
			each(l.v.queue(correctionByIDSQL, [16]byte(id)), scanCorrection, func(e *correction.Entry) { l.Corrections[id] = *e })
		}
	}
	ask(n.Correction)
	if n.Targets != nil {
		followed := map[attendance.ID]bool{{}: true} // callers choose the ids, so they may form a circle
		for id := *n.Targets; !followed[id]; id = l.Corrections[id].Target {
			followed[id] = true
			ask(id)
			if err := l.v.tx.Flush(ctx); err != nil {
				return err
			}
		}
	}
	if n.Corrected {
		if err := l.v.tx.Flush(ctx); err != nil {
			return err
		}
		l.queuePeople([]string{l.Corrections[n.Correction].Employee})
	}
	return nil
}

// writeCorrections queues the new corrections of a plan, and the decisions about stored ones.
func (v *companyView) writeCorrections(list []change.Delta[attendance.ID, correction.Entry]) {
	for _, delta := range list {
		c := delta.New
		if delta.Old != nil {
			d := c.Decided
			v.tx.Queue(`INSERT INTO decisions (crdb_region, company_id, correction_id, decision, reason, author, made_at)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, $7)`,
				v.home, v.company, [16]byte(c.ID), string(d.Decision), d.Reason, d.Author, d.MadeAt)
			continue
		}
		var target *[16]byte
		if c.Target != (attendance.ID{}) {
			target = (*[16]byte)(&c.Target)
		}
		v.tx.Queue(`INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, target, kind,
			corrected_at, source, span_from, span_until, by_seconds, decision, reason, author, job, made_at)
		VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18)`,
			v.home, v.company, c.Employee, c.WorkDate.Time(), [16]byte(c.ID), string(c.Op), target, string(c.Kind), optionalTime(c.At),
			c.Source, optionalTime(c.From), optionalTime(c.Until), c.BySeconds, string(c.Decision), c.Reason, c.Author, nilIfEmpty(c.Job), c.MadeAt)
	}
}

// correctionRows selects the corrections c of a company with their decisions d. While the company moves, a correction and
// its decision may be in different regions.
const correctionRows = `SELECT ` + correctionColumns + ` FROM corrections AS c
	LEFT JOIN decisions AS d ON HERE(d) AND d.correction_id = c.correction_id
	WHERE HERE(c)`

const correctionByIDSQL = correctionRows + ` AND c.correction_id = $4`

func scanCorrection(row pgx.CollectableRow) (correction.Entry, error) {
	var s scannedCorrection
	err := row.Scan(s.targets()...)
	return s.entry(), err
}

// addPending queues dates of an employee to be folded again. An empty employee means everyone.
func addPending(ctx context.Context, tx pgx.Tx, home region.Name, company, employee string, from, to attendance.Date) error {
	return execLater(ctx, tx, `INSERT INTO pending (crdb_region, company_id, employee_id, from_date, to_date, mark, added_at)
		VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, gen_random_uuid(), statement_timestamp())
		ON CONFLICT (crdb_region, company_id, employee_id) DO UPDATE SET from_date = least(pending.from_date, excluded.from_date),
			to_date = greatest(pending.to_date, excluded.to_date), mark = excluded.mark, added_at = excluded.added_at`,
		string(home), company, employee, from.Time(), to.Time())
}

// Corrections returns corrections of a company in their present state, the oldest first. NotHome means that the company
// has another home.
func (db *DB) Corrections(ctx context.Context, home region.Name, company string, q correction.Query) (list []correction.Entry, err error) {
	sql := correctionRows + ` AND ($4 = '' OR c.employee_id = $4) AND c.work_date BETWEEN $5 AND $6
		AND (NOT $7 OR c.decision = 'requested' AND d.decision IS NULL)`
	args := []any{q.Employee, q.From.Time(), q.To.Time(), q.Waiting, q.Limit}
	if q.Employee == "" {
		sql += ` AND ` + acrossEmployees
	}
	// The team is filtered before the limit applies, so that other teams' corrections cannot fill the page.
	sql += inScope(&args, q.Among, `c.employee_id`)
	if q.After != (attendance.ID{}) {
		madeAt, err := db.timeOfCursor(ctx, home, company, q.After)
		if err != nil {
			return nil, err
		}
		args = append(args, madeAt, [16]byte(q.After))
		// The numbers of the parameters are offset by three, because the view puts its own parameters before args.
		sql += fmt.Sprintf(` AND (c.made_at, c.correction_id) > ($%d::timestamptz, $%d::uuid)`, 2+len(args), 3+len(args))
	}
	sql += ` ORDER BY c.made_at, c.correction_id LIMIT $8`
	_, err = db.readCompany(ctx, string(home), company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list, err = v.last().collect(ctx, scanCorrection, sql, args...)
		return err
	})
	return slices.Clip(list), err
}

// timeOfCursor returns when the last correction of the previous page was made.
func (db *DB) timeOfCursor(ctx context.Context, home region.Name, company string, id attendance.ID) (time.Time, error) {
	var found []time.Time
	_, err := db.readCompany(ctx, string(home), company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		into(&found, pgx.RowTo[time.Time], v.queue(`SELECT c.made_at FROM corrections AS c WHERE HERE(c) AND c.correction_id = $4::uuid`, [16]byte(id)))
		return nil
	})
	if err != nil {
		return time.Time{}, err
	}
	// An erasure may have removed the correction, which must not look like the end of the list.
	if len(found) == 0 {
		return time.Time{}, punch.InvalidField("cursor", "points to a correction that does not exist; start again from the first page")
	}
	return found[0], nil
}
