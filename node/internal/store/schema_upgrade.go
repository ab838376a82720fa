package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

// The deployment's version is a row of controls, which every release since 0.4 checks when it starts. That table is GLOBAL, so
// requests do not read it, but use the copy that CheckSchema and Switches keep in memory. A stale copy only withholds a feature
// for a second longer. The count of the rollback window has a row of its own, because the previous release's `upgrade finalize`
// would drop it from the first.
const (
	upgradeControl = "finalized"
	windowControl  = "rollback_window"
)

// Upgrade is the deployment's version, with the choices that are stored beside it.
type Upgrade struct {
	Version  upgrade.Version `json:"format"`
	RaisedAt time.Time       `json:"finalized_at"`
	// JSONChanges keeps the rows of the table "changes" in JSON, for programs that read it directly, as changefeeds do.
	JSONChanges bool `json:"json_changes"`
}

// withoutRow is the state of a database that 0.3 or an earlier release has created, and that nobody has finalized. Its changes are
// JSON, and stay so because a changefeed may be reading them.
var withoutRow = Upgrade{Version: upgrade.Previous, JSONChanges: true}

func decodeUpgrade(value string) (u Upgrade, err error) {
	if value == "" {
		return withoutRow, nil
	}
	if err := json.Unmarshal([]byte(value), &u); err != nil {
		return Upgrade{}, fmt.Errorf("the row %q of the table controls: %w", upgradeControl, err)
	}
	return u, nil
}

// readControl returns the value of a row of controls, or an empty text if there is none.
func readControl(ctx context.Context, q querier, name string) (string, error) {
	values, err := queryStrings(ctx, q, `SELECT value FROM controls WHERE name = $1`, name)
	if err != nil || len(values) == 0 {
		return "", err
	}
	return values[0], nil
}

func readUpgrade(ctx context.Context, q querier) (Upgrade, error) {
	value, err := readControl(ctx, q, upgradeControl)
	if err != nil {
		return Upgrade{}, err
	}
	return decodeUpgrade(value)
}

// checkDeployed notes the deployment's version, and refuses one that only a newer release knows.
func (db *DB) checkDeployed(ctx context.Context) error {
	var u Upgrade
	if err := db.query(ctx, startLane, func(ctx context.Context, pool *pool) (err error) {
		u, err = readUpgrade(ctx, pool)
		return err
	}); err != nil {
		return err
	}
	if u.Version > upgrade.Newest {
		return fmt.Errorf("a newer release has raised the deployment to version %d, and this program knows up to %d: use that release",
			u.Version, upgrade.Newest)
	}
	db.upgrade.Store(&u)
	return nil
}

func (db *DB) knownUpgrade() *Upgrade {
	if u := db.upgrade.Load(); u != nil {
		return u
	}
	return &withoutRow
}

// Deployed returns the deployment's version as this program last read it.
func (db *DB) Deployed() upgrade.Version { return db.knownUpgrade().Version }

// UpgradeState is all that the database holds about an upgrade.
type UpgradeState struct {
	Upgrade
	Window upgrade.Window
	Now    time.Time // on the database's clock, which the times of Window are compared with
}

func readUpgradeState(ctx context.Context, q querier) (s UpgradeState, err error) {
	var deployed, window string
	err = eachRow(ctx, q, `SELECT coalesce((SELECT value FROM controls WHERE name = $1), ''),
		coalesce((SELECT value FROM controls WHERE name = $2), ''), clock_timestamp()`,
		[]any{upgradeControl, windowControl}, []any{&deployed, &window, &s.Now}, func() error { return nil })
	if err != nil {
		return s, err
	}
	s.Now = s.Now.UTC()
	if s.Upgrade, err = decodeUpgrade(deployed); err != nil || window == "" {
		return s, err
	}
	if err := json.Unmarshal([]byte(window), &s.Window); err != nil {
		return s, fmt.Errorf("the row %q of the table controls: %w", windowControl, err)
	}
	return s, nil
}

// UpgradeState reads the state of the upgrade.
func (db *DB) UpgradeState(ctx context.Context) (s UpgradeState, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		s, err = readUpgradeState(ctx, pool)
		return err
	})
	return s, err
}

// Raise gives the deployment the newest version, which cannot be undone. It also ends the window, so that a hold does not carry over
// to the next upgrade.
func (s *UpgradeState) Raise() {
	if !s.Version.Raised() {
		s.Version = upgrade.Newest
		s.RaisedAt = s.Now.Truncate(time.Second)
	}
	s.Window = upgrade.Window{}
}

// EditUpgrade changes the state of the upgrade under a lock, and returns the new state. edit may run more than once. If it returns an
// error, the state stays as it was.
func (db *DB) EditUpgrade(ctx context.Context, edit func(*UpgradeState) error) (s UpgradeState, err error) {
	// The refusal goes around the transaction, which would take an error without a code for a failure and retry it.
	var refusal error
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		s, err = editUpgrade(ctx, tx, func(state *UpgradeState) {
			edited := *state
			if refusal = edit(&edited); refusal == nil {
				*state = edited
			}
		})
		return err
	})
	if err != nil {
		return s, err
	}
	db.upgrade.Store(new(s.Upgrade))
	return s, refusal
}

func editUpgrade(ctx context.Context, tx pgx.Tx, edit func(*UpgradeState)) (UpgradeState, error) {
	if _, _, err := lockControl(ctx, tx, windowControl); err != nil {
		return UpgradeState{}, err
	}
	before, err := readUpgradeState(ctx, tx)
	if err != nil {
		return before, err
	}
	after := before
	edit(&after)
	// Every node reads the version each second, and on CockroachDB would wait for each write of it.
	if after.Upgrade != before.Upgrade {
		if err := setControlJSON(ctx, tx, upgradeControl, after.Upgrade); err != nil {
			return before, err
		}
	}
	if after.Window != before.Window {
		err = setControlJSON(ctx, tx, windowControl, after.Window)
	}
	return after, err
}

func setControlJSON(ctx context.Context, tx pgx.Tx, name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return setControl(ctx, tx, name, string(text))
}

// OlderConnections counts the connections of older releases. Only PostgreSQL shows them, because CockroachDB hides other accounts'
// sessions from the migrator.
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

// checkAdoptable keeps a company with the newest formats out of a deployment that may still roll back.
func (db *DB) checkAdoptable(ctx context.Context, old *DB) error {
	from, err := old.UpgradeState(ctx)
	if err != nil {
		return err
	}
	to, err := db.UpgradeState(ctx)
	if err == nil && from.Version > to.Version {
		return punch.Errorf(punch.Upgrading, "only the old deployment has raised its version, and release %s could not read the company: "+
			"wait until the new one has too, or run `punchclock upgrade finalize` on it", upgrade.PreviousRelease)
	}
	return err
}
