package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"time"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/install/backup"
	"github.com/punchclock/punchclock/tracing"
)

// backupCommand is `punchclock backup`. All its subcommands need a database administrator's account. This file has their
// work on CockroachDB.
type backupCommand struct {
	Schedule backupScheduleCommand `cmd:"" help:"Schedule CockroachDB's backups: an incremental one every ten minutes, and a full one every day. Safe to repeat."`
	Now      backupNowCommand      `cmd:"" help:"Make a backup at once, as before an upgrade. On PostgreSQL it includes the settings and keys, and is verified with a test restore."`
	Serve    backupServeCommand    `cmd:"" help:"Make PostgreSQL's backups four times a day, and run 'retention apply' once a day, until you stop it. This is for a machine without the package's timers."`
	List     backupListCommand     `cmd:"" help:"List the backups of this cluster or of another one, with the earliest and latest moment to which each can restore the database. A backup of PostgreSQL has one moment."`
	Restore  backupRestoreCommand  `cmd:"" help:"Restore the database from a backup, for example into a new and empty cluster. On PostgreSQL, the command also restores the settings files that the backup holds, and migrates the schema to this release. After an interruption, run the same command again."`
	Verify   backupVerifyCommand   `cmd:"" help:"Restore the newest backup beside the live database, compare the number of punches of each company and day, and remove the restored copy. Exit status 1: some numbers differ."`
}

// administrator holds the flags of a command on a whole cluster.
type administrator struct{ database }

// connect opens the cluster. It does not check the schema, because a new cluster has none. If it succeeds, the caller
// must call done.
func (a *administrator) connect(ctx context.Context) (c *backup.Cluster, done func(), err error) {
	url, err := a.url()
	if err != nil {
		return nil, nil, err
	}
	if c, err = backup.Open(ctx, url); err != nil {
		return nil, nil, err
	}
	return c, func() { _ = c.Close(context.WithoutCancel(ctx)) }, nil // all results have been read by then
}

// collection returns the collection of backups in the folder from, or this cluster's own collection if from is empty.
func collection(ctx context.Context, c *backup.Cluster, from string) (backup.Collection, error) {
	if from == "" {
		return c.Current(ctx)
	}
	return c.Find(ctx, from)
}

type backupScheduleCommand struct {
	administrator
	// The flag is not split at commas, because a URI may contain one.
	Place []string `help:"URI of a folder for backups, as BACKUP takes it, such as 's3://bucket/clock?AUTH=implicit&COCKROACH_LOCALITY=default'. Repeat it for each region. Each schedule makes a folder of its own in each place." placeholder:"URI" required:"" sep:"none"`
}

// Run implements the command.
func (c *backupScheduleCommand) Run(ctx context.Context, out io.Writer) error {
	cluster, done, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	made, existed, err := cluster.Schedule(ctx, c.Place)
	if err != nil {
		return err
	}
	word := "is new"
	if existed {
		word = "exists"
	}
	_, err = fmt.Fprintf(out, "the schedule %s; a restore needs: --from '%s'\n", word, made.Places[0])
	return err
}

type backupNowCommand struct {
	dumping
	// These are for the script backup-postgres.
	LibpqDatabase string `hidden:""`
	CollectFrom   string `hidden:""`
}

// Run implements the command.
func (c *backupNowCommand) Run(ctx context.Context, out io.Writer, app *commands) error {
	if c.LibpqDatabase != "" || c.CollectFrom != "" {
		return c.runForScript(ctx, out)
	}
	if c.onPostgres(ctx) {
		return c.backUpPostgres(ctx, out, string(app.Settings))
	}
	cluster, done, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	b, err := cluster.Now(ctx)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "%s  until %s\n", b.Name, b.To.UTC().Format(time.RFC3339))
	return err
}

type backupListCommand struct {
	administrator
	From string `help:"Folder of the backups, as 'backup schedule' prints it, or a path for PostgreSQL. The default is that of this cluster or machine." placeholder:"URI"`
}

// Run implements the command.
func (c *backupListCommand) Run(ctx context.Context, out io.Writer) error {
	if isPath(c.From) || (c.From == "" && c.onPostgres(ctx)) {
		return listDumps(out, c.From)
	}
	cluster, done, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	from, err := collection(ctx, cluster, c.From)
	if err != nil {
		return err
	}
	backups, err := cluster.List(ctx, &from)
	for _, b := range backups {
		first := b.From.Add(time.Second - 1) // round up, because --at takes whole seconds
		fmt.Fprintf(out, "%s  from %s to %s\n", b.Name, first.UTC().Format(time.RFC3339), b.To.UTC().Format(time.RFC3339))
	}
	return err
}

type backupRestoreCommand struct {
	administrator
	From string    `help:"Folder of the backups, as 'backup schedule' prints it. The default is that of this cluster. For PostgreSQL, the path of a .dump or .dump.age file or of its folder; the database then defaults to punchclock on this machine." placeholder:"URI"`
	Name string    `help:"Name of the backup, as 'backup list' prints it, or of a .dump or .dump.age file. The default is the newest one in the folder." placeholder:"NAME"`
	At   time.Time `help:"Moment to restore, RFC 3339. The default is the end of the backup." format:"2006-01-02T15:04:05Z07:00"`
	Into string    `help:"Name of the new database. The default is that of --database-url." placeholder:"DATABASE"`
	Once bool      `help:"Do nothing if the database has companies already. Use it in a set-up script that runs repeatedly."`

	Folder       string `help:"Folder for the settings from a backup of PostgreSQL. The default is that of 'init'." type:"path"`
	IdentityFile string `help:"File with the secret key for an encrypted backup of PostgreSQL, as age-keygen writes it." type:"path" placeholder:"FILE"`
}

// Run implements the command.
func (c *backupRestoreCommand) Run(ctx context.Context, out io.Writer) error {
	if isPath(c.From) {
		return c.restorePostgres(ctx, out)
	}
	cluster, done, err := c.connect(ctx)
	if err != nil && c.From == "" {
		return fmt.Errorf("%w\nto restore PostgreSQL, name the folder of its backups with --from", err)
	}
	if err != nil {
		return err
	}
	defer done()
	if c.Once {
		companies, err := cluster.Companies(ctx)
		if err != nil {
			return err
		}
		if companies > 0 {
			_, err = fmt.Fprintf(out, "nothing to restore: the database has %d companies\n", companies)
			return err
		}
	}
	from, err := collection(ctx, cluster, c.From)
	if err != nil {
		return err
	}
	began := time.Now()
	at, err := cluster.Restore(ctx, &from, backup.Plan{Name: c.Name, At: c.At, Into: c.Into}, sayOn(out))
	if err != nil {
		return err
	}
	since := at.Add(-commitMargin)
	fmt.Fprintf(out, "restored as of %s in %s\n", at.UTC().Format(time.RFC3339), time.Since(began).Round(time.Second))
	fmt.Fprintf(out, "devices resend by themselves; in step 3, use: punchclock company complete --resend-since %s\n", since.UTC().Format(time.RFC3339))
	return printStepsAfterRestore(out, "run `punchclock migrate`, which sets the rights of the roles", since)
}

// commitMargin exceeds the time between the statement that inserts a punch and its commit. A receipt carries the time of
// the statement, so a punch with a receipt from just before the restored moment may still be missing from the backup.
const commitMargin = time.Minute

func sayOn(out io.Writer) func(format string, args ...any) {
	return func(format string, args ...any) { fmt.Fprintf(out, format+"\n", args...) }
}

type backupVerifyCommand struct {
	administrator
	From         string `help:"For PostgreSQL, the path of a .dump or .dump.age file or of its folder. The default is this machine's folder of backups." placeholder:"PATH"`
	Name         string `help:"For PostgreSQL, the name of a backup in that folder. The default is the newest one." placeholder:"NAME"`
	IdentityFile string `help:"File with the secret key for an encrypted backup of PostgreSQL, as age-keygen writes it." type:"path" placeholder:"FILE"`
}

var errOtherCounts = errors.New("the newest backup has another number of punches than the database had")

// Run implements the command. If OTEL_METRICS_EXPORTER is set, it reports a successful verification to the metrics
// collector.
func (c *backupVerifyCommand) Run(ctx context.Context, out io.Writer) error {
	if c.onPostgres(ctx) {
		return c.verifyDump(ctx, out)
	}
	cluster, done, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	found, err := cluster.Verify(ctx, sayOn(out))
	if err != nil {
		return err
	}
	for i := range found.Differences {
		fmt.Fprintln(out, &found.Differences[i])
	}
	fmt.Fprintf(out, "%d punches as of %s compared with the newest backup, %d days differ\n",
		found.Punches, found.At.UTC().Format(time.RFC3339), len(found.Differences))
	if len(found.Differences) > 0 {
		return errOtherCounts
	}
	return reportVerified(ctx, found.At)
}

// reportVerified pushes the time of the verified backup as a metric, because the process ends before it could be scraped.
func reportVerified(ctx context.Context, at time.Time) error {
	t, err := tracing.Setup(ctx, tracing.Config{
		Service: "punchclock-backup", Version: node.Version, Log: slog.New(slog.NewTextHandler(os.Stderr, nil)),
	})
	if err != nil {
		return err
	}
	verified := tracing.NewMeter(t.MeterProvider, "punchclock/backup").Float64Gauge("punchclock.backup.verified", "s",
		"Unix time of the newest backup that `punchclock backup verify` found complete. That command sends it, not a node.")
	verified.Record(ctx, float64(at.Unix()))
	if err := t.Shutdown(ctx); err != nil {
		return fmt.Errorf("the backup is complete, and the collector could not be told: %w", err)
	}
	return nil
}
