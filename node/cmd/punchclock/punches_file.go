package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// farAhead is how far a line may lie ahead of this machine's clock and still be sent. Nodes refuse such a line too, but
// each batch with one would then wait for a minute.
const farAhead = 15 * time.Minute

var errNoPunches = errors.New("the file has no punches; export it from the terminal again")

// contentOf returns a file in a form that can be read several times. Only a pipe has to be read into memory for that.
func contentOf(file *os.File) (*io.SectionReader, error) {
	if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
		start, err := file.Seek(0, io.SeekCurrent)
		return io.NewSectionReader(file, start, info.Size()-start), err
	}
	content, err := io.ReadAll(io.LimitReader(file, terminal.MaxFileBytes+1))
	return io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content))), err
}

func fromStart(content *io.SectionReader) io.Reader {
	return io.NewSectionReader(content, 0, content.Size())
}

// checkContent refuses a file that is too large or blank, and warns if the given columns do not seem to be the file's.
func checkContent(content *io.SectionReader, columns []string) error {
	if content.Size() > terminal.MaxFileBytes {
		return fmt.Errorf("the file has more than %d MiB; split it", terminal.MaxFileBytes>>20)
	}
	words := bufio.NewScanner(fromStart(content))
	words.Split(bufio.ScanWords)
	if !words.Scan() && words.Err() == nil {
		return errNoPunches
	}
	if len(columns) > 0 && punchfile.SameState(columns, terminal.DefaultColumns) {
		if detected, _ := terminal.DetectColumns(fromStart(content)); slices.Equal(detected, terminal.USBColumns) {
			fmt.Fprintf(os.Stderr, "note: this looks like a file from a USB stick, which has %s\n", columnsFlag(detected))
		}
	}
	return nil
}

func columnsFlag(columns []string) string { return "--columns=" + strings.Join(columns, ",") }

// withAdvice adds to an error of reading a file what the command's flags can do about it.
func withAdvice(err error) error {
	e, _ := errors.AsType[*table.Error](err)
	switch {
	case errors.Is(err, punchfile.ErrTooMany):
		return fmt.Errorf("the file has more than %d lines or punches; split it", terminal.MaxFileLines)
	case errors.Is(err, terminal.ErrAmbiguous):
		return fmt.Errorf("%w. Nothing was changed. Give %s if the terminal's number comes first, as on a USB stick, or %s if the state does; "+
			"--dry-run shows the result", err, columnsFlag(terminal.USBColumns), columnsFlag(terminal.DefaultColumns))
	case e != nil && e.Code == table.NoHeader:
		return fmt.Errorf("%w. A file without a header needs tabs or spaces between its fields and times such as 2026-11-28 08:51:00, "+
			"and --columns unless user and time come first", err)
	}
	return err
}

// describeFile prints the layout and the counts by kind, which show a wrong layout at a glance.
func describeFile(out io.Writer, f *punchfile.File) {
	if f.Config.Format == terminal.ATTLOG {
		fmt.Fprintf(out, "columns: %s\n", strings.Join(f.Config.Columns, ","))
	}
	if f.Header > 0 {
		fmt.Fprintf(out, "line %d skipped: the header\n", f.Header)
	}
	if f.Report != nil {
		fmt.Fprintln(out, f.Report)
		if !f.Has("kind") && !f.IsTimecard() {
			fmt.Fprintln(out, "no column says in or out, so every punch is auto; if there is one, name it with --map 'kind=HEADER'")
		}
	}
	parts := make([]string, len(punch.Kinds))
	for i, kind := range punch.Kinds {
		parts[i] = fmt.Sprintf("%d %s", f.Kinds[kind], kind)
	}
	fmt.Fprintf(out, "kinds: %s\n", strings.Join(parts, ", "))
	if a, b := f.Lookalikes(); a != nil {
		fmt.Fprintf(os.Stderr, "note: %q on line %d and %q on line %d count as two people\n", a.Employee, a.Line, b.Employee, b.Line)
	}
	if len(f.Kinds) == 1 && f.Punches.Count() > 1 && f.Kinds[punch.Auto] == 0 {
		fmt.Fprintf(os.Stderr, "note: every punch is %q; check the columns, or use the pairing alternating or first-last if nobody presses the keys\n",
			f.Earliest.Kind)
	}
}

// summaryOf returns the start of the last line that an import prints.
func summaryOf(f *punchfile.File) string {
	if f.IsTimecard() {
		return fmt.Sprintf("%d lines read, with %d punches", f.Report.Rows, f.Punches.Count())
	}
	return fmt.Sprintf("%d lines read", f.Lines())
}
