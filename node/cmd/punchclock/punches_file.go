package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

const (
	// maxPunchFile and maxPunchLines bound a file, which is held in memory because its layout must be known before the first
	// line is sent. Both are twenty times the memory of a large terminal or more.
	maxPunchFile  = 128 << 20
	maxPunchLines = 2_000_000
	// farAhead is how far a line may lie ahead of this machine's clock and still be sent. Nodes refuse such a line too, but
	// each batch with one would then wait for a minute.
	farAhead = 15 * time.Minute
)

// punchFile is a terminal's file as one layout reads it.
type punchFile struct {
	content  []byte
	cfg      terminal.Config
	detected bool // the columns come from the file, not from --columns
	punches  []terminal.Punch
	refusals []*terminal.Refusal
}

func readPunchFile(from io.Reader, cfg terminal.Config) (*punchFile, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(from, maxPunchFile+1))
	if err != nil {
		return nil, err
	}
	if len(content) > maxPunchFile {
		return nil, fmt.Errorf("the file has more than %d MiB; split it", maxPunchFile>>20)
	}
	f := &punchFile{content: content, cfg: cfg}
	if cfg.Format == terminal.ATTLOG {
		if err := f.chooseColumns(); err != nil {
			return nil, err
		}
	}
	if err := f.parse(); err != nil {
		return nil, err
	}
	if f.lines() == 0 {
		return nil, errors.New("the file has no punches; export it from the terminal again")
	}
	return f, nil
}

func columnsFlag(columns []string) string { return "--columns=" + strings.Join(columns, ",") }

func sameState(a, b []string) bool { return slices.Index(a, "state") == slices.Index(b, "state") }

func (f *punchFile) chooseColumns() error {
	columns, err := terminal.DetectColumns(bytes.NewReader(f.content))
	switch {
	case len(f.cfg.Columns) > 0:
		if slices.Equal(columns, terminal.USBColumns) && sameState(f.cfg.Columns, terminal.DefaultColumns) {
			fmt.Fprintf(os.Stderr, "warning: this looks like a file from a USB stick, which has %s\n", columnsFlag(columns))
		}
		return nil
	case errors.Is(err, terminal.ErrAmbiguous):
		return fmt.Errorf("%w. Nothing was changed. Give %s if the terminal's number comes first, as on a USB stick, or %s if the state does; "+
			"--dry-run shows the result", err, columnsFlag(terminal.USBColumns), columnsFlag(terminal.DefaultColumns))
	}
	f.cfg.Columns, f.detected = columns, true
	return err
}

func (f *punchFile) parse() error {
	lines, err := terminal.NewReader(bytes.NewReader(f.content), f.cfg)
	if err != nil {
		return err
	}
	for f.lines() <= maxPunchLines {
		p, err := lines.Next()
		refusal, bad := errors.AsType[*terminal.Refusal](err)
		switch {
		case bad:
			f.refusals = append(f.refusals, refusal)
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case time.Until(p.At) > farAhead:
			f.refusals = append(f.refusals, &terminal.Refusal{Line: p.Line, Err: fmt.Errorf(
				"%s lies ahead of this machine's clock; correct the clock of the terminal or of this machine", p.At.Format(time.RFC3339))})
		default:
			f.punches = append(f.punches, p)
		}
	}
	return fmt.Errorf("the file has more than %d lines; split it", maxPunchLines)
}

func (f *punchFile) lines() int { return len(f.punches) + len(f.refusals) }

// otherReading is what an ATTLOG file yields under the layout that was not chosen. The state is part of a punch's id, so a
// line gives the same punch under both layouts only if both columns hold the same number.
type otherReading struct {
	columns []string
	shared  map[undo.Key]bool
	own     []terminal.Punch // the punches that are not shared
}

func (f *punchFile) otherReading() (otherReading, error) {
	o := otherReading{columns: terminal.DefaultColumns, shared: make(map[undo.Key]bool, len(f.punches))}
	if f.cfg.Format != terminal.ATTLOG {
		return o, nil
	}
	if sameState(f.cfg.Columns, o.columns) {
		o.columns = terminal.USBColumns
	}
	other := punchFile{content: f.content, cfg: f.cfg}
	other.cfg.Columns = o.columns
	if err := other.parse(); err != nil {
		return o, err
	}
	for i := range f.punches {
		o.shared[undo.KeyOf(&f.punches[i])] = false
	}
	for _, p := range other.punches {
		if _, both := o.shared[undo.KeyOf(&p)]; both {
			o.shared[undo.KeyOf(&p)] = true
		} else {
			o.own = append(o.own, p)
		}
	}
	return o, nil
}

// describe prints the layout and the counts by kind, which show a wrong layout at a glance.
func (f *punchFile) describe(out io.Writer) {
	if f.cfg.Format == terminal.ATTLOG {
		fmt.Fprintf(out, "columns: %s\n", strings.Join(f.cfg.Columns, ","))
	}
	counts := make(map[punch.Kind]int)
	for i := range f.punches {
		counts[f.punches[i].Kind]++
	}
	parts := make([]string, len(punch.Kinds))
	for i, kind := range punch.Kinds {
		parts[i] = fmt.Sprintf("%d %s", counts[kind], kind)
	}
	fmt.Fprintf(out, "kinds: %s\n", strings.Join(parts, ", "))
	if len(counts) == 1 && len(f.punches) > 1 && counts[punch.Auto] == 0 {
		fmt.Fprintf(os.Stderr, "warning: every punch is %q; check the columns, or use the pairing alternating or first-last if nobody presses the keys\n",
			f.punches[0].Kind)
	}
}
