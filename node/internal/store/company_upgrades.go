package store

import (
	"context"
	"encoding/json/v2"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// A company's upgrade.Record is a row of settings, under a date that no version of the settings can have. It lies in that table
// because it is also the fence against older releases: their nodes read all of a company's settings before they calculate hours or
// change rules, and refuse if one row has a rules version that they do not know. The row's changed_at makes them drop their cached rules.
// Punches read no settings, and so are not fenced.
const (
	recordDate = `'1969-12-31'::date`
	// isRecord is the condition that the row s of settings is the record.
	isRecord = `s.effective_from = ` + recordDate

	putRecordsSQL = `INSERT INTO settings (crdb_region, company_id, effective_from, document, rules_version, changed_at, changed_by)
		SELECT u.region::crdb_internal_region, u.company_id, ` + recordDate + `, $3::text, $4::int8, statement_timestamp(), ''
		FROM unnest($1::text[], $2::text[]) AS u (region, company_id)
		ON CONFLICT (crdb_region, company_id, effective_from) DO UPDATE SET document = excluded.document,
			rules_version = excluded.rules_version, changed_at = excluded.changed_at`

	// uncorrectedSQL finds the companies of a home whose record does not name the correction $2.
	uncorrectedSQL = `SELECT h.company_id FROM homes AS h WHERE h.crdb_region = $1::text::crdb_internal_region
		EXCEPT SELECT s.company_id FROM settings AS s
		WHERE s.crdb_region = $1::text::crdb_internal_region AND ` + isRecord + ` AND strpos(s.document, $2) > 0`
)

// settingsColumns selects a settingsRow from the row s.
var settingsColumns = isRecord + `, ` + ruleText("s")

// settingsRow is a row of settings, which is either a version of the settings or the record.
type settingsRow struct {
	IsRecord bool
	Text     string
}

// storedSettings are a company's rows of settings.
type storedSettings struct {
	versions []attendance.Settings
	record   upgrade.Record
}

func (s *storedSettings) add(row settingsRow, company string) error {
	if row.IsRecord {
		return decodeRule(row.Text, "settings", company, &s.record)
	}
	version, err := parseRule(row.Text, "settings", company, attendance.ParseSettings)
	s.versions = append(s.versions, version)
	return err
}

// readSettings makes a queued statement, which selects settingsColumns, pass what it has found to take.
func (v *companyView) readSettings(q *pgx.QueuedQuery, take func(*storedSettings)) *pgx.QueuedQuery {
	q.Query(func(rows pgx.Rows) error {
		var stored storedSettings
		var row settingsRow
		_, err := pgx.ForEachRow(rows, []any{&row.IsRecord, &row.Text}, func() error { return stored.add(row, v.company) })
		take(&stored)
		return err
	})
	return q
}

// putRecords gives companies a record, unless the deployment's version does not allow that yet. regions has the home of each.
func putRecords(ctx context.Context, tx pgx.Tx, deployed upgrade.Version, record *upgrade.Record, regions, companies []string) error {
	text, err := json.Marshal(record)
	if err != nil {
		return err
	}
	version, err := deployed.RulesVersionOf(upgrade.RecordDocument, string(text))
	if err != nil {
		return err
	}
	return execLater(ctx, tx, putRecordsSQL, regions, companies, string(text), version)
}

// recordNewCompanies gives the newest rules to all dates of companies that are created after the version has risen. It reads the version
// itself, because a program that creates companies may run for months without following it. A company that is created a moment before
// the raise is corrected by the nodes like any other.
func recordNewCompanies(ctx context.Context, tx pgx.Tx, created []feedCounter) error {
	u, err := readUpgrade(ctx, tx)
	if err != nil || len(created) == 0 || !u.Version.Allows(upgrade.CorrectedRules) {
		return err
	}
	var regions, companies []string
	for _, c := range created {
		regions = append(regions, c.Region)
		companies = append(companies, c.Company)
	}
	record := upgrade.NewRecord()
	record.Created = time.Now().UTC().Truncate(time.Second)
	return putRecords(ctx, tx, u.Version, &record, regions, companies)
}

// Uncorrected returns the companies of a home that lack a one-time correction. It may be some seconds old. A company gets all missing
// corrections in one transaction, so the last of them stands for all.
func (db *DB) Uncorrected(ctx context.Context, home string) ([]string, error) {
	last := upgrade.Corrections[len(upgrade.Corrections)-1]
	return db.sweepOldStrings(ctx, uncorrectedSQL, home, strconv.Quote(string(last)))
}

// CountUncorrected counts such companies in all homes.
func (db *DB) CountUncorrected(ctx context.Context) (int, error) {
	homes, err := db.Regions(ctx)
	if err != nil {
		return 0, err
	}
	count := 0
	for _, home := range homes {
		companies, err := db.Uncorrected(ctx, home)
		if err != nil {
			return 0, err
		}
		count += len(companies)
	}
	return count, nil
}

// UpgradeNotices returns what upgrades have changed for a company, the oldest first.
func (db *DB) UpgradeNotices(ctx context.Context, home, company string) (notices []upgrade.Notice, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{}, func(_ context.Context, v *companyView) error {
		v.readSettings(v.queue(settingsSQL), func(s *storedSettings) { notices = s.record.Notices })
		return nil
	})
	return notices, err
}
