package store

import (
	"context"
	"errors"
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/overload/readbatch"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// visitBatcher lets concurrent visits share their statements.
type visitBatcher = readbatch.Batcher[VisitQuery, *visitRows]

// visitLane says which visits may share a batch. Each home has its own, so that one that is down holds up no other.
type visitLane struct {
	home string
	look board.Look
}

// errCrowdedOut makes the visits of a batch read again alone. It never reaches their callers.
var errCrowdedOut = errors.New("one company's rows may have crowded out those of the others")

func (db *DB) batcherOf(lane visitLane) *visitBatcher {
	found, ok := db.visitBatchers.Load(lane)
	if !ok {
		found, _ = db.visitBatchers.LoadOrStore(lane, readbatch.New(db.cfg.Tempo, func(ctx context.Context, visits []VisitQuery) (*visitRows, error) {
			rows, err := db.readVisits(ctx, []string{lane.home}, lane.look, visits)
			if err == nil && rows.cutOff && len(rows.companies) > 1 {
				return nil, errCrowdedOut
			}
			return rows, err
		}))
	}
	return found.(*visitBatcher)
}

func (db *DB) closeVisitBatchers() {
	for _, batcher := range db.visitBatchers.Range {
		batcher.(*visitBatcher).Close()
	}
}

// readVisit returns rows that include all of the visit's. It reads again, alone, if the company turns out to be moving, or
// if old rows do not have the company yet.
func (db *DB) readVisit(ctx context.Context, home string, q VisitQuery) (*visitRows, error) {
	regions := []string{home}
	batcher := db.batcherOf(visitLane{home, q.Look})
	rows, err := batcher.Read(ctx, q)
	if err == nil && rows.cutOff {
		batcher.KeepApart(q.Company)
	}
	for ; err == nil; rows, err = db.readVisits(ctx, regions, q.Look, []VisitQuery{q}) {
		switch c := rows.companies[q.Company]; {
		case !c.atHome && q.Look.Fresh:
			return nil, notHome(0)
		case !c.atHome:
			q.Look = board.Look{Fresh: true}
		case c.movingFrom != "" && !slices.Contains(regions, c.movingFrom):
			regions = []string{home, c.movingFrom}
		default:
			return rows, nil
		}
	}
	if dbconn.Classify(err) == dbconn.CauseNoRegion {
		return nil, notHome(0)
	}
	return nil, unreadable(err)
}
