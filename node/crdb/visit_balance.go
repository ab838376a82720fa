package crdb

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/timesheet"
)

// ownDays is a subquery for the days d of the employee $4, with %s as a condition on the date. The ORDER BY makes
// PostgreSQL use the index days_employees.
const ownDays = `(SELECT * FROM days AS d WHERE HERE(d) AND d.employee_id >= $4 AND d.employee_id <= $4 AND d.work_date %s
	ORDER BY d.employee_id, d.work_date LIMIT 100000) AS d`

// balanceRows are what a flexitime account is added up from.
type balanceRows struct {
	account *ledger.FlexitimeBalance // nil if the person has none
	policy  ledger.FlexitimePolicy
	// earlierSeqs is the sum of the sequence numbers of the days that a subtotal covers. It grows whenever one of them
	// changes, so their documents need not be read.
	earlierSeqs int64
	days        []balanceDay // after the subtotal, in the order of their dates
	adjustments []datedDocument
	entries     []ledger.Entry
	periods     []timesheet.Period
}

type balanceDay struct {
	datedDocument
	seq int64
}

// readBalance reads the account of an employee up to today, for a subtotal that covers the days up to until.
func (db *DB) readBalance(ctx context.Context, home string, q store.VisitQuery, until, today attendance.Date) (rows *balanceRows, err error) {
	_, err = db.readCompany(ctx, home, q.Company, q.Look, func(_ context.Context, v *companyView) error {
		rows = new(balanceRows)
		if db.Engine != CockroachDB {
			v.tx.Queue(planOnceSQL)
		}
		account := v.queue(flexitimeColumns+` FROM (SELECT * FROM employees AS e WHERE HERE(e) AND e.employee_id >= $4
			ORDER BY e.employee_id LIMIT 1) AS e WHERE e.employee_id = $4 AND e.flexitime_from <= $5`, q.Employee, today.Time())
		each(account, scanFlexitimeAccount, func(b *ledger.FlexitimeBalance) { rows.account = b })
		v.queueDocument(change.AllowancesDocument, &rows.policy)
		v.queuePeriods(&rows.periods)
		v.queueBalanceEntries([]string{q.Employee}, func(e *ledger.Listed) { rows.entries = append(rows.entries, e.Entry) })

		earlier := v.queue(`SELECT coalesce(sum(d.seq), 0)::int8 FROM `+fmt.Sprintf(ownDays, `<= $5`), q.Employee, until.Time())
		each(earlier, pgx.RowTo[int64], func(sum *int64) { rows.earlierSeqs = *sum })
		var date time.Time
		var day balanceDay
		days := v.queue(`SELECT d.work_date, d.document, d.seq FROM `+fmt.Sprintf(ownDays, `> $5 AND d.work_date <= $6`)+` ORDER BY 1`,
			q.Employee, until.Time(), today.Time())
		forEach(days, []any{&date, plain{&day.document}, &day.seq}, func() error {
			day.date = dateOf(date)
			rows.days = append(rows.days, day)
			return nil
		})
		var document string
		adjustments := v.queue(`SELECT a.work_date, a.document FROM adjustments AS a WHERE HERE(a) AND a.employee_id = $4 AND a.work_date <= $5
			ORDER BY a.work_date`, q.Employee, today.Time())
		forEach(adjustments, []any{&date, &document}, func() error {
			rows.adjustments = append(rows.adjustments, datedDocument{dateOf(date), document})
			return nil
		})
		return nil
	})
	return rows, err
}

// A subtotal is the sum of an account's days up to a date. The phone caches it as the version of its balance and sends it
// back, so that a visit parses a week of days instead of years. If the digest shows that the inputs have changed, the
// visit reads again and adds up all days. A subtotal needs no signature, because the result is only ever shown to the
// phone that sent it.
type subtotal struct {
	until   attendance.Date
	seconds int64
	digest  string // covers the subtotal and the inputs from which it was computed
}

const subtotalFormat = "%d.%d.%s"

func (s subtotal) digestOf(rows *balanceRows, seqs int64) string {
	return shortDigest(fmt.Appendln(nil, s.until, s.seconds, seqs, rows.account.From, rows.policy.InLieu))
}

// VisitBalance implements store.Store.
func (db app) VisitBalance(ctx context.Context, home string, q store.VisitQuery, today attendance.Date) (*store.VisitBalance, error) {
	var s subtotal
	if _, err := fmt.Sscanf(q.Have["flexitime"], subtotalFormat, &s.until, &s.seconds, &s.digest); err != nil || s.until < 0 || s.until > today {
		s = subtotal{}
	}
	for ; ; s = (subtotal{}) {
		rows, err := db.readBalance(ctx, home, q, s.until, today)
		if err != nil {
			return nil, err
		}
		if rows.account == nil || rows.account.Seconds == nil {
			return new(store.VisitBalance), nil
		}
		if s == (subtotal{}) || s.digest == s.digestOf(rows, rows.earlierSeqs) {
			return s.balance(rows, today)
		}
	}
}

func (s subtotal) balance(rows *balanceRows, today attendance.Date) (*store.VisitBalance, error) {
	a := &ledger.FlexitimeAccount{FlexitimeBalance: *rows.account, FlexitimePolicy: &rows.policy}
	a.Seconds = new(s.seconds)
	b, err := s.addDays(a, rows, today)
	if err != nil {
		return nil, err
	}
	for _, adjustment := range rows.adjustments {
		if err := a.AddAdjustment(adjustment.date, []byte(adjustment.document), today); err != nil {
			return nil, err
		}
	}
	for i := range rows.entries {
		a.AddEntry(&rows.entries[i], today)
	}
	b.Seconds = new(*a.Seconds + a.Opening)
	return &b, nil
}

// addDays adds the days after the subtotal to the account, and returns a balance whose version is the new subtotal. The
// subtotal advances only to a week ago, because more recent days often change. It also stops before a missing day, and
// before a day that counts only while its period is closed, because the digest would not notice when either changes.
func (s subtotal) addDays(a *ledger.FlexitimeAccount, rows *balanceRows, today attendance.Date) (b store.VisitBalance, err error) {
	seqs := rows.earlierSeqs
	days := rows.days
	s.digest = s.digestOf(rows, seqs)
	for d := max(s.until+1, a.From-1); d <= today; d++ {
		closed := slices.ContainsFunc(rows.periods, func(p timesheet.Period) bool { return p.Closed && p.From <= d && d <= p.To })
		missing := !closed && a.From <= d && d < today
		for ; len(days) > 0 && days[0].date <= d; days = days[1:] {
			document := []byte(days[0].document)
			uncounted := a.Uncounted
			if err := a.AddDay(days[0].date, document, false); err != nil {
				return b, err
			}
			if closed && a.Uncounted > uncounted {
				if err := a.AddDay(d, document, true); err != nil {
					return b, err
				}
			}
			seqs += days[0].seq
			missing = false
		}
		b.Unsettled = b.Unsettled || missing
		if !b.Unsettled && a.Uncounted == 0 && (d <= today-visitDays || d < a.From) {
			s.until = d
			s.seconds = *a.Seconds
			s.digest = s.digestOf(rows, seqs)
		}
	}
	b.Version = fmt.Sprintf(subtotalFormat, s.until, s.seconds, s.digest)
	return b, nil
}
