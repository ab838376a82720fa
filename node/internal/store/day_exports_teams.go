package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/payroll"
)

// exportedByTeam is the document of the audit entry of a file whose people were chosen by their teams.
const exportedByTeam = `{"by_team":true}`

// TeamMoves returns who has changed teams since the first file of the same dates whose people were chosen by team.
func (db *DB) TeamMoves(ctx context.Context, home string, q feed.ExportQuery) (moves payroll.TeamMoves, err error) {
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		moves = payroll.TeamMoves{}
		first, err := v.collect(ctx, pgx.RowTo[time.Time], `SELECT t.done_at FROM audit AS t WHERE HERE(t) AND t.listing = '' AND t.done_at >= $4
			AND t.action = 'export' AND t.document = $5 AND t.subject LIKE $6 ORDER BY t.done_at LIMIT 1`,
			(q.From - 1).Time(), exportedByTeam, fmt.Sprintf("%% from %s to %s", q.From, q.To))
		if err != nil || len(first) == 0 {
			return err
		}
		documents, err := v.collect(ctx, pgx.RowTo[string], `SELECT t.document FROM audit AS t WHERE HERE(t) AND t.listing IN ('', 'detail')
			AND t.done_at > $4 AND t.kind = 'employees' AND strpos(t.document, '"team":') > 0 ORDER BY t.done_at`, first[0])
		if err != nil {
			return err
		}
		for _, document := range documents {
			var record history.Record
			if err := json.Unmarshal([]byte(document), &record); err != nil {
				return unknownDocument("audit", q.Company, err)
			}
			moves.Add(&record)
		}
		return nil
	})
	return moves, err
}
