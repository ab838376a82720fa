package store

import (
	"fmt"

	"github.com/jackc/pgx/v5"
)

// keyedRead reads the rows whose keys another query finds. K is the type of the keys.
type keyedRead[K any] struct {
	keys string // a query of one column
	args []any  // its arguments, from $4 on
	rows string // a query in which %s stands for the array of those keys
	// shared is how many of the arguments from $5 on are used by rows too.
	shared int
}

// queue queues the read, and calls take with the query of the rows. They have arrived after the next Flush.
//
// On CockroachDB only a constant or a parameter narrows a scan, so the keys are read first and passed as a parameter.
// PostgreSQL can use a subquery's result, which saves a round trip to a primary that may be far away.
func (r keyedRead[K]) queue(v *companyView, take func(*pgx.QueuedQuery)) {
	if v.tx.Pipelined() { // only PostgreSQL's transactions are
		take(v.queue(fmt.Sprintf(r.rows, `ARRAY(`+r.keys+`)`), r.args...))
		return
	}
	v.queue(r.keys, r.args...).Query(func(rows pgx.Rows) error {
		keys, err := pgx.CollectRows(rows, pgx.RowTo[K])
		if err != nil {
			return err
		}
		take(v.queue(fmt.Sprintf(r.rows, `$4`), append([]any{keys}, r.args[1:1+r.shared]...)...))
		return nil
	})
}
