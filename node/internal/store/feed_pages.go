package store

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/store/compact"
)

// A limit on rows does not bound a page of changes, because older releases stored days of several megabytes. So a read
// first selects only the sizes of the documents, and then fetches as many rows as fit. The first row is always
// fetched, whatever its size, or a reader could never get past it.
const (
	// feedPageBytes holds a full page of 1,000 ordinary days.
	feedPageBytes = 4 << 20
	// historyPageBytes is lower because every employee may read a history. It holds hundreds of versions of an ordinary day.
	historyPageBytes = 1 << 20
	historyPageRows  = 1000

	// changeSizesSQL returns the stored size of each document and, if it is packed, the header that holds the size of its
	// JSON. Go parses that number, because it is padded with zeros, and CockroachDB would read it as octal.
	changeSizesSQL = `SELECT seq, octet_length(d.document), CASE WHEN ` + isPacked + ` THEN substr(d.document, 1, 5) ELSE '' END
		FROM changes AS d WHERE HERE(d) `
)

// changeSize is the size of a change's document as JSON.
type changeSize struct {
	Seq   int64
	Bytes int
}

// scanChangeSize reads a row of changeSizesSQL. A document with a damaged header counts with its stored size, so that
// only the page that contains it fails.
func scanChangeSize(row pgx.CollectableRow) (changeSize, error) {
	var size changeSize
	var header string
	if err := row.Scan(&size.Seq, &size.Bytes, &header); err != nil {
		return size, err
	}
	if unpacked, ok := compact.Size(header); ok {
		size.Bytes = unpacked
	}
	return size, nil
}

// fitting returns how many of the leading changes fit into a page.
func fitting(sizes []changeSize, pageBytes int) int {
	for i, s := range sizes {
		if pageBytes -= s.Bytes; pageBytes < 0 {
			return max(i, 1)
		}
	}
	return len(sizes)
}

func readChangeSizes(ctx context.Context, pool *pool, sql string, args ...any) ([]changeSize, error) {
	rows, err := pool.Query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, scanChangeSize)
}

// ChangesInPage returns how many of the leading changes with these ascending numbers fit into one call of ChangesAt.
func (db *DB) ChangesInPage(ctx context.Context, home, company string, seqs []int64) (n int, err error) {
	var sizes []changeSize
	err = db.readHere(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, pool *pool, from string) error {
		sizes, err = readChangeSizes(ctx, pool, expandHere(changeSizesSQL+changesAt, home, from), home, from, company, seqs)
		return err
	})
	if n = fitting(sizes, feedPageBytes); n == len(sizes) {
		return len(seqs), err
	}
	// The result can differ from n, because retention may have deleted some of the earlier changes.
	return slices.Index(seqs, sizes[n].Seq), err
}

// collectDayPage collects rows of an export until their documents fill a page, and discards the rest.
func collectDayPage(rows pgx.Rows, scan pgx.RowToFunc[feed.DayRow]) (list []feed.DayRow, err error) {
	defer rows.Close()
	for left := feedPageBytes; left > 0 && rows.Next(); {
		d, err := scan(rows)
		if err != nil {
			return nil, err
		}
		left -= len(d.Document)
		d.Cut = left <= 0
		list = append(list, d)
	}
	rows.Close()
	return list, rows.Err()
}
