package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/store"
)

// upgradeCommand is `punchclock upgrade`.
type upgradeCommand struct {
	Status   upgradeStatusCommand   `cmd:"" help:"Show whether the upgrade is finalized, and whether a release that cannot read compact days is connected."`
	Check    upgradeCheckCommand    `cmd:"" help:"Check that the previous release can read the rules of every company. Exit status 1: a rollback is unsafe."`
	Finalize upgradeFinalizeCommand `cmd:"" help:"Store days and changes compactly from now on. Use the migrator's account."`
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
	To string `required:"" placeholder:"VERSION" help:"Release to roll back to. Only the previous one is safe."`
}

// release returns --to, which people write as 0.7, v0.7 or 0.7.1, in the first of those forms. It is empty for any other text.
func (c *upgradeCheckCommand) release() string {
	version := "v" + strings.TrimPrefix(c.To, "v")
	return strings.TrimPrefix(semver.MajorMinor(version), "v")
}

// Run implements the command.
func (c *upgradeCheckCommand) Run(ctx context.Context, out io.Writer) error {
	const previous = storedrules.PreviousRelease
	if c.release() == "" {
		return &client.ExitError{Status: exitInvalid, Err: fmt.Errorf("--to: must be a version such as %s, is %.32q", previous, c.To)}
	}
	if c.release() != previous {
		return fmt.Errorf("a rollback is unsafe: this release goes back only to %s; an earlier release needs a backup from its time", previous)
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	companies, err := db.CompaniesWithRulesAbove(ctx, storedrules.PreviousVersion)
	if err != nil {
		return err
	}
	if len(companies) > 0 {
		return fmt.Errorf("a rollback is unsafe: %s cannot read the rules of these companies: %s", previous, strings.Join(companies, ", "))
	}
	fmt.Fprintf(out, "%[1]s can read the rules of every company. It does not start with node settings that are newer than it: run the\n"+
		"`doctor` of %[1]s with each node's settings first.\n", previous)
	return nil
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

func printUpgrade(ctx context.Context, out io.Writer, db *store.DB) error {
	u, err := db.Upgrade(ctx)
	at := u.FinalizedAt.Format(time.RFC3339)
	switch {
	case err != nil:
		return err
	case u.FinalizedAt.IsZero():
		fmt.Fprintln(out, "not finalized: days and changes are stored as JSON")
	case u.JSONChanges:
		fmt.Fprintf(out, "finalized at %s: new days are compact, and new changes are JSON\n", at)
	default:
		fmt.Fprintf(out, "finalized at %s: new days and changes are compact\n", at)
	}
	older, _, err := db.OlderConnections(ctx)
	if older > 0 {
		fmt.Fprintf(out, "an older release has %d connections to the database: upgrade or stop its nodes and commands\n", older)
	}
	return err
}
