package store

import (
	"context"
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const rulesChangedSQL = `SELECT 'settings', '', t.effective_from, t.changed_at FROM settings AS t WHERE HERE(t)
	UNION ALL SELECT 'schedules', t.schedule, t.effective_from, t.changed_at FROM schedules AS t WHERE HERE(t)
	UNION ALL SELECT 'calendars', t.calendar, t.date, t.changed_at FROM calendars AS t WHERE HERE(t)`

func (v *companyView) queueNow(now *time.Time) {
	forEach(v.tx.Queue(`SELECT statement_timestamp()`), []any{now}, func() error {
		*now = now.UTC()
		return nil
	})
}

func (v *companyView) queueNames(ids []string) map[string]string {
	names := make(map[string]string)
	var id, name string
	forEach(v.queue(`SELECT e.employee_id, e.name FROM employees AS e WHERE HERE(e) AND e.name <> '' AND e.employee_id = ANY ($4::text[])`, ids),
		[]any{&id, &name}, func() error {
			names[id] = name
			return nil
		})
	return names
}

// readEvidence reads the inputs of a fold for some people of a company that is not moving. It leaves out people whose
// dates are erased or have expired. kind is the kind of log entry that the evidence is for. It is empty when a seal is
// compared with the rows, and then the punches are read in the wider window that allows for a week starting on any day.
func (db *DB) readEvidence(ctx context.Context, v *companyView, ids []string, from, to attendance.Date, kind seal.Kind) (e *seal.Evidence, err error) {
	e = &seal.Evidence{
		RuleSet: v.queueRules(), RulesChanged: make(map[string]time.Time),
		Decisions: make(map[attendance.ID]*correction.Decision), Badges: make(map[seal.Owned]string),
	}
	v.queueNow(&e.At)
	var table, name string
	var date, at time.Time
	forEach(v.queue(rulesChangedSQL), []any{&table, &name, &date, &at}, func() error {
		e.RulesChanged[seal.RuleName(table, name, dateOf(date))] = at
		return nil
	})
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	if e.Rules, err = attendance.NewRules(*e.RuleSet); err != nil {
		return nil, err
	}
	load := loadAll(nil)
	work := fold.Work{Company: v.company}
	load.documents = false
	load.evidence = e
	// A statement also lists corrections that cannot affect its days, and a check must find every one of them again.
	load.allCorrections = true
	if kind != "" {
		load.rules = e.Rules
		load.neighbours = kind == seal.KindStatement
	}
	for _, id := range ids {
		work.Spans = append(work.Spans, fold.Span{Employee: id, From: from, To: to})
	}
	sheets, err := db.loadSheets(ctx, v.tx, region.Name(v.home), []fold.Work{work}, nil, load)
	if err != nil {
		return nil, err
	}
	named := slices.Clone(ids)
	for i := range sheets[0].Rows {
		if r := &sheets[0].Rows[i]; r.To == to && to >= e.KeptFrom {
			e.People = append(e.People, r.Timeline)
			for j := range r.Corrections {
				c := e.Correction(r.Employee, &r.Corrections[j])
				named = append(named, c.Author, c.DecidedBy)
			}
		}
	}
	e.Names = v.queueNames(slices.Compact(slices.Sorted(slices.Values(named))))
	return e, v.tx.Flush(ctx)
}

// Evidence implements the store that package sealing checks.
func (db *DB) Evidence(ctx context.Context, home, company string, ids []string, from, to attendance.Date) (*seal.Evidence, error) {
	return db.evidenceAnd(ctx, home, company, ids, from, to, func(*companyView, *seal.Evidence) {})
}

// evidenceAnd is like Evidence, and then lets more queue further reads in the same snapshot.
func (db *DB) evidenceAnd(
	ctx context.Context, home, company string, ids []string, from, to attendance.Date, more func(*companyView, *seal.Evidence),
) (e *seal.Evidence, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		if err := v.states().Check(state.Fold); err != nil {
			return err
		}
		if e, err = db.readEvidence(ctx, v, ids, from, to, ""); err == nil {
			more(v, e)
		}
		return err
	})
	return e, err
}

// SealedPeople implements the store that package sealing checks.
func (db *DB) SealedPeople(ctx context.Context, home, company, after string, limit int) (ids []string, err error) {
	of := func(table string) string {
		return `(SELECT DISTINCT t.employee_id FROM ` + table + ` AS t WHERE HERE(t) AND t.employee_id > $4 ORDER BY t.employee_id LIMIT $5)`
	}
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		ids, err = v.last().collect(ctx, pgx.RowTo[string],
			`SELECT employee_id FROM (`+of("days")+` UNION `+of("employees")+` UNION `+of("seals")+` UNION `+of("employee_documents")+`) AS e ORDER BY employee_id LIMIT $5`, after, limit)
		return err
	})
	return ids, err
}

// Fates implements the store that package sealing checks. It recognises the tombstone of a badge by its kept_from of
// 1970-01-01.
func (db *DB) Fates(ctx context.Context, home, company string, punches []*seal.Moved, sealedAt time.Time) ([]seal.Fate, error) {
	fates := make([]seal.Fate, len(punches))
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		changed := v.queueBadgeHistory(sealedAt)
		var rostered bool
		for i, p := range punches {
			forEach(v.queue(`SELECT
				EXISTS (SELECT 1 FROM punches AS p WHERE HERE(p) AND p.employee_id = $4 AND p.day = $5 AND p.punch_id = $6 AND p.kind = $7 AND p.punched_at = $8
					AND p.received_at = $10 AND p.review = $11 AND coalesce(p.source, '') = $12 AND coalesce(p.job, '') = $13
					AND coalesce(p.sender_role, '') = $14 AND coalesce(p.sender_subject, '') = $15),
				EXISTS (SELECT 1 FROM erasures AS e WHERE HERE(e) AND e.employee_id = $4 AND e.since <= $8 AND e.until > $8 AND e.kept_from = '1970-01-01'::date),
				EXISTS (SELECT 1 FROM badges AS b WHERE HERE(b) AND b.badge = $4 AND b.changed_at > $9),
				EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.employee_id = $4)`,
				p.StoredAs, punch.ID(p.ID).Day(), [16]byte(p.ID), string(p.Kind), p.At, sealedAt,
				p.ReceivedAt, p.Review, p.Source, p.Job, p.SenderRole, p.SenderSubject),
				[]any{&fates[i].Stored, &fates[i].Erased, &fates[i].Rebadged, &rostered}, func() error {
					fates[i].Rebadged = fates[i].Rebadged || changed[p.StoredAs] || (changed[""] && !rostered)
					return nil
				})
		}
		return nil
	})
	return fates, err
}

// queueBadgeHistory reads which badges have changed since a time, because a holding that was removed leaves no other
// trace. The key "" stands for a change whose badge is no longer known, since its holder has been erased.
func (v *companyView) queueBadgeHistory(since time.Time) map[string]bool {
	changed := make(map[string]bool)
	var document string
	forEach(v.queue(`SELECT t.document FROM audit AS t WHERE HERE(t) AND t.done_at > $4 AND t.kind = $5`, since, string(roster.Badges)),
		[]any{&document}, func() error {
			var r history.Record
			if err := json.Unmarshal([]byte(document), &r); err != nil {
				return unknownDocument("audit", v.company, err)
			}
			if r.Kind == "" {
				changed[""] = true
			}
			for i := range r.Changes {
				changed[r.Changes[i].Key] = true
			}
			return nil
		})
	return changed
}
