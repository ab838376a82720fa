package crdb

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/region"
)

// NoteSweeps implements store.Store.
func (db app) NoteSweeps(ctx context.Context, home region.Name, sweeps map[string]optional.Sweep) error {
	err := db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		locks, err := db.lockSheets(ctx, tx, home, slices.Sorted(maps.Keys(sweeps)))
		if err != nil {
			return err
		}
		for company := range locks {
			document, err := json.Marshal(sweeps[company])
			if err != nil {
				return err
			}
			pipelineOf(tx).Queue(`UPDATE timesheets SET swept = $3 WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`,
				string(home), company, string(document))
		}
		return nil
	})
	return db.narrowLocked(ctx, home, err)
}

// lateCommit allows for a change whose time precedes a sweep that could not see it yet, and for the error of a node's clock.
const lateCommit = 2 * time.Minute

// Sweeps implements store.Store. It may miss a change of the last seconds, which the table pending then reports.
func (db app) Sweeps(ctx context.Context, home region.Name, companies []string) (sweeps map[string]optional.Sweep, err error) {
	sql := `SELECT u.company_id, coalesce((SELECT t.swept FROM timesheets` + db.ofListed() + `), ''),
		coalesce((SELECT t.epoch FROM homes` + db.ofListed() + `), 0), ` + db.rulesVersionColumns() + ` FROM unnest($2::text[]) AS u (company_id)`
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		sweeps = make(map[string]optional.Sweep)
		var company, document string
		var rules rulesVersion
		earliest := time.Now()
		err := eachRow(ctx, q, sql, []any{string(home), companies}, append([]any{&company, &document, &rules.epoch}, rules.targets()...), func() error {
			var s optional.Sweep
			if json.Unmarshal([]byte(document), &s) == nil && s.Rules == rules.String() && s.Until.After(time.Now()) {
				sweeps[company] = s
				if s.Began.Before(earliest) {
					earliest = s.Began
				}
			}
			return nil
		})
		if err != nil || len(sweeps) == 0 {
			return err
		}
		var changed time.Time
		return eachRow(ctx, q, `SELECT company_id, max(changed_at) FROM employees WHERE `+acrossHome+` AND changed_at > $2 GROUP BY 1`,
			[]any{string(home), earliest.Add(-lateCommit)}, []any{&company, &changed}, func() error {
				if changed.After(sweeps[company].Began.Add(-lateCommit)) {
					delete(sweeps, company)
				}
				return nil
			})
	})
	return sweeps, err
}
