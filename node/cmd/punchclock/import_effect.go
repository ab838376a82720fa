package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/roster"
)

// previewPatience is how long a dry run compares days. It allows for a database in another region.
const previewPatience = 2 * time.Minute

// withPreview returns a context that collects what a dry run would store, and a function that prints the effect of all that.
// For a change that is no dry run, the function prints nothing.
func withPreview(ctx context.Context, db *crdb.DB, how roster.Change) (context.Context, func(io.Writer) error) {
	if !how.DryRun {
		return ctx, func(io.Writer) error { return nil }
	}
	var draft effect.Draft
	return change.WithObserver(ctx, draft.AddPlan), func(out io.Writer) error {
		home, err := db.Home(ctx, how.Company)
		if err != nil {
			return err
		}
		scope := effect.Scope{Home: home.Region, Company: how.Company, Today: how.Today, Now: time.Now(), Patience: previewPatience}
		setup, err := db.WageSetup(ctx, string(home.Region), how.Company)
		if err != nil {
			return fmt.Errorf("read the options of wages: %w", err)
		}
		if setup.InUse {
			scope.Prices = &setup.Options
		}
		impact, err := draft.Preview(ctx, db, scope)
		if err != nil {
			return fmt.Errorf("work out the effect: %w", err)
		}
		_, err = fmt.Fprintln(out, impact)
		return err
	}
}
