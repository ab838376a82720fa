package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/store/storedrules"
)

// upgradeCommand is `punchclock upgrade`.
type upgradeCommand struct {
	Status   upgradeStatusCommand   `cmd:"" help:"Show whether the upgrade is finalized, and whether older releases are connected."`
	Check    upgradeCheckCommand    `cmd:"" help:"List what each company has stored that an older release cannot read, would ignore or would pay differently. Advise what to repair, and show how the repairs would change hours. Exit status 1: a rollback is unsafe."`
	Finalize upgradeFinalizeCommand `cmd:"" help:"Store days and changes compactly from now on. This ends the option to roll back to 0.3. Use the migrator's account."`
}

type upgradeStatusCommand struct{ database }

// Run implements the command.
func (c *upgradeStatusCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	return printUpgrade(ctx, out, db)
}

type upgradeCheckCommand struct {
	database
	To           string   `required:"" placeholder:"VERSION" help:"Release to roll back to: 0.3 or a later one."`
	AllowIgnored bool     `help:"Accept features that the older release would ignore, and fail only for data that it cannot read."`
	HoursOf      []string `placeholder:"COMPANY" help:"Companies whose changes of hours are shown. Default: the first 10 whose rules need a repair."`
}

// Validate runs before the command, so that a mistyped version has the exit status of an invalid command line.
func (c *upgradeCheckCommand) Validate() error {
	if _, known := storedrules.FindRelease(c.To); c.To != "" && !known {
		return fmt.Errorf("--to: a rollback goes back to %s, not to %.32q; an earlier release needs a backup from its time",
			storedrules.ReleaseNames(), c.To)
	}
	return nil
}

// Run implements the command.
func (c *upgradeCheckCommand) Run(ctx context.Context, out io.Writer) error {
	release, known := storedrules.FindRelease(c.To)
	if !known { // Validate has refused every other unknown version.
		return errors.New("--to is empty: the previous release is " + storedrules.PreviousRelease)
	}
	limited, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	switch u, err := db.Upgrade(limited); {
	case err != nil:
		return err
	case u.Format > release.Format:
		return fmt.Errorf("a rollback is unsafe: the database was finalized at %s, and %s cannot read compact days; it needs an earlier backup",
			u.FinalizedAt.Format(time.RFC3339), release.Name)
	}
	report, err := db.CheckRollback(limited)
	if err != nil {
		return err
	}
	report = report.UnknownTo(release)
	report.Print(out)
	release.PrintMiscounts(out)
	c.printAdjusted(ctx, out, db, release, report.Adjusted())
	return report.Verdict(out, release, c.AllowIgnored)
}

type upgradeFinalizeCommand struct {
	database
	Force   bool   `help:"Finalize although older releases are connected, or the database cannot tell."`
	Changes string `enum:"keep,compact,json" default:"keep" help:"Format of new rows in the table changes: compact, json (needed for a changefeed on that table), or keep to leave it as last chosen. The first default is compact."`
}

// Run implements the command.
func (c *upgradeFinalizeCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	u, err := db.Upgrade(ctx)
	if err != nil {
		return err
	}
	if u.FinalizedAt.IsZero() && !c.Force {
		switch older, known, err := db.OlderConnections(ctx); {
		case err != nil:
			return err
		case !known:
			return errors.New("this database does not show whether older nodes run: check that `punchclock status` shows the new " +
				"release everywhere, then repeat with --force, and with --changes=json if a changefeed reads the table changes")
		case older > 0:
			return fmt.Errorf("an older release, which cannot read compact days, has %d connections to the database: "+
				"upgrade or stop its nodes and commands first (`punchclock status` lists the nodes)", older)
		}
	}
	if err := db.Finalize(ctx, c.Changes == "json" || (c.Changes == "keep" && u.JSONChanges)); err != nil {
		return err
	}
	return printUpgrade(ctx, out, db)
}

func printUpgrade(ctx context.Context, out io.Writer, db *crdb.DB) error {
	u, err := db.Upgrade(ctx)
	at := u.FinalizedAt.Format(time.RFC3339)
	switch {
	case err != nil:
		return err
	case u.FinalizedAt.IsZero():
		fmt.Fprintln(out, "not finalized: you can roll back, and days and changes are stored as JSON")
	case u.JSONChanges:
		fmt.Fprintf(out, "finalized at %s: you cannot roll back to 0.3; new days are compact, and new changes are JSON\n", at)
	default:
		fmt.Fprintf(out, "finalized at %s: you cannot roll back to 0.3; new days and changes are compact\n", at)
	}
	older, _, err := db.OlderConnections(ctx)
	if older > 0 {
		fmt.Fprintf(out, "an older release has %d connections to the database: upgrade or stop its nodes and commands\n", older)
	}
	return err
}
