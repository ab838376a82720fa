package store

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
)

// These are SQL expressions about an audit entry t. They work for the entries of every release.
const (
	// personalActions are the actions whose subject begins with an employee's id.
	personalActions = `'correction', 'decision', 'employee_document', 'leave', 'shift', '` + exportedEmployee + `', ` + auditedSessions
	withRole        = `(t.subject LIKE 'manager:%' OR t.subject LIKE 'payroll:%')`
	auditPerson     = `(CASE WHEN t.action NOT IN (` + personalActions + `) OR t.subject LIKE 'kiosk:%' THEN ''
		WHEN ` + withRole + ` THEN split_part(t.subject, ':', 2) ELSE split_part(t.subject, ' ', 1) END)`
	// bareActor is the actor without her sponsor. A key's name stays whole, because its maker has chosen it.
	bareActor = `(CASE WHEN t.role = 'key' THEN t.actor ELSE split_part(t.actor, ' (via ', 1) END)`
	byPerson  = `t.role NOT IN ('operator', 'node', 'kiosk', 'key')`
	// auditAuthor is the actor's id in the roster. If the entry has no stored author, it is inferred from two facts:
	// employees act only for themselves, and only a person's own requests wait for approval.
	auditAuthor = `(CASE WHEN NOT (` + byPerson + `) THEN '' WHEN t.author NOT IN ('', '` + ownEntry + `') THEN t.author
		WHEN t.author <> '' OR t.action IN (` + personalActions + `) AND t.actor NOT LIKE '% (via %' AND (t.role = 'employee'
			OR t.action = 'leave' AND t.subject LIKE '% pending' OR t.action = 'correction' AND t.document LIKE '%"decision":"requested"%')
		THEN ` + auditPerson + ` ELSE ` + bareActor + ` END)`
	auditKind = `(CASE WHEN t.kind <> '' THEN t.kind WHEN t.action IN ('roster', 'document') THEN split_part(t.subject, ':', 1)
		WHEN t.action = 'shift' AND t.subject LIKE '% pattern' THEN 'assignments'
		WHEN t.action IN ('shift', 'employee_document') THEN split_part(t.subject, ' ', 2)
		WHEN t.action = 'leave' THEN 'leave_requests' ELSE t.action END)`
	newestFirst = ` ORDER BY t.done_at DESC, t.audit_id DESC `
)

// entriesSQL selects what scanEntry reads from some audit entries.
func entriesSQL(entries string) string {
	of := func(id, column string) string {
		return `coalesce((SELECT e.` + column + ` FROM employees AS e WHERE HERE(e) AND e.employee_id = ` + id + `), '')`
	}
	return `SELECT t.done_at, t.audit_id, t.actor, t.role, t.writer, ` + of(`t.writer`, `name`) + `, t.person, ` + of(`t.person`, `name`) + `,
		` + of(`t.person`, `zone`) + `, ` + of(`t.person`, `postings`) + `, ` + auditKind + `, t.listing, t.kind <> '', t.subject, t.document
		FROM (SELECT t.*, ` + auditAuthor + ` AS writer, ` + auditPerson + ` AS person FROM (` + entries + `) AS t) AS t` + newestFirst
}

// locatedEntry is an audit entry with the facts that decide its Zone.
type locatedEntry struct {
	history.AuditEntry
	whereabouts
}

func scanEntry(row pgx.CollectableRow) (e locatedEntry, err error) {
	var isRecord bool
	var subject, document string
	err = row.Scan(&e.At, (*[16]byte)(&e.ID), &e.Actor, &e.Role, &e.Author, &e.AuthorName, &e.Employee, &e.Name, &e.zone, &e.postings,
		&e.Kind, &e.Listing, &isRecord, &subject, &document)
	e.At = e.At.UTC()
	if err != nil {
		return e, err
	}
	if isRecord {
		err = json.Unmarshal([]byte(document), &e.Record)
	} else {
		e.Describe(subject, document)
	}
	return e, err
}

// personalSQL selects the entries t about the employee $4. ORDER BY and OFFSET keep PostgreSQL on the index of subjects
// even with stale statistics; it would otherwise walk back through a whole import to fill a page.
func (db *DB) personalSQL() string {
	subject := db.dialect(`t.subject`, `t.subject COLLATE "C"`)
	from := func(prefix string) string {
		return `(SELECT t.* FROM audit AS t WHERE HERE(t) AND ` + subject + ` >= ` + prefix + ` AND ` + subject + ` < ` + prefix + ` || '!'` +
			db.dialect(`)`, ` ORDER BY `+subject+` OFFSET 0)`)
	}
	return `SELECT t.* FROM (` + from(`$4::text`) + ` UNION ALL ` + from(`'manager:' || $4::text`) + ` UNION ALL ` + from(`'payroll:' || $4::text`) +
		`) AS t WHERE t.action IN (` + personalActions + `) AND t.listing <> '` + string(history.Repeat) + `'`
}

// historyFilter applies the filters and the cursor of a query. It also hides two kinds of audit entries: the summaries
// such as "shifts: 2 created, 0 changed", which release 0.3 wrote in addition to the entries for the shifts themselves, and
// the entries that nodes write about mail.
const historyFilter = ` AND t.done_at >= $5 AND (t.done_at, t.audit_id) < ($6, $7)
	AND ($8::text = '' OR t.actor = $8 OR ` + auditAuthor + ` = $8) AND ($9::text[] IS NULL OR ` + auditKind + ` = ANY ($9::text[]))
	AND ($10::text = '' OR t.kind <> '' AND strpos(t.document, '"' || $10::text || '":') > 0)
	AND NOT (t.action = 'roster' AND t.subject LIKE 'shifts:%') AND NOT (t.role = 'node' AND ` + auditKind + ` = 'mail')` + newestFirst

func (db *DB) historySQL(q *history.Query) (sql string, args []any) {
	args = []any{q.Employee, q.Since, q.Before.At, [16]byte(q.Before.ID), q.Author, q.Kinds, q.Field, q.Limit + 1}
	listing := func(l history.Listing) string {
		return `SELECT t.* FROM audit AS t WHERE HERE(t) AND $4::text = '' AND t.listing = '` + string(l) + `'`
	}
	if q.Employee != "" {
		sql = db.personalSQL()
		if !q.Wages {
			sql += ` AND t.listing <> '` + string(history.Wages) + `'`
		}
		return sql + historyFilter + `LIMIT $11`, args
	}
	if b := q.Details; b != nil {
		return listing(history.Detail) + ` AND t.done_at BETWEEN $12 AND $13 AND t.kind = $14 AND t.actor = $15` + historyFilter + `LIMIT $11`,
			append(args, b.First, b.Last, b.Kind, b.Actor)
	}
	sql = `(` + listing(history.Listed) + historyFilter + `LIMIT $11) UNION ALL (` +
		listing(history.Summary) + historyFilter + `LIMIT ` + strconv.Itoa(history.MaxRows) + `)`
	if q.Wages {
		sql += ` UNION ALL (` + listing(history.Wages) + historyFilter + `LIMIT $11)`
	}
	return sql, args
}

// History returns a page of the audit log, and how stale the page may be.
func (db *DB) History(ctx context.Context, home string, q *history.Query, look board.Look) (history.Page, time.Duration, error) {
	var rows []locatedEntry
	var owners []string
	age, err := db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) (err error) {
		if err := db.expectPage(ctx, v, q.Limit+1); err != nil {
			return err
		}
		db.planForArguments(v)
		if q.Ownerless {
			into(&owners, pgx.RowTo[string], v.queue(`SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND e.roles LIKE '%owner%' LIMIT 1`))
		}
		sql, args := db.historySQL(q)
		rows, err = v.last().collect(ctx, scanEntry, entriesSQL(sql), args...)
		return err
	})
	if len(owners) > 0 {
		return history.Page{}, 0, history.OwnersOnly()
	}
	l := db.locator(ctx, home, q.Company, look)
	entries := make([]history.AuditEntry, len(rows))
	for i := range rows {
		entries[i] = rows[i].AuditEntry
		entries[i].Zone = l.member("", rows[i].whereabouts, rows[i].At).Zone
	}
	return history.NewPage(entries, q.Limit), age, cmp.Or(err, l.err)
}

// queuePlanHistory reads the entries that history.Authors needs for one day. It finds the records of absences and shifts
// by their subjects, which end with their first and last date.
func (db *DB) queuePlanHistory(v *companyView, employee string, date attendance.Date, entries *[]history.AuditEntry) {
	q := v.queue(entriesSQL(db.personalSQL()+` AND (`+auditKind+` = 'assignments'
		OR t.action = 'shift' AND strpos(t.document, $5::text) > 0
		OR t.kind IN ('absences', 'shifts') AND $5::text BETWEEN split_part(t.subject, ' ', 3) AND split_part(t.subject, ' ', 4))`+
		newestFirst+`LIMIT $6`), employee, date.String(), history.MaxRows)
	*entries = nil
	each(q, scanEntry, func(e *locatedEntry) { *entries = append(*entries, e.AuditEntry) })
}
