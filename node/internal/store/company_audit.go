package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
)

// audited is what a change adds to the audit log.
type audited struct {
	action, subject string
	document        string // JSON; empty for none
}

// writeAudit adds an entry to the audit log, in the transaction that makes the change.
func writeAudit(ctx context.Context, by access.Actor, tx pgx.Tx, home, company string, a audited) error {
	actor := by.Logged
	if a.document == "" {
		a.document = "{}"
	}
	return execLater(ctx, tx, `INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject, document, author)
		VALUES ($1::text::crdb_internal_region, $2, statement_timestamp(), $8, $3, $4, $5, $6, $7, $9)`,
		home, company, actor.Name, actor.Role, a.action, a.subject, a.document, newAuditID(ctx, home, company),
		authorColumn(by.Person(), a.person()))
}

// person returns whom the entry is about, as auditPerson does in SQL.
func (a audited) person() string {
	if !strings.Contains(personalActions, "'"+a.action+"'") {
		return ""
	}
	first, _, _ := strings.Cut(a.subject, " ")
	return strings.TrimPrefix(strings.TrimPrefix(first, "manager:"), "payroll:")
}

// AuditRebuild records a rebuild in the audit log. It is called when the rebuild begins, because even an interrupted
// rebuild changes days.
func (db *DB) AuditRebuild(ctx context.Context, by access.Actor, company string, from, to attendance.Date) error {
	entry := audited{action: "rebuild", subject: fmt.Sprintf("from %s to %s", from, to)}
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		return writeAudit(ctx, by, v.tx, v.home, company, entry)
	})
}

// auditPage is the number of entries that AuditLog reads with one statement.
const auditPage = 1000

// AuditLog passes the entries of a company from one time to another to take, the oldest first.
func (db *DB) AuditLog(ctx context.Context, home, company string, from, to time.Time, take func(board.Audited) error) error {
	type position struct {
		at time.Time
		id [16]byte
	}
	after := position{at: from.Add(-time.Microsecond)}
	for {
		var page []board.Audited
		var last position
		_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
			page, err = v.last().collect(ctx, func(row pgx.CollectableRow) (e board.Audited, err error) {
				err = row.Scan(&last.at, &last.id, &e.Actor.Name, &e.Actor.Role, &e.Action, &e.Subject, &e.Document)
				e.At = last.at.UTC().Format(time.RFC3339Nano)
				e.ID = fmt.Sprintf("%x", last.id)
				return e, err
			}, `SELECT a.done_at, a.audit_id, a.actor, a.role, CASE WHEN a.kind = '' THEN a.action ELSE '`+history.Action+`' END,
				a.subject, a.document FROM audit AS a
				WHERE HERE(a) AND (a.done_at, a.audit_id) > ($4, $5) AND a.done_at < $6 ORDER BY a.done_at, a.audit_id LIMIT $7`,
				after.at, after.id, to, auditPage)
			return err
		})
		if err != nil {
			return err
		}
		for _, e := range page {
			if err := take(e); err != nil {
				return err
			}
		}
		if len(page) < auditPage {
			return nil
		}
		after = last
	}
}
