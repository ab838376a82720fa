package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/user"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// switching holds the flags of the commands that change a company.
type switching struct {
	acting
	ID string `arg:"" name:"company" help:"Company's id."`
}

// acting holds the flags of the commands that change something.
type acting struct {
	database
	By string `help:"Who makes the change, for the audit log and 'company show'. The default is this account and host."`
}

// actor returns the operator whom --by names, or else this account. The name is not verified; the rights of the database
// account decide what the command may do.
func (c *acting) actor() access.Actor {
	if c.By == "" {
		return c.database.actor()
	}
	return access.Operator(c.By)
}

// actor returns this account as the operator of a command that has no --by.
func (*database) actor() access.Actor { return access.Operator(account()) }

// account returns the current user and host as user@host.
func account() string {
	name := "unknown"
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	if host, err := os.Hostname(); err == nil {
		name += "@" + host
	}
	return name
}

// suspendCommand is `punchclock company suspend`.
type suspendCommand struct {
	switching
	Reason string    `help:"Reason, for other operators. Devices do not see it."`
	Until  time.Time `help:"Time at which the suspension ends by itself, RFC 3339. Without it, it lasts until 'company resume'." format:"2006-01-02T15:04:05Z07:00"`
}

// Run implements the command.
func (c *suspendCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.Suspend(ctx, c.actor(), c.ID, store.Suspension{Until: c.Until, Reason: c.Reason})
	if err != nil {
		return err
	}
	return printSwitched(out, &company, "is suspended "+untilOrResumed(&company)+"; its devices keep their punches")
}

// resumeCommand is `punchclock company resume`.
type resumeCommand struct{ switching }

// Run implements the command.
func (c *resumeCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.Resume(ctx, c.actor(), c.ID)
	if err != nil {
		return err
	}
	return printSwitched(out, &company, "is not suspended; its devices send their punches when they ask next, mostly within 20 minutes")
}

// limitCommand is `punchclock company limit`.
type limitCommand struct {
	switching
	Rate string `arg:"" help:"Punches a second that each node accepts, or none for no limit. The limit of the whole cluster is this rate times the number of nodes."`
}

// Run implements the command.
func (c *limitCommand) Run(ctx context.Context, out io.Writer) error {
	rate, err := parseRate(c.Rate)
	if err != nil {
		return err
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.LimitRate(ctx, c.actor(), c.ID, rate)
	if err != nil {
		return err
	}
	if rate == 0 {
		return printSwitched(out, &company, "has no limit")
	}
	return printSwitched(out, &company, fmt.Sprintf("may send %d punches a second to each node", rate))
}

// parseRate returns 0 for the word "none". It refuses the number 0, which a reader would take for a suspension.
func parseRate(s string) (int, error) {
	if s == "none" {
		return 0, nil
	}
	rate, err := strconv.Atoi(s)
	if err != nil || rate < 1 {
		return 0, punch.InvalidField("rate", "must be 1 to %d punches a second, or none, is %q", store.MaxRateLimit, s)
	}
	return rate, nil
}

// printSwitched prints the company's new state, and when the nodes apply it.
func printSwitched(out io.Writer, c *store.Company, now string) error {
	when := fmt.Sprintf("all nodes obey since epoch %d", c.Epoch)
	if c.MovingFrom != "" {
		when = "the company is moving, so nodes obey after their next read of the company, within a minute"
	}
	_, err := fmt.Fprintf(out, "company %s %s; %s\n", c.ID, now, when)
	return err
}

func untilOrResumed(c *store.Company) string {
	if c.SuspendedUntil == nil {
		return "until it is resumed"
	}
	return "until " + c.SuspendedUntil.UTC().Format(time.RFC3339)
}

// suspension returns the text of a company's SUSPENDED column.
func suspension(c *store.Company) string {
	switch {
	case !c.SuspendedAt(time.Now()):
		return "no"
	case state.OfSuspension(c.Reason) != state.Suspended:
		return string(state.OfSuspension(c.Reason))
	case c.SuspendedUntil == nil:
		return "yes"
	default:
		return untilOrResumed(c)
	}
}

// limit returns the text of a company's LIMIT column.
func limit(c *store.Company) string {
	if c.RateLimit == 0 {
		return "none"
	}
	return fmt.Sprintf("%d/s", c.RateLimit)
}

func printSwitches(out io.Writer, c *store.Company) {
	suspended := suspension(c)
	if c.Suspended && suspended == "no" {
		suspended = "no, the suspension has ended"
	}
	fmt.Fprintf(out, "suspended    %s\n", suspended)
	if c.Reason != "" {
		fmt.Fprintf(out, "reason       %s\n", usertext.Line(c.Reason))
	}
	rate := limit(c)
	if c.RateLimit > 0 {
		rate += " for each node"
	}
	fmt.Fprintf(out, "limit        %s\n", rate)
	if c.SwitchedAt != nil {
		fmt.Fprintf(out, "switched     %s by %s\n", c.SwitchedAt.UTC().Format(time.RFC3339), c.SwitchedBy)
	}
}

// allCompaniesCommand is `punchclock company complete`.
type allCompaniesCommand struct {
	database
	ResendSince time.Time `help:"Ask devices to resend the punches that were recorded since this time, RFC 3339. A restore asks them by itself, so use this only to name an earlier time. The command may be repeated with this flag." format:"2006-01-02T15:04:05Z07:00"`
	StopWaiting bool      `help:"Let the totals of all companies count as complete again, once devices have resent their punches. Without this flag, each company's owner decides when."`
}

// Run implements the command.
func (c *allCompaniesCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if c.ResendSince.After(time.Now()) {
		return fmt.Errorf("--resend-since: %s is in the future, so no device would resend", c.ResendSince.Format(time.RFC3339))
	}

	changed, err := db.CompaniesComplete(ctx, time.Time{})
	if err != nil {
		return err
	}
	asked, err := resendSince(ctx, db)
	if err != nil {
		return err
	}
	// The restore has already asked devices to resend. A later --resend-since must not replace that request, because some
	// devices may not have seen it yet.
	if !c.ResendSince.IsZero() && (!changed || c.ResendSince.Before(asked)) {
		if _, err := db.CompaniesComplete(ctx, c.ResendSince); err != nil {
			return err
		}
		asked = c.ResendSince
	}

	switch {
	case changed:
		fmt.Fprintln(out, "from now on nodes refuse punches of unknown companies for good, and deliver to webhooks again")
		fmt.Fprintln(out, "a company's own webhooks, retention and erasures still wait for its owners; see `punchclock company reviews`")
	case c.ResendSince.IsZero() && !c.StopWaiting:
		fmt.Fprintln(out, "nothing to do: the database lacks no company")
	}
	printResending(out, asked)
	if c.StopWaiting {
		return stopWaiting(ctx, c.actor(), out, db)
	}
	if changed {
		fmt.Fprintln(out, "a company's totals are incomplete until its owner stops waiting on the page Today; --stop-waiting does it for all")
	}
	return nil
}

// stopWaiting retires board.RestoreSource in every company, so that totals no longer wait for devices to resend.
func stopWaiting(ctx context.Context, by access.Actor, out io.Writer, db *store.DB) error {
	companies, err := companiesWithData(ctx, db)
	if err != nil {
		return err
	}
	for _, company := range companies {
		if err := db.RetireSource(ctx, by, company, board.RestoreSource, false); err != nil && punch.CodeOf(err) != punch.NotFound {
			return fmt.Errorf("company %s: %w; run the command again", company, err)
		}
	}
	_, err = fmt.Fprintln(out, "no company's totals wait for a restore any longer")
	return err
}

// resendSince returns since when devices are asked to resend, or the zero time.
func resendSince(ctx context.Context, db *store.DB) (time.Time, error) {
	if _, err := db.Switches(ctx); err != nil || db.ResendSince() == "" {
		return time.Time{}, err
	}
	return time.Parse(time.RFC3339, db.ResendSince())
}

func printResending(out io.Writer, since time.Time) {
	if !since.IsZero() {
		fmt.Fprintf(out, "devices are asked to resend what was recorded since %s\n"+
			"phones, kiosks, gateways and `punchclock punch` do so by themselves when they next reach a node\n", since.UTC().Format(time.RFC3339))
	}
}

// missingCompaniesCommand is `punchclock company incomplete`.
type missingCompaniesCommand struct{ database }

// Run implements the command.
func (c *missingCompaniesCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if _, err := db.CompaniesIncomplete(ctx); err != nil {
		return err
	}
	asked, err := resendSince(ctx, db)
	if err != nil {
		return err
	}
	printResending(out, asked)
	fmt.Fprintln(out, "devices of unknown companies keep their punches")
	return printStepsAfterRestore(out, startAfterRestore, asked)
}
