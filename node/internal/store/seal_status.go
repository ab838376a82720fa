package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/punch"
)

// A confirmation is a document of its employee, named after its period.
const (
	confirmedPrefix = "confirmed:"
	isConfirmation  = `t.name LIKE '` + confirmedPrefix + `%'`
	// latestStatements selects each person's latest entry in the period $4.
	latestStatements = `(SELECT t.employee_id, max(t.leaf) AS leaf FROM seals AS t WHERE HERE(t) AND t.period = $4 AND t.employee_id > '' GROUP BY 1)`
)

type confirmation struct {
	Date  attendance.Date `json:"date"` // the period's last date, by which retention expires the document
	Entry int64           `json:"entry"`
	At    time.Time       `json:"at"`
}

func findPeriod(list []seal.Period, name string) (seal.Period, error) {
	if i := slices.IndexFunc(list, func(p seal.Period) bool { return p.Name == name }); i >= 0 {
		return list[i], nil
	}
	return seal.Period{}, punch.Errorf(punch.NotFound, "the company has no period %.64q", name)
}

// SealStatus returns NotFound for a period that was never declared or closed.
func (db *DB) SealStatus(ctx context.Context, home, company, period string) (s sealing.Status, err error) {
	var periods []seal.Period
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		s = sealing.Status{}
		v.queueSealPeriods(&periods)
		forEach(v.queue(`SELECT coalesce(s.seal_due_at > statement_timestamp(), false),
			(SELECT count(*) FROM seals AS t WHERE HERE(t) AND t.period = $4 AND t.kind = 'amendment') FROM timesheets AS s WHERE HERE(s)`, period),
			[]any{&s.Failing, &s.Amendments}, func() error { return nil })
		into(&s.Unconfirmed, func(row pgx.CollectableRow) (p sealing.NamedEmployee, err error) {
			err = row.Scan(&p.Employee, &p.Name, &s.Waiting)
			return p, err
		}, v.queue(`SELECT i.employee_id, coalesce(e.name, ''), i.total FROM (SELECT s.employee_id, count(*) OVER () AS total FROM `+latestStatements+` AS s
			WHERE s.leaf::text <> coalesce((SELECT d.document::jsonb->>'entry' FROM employee_documents AS d
				WHERE HERE(d) AND d.employee_id = s.employee_id AND d.name = $5), '') ORDER BY 1 LIMIT $6) AS i`+
			db.joinEmployeeUnhinted(`i.employee_id`)+` ORDER BY 1`, period, confirmedPrefix+period, sealing.MaxUnconfirmed))
		return nil
	})
	if err == nil {
		s.Period, err = findPeriod(periods, period)
	}
	return s, err
}

// queueOwn queues the reads of a person's periods, and returns a function that builds the list. Call it only after the
// queue has been flushed.
func (v *companyView) queueOwn(employee string) func() []sealing.Own {
	var periods []seal.Period
	v.queueSealPeriods(&periods)
	removals := v.queueRemovals(employee)
	entries := make(map[string]int64)
	confirmed := make(map[string]confirmation)
	var name, document string
	var leaf int64
	forEach(v.queue(`SELECT t.period, max(t.leaf) FROM seals AS t WHERE HERE(t) AND t.employee_id = $4 GROUP BY 1`, employee),
		[]any{&name, &leaf}, func() error {
			entries[name] = leaf
			return nil
		})
	forEach(v.queue(`SELECT t.name, t.document FROM employee_documents AS t WHERE HERE(t) AND t.employee_id = $4 AND `+isConfirmation, employee),
		[]any{&name, &document}, func() error {
			var c confirmation
			err := decodeRule(document, "employee_documents", v.company, &c)
			confirmed[name] = c
			return err
		})
	return func() (list []sealing.Own) {
		for _, p := range slices.Backward(periods) {
			own := sealing.Own{Period: p}
			if entry, found := entries[p.Name]; found {
				own.Entry = &entry
				if c := confirmed[confirmedPrefix+p.Name]; c.Entry == entry {
					own.ConfirmedAt = c.At
				}
			} else {
				own.Removed = removals.Of(&p)
			}
			if p.Closed || own.Entry != nil || own.Removed != "" {
				list = append(list, own)
			}
		}
		return list
	}
}

// OwnPeriods returns the periods that are closed or have a statement of the employee, the latest first.
func (db *DB) OwnPeriods(ctx context.Context, home, company, employee string) ([]sealing.Own, error) {
	var own func() []sealing.Own
	if _, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		own = v.queueOwn(employee)
		return nil
	}); err != nil {
		return nil, err
	}
	return own(), nil
}

// Confirm records that an employee agrees with an entry. It returns Conflict unless the entry is the employee's latest
// statement of the period.
func (db *DB) Confirm(ctx context.Context, by access.Actor, company, employee, period string, entry int64) (at time.Time, err error) {
	err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		own := v.queueOwn(employee)
		v.queueNow(&at)
		if err := v.tx.Flush(ctx); err != nil {
			return err
		}
		list := own()
		i := slices.IndexFunc(list, func(o sealing.Own) bool { return o.Name == period && o.Entry != nil })
		switch {
		case i < 0:
			return punch.Errorf(punch.NotFound, "you have no statement in the period %.64q", period)
		case *list[i].Entry != entry || list[i].State(nil) != seal.Sealed:
			return punch.Errorf(punch.Conflict, "the statement has been amended or its period reopened; read it again before you confirm it")
		case slices.Contains(list[i].Progress.Amending().Waiting, employee):
			return punch.Errorf(punch.Conflict, "your hours have changed again; confirm them once the amendment is sealed, which can take some hours")
		case !list[i].ConfirmedAt.IsZero():
			at = list[i].ConfirmedAt
			return nil
		}
		return v.putEmployeeDocument(ctx, by, employee, confirmedPrefix+period, confirmation{list[i].To, entry, at})
	})
	return at, err
}
