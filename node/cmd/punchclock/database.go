package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// commandTimeout bounds a command on the database. An import of 100,000 companies takes some minutes.
const commandTimeout = 15 * time.Minute

// connectTimeout bounds the wait for an unresponsive database. It is short because an operator is waiting for the
// command.
const connectTimeout = 15 * time.Second

// database holds the flags of a command that uses the database.
type database struct {
	config.DB `embed:"" prefix:"database-"`
	Insecure  bool `help:"Connect to the database without TLS. Only for a database on loopback."`
}

// url returns the URL of the database. It is an error if the connection would be neither encrypted nor on loopback.
func (d *database) url() (string, error) {
	url, err := d.DatabaseURL()
	if err == nil {
		err = dbconn.CheckTransport(url, d.Insecure)
	}
	return url, err
}

// begin opens the database and applies commandTimeout to the context. If it succeeds, the caller must call done.
func (d *database) begin(ctx context.Context) (_ context.Context, db *store.DB, done func(), err error) {
	return d.beginFor(ctx, commandTimeout, 0)
}

// beginFor is begin for a long command. moves is passed to open.
func (d *database) beginFor(ctx context.Context, timeout time.Duration, moves int) (_ context.Context, db *store.DB, done func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	if db, err = d.open(ctx, moves); err != nil {
		cancel()
		return nil, nil, nil, err
	}
	return ctx, db, func() {
		db.Close()
		cancel()
	}, nil
}

// open opens the database and checks its schema. moves is the number of connections for background work, such as the
// number of companies that move at the same time.
func (d *database) open(ctx context.Context, moves int) (*store.DB, error) {
	url, err := d.url()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	db, err := store.Open(ctx, store.Config{
		URL: url, ConnectionsPerHome: 1, ReadConnections: d.ReadConnections, MoveConnections: moves,
		ConnectTimeout: d.ConnectTimeout, AttemptTimeout: time.Minute, // a write to a global table may wait that long
	}, store.Deps{Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: trace.SpanFromContext(ctx).TracerProvider()})
	if err != nil {
		return nil, err
	}
	if err := db.CheckSchema(ctx); err != nil {
		db.Close()
		return nil, err
	}
	return db, nil
}

// migrateCommand is `punchclock migrate`.
type migrateCommand struct {
	database
	Regions []string `help:"Regions that the database must have, the primary region first. The command removes no region."`

	BesideOtherTables bool `help:"Allow the first migration in a PostgreSQL database that has another application's tables. They stay as they are, but backups include them."`
	NodesStopped      bool `help:"Confirm that no node runs. A database of a release before the previous one needs this, because its nodes cannot run beside the new ones."`
}

// Run implements the command. It has no time limit of its own, because each migration has one.
func (c *migrateCommand) Run(ctx context.Context, out io.Writer) error {
	url, err := c.url()
	if err != nil {
		return err
	}
	done, err := store.Migration{
		URL: url, Regions: c.Regions, Log: slog.New(slog.DiscardHandler), Beside: c.BesideOtherTables, NodesStopped: c.NodesStopped,
	}.Run(ctx)
	if err != nil {
		return err
	}
	for _, name := range done.Applied {
		fmt.Fprintln(out, "applied", name)
	}
	switch {
	case done.Newer:
		fmt.Fprintln(out, "a newer release has migrated this database: nothing was changed")
	case len(done.Applied) == 0:
		fmt.Fprintln(out, "nothing to apply")
	}
	fmt.Fprintf(out, "%s schema version %d, regions %s\n", done.Engine, done.Version, strings.Join(done.Regions, ", "))
	printTakenOver(out, done.TakenOver)
	if done.Restored != "" {
		fmt.Fprintln(out, "the database was restored from a backup, so devices have been asked to resend their punches")
		fmt.Fprintln(out, "devices of companies that it lacks keep their punches:",
			"create these companies, then run `punchclock company complete`")
	}
	return nil
}

func printTakenOver(out io.Writer, tables []string) {
	if len(tables) == 0 {
		return
	}
	fmt.Fprintf(out, "warning: an earlier release gave these tables of another application to %s, and revoked the privileges of PUBLIC: %q\n",
		store.MigratorRole, tables)
	fmt.Fprintln(out, "give each back with ALTER TABLE … OWNER TO …, and grant its privileges again; this release leaves them alone")
}
