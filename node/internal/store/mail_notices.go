package store

import (
	"context"
	"crypto/sha256"
	"encoding/json/v2"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/notify"
)

// keepNotices is how long a notice is stored. By then its event is too old to be found again, so deleting the notice does
// not cause it to be sent twice.
const keepNotices = 7 * 24 * time.Hour

// insertNoticesSQL adds notices that are made at $7 and due at $8. The caller says what a conflict does.
const insertNoticesSQL = `INSERT INTO notices AS n (crdb_region, company_id, employee_id, notice, document, made_at, due_at)
	SELECT $1::text::crdb_internal_region, $3::text, u.employee, u.notice, u.document, $7::timestamptz, $8::timestamptz
	FROM unnest($4::text[], $5::text[], $6::text[]) AS u (employee, notice, document) WHERE $2::text IS NOT NULL
	ON CONFLICT (crdb_region, company_id, employee_id, notice) `

// noticeArgs returns the employees, keys and documents of notices as $4 to $6, followed by more.
func noticeArgs(list []*notify.Notice, more ...any) []any {
	var employees, keys, documents []string
	for _, n := range list {
		document, _ := json.Marshal(n.Progress) // cannot fail: it holds only valid UTF-8
		employees = append(employees, n.Employee)
		keys = append(keys, n.Key())
		documents = append(documents, string(document))
	}
	return append([]any{employees, keys, documents}, more...)
}

// ClaimNotices implements notify.Store.
//
// The column due_at is a lease. A claim sets it to until, and succeeds only if the notice is new or due, so that two
// nodes do not send the same notice at once. SaveNotices changes a notice only while due_at still has that value, and
// sets it to NULL when the notice is finished. If a node dies before it saves, the lease runs out and the notice is
// claimed again, so a message may be sent twice.
func (db *DB) ClaimNotices(ctx context.Context, company string, list []*notify.Notice, now, until time.Time) (claimed []*notify.Notice, err error) {
	byKey := make(map[[2]string]notify.Notice, len(list))
	for _, n := range list {
		byKey[[2]string{n.Employee, n.Key()}] = *n
	}
	scan := func(row pgx.CollectableRow) (*notify.Notice, error) {
		var key [2]string
		var document string
		var made time.Time
		if err := row.Scan(&key[0], &key[1], &document, &made); err != nil {
			return nil, err
		}
		n := byKey[key]
		n.Made = made
		n.Due = until
		return &n, json.Unmarshal([]byte(document), &n.Progress)
	}
	err = db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) (err error) {
		if _, err := v.exec(ctx, `DELETE FROM notices AS n WHERE HERE(n) AND n.made_at < $4`, now.Add(-keepNotices)); err != nil {
			return err
		}
		claimed, err = v.collect(ctx, scan, insertNoticesSQL+`DO UPDATE SET due_at = excluded.due_at WHERE n.due_at <= excluded.made_at
			RETURNING employee_id, notice, document, made_at`, noticeArgs(list, now, until)...)
		return err
	})
	return claimed, err
}

// SaveNotices implements notify.Store.
func (db *DB) SaveNotices(ctx context.Context, company string, list []*notify.Notice, lease time.Time) error {
	return db.withCompanyLock(ctx, backgroundLane, company, func(_ context.Context, v *companyView, _ sheetLock) error {
		v.queueNotices(list, lease)
		return nil
	})
}

func (v *companyView) queueNotices(list []*notify.Notice, lease time.Time) {
	due := make([]*time.Time, len(list))
	for i, n := range list {
		if !n.Due.IsZero() {
			due[i] = &n.Due
		}
	}
	v.queue(`UPDATE notices AS n SET document = u.document, due_at = u.due
		FROM unnest($4::text[], $5::text[], $6::text[], $7::timestamptz[]) AS u (employee, notice, document, due)
		WHERE HERE(n) AND n.employee_id = u.employee AND n.notice = u.notice AND n.due_at = $8`, noticeArgs(list, due, lease)...)
}

// noticeNewDevice queues a warning about a new device, if the person has an e-mail address and the company's mail is
// switched on. The notice's key contains the current minute, so that a retried transaction rarely adds a second notice.
func (v *companyView) noticeNewDevice(employee, device string) {
	now := time.Now()
	n := notify.Notice{Kind: notify.NewDevice, Ref: fmt.Sprintf("%d-%.4x", now.Unix()/60, sha256.Sum256([]byte(device)))}
	document, _ := json.Marshal(notify.Progress{Device: strings.ToValidUTF8(device, "")}) // fails only on invalid UTF-8
	v.queue(`INSERT INTO notices (crdb_region, company_id, employee_id, notice, document, made_at, due_at)
		SELECT $1::text::crdb_internal_region, e.company_id, e.employee_id, $5::text, $6::text, $7::timestamptz, $7::timestamptz
		FROM employees AS e WHERE HERE(e) AND e.employee_id = $4 AND e.email > ''
		AND EXISTS (SELECT 1 FROM company_documents AS m WHERE HERE(m) AND m.name = $8)
		ON CONFLICT (crdb_region, company_id, employee_id, notice) DO NOTHING`, employee, n.Key(), string(document), now, mailDocument)
}
