// Package backup lets CockroachDB make backups of a database, finds them, restores them and checks them. Only
// FromFuture also applies to PostgreSQL's backups, which package pgbackup makes.
package backup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// Cluster is a CockroachDB cluster as its administrator sees it. It has one connection, so one method runs at a time.
type Cluster struct {
	conn     *pgx.Conn
	database string // that is backed up and restored
}

// connectTimeout bounds the wait for each server of the URL. An operator waits for it.
const connectTimeout = 10 * time.Second

// Open connects as the administrator in the URL. The database of the URL is the one that is backed up. It need not exist.
func Open(ctx context.Context, url string) (*Cluster, error) {
	cfg, err := pgx.ParseConfig(url)
	if err != nil {
		return nil, fmt.Errorf("--database-url: %w", err)
	}
	c := &Cluster{database: cfg.Database}
	cfg.Database = "defaultdb" // a new cluster has no other
	cfg.ConnectTimeout = connectTimeout
	// Not all backup statements accept parameters, so pgx must put the arguments into the SQL text.
	cfg.DefaultQueryExecMode = pgx.QueryExecModeSimpleProtocol
	if c.conn, err = pgx.ConnectConfig(ctx, cfg); err != nil {
		return nil, fmt.Errorf("connect to the database: %w", err)
	}
	if c.conn.PgConn().ParameterStatus("crdb_version") == "" {
		return nil, errors.Join(errors.New("the database is not CockroachDB: punchclock-backup.timer backs PostgreSQL up, and `backup restore --from FOLDER` restores it"), c.Close(ctx))
	}
	if err := c.allowInternals(ctx); err != nil {
		return nil, errors.Join(err, c.Close(ctx))
	}
	return c, nil
}

// Close closes the connection.
func (c *Cluster) Close(ctx context.Context) error { return c.conn.Close(ctx) }

// exists reports whether the cluster has a database.
func (c *Cluster) exists(ctx context.Context, database string) (there bool, err error) {
	err = c.conn.QueryRow(ctx, `SELECT count(*) > 0 FROM [SHOW DATABASES] WHERE database_name = $1`, database).Scan(&there)
	if err != nil {
		err = fmt.Errorf("look for database %s: %w", database, err)
	}
	return there, err
}
