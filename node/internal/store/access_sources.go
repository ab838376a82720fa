package store

import (
	"context"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// SourceReporters returns the credential that each source of a company is bound to. It omits unbound sources.
func (db *DB) SourceReporters(ctx context.Context, home, company string) (bound map[string]board.Actor, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		rows, err := v.last().query(ctx, `SELECT s.source, s.reporter_role, s.reporter FROM sources AS s
			WHERE HERE(s) AND s.reporter <> '' ORDER BY s.source LIMIT $4`, maxSourcesRead)
		if err != nil {
			return err
		}
		bound = make(map[string]board.Actor)
		var source string
		var by board.Actor
		_, err = pgx.ForEachRow(rows, []any{&source, &by.Role, &by.Name}, func() error {
			bound[source] = by
			return nil
		})
		return err
	})
	return bound, err
}

// AssignSource binds a source to another credential. What the source has reported stays until that credential reports.
func (db *DB) AssignSource(ctx context.Context, by access.Actor, company, source string, to board.Actor) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		n, err := v.exec(ctx, `UPDATE sources AS s SET reporter_role = $5, reporter = $6 WHERE HERE(s) AND s.source = $4`, source, to.Role, to.Name)
		if err != nil {
			return err
		}
		if n == 0 {
			return noSource(company, source)
		}
		return auditSource(ctx, by, v, "source assigned", source, map[string]any{"role": to.Role, "subject": to.Name})
	})
}

// maxRetiredDates bounds how many past dates are folded again when a source is retired, because a source with a wrong
// clock may report that its oldest punch is from 1970. Older dates are folded when their period is closed.
const maxRetiredDates = 92

// RetireSource deletes a source, so that it no longer keeps any date incomplete. Its stored punches stay. If the source
// has reported punches that it has yet to send, the error is a Conflict unless discardWaiting is set.
func (db *DB) RetireSource(ctx context.Context, by access.Actor, company, source string, discardWaiting bool) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		list, err := v.collect(ctx, scanSource, `DELETE FROM sources AS s WHERE HERE(s) AND s.source = $4
			RETURNING s.source, s.last_contact, s.reported_at, s.waiting, s.oldest, s.clock_offset_ms`, source)
		switch {
		case err != nil:
			return err
		case len(list) == 0:
			return noSource(company, source)
		case list[0].Waiting > 0 && !discardWaiting:
			return punch.Errorf(punch.Conflict, "%s still holds %d punches; let it send them, or give --discard-waiting", source, list[0].Waiting)
		}
		today := dateOf(time.Now().UTC())
		from := max(dateOf(list[0].CompleteUntil().UTC())-1, today-maxRetiredDates)
		if err := addPending(ctx, v.tx, region.Name(v.home), company, "", min(from, today), today); err != nil {
			return err
		}
		return auditSource(ctx, by, v, "source retired", source, map[string]any{"waiting": list[0].Waiting})
	})
}

func noSource(company, source string) error {
	return punch.Errorf(punch.NotFound, "company %s has no source %q; see `punchclock source list`", company, source)
}

func auditSource(ctx context.Context, by access.Actor, v *companyView, action, source string, details map[string]any) error {
	document, err := json.Marshal(details, json.Deterministic(true))
	if err != nil {
		return err
	}
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: action, subject: source, document: string(document)})
}
