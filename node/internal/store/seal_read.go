package store

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"errors"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	sealColumns = `SELECT t.leaf, t.hashes, t.checkpoint, t.kind, t.period, coalesce(t.employee_id, ''), t.removed, t.disclosures, `
	sealRows    = sealColumns + `t.body FROM seals AS t WHERE HERE(t) AND `
)

// sealPage reads rows in the order of their leaves from the leaf $4 on, until they reach sealing.PageBytes. body is the
// expression for a row's body, and candidates is a condition with its own order and limit.
func sealPage(body, candidates string, args ...any) keyedRead[int64] {
	return keyedRead[int64]{
		keys: `SELECT s.leaf FROM (
			SELECT c.leaf, c.stored_size, sum(c.stored_size) OVER (ORDER BY c.leaf) AS total FROM (
				SELECT t.leaf, coalesce(octet_length(` + body + `), 0) + octet_length(t.disclosures) AS stored_size
				FROM seals AS t WHERE HERE(t) AND ` + candidates + `) AS c WHERE c.leaf >= $4) AS s
			WHERE s.total::int8 - s.stored_size < ` + strconv.Itoa(sealing.PageBytes),
		args: args,
		rows: sealColumns + body + ` FROM seals AS t WHERE HERE(t) AND t.leaf = ANY (%s::int8[]) ORDER BY t.leaf`,
	}
}

// fillsPage reports whether sealPage may have left out rows because of their size.
func fillsPage(rows []seal.Row) bool {
	size := 0
	for i := range rows {
		size += len(rows[i].Body) + len(rows[i].Disclosures)
	}
	return size >= sealing.PageBytes
}

func splitHashes(joined []byte) (list []tlog.Hash) {
	for ; len(joined) >= tlog.HashSize; joined = joined[tlog.HashSize:] {
		list = append(list, tlog.Hash(joined))
	}
	return list
}

func scanSeal(row pgx.CollectableRow) (r seal.Row, err error) {
	var hashes []byte
	err = row.Scan(&r.Index, &hashes, &r.Checkpoint, (*string)(&r.Kind), &r.Period, &r.Employee, (*string)(&r.Removed), &r.Disclosures, &r.Body)
	r.Hashes = splitHashes(hashes)
	return r, err
}

func (v *companyView) queueHead(head *seal.Head) {
	forEach(v.queue(`SELECT t.leaf + 1, t.checkpoint FROM seals AS t WHERE HERE(t) ORDER BY t.leaf DESC LIMIT 1`),
		[]any{&head.Size, &head.Checkpoint}, func() error { return nil })
}

// queueHashes returns the hashes of some leaves, which are empty until the queue is flushed.
func (v *companyView) queueHashes(leaves []int64) seal.Hashes {
	hashes := seal.Hashes{}
	var leaf int64
	var joined []byte
	forEach(v.queue(`SELECT t.leaf, t.hashes FROM seals AS t WHERE HERE(t) AND t.leaf = ANY ($4::int8[])`, leaves), []any{&leaf, &joined}, func() error {
		hashes[leaf] = splitHashes(joined)
		return nil
	})
	return hashes
}

func (v *companyView) queueSealPeriods(list *[]seal.Period) {
	into(list, func(row pgx.CollectableRow) (p seal.Period, err error) {
		var from, to time.Time
		var progress *string
		if err := row.Scan(&p.Name, &from, &to, &p.Closed, &p.ChangedBy, &p.ChangedAt, &progress); err != nil {
			return p, err
		}
		p.From = dateOf(from)
		p.To = dateOf(to)
		p.ChangedAt = p.ChangedAt.UTC()
		if progress == nil {
			return p, nil
		}
		if err := json.Unmarshal([]byte(*progress), &p.Progress); err != nil {
			return p, unknownDocument("periods", v.company, err)
		}
		return p, nil
	}, v.queue(`SELECT p.period, p.from_date, p.to_date, p.state = 'closed', p.changed_by, p.changed_at, p.seal FROM periods AS p
		WHERE HERE(p) ORDER BY p.from_date`))
}

// SealPeriods implements the store that package sealing checks.
func (db *DB) SealPeriods(ctx context.Context, home, company string) (list []seal.Period, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		v.queueSealPeriods(&list)
		return nil
	})
	return list, err
}

func (db *DB) readSeals(ctx context.Context, home, company string, page keyedRead[int64]) (rows []seal.Row, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		page.queue(v, func(q *pgx.QueuedQuery) { into(&rows, scanSeal, q) })
		return nil
	})
	return rows, err
}

// SealRows implements the store that package sealing checks.
func (db *DB) SealRows(ctx context.Context, home, company string, from int64, periods []string, limit int) ([]seal.Row, error) {
	page := sealPage(`CASE WHEN t.kind IN ('closing', 'reopening') OR t.period = ANY ($5::text[]) THEN t.body END`,
		`t.leaf >= $4 ORDER BY t.leaf LIMIT $6`, from, periods, limit)
	page.shared = 1
	return db.readSeals(ctx, home, company, page)
}

// Statements implements the store that package sealing checks.
func (db *DB) Statements(ctx context.Context, home, company, period string, employees []string, from int64) ([]seal.Row, bool, error) {
	const limit = 2 * sealBatch
	page := sealPage(`t.body`, `t.period = $5 AND t.employee_id = ANY ($6::text[]) AND t.leaf + 0 >= $4 ORDER BY t.leaf + 0 LIMIT $7`,
		from, period, employees, limit)
	rows, err := db.readSeals(ctx, home, company, page)
	return rows, len(rows) == limit || fillsPage(rows), err
}

// SealedItems returns a part of a file.
func (db *DB) SealedItems(ctx context.Context, home string, q sealing.Query) (page sealing.Page, err error) {
	var hashes seal.Hashes
	prove := func(r tlog.HashReader) (err error) {
		if 0 < q.Since && q.Since <= page.Head.Size {
			page.Consistency, err = tlog.ProveTree(page.Head.Size, q.Since, r)
		}
		return errors.Join(err, seal.Prove(page.Items, page.Head.Size, r))
	}
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		page = sealing.Page{Head: q.Head}
		if q.Head.Size == 0 {
			v.queueHead(&page.Head)
		}
		var rows []seal.Row
		sealPageOf(&q).queue(v, func(q *pgx.QueuedQuery) { into(&rows, scanSeal, q) })
		err := v.tx.Flush(ctx)
		var people []string
		for i := 0; i < len(rows) && rows[i].Index < page.Head.Size; i++ {
			item := rows[i].PackedItem()
			page.Items = append(page.Items, item)
			for _, d := range item.Disclosures {
				if d != nil && d.Of == seal.Person {
					people = append(people, d.Value)
				}
			}
		}
		page.More = len(page.Items) == len(rows) && (len(rows) == sealing.PeriodPage || fillsPage(rows))
		hashes = v.queueHashes(seal.Needed(prove))
		if q.Employee != "" {
			page.People = v.queueNames(people)
		}
		return err
	})
	if err == nil && prove(hashes) != nil {
		err = punch.Errorf(punch.Conflict, "%s", seal.ErrDamaged)
	}
	return page, err
}

func sealPageOf(q *sealing.Query) keyedRead[int64] {
	if q.Employee == "" {
		return sealPage(`t.body`, `t.period = $5 AND t.leaf >= $4 ORDER BY t.leaf LIMIT $6`, q.From, q.Period, sealing.PeriodPage)
	}
	// The "+ 0" keeps the planner from using an index for the order, which would read everybody's rows of the period.
	return sealPage(`t.body`, `t.period = $5 AND t.employee_id IN ('', $6) AND t.kind <> 'closing' AND t.leaf + 0 < $7
		ORDER BY t.leaf + 0 DESC LIMIT $8`, q.From, q.Period, q.Employee, cmp.Or(q.Head.Size, seal.MaxSize), sealing.PersonPage)
}
