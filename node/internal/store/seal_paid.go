package store

import (
	"context"
	"encoding/json/v2"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/seal"
)

// EvidenceOfPay implements the store that package sealing checks.
func (db *DB) EvidenceOfPay(ctx context.Context, home, company string, ids []string, from, to attendance.Date) (*seal.Evidence, error) {
	return db.evidenceAnd(ctx, home, company, ids, from, to, func(v *companyView, e *seal.Evidence) {
		e.Paid = make(map[string]seal.Paid, len(ids))
		for _, id := range ids {
			e.Paid[id] = seal.Paid{Days: map[attendance.Date]seal.PaidDay{}, Adjustments: map[attendance.Date][]fold.Adjustment{}}
		}
		db.planForArguments(v)
		v.queuePeriods(&e.Periods)
		v.queuePaid(e, ids, from-seal.PaidBack, to+seal.PaidAhead)
		e.Run = *db.queueRecorded(v, RunQuery{Only: ids, From: from, To: to})
		e.Adjusted = make([]board.Person, len(ids))
		for i, id := range ids {
			e.Adjusted[i].Employee = id
		}
		v.queueAdjustments(board.Span{From: from, To: to}, e.Adjusted)
	})
}

func (v *companyView) queuePaid(e *seal.Evidence, ids []string, from, to attendance.Date) {
	var employee, document string
	var date, madeAt time.Time
	var again *time.Time
	var in attendance.Inputs
	var seq int64
	position := v.queuePosition()
	q := v.queue(`SELECT d.employee_id, d.work_date, d.document, d.fold_again_at, d.seq, d.fold_version, d.punches, d.digest, d.rules
		FROM days AS d WHERE HERE(d) AND d.employee_id = ANY ($4::text[]) AND d.work_date BETWEEN $5 AND $6`, ids, from.Time(), to.Time())
	forEach(q, []any{&employee, &date, &document, &again, &seq, &in.FoldVersion, &in.Punches, &in.Digest, &in.Rules}, func() error {
		in.FoldVersion = position.VersionOf(refold.Row{Date: dateOf(date), Closed: isClosed(e.Periods, dateOf(date)), Seq: seq, Fold: in.FoldVersion})
		row := seal.PaidDay{Folded: in, Due: again != nil && !again.After(e.At)}
		err := decodeDay(&row.Day, document)
		e.Paid[employee].Days[dateOf(date)] = row
		return err
	})

	var bookedOn *time.Time
	q = v.queue(`SELECT a.employee_id, a.work_date, a.document, a.made_at, a.booked_on FROM adjustments AS a
		WHERE HERE(a) AND a.employee_id = ANY ($4::text[]) AND a.work_date BETWEEN $5 AND $6 ORDER BY a.seq`, ids, from.Time(), to.Time())
	forEach(q, []any{&employee, &date, &document, &madeAt, &bookedOn}, func() error {
		a := fold.Adjustment{MadeAt: madeAt}
		if err := json.Unmarshal([]byte(document), &a); err != nil {
			return unknownDocument("adjustments", v.company, err)
		}
		paid := e.Paid[employee]
		paid.Adjustments[dateOf(date)] = append(paid.Adjustments[dateOf(date)], a)
		if bookedOn != nil && dateOf(*bookedOn) != a.BookedOn {
			paid.Misbooked = append(paid.Misbooked, dateOf(date))
		}
		e.Paid[employee] = paid
		return nil
	})

	v.queuePendingOf(ids, to, func(id string) {
		paid := e.Paid[id]
		paid.Pending = true
		e.Paid[id] = paid
	})
}
