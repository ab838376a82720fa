package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// sealBatch is how many people one transaction seals. The company's folds and changes wait for that transaction.
const sealBatch = 128

// sealsDueSQL marks a company as due for sealing, which the nodes that have a signing key pick up. It runs in the
// transaction that causes the work. The mark says only that there may be work. What must be sealed is derived from the
// rows, so the next step also finds a change that has left no mark.
const sealsDueSQL = `UPDATE timesheets AS t SET seal_due_at = statement_timestamp() WHERE HERE(t) AND t.seal_due_at IS NULL
	AND EXISTS (SELECT 1 FROM periods AS p WHERE HERE(p) AND p.seal IS NOT NULL)`

// queueSealing asks for the seal of a period that has been closed or reopened.
func (v *companyView) queueSealing(period string) {
	v.queue(`UPDATE periods AS p SET seal = '{}' WHERE HERE(p) AND p.period = $4 AND p.state = 'closed' AND p.seal IS NULL`, period)
	v.queue(sealsDueSQL)
}

// SealsDue implements the queue of package sealing.
func (db *DB) SealsDue(ctx context.Context, home string, since time.Time, limit int) (list []sealing.Due, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		list = nil
		var company string
		var due, now time.Time
		return eachRow(ctx, q, `SELECT company_id, seal_due_at, statement_timestamp() FROM timesheets
			WHERE crdb_region = $1::text::crdb_internal_region AND seal_due_at > $3 AND seal_due_at <= statement_timestamp()
			ORDER BY seal_due_at LIMIT $2`, []any{home, limit, since}, []any{&company, &due, &now}, func() error {
			list = append(list, sealing.Due{Company: company, Waited: now.Sub(due)})
			return nil
		})
	})
	return list, err
}

func (v *companyView) queueSealsDue(at time.Time) {
	v.queue(`UPDATE timesheets AS t SET seal_due_at = $4 WHERE HERE(t)`, optionalTime(at))
}

// PostponeSeals implements the queue of package sealing.
func (db *DB) PostponeSeals(ctx context.Context, home, company string, by time.Duration) error {
	return db.withCompanyLock(ctx, backgroundLane.at(home), company, func(_ context.Context, v *companyView, _ sheetLock) error {
		v.queueSealsDue(time.Now().Add(by))
		return nil
	})
}

// Countersign stores the signatures of k's private keys with a company's newest checkpoint, if it has one. It needs the
// rights of the migrator.
func (db *DB) Countersign(ctx context.Context, company string, k *seal.Keys) error {
	// A refusal is kept apart from the database's errors, because the transaction would retry it.
	var refusal error
	err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		var head seal.Head
		v.queueHead(&head)
		if err := v.tx.Flush(ctx); err != nil || head.Size == 0 {
			return err
		}
		var signed string
		if signed, refusal = k.Endorse(company, head); refusal != nil {
			return nil //nolint:nilerr // nothing has been written
		}
		_, err := v.exec(ctx, `UPDATE seals AS t SET checkpoint = $5 WHERE HERE(t) AND t.leaf = $4`, head.Size-1, signed)
		return err
	})
	if err != nil {
		return err
	}
	return refusal
}

// sealStep is one transaction of sealing. A period is sealed in steps of up to sealBatch people, because each step holds
// the company's lock, which folds and the closing of periods need too. A step appends its rows to the company's log and
// stores the period's seal.Progress in the same transaction, so that any node can continue after a crash.
type sealStep struct {
	db   *DB
	v    *companyView
	lock sheetLock
	now  time.Time
	rows []seal.Row
	// dueAt is set if statements wait, so that each poll returns to the company. It is never in the future, because that
	// would hold up the company's other seals.
	dueAt time.Time
}

// SealNext implements the queue of package sealing.
func (db *DB) SealNext(ctx context.Context, home, company string, k *seal.Keys) (appended int, more bool, err error) {
	// A refusal is kept apart from the database's errors, because the transaction would retry it.
	var refusal error
	err = db.withCompanyLock(ctx, backgroundLane.at(home), company, func(ctx context.Context, v *companyView, lock sheetLock) error {
		s := sealStep{db: db, v: v, lock: lock}
		appended = 0
		more = false
		refusal = nil

		var periods []seal.Period
		var head seal.Head
		v.queueSealPeriods(&periods)
		v.queueHead(&head)
		v.queueNow(&s.now)
		if err := v.tx.Flush(ctx); err != nil {
			return err
		}
		edge := v.queueHashes(seal.Edge(head.Size))
		p, err := s.advance(ctx, periods)
		if err == nil {
			err = v.tx.Flush(ctx)
		}
		switch {
		case err != nil:
			return err
		case p == nil:
			v.queueSealsDue(s.dueAt)
			return nil
		}
		if refusal = seal.Append(k, company, head, edge, s.rows); refusal != nil {
			return nil //nolint:nilerr // nothing has been written
		}
		appended = len(s.rows)
		more = true
		return s.save(p)
	})
	if err == nil {
		err = refusal
	}
	return appended, more, err
}

// advance builds the next rows of the log, and returns the period whose progress they advance. It returns nil if nothing
// can be sealed now.
func (s *sealStep) advance(ctx context.Context, periods []seal.Period) (*seal.Period, error) {
	switch p, kind := seal.Next(periods); kind {
	case seal.KindReopening:
		err := s.add(p.Entry(s.v.company, kind, s.now))
		p.Progress = &seal.Progress{}
		return p, err
	case seal.KindStatement:
		return s.close(ctx, p)
	default:
		return s.amend(ctx, periods)
	}
}

// unfolded returns those of some people who have a change that can reach the period and has not been folded yet. A statement
// must not include such a change. If it were undone before its fold, there would be no adjustment, and so no amendment to
// replace the statement. No change can be made during the step, because changes need the company's lock too.
func (s *sealStep) unfolded(ctx context.Context, p *seal.Period, ids []string) (found []string, err error) {
	s.v.queuePendingOf(ids, p.To, func(id string) { found = append(found, id) })
	err = s.v.tx.Flush(ctx)
	return found, err
}

func (s *sealStep) add(e *seal.LogEntry) error {
	row, err := e.Row()
	s.rows = append(s.rows, row)
	return err
}

// close seals the next page of people in a closed period, and adds the closing entry after the last page. Listing the
// people who have days or are in the roster finds everyone, because closing the period has just folded everyone with a
// punch, apart from someone outside the roster who is only paid an adjustment. It returns the period, or nil if the page must wait for a fold.
func (s *sealStep) close(ctx context.Context, p *seal.Period) (*seal.Period, error) {
	at := p.Progress
	ids, err := queryStrings(ctx, s.v.tx, s.db.foldedSQL(), s.v.home, s.v.company, at.After, sealBatch)
	if err != nil {
		return nil, err
	}
	paid, err := s.v.collect(ctx, pgx.RowTo[string], `SELECT t.employee_id FROM employee_documents AS t
		WHERE HERE(t) AND `+isPayList+` AND t.name = $4 AND t.employee_id > $5 ORDER BY t.employee_id LIMIT $6`, payPrefix+p.From.String(), at.After, sealBatch)
	if err != nil {
		return nil, err
	}
	ids = slices.Compact(slices.Sorted(slices.Values(append(ids, paid...))))
	ids = ids[:min(len(ids), sealBatch)]
	unfolded, err := s.unfolded(ctx, p, ids)
	if err != nil {
		return nil, err
	}
	if len(unfolded) > 0 {
		s.dueAt = s.now
		return nil, nil //nolint:nilnil // the period has no work for now
	}

	if at.ClosedAt.IsZero() {
		at.ClosedAt = p.ChangedAt
		at.CoversPay = s.v.deployed.Allows(upgrade.PayLists)
		at.Through = s.lock.nextSeq
	}
	if err := s.statements(ctx, p, seal.KindStatement, ids); err != nil {
		return nil, err
	}
	at.After = cursorAfter(ids)
	at.People += len(s.rows)
	if at.After != "" {
		return p, nil
	}
	at.SealedAt = s.now
	return p, s.add(p.Entry(s.v.company, seal.KindClosing, s.now))
}

// amend seals the next people whose days in a sealed period have new adjustments.
func (s *sealStep) amend(ctx context.Context, periods []seal.Period) (*seal.Period, error) {
	type adjusted struct {
		Date time.Time
		Seq  int64
	}
	dates, err := s.v.collect(ctx, pgx.RowToStructByPos[adjusted], `SELECT a.work_date, max(a.seq) FROM adjustments AS a WHERE HERE(a) GROUP BY 1`)
	if err != nil {
		return nil, err
	}
	for i := range periods {
		p := &periods[i]
		if p.State(nil) != seal.Sealed {
			continue
		}
		through := p.Progress.Amending().Through
		due := slices.ContainsFunc(dates, func(a adjusted) bool { return p.From <= dateOf(a.Date) && dateOf(a.Date) <= p.To && a.Seq >= through })
		if !due && p.Progress.Backlog == nil {
			continue
		}
		ready, err := s.nextAmended(ctx, p, due)
		if err != nil {
			return nil, err
		}
		if due || len(ready) > 0 {
			return p, s.statements(ctx, p, seal.KindAmendment, ready)
		}
		s.dueAt = s.now
	}
	return nil, nil //nolint:nilnil // no period has work
}

// nextAmended moves a period's progress past the next page of adjusted people, if there are any, and returns whose
// statements must be amended now.
func (s *sealStep) nextAmended(ctx context.Context, p *seal.Period, adjusted bool) (ids []string, err error) {
	at := p.Progress.Amending()
	if adjusted {
		if at.Pass == 0 {
			at.Pass = s.lock.nextSeq
		}
		ids, err = s.v.collect(ctx, pgx.RowTo[string], `SELECT DISTINCT a.employee_id FROM adjustments AS a WHERE HERE(a) AND a.employee_id > $4
			AND a.work_date BETWEEN $5 AND $6 AND a.seq >= $7 AND a.seq < $8 ORDER BY 1 LIMIT $9`,
			at.After, p.From.Time(), p.To.Time(), at.Through, at.Pass, sealBatch)
		if err != nil {
			return nil, err
		}
		if at.After = cursorAfter(ids); at.After == "" {
			at.Cursor = seal.Cursor{Through: at.Pass}
		}
	}
	candidates := slices.Concat(ids, at.Waiting)
	held, err := s.unfolded(ctx, p, candidates)
	if err != nil {
		return nil, err
	}
	recent, err := s.v.collect(ctx, pgx.RowToStructByPos[seal.Recent], `SELECT t.employee_id, count(*),
		sum(coalesce(octet_length(t.body), 0) + octet_length(t.disclosures)), max(t.sealed_at) FROM seals AS t
		WHERE HERE(t) AND t.employee_id = ANY ($4::text[]) AND t.period = $5 AND t.kind = 'amendment' AND t.sealed_at BETWEEN $6 AND $7 GROUP BY 1`,
		candidates, p.Name, s.now.Add(-seal.RecentFor), s.now)
	ids = at.Take(ids, held, recent, s.now, sealBatch)
	p.Progress.SetAmending(at)
	return ids, err
}

// cursorAfter returns the cursor that follows a page of people, which is empty after the last page.
func cursorAfter(ids []string) string {
	if len(ids) < sealBatch {
		return ""
	}
	return ids[len(ids)-1]
}

// statements adds the statements of some people.
func (s *sealStep) statements(ctx context.Context, p *seal.Period, kind seal.Kind, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	run := new(payable.Run)
	if kind == seal.KindStatement && p.Progress.CoversPay {
		run = s.db.queueRecorded(s.v, RunQuery{Only: ids, From: p.From, To: p.To})
	}
	evidence, err := s.db.readEvidence(ctx, s.v, ids, p.From, p.To, kind)
	if err == nil {
		evidence.Run = *run
	}
	for i := 0; err == nil && i < len(evidence.People); i++ {
		e := p.Entry(s.v.company, kind, s.now)
		var active bool
		if active, err = evidence.Statement(e, &evidence.People[i]); err == nil && (active || kind == seal.KindAmendment) {
			err = s.add(e)
		}
	}
	return err
}

func (s *sealStep) save(p *seal.Period) error {
	progress, err := json.Marshal(p.Progress)
	if err != nil {
		return fmt.Errorf("encode the progress of period %s: %w", p.Name, err)
	}
	s.v.queue(`UPDATE periods AS p SET seal = $5 WHERE HERE(p) AND p.period = $4`, p.Name, string(progress))
	s.v.queueSealsDue(s.now)
	if len(s.rows) == 0 {
		return nil
	}
	var leaves []int64
	var hashes, bodies [][]byte
	var checkpoints, kinds, employees, disclosures []string
	for i := range s.rows {
		r := &s.rows[i]
		var joined []byte
		for _, h := range r.Hashes {
			joined = append(joined, h[:]...)
		}
		leaves = append(leaves, r.Index)
		hashes = append(hashes, joined)
		bodies = append(bodies, r.Body)
		checkpoints = append(checkpoints, r.Checkpoint)
		kinds = append(kinds, string(r.Kind))
		employees = append(employees, r.Employee)
		disclosures = append(disclosures, r.Disclosures)
	}
	s.v.tx.Queue(`INSERT INTO seals (crdb_region, company_id, period, sealed_at, leaf, hashes, checkpoint, kind, employee_id, body, disclosures)
		SELECT $1::text::crdb_internal_region, $2::text, $3::text, $4::timestamptz,
			u.leaf, u.hashes, u.checkpoint, u.kind, u.employee_id, u.body, u.disclosures
		FROM unnest($5::int8[], $6::bytea[], $7::text[], $8::text[], $9::text[], $10::bytea[], $11::text[])
			AS u (leaf, hashes, checkpoint, kind, employee_id, body, disclosures)`,
		s.v.home, s.v.company, p.Name, s.now, leaves, hashes, checkpoints, kinds, employees, bodies, disclosures)
	return nil
}
