package terminal

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// These limits bound a file. Each is at least twenty times what a large terminal can store.
const (
	MaxFileBytes = 128 << 20
	MaxFileLines = 2_000_000
)

const noKeyState = "255"

// Open returns a Reader of an exported file. Unlike NewReader, it detects an empty cfg.Format and empty cfg.Columns, and
// accepts ATTLOG files with a header, with words for states or without states. The options apply to tables. With
// opts.People, a table of employees needs neither cfg.Source nor cfg.Zone.
//
// It passes over the file several times, because the layout must be known before the first punch. A Reader streams ATTLOG
// files and UTF-8 tables, and keeps the text of other tables.
func Open(ctx context.Context, file *io.SectionReader, cfg Config, opts table.Options) (*Reader, error) {
	forTable := len(opts.Map) > 0 || len(opts.Ignore) > 0 || len(opts.Means) > 0 || opts.Sheet != "" || opts.RepeatNames
	switch {
	case cfg.Format == CSV:
		return newTableReader(ctx, file, cfg, opts)
	case cfg.Format != "" || len(cfg.Columns) > 0:
		if forTable {
			return nil, errors.New("--map, --ignore, --means and --sheet go by the file's header; leave out --columns and --format")
		}
		return openAttlog(file, cfg)
	case forTable || table.IsWorkbook(headOf(file)):
		return newTableReader(ctx, file, cfg, opts)
	}
	shape := shapeOf(file)
	if shape.first {
		return openAttlog(file, cfg)
	}
	if shape.found && hasForeignHeader(file) {
		// Release 0.4 knows no Chinese headers, so it may have imported a terminal's bare users and times as ATTLOG.
		shape.header = true
		shape.coded = shape.coded || (!shape.more && needsTerminal(cfg) == nil)
	}
	r, err := newTableReader(ctx, file, cfg, opts)
	switch {
	case err != nil && (shape.coded || (shape.found && !shape.header)):
		return openAttlog(file, cfg)
	case err != nil || !shape.coded:
		return r, err
	}
	// The file can be read both by its header and as ATTLOG. Earlier releases read such a file as ATTLOG and refused only
	// its header line, so a reading that gave other ids would duplicate the punches that they imported.
	if plain, err := openAttlog(file, cfg); err == nil && bytes.Equal(plain.digest(), r.digest()) {
		return openAttlog(file, cfg)
	}
	return nil, errors.New("the file reads differently by its header than as ATTLOG; " +
		"give --format=csv to go by the header, or --format=attlog if it was imported that way before")
}

func hasForeignHeader(file *io.SectionReader) bool {
	first, _ := NewLines(fromStart(file)).Next() // the pass over the whole file reports a failure
	return len(splitFields(first)) > 1 && !strings.Contains(first, ":") && strings.ContainsFunc(first, func(r rune) bool { return r >= utf8.RuneSelf })
}

func newTableReader(ctx context.Context, file *io.SectionReader, cfg Config, opts table.Options) (*Reader, error) {
	cfg.Format = CSV
	unnamed := needsTerminal(cfg)
	checked := cfg
	if opts.People != nil {
		cfg.Source = cmp.Or(cfg.Source, table.TimecardSource)
		checked.Source = cfg.Source
		checked.Zone = time.UTC
	}
	if err := checked.Validate(); err != nil {
		return nil, err
	}
	if opts.People != nil {
		opts.Remembered = opts.People.Company().Answers
		opts.Roster = opts.People.Index
	}
	t, err := openTable(ctx, file, cfg.Zone == nil, opts)
	if err == nil && t.Has("user") && !t.userIsName {
		err = t.checkUsers(unnamed)
	}
	if err != nil {
		return nil, err
	}
	t.isLog = !t.Has("out") && (t.Has("user") || cfg.Source != table.TimecardSource)
	return &Reader{Totals: t.totals, cfg: cfg, table: t, seen: make(map[punch.ID]int32)}, nil
}

// checkUsers returns why a table of user numbers cannot be read, which is nothing if its terminal is named. Apps have such headings
// too, so if the numbers are the roster's ids, the question is first whether they come from a terminal at all.
func (t *punchTable) checkUsers(unnamed error) error {
	user := t.match("user")
	if unnamed == nil || t.people == nil || user.By == "map" || t.Leaves("employee") {
		return unnamed
	}
	first, err := t.Next()
	if err != nil || !t.people.Index().Has(first.Field("user")) {
		return unnamed
	}
	return &table.Error{Code: table.AmbiguousColumn, Line: t.Report().HeaderLine, Column: "employee", Candidates: []string{user.Header}, Message: fmt.Sprintf(
		"the column %q has ids of the roster; add --map 'employee=%[1]s', or give --source and --zone if they are a terminal's user numbers", user.Header)}
}

// needsTerminal returns an error if cfg lacks the source or the zone, both of which a file with a terminal's user numbers
// needs.
func needsTerminal(cfg Config) error {
	if cfg.Source != "" && cfg.Zone != nil {
		return nil
	}
	return &table.Error{Code: table.NeedsTerminal, Message: "the file has a terminal's user numbers; " +
		"give its serial number with --source, and the zone of its clock with --zone"}
}

func openAttlog(file *io.SectionReader, cfg Config) (r *Reader, err error) {
	if err := needsTerminal(cfg); err != nil {
		return nil, err
	}
	if cfg.Format == "" {
		cfg.Format = ATTLOG
	}
	if len(cfg.Columns) == 0 {
		if shape := shapeOf(file); shape.found && !shape.more {
			cfg.Columns = []string{"user", "time"}
		} else if cfg.Columns, err = DetectColumns(fromStart(file)); err != nil {
			return nil, err
		}
	}
	if !slices.Contains(cfg.Columns, "state") {
		cfg.NoState = noKeyState
	}
	if r, err = NewReader(fromStart(file), cfg); err == nil {
		r.exported = true
	}
	return r, err
}

// attlogShape describes the lines of a file that begin with a user and a time, as those of ATTLOG do.
type attlogShape struct {
	found  bool
	first  bool // the file begins with such a line
	more   bool // such a line has further fields
	coded  bool // such a line has a number directly after the time, where ATTLOG has the state
	header bool // a header comes before the first such line
}

func shapeOf(file *io.SectionReader) (s attlogShape) {
	for lines := NewLines(fromStart(file)); !s.coded && lines.Number() <= MaxFileLines; {
		text, err := lines.Next()
		if err != nil && !errors.Is(err, table.ErrLongLine) {
			break
		}
		s.header = s.header || (!s.found && isHeader(text))
		fields := splitFields(text)
		if len(fields) < 2 || !punch.ValidSource(fields[0]) {
			continue
		}
		shown, rest := joinTime(fields[1], fields[2:])
		if _, err := parseClock(shown); err != nil {
			continue
		}
		s.found = true
		s.first = s.first || lines.Number() == 1
		if strings.Join(rest, "") != "" {
			_, err := parseState(rest[0])
			s.more = true
			s.coded = err == nil
		}
	}
	return s
}

// digest reads the rest of the file and returns a hash of the identities of its punches.
func (r *Reader) digest() []byte {
	hash := sha256.New()
	for r.count <= MaxFileLines {
		p, err := r.Next()
		if err == nil {
			fmt.Fprintln(hash, p.Employee, p.ID)
		} else if _, refused := errors.AsType[*Refusal](err); !refused {
			break
		}
	}
	return hash.Sum(nil)
}

// Config returns the configuration with the format and columns that were detected.
func (r *Reader) Config() Config { return r.cfg }

// Report says how a table was understood. It is nil for an ATTLOG file.
func (r *Reader) Report() *table.Report {
	if r.table == nil {
		return nil
	}
	return r.table.Report()
}

// IsLog reports whether the file comes from a time clock. Its punches are evidence, and are recorded even if they count for nobody yet.
func (r *Reader) IsLog() bool { return r.table == nil || r.table.isLog }

// SkippedHeader returns the line of an ATTLOG file that Next has skipped as its header, or 0.
func (r *Reader) SkippedHeader() int { return r.header }
