package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/feed"
)

// feedRestoredControl names the row of the table controls that holds the time of the latest restore. Unlike
// restoredControl it is never deleted, because a company that the backup lacked may be created again at any time.
const feedRestoredControl = "feed restored"

const (
	controlSQL = `SELECT value FROM controls WHERE name = $1`

	// lockCountersSQL locks in the same order as folds do, in case a node is running.
	lockCountersSQL = `SELECT crdb_region::text, company_id, next_seq FROM timesheets
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[]) ORDER BY company_id FOR UPDATE`

	saveMarkersSQL = `INSERT INTO changes (crdb_region, company_id, seq, kind, document, changed_at)
		SELECT u.region::crdb_internal_region, u.company_id, u.seq, $5::text, u.document, statement_timestamp()
		FROM unnest($1::text[], $2::text[], $3::int8[], $4::text[]) AS u (region, company_id, seq, document)`
	passMarkersSQL = `INSERT INTO timesheets (crdb_region, company_id, next_seq)
		SELECT u.region::crdb_internal_region, u.company_id, u.seq + 1
		FROM unnest($1::text[], $2::text[], $3::int8[]) AS u (region, company_id, seq)
		ON CONFLICT (crdb_region, company_id) DO UPDATE SET next_seq = excluded.next_seq`
)

// feedCounter is the number of a company's next change, and the region that stores that number.
type feedCounter struct {
	Region, Company string
	Next            int64
}

// markRestoredFeeds makes every company's feed skip the numbers that may have been used between the backup and the
// restore.
func markRestoredFeeds(ctx context.Context, tx pgx.Tx, restored time.Time) error {
	counters, err := lockFeedCounters(ctx, tx)
	if err != nil {
		return err
	}
	if err := writeRestoreMarkers(ctx, tx, restored, counters); err != nil {
		return err
	}
	return setControl(ctx, tx, feedRestoredControl, restored.UTC().Format(time.RFC3339Nano))
}

// lockFeedCounters returns the counter of every company. A moving company may still have its counter at its old home, and
// a company without any change may have none, in which case it starts with 1 at its home.
func lockFeedCounters(ctx context.Context, tx pgx.Tx) ([]feedCounter, error) {
	rows, _ := tx.Query(ctx, `SELECT company_id, home_region::text, moving_from::text FROM companies WHERE `+notErased) // ForEachRow returns the error
	counters := make(map[string]feedCounter)
	byRegion := make(map[string][]string)
	var company, home string
	var from *string
	_, err := pgx.ForEachRow(rows, []any{&company, &home, &from}, func() error {
		counters[company] = feedCounter{Region: home, Company: company, Next: 1}
		byRegion[home] = append(byRegion[home], company)
		if from != nil {
			byRegion[*from] = append(byRegion[*from], company)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	for name, companies := range byRegion {
		rows, _ := tx.Query(ctx, lockCountersSQL, name, companies) // CollectRows returns the error
		stored, err := pgx.CollectRows(rows, pgx.RowToStructByPos[feedCounter])
		if err != nil {
			return nil, err
		}
		for _, counter := range stored {
			counters[counter.Company] = counter
		}
	}
	return slices.Collect(maps.Values(counters)), nil
}

// latestRestore returns the time at which the database was last restored, or zero if it never was.
func latestRestore(ctx context.Context, q querier) (time.Time, error) {
	return controlTime(ctx, q, feedRestoredControl)
}

// controlTime returns the time that a row of the table controls holds, or zero if there is no such row.
func controlTime(ctx context.Context, q querier, name string) (time.Time, error) {
	values, err := queryStrings(ctx, q, controlSQL, name)
	if err != nil || len(values) == 0 {
		return time.Time{}, err
	}
	at, err := time.Parse(time.RFC3339, values[0])
	if err != nil {
		return time.Time{}, fmt.Errorf("read the row %q of the table controls: %w", name, err)
	}
	return at, nil
}

// markAdoptedCompany is markNewCompanies for a company that has brought its feed from another database.
func markAdoptedCompany(ctx context.Context, tx pgx.Tx, c Company) error {
	rows, _ := tx.Query(ctx, lockCountersSQL, c.HomeRegion, []string{c.ID}) // CollectRows returns the error
	counters, err := pgx.CollectRows(rows, pgx.RowToStructByPos[feedCounter])
	if err != nil {
		return err
	}
	if len(counters) == 0 {
		counters = []feedCounter{{Region: c.HomeRegion, Company: c.ID, Next: 1}}
	}
	return markNewCompanies(ctx, tx, counters)
}

// writeRestoreMarkers appends a marker to each feed and moves the counter past it. A marker is stored in the region of
// its counter, whose lock keeps a move from finishing before the marker is there to be carried.
func writeRestoreMarkers(ctx context.Context, tx pgx.Tx, restored time.Time, counters []feedCounter) error {
	for page := range slices.Chunk(counters, companiesPage) {
		var homes, ids, documents []string
		var numbers []int64
		for _, c := range page {
			marker, seq := feed.RestoreGap(restored, c.Next)
			document, err := json.Marshal(marker)
			if err != nil {
				return err
			}
			homes = append(homes, c.Region)
			ids = append(ids, c.Company)
			numbers = append(numbers, seq)
			documents = append(documents, string(document))
		}
		if _, err := tx.Exec(ctx, saveMarkersSQL, homes, ids, numbers, documents, feed.GapKind); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, passMarkersSQL, homes, ids, numbers); err != nil {
			return err
		}
	}
	return nil
}

// retentionDocument returns the document of the marker that replaces all changes up to the number last. It inherits the
// lost spans of the markers among them, so that a lost cursor is refused even after its restore has expired.
func retentionDocument(ctx context.Context, v *companyView, before string, last int64) (string, error) {
	replaced, err := v.collect(ctx, pgx.RowTo[string],
		`SELECT t.document FROM changes AS t WHERE HERE(t) AND t.seq <= $4 AND t.kind = $5 ORDER BY t.seq`, last, feed.GapKind)
	if err != nil {
		return "", err
	}
	marker := feed.Gap{Before: before}
	for _, document := range replaced {
		old, err := feed.ParseGap(document)
		if err != nil {
			return "", err
		}
		marker.Lost = append(marker.Lost, old.Lost...)
	}
	document, err := json.Marshal(marker)
	return string(document), err
}
