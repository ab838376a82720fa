package testkit

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
)

// AwaitFollowers is testdb.AwaitFollowers for the deployment's database.
func (d *Deployment) AwaitFollowers(ctx context.Context) error {
	conn, err := pgx.Connect(ctx, d.DatabaseURL(""))
	if err != nil {
		return err
	}
	return errors.Join(testdb.AwaitFollowers(ctx, conn), conn.Close(ctx))
}
