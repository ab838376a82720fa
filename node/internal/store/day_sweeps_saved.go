package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/region"
)

// saveSweepsSQL writes the documents of many companies at once. Its last condition keeps CockroachDB from reading the whole
// region, as in advanceSQL.
const saveSweepsSQL = `UPDATE timesheets SET swept = u.swept FROM unnest($2::text[], $3::text[]) AS u (company_id, swept)
	WHERE timesheets.crdb_region = $1::text::crdb_internal_region AND timesheets.company_id = u.company_id
		AND timesheets.company_id = ANY ($2)`

// SaveSweeps implements fold.Store.
func (db *DB) SaveSweeps(ctx context.Context, home region.Name, sweeps map[string]fold.Sweep) error {
	err := db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		locks, err := db.lockSheets(ctx, tx, home, slices.Sorted(maps.Keys(sweeps)))
		if err != nil {
			return err
		}
		var companies, documents []string
		for company := range locks {
			document, err := json.Marshal(sweeps[company])
			if err != nil {
				return err
			}
			companies = append(companies, company)
			documents = append(documents, string(document))
		}
		return execLater(ctx, tx, saveSweepsSQL, string(home), companies, documents)
	})
	return db.narrowLocked(ctx, home, err)
}

// decodeSweep returns an empty Sweep for a document that it cannot read, which only causes work to be repeated.
func decodeSweep(document string) (s fold.Sweep) {
	if document == "" || json.Unmarshal([]byte(document), &s) != nil {
		return fold.Sweep{}
	}
	return s
}

// sweptColumn is the document of the company u, as an expression for a statement that lists companies in $2.
func (db *DB) sweptColumn() string {
	return `coalesce((SELECT t.swept FROM timesheets` + db.ofListed() + `), '')`
}

// sweptSQL is the document of a companyView's company, as an expression.
const sweptSQL = `coalesce((SELECT max(t.swept) FROM timesheets AS t WHERE HERE(t)), '')`

// queuePosition reads the position of the company's refold. The result is set before the rows of later statements are scanned.
func (v *companyView) queuePosition() *refold.Position {
	var document string
	var position refold.Position
	forEach(v.queue(`SELECT `+sweptSQL), []any{&document}, func() error {
		position = decodeSweep(document).Refold
		return nil
	})
	return &position
}

// lateCommit allows for a change whose time precedes a sweep that could not see it yet, and for the error of a node's clock.
const lateCommit = 2 * time.Minute

// Sweeps implements fold.Store. It may miss a change of the last seconds, which the table pending then reports.
func (db *DB) Sweeps(ctx context.Context, home region.Name, companies []string) (sweeps map[string]fold.Sweep, err error) {
	sql := `SELECT u.company_id, ` + db.sweptColumn() + `, coalesce((SELECT t.next_seq FROM timesheets` + db.ofListed() + `), 0),
		coalesce((SELECT t.epoch FROM homes` + db.ofListed() + `), 0), ` + db.rulesVersionColumns() + ` FROM unnest($2::text[]) AS u (company_id)`
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		sweeps = make(map[string]fold.Sweep)
		var company, document string
		var nextSeq int64
		var rules rulesVersion
		var earliest time.Time
		targets := append([]any{&company, &document, &nextSeq, &rules.epoch}, rules.targets()...)
		err := eachRow(ctx, q, sql, []any{string(home), companies}, targets, func() error {
			s := decodeSweep(document)
			s.NextSeq = nextSeq
			if s.Rules != rules.String() || !s.Until.After(time.Now()) {
				s.Handover = fold.Handover{}
			} else if earliest.IsZero() || s.Began.Before(earliest) {
				earliest = s.Began
			}
			sweeps[company] = s
			return nil
		})
		if err != nil || earliest.IsZero() {
			return err
		}
		var changed time.Time
		return eachRow(ctx, q, `SELECT company_id, max(changed_at) FROM employees WHERE `+acrossHome+` AND changed_at > $2 GROUP BY 1`,
			[]any{string(home), earliest.Add(-lateCommit)}, []any{&company, &changed}, func() error {
				if s, asked := sweeps[company]; asked && changed.After(s.Began.Add(-lateCommit)) {
					s.Handover = fold.Handover{}
					sweeps[company] = s
				}
				return nil
			})
	})
	return sweeps, err
}

// unfinishedRefoldsSQL finds the documents of a home that lack the text $2, with which a position of this fold version begins, or
// that have dates left. It saves decoding the documents of all companies when there is nothing to do.
const unfinishedRefoldsSQL = `SELECT swept FROM timesheets WHERE crdb_region = $1::text::crdb_internal_region
	AND (strpos(swept, $2) = 0 OR strpos(swept, '"left":') > 0 OR strpos(swept, '"waiting":') > 0)`

// RefoldProgress adds up the stored positions of all companies of the homes. It may be some seconds old.
func (db *DB) RefoldProgress(ctx context.Context, homes []region.Name) (sum refold.Progress, _ error) {
	current := fmt.Sprintf(`"refold":{"fold":%d,`, attendance.FoldVersion)
	for _, home := range homes {
		documents, err := db.sweepOldStrings(ctx, unfinishedRefoldsSQL, string(home), current)
		if err != nil {
			return sum, err
		}
		for _, document := range documents {
			if position := decodeSweep(document).Refold; position.Fold <= attendance.FoldVersion {
				sum.Add(&position)
			}
		}
	}
	return sum, nil
}
