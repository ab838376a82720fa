package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/install/pgbackup"
)

// upgradeInstallCommand is `punchclock upgrade install`. It has no flag for the database, so that a PUNCHCLOCK_DATABASE_URL in the
// shell of whoever installs the package cannot lead it to another one.
type upgradeInstallCommand struct{}

// Run implements the command.
func (c *upgradeInstallCommand) Run(ctx context.Context, out io.Writer) error {
	m, err := firstrun.Detect("")
	if err != nil && os.Geteuid() == 0 {
		return err
	}
	if !m.Service {
		return errors.New("this command needs sudo and the systemd service; without the service, stop the node and run `punchclock init`")
	}
	// dpkg regards the package as unfinished until its script has succeeded.
	resume := "sudo punchclock upgrade install"
	if os.Getenv("DPKG_MAINTSCRIPT_PACKAGE") != "" {
		resume = "sudo dpkg --configure punchclock"
	}
	return newUpgrade(out, m, resume).Install(ctx)
}

// newUpgrade returns an upgrade whose backup is made like the machine's other backups.
func newUpgrade(out io.Writer, m firstrun.Machine, resume string) firstrun.Upgrade {
	backUp := func(ctx context.Context, url string) error {
		job, err := newBackupJob(ctx, out, url, m.Folder)
		if err != nil {
			return err
		}
		return job.RunBeforeUpgrade(ctx, pgbackup.DefaultPatience())
	}
	return firstrun.Upgrade{Machine: m, BackUp: backUp, Resume: resume, Out: out}
}

// resumeInit says how to continue an upgrade that init has begun. `docker compose up` alone would replace the old node before setup runs.
func resumeInit(m firstrun.Machine) string {
	if m.Container {
		return "docker compose run --rm setup && docker compose up -d"
	}
	command := fmt.Sprint("punchclock init --folder ", shellWord(m.Folder))
	if os.Geteuid() == 0 {
		return "sudo " + command
	}
	return command
}
