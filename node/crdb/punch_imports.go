package crdb

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// The record of an import is one of the documents of each person whom it concerns, so that earlier releases move, export and
// erase it too.
const (
	importPrefix = "import:"
	isImport     = `t.name LIKE '` + importPrefix + `%'`
)

var importsSQL = `SELECT t.employee_id, ` + ruleText("t") + ` FROM employee_documents AS t WHERE HERE(t) AND ` + isImport

func (db app) readImports(ctx context.Context, home, company, sql string, args ...any) (list []*undo.Record, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list, err = collect(ctx, v.last(), func(row pgx.CollectableRow) (*undo.Record, error) {
			var document string
			r := new(undo.Record)
			if err := row.Scan(&r.Employee, &document); err != nil {
				return nil, err
			}
			return r, decodeRule(document, "employee_documents", company, r)
		}, sql, args...)
		return err
	})
	return list, err
}

// Imports implements store.Store.
func (db app) Imports(ctx context.Context, home string, q store.ImportQuery) ([]*undo.Record, error) {
	sql := importsSQL + ` AND ` + entryJSON + `->>'date' >= $4::text AND ` + entryJSON + `->>'from' <= $5::text
		AND (t.employee_id, t.name) > ($6::text, $7::text) ORDER BY t.employee_id, t.name LIMIT $8`
	return db.readImports(ctx, home, q.Company, sql, q.From.String(), q.To.String(), q.AfterEmployee, importPrefix+q.AfterImport, q.Limit)
}

// ImportsOf implements store.Store.
func (db app) ImportsOf(ctx context.Context, home, company string, employees []string) ([]*undo.Record, error) {
	return db.readImports(ctx, home, company, importsSQL+` AND `+ofEmployee, employees)
}

// restingSQL reads the fence, so that no row is added while the company moves.
const restingSQL = `SELECT h.moving_from IS NULL FROM homes AS h
	WHERE h.crdb_region = $1::text::crdb_internal_region AND h.company_id = $2
FOR SHARE OF h`

// SaveImports implements store.Store. Like the punches that follow, it does not take the company's lock.
func (db app) SaveImports(ctx context.Context, home, company string, put, gone []*undo.Record) error {
	var list []change.Delta[*undo.Record, undo.Record]
	for _, r := range put {
		document := *r
		document.Employee = ""
		list = append(list, change.Delta[*undo.Record, undo.Record]{Key: r, New: &document})
	}
	for _, r := range gone {
		list = append(list, change.Delta[*undo.Record, undo.Record]{Key: r})
	}
	return db.transaction(ctx, controlLane.at(home), func(ctx context.Context, tx pgx.Tx) error {
		var resting bool
		switch err := tx.QueryRow(ctx, db.dialect(withLookupJoins(restingSQL), restingSQL), home, company).Scan(&resting); {
		case isNoRows(err):
			return notHome(0)
		case err != nil:
			return err
		case !resting:
			return punch.Retryable(punch.Unavailable, time.Minute, "the company is moving to another region", nil)
		}
		v := homeView(tx, region.Name(home), company)
		return saveDocuments(v, list, func(r *undo.Record) (employee, name string) { return r.Employee, importPrefix + r.Import })
	})
}
