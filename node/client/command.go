package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/punch"
)

// Exit statuses of `punchclock punch`, for scripts. Status 0 is a receipt, 2 an invalid command line.
const (
	ExitRefused = 1 // the punch is in quarantine and needs a person
	ExitKept    = 3 // the punch waits in the outbox
	// ExitFailed says that the outbox failed. The punch is not kept and not known to be recorded. The person must punch
	// again, best with --id as printed.
	ExitFailed = 4
)

// ExitError is an error with an exit status of its own.
type ExitError struct {
	Status int
	Err    error
}

func (e *ExitError) Error() string { return e.Err.Error() }
func (e *ExitError) Unwrap() error { return e.Err }

// Command is `punchclock punch`, for devices without a program of their own.
type Command struct {
	Endpoint  []string      `help:"Base URLs of the service, the nearest first." placeholder:"URL"`
	Prefer    []string      `help:"Regions in order of preference. The command asks the service for their endpoints and tries them before --endpoint." placeholder:"REGION"`
	TokenFile string        `help:"File with the bearer token. The command reads it before each attempt." type:"path"`
	Wait      time.Duration `help:"How long to keep trying before the punch is left in the outbox for later." default:"30s"` // a lost region takes 20 s

	Employee string    `help:"Employee's id."`
	Kind     string    `help:"in, out, break_start, break_end or auto." default:"auto"`
	At       time.Time `help:"Time of the punch, RFC 3339. The default is now. With --correct it is the right time." format:"2006-01-02T15:04:05Z07:00"`
	Note     string    `help:"A note that is stored with the punch."`
	Job      string    `help:"Id of the job that begins with the punch."`
	Source   string    `help:"Name of the device that records the punch, such as a terminal."`
	ID       string    `name:"id" help:"Id of the punch, to repeat an earlier attempt. The default is a new id."`

	Outbox         string `help:"Folder that keeps unsent punches. The default is a folder in the user's configuration." placeholder:"DIR" type:"path"`
	OutboxMaxItems int    `help:"Most punches in the outbox, waiting and quarantined. A full outbox refuses the next punch with exit status 4." default:"10000"`
	// Without receipts a device cannot close the gap between the last backup and the loss of the service's database.
	Receipts    bool      `help:"Keep the last 20,000 receipts in receipts.jsonl of the outbox. Resending after a restore needs them." default:"true" negatable:""`
	Flush       bool      `help:"Send the waiting punches."`
	ResendSince time.Time `help:"Resend the punches that got a receipt since this time, RFC 3339. After a restore the command resends by itself, so use this only to repeat that or to name an earlier time. Punches that the service still has are not doubled." format:"2006-01-02T15:04:05Z07:00"`
	List        bool      `help:"Print the waiting punches." xor:"local"`
	Quarantine  bool      `help:"Print the quarantined punches, which the service has refused permanently, with the reasons." xor:"local"`
	Release     string    `help:"Queue a quarantined punch for the next --flush, after the cause of its refusal has been fixed." placeholder:"ID" xor:"local"`
	Correct     string    `help:"Queue a quarantined punch for the next --flush, with the time --at and a new id. The old punch stays in quarantine as evidence. This also works for a waiting punch whose time is ahead of this device's clock." placeholder:"ID" xor:"local"`
	Discard     string    `help:"Remove a quarantined punch and print it." placeholder:"ID" xor:"local"`
}

// local reports whether the command works on the outbox alone, without the service.
func (c *Command) local() bool {
	return c.List || c.Quarantine || c.Release != "" || c.Correct != "" || c.Discard != ""
}

// Validate implements the check of the command line by kong. A typing error must not end in the quarantine.
func (c *Command) Validate() error {
	switch {
	case c.Wait <= 0:
		return errors.New("--wait: must be positive")
	case c.OutboxMaxItems < 0:
		return fmt.Errorf("--outbox-max-items: must not be negative, is %d", c.OutboxMaxItems)
	case c.local() && (c.Employee != "" || c.Flush || !c.ResendSince.IsZero()):
		return errors.New("--list, --quarantine, --release, --correct and --discard need the command without --employee, --flush and --resend-since")
	case c.Correct != "" && c.At.IsZero():
		return errors.New("--correct: needs the right time in --at")
	case c.local():
		return nil
	case c.Employee == "" && !c.Flush && c.ResendSince.IsZero():
		return errors.New("--employee: is needed, or one of --flush, --resend-since, --list, --quarantine, --release, --correct, --discard")
	case len(c.Endpoint) == 0:
		return errors.New("--endpoint: is needed")
	case c.TokenFile == "":
		return errors.New("--token-file: is needed")
	case c.Employee == "":
		return nil
	}
	r, err := c.request()
	if err != nil {
		return err
	}
	// The token names the company.
	full := punch.Request{Company: "any", Employee: r.Employee, ID: r.ID, Kind: r.Kind, At: r.At, Source: r.Source, Note: r.Note, Job: r.Job}
	return full.Validate()
}

func (c *Command) request() (Request, error) {
	r := Request{Employee: c.Employee, Kind: punch.Kind(c.Kind), At: c.At, Source: c.Source, Note: c.Note, Job: c.Job}
	if c.ID != "" {
		id, err := punch.ParseID(c.ID)
		if err != nil {
			return r, fmt.Errorf("--id: %w", err)
		}
		r.ID = id
	}
	return r.WithID(), nil
}

// Run implements the command. It prints a line of JSON for each punch. Its error is an *ExitError.
func (c *Command) Run(ctx context.Context, out io.Writer) error {
	err := c.run(ctx, out)
	if _, coded := errors.AsType[*ExitError](err); err != nil && !coded {
		err = &ExitError{ExitFailed, err}
	}
	return err
}

func (c *Command) run(ctx context.Context, out io.Writer) error {
	box, boxErr := c.openOutbox()
	if boxErr != nil && c.Employee == "" {
		return boxErr
	}
	if c.local() {
		return c.runLocal(ctx, box, out)
	}
	sender, err := New(Config{Endpoints: c.Endpoint, Token: TokenFile(c.TokenFile), TotalTimeout: c.Wait})
	if err != nil {
		return errors.Join(err, boxErr)
	}
	defer sender.Close()
	if c.Employee != "" {
		err = c.punch(ctx, box, boxErr, sender, out)
	}
	if !c.ResendSince.IsZero() && boxErr == nil {
		again, failure := c.resend(ctx, box)
		if failure != nil && !errors.Is(failure, ErrNotResent) {
			return errors.Join(err, failure)
		}
		err = moreUrgent(err, failure)
		c.Flush = c.Flush || again > 0
	}
	if c.Flush && boxErr == nil {
		err = moreUrgent(err, c.flush(ctx, box, sender, out))
	}
	if !c.Flush && boxErr == nil && err == nil && box.resendDue() {
		// Scripts take the output and the exit status for those of the person's own punch, so this flush changes neither.
		if failure := c.flush(ctx, box, sender, io.Discard); failure != nil {
			c.log().WarnContext(ctx, "not all punches were sent again after the restore; run the command with --flush", "error", failure)
		}
	}
	return err
}

// moreUrgent returns the error whose exit status a script must get. A punch that waits is the least urgent.
func moreUrgent(a, b error) error {
	if a == nil {
		return b
	}
	if x, ok := errors.AsType[*ExitError](a); ok && x.Status == ExitKept && b != nil {
		return b
	}
	return a
}

func (c *Command) openOutbox() (*Outbox, error) {
	if c.Outbox == "" {
		dir, err := os.UserConfigDir() // not the cache, which programs may empty
		if err != nil {
			return nil, fmt.Errorf("--outbox: is needed: %w", err)
		}
		c.Outbox = filepath.Join(dir, "punchclock", "outbox")
	}
	company := ""
	if token, err := TokenFile(c.TokenFile)(context.Background()); err == nil {
		company = bearer.Company(token)
	}
	return OpenOutbox(OutboxConfig{
		Dir: c.Outbox, Company: company, Source: c.Source, MaxItems: c.OutboxMaxItems, Receipts: c.Receipts, Log: c.log(),
	})
}

// log writes to standard error, for the operator of the device. Standard output has the punches.
func (*Command) log() *slog.Logger { return slog.New(slog.NewTextHandler(os.Stderr, nil)) }

// punch sends or keeps a punch. boxErr says why there is no outbox. The punch is sent all the same, because with a receipt
// nothing is lost.
func (c *Command) punch(ctx context.Context, box *Outbox, boxErr error, sender *Client, out io.Writer) error {
	r, err := c.request()
	if err != nil {
		return err
	}
	if len(c.Prefer) > 0 {
		if boxErr == nil {
			_ = box.Put(ctx, r) // before any request; box.Punch repeats it and returns its error
		}
		c.refresh(ctx, sender)
	}
	var receipt Receipt
	if boxErr == nil {
		receipt, err = box.Punch(ctx, sender, r)
	} else {
		receipt, err = sender.Punch(ctx, r)
	}
	if err == nil {
		if boxErr != nil {
			c.log().WarnContext(ctx, "there is no outbox; the service recorded the punch", "id", r.ID.String(), "error", boxErr)
		}
		return printReceipt(out, &receipt)
	}
	e := Entry{Request: r}
	refusal, answered := errors.AsType[*Error](err)
	switch {
	case boxErr != nil || !answered || errors.Is(err, ErrNotKept):
		err = &ExitError{ExitFailed, errors.Join(boxErr, err)}
		return errors.Join(err, printEntry(out, "lost", &e, refusal))
	case refusal.Final:
		err = &ExitError{ExitRefused, fmt.Errorf("refused for good, kept in the quarantine of %s: %w", c.Outbox, err)}
		return errors.Join(err, c.printQuarantined(ctx, box, out, &e))
	default:
		err = &ExitError{ExitKept, fmt.Errorf("kept in %s for later: %w", c.Outbox, err)}
		return errors.Join(err, printEntry(out, "waiting", &e, refusal))
	}
}

// refresh asks for the endpoints of the preferred regions. Without an answer the command uses --endpoint.
func (c *Command) refresh(ctx context.Context, sender *Client) {
	const timeout = 2 * time.Second // a person stands at the gate
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_ = sender.Refresh(ctx, c.Prefer)
}

// askForRestore makes a request for an empty outbox, which would otherwise get no response that could tell it of a
// restore. A failure is ignored, because the next flush asks again.
func askForRestore(ctx context.Context, box *Outbox, sender *Client) {
	if waiting, _, err := box.Len(ctx); err != nil || waiting > 0 || box.resendSince.Load() != nil || !box.hasReceipts() {
		return
	}
	// Each endpoint gets one short attempt, so that a device that is offline does not wait when it has nothing to send.
	const timeout = 5 * time.Second
	for _, endpoint := range sender.cfg.Endpoints {
		attempt, cancel := context.WithTimeout(box.listening(ctx), min(timeout, sender.cfg.TotalTimeout))
		_, failure := sender.send(attempt, endpoint, http.MethodGet, "/v1/regions", nil, maxBatchBytes)
		cancel()
		if failure == nil {
			return
		}
	}
}

func (c *Command) flush(ctx context.Context, box *Outbox, sender *Client, out io.Writer) error {
	if len(c.Prefer) > 0 {
		c.refresh(ctx, sender)
	}
	askForRestore(ctx, box, sender)
	done, err := box.Flush(ctx, sender)
	if errors.Is(err, ErrFlushing) {
		return &ExitError{ExitKept, err}
	}
	if err == nil && done.Kept == 0 {
		box.Contact(ctx, sender)
	}
	for i := range done.Receipts {
		err = errors.Join(err, printReceipt(out, &done.Receipts[i]))
	}
	for i := range done.Refused {
		err = errors.Join(err, printEntry(out, "quarantined", &done.Refused[i], nil))
	}
	switch {
	case err != nil:
		return err
	case len(done.Refused) > 0:
		return &ExitError{ExitRefused, fmt.Errorf("%d punches were refused for good, kept in the quarantine of %s; %d wait",
			len(done.Refused), c.Outbox, done.Kept)}
	case done.Kept > 0 && done.Last != nil:
		return &ExitError{ExitKept, fmt.Errorf("%d punches are kept in %s for later: %w", done.Kept, c.Outbox, done.Last)}
	case done.Kept > 0:
		return &ExitError{ExitKept, fmt.Errorf("%d punches are kept in %s for later", done.Kept, c.Outbox)}
	default:
		return nil
	}
}

// resend puts punches back into the outbox. The flush prints what becomes of each.
func (c *Command) resend(ctx context.Context, box *Outbox) (int, error) {
	again, unreadable, err := box.Resend(ctx, c.ResendSince)
	if err != nil && !errors.Is(err, ErrNotResent) {
		return again, fmt.Errorf("--resend-since: %d punches are in the outbox again; run the same command again for the others: %w", again, err)
	}
	c.log().InfoContext(ctx, "punches are sent again", "punches", again, "recorded_since", c.ResendSince)
	if unreadable > 0 {
		c.log().WarnContext(ctx, "some lines of receipts.jsonl are damaged; their punches are not sent again", "lines", unreadable)
	}
	if err != nil {
		return again, &ExitError{Status: ExitRefused, Err: fmt.Errorf(
			"--resend-since: %w; look at --quarantine, remove each with --discard, and run the same command again", err)}
	}
	return again, nil
}

// runLocal shows the outbox, or does to a quarantined punch what a person has decided.
func (c *Command) runLocal(ctx context.Context, box *Outbox, out io.Writer) error {
	switch {
	case c.List:
		entries, err := box.List(ctx)
		return errors.Join(err, printEntries(out, "waiting", entries))
	case c.Quarantine:
		entries, err := box.Quarantined(ctx)
		return errors.Join(err, printEntries(out, "quarantined", entries))
	}
	id, err := punch.ParseID(cmp.Or(c.Release, c.Correct, c.Discard))
	if err != nil {
		return fmt.Errorf("--release, --correct, --discard: %w", err)
	}
	var e Entry
	state := "discarded"
	switch {
	case c.Release != "":
		return box.Release(ctx, id)
	case c.Correct != "":
		state = "waiting"
		e, err = box.Correct(ctx, id, c.At)
	default:
		e, err = box.Discard(ctx, id)
	}
	if err != nil {
		return err
	}
	return printEntry(out, state, &e, nil)
}
