package store

import (
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// Held rows are among the documents of the people whom they concern, named like "held:2027-01:punches", so that moves, exports,
// erasure and retention cover them. No index leads to these documents, so a search passes over all documents of the company. To
// spare most checklists that search, each month with held rows also has an empty company document, named like "held:2027-01".
// Erasure and retention can leave such a marker behind, which costs only the search.
const (
	heldPrefix = "held:"
	isHeld     = `t.name LIKE '` + heldPrefix + `%'`
	// heldBatch is how many documents one statement writes, which keeps it below about 2 MB.
	heldBatch = 500
)

func heldName(key held.Key) string { return heldPrefix + key.Month + ":" + key.Kind }

// heldQuery selects the documents that can have rows of some dates, in the order of their employees and names.
type heldQuery struct {
	from, to attendance.Date
	after    held.Key
	limit    int
}

func heldBetween(from, to attendance.Date) heldQuery {
	return heldQuery{from: from, to: to, limit: math.MaxInt32}
}

// queueHeld passes each document to take, with the name of its person.
func (db *DB) queueHeld(v *companyView, q heldQuery, take func(key held.Key, document held.Document, person string)) {
	sql := `SELECT t.employee_id, t.name, ` + ruleText("t") + `, coalesce(e.name, '') FROM employee_documents AS t` +
		db.joinEmployeeUnhinted("t.employee_id") + `
		WHERE HERE(t) AND t.name >= $4 AND t.name < $5 AND (t.employee_id, t.name) > ($6::text, $7::text)
		AND EXISTS (SELECT 1 FROM company_documents AS d WHERE HERE(d) AND d.name >= $4 AND d.name < $5)
		ORDER BY t.employee_id, t.name LIMIT $8`
	last := q.to.Time()
	first := heldPrefix + q.from.Time().Format(held.MonthLayout)
	end := heldPrefix + last.AddDate(0, 1, 1-last.Day()).Format(held.MonthLayout)
	after := ""
	if q.after.Month != "" {
		after = heldName(q.after)
	}

	var key held.Key
	var name, text, person string
	forEach(v.queue(sql, first, end, q.after.Employee, after, q.limit), []any{&key.Employee, &name, &text, &person}, func() error {
		var document held.Document
		if err := decodeRule(text, "employee_documents", v.company, &document); err != nil {
			return err
		}
		key.Month, key.Kind, _ = strings.Cut(strings.TrimPrefix(name, heldPrefix), ":")
		take(key, document, person)
		return nil
	})
}

// queueHeldSummary adds up the rows of some dates, with only one document in memory at a time.
func (db *DB) queueHeldSummary(v *companyView, from, to attendance.Date, summary *held.Summary) {
	if !db.Deployed().Allows(upgrade.HeldRows) {
		return
	}
	db.queueHeld(v, heldBetween(from, to), func(key held.Key, document held.Document, person string) {
		for _, r := range document.Between(from, to) {
			summary.Add(key.Row(r), person)
		}
	})
}

// HeldRows returns the rows that a company's imports have held back, of which there are at most held.MaxRows.
func (db *DB) HeldRows(ctx context.Context, company string) ([]held.Row, error) {
	rows, _, err := db.HeldPage(ctx, company, held.Key{}, math.MaxInt32)
	return rows, err
}

// HeldPage returns the rows of some documents that follow a key. next continues the list, and is zero at its end.
func (db *DB) HeldPage(ctx context.Context, company string, after held.Key, documents int) (rows []held.Row, next held.Key, err error) {
	if !db.Deployed().Allows(upgrade.HeldRows) {
		return nil, next, nil
	}
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		rows = nil
		next = held.Key{}
		read := 0
		db.queueHeld(v, heldQuery{attendance.MinDate, attendance.MaxDate, after, documents}, func(key held.Key, document held.Document, _ string) {
			for _, r := range document.Rows {
				rows = append(rows, key.Row(r))
			}
			read++
			if read == documents {
				next = key
			}
		})
		return nil
	})
	return rows, next, err
}

// SaveHeldRows stores the rows in put and deletes those in gone, all of one kind, in one change. It refuses with TooLarge, and changes
// nothing, if the company would have more than held.MaxRows. Until the deployment's version has risen it does nothing.
func (db *DB) SaveHeldRows(ctx context.Context, by access.Actor, company string, put, gone []held.Row) error {
	if len(put)+len(gone) == 0 || !db.Deployed().Allows(upgrade.HeldRows) {
		return nil
	}
	_, err := db.Apply(ctx, &change.Request{Company: company, By: by}, change.HeldRows{Put: put, Gone: gone})
	return err
}

func (l *factLoader) queueHeld(n *change.Needs) {
	if n.Held {
		l.db.queueHeld(l.v, heldBetween(attendance.MinDate, attendance.MaxDate), func(key held.Key, d held.Document, _ string) { l.Held[key] = d })
	}
}

// queueHeldUnder adds to a plan the removal of the rows that are held under a badge, on the dates on which it was one person's.
func (db *DB) queueHeldUnder(v *companyView, badge *punchedAs, plan *change.Plan) {
	// A badge changes hands at a local midnight, so half a day further in lies on one of this holder's dates, whatever the zone.
	const halfDay = 12 * time.Hour
	from := attendance.DateOf(badge.Since.UTC().Add(halfDay))
	to := attendance.DateOf(badge.Until.UTC().Add(-halfDay))
	db.queueHeld(v, heldBetween(attendance.MinDate, attendance.MaxDate), func(key held.Key, document held.Document, _ string) {
		left := held.Documents{key: document}
		if key.Employee != badge.id || left.Remove(key, from, to) == 0 {
			return
		}
		delta := change.Delta[held.Key, held.Document]{Key: key}
		if rest, stays := left[key]; stays {
			delta.New = &rest
		}
		plan.Held = append(plan.Held, delta)
	})
}

func (v *companyView) writeHeld(plan *change.Plan) error {
	for batch := range slices.Chunk(plan.Held, heldBatch) {
		if err := v.saveDocuments(batch, func(key held.Key) (employee, name string) { return key.Employee, heldName(key) }); err != nil {
			return err
		}
	}
	for month, hasRows := range plan.HeldMonths {
		if !hasRows {
			v.queue(deleteCompanyDocumentSQL, heldPrefix+month)
		} else if err := v.queuePutDocument(heldPrefix+month, "{}"); err != nil {
			return err
		}
	}
	return nil
}
