package store

import (
	"context"

	"github.com/jackc/pgx/v5"
)

// drillControl begins the name of each row of controls that holds the latest result of a drill's scenario.
const drillControl = "drill "

// StoreDrill replaces the result of a scenario. The result is any text.
func (db *DB) StoreDrill(ctx context.Context, scenario, result string) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return setControl(ctx, tx, drillControl+scenario, result) })
}

// Drills returns the results of up to limit scenarios, the latest first.
func (db *DB) Drills(ctx context.Context, limit int) (results []string, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		results, err = queryStrings(ctx, pool, `SELECT value FROM controls WHERE name LIKE $1 ORDER BY updated_at DESC LIMIT $2`, drillControl+"%", limit)
		return err
	})
	return results, err
}
