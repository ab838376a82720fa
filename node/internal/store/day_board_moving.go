package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

// queueMoveSource adds board.MoveSource to a moving company's sources. It has been silent since the flip, which every release
// records in the audit log of the new home.
func queueMoveSource(tx *dbconn.Tx, home, company string, sources *[]board.Source) {
	var since time.Time
	flipped := tx.Queue(`SELECT coalesce(max(done_at), now()) FROM audit
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND action = 'move'`, home, company)
	forEach(flipped, []any{&since}, func() error {
		*sources = append(*sources, board.Source{Name: board.MoveSource, LastContact: since})
		return nil
	})
}

// FoldedBoard returns everyone on a board, with days that are folded in memory from the rows of both regions of a moving
// company. It returns TooLarge if the board has more people than q.Limit. The mover carries corrections before their
// decisions, so for that short time a request that was accepted counts as waiting. That is one reason why such a board is
// never complete.
func (db *DB) FoldedBoard(ctx context.Context, home string, q board.Query, now time.Time) (rows []board.Row, err error) {
	var sheet fold.Sheet
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		if rows, err = db.everyoneOnBoard(ctx, v, q); err != nil || len(rows) == 0 {
			return err
		}
		spans := make([]fold.Span, len(rows))
		for i := range rows {
			spans[i] = fold.Span{Employee: rows[i].Employee, From: q.Date, To: q.Date}
		}
		sheet, err = db.loadUnlocked(ctx, v, spans)
		return err
	})
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	folded, err := foldInMemory(&sheet, now)
	if err != nil {
		return nil, err
	}
	for i := range rows {
		// Someone outside the roster has a row only with punches, and an id may turn out to be another person's badge.
		row := &rows[i]
		if own := folded[row.Employee]; own != nil && (row.Rostered || row.Day != nil || own[0].Inputs.Punches > 0) {
			row.Day = &own[0]
		}
	}
	return slices.DeleteFunc(rows, func(r board.Row) bool { return !r.Rostered && r.Day == nil }), nil
}

// everyoneOnBoard returns the stored rows of a board. For a whole company it adds an empty row for each other id with a punch
// near the date.
func (db *DB) everyoneOnBoard(ctx context.Context, v *companyView, q board.Query) ([]board.Row, error) {
	sql, args := db.boardSQL(board.Query{Scope: q.Scope, Date: q.Date, Limit: q.Limit}, nameOrder{fold: func(s string) string { return s }})
	var rows []board.Row
	var punched []string
	into(&rows, scanBoardRow, v.queue(sql, args...))
	if q.Among.Everybody() && q.Employee == "" {
		into(&punched, pgx.RowTo[string], v.queue(`SELECT DISTINCT p.employee_id FROM punches AS p WHERE HERE(p) AND p.day BETWEEN $4 AND $5 LIMIT $6`,
			(q.Date-1).Time(), (q.Date+1).Time(), 2*q.Limit+1))
	}
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	// Each person may also punch with a badge.
	if len(rows) > q.Limit || len(punched) > 2*q.Limit {
		return nil, punch.Errorf(punch.TooLarge, "the board has more than %d people", q.Limit)
	}
	listed := make(map[string]bool, len(rows))
	for i := range rows {
		listed[rows[i].Employee] = true
	}
	for _, id := range punched {
		if !listed[id] {
			rows = append(rows, board.Row{Employee: id})
		}
	}
	return rows, nil
}
