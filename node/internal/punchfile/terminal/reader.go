package terminal

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// Format names a format of files.
type Format string

// The formats.
const (
	ATTLOG Format = "attlog"
	CSV    Format = "csv" // any table with a header, including a workbook
)

// Config supplies what a file does not say itself. None of it is guessed.
type Config struct {
	Format  Format
	Company string
	Source  string         // serial number of the terminal, or name of the program
	Zone    *time.Location // of the clock of the source
	// Repeated says how to read a local time that occurs twice in the zone.
	Repeated Repeated
	// Columns are the columns of an ATTLOG file in their order: see Columns. Empty means DefaultColumns.
	Columns []string
	// NoState is the state for an ATTLOG line that has none. If it is empty, such a line is refused, because a file
	// without states probably has other columns than expected.
	NoState string
}

// Columns are the names of the columns of an ATTLOG file. A column with the name skip is not read. Further columns of
// a line are not read either.
var Columns = []string{"user", "time", "state", "verify", "work", "skip"}

// DefaultColumns is the order in which terminals send ATTLOG lines.
var DefaultColumns = []string{"user", "time", "state", "verify", "work"}

// Validate names the field that is wrong.
func (c *Config) Validate() error {
	switch {
	case c.Format != ATTLOG && c.Format != CSV:
		return fmt.Errorf("format: must be attlog or csv, is %q", c.Format)
	case !punch.ValidCompany(c.Company):
		return fmt.Errorf("company: %s", punch.NameRule)
	case !punch.ValidSource(c.Source):
		return fmt.Errorf("source: %s", punch.NameRule)
	case c.Zone == nil:
		return errors.New("zone: is needed; a file of a terminal does not say which zone its times have")
	case !slices.Contains([]Repeated{RepeatedRefuse, RepeatedFirst, RepeatedSecond}, c.Repeated):
		return fmt.Errorf("repeated hour: must be refuse, first or second, is %q", c.Repeated)
	}
	for i, name := range c.Columns {
		if !slices.Contains(Columns, name) {
			return fmt.Errorf("columns: must be of %s, %q is not", strings.Join(Columns, ", "), name)
		}
		if name != "skip" && slices.Contains(c.Columns[:i], name) {
			return fmt.Errorf("columns: %s must appear only once", name)
		}
	}
	for _, needed := range []string{"user", "time", "state"} {
		if len(c.Columns) > 0 && !slices.Contains(c.Columns, needed) && (needed != "state" || c.NoState == "") {
			return fmt.Errorf("columns: %s is needed", needed)
		}
	}
	return nil
}

// Reader reads the punches of a file. To give identical lines different ids, it counts how often it has seen each event,
// which takes about 40 bytes of memory for each line.
type Reader struct {
	// Dropped, if set, receives the ins and outs of a timecard's rows that are time off or left out, because an earlier
	// import may have recorded them as work.
	Dropped func(*Punch)
	// Totals checks the totals of a table. It is nil for an ATTLOG file.
	Totals *table.Totals

	cfg   Config
	lines *Lines             // of an ATTLOG file
	table *punchTable        // of a table
	seen  map[punch.ID]int32 // how many lines had each event, by its id with a Counter of 0
	count int
	text  string
	shift openShift
	ready []result // what Next has not returned yet of the rows that have been read

	exported   bool // the ATTLOG file may have a header, and words for states
	header     int
	outIsBreak bool
}

// NewReader makes a Reader of an ATTLOG file, which it reads line by line. A table needs Open.
func NewReader(file io.Reader, cfg Config) (*Reader, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	if len(cfg.Columns) == 0 {
		cfg.Columns = DefaultColumns
	}
	return &Reader{cfg: cfg, lines: NewLines(file), seen: make(map[punch.ID]int32)}, nil
}

// Lines returns how many lines were read: all but empty ones and the header.
func (r *Reader) Lines() int { return r.count }

// Text returns the last line of an ATTLOG file, for callers that set refused lines aside. A line longer than
// table.MaxRowBytes is cut.
func (r *Reader) Text() string { return r.text }

// Next returns the next punch. A *Refusal concerns this line alone, and reading goes on after it. io.EOF is
// the end. Any other error concerns the file.
func (r *Reader) Next() (Punch, error) {
	if r.table != nil {
		return r.nextTable()
	}
	line, in, refused, err := r.nextAttlog()
	switch {
	case errors.Is(err, io.EOF):
		return Punch{}, err
	case err != nil:
		return Punch{}, fmt.Errorf("read the file after line %d: %w", line, err)
	}
	r.count++
	r.text = in.text
	var p Punch
	if refused == nil {
		p, refused = r.punchOf(&in)
	}
	if refused != nil {
		return Punch{}, &Refusal{Line: line, Err: refused}
	}
	p.Line = line
	return p, nil
}

// nextAttlog reads the next line with content. refused says why the line has no punch.
func (r *Reader) nextAttlog() (line int, in record, refused, err error) {
	for {
		text, err := r.lines.Next()
		line = r.lines.Number()
		switch {
		case errors.Is(err, table.ErrLongLine):
			return line, record{text: text}, err, nil
		case err != nil:
			return line, in, nil, err
		case strings.TrimSpace(text) == "":
			continue
		case r.exported && r.count == 0 && r.header == 0 && isHeader(text):
			r.header = line
			continue
		case !utf8.ValidString(text) || strings.ContainsFunc(text, isControl):
			return line, record{text: text}, errors.New("the line has a control character or is not valid UTF-8"), nil
		}
		in, refused = r.attlog(text)
		in.text = text
		return line, in, refused, nil
	}
}

func isControl(c rune) bool { return (c < ' ' && c != '\t') || c == 0x7f }

// record is a line that has been parsed into its fields.
type record struct {
	text     string // the raw line; set only for ATTLOG files
	user     string // user number of a terminal, or ""
	employee string // employee id, or ""
	clock    clock
	zone     *time.Location // nil for Config.Zone
	label    string         // the abbreviation of a zone behind the time, or ""
	placed   bool           // the time is made up, for a break of which only the length is known
	job      string
	site     string
	state    string
	kind     punch.Kind
	note     string
	id       punch.ID // zero if it must be derived
}

func (r *Reader) punchOf(in *record) (Punch, error) {
	p := Punch{ID: in.id, Employee: in.employee, Kind: in.kind, Source: r.cfg.Source, Note: in.note}
	e := Event{Company: r.cfg.Company, Source: r.cfg.Source, User: in.employee, Time: in.clock.shown, UTC: in.clock.exact, State: in.state}
	if in.user != "" {
		e.User = in.user
		var err error
		if p.Employee, err = EmployeeOf(r.cfg.Source, in.user); err != nil {
			return Punch{}, err
		}
	}
	if err := e.Validate(); err != nil {
		return Punch{}, err
	}
	// The counter advances before the time is resolved, even though that may fail in the repeated hour. Otherwise the id
	// of an identical later line would depend on whether this one was refused.
	if p.ID == (punch.ID{}) {
		p.ID = e.ID()
		e.Counter = int(r.seen[p.ID])
		r.seen[p.ID]++
		if e.Counter > 0 {
			p.ID = e.ID()
		}
	}
	var err error
	if p.At, err = r.instantOf(in); err != nil {
		return Punch{}, err
	}
	// The job and the site are no part of the id, so a file that was imported without them is not recorded twice.
	if p.Kind == punch.In || p.Kind == punch.Auto {
		p.Job = in.job
		if in.site != "" {
			p.Source = sitesource.At(p.Source, in.site)
		}
	}
	if in.zone != nil {
		p.At = p.At.In(in.zone)
	}
	whole := punch.Request{Company: r.cfg.Company, Employee: p.Employee, ID: p.ID, Kind: p.Kind, At: p.At, Source: p.Source, Note: p.Note}
	return p, whole.Validate()
}

func (r *Reader) instantOf(in *record) (time.Time, error) {
	zone := cmp.Or(in.zone, r.cfg.Zone)
	switch {
	case in.clock.exact:
		return in.clock.shown, nil
	case in.placed && r.cfg.Repeated == RepeatedRefuse:
		return instant(in.clock.shown, zone, RepeatedFirst)
	case in.label != "" && !in.placed:
		return table.LabelledInstant(in.clock.shown, in.label, zone)
	}
	return instant(in.clock.shown, zone, r.cfg.Repeated)
}
