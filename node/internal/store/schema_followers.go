package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// clockOffset is how far CockroachDB allows the clocks of its servers to differ, by default.
const clockOffset = 500 * time.Millisecond

// awaitFollowers returns when a follower read through any server sees all that has been committed so far. Such a read uses the
// schema and the privileges of its own time, so until then the polls of a new node would fail. The caller must wait even if it
// has changed nothing, because another run may just have made the change.
func awaitFollowers(ctx context.Context, conn *pgx.Conn, engine Engine) error {
	if engine != CockroachDB {
		return nil
	}
	var now, followed time.Time
	if err := conn.QueryRow(ctx, `SELECT now(), follower_read_timestamp()`).Scan(&now, &followed); err != nil {
		return fmt.Errorf("read the age of follower reads: %w", err)
	}
	if !routine.Sleep(ctx, now.Sub(followed)+clockOffset) {
		return fmt.Errorf("wait until follower reads see the schema: %w", context.Cause(ctx))
	}
	return nil
}
