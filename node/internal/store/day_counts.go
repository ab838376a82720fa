package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold/tally"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

// The counts of a large company's recent dates are stored in its row of timesheets, in the way that package tally
// describes. All other boards count their rows.

const (
	// largeBoard is the number of people from which counts are stored. Counting fewer takes under a millisecond, which is
	// not worth a write after each change of the roster.
	largeBoard = 500
	// baselinePatience limits how long a reader waits for the company's lock to store a baseline. It outlasts a fold or two.
	baselinePatience = 500 * time.Millisecond

	// newestEmployeeSQL and newestHistorySQL repeat the predicates of the indexes employees_changed and audit_employees.
	newestEmployeeSQL = `(SELECT e.changed_at FROM employees AS e WHERE HERE(e) AND length(e.employee_id) > 0 ORDER BY e.changed_at DESC LIMIT 1)`
	newestHistorySQL  = `(SELECT a.done_at FROM audit AS a WHERE HERE(a) AND a.kind = 'employees' ORDER BY a.done_at DESC LIMIT 1)`

	// storedCountsSQL reads a tally.Snapshot. The roster's version includes the history, because the newest changed_at
	// falls back to an earlier value when retention deletes the employee who was changed last. The days are asked for as a
	// range, in an order that only days_board has, because PostgreSQL without statistics might read all days of the date.
	storedCountsSQL = `SELECT coalesce(t.tally, ''), coalesce(t.baseline, ''), t.next_seq,
		(SELECT max(h.epoch) FROM homes AS h WHERE HERE(h)), ` + newestEmployeeSQL + `, ` + newestHistorySQL + `,
		(SELECT count(*) FROM (SELECT d.status FROM days AS d WHERE HERE(d) AND d.work_date = $4
			AND d.status BETWEEN 'not_employed' AND 'not_employed' ORDER BY d.status, d.employee_id) AS d)
		FROM timesheets AS t WHERE HERE(t)`

	// unsteadySQL finds the two states in which the counts could change unnoticed after a baseline has been taken. An
	// unfinished erasure renames days without taking a sequence number. And while the roster's latest change is less than
	// a second old, the next one could get an earlier time from a server whose clock is behind.
	unsteadySQL = `SELECT EXISTS (SELECT 1 FROM erasures AS x WHERE HERE(x) AND x.pseudonym <> '')
		OR coalesce(` + newestEmployeeSQL + ` > now() - interval '1 second', false)`

	// saveBaselineSQL also makes the company's folds keep a tally from now on. It needs no condition, because a baseline
	// names the run and the roster for which it holds.
	saveBaselineSQL = `UPDATE timesheets AS t SET baseline = $4, tally = coalesce(t.tally, '{}') WHERE HERE(t)`
)

// Counts returns how many employees have each status on the date, in a scope.
func (db *DB) Counts(ctx context.Context, home string, q board.Query, look board.Look) (c board.Counts, age time.Duration, err error) {
	storable := q.Among.Everybody() && tally.Covers(q.Date, time.Now())
	if _, large := db.largeBoards.Load(q.Company); large && storable {
		return db.storedCounts(ctx, home, q, look)
	}
	age, err = db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) (err error) {
		c, err = db.countRows(ctx, v, q)
		return err
	})
	if err == nil && storable && isLarge(c) {
		db.largeBoards.Store(q.Company, struct{}{})
	}
	return c, age, err
}

func isLarge(c board.Counts) bool {
	people := c.NotFolded
	for _, n := range c.ByStatus {
		people += n
	}
	return people >= largeBoard
}

// storedCounts returns the stored counts of a company if they are current, and otherwise counts again.
func (db *DB) storedCounts(ctx context.Context, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	var stored tally.Snapshot
	age, err := db.readCompany(ctx, home, q.Company, look, func(_ context.Context, v *companyView) error {
		v.queueStoredCounts(q.Date, &stored)
		return nil
	})
	if err != nil {
		return board.Counts{}, 0, err
	}
	if c, current := stored.Counts(); current {
		return c, age, nil
	}
	return db.recount(ctx, home, q, look)
}

// recount counts a company's rows without a lock, and then tries to store the result as the baseline for later reads.
func (db *DB) recount(ctx context.Context, home string, q board.Query, look board.Look) (c board.Counts, age time.Duration, err error) {
	var stored tally.Snapshot
	var unsteady, moving bool
	age, err = db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) (err error) {
		moving = v.from != v.home
		v.queueStoredCounts(q.Date, &stored)
		v.queue(unsteadySQL).QueryRow(func(row pgx.Row) error { return row.Scan(&unsteady) })
		c, err = db.countRows(ctx, v, q)
		return err
	})
	if err != nil || unsteady || moving || !db.storesBaselinesOf(home) {
		return c, age, err
	}
	if err := db.saveBaseline(ctx, region.Name(home), q.Company, stored.Rebase(c, time.Now())); err != nil {
		// The counts are right all the same, and the next read tries again.
		db.log.DebugContext(ctx, "the counts of a board were not stored", "company", q.Company, "error", err)
	}
	return c, age, nil
}

// storesBaselinesOf reports whether this node may store the baselines of a home's companies. A node of any region serves
// boards, but on CockroachDB a distant one would hold the company's lock for round trips between regions, keep its folds
// waiting, and often exceed baselinePatience. Such a node still uses the baselines that the home's nodes have stored.
func (db *DB) storesBaselinesOf(home string) bool {
	distant := db.cfg.Home != "" && db.cfg.Home != home
	return db.Engine == PostgreSQL || !distant
}

// queueStoredCounts reads the stored counts of a date. A company that has no row in timesheets has none.
func (v *companyView) queueStoredCounts(date attendance.Date, s *tally.Snapshot) {
	*s = tally.Snapshot{Date: date}
	var epoch int64
	var changed, recorded *time.Time
	targets := []any{&s.Tally, &s.Baseline, &s.NextSeq, &epoch, &changed, &recorded, &s.NotEmployed}
	forEach(v.queue(storedCountsSQL, date.Time()), targets, func() error {
		s.Roster = fmt.Sprintf("%d;%d;%d", epoch, valueOf(changed).UnixMicro(), valueOf(recorded).UnixMicro())
		return nil
	})
}

// saveBaseline reads nothing, so on PostgreSQL it holds the company's lock for no round trip, however distant the node is.
func (db *DB) saveBaseline(ctx context.Context, home region.Name, company, baseline string) error {
	ctx, cancel := db.cfg.Tempo.WithTimeout(ctx, baselinePatience)
	defer cancel()
	return db.transaction(fairshare.For(ctx, company), controlLane.at(string(home)), func(_ context.Context, tx pgx.Tx) error {
		homeView(tx, home, company).queue(saveBaselineSQL, baseline)
		return nil
	})
}
