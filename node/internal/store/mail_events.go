package store

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/notify"
)

const (
	// mailDocument names a company's mailSwitch and a person's notify.Preference.
	mailDocument = "mail"
	// maxNotices bounds the days, and separately the other events, that one pass takes on.
	maxNotices = 1000
	// noticeDates is how many dates before today can still cause a notice. It allows for notify.MaxAge, the longest
	// session and every time zone.
	noticeDates = 4
)

type mailSwitch struct {
	Since time.Time `json:"since"`
}

// leaveEvent excludes the leave that a manager has recorded without a request.
const leaveEvent = `(l.state = 'pending' OR l.state IN ('approved', 'declined', 'cancelled') AND l.changed_at > l.made_at)`

const isDispute = `c.op = 'note' AND c.source = 'dispute'`

// These statements return the employee, kind, reference and dates of the events after $4, and whether each is about a
// dispute. openEventsSQL must agree.
const (
	requestEventsSQL = `SELECT c.employee_id, 'correction_requested', c.correction_id::text, c.work_date, c.work_date, ` + isDispute + `
		FROM corrections AS c WHERE HERE(c) AND c.decision = 'requested' AND c.made_at > $4
		AND NOT EXISTS (SELECT 1 FROM decisions AS d WHERE HERE(d) AND d.correction_id = c.correction_id)
	UNION ALL SELECT c.employee_id, 'correction_' || d.decision, c.correction_id::text, c.work_date, c.work_date, ` + isDispute + `
		FROM decisions AS d JOIN corrections AS c ON HERE(c) AND c.correction_id = d.correction_id
		WHERE HERE(d) AND d.made_at > $4 AND c.decision = 'requested' AND d.decision IN ('accepted', 'refused')
	UNION ALL SELECT l.employee_id, 'leave_' || l.state, l.request_id::text, l.from_date, l.to_date, false FROM leave_requests AS l
		WHERE HERE(l) AND l.changed_at > $4 AND ` + leaveEvent
	dayEventsSQL = `SELECT d.employee_id, d.status, '', d.work_date, d.work_date, false FROM days AS d
		WHERE HERE(d) AND d.work_date = ANY ($5::date[]) AND d.status IN ('absent', 'missing_out') AND d.folded_at > $4 ORDER BY d.work_date`
)

// queuedEventsSQL returns the events that exist only as their notices: those after $4, and invitations after $5.
const queuedEventsSQL = `SELECT n.employee_id, n.notice, n.made_at FROM notices AS n WHERE HERE(n) AND n.due_at IS NOT NULL
	AND ((n.notice LIKE 'new_device/%' OR n.notice LIKE 'rota%') AND n.made_at > $4 OR n.notice LIKE 'invitation/%' AND n.made_at > $5)`

// scanQueuedEvent reads a row of queuedEventsSQL. The key of a notice is its kind and its reference, which for the rota is
// a date.
func scanQueuedEvent(row pgx.CollectableRow) (*notify.Notice, error) {
	var n notify.Notice
	var key string
	err := row.Scan(&n.Employee, &key, &n.Made)
	kind, ref, _ := strings.Cut(key, "/")
	n.Kind = notify.Kind(kind)
	n.Ref = ref
	n.From = attendance.DateOf(n.Made.UTC())
	if err == nil && strings.HasPrefix(kind, "rota") {
		n.From, err = attendance.ParseDate(ref)
	}
	n.To = n.From
	return &n, err
}

func scanEvent(row pgx.CollectableRow) (*notify.Notice, error) {
	var n notify.Notice
	var from, to time.Time
	err := row.Scan(&n.Employee, &n.Kind, &n.Ref, &from, &to, &n.Dispute)
	n.From = attendance.DateOf(from)
	n.To = attendance.DateOf(to)
	if n.Ref == "" {
		n.Ref = n.From.String()
	}
	return &n, err
}

// OpenNotices implements notify.Store. A company without any e-mail address costs one index lookup, and its mail stays
// switched off.
func (db *DB) OpenNotices(ctx context.Context, home, company string, now time.Time) (c notify.Company, err error) {
	var isNew bool
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		some, err := v.collect(ctx, pgx.RowTo[string], `SELECT e.email FROM employees AS e WHERE HERE(e) AND e.email > '' LIMIT 1`)
		if err != nil || len(some) == 0 {
			return err
		}
		var on mailSwitch
		if err := v.document(ctx, mailDocument, &on); err != nil {
			return err
		}
		if isNew = on.Since.IsZero(); isNew {
			on.Since = now
		}
		c.Since = slices.MaxFunc([]time.Time{on.Since, now.Add(-notify.MaxAge)}, time.Time.Compare)
		c.Notices, err = db.openEvents(ctx, v, c.Since, now)
		return err
	})
	if err == nil && isNew {
		err = db.PutDocument(ctx, access.Node, company, mailDocument, mailSwitch{now.UTC()})
	}
	if err == nil && len(c.Notices) > 0 {
		c.Company, _, err = db.CompanyRules(ctx, home, company, board.Look{Fresh: true})
	}
	return c, err
}

func datesOfNotices(now time.Time) (dates []time.Time) {
	for back := -1; back <= noticeDates; back++ {
		dates = append(dates, attendance.DateOf(now.UTC().AddDate(0, 0, -back)).Time())
	}
	return dates
}

// openEvents returns the events whose notices are neither finished nor held until later. It compares keys before it reads
// documents, so that a day's document is not read again once its notice is finished.
func (db *DB) openEvents(ctx context.Context, v *companyView, since, now time.Time) ([]*notify.Notice, error) {
	var days, requests, queued []*notify.Notice
	into(&days, scanEvent, v.queue(dayEventsSQL, since, datesOfNotices(now)))
	into(&requests, scanEvent, v.queue(requestEventsSQL, since))
	into(&queued, scanQueuedEvent, v.queue(queuedEventsSQL, since, now.Add(-notify.MaxAge)))
	if err := v.tx.Flush(ctx); err != nil || len(days)+len(requests)+len(queued) == 0 {
		return nil, err
	}
	type noticeKey struct{ Employee, Notice string }
	taken := make(map[noticeKey]bool)
	each(v.queue(`SELECT n.employee_id, n.notice FROM notices AS n WHERE HERE(n) AND (n.due_at IS NULL OR n.due_at > $4)`, now),
		pgx.RowToStructByPos[noticeKey], func(key *noticeKey) { taken[*key] = true })
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	open := func(list []*notify.Notice) []*notify.Notice {
		list = slices.DeleteFunc(list, func(n *notify.Notice) bool { return taken[noticeKey{n.Employee, n.Key()}] })
		return list[:min(len(list), maxNotices)]
	}
	days = open(days)
	return append(open(append(requests, queued...)), days...), db.attachDays(ctx, v, days)
}

func (db *DB) attachDays(ctx context.Context, v *companyView, list []*notify.Notice) error {
	employees := make(map[attendance.Date][]string)
	days := make(map[[2]string]*attendance.Day)
	for _, n := range list {
		n.Day = new(attendance.Day)
		employees[n.From] = append(employees[n.From], n.Employee)
		days[[2]string{n.Employee, n.Ref}] = n.Day
	}
	sql := db.dialect(`SELECT d.employee_id, d.document FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND d.employee_id = ANY ($5::text[])`,
		`SELECT u.id, d.document FROM unnest($5::text[]) AS u (id)`+db.joinDay(`u.id`))
	for date, ids := range employees {
		rows, _ := v.query(ctx, sql, date.Time(), ids)
		var id, document string
		if _, err := pgx.ForEachRow(rows, []any{&id, &document}, func() error { // also returns the error of the query
			return decodeDay(days[[2]string{id, date.String()}], document)
		}); err != nil {
			return err
		}
	}
	return nil
}
