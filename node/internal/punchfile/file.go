// Package punchfile imports timecards and terminals' files for the command and for the route behind the browser's dialog. It
// reads a file, compares it with earlier imports, and plans the corrections. It sends nothing: its callers send the punches and
// the corrections like any others, so that an import never takes the company's lock for a punch.
package punchfile

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// Future is the fault of a punch after Options.Latest.
const Future table.Code = "future"

// ErrTooMany says that a file has more lines or punches than Options.MaxLines.
var ErrTooMany = errors.New("the file has too many punches")

// Roster reads what the names, zones, sites and jobs in a file are resolved with.
type Roster interface {
	People(ctx context.Context) ([]table.RosterName, error)
	Company(ctx context.Context) (table.TimecardCompany, error)
	TakenIDs(ctx context.Context, among []string) (badges, erased []string, err error)
	PlannedZones(ctx context.Context, q table.PlanQuery) (table.PlanPage, error)
}

// Options say how a file is read.
type Options struct {
	Config terminal.Config
	Table  table.Options
	Mode   undo.Mode
	// Latest is the time after which a punch is refused as lying in the future.
	Latest   time.Time
	MaxLines int
	// Refuse is called for each line that cannot be imported, or is held back.
	Refuse func(line int, err error)
}

// File is a file of punches that has been read.
type File struct {
	Config   terminal.Config // with the detected format and columns
	Report   *table.Report   // nil for ATTLOG
	Findings *table.Findings // those of Report, if there is one
	Header   int             // the number of the header line in an ATTLOG file, or 0
	// People has the errors of reading the roster, which some files can do without.
	People *table.TimecardPeople

	Punches          Spool
	Refused          int // including those that are held back
	Skipped          int // by an answer
	Held             []held.Row
	Kinds            map[punch.Kind]int
	Earliest, Latest terminal.Punch

	totals    *table.Totals // nil for ATTLOG
	opts      Options
	content   *io.SectionReader
	digest    []byte    // of content
	recorded  string    // see Recorded
	dropped   Spool     // the ins and outs of rows that are time off or left out
	from, to  time.Time // span both Punches and dropped
	lastStart time.Time // the time of the latest in, or of the earliest punch if there is none

	isLog     bool // see terminal.Reader.IsLog
	isChecked bool // all doubts of the whole file have been found
	leftOut   map[int]bool
	// waiting has the days with a row that is held back, and blocked also those with a refused one. Both give such a row's line.
	waiting, blocked map[dayKey]int
	skipped          map[dayKey]bool
	unplaced         int                   // a refused line whose person or date is unknown
	derived          map[punch.ID]punch.ID // the ids that a comparison has replaced, by their replacements
}

// Read reads a whole file, because an import must have checked the last row before it sends the first. The caller closes the
// result, also after an error.
func Read(ctx context.Context, content *io.SectionReader, roster Roster, opts Options) (*File, error) {
	f := &File{opts: opts, content: content, Findings: new(table.Findings)}
	f.People = &table.TimecardPeople{
		Load:        func() ([]table.RosterName, error) { return roster.People(ctx) },
		LoadCompany: func() (table.TimecardCompany, error) { return roster.Company(ctx) },
		LoadPlan:    func(q table.PlanQuery) (table.PlanPage, error) { return roster.PlannedZones(ctx, q) },
		LoadTaken:   func(ids []string) (badges, erased []string, err error) { return roster.TakenIDs(ctx, ids) },
		Undoing:     opts.Mode == undo.Undo,
	}
	opts.Table.People = f.People
	lines, err := terminal.Open(ctx, content, opts.Config, opts.Table)
	if err != nil {
		return f, err
	}
	f.Config = lines.Config()
	f.isLog = lines.IsLog()
	f.Report = lines.Report()
	if f.Report != nil {
		f.Findings = &f.Report.Findings
		f.totals = lines.Totals
		f.totals.Defer = true
	}
	lines.Dropped = f.drop
	if err := f.parse(ctx, lines); err != nil {
		return f, err
	}
	f.Header = lines.SkippedHeader()
	hash := sha256.New()
	_, err = io.Copy(hash, f.reread())
	f.digest = hash.Sum(nil)
	return f, err
}

// reset forgets the punches, without closing their spools.
func (f *File) reset() {
	f.Punches = Spool{}
	f.dropped = Spool{}
	f.Kinds = make(map[punch.Kind]int)
	f.Earliest = terminal.Punch{}
	f.Latest = terminal.Punch{}
	f.from = time.Time{}
	f.to = time.Time{}
}

// Close removes the file's temporary data.
func (f *File) Close() {
	f.Punches.Close()
	f.dropped.Close()
}

func (f *File) reread() io.Reader { return io.NewSectionReader(f.content, 0, f.content.Size()) }

func (f *File) parse(ctx context.Context, lines *terminal.Reader) error {
	f.reset()
	f.leftOut = make(map[int]bool)
	f.waiting = make(map[dayKey]int)
	f.blocked = make(map[dayKey]int)
	f.skipped = make(map[dayKey]bool)
	f.derived = make(map[punch.ID]punch.ID)
	for f.Lines() <= f.opts.MaxLines {
		if err := errors.Join(ctx.Err(), f.Punches.Err()); err != nil {
			return err
		}
		p, err := lines.Next()
		refusal, bad := errors.AsType[*terminal.Refusal](err)
		switch {
		case bad && errors.Is(err, terminal.ErrRepeated):
			refusal.Err = &table.Error{Code: "repeated_hour", Message: refusal.Err.Error()}
			f.refuse(refusal)
		case bad:
			f.refuse(refusal)
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case p.At.After(f.opts.Latest):
			at := p.At.Format(time.RFC3339)
			var cause error = &table.Error{Code: Future, Value: at, Message: at + " is in the future"}
			f.leaveOut(p.Line, f.dayOf(&p), cmp.Or(f.Findings.Marked[p.Line], cause), 0)
		default:
			f.add(&p)
		}
	}
	return ErrTooMany
}

func (f *File) add(p *terminal.Punch) {
	if f.Punches.Count() == 0 || p.At.Before(f.Earliest.At) {
		f.Earliest = *p
	}
	if p.At.After(f.Latest.At) {
		f.Latest = *p
	}
	if f.Punches.Count() == 0 || (p.Kind == punch.In && p.At.After(f.lastStart)) {
		f.lastStart = p.At
	}
	f.Kinds[p.Kind]++
	f.Punches.Add(p)
	f.cover(p.At)
}

func (f *File) drop(p *terminal.Punch) {
	f.dropped.Add(p)
	f.cover(p.At)
}

func (f *File) cover(at time.Time) {
	if f.from.IsZero() || at.Before(f.from) {
		f.from = at
	}
	f.to = times.Later(at, f.to)
}

// Lines counts the punches and the refused lines.
func (f *File) Lines() int { return f.Punches.Count() + f.Refused }

// IsEmpty reports whether the file has nothing to record and nothing to compare. An undo needs no rows if its import has a record.
func (f *File) IsEmpty() bool {
	return f.opts.Mode != undo.Undo && f.Punches.Count()+f.dropped.Count() == 0
}

// Has reports whether the file is a table with a column.
func (f *File) Has(column string) bool {
	return f.Report != nil && slices.ContainsFunc(f.Report.Columns, func(m table.Match) bool { return m.Column == column })
}

// IsTimecard reports whether the file has an in and an out in each row.
func (f *File) IsTimecard() bool { return f.Has("out") }

// ID identifies the import by the file's content and by the way in which it was read. Records store it, so its rule must
// never change.
func (f *File) ID() string {
	if f.recorded != "" {
		return f.recorded
	}
	hash := sha256.New()
	fmt.Fprintf(hash, "%x %q %q", f.digest, f.Config.Source, f.Config.Columns)
	if f.Config.Zone != nil {
		fmt.Fprintf(hash, " %q", f.Config.Zone)
	}
	if f.Report != nil {
		fmt.Fprintf(hash, " %q", f.Report.Sheet)
		for _, m := range f.Report.Columns {
			fmt.Fprintf(hash, " %s=%d", m.Column, m.Position)
		}
	}
	return hex.EncodeToString(hash.Sum(nil)[:idBytes])
}

const idBytes = 12

// card is what a file has under one id.
type card struct {
	employee         string
	punches, dropped []terminal.Punch
}

// cardsPerRead is how many punches of a file are compared with one read of what is stored. A route's whole file fits.
const cardsPerRead = 20_000

// cards yields the cards of all employees.
func (f *File) cards(yield func(card) bool) {
	onlyDropped := slices.DeleteFunc(slices.Clone(f.dropped.employees), f.Punches.has)
	for _, employee := range slices.Concat(f.Punches.employees, onlyDropped) {
		next := card{employee, f.Punches.Of(employee), f.dropped.Of(employee)}
		if f.Punches.Err() != nil || f.dropped.Err() != nil || !yield(next) {
			return
		}
	}
}
