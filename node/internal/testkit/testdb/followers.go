package testdb

import (
	"context"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// AwaitFollowers returns when polls, and reads without fresh=1, see everything that has been committed so far. Only
// CockroachDB, or the relay that poses as it, makes it wait. A company that the followers do not have yet is read from current
// rows, so a quick test can pass without this wait and fail on a slower machine.
func AwaitFollowers(ctx context.Context, conn *pgx.Conn) error {
	var version string
	var now time.Time
	if err := conn.QueryRow(ctx, `SELECT version()`).Scan(&version); err != nil || !strings.HasPrefix(version, "CockroachDB") {
		return err
	}
	err := conn.QueryRow(ctx, `SELECT now()`).Scan(&now)
	for caughtUp := false; err == nil && !caughtUp; {
		routine.Sleep(ctx, 50*time.Millisecond)
		err = conn.QueryRow(ctx, `SELECT follower_read_timestamp() > $1`, now).Scan(&caughtUp)
	}
	return err
}
