package pgbackup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

// Server is the primary server of a database. The scratch database needs the primary, and a standby may not have it yet.
type Server struct {
	Primary *pgx.ConnConfig
	// URL is what Primary was made from. It has the settings of TLS in the form that pg_dump needs.
	URL string
}

// cleanUpTimeout bounds the statements that must run even after a backup has been interrupted.
const cleanUpTimeout = 30 * time.Second

func (s Server) with(ctx context.Context, database string, do func(*pgx.Conn) error) error {
	cfg := s.Primary.Copy()
	cfg.Database = database
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // every statement was answered
	return do(conn)
}

// exec runs a statement on the live database, even if ctx has ended.
func (s Server) exec(ctx context.Context, sql string, args ...any) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	return s.with(ctx, s.Primary.Database, func(conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, sql, args...)
		return err
	})
}

// systemAuthorities is the file of Debian and Ubuntu. Unlike Go, an older pg_dump does not look there by itself.
const systemAuthorities = "/etc/ssl/certs/ca-certificates.crt"

// environment tells pg_dump how to connect. A password on its command line would be visible to every user.
func (s Server) environment() []string {
	env := append(os.Environ(), "PGHOST="+s.Primary.Host, "PGPORT="+strconv.Itoa(int(s.Primary.Port)),
		"PGUSER="+s.Primary.User, "PGDATABASE="+s.Primary.Database)
	if s.Primary.Password != "" {
		env = append(env, "PGPASSWORD="+s.Primary.Password)
	}
	// url.Parse refuses some lists of hosts, and the whole URL has been checked before.
	_, parameters, _ := strings.Cut(s.URL, "?")
	query, _ := url.ParseQuery(parameters)
	if query.Get("sslmode") == "verify-full" && os.Getenv("PGSSLROOTCERT") == "" {
		env = append(env, "PGSSLROOTCERT="+systemAuthorities)
	}
	for name, variable := range map[string]string{
		"sslmode": "PGSSLMODE", "sslrootcert": "PGSSLROOTCERT", "sslcert": "PGSSLCERT", "sslkey": "PGSSLKEY", "options": "PGOPTIONS",
	} {
		if query.Get(name) != "" {
			env = append(env, variable+"="+query.Get(name))
		}
	}
	return env
}

// counts are numbers of rows: one for each table, and one for the punches of each company and day.
type counts map[string]int64

// punchesSQL counts the punches that were recorded before $1.
const punchesSQL = `SELECT concat_ws('|', 'punches', company_id, day), count(*) FROM punches
	WHERE $1::timestamptz IS NULL OR recorded_at < $1 GROUP BY company_id, day`

func countPunches(ctx context.Context, conn *pgx.Conn, before *time.Time) (counts, error) {
	found := counts{}
	var key string
	var n int64
	rows, _ := conn.Query(ctx, punchesSQL, before) // ForEachRow returns the error
	_, err := pgx.ForEachRow(rows, []any{&key, &n}, func() error {
		found[key] = n
		return nil
	})
	return found, err
}

func countAll(ctx context.Context, conn *pgx.Conn) (counts, error) {
	found, err := countPunches(ctx, conn, nil)
	if err != nil {
		return nil, err
	}
	rows, _ := conn.Query(ctx, `SELECT relname::text FROM pg_class
		WHERE relkind IN ('r', 'p') AND NOT relispartition AND relnamespace = 'public'::regnamespace`)
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	for i := 0; err == nil && i < len(tables); i++ {
		var n int64
		err = conn.QueryRow(ctx, `SELECT count(*) FROM `+pgx.Identifier{tables[i]}.Sanitize()).Scan(&n)
		found[tables[i]] = n
	}
	return found, err
}

// differences lists each count in which the database (<) and the backup (>) differ.
func differences(live, restored counts) (lines []string) {
	all := maps.Clone(live)
	maps.Copy(all, restored)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		have, isLive := live[key]
		saved, isSaved := restored[key]
		if have != saved || isLive != isSaved {
			lines = append(lines, fmt.Sprintf("< %s|%d > %d", key, have, saved))
		}
	}
	return lines
}

// dump writes the database to a file, and returns its counts. They are of one moment, because pg_dump uses the snapshot of the
// transaction that counts.
func (s Server) dump(ctx context.Context, to io.Writer) (live counts, err error) {
	err = s.with(ctx, s.Primary.Database, func(conn *pgx.Conn) error {
		return pgx.BeginTxFunc(ctx, conn, pgx.TxOptions{IsoLevel: pgx.RepeatableRead}, func(tx pgx.Tx) error {
			var snapshot string
			if err := tx.QueryRow(ctx, `SELECT pg_export_snapshot()`).Scan(&snapshot); err != nil {
				return err
			}
			if live, err = countAll(ctx, conn); err != nil {
				return err
			}
			cmd := exec.CommandContext(ctx, "pg_dump", "--format=custom", "--no-password", "--snapshot="+snapshot)
			cmd.Env = s.environment()
			cmd.Stdout = to
			var complaint strings.Builder
			cmd.Stderr = &complaint
			if err := cmd.Run(); err != nil {
				return fmt.Errorf("pg_dump has failed: %w: %s", err, strings.TrimSpace(complaint.String()))
			}
			return nil
		})
	})
	if errors.Is(err, exec.ErrNotFound) {
		err = errors.New("pg_dump was not found: install it, as with `apt install postgresql-client`")
	}
	return live, err
}

// restored loads a dump into a scratch database exactly as `backup restore` would, calls inspect there, and drops it again.
func (s Server) restored(ctx context.Context, dump firstrun.Dump, inspect func(*pgx.Conn) error) error {
	scratch := s.Primary.Copy()
	scratch.Database += "_verify"
	drop := `DROP DATABASE IF EXISTS ` + pgx.Identifier{scratch.Database}.Sanitize() + ` WITH (FORCE)`
	if err := s.exec(ctx, drop); err != nil {
		return err
	}
	err := dump.Load(ctx, scratch)
	if err == nil {
		err = dump.Finish(ctx, scratch)
	}
	if err == nil {
		err = s.with(ctx, scratch.Database, inspect)
	}
	return errors.Join(err, s.exec(ctx, drop))
}
