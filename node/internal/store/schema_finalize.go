package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

// Days and their changes are stored in the form of package compact once an operator has finalized the upgrade, which is
// recorded in a row of controls. That table is GLOBAL, so folds do not read it, but use the copy that CheckSchema and
// Switches keep in memory. A stale copy only costs disk space, because every reader accepts both forms.
const (
	upgradeControl = "finalized"
	compactFormat  = 1

	// isPacked is compact.IsPacked for the row d.
	isPacked = `substr(d.document, 1, 1) = '~'`
)

// storedForms converts the JSON of a day to the forms in which the tables days and changes currently store it.
func (db *DB) storedForms(document string) (day, change string) {
	u := db.upgrade.Load()
	if u == nil || u.Format < compactFormat {
		return document, document
	}
	day = compact.Pack(document)
	if u.JSONChanges {
		return day, document
	}
	return day, compact.WithoutHints(day)
}

// plain is a scan target for a document of days or changes. It yields JSON, whichever form is stored.
type plain struct{ document *string }

// ScanText implements pgtype.TextScanner.
func (p plain) ScanText(stored pgtype.Text) error {
	*p.document = stored.String
	return compact.Expand(p.document)
}

func decodeUpgrade(value string) (u Upgrade, err error) {
	if value == "" {
		return u, nil
	}
	if err := json.Unmarshal([]byte(value), &u); err != nil {
		return Upgrade{}, fmt.Errorf("the row %q of the table controls: %w", upgradeControl, err)
	}
	return u, nil
}

func readUpgrade(ctx context.Context, q querier) (Upgrade, error) {
	values, err := queryStrings(ctx, q, `SELECT value FROM controls WHERE name = $1`, upgradeControl)
	if err != nil || len(values) == 0 {
		return Upgrade{}, err
	}
	return decodeUpgrade(values[0])
}

// checkFormat notes which form to write, and refuses a database with forms that this release cannot read.
func (db *DB) checkFormat(ctx context.Context) error {
	var u Upgrade
	if err := db.query(ctx, startLane, func(ctx context.Context, pool *pool) (err error) {
		u, err = readUpgrade(ctx, pool)
		return err
	}); err != nil {
		return err
	}
	if u.Format > compactFormat {
		return fmt.Errorf("a newer release has finalized the database with format %d, and this program reads up to %d: use that release",
			u.Format, compactFormat)
	}
	db.upgrade.Store(&u)
	return nil
}

// Upgrade says whether a database's upgrade has been finalized, and so which storage formats nodes may write.
type Upgrade struct {
	FinalizedAt time.Time `json:"finalized_at"` // zero while all rows are JSON
	Format      int       `json:"format"`       // 0 is JSON, and 1 is the format of package compact
	// JSONChanges keeps the rows of the table "changes" in JSON, for programs that read it directly, as changefeeds do.
	JSONChanges bool `json:"json_changes"`
}

// Upgrade returns the state of the database's upgrade.
func (db *DB) Upgrade(ctx context.Context) (u Upgrade, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		u, err = readUpgrade(ctx, pool)
		return err
	})
	return u, err
}

// OlderConnections counts the connections of releases that cannot read the compact form. Only PostgreSQL shows them.
// CockroachDB hides other accounts' sessions from the migrator.
func (db *DB) OlderConnections(ctx context.Context) (n int, known bool, err error) {
	if db.Engine != PostgreSQL {
		return 0, false, nil
	}
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()
			AND application_name LIKE 'punchclock %' AND strpos(application_name, $1) = 0`, dbconn.FormatTag).Scan(&n)
	})
	return n, true, err
}

// Finalize allows the compact form, which cannot be undone. Calling it again can only change jsonChanges.
func (db *DB) Finalize(ctx context.Context, jsonChanges bool) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return finalize(ctx, tx, jsonChanges) })
}

func finalize(ctx context.Context, tx pgx.Tx, jsonChanges bool) error {
	u, err := readUpgrade(ctx, tx)
	if err != nil {
		return err
	}
	if u.Format < compactFormat {
		u.Format = compactFormat
		u.FinalizedAt = time.Now().UTC().Truncate(time.Second)
	}
	u.JSONChanges = jsonChanges
	value, err := json.Marshal(u)
	if err != nil {
		return err
	}
	return setControl(ctx, tx, upgradeControl, string(value))
}

// finalizeNew finalizes a database that Migrate found empty, because there is no earlier release to roll back to. If the
// first migration is killed before this step, the next one cannot tell the tables from those of an older release, and
// leaves finalizing to the operator.
func finalizeNew(ctx context.Context, conn *pgx.Conn) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return finalize(ctx, tx, false) })
}

// checkAdoptable keeps compact rows out of a deployment that may still roll back.
func (db *DB) checkAdoptable(ctx context.Context, old *DB) error {
	from, err := old.Upgrade(ctx)
	if err != nil {
		return err
	}
	to, err := db.Upgrade(ctx)
	if err == nil && from.Format > to.Format {
		return punch.Errorf(punch.Conflict, "only the old deployment is finalized: run `punchclock upgrade finalize` on the new one first")
	}
	return err
}
