package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/backup"
	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/install/pgbackup"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// onPostgres reports whether the database is PostgreSQL. Without a URL it is the one that init uses. If the server cannot be
// asked, only a socket counts as PostgreSQL, and CockroachDB's commands report the failure of any other.
func (a *administrator) onPostgres(ctx context.Context) bool {
	if !a.configured() {
		a.URL = firstrun.LocalDatabase
	}
	url, err := a.url()
	if err != nil {
		return false
	}
	cfg, err := pgx.ParseConfig(url)
	if err != nil {
		return false
	}
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	version, err := dbconn.Version(ctx, cfg)
	if err != nil {
		return filepath.IsAbs(cfg.Host)
	}
	return !strings.HasPrefix(version, "CockroachDB")
}

func (a *administrator) postgres(ctx context.Context) (pgbackup.Server, error) {
	url, err := a.url()
	if err != nil {
		return pgbackup.Server{}, err
	}
	return findServer(ctx, url)
}

func findServer(ctx context.Context, url string) (pgbackup.Server, error) {
	cfg, err := pgx.ParseConfig(url)
	if err != nil {
		return pgbackup.Server{}, fmt.Errorf("--database-url: %w", err)
	}
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	cfg.Database = cmp.Or(cfg.Database, cfg.User)
	if cfg, err = dbconn.Primary(ctx, cfg, slog.New(slog.DiscardHandler)); err != nil {
		return pgbackup.Server{}, fmt.Errorf("found no server that accepts writes: %w", err)
	}
	return pgbackup.Server{Primary: cfg, URL: url}, nil
}

// backupConfig returns the timer's configuration for root. Other users keep their backups in their own home.
func backupConfig() (pgbackup.Config, error) {
	if os.Geteuid() == 0 {
		return pgbackup.Configure(pgbackup.DefaultsFile, pgbackup.PackageFolder)
	}
	home, _ := os.UserHomeDir() // without a home, the folder lies under the working folder
	return pgbackup.Configure("", filepath.Join(home, ".local/state/punchclock-backup"))
}

func warnOfBackup(err error) { fmt.Fprintln(os.Stderr, "warning:", err) }

// dumping holds the flags of a command that makes backups of PostgreSQL.
type dumping struct {
	Folder string `help:"Folder of the settings and keys that a backup of PostgreSQL includes. The default is that of 'init'." type:"path"`
	administrator
}

func (d *dumping) backUpPostgres(ctx context.Context, out io.Writer, settingsFile string) error {
	url, err := d.url()
	if err != nil {
		return err
	}
	besideSettings := firstrun.FolderOf(settingsFile)
	job, err := newBackupJob(ctx, out, url, cmp.Or(d.Folder, besideSettings))
	if err != nil {
		return err
	}
	return job.Run(ctx)
}

// newBackupJob prepares a backup with this user's backup settings. settings is the folder of settings to include, and may be empty.
func newBackupJob(ctx context.Context, out io.Writer, url, settings string) (*pgbackup.Job, error) {
	cfg, err := backupConfig()
	if err != nil {
		return nil, err
	}
	// A folder that a variable names may be the mount point of a missing disk.
	if os.Getenv("BACKUP_FOLDER") == "" && strings.HasSuffix(cfg.Folder, "/punchclock-backup") {
		if err := os.MkdirAll(cfg.Folder, 0o700); err != nil {
			return nil, err
		}
	}
	server, err := findServer(ctx, url)
	if err != nil {
		return nil, err
	}
	return &pgbackup.Job{Config: cfg, Server: server, Settings: settings, Out: out, Warn: warnOfBackup}, nil
}

// runForScript does the two jobs of scripts/release/files/backup-postgres. That script reads only its environment, and connects
// as PostgreSQL's own programs do.
func (c *backupNowCommand) runForScript(ctx context.Context, out io.Writer) error {
	cfg, err := pgbackup.Configure("", pgbackup.PackageFolder)
	if err != nil {
		return err
	}
	if c.CollectFrom != "" {
		return cfg.Collect(filepath.Join(c.CollectFrom, "etc/punchclock"), filepath.Join(c.CollectFrom, pgbackup.DefaultsFile), warnOfBackup)
	}
	quoted := strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(c.LibpqDatabase)
	server, err := findServer(ctx, "dbname='"+quoted+"'")
	if err != nil {
		return fmt.Errorf("%w; check PGHOST and PGPORT", err)
	}
	return (&pgbackup.Job{Config: cfg, Server: server, Out: out, Warn: warnOfBackup}).Run(ctx)
}

// backupServeCommand is `punchclock backup serve`.
type backupServeCommand struct {
	dumping
	retained string // the date on which retention was last applied
}

// Run implements the command. It ends with ctx.
func (c *backupServeCommand) Run(ctx context.Context, out io.Writer, app *commands) error {
	cfg, err := backupConfig()
	if err != nil {
		return err
	}
	location, err := zone.Load(firstrun.Zone())
	if err != nil {
		return err
	}
	if !c.configured() {
		c.URL = firstrun.LocalDatabase
	}
	fmt.Fprintf(out, "backups go to %s at 3:15, 9:15, 13:15 and 18:15 (%s)\n", cfg.Folder, location)
	pgbackup.Serve(ctx, cfg.Folder, location, func() {
		if err := c.backUpPostgres(ctx, out, string(app.Settings)); err != nil {
			fmt.Fprintln(os.Stderr, "the backup has failed:", err)
		}
		c.applyRetention(ctx, out, time.Now().In(location))
	})
	return nil
}

// applyRetention does the work of punchclock-retention.timer, once on each date on which it succeeds.
func (c *backupServeCommand) applyRetention(ctx context.Context, out io.Writer, now time.Time) {
	today := now.Format(time.DateOnly)
	if c.retained == today {
		return
	}
	var apply retentionApply
	apply.database = c.database
	if err := apply.Run(ctx, out); err != nil {
		fmt.Fprintln(os.Stderr, "`punchclock retention apply` has failed:", err)
		return
	}
	c.retained = today
}

// dumpsFolder returns from, or else the folder into which this user's backups go.
func dumpsFolder(from string) (string, error) {
	cfg, err := backupConfig()
	return cmp.Or(from, cfg.Folder), err
}

func listDumps(out io.Writer, from string) error {
	folder, err := dumpsFolder(from)
	if err != nil {
		return err
	}
	list, err := pgbackup.List(folder)
	if errors.Is(err, os.ErrNotExist) || (err == nil && len(list) == 0) {
		_, err = fmt.Fprintf(out, "%s has no backups; `punchclock backup now` makes one\n", folder)
	}
	for _, b := range list {
		settings := "with settings"
		if !b.Settings {
			settings = "without settings"
		}
		when := b.Began.Format(time.RFC3339)
		if backup.FromFuture(b.Began, time.Now()) {
			when += " (in the future)"
		} else if b.Superseded {
			when += " (older than a backup with an earlier date)"
		}
		fmt.Fprintf(out, "%s  as of %s, %.1f MB, %s\n", names.Printable(b.Name), when, float64(b.Bytes)/1e6, settings)
	}
	return err
}

func printPassedOver(out io.Writer, dump firstrun.Dump) {
	for _, name := range dump.PassedOver {
		fmt.Fprintf(out, "ignoring %s, which is dated in the future: check this machine's clock, or choose it with --name\n", names.Printable(name))
	}
}

func (c *backupVerifyCommand) verifyDump(ctx context.Context, out io.Writer) error {
	from, err := dumpsFolder(c.From)
	if err != nil {
		return err
	}
	dump, err := firstrun.FindDump(ctx, from, c.Name, c.IdentityFile)
	if err != nil {
		return err
	}
	defer dump.Close()
	printPassedOver(out, dump)
	server, err := c.postgres(ctx)
	if err != nil {
		return err
	}
	found, err := server.Verify(ctx, dump)
	if err != nil {
		return err
	}
	for _, line := range found.Missing {
		fmt.Fprintln(out, line)
	}
	fmt.Fprintf(out, "%s: %d punches restored and compared, %d days differ\n", names.Printable(dump.Path), found.Punches, len(found.Missing))
	if len(found.Missing) > 0 {
		return errOtherCounts
	}
	return reportVerified(ctx, found.At)
}
