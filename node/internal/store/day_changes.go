package store

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/region"
)

const saveChangesSQL = `INSERT INTO changes (crdb_region, company_id, seq, kind, employee_id, work_date, document, changed_at)
	SELECT $1::text::crdb_internal_region, u.company_id, u.seq, u.kind, u.employee_id, u.work_date, u.document, statement_timestamp()
	FROM unnest($2::text[], $3::int8[], $4::text[], $5::text[], $6::date[], $7::text[])
		AS u (company_id, seq, kind, employee_id, work_date, document)`

// advanceSQL sets the number of each company's next change, and its tally unless that is empty. The redundant condition on
// $2 keeps the plan to these companies, because a plan that read the whole region would wait for the locks of all other folds.
// It also tells the senders of webhooks about the news, if the company has a news_at; see feed_poll.go.
const advanceSQL = `UPDATE timesheets SET next_seq = u.next_seq, tally = coalesce(nullif(u.tally, ''), timesheets.tally),
		news_at = CASE WHEN timesheets.news_at IS NOT NULL THEN ` + thisMinute + ` END
	FROM unnest($2::text[], $3::int8[], $4::text[]) AS u (company_id, next_seq, tally)
	WHERE timesheets.crdb_region = $1::text::crdb_internal_region AND timesheets.company_id = u.company_id
		AND timesheets.company_id = ANY ($2)`

// queue queues the statements that store the changes and advance the companies' sequence numbers. The caller must hold
// the locks of the companies' rows in timesheets.
func (c *changed) queue(tx *dbconn.Tx, home region.Name) {
	if len(c.rows) == 0 {
		return
	}
	var company, kind, employee, document []string
	var seq []int64
	var date []*time.Time
	touched := make(map[string]int64)
	for i := range c.rows {
		r := &c.rows[i]
		company = append(company, r.company)
		seq = append(seq, r.Seq)
		kind = append(kind, string(r.Kind))
		employee = append(employee, r.Employee)
		document = append(document, r.Document)
		var on *time.Time
		if r.WorkDate != 0 {
			t := r.WorkDate.Time()
			on = &t
		}
		date = append(date, on)
		touched[r.company] = c.locks[r.company].nextSeq
	}
	tx.Queue(saveChangesSQL, string(home), company, seq, kind, employee, date, document)
	companies := slices.Sorted(maps.Keys(touched))
	next := make([]int64, len(companies))
	tallies := make([]string, len(companies))
	for i, name := range companies {
		next[i] = touched[name]
		tallies[i] = c.tallies[name].Document(next[i])
	}
	tx.Queue(advanceSQL, string(home), companies, next, tallies)
}

// DayHistory returns what has happened to a day, the oldest first: its versions, corrections, decisions and adjustments. It
// returns the page that follows the change with the number after, and whether more follow. NotHome means that the company has
// another home.
func (db *DB) DayHistory(
	ctx context.Context, home region.Name, company, employee string, date attendance.Date, after int64,
) (list []fold.Change, more bool, err error) {
	const page = `AND employee_id = $4 AND work_date = $5 AND seq > $6 AND kind <> 'pay' ORDER BY seq LIMIT $7`
	_, err = db.readCompany(ctx, string(home), company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		sizes, err := v.collect(ctx, scanChangeSize, changeSizesSQL+page, employee, date.Time(), after, historyPageRows+1)
		if err != nil {
			return err
		}
		seqs := make([]int64, min(fitting(sizes, historyPageBytes), historyPageRows))
		for i := range seqs {
			seqs[i] = sizes[i].Seq
		}
		more = len(seqs) < len(sizes)
		list, err = v.last().collect(ctx, scanChange, `SELECT seq, kind, employee_id, work_date, document, changed_at FROM changes
			WHERE HERE(changes) `+changesAt, seqs)
		return err
	})
	return list, more, err
}

func scanChange(row pgx.CollectableRow) (c fold.Change, err error) {
	var kind string
	var date *time.Time
	err = row.Scan(&c.Seq, &kind, &c.Employee, &date, plain{&c.Document}, &c.MadeAt)
	if date != nil {
		c.WorkDate = dateOf(*date)
	}
	c.Kind = fold.ChangeKind(kind)
	c.MadeAt = c.MadeAt.UTC()
	return c, err
}
