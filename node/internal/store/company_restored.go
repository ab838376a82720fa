package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/internal/day/board"
)

// restoredControl names the row of the table controls that marks a database as restored from a backup.
//
// Such a database lacks the companies that were created after the backup. A device does not retry after "unknown
// company", so no node may give that response until an operator has confirmed that all companies are there, which deletes
// the row. The row's value is the time at which `migrate` detected the restore or an operator reported it. Its version is
// 1 until devices have been asked to resend their punches, then 2, and 3 once the companies have their waits.
const restoredControl = "restored"

// resendControl names the row that says since when a restored database lacks punches, as an RFC 3339 time.
const resendControl = "resend since"

// restoredAgain resets a restoredControl row that exists already, as it does if the backup contained it, so that devices
// are asked to resend again.
const restoredAgain = `version = 1, updated_at = now()`

// markRestored writes the restoredControl row if the database has been restored. It detects a restore by the owner of the
// tables: they normally belong to the migrator, but a restore gives them to the administrator who ran it. It must
// therefore run before transferOwnership. Nodes can read nothing before applyGrants, so no node sees the restored
// database without the row.
func markRestored(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `INSERT INTO controls (name, value, version)
		SELECT $1, $2, 1 FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
		WHERE n.nspname = 'public' AND c.relname = 'companies' AND pg_get_userbyid(c.relowner) <> $3
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, `+restoredAgain,
		restoredControl, time.Now().UTC().Format(time.RFC3339), MigratorRole)
	if pg, ok := errors.AsType[*pgconn.PgError](err); ok && pg.Code == "42P01" { // a new database has no tables
		return nil
	}
	if err != nil {
		return fmt.Errorf("note that the database was restored: %w", err)
	}
	return nil
}

const (
	// commitMargin is longer than the time from a punch's statement, whose timestamp is in the receipt, to its commit.
	commitMargin = time.Minute
	// receiptsKept is how long phones and kiosks keep a recorded punch.
	receiptsKept = 14 * 24 * time.Hour
)

// awaitRestoreSQL adds an artificial source that stands for the restore to the companies that match a condition, so that
// their totals show as incomplete. last_contact and reported_at hold the start and the end of the lost time span. The
// source is bound to a reporter, so that no device can report in its name.
func awaitRestoreSQL(condition string) string {
	return `INSERT INTO sources AS s (crdb_region, company_id, source, last_contact, complete_until, reported_at, reporter_role, reporter)
	SELECT home_region, company_id, $1::text, $2::timestamptz, $2::timestamptz, $3::timestamptz, 'operator', $1::text FROM companies
	WHERE ` + condition + `
	ON CONFLICT (crdb_region, company_id, source) DO UPDATE SET last_contact = least(s.last_contact, excluded.last_contact),
		complete_until = least(s.complete_until, excluded.complete_until), reported_at = excluded.reported_at`
}

// markNewCompanies treats companies that are new to a restored database as if the restore had lost them, because it cannot
// tell them from those that it has lost. Their feeds skip the lost numbers, since their consumers may still have cursors.
// Until the operator has confirmed that all companies are back, their totals also wait for their devices to resend.
func markNewCompanies(ctx context.Context, tx pgx.Tx, created []feedCounter) error {
	restored, err := latestRestore(ctx, tx)
	if err != nil || restored.IsZero() {
		return err
	}
	if err := writeRestoreMarkers(ctx, tx, restored, created); err != nil {
		return err
	}

	lackingSince, err := restoredAt(ctx, tx)
	if err != nil || lackingSince == "" {
		return err
	}
	since, err := controlTime(ctx, tx, resendControl)
	if err != nil {
		return err
	}
	var ids []string
	for _, c := range created {
		ids = append(ids, c.Company)
	}
	_, err = tx.Exec(ctx, awaitRestoreSQL(`company_id = ANY ($4::text[])`), board.RestoreSource, since, restored, ids)
	return err
}

// takePrecautions does all that a restore calls for, unless it has been done.
func takePrecautions(ctx context.Context, tx pgx.Tx, regions []string) error {
	if err := askToResend(ctx, tx); err != nil {
		return err
	}
	return beginWaits(ctx, tx, regions)
}

// askToResend asks devices to resend the punches that a restore has lost, and marks the restore in the change feeds. It
// acts once for each restore that is noted in restoredControl. Asking from too early a time only costs some replays,
// whereas asking from too late a time loses pay, so wherever there is doubt it chooses the earlier time.
func askToResend(ctx context.Context, tx pgx.Tx) error {
	var found time.Time
	err := tx.QueryRow(ctx, `UPDATE controls SET version = 2 WHERE name = $1 AND version = 1 RETURNING updated_at`, restoredControl).Scan(&found)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := markRestoredFeeds(ctx, tx, found); err != nil {
		return fmt.Errorf("skip the lost numbers of the change feeds: %w", err)
	}
	since, err := lastSignOfLife(ctx, tx, found)
	if err != nil {
		return fmt.Errorf("work out the time of the backup: %w", err)
	}
	since = since.Add(-commitMargin)
	if _, err := tx.Exec(ctx, awaitRestoreSQL(notErased), board.RestoreSource, since, found); err != nil {
		return fmt.Errorf("mark totals as incomplete: %w", err)
	}
	// A device may not have answered the request of an earlier restore when this backup was made.
	earlier, err := queryStrings(ctx, tx, `SELECT value FROM controls WHERE name = $1 AND updated_at > $2`, resendControl, since.Add(-receiptsKept))
	if err != nil {
		return err
	}
	for _, value := range earlier {
		if at, err := time.Parse(time.RFC3339, value); err == nil && at.Before(since) {
			since = at
		}
	}
	return setResendSince(ctx, tx, since, found)
}

// setResendSince stores the request to resend. A device resends only once for each distinct value, so the time is moved
// back to the fraction of a second at which the database was restored, if it was. That gives a new value when the same
// backup is restored again.
func setResendSince(ctx context.Context, tx pgx.Tx, since, restored time.Time) error {
	since = since.Truncate(time.Second)
	if !restored.IsZero() {
		since = since.Add(time.Duration(restored.Nanosecond()) - time.Second)
	}
	return setControl(ctx, tx, resendControl, since.UTC().Format(time.RFC3339Nano))
}

// lastSignOfLife returns a lower bound for the time of the backup: the time at which one of its latest punches was
// recorded or, without punches, at which its newest company was created. Any punch that was recorded before the restore
// was detected is a valid bound, so the search reads a limited number of rows and begins with recent days.
func lastSignOfLife(ctx context.Context, tx pgx.Tx, found time.Time) (time.Time, error) {
	var at *time.Time
	for _, days := range []int{2, 32, 36_500} {
		err := tx.QueryRow(ctx, `SELECT max(p.recorded_at) FROM (SELECT p.recorded_at FROM homes AS h
			JOIN punches AS p ON p.crdb_region = h.crdb_region AND p.company_id = h.company_id
			WHERE p.day >= $1::date AND p.recorded_at < $2 LIMIT 1000000) AS p`, found.AddDate(0, 0, -days), found).Scan(&at)
		if err != nil {
			return found, err
		}
		if at != nil {
			return *at, nil
		}
	}
	var created time.Time
	err := tx.QueryRow(ctx, `SELECT coalesce(max(created_at), 'epoch'::timestamptz) FROM companies WHERE created_at < $1`, found).Scan(&created)
	return created, err
}

// restoredAt returns the time of markRestored's note, or "" if the database lacks no company.
func restoredAt(ctx context.Context, conn querier) (at string, err error) {
	// CollectExactlyOneRow returns the error of the query.
	rows, _ := conn.Query(ctx, `SELECT coalesce(max(value), '') FROM controls WHERE name = $1`, restoredControl)
	at, err = pgx.CollectExactlyOneRow(rows, pgx.RowTo[string])
	if err != nil {
		err = fmt.Errorf("read whether the database was restored: %w", err)
	}
	return at, err
}

// RestoredAt returns since when the database may lack companies, such as 2026-11-28T09:12:00Z, or "" if it lacks none.
func (db *DB) RestoredAt(ctx context.Context) (at string, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		at, err = restoredAt(ctx, pool)
		return err
	})
	return at, err
}

// CompaniesIncomplete notes that the database may lack companies, and asks devices to resend. It is needed after a
// restore from a copy of the disks, which markRestored cannot detect because the tables still belong to the migrator. It
// returns false if the restore had been noted already.
func (db *DB) CompaniesIncomplete(ctx context.Context) (changed bool, err error) {
	regions, err := db.Regions(ctx)
	if err != nil {
		return false, err
	}
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		done, err := tx.Exec(ctx, `INSERT INTO controls (name, value, version) VALUES ($1, $2, 1) ON CONFLICT (name) DO NOTHING`,
			restoredControl, time.Now().UTC().Format(time.RFC3339))
		if changed = done.RowsAffected() > 0; err == nil && !changed {
			_, err = tx.Exec(ctx, `UPDATE controls SET `+restoredAgain+` WHERE name = $1`, restoredControl)
		}
		if err != nil {
			return err
		}
		return takePrecautions(ctx, tx, regions)
	})
	return changed, err
}

// CompaniesComplete notes that the database has all companies, after a restore. From then on an unknown company is refused
// for good. It returns false if the database was not restored, or all companies were there already.
//
// The restore has asked devices to resend. Unless resendSince is zero, they are asked to send again what was recorded since
// then instead.
func (db *DB) CompaniesComplete(ctx context.Context, resendSince time.Time) (changed bool, err error) {
	regions, err := db.Regions(ctx)
	if err != nil {
		return false, err
	}
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if err := takePrecautions(ctx, tx, regions); err != nil { // an older release may have noted the restore
			return err
		}
		done, err := tx.Exec(ctx, `DELETE FROM controls WHERE name = $1`, restoredControl)
		changed = done.RowsAffected() > 0
		if err != nil || resendSince.IsZero() {
			return err
		}
		restored, err := latestRestore(ctx, tx)
		if err != nil {
			return err
		}
		return setResendSince(ctx, tx, resendSince, restored)
	})
	return changed, err
}

// ResendSince returns the time since which devices must resend recorded punches, or "". It does not query the database,
// but returns what the latest call of Switches has read.
func (db *DB) ResendSince() string {
	since, _ := db.resendSince.Load().(string)
	return since
}

// MaxResenders bounds Restore.Senders.
const MaxResenders = 500

// Restore describes the span of time whose punches a company has lost in a restore, and who may have to resend them.
type Restore struct {
	From, Until time.Time
	// Senders lists everyone who has sent a punch since two weeks before the span, those with the fewest Punches first.
	// If the list is truncated, it has MaxResenders+1 elements.
	Senders []Resender
}

// Resender is a kiosk or time clock, or all phones of a person.
type Resender struct {
	Subject string `json:"subject"`
	Kiosk   bool   `json:"kiosk"`
	Name    string `json:"name,omitempty"`
	Punches int    `json:"punches"` // made before the restore and recorded after it
}

// Restore returns the zero value if the company does not wait for board.RestoreSource. It finds the progress of resending by
// counting punches, so that recording a punch needs no extra read or write.
func (db *DB) Restore(ctx context.Context, home, company string) (r Restore, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		r = Restore{} // discard the result of a failed attempt
		spans, err := v.collect(ctx, pgx.RowToStructByPos[struct{ From, Until time.Time }],
			`SELECT s.last_contact, coalesce(s.reported_at, s.last_contact) FROM sources AS s WHERE HERE(s) AND s.source = $4`, board.RestoreSource)
		if err != nil || len(spans) == 0 {
			return err
		}
		r.From = spans[0].From
		r.Until = spans[0].Until
		r.Senders, err = v.last().collect(ctx, pgx.RowToStructByPos[Resender], `
			SELECT t.subject, t.kiosk, CASE WHEN t.kiosk THEN '' ELSE coalesce(e.name, '') END, t.punches FROM (
				SELECT p.sender_subject AS subject, p.sender_role = 'kiosk' AS kiosk,
					count(CASE WHEN p.recorded_at >= $5 AND p.punched_at < $5 THEN 1 END) AS punches
				FROM punches AS p WHERE HERE(p) AND p.day >= $4::date AND p.sender_subject <> ''
				GROUP BY 1, 2 ORDER BY 3, 1, 2 LIMIT $6) AS t`+db.joinEmployeeUnhinted("t.subject")+`
			ORDER BY t.punches, t.subject, t.kiosk`, r.From.Add(-receiptsKept), r.Until, MaxResenders+1)
		return err
	})
	return r, err
}
