package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/install/companies"
	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
)

// companyCommand is `punchclock company`.
type companyCommand struct {
	Create     createCommand           `cmd:"" help:"Create a company. Every node knows it at once."`
	Serve      signUpCommand           `cmd:"" help:"Serve an API on 127.0.0.1 with which the server of a sign-up page creates companies and gets their owners' links. It runs until Ctrl-C."`
	List       listCommand             `cmd:"" help:"List companies."`
	Show       showCommand             `cmd:"" help:"Show one company."`
	Move       moveCommand             `cmd:"" help:"Move a company and its punches to another home region. It can punch meanwhile, though punches may be delayed briefly. After an interruption, run the same command again."`
	SetZone    setZoneCommand          `cmd:"" name:"set-zone" help:"Correct a company's time zone. Punches that are stored afterwards get the new zone, and stored punches keep theirs. If the company has saved settings, first change their zone with 'company settings', or this command refuses. Otherwise all days get the new zone, and changing past days needs --rebuild. Run it as punchclock_migrator."`
	Suspend    suspendCommand          `cmd:"" help:"Make all nodes refuse a company's punches with 503, so that its devices keep them. Reads go on. Run it as punchclock_migrator."`
	Resume     resumeCommand           `cmd:"" help:"End the suspension of a company. Its devices send their punches at their next retry, mostly within 20 minutes."`
	Limit      limitCommand            `cmd:"" help:"Limit the punches a second that each node takes from a company's devices. Punches above the limit are refused with 429, and devices keep them."`
	Settings   settingsCommand         `cmd:"" help:"Print a company's attendance rules, or import a new version of them."`
	Complete   allCompaniesCommand     `cmd:"" help:"Declare that a restored database has all its companies again. Until then, webhooks and deleting wait, and devices of a company that the database lacks keep their punches. Afterwards, nodes refuse those punches permanently. Run it as punchclock_migrator."`
	Incomplete missingCompaniesCommand `cmd:"" help:"Declare that the database was restored from its files, as with pgBackRest or a disk snapshot. Run it before any node starts. Devices are asked to resend their punches, and open pay periods become incomplete. Until 'company complete', devices of a company that the database lacks keep their punches. Run it as punchclock_migrator or as an administrator."`
	Reviews    reviewsCommand          `cmd:"" help:"List the owners who have not reviewed their company since a restore. Until they have, its own webhooks, retention and erasures wait."`
	Release    releaseCommand          `cmd:"" help:"Let the webhooks, API keys and inspectors' links of restored companies go on without their owners' review. With --deleting, one company's retention and erasures go on too."`
	Export     exportCompanyCommand    `cmd:"" help:"Write all of a company's data and seals into a ZIP file, without its secrets."`
	Leaving    leavingCommand          `cmd:"" help:"List the companies that have asked to be closed, and those that are closed and not erased."`
	Close      closeCommand            `cmd:"" help:"Close a company that is leaving. It takes no punches and no edits, and sends nothing, but can still be read and exported. Run it as punchclock_migrator."`
	Reopen     reopenCommand           `cmd:"" help:"Reopen a closed company that has not been erased. Run it as punchclock_migrator."`
	Erase      eraseCompanyCommand     `cmd:"" help:"Erase all data of a company that has been closed for 30 days. This cannot be undone. After an interruption, run the same command again. Run it as punchclock_migrator."`
	Import     importCommand           `cmd:"" help:"Create companies from a CSV file or .xlsx workbook with the columns company,name,home_region,time_zone. One line is one company. Each line is counted as created, unchanged or refused. Refused lines are named by their number."`
}

type createCommand struct {
	database
	ID         string `arg:"" help:"Company's id: 1 to 64 of letters, digits, '.', '_' and '-'."`
	Name       string `help:"Company's name." required:""`
	HomeRegion string `help:"Region that stores its punches." required:""`
	TimeZone   string `help:"IANA time zone, such as Europe/Berlin." required:""`
}

// Run implements the command.
func (c *createCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company := store.Company{ID: c.ID, Name: c.Name, HomeRegion: c.HomeRegion, TimeZone: c.TimeZone}
	if err := firstrun.CreateCompany(ctx, db, c.actor(), company); err != nil {
		return err
	}
	fmt.Fprintf(out, "company %s has its home in %s\n", c.ID, c.HomeRegion)
	return nil
}

type listCommand struct{ database }

// Run implements the command.
func (c *listCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "COMPANY\tHOME\tEPOCH\tZONE\tSUSPENDED\tLIMIT\tNAME")
	err = companies.Each(ctx, db, func(c store.Company) {
		fmt.Fprintf(w, "%s\t%s\t%d\t%s\t%s\t%s\t%s\n", c.ID, c.HomeRegion, c.Epoch, c.TimeZone, suspension(&c), limit(&c), usertext.Line(c.Name))
	})
	if err != nil {
		return err
	}
	return w.Flush()
}

type showCommand struct {
	database
	ID string `arg:"" help:"Company's id."`
}

// Run implements the command.
func (c *showCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.Company(ctx, c.ID)
	if err != nil {
		return err
	}
	home := company.HomeRegion
	if company.MovingFrom != "" {
		home += ", the move from " + company.MovingFrom + " has not ended"
	}
	fmt.Fprintf(out, "company      %s\nname         %s\nhome region  %s\nepoch        %d\nversion      %d\ntime zone    %s\ncreated      %s\n",
		company.ID, usertext.Line(company.Name), home, company.Epoch, company.Version, company.TimeZone, company.CreatedAt.UTC().Format(time.RFC3339))
	printSwitches(out, &company)
	// The lines above need only the company's own row, so they appear even while its home is down.
	waiting, cancel := context.WithTimeout(ctx, statesTimeout)
	defer cancel()
	report, err := db.States(waiting, c.ID)
	if err != nil {
		fmt.Fprintln(out, "states       unknown, because the company's home does not answer")
		return nil
	}
	printStates(out, &report)
	return nil
}

// statesTimeout is how long `company show` waits for a company's home.
const statesTimeout = 5 * time.Second

func printStates(out io.Writer, report *state.Report) {
	if report.States.Has(state.Recovering) {
		fmt.Fprintln(out, "recovering   until `punchclock company complete`")
	}
	if len(report.Awaited) > 0 {
		fmt.Fprintf(out, "restored     %s; waiting for %s: %s\n", timeOrDash(report.RestoredAt), awaitedOwners(report), heldBy(report))
	}
	if !report.AskedAt.IsZero() {
		fmt.Fprintf(out, "leaving      an owner asked for the closing at %s\n", timeOrDash(report.AskedAt))
	}
	if !report.ErasableFrom.IsZero() {
		fmt.Fprintf(out, "erasable     from %s\n", timeOrDash(report.ErasableFrom))
	}
}

// companiesWithData returns the ids of all companies that have not been erased, in their order.
func companiesWithData(ctx context.Context, db *store.DB) (ids []string, err error) {
	err = companies.Each(ctx, db, func(c store.Company) {
		if !c.Suspended || state.OfSuspension(c.Reason) != state.Erased {
			ids = append(ids, c.ID)
		}
	})
	return ids, err
}

type setZoneCommand struct {
	database
	ID   string `arg:"" name:"company" help:"Company's id."`
	Zone string `arg:"" help:"IANA time zone, such as Europe/Berlin."`

	Rebuild bool `help:"Accept that past days are recalculated in the new zone. Closed periods get adjustments."`
}

// Run implements the command.
func (c *setZoneCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.SetZone(ctx, c.actor(), c.ID, c.Zone, c.Rebuild)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "company %s has the time zone %s since epoch %d; punches stored before keep their zone\n",
		company.ID, company.TimeZone, company.Epoch)
	return nil
}

var errBadLines = errors.New("some lines were not imported")

type importCommand struct {
	database
	importFlags
	File *os.File `arg:"" help:"CSV file or .xlsx workbook, - for standard input."`
}

// Run implements the command.
func (c *importCommand) Run(ctx context.Context, out io.Writer) error {
	defer c.File.Close() //nolint:errcheck // it was only read
	if len(c.Means) > 0 {
		return fmt.Errorf("--means %q does not apply to a list of companies", c.Means[0])
	}
	options, err := c.options()
	if err != nil {
		return err
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	regions, err := db.Regions(ctx)
	if err != nil {
		return err
	}
	bar := importBar(c.File, "companies")
	result, err := companies.Import(ctx, c.File, companies.Deps{
		Store: db, By: c.actor(), Regions: regions, Options: options, DryRun: c.DryRun, Progress: func(n int64) { _ = bar.Set64(n) },
	})
	_ = bar.Finish() // a failure to draw the bar does not fail the import
	if result.Report == nil {
		return err
	}
	c.printReport(out, result.Report)
	printFindings(&result.Report.Findings, "line")
	for _, warning := range result.Warnings {
		fmt.Fprintln(os.Stderr, warning)
	}
	for _, refused := range result.Refused {
		fmt.Fprintln(os.Stderr, refused)
	}
	fmt.Fprintln(out, &result)
	if err == nil && len(result.Refused) > 0 {
		err = errBadLines
	}
	return err
}
