package firstrun

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/internal/store"
)

// PostgreSQL's error codes.
const (
	unknownRole     = "28000"
	unknownDatabase = "3D000"
)

// connectTimeout bounds the wait for an unresponsive database, for which an operator is waiting too.
const connectTimeout = 15 * time.Second

// PrepareDatabase creates the database and migrates it. Over a local socket it also creates two database accounts: an
// administrator's for root, and one for the service, which gets only a node's rights.
func (u Upgrade) PrepareDatabase(ctx context.Context, url, region string) (done store.Migrations, err error) {
	cfg, err := pgx.ParseConfig(url)
	if err != nil {
		return done, err
	}
	cfg.ConnectTimeout = connectTimeout
	socket := filepath.IsAbs(cfg.Host)
	conn, err := connectCreating(ctx, cfg)
	if err == nil {
		err = conn.Close(ctx)
	}
	if err != nil {
		return done, fmt.Errorf("%w\ninit needs a running PostgreSQL 15 or newer, and either sudo or an administrator's --database-url; `punchclock init --trial DIR` needs neither", err)
	}
	schema, err := localSchema(ctx, url)
	if err != nil {
		return done, err
	}
	if done, err = u.migrate(ctx, url, schema, []string{region}); err != nil || !u.hasAccount() || !socket {
		return done, err
	}
	// The block catches the error of a second run, which would otherwise alarm the readers of the server's log.
	return done, statement(ctx, cfg, `DO $$ BEGIN CREATE ROLE punchclock LOGIN IN ROLE `+store.NodeRole+`;
		EXCEPTION WHEN duplicate_object THEN NULL; END $$`)
}

// connectCreating creates the database if it is missing, and over a local socket the account of root.
func connectCreating(ctx context.Context, cfg *pgx.ConnConfig) (*pgx.Conn, error) {
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if hasCode(err, unknownRole) && filepath.IsAbs(cfg.Host) && cfg.User == "root" && os.Geteuid() == 0 {
		if err := execute(ctx, "runuser", "-u", "postgres", "--",
			"createuser", "--no-password", "--host="+cfg.Host, fmt.Sprint("--port=", cfg.Port), "--superuser", "root"); err != nil {
			return nil, err
		}
		conn, err = pgx.ConnectConfig(ctx, cfg)
	}
	if !hasCode(err, unknownDatabase) || cfg.Database == "" {
		return conn, err
	}
	admin := cfg.Copy()
	admin.Database = "postgres"
	// A server that was installed without a locale would default to SQL_ASCII.
	if err := statement(ctx, admin, "CREATE DATABASE "+pgx.Identifier{cfg.Database}.Sanitize()+" TEMPLATE template0 ENCODING 'UTF8'"); err != nil {
		return nil, err
	}
	return pgx.ConnectConfig(ctx, cfg)
}

func connect(ctx context.Context, url string) (*pgx.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	return pgx.Connect(ctx, url)
}

func statement(ctx context.Context, cfg *pgx.ConnConfig, sql string) error {
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, sql)
	return errors.Join(err, conn.Close(ctx))
}

func hasCode(err error, code string) bool {
	refusal, ok := errors.AsType[*pgconn.PgError](err)
	return ok && refusal.Code == code
}
