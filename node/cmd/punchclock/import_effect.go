package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/store"
)

// previewPatience is how long a dry run compares days. It allows for a database in another region.
const previewPatience = 2 * time.Minute

// previewOf collects what the dry run of an import would store, and returns a function that prints the effect of all that.
// For a change that is no dry run, the function prints nothing.
func previewOf(ctx context.Context, db *store.DB, in rosterfile.Import) func(io.Writer) error {
	how := in.Change
	if !how.DryRun {
		return func(io.Writer) error { return nil }
	}
	var draft effect.Draft
	in.Request.Observe = draft.AddPlan
	return func(out io.Writer) error {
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
