package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

const (
	selectCorrections = `SELECT c.company_id, ` + correctionColumns + `
`
	ofSpan = ` AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = u.company_id AND c.employee_id = u.employee_id`
	withDecisions = `
LEFT JOIN decisions AS d
    ON d.crdb_region = $1::text::crdb_internal_region AND d.company_id = c.company_id AND d.correction_id = c.correction_id`

	// correctionsOfSQL reads all corrections of the employees.
	correctionsOfSQL = selectCorrections + spansSQL + `
JOIN corrections` + ofSpan + withDecisions

	// nearCorrectionsSQL reads the corrections with which a correction.Search begins. Its window is the dates $4 to $5, the
	// times $6 to $7, and the ids $8 to $9.
	nearCorrectionsSQL = selectCorrections + `FROM (SELECT c.* ` + spansSQL + `
JOIN corrections` + ofSpan + ` AND c.work_date BETWEEN $4 AND $5
UNION ALL SELECT c.* ` + spansSQL + `
JOIN corrections@corrections_times` + ofSpan + ` AND c.corrected_at BETWEEN $6 AND $7
` + ofOtherDates + `
UNION ALL SELECT c.* ` + spansSQL + `
JOIN corrections@corrections_targets` + ofSpan + ` AND c.target BETWEEN $8 AND $9
` + ofOtherDates + `
UNION ALL SELECT c.* ` + spansSQL + `
JOIN corrections@corrections_shifts` + ofSpan + ` AND c.op = 'shift'
` + ofOtherDates + `
) AS c` + withDecisions
	ofOtherDates = `WHERE c.work_date NOT BETWEEN $4 AND $5`

	// These two read correction.Links.
	correctionsByTargetSQL = selectCorrections + `FROM unnest($2::text[], $3::text[], $4::uuid[], $5::uuid[]) AS u (company_id, employee_id, low, high)
JOIN corrections@corrections_targets` + ofSpan + ` AND c.target >= u.low AND c.target <= u.high` + withDecisions
	correctionsByIDSQL = selectCorrections + `FROM unnest($2::text[], $3::uuid[]) AS u (company_id, correction_id)
JOIN corrections@corrections_ids AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = u.company_id AND c.correction_id = u.correction_id` + withDecisions
)

// queueCorrections reads the corrections with which the employees' searches begin.
func (l *sheetLoader) queueCorrections(b *pgx.Batch, company, employee []string) {
	if l.load.allCorrections {
		l.queueEntries(b, correctionsOfSQL, []any{company, employee}, l.appendCorrection)
		return
	}
	window := l.searchWindow()
	ids := window.IDs()
	first := window.First.Time()
	args := []any{company, employee, first, window.Last.Time(), first, (window.Last + 1).Time(), [16]byte(ids.First), [16]byte(ids.Last)}
	l.queueEntries(b, nearCorrectionsSQL, args, l.addToSearch)
}

// searchWindow returns the days whose corrections the spans need. Its margin allows for a decision about time, which can name
// a session two dates away from its own, and for a punch whose id lies a day away from its time.
func (l *sheetLoader) searchWindow() correction.Days {
	const margin = 3
	return correction.Days{First: l.first - l.load.back - margin, Last: l.last + l.load.forward + margin}
}

// queueEntries queues a statement that reads corrections, and passes each to take for every employee to whom it applies.
func (l *sheetLoader) queueEntries(b *pgx.Batch, sql string, args []any, take func(employeeKey, *correction.Entry)) {
	var company string
	var c scannedCorrection
	var entry correction.Entry
	l.queue(b, sql, args, append([]any{&company}, c.targets()...), func() error {
		entry = c.entry()
		if entry.Employee != "" {
			take(employeeKey{company, entry.Employee}, &entry)
			return nil
		}
		for _, k := range l.keys {
			if k.company == company {
				take(k, &entry)
			}
		}
		return nil
	})
}

func (l *sheetLoader) appendCorrection(k employeeKey, e *correction.Entry) {
	if l.load.evidence != nil {
		l.load.evidence.Decisions[e.ID] = e.Decided
	}
	l.each(k, func(r *fold.Row) { r.Corrections = append(r.Corrections, e.Correction) })
}

func (l *sheetLoader) addToSearch(k employeeKey, e *correction.Entry) {
	if l.rows[k] == nil {
		return // A retime has named a correction of someone else as its target.
	}
	if l.searches[k] == nil {
		l.searches[k] = correction.NewSearch(l.searchWindow())
	}
	l.searches[k].Add(&e.Correction)
}

// queueLinks gives the rows the corrections that have been found so far, and queues the reads of those to which they lead. It
// reports whether the rows have gained any.
func (l *sheetLoader) queueLinks(b *pgx.Batch) (gained bool) {
	var company, employee, companyOfID []string
	var low, high, ids [][16]byte
	for _, k := range l.keys {
		search := l.searches[k]
		if search == nil {
			continue
		}
		known := len(search.Found())
		links := search.Next()
		gained = gained || len(search.Found()) > known
		for _, targets := range links.Targets {
			company = append(company, k.company)
			employee = append(employee, k.employee)
			low = append(low, targets.First)
			high = append(high, targets.Last)
		}
		for _, id := range links.IDs {
			companyOfID = append(companyOfID, k.company)
			ids = append(ids, id)
		}
		l.each(k, func(r *fold.Row) { r.Corrections = search.Found() })
	}
	if len(low) > 0 {
		l.queueEntries(b, correctionsByTargetSQL, []any{company, employee, low, high}, l.addToSearch)
	}
	if len(ids) > 0 {
		l.queueEntries(b, correctionsByIDSQL, []any{companyOfID, ids}, l.addToSearch)
	}
	return gained
}

// followLinks completes the searches after the round trip that has read the punches. Their links are read together with the
// punches, because they seldom lead to a further correction. If they do, it may need other punches, so all are read again.
func (l *sheetLoader) followLinks(ctx context.Context, tx *dbconn.Tx) error {
	for {
		var b pgx.Batch
		if !l.queueLinks(&b) {
			return nil
		}
		for _, k := range l.keys {
			l.each(k, func(r *fold.Row) { r.Punches = nil })
		}
		l.queuePunches(&b)
		tx.QueueBatch(&b)
		if err := tx.Flush(ctx); err != nil {
			return err
		}
	}
}
