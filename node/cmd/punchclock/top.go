package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"golang.org/x/term"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/console"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// topCommand is `punchclock top`.
type topCommand struct {
	operator
	Once bool `help:"Print the current state once and exit."`
	JSON bool `help:"Print each state as a line of JSON."`
}

var errOnce = errors.New("one state is enough")

// Run implements the command. Without --once it reconnects whenever the stream ends, until ctx ends.
func (c *topCommand) Run(ctx context.Context, out io.Writer) error {
	client, err := c.client()
	if err != nil {
		return err
	}
	terminal := !c.Once && !c.JSON && term.IsTerminal(int(os.Stdout.Fd()))
	show := func(data []byte) error {
		if err := c.show(out, data, terminal); err != nil || !c.Once {
			return err
		}
		return errOnce
	}
	if terminal {
		fmt.Fprint(out, "\x1b[?1049h\x1b[?25l")       // switch to the alternate screen, and hide the cursor
		defer fmt.Fprint(out, "\x1b[?25h\x1b[?1049l") // restore both
	}

	for last := ""; ; {
		last, err = client.Events(ctx, last, show)
		refused, final := errors.AsType[*adminapi.StatusError](err)
		switch {
		case errors.Is(err, errOnce), ctx.Err() != nil && !c.Once:
			return nil
		case c.Once && err == nil:
			return errors.New("the node ended the stream before its first state")
		case c.Once, final && refused.Status < 500:
			return err
		case err != nil && terminal:
			fmt.Fprintf(out, "\r\x1b[K%s does not answer, trying again: %v", c.OpsURL, err)
		case err != nil:
			fmt.Fprintln(os.Stderr, "punchclock:", err)
		}
		routine.Sleep(ctx, time.Second) // a node that is restarting needs some time
	}
}

func (c *topCommand) show(out io.Writer, data []byte, terminal bool) error {
	var event struct{ State json.RawMessage }
	if err := json.Unmarshal(data, &event); err != nil {
		return err
	}
	if c.JSON {
		_, err := fmt.Fprintf(out, "%s\n", event.State)
		return err
	}
	var state console.State
	if err := json.Unmarshal(event.State, &state); err != nil {
		return err
	}
	var text bytes.Buffer
	screen := console.Screen{}
	if terminal {
		screen.Color = os.Getenv("NO_COLOR") == ""
		screen.Width, screen.Height, _ = term.GetSize(int(os.Stdout.Fd())) // 0 if the size is unknown
	}
	if err := screen.Write(&text, &state); err != nil || !terminal {
		_, writeErr := text.WriteTo(out)
		return errors.Join(err, writeErr)
	}
	// Each line overwrites the old one in place, because clearing the screen first would flicker.
	_, err := fmt.Fprintf(out, "\x1b[H%s\x1b[J", bytes.ReplaceAll(bytes.TrimSuffix(text.Bytes(), []byte("\n")), []byte("\n"), []byte("\x1b[K\n")))
	return err
}
