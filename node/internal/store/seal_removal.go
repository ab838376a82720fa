package store

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/seal"
)

// Erasure and retention empty the row of a sealed statement but keep its hashes, so that the proofs of all other entries
// still hold. The hashes reveal nothing, because the salt is deleted with the statement.

const (
	// expiredStatements finds the statements of periods that ended before $4.
	expiredStatements = `t.employee_id > '' AND t.period IN (SELECT p.period FROM periods AS p WHERE HERE(p) AND p.to_date < $4::date)`
	// ofErased finds the statements that were sealed before their person was erased.
	ofErased = `t.employee_id > '' AND EXISTS (SELECT 1 FROM erasures AS e
		WHERE HERE(e) AND e.employee_id = t.employee_id AND t.sealed_at < e.until AND e.kept_from > '1970-01-01'::date)`
)

func (v *companyView) removeStatements(ctx context.Context, why seal.Absent, where string, args ...any) (int, error) {
	return v.exec(ctx, `UPDATE seals AS t SET employee_id = NULL, body = NULL, disclosures = '', removed = '`+string(why)+`' WHERE HERE(t) AND `+where, args...)
}

// Removals implements the store that package sealing checks.
func (db *DB) Removals(ctx context.Context, home, company string) (r *seal.Removals, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		r = v.queueRemovalsWhere(`true`)
		return nil
	})
	return r, err
}

// queueRemovals reads how far retention and the employee's erasures reach. The emptied rows cannot tell, because they no
// longer name their person.
func (v *companyView) queueRemovals(employee string) *seal.Removals {
	return v.queueRemovalsWhere(`e.employee_id IN ('', $4)`, employee)
}

func (v *companyView) queueRemovalsWhere(whose string, args ...any) *seal.Removals {
	r := &seal.Removals{}
	var id string
	var keptFrom, until time.Time
	forEach(v.queue(`SELECT e.employee_id, e.kept_from, e.until, statement_timestamp() FROM erasures AS e
		WHERE HERE(e) AND `+whose+` AND e.kept_from > '1970-01-01'::date`, args...),
		[]any{&id, &keptFrom, &until, &r.Now}, func() error {
			if id == "" {
				r.KeptFrom = dateOf(keptFrom)
			} else if until.After(r.ErasedAt) {
				r.ErasedAt = until
			}
			return nil
		})
	return r
}

func (db *DB) expireStatements(ctx context.Context, company string, keptFrom attendance.Date) (total int, err error) {
	for n := erasureBatch; n == erasureBatch && err == nil; total += n {
		err = db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
			leaves, err := v.collect(ctx, pgx.RowTo[int64], `SELECT t.leaf FROM seals AS t WHERE HERE(t) AND `+expiredStatements+` LIMIT $5`,
				keptFrom.Time(), erasureBatch)
			if n = len(leaves); err == nil && n > 0 {
				_, err = v.removeStatements(ctx, seal.Expired, `t.leaf = ANY ($4::int8[])`, leaves)
			}
			return err
		})
	}
	return total, err
}

// exportedStatements returns an employee's rows with their bodies expanded.
func exportedStatements(ctx context.Context, v *companyView, employee string) ([]string, error) {
	return v.collect(ctx, func(row pgx.CollectableRow) (string, error) {
		r, err := scanSeal(row)
		if err != nil {
			return "", err
		}
		item := r.Item()
		text, err := json.Marshal(struct {
			Leaf        int64              `json:"leaf"`
			Employee    string             `json:"employee_id"`
			Body        jsontext.Value     `json:"body,omitempty"`
			Disclosures []*seal.Disclosure `json:"disclosures"`
		}{r.Index, employee, jsontext.Value(item.Text), item.Disclosures})
		return string(text), err
	}, sealRows+`t.employee_id = $4 ORDER BY t.period, t.leaf`, employee)
}
