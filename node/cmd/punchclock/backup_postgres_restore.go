package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// isPath reports whether --from is a file path, which means a backup of PostgreSQL. Backups of CockroachDB have URIs.
func isPath(from string) bool { return from != "" && !strings.Contains(from, ":/") }

// restorePostgres restores a dump and its settings. It checks all input before it changes anything, and every later step
// can be repeated, so that an interrupted restore can be run again.
func (c *backupRestoreCommand) restorePostgres(ctx context.Context, out io.Writer) error {
	if !c.At.IsZero() || c.Into != "" {
		return errors.New("--at and --into are for CockroachDB: choose the backup with --name, and the database with --database-url")
	}
	if c.URLFile == "" {
		c.URL = cmp.Or(c.URL, firstrun.LocalDatabase)
	}
	url, err := c.url()
	if err != nil {
		return err
	}
	m, err := firstrun.Detect(c.Folder)
	if err != nil {
		return errors.New("run the restore with sudo, or name a --folder of your own for the settings")
	}
	dump, err := firstrun.FindDump(ctx, c.From, c.Name, c.IdentityFile)
	if err != nil {
		return err
	}
	defer dump.Close()
	printPassedOver(out, dump)
	settings, err := dump.Settings()
	if err != nil {
		return err
	}
	primary, err := findPrimary(ctx, url)
	if err != nil {
		return err
	}
	fmt.Fprintln(out, "restoring", names.Printable(dump.Path))
	err = dump.Load(ctx, primary)
	if refusal, ok := errors.AsType[*firstrun.HasData](err); ok && c.Once && refusal.Companies > 0 {
		_, err = fmt.Fprintf(out, "nothing to restore: the database has %d companies\n", refusal.Companies)
		return err
	}
	if err != nil {
		return err
	}

	if err = c.afterLoad(ctx, out, m, settings); err == nil {
		err = dump.Finish(ctx, primary)
	}
	if err != nil {
		return fmt.Errorf("%w\nthe data is loaded; run the same command again to finish", err)
	}
	return nil
}

// findPrimary returns the settings for a connection to the URL's database on the server that accepts writes. The database
// need not exist yet.
func findPrimary(ctx context.Context, url string) (*pgx.ConnConfig, error) {
	cfg, err := pgx.ParseConfig(url)
	if err != nil {
		return nil, fmt.Errorf("--database-url: %w", err)
	}
	name := cfg.Database
	if name == "" {
		return nil, errors.New("--database-url: must name the database, such as punchclock")
	}
	cfg.Database = "postgres"
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	if cfg, err = dbconn.Primary(ctx, cfg, slog.New(slog.DiscardHandler)); err != nil {
		return nil, fmt.Errorf("connect to the database: %w", err)
	}
	cfg = cfg.Copy()
	cfg.Database = name
	return cfg, nil
}

func (c *backupRestoreCommand) afterLoad(ctx context.Context, out io.Writer, m firstrun.Machine, settings []firstrun.SavedFile) error {
	notes, err := m.RestoreSettings(settings)
	for _, note := range notes {
		fmt.Fprintln(out, note)
	}
	if err != nil {
		return err
	}
	url, err := c.url()
	if err != nil {
		return err
	}
	// No node can have used the database, which this command has just loaded.
	migrated, err := store.Migration{URL: url, Log: slog.New(slog.DiscardHandler), NodesStopped: true}.Run(ctx)
	switch {
	case err != nil:
		return err
	case migrated.Newer:
		return errors.New("a newer release made this backup: install that release")
	case migrated.Restored == "":
		return fmt.Errorf("the restore was not noted: --database-url needs an administrator other than %s", store.MigratorRole)
	}

	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	since, err := resendSince(ctx, db)
	if err != nil {
		return err
	}

	start := startAfterRestore
	if firstrun.HasNodeSettings(settings) {
		fmt.Fprintln(out, "restored the database, and the settings in", m.Folder)
	} else {
		start = "`sudo punchclock init DNS-NAME` with its first options on one machine, or else the nodes and punchclock-backup.timer"
		fmt.Fprintln(out, "restored the database; this backup has no settings, so set up mail and BACKUP_COPY again")
		fmt.Fprintln(out, "if pay periods were sealed, put seal.key back into", m.Folder, "before init makes another key")
	}
	if len(settings) == 0 {
		fmt.Fprintln(out, "links.json is not beside the backup: without it, links from `punchclock link` must be made again")
	}
	printResending(out, since)
	return printStepsAfterRestore(out, start, since)
}

// startAfterRestore says how to start a deployment that has its settings.
const startAfterRestore = "`sudo punchclock init` on one machine, `docker compose up -d` in containers, or else the nodes and punchclock-backup.timer"

// printStepsAfterRestore prints a summary of "After a restore" in docs/operations/backup.md.
func printStepsAfterRestore(out io.Writer, start string, since time.Time) error {
	_, err := fmt.Fprintf(out, `what is left to do:
  1. start Punchclock: %s
  2. end again the access that was ended after the backup, %s at the earliest, because it works again:
     devices (repeat their sign-outs), invitations and codes, passkeys, recovery codes, e-mail addresses, PINs and badges, roles, leavers,
     API keys, inspectors', calendar and sign-in links, webhooks and their old secrets, suspended and closed companies,
     and sign-in without a work account; each owner is led to Who has access until she has reviewed it
  3. create any company that is newer than the backup, then run %s (on one machine, as init prints it);
     webhooks and deleting wait until then, so first remove the unwanted webhooks, and set again each retention that was changed;
     a company's own webhooks, retention and erasures then wait until all its owners have reviewed it (company reviews lists them)
  4. have payroll reopen each run that it reopened after the backup, or the next run pays its corrections again;
     then repeat the other changes: erasures, invitations, corrections, approvals and other edits;
     add and invite again the people who were hired after the backup; their phones cannot resend until then
  5. have payroll programs read the change feed again; its numbers have jumped, and a cursor in the lost span gets an error
     (docs/integrating/payroll-consumer.md#after-a-restore)
  6. when devices have resent, the owner stops waiting on the page Today; totals are incomplete until then
  7. have payroll compare each run that it closes again with the file that was paid, and settle the difference by hand,
     because no adjustment pays it (docs/using/payroll.md#after-a-restore)
  8. with several regions, end the evacuations and finish the moves that were under way at the backup
`, start, since.UTC().Format(time.RFC3339), "`punchclock company complete`")
	return err
}
