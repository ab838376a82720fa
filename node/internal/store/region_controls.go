package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// rowOf names the row of controls for each kind of switch. One row holds the switches of all regions, so that a rule that
// spans regions, such as keeping one in service, is checked under a single lock.
var rowOf = map[region.SwitchKind]string{region.Evacuation: "evacuations", region.Degradation: "degradations"}

// storedSwitch is the stored form of a region's switch. On repeats whether Level is above 0, because releases from before
// degradation levels read and write only On.
type storedSwitch struct {
	On       bool      `json:"on"`
	Level    uint8     `json:"level,omitzero"`
	Version  int64     `json:"version"`
	Until    time.Time `json:"until,omitzero"`
	Share    uint8     `json:"share,omitzero"`
	Practice bool      `json:"practice,omitzero"`
}

func (s storedSwitch) of(kind region.SwitchKind, name string) region.Switch {
	if s.On && s.Level == 0 {
		s.Level = 1
	}
	return region.Switch{Kind: kind, Region: region.Name(name), Level: s.Level, Version: s.Version, Until: s.Until, Share: s.Share, Practice: s.Practice}
}

// switchesSQL runs every second on every node. Without parameters CockroachDB plans it once.
var switchesSQL = `SELECT name, value FROM controls WHERE name IN ('` + strings.Join(slices.Sorted(maps.Values(rowOf)), `', '`) + `', '` +
	resendControl + `', '` + upgradeControl + `')`

// Switches returns the stored switches of all kinds. It also notes what ResendSince returns and what Deployed
// returns, which are in the same table.
func (db *DB) Switches(ctx context.Context) (list []region.Switch, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		list = nil                              // discard the result of a failed attempt
		rows, _ := pool.Query(ctx, switchesSQL) // CollectRows returns the error
		stored, err := pgx.CollectRows(rows, pgx.RowToStructByPos[struct{ Name, Value string }])
		if err != nil {
			return err
		}
		since := ""
		deployed := ""
		for _, row := range stored {
			switch row.Name {
			case resendControl:
				since = row.Value
			case upgradeControl:
				deployed = row.Value
			}
			for kind, name := range rowOf {
				if name != row.Name {
					continue
				}
				byRegion, err := decodeSwitches(row.Value)
				if err != nil {
					return err
				}
				for name, s := range byRegion {
					list = append(list, s.of(kind, name))
				}
			}
		}
		db.resendSince.Store(since)
		// A damaged row must not hold up an evacuation, so the node then keeps what it knew.
		if u, err := decodeUpgrade(deployed); err == nil {
			db.upgrade.Store(&u)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the switches: %w", err)
	}
	return list, nil
}

func decodeSwitches(value string) (map[string]storedSwitch, error) {
	byRegion := make(map[string]storedSwitch)
	if value == "" {
		return byRegion, nil
	}
	if err := json.Unmarshal([]byte(value), &byRegion); err != nil {
		return nil, fmt.Errorf("the stored switches are not valid JSON: %w", err)
	}
	return byRegion, nil
}

// SetSwitches stores switches of one kind and returns them as stored. Their common version is above all stored versions of
// the kind and not below the given ones. SetSwitches refuses to evacuate the last region in service with Conflict.
func (db *DB) SetSwitches(ctx context.Context, kind region.SwitchKind, list []region.Switch) ([]region.Switch, error) {
	stored := make([]region.Switch, len(list))
	err := db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		copy(stored, list)
		value, version, err := lockControl(ctx, tx, rowOf[kind])
		if err != nil {
			return err
		}
		byRegion, err := decodeSwitches(value)
		if err != nil {
			return err
		}
		version++
		for _, s := range stored {
			version = max(version, s.Version)
		}
		for i := range stored {
			s := &stored[i]
			s.Kind = kind
			s.Version = version
			if err := routing.MayReplaceSwitch(*s, byRegion[string(s.Region)].of(kind, string(s.Region)), time.Now()); err != nil {
				return punch.Errorf(punch.Conflict, "%v", err)
			}
			byRegion[string(s.Region)] = storedSwitch{On: s.Level > 0, Level: s.Level, Version: version, Until: s.Until, Share: s.Share, Practice: s.Practice}
		}
		if err := checkSwitches(ctx, tx, db.Engine, stored, byRegion); err != nil {
			return err
		}
		b, err := json.Marshal(byRegion, json.Deterministic(true))
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, `UPDATE controls SET value = $2, version = $3, updated_at = now() WHERE name = $1`,
			rowOf[kind], string(b), version)
		return err
	})
	return stored, err
}

// checkSwitches refuses an unknown region, and an evacuation that would leave no region in service.
func checkSwitches(ctx context.Context, tx pgx.Tx, engine Engine, list []region.Switch, byRegion map[string]storedSwitch) error {
	labels, err := labels(ctx, tx, engine)
	if err != nil {
		return err
	}
	for _, s := range list {
		if !slices.Contains(labels, string(s.Region)) {
			return punch.InvalidField("region", "must be one of the database's regions %v, is %q", labels, s.Region)
		}
		if s.Kind == region.Evacuation && !slices.ContainsFunc(labels, func(label string) bool {
			return byRegion[label].of(s.Kind, label).LevelAt(time.Now()) == 0
		}) {
			return punch.Errorf(punch.Conflict, "%s is the last region in service; restore another region first", s.Region)
		}
	}
	return nil
}

// lockControl locks and returns a row of controls. It creates a missing row first, so that its first two writers take turns too.
func lockControl(ctx context.Context, tx pgx.Tx, name string) (value string, version int64, err error) {
	if _, err := tx.Exec(ctx, `INSERT INTO controls (name, value, version) VALUES ($1, '', 0) ON CONFLICT (name) DO NOTHING`, name); err != nil {
		return "", 0, err
	}
	err = tx.QueryRow(ctx, `SELECT value, version FROM controls WHERE name = $1 FOR UPDATE`, name).Scan(&value, &version)
	return value, version, err
}

// setControl replaces the value of a row that holds no switches.
func setControl(ctx context.Context, tx pgx.Tx, name, value string) error {
	_, err := tx.Exec(ctx, `INSERT INTO controls (name, value, version) VALUES ($1, $2, 1)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, updated_at = now()`, name, value)
	return err
}
