package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/store/storedrules"
)

// mostPreviews keeps the check of thousands of companies short, because each preview folds a company's history twice.
const mostPreviews = 10

const payNoRun = `First close and export the runs that are due, and save a copy of the settings, schedules, calendars and shifts that you edit.
Then pay no run of that company until you have upgraded again and put all of them back, which cancels the adjustments.
A run that is paid in between includes the adjustments of all closed runs.
`

// printAdjusted shows what following the check's advice would do to the hours of some companies. A preview that fails is only
// reported, because the verdict does not depend on it.
func (c *upgradeCheckCommand) printAdjusted(ctx context.Context, out io.Writer, db *crdb.DB, to storedrules.Release, companies []string) {
	if len(companies) > 0 {
		fmt.Fprint(out, payNoRun, "\n")
	}
	if !to.CanDowngrade() {
		fmt.Fprintf(out, "The hours that a repair changes are not worked out for %s.\n\n", to.Name)
		return
	}
	shown := c.HoursOf
	if len(shown) == 0 {
		shown = companies[:min(len(companies), mostPreviews)]
	}
	for _, company := range shown {
		impact, err := previewDowngrade(ctx, db, to, company)
		if err != nil {
			fmt.Fprintf(out, "the hours of company %q could not be worked out: %q\n\n", company, err)
			continue
		}
		fmt.Fprintf(out, "company %s, without the rules that %s cannot read\n%s\n\n", company, to.Name, impact)
	}
	if len(shown) < len(companies) {
		fmt.Fprintf(out, "Hours can change in %d companies. Name the others with --hours-of to see how.\n\n", len(companies))
	}
}

func previewDowngrade(ctx context.Context, db *crdb.DB, to storedrules.Release, company string) (*effect.Impact, error) {
	ctx, cancel := context.WithTimeout(ctx, previewPatience+commandTimeout)
	defer cancel()
	home, err := db.Home(ctx, company)
	if err != nil {
		return nil, err
	}
	var draft effect.Draft
	draft.AddRewrite(to)
	now := time.Now()
	// Tomorrow in UTC is today in the zones that are furthest east, so every day that has ended anywhere counts as past.
	today := attendance.DateOf(now.UTC()) + 1
	return draft.Preview(ctx, db, effect.Scope{Home: home.Region, Company: company, Today: today, Now: now, Patience: previewPatience})
}
