package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
)

// presetCommand is `punchclock preset`.
type presetCommand struct {
	List  presetList  `cmd:"" help:"List the presets, with the legal rules that each one implements and those that it leaves out."`
	Apply presetApply `cmd:"" help:"Set a company's breaks, lunches, overtime and legal limits from a preset. Other settings are kept."`
}

const notAdvice = "Presets are starting values, not legal advice. A schedule's own rules take precedence."

type presetList struct{}

// Run implements the command.
func (presetList) Run(out io.Writer) error {
	return printPresets(out, settings.Presets()...)
}

func printPresets(out io.Writer, list ...settings.Preset) error {
	for _, p := range list {
		fmt.Fprintf(out, "%s: %s\n", p.Name, p.Title)
		for _, rule := range p.Follows {
			fmt.Fprintln(out, "  follows", rule)
		}
		for _, gap := range p.LeavesOut {
			fmt.Fprintln(out, "  leaves out", gap)
		}
		if p.BankWarning != "" {
			fmt.Fprintln(out, "  on overtime_bank:", p.BankWarning)
		}
	}
	_, err := fmt.Fprintln(out, notAdvice)
	return err
}

type presetApply struct {
	rostering
	Preset  string           `arg:"" help:"Name of the preset: us-federal, california, germany, china or none."`
	Company string           `help:"Company's id." required:""`
	From    *attendance.Date `help:"First date under the new rules. By default today, or the start for a company without earlier punches. A past date needs --rebuild." placeholder:"DATE"`
	DryRun  bool             `help:"Show what would change, and store nothing."`
}

// Run implements the command.
func (c *presetApply) Run(ctx context.Context, out io.Writer) error {
	preset, err := settings.FindPreset(c.Preset)
	if err != nil {
		return err
	}
	if err := printPresets(out, preset); err != nil {
		return err
	}
	return c.save(ctx, out, roster.Change{Company: c.Company, DryRun: c.DryRun}, func(ctx context.Context, in rosterfile.Import) (rosterfile.Result, error) {
		var result rosterfile.Result
		db := in.Store.(*store.DB)
		versions, err := db.Settings(ctx, c.Company)
		if err != nil {
			return result, err
		}
		if err := warnOfOwnRules(ctx, db, c.Company); err != nil {
			return result, err
		}
		if preset.ExceedsBank(versions[len(versions)-1].Pay) {
			fmt.Fprintln(os.Stderr, "warning: the company keeps its overtime_bank. "+preset.BankWarning)
		}

		request := *in.Request
		request.Change = in.Change
		plan, err := db.Apply(ctx, &request, change.Company{Rules: settings.Choices{Preset: &preset.Name}, From: c.From})
		if err != nil {
			return result, err
		}
		if len(plan.Outcomes) == 0 {
			fmt.Fprintln(out, "the settings already follow this preset")
		}
		result.Unit = "entry"
		result.Read = len(plan.Outcomes)
		for _, outcome := range plan.Outcomes {
			if outcome.State == roster.Created {
				result.Created++
			} else {
				result.Changed++
			}
		}
		return result, nil
	})
}

// warnOfOwnRules warns of each schedule that has its own break or overtime rules, which take precedence over the
// preset's.
func warnOfOwnRules(ctx context.Context, db *store.DB, company string) error {
	home, err := db.Home(ctx, company)
	if err != nil {
		return err
	}
	for q := (roster.Query{Company: company, Kind: roster.Schedules, Limit: 500}); ; {
		page, _, err := db.RosterPage(ctx, string(home.Region), q, board.Look{Fresh: true})
		for _, entry := range page.Entries {
			s, err := attendance.ParseSchedule(entry)
			if err != nil {
				return err
			}
			if s.IgnoreCompanyPay || s.BreakRules != nil || s.Overtime != (attendance.Overtime{}) || len(s.Breaks)+len(s.OvertimeTiers) > 0 {
				fmt.Fprintf(os.Stderr, "warning: schedule %q from %s has its own break or overtime rules, which replace the preset's\n", s.Name, s.EffectiveFrom)
			}
		}
		if q.After = page.Next; err != nil || len(q.After) == 0 {
			return err
		}
	}
}
