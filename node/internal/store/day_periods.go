package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/region"
)

const (
	periodOpen   = "open"
	periodClosed = "closed"
)

// queuePeriods reads what a change needs to know about periods.
func (l *factLoader) queuePeriods(n *change.Needs) {
	if n.Periods {
		each(l.v.queue(periodsSQL), scanPeriod, func(p *payperiod.Period) { l.Periods[p.Name] = *p })
	}
	if p := n.Closing; p != nil {
		l.v.queueUnsettled(p.From, p.To, &l.Unsettled)
	}
	if p := n.Reopening; p != nil {
		l.v.queuePending(p.To, &l.Unsettled.FoldsPending)
		l.v.tx.Queue(`SELECT EXISTS (SELECT 1 FROM adjustments
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND work_date BETWEEN $3 AND $4)`,
			l.v.home, l.v.company, p.From.Time(), p.To.Time()).QueryRow(func(row pgx.Row) error { return row.Scan(&l.Adjusted) })
	}
}

// writePeriod stores the period of a plan, and marks it as due for sealing. It does the latter even if the closing is
// only repeated, because a node of release 0.3 may have made the first closing, and such nodes do not ask for seals.
func (v *companyView) writePeriod(plan *change.Plan) {
	p := &plan.Period
	if len(plan.Periods) > 0 {
		state := periodOpen
		if p.Closed {
			state = periodClosed
		}
		v.tx.Queue(`INSERT INTO periods (crdb_region, company_id, period, from_date, to_date, state, changed_at, changed_by, document)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, $7, $8, $9)
			ON CONFLICT (crdb_region, company_id, period) DO UPDATE SET state = excluded.state, changed_at = excluded.changed_at,
				changed_by = excluded.changed_by, document = excluded.document`,
			v.home, v.company, p.Name, p.From.Time(), p.To.Time(), state, p.ChangedAt, p.ChangedBy, p.Document)
	}
	if p.Name != "" {
		v.queueSealing(p.Name)
	}
}

func readPeriods(ctx context.Context, v *companyView) (list []payperiod.Period, err error) {
	v.queuePeriods(&list)
	err = v.tx.Flush(ctx)
	return list, err
}

const (
	selectPeriods = `SELECT p.period, p.from_date, p.to_date, p.state, p.changed_by, p.changed_at FROM periods AS p WHERE HERE(p)`
	periodsSQL    = selectPeriods + ` ORDER BY p.from_date`
	// periodsSinceSQL reads what PeriodsSince returns for the date $4, whose year and month are $5. No name that begins with a
	// date comes after '3'.
	periodsSinceSQL = selectPeriods + ` AND p.to_date >= $4
		UNION (` + selectPeriods + ` AND p.to_date < $4 AND p.state = 'closed' ORDER BY p.to_date DESC LIMIT 1)
		UNION ` + selectPeriods + ` AND p.period >= $5 AND p.period < '3' ORDER BY 2`
)

func (v *companyView) queuePeriodsSince(since attendance.Date, list *[]payperiod.Period) {
	into(list, scanPeriod, v.queue(periodsSinceSQL, since.Time(), since.Time().Format("2006-01")))
}

func (v *companyView) queuePeriods(list *[]payperiod.Period) {
	into(list, scanPeriod, v.queue(periodsSQL))
}

func scanPeriod(row pgx.CollectableRow) (p payperiod.Period, err error) {
	var from, to time.Time
	var state string
	err = row.Scan(&p.Name, &from, &to, &state, &p.ChangedBy, &p.ChangedAt)
	p.From = dateOf(from)
	p.To = dateOf(to)
	p.Closed = state == periodClosed
	p.ChangedAt = p.ChangedAt.UTC()
	return p, err
}

// Periods returns the periods of a company in the order of their dates. NotHome means that the company has another home.
func (db *DB) Periods(ctx context.Context, home region.Name, company string) (list []payperiod.Period, err error) {
	return db.PeriodsSince(ctx, home, company, attendance.MinDate)
}

// laterPeriods is what a request must know before it settles the days from a date on. It is read once for each request.
type laterPeriods struct {
	since    attendance.Date
	list     []payperiod.Period
	deletion deletion
}

func (v *companyView) queueLaterPeriods(since attendance.Date, periods *laterPeriods) {
	periods.since = since
	v.queuePeriodsSince(since, &periods.list)
	v.queueDeletion(&periods.deletion)
}

// PeriodsSince returns, in the order of their dates, at least the periods that a reader of the dates from since on needs:
//
//   - those that end on or after that date;
//   - the latest closed one before it, whose adjustments may be paid on those dates;
//   - those with a name that a run on those dates could otherwise be given.
func (db *DB) PeriodsSince(ctx context.Context, home region.Name, company string, since attendance.Date) ([]payperiod.Period, error) {
	periods, err := db.laterPeriods(ctx, string(home), company, since)
	return slices.Clone(periods.list), err
}

func (db *DB) laterPeriods(ctx context.Context, home, company string, since attendance.Date) (laterPeriods, error) {
	read := func() (periods laterPeriods, err error) {
		_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
			v.queueLaterPeriods(since, &periods)
			return nil
		})
		return periods, err
	}
	periods, err := memoized(ctx, periodsKey(company), read)
	if err == nil && periods.since > since {
		if periods, err = read(); err == nil {
			memoize(ctx, periodsKey(company), periods)
		}
	}
	return periods, err
}

// isClosed reports whether a date lies in one of the closed periods.
func isClosed(periods []payperiod.Period, date attendance.Date) bool {
	return slices.ContainsFunc(periods, func(p payperiod.Period) bool { return p.Closed && p.From <= date && date <= p.To })
}
