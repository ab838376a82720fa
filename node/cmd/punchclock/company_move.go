package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/cluster/rehome"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// moveTimeout stops a move that was left running and forgotten. A region of 100,000 companies takes some hours, and a
// command that timed out can be run again.
const moveTimeout = 24 * time.Hour

// moving holds the flags of both commands that move companies.
type moving struct {
	database
	To    string `help:"Region that becomes the home." required:""`
	Batch int    `help:"Maximum number of punches that one transaction moves." default:"${move_batch}"`
}

// run calls do with a Mover that moves up to parallel companies at the same time. It prints the result of do.
func (c *moving) run(
	ctx context.Context, out io.Writer, parallel int,
	do func(context.Context, *rehome.Mover, region.Name) (result string, err error),
) error {
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	to, err := region.ParseName(c.To)
	if err != nil {
		return fmt.Errorf("--to: %w", err)
	}

	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	telemetry, err := tracing.Setup(ctx, tracing.Config{Service: "punchclock move", Version: node.Version, Log: log})
	if err != nil {
		return err
	}
	defer telemetry.Shutdown(context.WithoutCancel(ctx)) //nolint:errcheck // it logs its failure

	db, err := c.open(ctx, parallel)
	if err != nil {
		return err
	}
	defer db.Close()

	bar := progress{terminal: term.IsTerminal(int(os.Stderr.Fd())), began: time.Now()}
	deps := rehome.Deps{Store: db, By: c.actor(), Log: log, Meter: telemetry.MeterProvider, Progress: bar.add}
	mover, err := rehome.New(rehome.Config{Batch: c.Batch, Parallel: parallel}, deps)
	if err != nil {
		return err
	}

	result, err := do(ctx, mover, to)
	if ctx.Err() != nil {
		err = errors.New("interrupted; run the same command again to continue")
	}
	bar.end()
	_, writeErr := io.WriteString(out, result)
	return errors.Join(err, writeErr)
}

// progress shows the state of a move on standard error: one line that changes on a terminal, or else a line every few
// seconds.
type progress struct {
	terminal bool
	began    time.Time

	mu   sync.Mutex // guards the rest
	sum  rehome.Progress
	next time.Duration
}

func (s *progress) add(p rehome.Progress) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sum.Found += p.Found
	s.sum.Companies += p.Companies
	s.sum.Rows += p.Rows
	s.sum.Attendance += p.Attendance
	// Outside a terminal, print a line only every few seconds, to keep a log short.
	every := 5 * time.Second
	begin := ""
	end := "\n"
	if s.terminal {
		// On a terminal, overwrite the previous line ten times a second.
		every = 100 * time.Millisecond
		begin = "\r\x1b[K"
		end = ""
	}

	elapsed := time.Since(s.began)
	if elapsed < s.next {
		return
	}
	s.next = elapsed + every
	companies := ""
	if s.sum.Found > 0 {
		companies = fmt.Sprintf("%d of %d companies, ", s.sum.Companies, s.sum.Found)
	}
	fmt.Fprintf(os.Stderr, "%s%.0fs: %s%s%s", begin, elapsed.Seconds(), companies, carried(s.sum.Rows, s.sum.Attendance), end)
}

// carried describes how many rows a move has carried. A company without attendance has only punches.
func carried(punches, attendance int) string {
	if attendance == 0 {
		return fmt.Sprintf("%d punches carried", punches)
	}
	return fmt.Sprintf("%d punches and %d rows of attendance carried", punches, attendance)
}

// end clears the progress line on a terminal, to make room for the result.
func (s *progress) end() {
	if s.terminal {
		fmt.Fprint(os.Stderr, "\r\x1b[K")
	}
}

// moveCommand is `punchclock company move`.
type moveCommand struct {
	moving
	ID string `arg:"" help:"Company's id."`
}

// Run implements the command.
func (c *moveCommand) Run(ctx context.Context, out io.Writer) error {
	return c.run(ctx, out, 1, func(ctx context.Context, m *rehome.Mover, to region.Name) (string, error) {
		r, err := m.Company(ctx, c.ID, to)
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("company %s has its home in %s (epoch %d), %s\n", c.ID, r.Home, r.Epoch, carried(r.Rows, r.Attendance)), nil
	})
}

// moveHomesCommand is `punchclock region move-homes`.
type moveHomesCommand struct {
	moving
	From     string `arg:"" help:"Region whose companies move."`
	Parallel int    `help:"Number of companies that move at the same time." default:"${move_parallel}"`
}

// Run implements the command.
func (c *moveHomesCommand) Run(ctx context.Context, out io.Writer) error {
	from, err := region.ParseName(c.From)
	if err != nil {
		return err
	}
	return c.run(ctx, out, c.Parallel, func(ctx context.Context, m *rehome.Mover, to region.Name) (string, error) {
		// The summary is printed even after an error, because some companies may have moved.
		s, err := m.Region(ctx, from, to)
		return fmt.Sprintf("%d companies left %s, %d failed, %s\n", s.Companies, from, s.Failed, carried(s.Rows, s.Attendance)), err
	})
}

// moveDefaults returns the values of the variables that the default tags above refer to.
func moveDefaults() map[string]string {
	d := rehome.DefaultConfig()
	return map[string]string{"move_batch": fmt.Sprint(d.Batch), "move_parallel": fmt.Sprint(d.Parallel)}
}
