package roster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/printable"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/spreadsheet"
	"github.com/punchclock/punchclock/node/zone"
)

// batchSize is the number of entries in a transaction. A transaction keeps the company from being folded, for some tens of
// milliseconds with this size.
const batchSize = 500

// Kind is a kind of entries in a roster. Each kind has its files, and its resource in the API.
type Kind string

// The kinds. Schedules and settings are JSON documents of node/attendance. The others are tables.
const (
	Employees   Kind = "employees"
	Badges      Kind = "badges"
	Assignments Kind = "assignments"
	Holidays    Kind = "holidays"
	Absences    Kind = "absences"
	Schedules   Kind = "schedules"
	Settings    Kind = "settings"
)

// Kinds are all kinds.
var Kinds = []Kind{Employees, Badges, Assignments, Holidays, Absences, Schedules, Settings}

// Columns are the columns of the tables. An entry in JSON has them as members.
var Columns = map[Kind]spreadsheet.Columns{
	Employees:   {Required: []string{"employee", "name"}, Optional: []string{"team", "zone", "active_from", "active_to", "pin"}},
	Badges:      {Required: []string{"badge", "employee"}, Optional: []string{"from", "to", "remove"}},
	Assignments: {Required: []string{"employee", "schedule", "from"}, Optional: []string{"roster", "remove"}},
	Holidays:    {Required: []string{"calendar", "date", "name"}, Optional: []string{"part", "remove"}},
	Absences:    {Required: []string{"employee", "date", "kind"}, Optional: []string{"part", "id", "remove"}},
}

// Import is one import into the roster of a company. Begin makes it.
type Import struct {
	Store  Store
	Change Change
	// Zone is the zone of the company. A date of an employee without a zone of its own begins there.
	Zone *time.Location
	// Progress is told the bytes of a table that were read. It may be nil.
	Progress func(bytes int64)
	// MaxEntries and MaxPINs bound an import that must be short: more are TooLarge, and nothing is stored. MaxEntries is at
	// most a transaction then. 0 is no bound.
	MaxEntries, MaxPINs int
}

// Begin prepares an import. It reads the zone of the company, and what date it is there at now.
func Begin(ctx context.Context, store Store, c Change, now time.Time) (Import, error) {
	list, err := store.Settings(ctx, c.Company)
	if err != nil {
		return Import{}, err
	}
	name := list[0].Zone
	for _, s := range list {
		if s.EffectiveFrom <= attendance.DateOf(now.UTC()) {
			name = s.Zone
		}
	}
	loc, err := zone.Load(name)
	if err != nil {
		return Import{}, err
	}
	c.Today = attendance.DateOf(now.In(loc))
	return Import{Store: store, Change: c, Zone: loc}, nil
}

// Refusal is an entry that was not imported, with the reason.
type Refusal struct {
	Number int // the line as an editor counts, or the place in a JSON list, from 1
	Err    error
	unit   string
}

func (r Refusal) Error() string {
	return printable.Text(fmt.Sprintf("%s %d: %v", r.unit, r.Number, r.Err))
}

// Unwrap returns the reason.
func (r Refusal) Unwrap() error { return r.Err }

// Result accounts for the entries of an import. Without an error Created, Changed, Unchanged and the refusals add up to
// Read.
type Result struct {
	Read      int // lines with content below the header, or entries of a JSON list
	Created   int
	Changed   int
	Unchanged int
	Refused   []Refusal
	Warnings  []Warning
	// MoreWarnings counts the warnings beyond MaxWarnings.
	MoreWarnings int
}

// String says what happened to the entries.
func (r *Result) String() string {
	text := fmt.Sprintf("%d read: %d created, %d changed, %d unchanged, %d refused", r.Read, r.Created, r.Changed, r.Unchanged, len(r.Refused))
	if n := len(r.Warnings) + r.MoreWarnings; n > 0 {
		text += fmt.Sprintf("; warnings: %d", n)
	}
	if r.MoreWarnings > 0 {
		text += fmt.Sprintf(", of which the first %d are listed", len(r.Warnings))
	}
	return text
}

// CSV imports a table. A column that the table does not have leaves the values as they are, and so does an empty PIN.
func (in Import) CSV(ctx context.Context, kind Kind, file io.Reader) (Result, error) {
	columns, ok := Columns[kind]
	if !ok {
		return Result{}, punch.Errorf(punch.UnsupportedMedia, "%s must be JSON", kind)
	}
	r, err := spreadsheet.NewReader(file, columns)
	if err != nil {
		return Result{}, punch.Errorf(punch.Invalid, "%s", err)
	}
	return in.rows(ctx, kind, source{unit: "line", bytes: r.Bytes, next: func() (row, error) {
		l, err := r.Next()
		if err != nil && !errors.Is(err, io.EOF) {
			err = fmt.Errorf("read the file after line %d: %w", r.Number(), err)
		}
		return row{number: l.Number, err: l.Err, cells: &l}, err
	}})
}

// JSON imports an entry or a list of entries. A member that an entry of a table does not have leaves its value as it is.
func (in Import) JSON(ctx context.Context, kind Kind, text jsontext.Value) (Result, error) {
	if !text.IsValid() {
		return Result{}, punch.Errorf(punch.Invalid, "the text must be JSON in UTF-8, and no member may appear twice")
	}
	list := []jsontext.Value{text}
	if text.Kind() == jsontext.KindBeginArray {
		if err := json.Unmarshal(text, &list); err != nil {
			return Result{}, err
		}
	}
	n := 0
	return in.rows(ctx, kind, source{unit: "entry", bytes: func() int64 { return 0 }, next: func() (row, error) {
		if n == len(list) {
			return row{}, io.EOF
		}
		r := row{number: n + 1, text: list[n]}
		if columns, ok := Columns[kind]; ok {
			r.cells, r.err = readMembers(r.text, columns)
		}
		n++
		return r, nil
	}})
}

// members are the members of an entry in JSON.
type members map[string]string

// Has reports whether the entry has a member.
func (m members) Has(name string) bool {
	_, ok := m[name]
	return ok
}

// Field returns a member without the spaces around it.
func (m members) Field(name string) string { return strings.TrimSpace(m[name]) }

// readMembers refuses what a table cannot have either.
func readMembers(text jsontext.Value, columns spreadsheet.Columns) (m members, err error) {
	if err := json.Unmarshal(text, &m); err != nil || m == nil {
		return nil, punch.Errorf(punch.Invalid, "an entry must be a JSON object whose members are texts")
	}
	for _, name := range slices.Sorted(maps.Keys(m)) {
		switch {
		case !columns.Has(name):
			return nil, punch.InvalidField(strings.ToValidUTF8(name[:min(len(name), punch.MaxName)], ""), "is not a member; the members are %s", columns)
		case strings.ContainsFunc(m[name], unicode.IsControl):
			return nil, punch.InvalidField(name, "must not contain control characters")
		}
	}
	return m, nil
}

// row is an entry as it came.
type row struct {
	number int
	err    error // why it cannot be read
	cells        // of a table
	text   jsontext.Value
}

type cells interface {
	Has(column string) bool
	Field(column string) string
}

// source is where entries come from.
type source struct {
	unit  string
	next  func() (row, error) // io.EOF at the end; any other error is of the whole
	bytes func() int64
}

// rows imports all entries of a source.
func (in Import) rows(ctx context.Context, kind Kind, from source) (Result, error) {
	if in.Progress == nil {
		in.Progress = func(int64) {}
	}
	join := func(key ...string) []string { return []string{strings.Join(key, " ")} }
	switch s := in.Store; kind {
	case Employees:
		return importRows(ctx, in, from, in.employee, func(e *Employee) []string { return join(e.ID) }, in.saveEmployees)
	case Badges: // without a begin a badge stands for its employee in all old punches, too
		key := func(b *Badge) []string { return join(b.Badge, b.From.UTC().Format(time.RFC3339)) }
		return importRows(ctx, in, from, in.badge, key, s.SaveBadges)
	case Assignments:
		key := func(a *Assignment) []string { return join(a.Employee, a.From.String(), a.Roster) }
		return importRows(ctx, in, from, in.assignment, key, s.SaveAssignments)
	case Holidays:
		return importRows(ctx, in, from, in.holiday, func(h *Holiday) []string { return join(h.Calendar, h.Date.String()) }, s.SaveHolidays)
	case Absences:
		return importRows(ctx, in, from, in.absence, absenceKeys, s.SaveAbsences)
	case Schedules:
		parse := func(r row) (attendance.Schedule, error) { return attendance.ParseSchedule(r.text) }
		key := func(v *attendance.Schedule) []string { return join(v.Name, v.EffectiveFrom.String()) }
		return importRows(ctx, in, from, parse, key, s.SaveSchedules)
	case Settings:
		parse := func(r row) (attendance.Settings, error) { return attendance.ParseSettings(r.text) }
		return importRows(ctx, in, from, parse, func(v *attendance.Settings) []string { return join(v.EffectiveFrom.String()) }, s.SaveSettings)
	default:
		return Result{}, punch.Errorf(punch.NotFound, "a roster has no %s", kind)
	}
}

// importer reads the entries of one source into batches.
type importer[T any] struct {
	Import
	from   source
	parse  func(row) (T, error)
	key    func(*T) []string
	save   func(context.Context, Change, []T) ([]Outcome, error)
	seen   map[string]int // key of an entry to its number
	batch  []T
	lines  []int
	result Result

	names   map[Kind][]string    // all known names, once a suggestion has needed them
	unknown map[reference]string // names that the roster lacks, with their suggestions
}

func importRows[T any](
	ctx context.Context, in Import, from source, parse func(row) (T, error), key func(*T) []string,
	save func(context.Context, Change, []T) ([]Outcome, error),
) (Result, error) {
	i := &importer[T]{Import: in, from: from, parse: parse, key: key, save: save, seen: make(map[string]int)}
	i.names, i.unknown = make(map[Kind][]string), make(map[reference]string)
	err := i.read(ctx)
	in.Progress(from.bytes())
	slices.SortStableFunc(i.result.Refused, func(a, b Refusal) int { return cmp.Compare(a.Number, b.Number) })
	return i.result, err
}

func (i *importer[T]) read(ctx context.Context) error {
	for {
		r, err := i.from.next()
		switch {
		case errors.Is(err, io.EOF):
			return i.flush(ctx)
		case err != nil:
			return errors.Join(err, i.flush(ctx))
		case i.MaxEntries > 0 && i.result.Read == i.MaxEntries:
			return punch.Errorf(punch.TooLarge, "there must be at most %d entries; nothing was changed", i.MaxEntries)
		case len(i.result.Refused) >= spreadsheet.MaxRefused:
			return errors.Join(punch.Errorf(punch.TooLarge, "stopped before %s %d, after %d refusals; correct them and import the file again",
				i.from.unit, r.number, len(i.result.Refused)), i.flush(ctx))
		case len(i.batch) == batchSize:
			if err := i.flush(ctx); err != nil {
				return err
			}
			i.Progress(i.from.bytes())
		}
		i.take(r)
	}
}

// take reads an entry into the batch, or refuses it.
func (i *importer[T]) take(r row) {
	i.result.Read++
	var entry T
	err := r.err
	if err == nil {
		entry, err = i.parse(r)
	}
	keys := i.key(&entry)
	for _, key := range keys {
		if first, twice := i.seen[key]; err == nil && twice {
			err = i.repeated(&entry, first)
		}
	}
	if err != nil {
		i.refuse(r.number, err)
		return
	}
	for _, key := range keys {
		i.seen[key] = r.number
	}
	i.batch, i.lines = append(i.batch, entry), append(i.lines, r.number)
}

// repeated is the reason against an entry whose key an earlier one has.
func (i *importer[T]) repeated(entry any, first int) error {
	advice := ""
	if _, ok := entry.(*Absence); ok {
		advice = "; two absences on one date need different ids, or no ids and different halves in the column part"
	}
	return fmt.Errorf("the same entry is in %s %d already%s", i.from.unit, first, advice)
}

func (i *importer[T]) refuse(number int, err error) {
	i.result.Refused = append(i.result.Refused, Refusal{number, err, i.from.unit})
}

func (i *importer[T]) flush(ctx context.Context) error {
	if len(i.batch) == 0 {
		return nil
	}
	if err := i.findUnknown(ctx); err != nil {
		return fmt.Errorf("%s %d and later ones are not imported; import them again: %w", i.from.unit, i.lines[0], err)
	}
	outcomes, err := i.save(ctx, i.Change, i.batch)
	if err != nil {
		return fmt.Errorf("%[1]s %[2]d to %[1]s %[3]d may be imported or not, later ones are not; import them again: %[4]w",
			i.from.unit, i.lines[0], i.lines[len(i.lines)-1], err)
	}
	for n, o := range outcomes {
		switch {
		case o.Err != nil:
			i.refuse(i.lines[n], o.Err)
			continue
		case o.State == Created:
			i.result.Created++
		case o.State == Changed:
			i.result.Changed++
		default:
			i.result.Unchanged++
		}
		i.warnOf(n, o)
	}
	i.batch, i.lines = i.batch[:0], i.lines[:0]
	return nil
}
