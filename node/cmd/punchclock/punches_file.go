package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

// farAhead is how far a line may lie ahead of this machine's clock and still be sent. Nodes refuse such a line too, but
// each batch with one would then wait for a minute.
const farAhead = 15 * time.Minute

// punchFile is a terminal's file, parsed with one layout of columns.
type punchFile struct {
	content  *io.SectionReader
	cfg      terminal.Config
	detected bool          // the columns come from the file, not from --columns
	report   *table.Report // nil for ATTLOG
	header   int           // the number of the header line in an ATTLOG file, or 0
	punches  spool
	refusals spool // each has a line, and its reason as the note
	dropped  spool // the ins and outs of rows that are time off or left out

	kinds            map[punch.Kind]int
	earliest, latest terminal.Punch
	from, to         time.Time // span both punches and dropped
}

// contentOf returns a file in a form that can be read several times. Only a pipe has to be read into memory for that.
func contentOf(file *os.File) (*io.SectionReader, error) {
	if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
		start, err := file.Seek(0, io.SeekCurrent)
		return io.NewSectionReader(file, start, info.Size()-start), err
	}
	content, err := io.ReadAll(io.LimitReader(file, terminal.MaxFileBytes+1))
	return io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content))), err
}

// isBlank reports whether a file has nothing but white space.
func isBlank(content io.Reader) bool {
	words := bufio.NewScanner(content)
	words.Split(bufio.ScanWords)
	return !words.Scan() && words.Err() == nil
}

func (f *punchFile) reread() io.Reader { return io.NewSectionReader(f.content, 0, f.content.Size()) }

func (f *punchFile) close() {
	f.punches.close()
	f.refusals.close()
	f.dropped.close()
}

func (f *punchFile) read(ctx context.Context, from *os.File, cfg terminal.Config, opts table.Options) (err error) {
	f.content, err = contentOf(from)
	switch {
	case err != nil:
		return err
	case f.content.Size() > terminal.MaxFileBytes:
		return fmt.Errorf("the file has more than %d MiB; split it", terminal.MaxFileBytes>>20)
	case isBlank(f.reread()):
		return errNoPunches
	}

	lines, err := terminal.OpenFile(ctx, f.content, cfg, opts)
	if err != nil {
		return withLayoutAdvice(err)
	}
	f.cfg = lines.Config()
	f.detected = len(cfg.Columns) == 0
	f.report = lines.Report()
	if !f.detected && sameState(cfg.Columns, terminal.DefaultColumns) {
		if columns, _ := terminal.DetectColumns(f.reread()); slices.Equal(columns, terminal.USBColumns) {
			fmt.Fprintf(os.Stderr, "warning: this looks like a file from a USB stick, which has %s\n", columnsFlag(columns))
		}
	}

	if err := f.parse(ctx, lines); err != nil {
		return err
	}
	f.header = lines.SkippedHeader()
	if f.lines() == 0 && f.dropped.count() == 0 {
		return errNoPunches
	}
	return nil
}

var errNoPunches = errors.New("the file has no punches; export it from the terminal again")

func columnsFlag(columns []string) string { return "--columns=" + strings.Join(columns, ",") }

func sameState(a, b []string) bool { return slices.Index(a, "state") == slices.Index(b, "state") }

func withLayoutAdvice(err error) error {
	if errors.Is(err, terminal.ErrAmbiguous) {
		return fmt.Errorf("%w. Nothing was changed. Give %s if the terminal's number comes first, as on a USB stick, or %s if the state does; "+
			"--dry-run shows the result", err, columnsFlag(terminal.USBColumns), columnsFlag(terminal.DefaultColumns))
	}
	if e, ok := errors.AsType[*table.Error](err); ok && e.Code == table.NoHeader {
		return fmt.Errorf("%w. A file without a header needs tabs or spaces between its fields and times such as 2026-11-28 08:51:00, "+
			"and --columns unless user and time come first", err)
	}
	return err
}

func (f *punchFile) parse(ctx context.Context, lines *terminal.Reader) error {
	f.kinds = make(map[punch.Kind]int)
	for f.lines() <= terminal.MaxFileLines {
		if err := errors.Join(ctx.Err(), f.punches.err, f.refusals.err); err != nil {
			return err
		}
		p, err := lines.Next()
		refusal, bad := errors.AsType[*terminal.Refusal](err)
		switch {
		case bad:
			f.refusals.add(&terminal.Punch{Line: refusal.Line, Note: refusal.Err.Error()})
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case time.Until(p.At) > farAhead:
			f.refusals.add(&terminal.Punch{Line: p.Line, Note: fmt.Sprintf(
				"%s lies ahead of this machine's clock; correct the clock of the terminal or of this machine", p.At.Format(time.RFC3339))})
		default:
			f.add(&p)
		}
	}
	return fmt.Errorf("the file has more than %d lines or punches; split it", terminal.MaxFileLines)
}

func (f *punchFile) add(p *terminal.Punch) {
	if f.punches.count() == 0 || p.At.Before(f.earliest.At) {
		f.earliest = *p
	}
	if p.At.After(f.latest.At) {
		f.latest = *p
	}
	f.kinds[p.Kind]++
	f.punches.add(p)
	f.cover(p.At)
}

func (f *punchFile) drop(line int, employee string, kind punch.Kind, at time.Time) {
	f.dropped.add(&terminal.Punch{Line: line, Employee: employee, Kind: kind, At: at})
	f.cover(at)
}

func (f *punchFile) cover(at time.Time) {
	if f.from.IsZero() || at.Before(f.from) {
		f.from = at
	}
	if at.After(f.to) {
		f.to = at
	}
}

// eachCard visits each employee who has punches, dropped rows or both.
func (f *punchFile) eachCard(visit func(punches, dropped []terminal.Punch) error) error {
	err := f.punches.eachEmployee(func(punches []terminal.Punch) error {
		dropped, err := f.dropped.of(punches[0].Employee)
		if err != nil {
			return err
		}
		return visit(punches, dropped)
	})
	if err != nil {
		return err
	}
	return f.dropped.eachEmployee(func(dropped []terminal.Punch) error {
		if len(f.punches.places[dropped[0].Employee]) > 0 {
			return nil
		}
		return visit(nil, dropped)
	})
}

func (f *punchFile) lines() int { return f.punches.count() + f.refusals.count() }

// otherReading is what an ATTLOG file yields when it is read with the layout that was not chosen. It lets the command
// find the punches of an earlier import that had the wrong columns. The state is part of a punch's id, so a line gives
// the same punch under both layouts only if both candidate columns hold the same number.
type otherReading struct {
	punchFile
	chosen *punchFile
}

// otherReading reads the file again if it is ATTLOG. The caller closes the result even after an error.
func (f *punchFile) otherReading(ctx context.Context) (*otherReading, error) {
	o := &otherReading{punchFile: punchFile{cfg: f.cfg}, chosen: f}
	o.cfg.Columns = terminal.DefaultColumns
	o.cfg.NoState = ""
	if f.cfg.Format != terminal.ATTLOG {
		return o, nil
	}
	if sameState(f.cfg.Columns, o.cfg.Columns) {
		o.cfg.Columns = terminal.USBColumns
	}
	lines, err := terminal.NewReader(f.reread(), o.cfg)
	if err != nil {
		return o, err
	}
	return o, o.parse(ctx, lines)
}

// split takes an employee's punches under the chosen layout. It returns her punches that only the other layout gives,
// and the ids of those that both give. For a timecard, own is the result of undirected.
func (o *otherReading) split(punches []terminal.Punch) (own []terminal.Punch, shared map[punch.ID]bool, err error) {
	if o.chosen.has("out") && o.cfg.Source != table.TimecardSource {
		return o.chosen.undirected(punches), nil, nil
	}
	shared = make(map[punch.ID]bool)
	for i := range punches {
		shared[punches[i].ID] = false
	}
	others, err := o.punches.of(punches[0].Employee)
	for _, p := range others {
		if _, both := shared[p.ID]; both {
			shared[p.ID] = true
		} else {
			own = append(own, p)
		}
	}
	return own, shared, err
}

// eachOwn visits, employee by employee, the punches that only the other layout gives.
func (o *otherReading) eachOwn(visit func(own []terminal.Punch) error) error {
	return o.chosen.punches.eachEmployee(func(punches []terminal.Punch) error {
		own, _, err := o.split(punches)
		if err != nil || len(own) == 0 {
			return err
		}
		return visit(own)
	})
}

// lookalikes returns the first two punches whose employee ids differ only in case, leading zeros or a final "." or ".0".
func (f *punchFile) lookalikes() (a, b *terminal.Punch) {
	first := make(map[string]*terminal.Punch)
	for _, employee := range f.punches.employees {
		p := new(f.punches.at(int(f.punches.places[employee][0])))
		id := p.Employee
		if _, user, ok := terminal.UserOf(id); ok {
			id = user
		}
		id = strings.ToLower(strings.TrimLeft(strings.TrimRight(strings.TrimSuffix(id, ".0"), "."), "0"))
		if first[id] == nil {
			first[id] = p
		} else if first[id].Employee != p.Employee {
			return first[id], p
		}
	}
	return nil, nil
}

// describe prints the layout and the counts by kind, which show a wrong layout at a glance.
func (f *punchFile) describe(out io.Writer) {
	if f.cfg.Format == terminal.ATTLOG {
		fmt.Fprintf(out, "columns: %s\n", strings.Join(f.cfg.Columns, ","))
	}
	if f.header > 0 {
		fmt.Fprintf(out, "line %d skipped: the header\n", f.header)
	}
	if f.report != nil {
		fmt.Fprintln(out, f.report)
		if !f.has("kind") && !f.has("out") {
			fmt.Fprintln(out, "no column says in or out, so every punch is auto; if there is one, name it with --map 'kind=HEADER'")
		}
	}
	parts := make([]string, len(punch.Kinds))
	for i, kind := range punch.Kinds {
		parts[i] = fmt.Sprintf("%d %s", f.kinds[kind], kind)
	}
	fmt.Fprintf(out, "kinds: %s\n", strings.Join(parts, ", "))
	if a, b := f.lookalikes(); a != nil {
		fmt.Fprintf(os.Stderr, "warning: %q on line %d and %q on line %d count as two people\n", a.Employee, a.Line, b.Employee, b.Line)
	}
	if len(f.kinds) == 1 && f.punches.count() > 1 && f.kinds[punch.Auto] == 0 {
		fmt.Fprintf(os.Stderr, "warning: every punch is %q; check the columns, or use the pairing alternating or first-last if nobody presses the keys\n",
			f.earliest.Kind)
	}
}
