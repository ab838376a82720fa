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
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// upgradeCommand is `punchclock upgrade`.
type upgradeCommand struct {
	Status   upgradeStatusCommand   `cmd:"" help:"Show the deployment's version, when it will rise, and how many companies await one-time corrections."`
	Install  upgradeInstallCommand  `cmd:"" help:"Move this machine's service to the installed release, as the package does. If 'init' has made a local database that needs a migration, back it up and migrate it first. Safe to repeat."`
	Check    upgradeCheckCommand    `cmd:"" help:"Check whether the previous release can still be installed. Exit status 1: the version has been raised."`
	Finalize upgradeFinalizeCommand `cmd:"" help:"Raise the deployment's version now, which ends the time for a rollback. Use the migrator's account."`
	Hold     upgradeHoldCommand     `cmd:"" help:"Keep the deployment's version from rising by itself. Use the migrator's account."`
	Resume   upgradeResumeCommand   `cmd:"" help:"End a hold. If the rollback window has passed meanwhile, the version rises within seconds. Use the migrator's account."`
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
	const previous = upgrade.PreviousRelease
	if c.release() == "" {
		return &client.ExitError{Status: exitInvalid, Err: fmt.Errorf("--to: must be a version such as %s, is %.32q", previous, c.To)}
	}
	if c.release() != previous {
		return fmt.Errorf("a rollback is unsafe: this release goes back only to %s; an earlier release needs a backup from its time", previous)
	}
	_, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if db.Deployed().Raised() {
		return fmt.Errorf("a rollback is unsafe: the deployment has version %d, on which %s does not start; it needs a backup from its time",
			db.Deployed(), previous)
	}
	fmt.Fprintf(out, "the deployment's version has not been raised, so you can roll back by installing %s\n", previous)
	return nil
}

type upgradeFinalizeCommand struct {
	database
	Force   bool   `help:"Raise the version although an older node is seen, or nothing can tell. Such a node still takes punches, but cannot show or calculate hours."`
	Changes string `enum:"keep,compact,json" default:"keep" help:"Instead of raising the version, choose the format of new rows in the table changes: compact, or json for a changefeed on that table."`
}

// Run implements the command.
func (c *upgradeFinalizeCommand) Run(ctx context.Context, out io.Writer) error {
	return c.editUpgrade(ctx, out, func(s *store.UpgradeState, older connections) error {
		if c.Changes != "keep" {
			s.JSONChanges = c.Changes == "json"
			return nil
		}
		if !s.Version.Raised() && !c.Force {
			if err := older.checkNone(s); err != nil {
				return err
			}
		}
		s.Raise()
		return nil
	})
}

// connections is what the database shows of older releases.
type connections struct {
	count int
	known bool
}

// checkNone returns an error if the new nodes or the database see an older release, or if neither of them can tell.
func (older connections) checkNone(s *store.UpgradeState) error {
	reported := s.Window.Current(s.Now)
	switch {
	case reported && s.Window.Older != "":
		return fmt.Errorf("the node %s runs an older release: upgrade or stop it first (`punchclock status` lists the nodes)", s.Window.Older)
	case older.count > 0:
		return fmt.Errorf("an older release has %d connections to the database: upgrade or stop its nodes and commands first "+
			"(`punchclock status` lists the nodes)", older.count)
	case !reported && !older.known:
		return errors.New("no node of this release has reported yet, and this database does not show whether older nodes run: " +
			"upgrade the nodes first, or repeat with --force if all nodes are stopped")
	}
	return nil
}

type upgradeHoldCommand struct{ database }

// Run implements the command.
func (c *upgradeHoldCommand) Run(ctx context.Context, out io.Writer) error {
	return c.editUpgrade(ctx, out, func(s *store.UpgradeState, _ connections) error {
		if s.Version.Raised() {
			return errors.New("the deployment already has the newest version, so there is nothing to hold back")
		}
		s.Window.Held = true
		return nil
	})
}

type upgradeResumeCommand struct{ database }

// Run implements the command.
func (c *upgradeResumeCommand) Run(ctx context.Context, out io.Writer) error {
	return c.editUpgrade(ctx, out, func(s *store.UpgradeState, _ connections) error {
		s.Window.Held = false
		return nil
	})
}

// editUpgrade changes the state of the upgrade, and prints the result.
func (d *database) editUpgrade(ctx context.Context, out io.Writer, edit func(*store.UpgradeState, connections) error) error {
	ctx, db, done, err := d.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	var older connections
	if older.count, older.known, err = db.OlderConnections(ctx); err != nil {
		return err
	}
	if _, err := db.EditUpgrade(ctx, func(s *store.UpgradeState) error { return edit(s, older) }); err != nil {
		return err
	}
	return printUpgrade(ctx, out, db)
}

func printUpgrade(ctx context.Context, out io.Writer, db *store.DB) error {
	s, err := db.UpgradeState(ctx)
	if err != nil {
		return err
	}
	if s.Version.Raised() {
		left, err := db.CountUncorrected(ctx)
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "version      %d, finalized at %s\n", s.Version, s.RaisedAt.Format(time.RFC3339))
		fmt.Fprintf(out, "corrections  %s\n", upgrade.DescribeCorrections(left))
	} else {
		fmt.Fprintf(out, "version      %d of %d, so you can still roll back to %s\n", s.Version, upgrade.Newest, upgrade.PreviousRelease)
		fmt.Fprintf(out, "window       %s\n", s.Window.Describe(s.Now))
	}
	form := "compact"
	if s.JSONChanges {
		form = "JSON"
	}
	fmt.Fprintf(out, "changes      new rows are %s\n", form)
	older, _, err := db.OlderConnections(ctx)
	if older > 0 {
		fmt.Fprintf(out, "an older release has %d connections to the database: upgrade or stop its nodes and commands\n", older)
	}
	return err
}
