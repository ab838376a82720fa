package store

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
)

// Each of these selects an employee and a date in the run from $4 to $5.
const (
	daysOfRun      = `SELECT d.employee_id, d.work_date FROM days AS d WHERE HERE(d) AND d.work_date BETWEEN $4 AND $5`
	clockedInOfRun = daysOfRun + ` AND d.status IN ('working', 'on_break')`
	// hasException lets the searches for marks use a partial index.
	exceptionsOfRun = daysOfRun + ` AND ` + hasException
	requestsOfRun   = `SELECT c.employee_id, c.work_date FROM corrections AS c
		WHERE HERE(c) AND c.decision = 'requested' AND c.work_date BETWEEN $4 AND $5 AND ` + acrossEmployees + `
		AND NOT EXISTS (SELECT 1 FROM decisions AS d WHERE HERE(d) AND d.correction_id = c.correction_id)`
	unknownOfRun = daysOfRun + ` AND d.status IN ('present', 'late', 'left_early', 'missing_out', 'working', 'on_break')
		AND NOT EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.employee_id = d.employee_id)
		AND EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e))`
	leaveOfRun = `SELECT l.employee_id, greatest(l.from_date, $4::date) AS work_date FROM leave_requests AS l
		WHERE HERE(l) AND l.state = 'pending' AND l.to_date >= $4::date AND l.from_date <= $5`
)

var (
	lacksPunch = hasMark(attendance.MarkMissingIn, attendance.MarkMissingOut)
	// As in the attendance report, a shift does not count as missed while a lone tap may be its beginning or its end.
	missedShift = `(` + hasMark(attendance.MarkMissedShift) + ` AND NOT ` + lacksPunch + `)`

	missingOfRun     = exceptionsOfRun + ` AND ` + lacksPunch
	implausibleOfRun = exceptionsOfRun + ` AND ` + hasMark(payroll.ImplausibleMarks()...)
	noShowsOfRun     = exceptionsOfRun + ` AND (d.status = 'absent' OR ` + missedShift + `)`
	unapprovedOfRun  = exceptionsOfRun + ` AND ` + hasMark(attendance.MarkUnapprovedTime)
	overLimitsOfRun  = exceptionsOfRun + ` AND ` + hasMark(payroll.LegalLimitMarks...)
)

// hasMark returns the condition that the day d has one of the marks. Packed and plain documents have the same text for
// their list of marks, and users' text cannot imitate it, because JSON escapes its quotes.
func hasMark(marks ...attendance.Mark) string {
	names := make([]string, len(marks))
	for i, mark := range marks {
		names[i] = string(mark)
	}
	return `d.document ~ '"marks":.[a-z_",]*"(` + strings.Join(names, "|") + `)"'`
}

func (db *DB) queueChecklist(v *companyView, run payroll.Run, adjustsFrom attendance.Date, list *payroll.Checklist) {
	*list = payroll.Checklist{}
	for sql, items := range map[string]*payroll.Items{
		clockedInOfRun: &list.ClockedIn, missingOfRun: &list.MissingPunches, unknownOfRun: &list.UnknownPeople,
		implausibleOfRun: &list.Implausible, noShowsOfRun: &list.NoShows, unapprovedOfRun: &list.UnapprovedTime,
		overLimitsOfRun: &list.LegalLimits,
	} {
		db.queueItems(v, run, sql, items)
	}
	// The decision of a request about a closed date is paid by this run, as an adjustment.
	run.From = adjustsFrom
	db.queueItems(v, run, requestsOfRun, &list.Corrections)
	db.queueItems(v, run, leaveOfRun, &list.Leave)
}

func (db *DB) queueItems(v *companyView, run payroll.Run, sql string, items *payroll.Items) {
	into(&items.First, func(row pgx.CollectableRow) (item payroll.Item, err error) {
		var date time.Time
		err = row.Scan(&date, &item.Employee, &item.Name, &items.Count)
		item.Date = dateOf(date)
		return item, err
	}, v.queue(`SELECT i.work_date, i.employee_id, coalesce(e.name, ''), i.total FROM
				(SELECT work_date, employee_id, count(*) OVER () AS total FROM (`+sql+`) AS found ORDER BY 1, 2 LIMIT $6) AS i`+
		db.joinEmployeeUnhinted(`i.employee_id`)+` ORDER BY 1, 2`, run.From.Time(), run.To.Time(), payroll.MaxItems))
}

// queueMarked reads the days of a run with a punch from elsewhere, or with an unexpected job.
func (db *DB) queueMarked(v *companyView, run payroll.Run, list *payroll.Marked) {
	marked := func(m attendance.Mark) string { return exceptionsOfRun + ` AND ` + hasMark(m) }
	db.queueItems(v, run, marked(attendance.MarkOffSite), &list.OffSite)
	db.queueItems(v, run, marked(attendance.MarkUnknownJob), &list.UnknownJob)
	db.queueItems(v, run, marked(attendance.MarkUnassignedJob), &list.UnassignedJob)
	db.queueItems(v, run, marked(attendance.MarkOtherSiteRules), &list.OtherSiteRules)
}

// OpenPoints reads in one round trip what needs attention in a run. The run pays the adjustments of the dates since adjustsFrom.
// Only a company with sites can have marked days.
func (db *DB) OpenPoints(
	ctx context.Context, home, company string, run payroll.Run, adjustsFrom attendance.Date, hasSites bool,
) (open payroll.OpenPoints, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		open = payroll.OpenPoints{}
		v.queueUnsettled(run.From, run.To, &open.Unsettled)
		db.queueHeldSummary(v, run.From, run.To, &open.Held)
		if run.State == payroll.Closed {
			v.queueRunAdjusted(run, &open.Adjusted)
			return nil
		}
		db.queueChecklist(v, run, adjustsFrom, &open.Checklist)
		into(&open.Holidays, scanHoliday, v.queue(holidaysSQL))
		if hasSites {
			db.queueMarked(v, run, &open.Marked)
		}
		return nil
	})
	return open, err
}

// PayProfile returns the company's profile, without SetupDone, and its saved layouts. In the same round trip it reads the rules
// and PeriodsSince into the request's memo.
func (db *DB) PayProfile(ctx context.Context, home, company string, since attendance.Date) (profile settings.Profile, layouts payroll.Layouts, err error) {
	fresh := board.Look{Fresh: true}
	var rules agedRules
	var periods laterPeriods
	var restored time.Time
	_, err = db.readCompany(ctx, home, company, fresh, func(_ context.Context, v *companyView) error {
		profile = defaultProfile()
		layouts = nil
		v.queueStoredProfile(&profile)
		v.queueDocument(change.LayoutsDocument, &layouts)
		v.queueCompanyRules(&rules.Company)
		v.queueLaterPeriods(since, &periods)
		v.queueLatestRestore(&restored)
		return nil
	})
	if err == nil {
		memoize(ctx, rulesKey{company, fresh}, rules)
		memoize(ctx, periodsKey(company), periods)
		memoize(ctx, latestRestoreKey{}, restored)
	}
	return profile, layouts, err
}

// FirstWorkDate returns the first date on which somebody worked or was on leave, or zero. Other days do not count,
// because a new roster also gets rows for past dates.
func (db *DB) FirstWorkDate(ctx context.Context, home, company string) (first attendance.Date, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		var date time.Time
		forEach(v.queue(`SELECT d.work_date FROM days AS d WHERE HERE(d)
			AND d.status IN ('present', 'late', 'left_early', 'missing_out', 'working', 'on_break', 'leave') ORDER BY d.work_date LIMIT 1`),
			[]any{&date}, func() error {
				first = dateOf(date)
				return nil
			})
		// The first punch may not be folded yet. Its day is in UTC, so its work date is the next one at the latest.
		forEach(v.queue(`SELECT p.day FROM punches AS p WHERE HERE(p) ORDER BY p.day LIMIT 1`), []any{&date}, func() error {
			first = min(cmp.Or(first, attendance.MaxDate), dateOf(date)+1)
			return nil
		})
		return nil
	})
	return first, err
}

func (v *companyView) queueRunAdjusted(run payroll.Run, adjusted *bool) {
	q := v.queue(`SELECT a.seq FROM adjustments AS a WHERE HERE(a) AND `+adjusts+` LIMIT 1`, run.From.Time(), run.To.Time())
	q.Query(func(rows pgx.Rows) error {
		*adjusted = rows.Next()
		return nil
	})
}

// PayRunChanges returns the adjustments that are paid within a span, in the order in which they were made, starting after
// a sequence number.
func (db *DB) PayRunChanges(ctx context.Context, home string, s board.Span, after int64) (list []payroll.ExplainedAdjustment, err error) {
	// The subquery finds the number of the day's previous adjustment. Without one, the stored day is what was paid.
	sql := `SELECT a.seq, a.made_at, coalesce(e.name, ''), a.document, b.document,
			coalesce((SELECT d.document FROM days AS d WHERE HERE(d) AND d.employee_id = a.employee_id AND d.work_date = a.work_date), '{}'),
			coalesce(b.made_at, (SELECT max(p.changed_at) FROM periods AS p WHERE HERE(p) AND a.work_date BETWEEN p.from_date AND p.to_date), a.made_at)
		FROM (SELECT * FROM adjustments AS a WHERE HERE(a) AND a.seq > $6 AND ` + booked + ` ORDER BY a.seq LIMIT $7) AS a
		LEFT JOIN adjustments AS b ON HERE(b) AND b.employee_id = a.employee_id AND b.work_date = a.work_date
			AND b.seq = (SELECT max(o.seq) FROM adjustments AS o WHERE HERE(o) AND o.employee_id = a.employee_id AND o.work_date = a.work_date
				AND o.seq < a.seq)` + db.joinEmployeeUnhinted(`a.employee_id`) + ` ORDER BY 1`
	_, err = db.readCompany(ctx, home, s.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list, err = v.collect(ctx, v.scanExplainedAdjustment, sql, s.From.Time(), s.To.Time(), after, s.Limit)
		if err != nil || len(list) == 0 {
			return err
		}
		return v.last().attachCorrections(ctx, list)
	})
	return list, err
}

func (v *companyView) scanExplainedAdjustment(row pgx.CollectableRow) (c payroll.ExplainedAdjustment, err error) {
	var document, paidDay string
	var previous *string
	if err := row.Scan(&c.Seq, &c.MadeAt, &c.Name, &document, &previous, &paidDay, &c.Since); err != nil {
		return c, err
	}
	if err := json.Unmarshal([]byte(document), &c.Adjustment); err != nil {
		return c, unknownDocument("adjustments", v.company, err)
	}
	if previous == nil {
		return c, decodeDay(&c.Before, paidDay)
	}
	var before fold.Adjustment
	if err := json.Unmarshal([]byte(*previous), &before); err != nil {
		return c, unknownDocument("adjustments", v.company, err)
	}
	c.Before = before.Day
	return c, nil
}

// attachCorrections adds to each adjustment the accepted corrections within a day of its work date. These include
// corrections that shift all punches of a source, if their time span comes that close.
func (v *companyView) attachCorrections(ctx context.Context, list []payroll.ExplainedAdjustment) error {
	var ids []string
	from := attendance.MaxDate
	to := attendance.MinDate
	for i := range list {
		ids = append(ids, list[i].Employee)
		from = min(from, list[i].WorkDate-1)
		to = max(to, list[i].WorkDate+1)
	}
	// These are subqueries, because a join may be planned as a pass over all decisions of the company.
	const decided = ` FROM decisions AS d WHERE HERE(d) AND d.correction_id = c.correction_id)`
	rows, err := v.query(ctx, `SELECT c.correction_id, coalesce(c.target, c.correction_id), c.employee_id, c.work_date, c.span_until,
			coalesce((SELECT nullif(e.name, '') FROM employees AS e WHERE HERE(e) AND e.employee_id = c.author), c.author),
			c.reason, coalesce((SELECT d.made_at`+decided+`, c.made_at)
		FROM corrections AS c
		WHERE HERE(c) AND (c.employee_id = '' OR (c.employee_id = ANY ($4::text[]) AND c.work_date >= $5)) AND c.work_date <= $6
		AND (c.op <> 'note' OR c.source IN ('approved-time', 'declined-time', 'requested-overtime', 'requested-time-off'))
		AND coalesce((SELECT d.decision`+decided+`, c.decision) = 'accepted' ORDER BY c.made_at, c.correction_id`, ids, from.Time(), to.Time())
	if err != nil {
		return err
	}
	var x payroll.Correction
	var date time.Time
	var until *time.Time
	columns := []any{(*[16]byte)(&x.ID), (*[16]byte)(&x.Target), &x.Employee, &date, &until, &x.Author, &x.Reason, &x.AcceptedAt}
	_, err = pgx.ForEachRow(rows, columns, func() error {
		x.Date = dateOf(date)
		last := x.Date
		if until != nil {
			last = max(last, dateOf(until.UTC()))
		}
		for i := range list {
			if c := &list[i]; (x.Employee == c.Employee || x.Employee == "") && x.Date-1 <= c.WorkDate && c.WorkDate <= last+1 {
				c.Corrections = append(c.Corrections, x)
			}
		}
		return nil
	})
	return err
}
