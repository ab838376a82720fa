package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/install/companies"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/region"
)

// adoptCommand is `punchclock migrate-from`.
type adoptCommand struct {
	database
	OldURL    string   `name:"from-url" help:"URL of the old deployment's database, like --database-url."`
	OldFile   string   `name:"from-url-file" help:"File that holds --from-url, for a URL with a password." type:"path"`
	Companies []string `arg:"" name:"company" optional:"" help:"Companies. The default is all companies of the old deployment."`
	Home      string   `name:"home-region" help:"Region that stores their punches from now on."`
	GiveUp    bool     `help:"Abandon the copy, and reopen in the old deployment the companies that the new one does not have yet."`
}

// Run implements the command.
func (c *adoptCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	home, err := region.ParseName(c.Home)
	if err != nil && !c.GiveUp {
		return fmt.Errorf("--home-region: %w", err)
	}

	from := c.database
	from.URL = c.OldURL
	from.URLFile = c.OldFile
	old, err := from.open(ctx, 0)
	if err != nil {
		return fmt.Errorf("the old database: %w", err)
	}
	defer old.Close()
	db, err := c.open(ctx, 0)
	if err != nil {
		return fmt.Errorf("the new database: %w", err)
	}
	defer db.Close()

	list := c.Companies
	if len(list) == 0 {
		if list, err = companiesWithData(ctx, old); err != nil {
			return err
		}
	}

	var refused, failed []error
	if !c.GiveUp {
		list, refused = c.copyTombstones(ctx, out, db, old, list)
	}
	for _, id := range list {
		if c.GiveUp {
			if err := db.Return(ctx, old, id); err != nil {
				failed = append(failed, err)
				continue
			}
			fmt.Fprintf(out, "company %s is open in the old deployment\n", id)
			continue
		}
		copied, err := db.Adopt(ctx, old, id, home)
		if err != nil {
			failed = append(failed, fmt.Errorf("%w\nwhile company %s is closed, its devices keep their punches: run the command again, or with --give-up", err, id))
			continue
		}
		if copied.Earlier {
			fmt.Fprintf(out, "company %s is in the new deployment already\n", id)
			continue
		}
		fmt.Fprintf(out, "company %s is in %s with %d punches and %d other rows\n", id, home, copied.Punches, copied.Rows)
	}
	if !c.GiveUp && len(failed) < len(list) {
		fmt.Fprintln(out, "if the old deployment sealed pay periods, add the lines of its --seal-key-file to that of the new nodes:",
			"sealing cannot continue without at least their public keys")
	}
	return errors.Join(append(refused, failed...)...)
}

// copyTombstones copies what is left of erased companies, and returns the other companies of the list. It takes all of them even
// if some companies are named, because a deployment that is moved in portions would otherwise never get them.
func (c *adoptCommand) copyTombstones(ctx context.Context, out io.Writer, db, old *store.DB, list []string) (others []string, failed []error) {
	var erased []store.Company
	err := companies.Each(ctx, old, func(company store.Company) {
		if company.Suspended && state.OfSuspension(company.Reason) == state.Erased {
			erased = append(erased, company)
		}
	})
	if err != nil {
		return nil, []error{fmt.Errorf("list the erased companies: %w", err)}
	}
	for _, company := range erased {
		list = slices.DeleteFunc(list, func(id string) bool { return id == company.ID })
		if err := db.AdoptTombstone(ctx, company, region.Name(c.Home)); err != nil {
			failed = append(failed, err)
			continue
		}
		fmt.Fprintf(out, "company %s was erased, and its id stays refused\n", company.ID)
	}
	return list, failed
}
