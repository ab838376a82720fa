// Package movein imports the rota, the leave balances and the wage rates of a company that comes from spreadsheets or another program. It
// translates their files into batches for package change, and reports like the imports of package roster. It decides
// nothing about rights, and stores nothing itself.
package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/imports/tally"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxBytes and maxRows are lower than for other tables, because rows that belong together may lie anywhere in a file,
	// and so all are held in memory. In a wide table, each cell of a date or a type of leave counts as a row.
	maxBytes = 8 << 20
	maxRows  = 100_000
	// searchedLines is how far a wide table's heading is looked for.
	searchedLines = 100
	// previewRows is how many rows a dry run shows.
	previewRows = 5
)

// The faults of these files, besides those of any table.
const (
	needsDate table.Code = "needs_date"
	badTimes  table.Code = "bad_times"
	badValue  table.Code = "bad_value"
	sameDate  table.Code = "same_date"
)

// Store is the database as an import needs it, beyond what the import of a roster needs.
type Store interface {
	WageCurrency(ctx context.Context, company string) (string, error)
}

// Import is the import of one file. A refused row does not stop the others. After an error the earlier batches stay
// stored, and importing the file again leaves them unchanged.
type Import struct {
	Roster  rosterfile.Import // from rosterfile.Begin
	Store   Store
	Options table.Options
	// Date is the first date of a rota, or the date of balances or rates, where the file does not say.
	Date attendance.Date

	people  *names.Index
	tally   tally.Tally
	drafted bool // the last batch was stored as drafts
	// private says that answers about the file are not remembered, because managers can read remembered answers.
	private bool
}

// Method is Import.Shifts, Import.Balances or Import.Wages.
type Method func(*Import, context.Context, io.Reader) (Result, error)

// Result accounts for the rows of a file.
type Result struct {
	rosterfile.Result
	// SavedAs is Drafts or Published for a rota with readable rows.
	SavedAs string
}

// The ways in which a rota is stored.
const (
	Drafts    = "drafts"
	Published = "published"
)

func words(list string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(list, ", ", ","), func(r rune) bool { return r == ',' })
}

// oneOf is like table.OneOf, but does not match an empty cell.
func oneOf(words ...string) func(string) bool {
	is := table.OneOf(words...)
	return func(text string) bool { return text != "" && is(text) }
}

func column(name string, kind table.Type, usual, fallback string) table.Column {
	return table.Column{Name: name, Type: kind, Words: words(usual), Fallback: words(fallback)}
}

func headers(columns ...table.Column) (all []string) {
	for _, c := range columns {
		all = slices.Concat(all, c.Words, c.Fallback, []string{c.Name})
	}
	return all
}

// personColumns come first in every schema. A bare "ID" counts only without the others, because it often numbers the rows.
var personColumns = []table.Column{
	column("employee", table.ID, table.EmployeeIDWords, "user id, person id"),
	column("name", table.Text, table.NameWords, "staff, staff member, team member, person, worker, names, mitarbeiter, empleado, nombre"),
	column("first_name", table.Text, table.FirstNameWords, ""),
	column("last_name", table.Text, table.LastNameWords, ""),
	{Name: "id", Type: table.ID, When: func(has func(string) bool) bool { return needPerson(has) != nil }},
}

var isPersonHeader = oneOf(headers(personColumns...)...)

func needPerson(has func(string) bool) error {
	if has("employee") || has("name") || has("first_name") || has("id") {
		return nil
	}
	return &table.Error{Column: "employee", Message: "the file needs a column employee or a column name"}
}

// prepare reads what all imports need before they open their file.
func (in *Import) prepare(ctx context.Context) (err error) {
	company := in.Roster.Change.Company
	in.tally = tally.Tally{Unit: "line", DryRun: in.Roster.Change.DryRun}
	in.Options.Ask = in.Options.Ask || in.Roster.Change.DryRun
	in.Options.MaxBytes = cmp.Or(in.Options.MaxBytes, maxBytes)
	in.Options.MaxRows = cmp.Or(in.Options.MaxRows, maxRows)
	if in.people, err = in.Roster.Store.Everyone(ctx, company); err != nil {
		return err
	}
	in.Options.Remembered, err = in.Roster.Store.ImportAnswers(ctx, company)
	return err
}

// rows visits all rows of a table.
func rows(r *table.Reader) func(func(*table.Row) bool) {
	return func(yield func(*table.Row) bool) {
		for r.Rewind(); ; {
			row, err := r.Next()
			if err != nil || !yield(&row) {
				return
			}
		}
	}
}

func fault(code table.Code, column, value string, reason any) error {
	value = fmt.Sprintf("%.100s", value)
	return &table.Error{Code: code, Column: column, Value: value, Message: fmt.Sprintf("%s: %q %v", column, value, reason)}
}

// person returns the id of a row's person, who must be in the roster.
func (in *Import) person(row *table.Row) (string, error) {
	if row.Err != nil {
		return "", row.Err
	}
	name := table.JoinName(row.Field("name"), row.Field("first_name"), row.Field("last_name"))
	number := row.Field("id")
	text := cmp.Or(row.Field("employee"), number, name)
	id, err := in.people.Find(text)
	if err != nil {
		return "", fault(table.UnknownPerson, "employee", text, err)
	}
	if err := in.people.CheckName(id, name); err != nil && text != name {
		return "", table.Contradicts("name", name, err)
	}
	return id, nil
}

func parseDate(column, text string) (attendance.Date, error) {
	date, err := attendance.ParseDate(text[:min(len(text), len(time.DateOnly))])
	if err != nil || date <= attendance.MinDate {
		return 0, fault(table.BadDate, column, text, "is not a date with a year, such as 2027-01-31")
	}
	return date, nil
}

func (in *Import) skip(line int, why string) { in.tally.Skip(line, fmt.Errorf("skipped: %s", why)) }

func (in *Import) warn(line int, field, detail string) {
	in.tally.Warn(tally.Warning{Line: line, Code: table.Code(field), Message: detail})
}

// newLoop returns a loop that stores each batch as one change.
func newLoop[T any](in *Import, toChange func([]T) change.Change, describe func(T) string) *tally.Loop[T] {
	return &tally.Loop[T]{
		Tally:    &in.tally,
		Describe: func(entries []T) string { return describe(entries[0]) },
		Save: func(ctx context.Context, entries []T) ([]roster.Outcome, error) {
			plan, err := in.apply(ctx, toChange(entries))
			if err != nil {
				return nil, err
			}
			in.drafted = plan.Drafted
			return plan.Outcomes, nil
		},
		Stored: func(item tally.Item[T], o roster.Outcome) {
			for _, line := range item.Lines {
				if o.Warning != "" {
					in.tally.Warn(tally.DoubtOf(o, line, describe(item.Entries[0])))
				}
			}
		},
	}
}

// saveAll stores rows that are one entry each.
func saveAll[T any](ctx context.Context, loop *tally.Loop[*T], all []T, line func(*T) int) error {
	for i := range all {
		if loop.IsFull() {
			if err := loop.Flush(ctx); err != nil {
				return err
			}
		}
		loop.Add(tally.Item[*T]{Lines: []int{line(&all[i])}, Entries: []*T{&all[i]}})
	}
	return loop.Flush(ctx)
}

func (in *Import) apply(ctx context.Context, c change.Change) (*change.Plan, error) {
	plan, err := in.Roster.Apply(ctx, in.Roster.Change, c)
	if err != nil {
		return nil, fmt.Errorf("only a part of the file may be imported; import it again: %w", err)
	}
	return plan, nil
}

// finish calls save unless the whole file seems wrong, remembers the user's answers, and completes the result.
func (in *Import) finish(ctx context.Context, r *table.Reader, save func() error) (_ Result, err error) {
	if in.tally.IsHopeless() {
		err = punch.Errorf(punch.TooLarge, "nothing was imported after %d refusals; correct them and import the file again", table.MaxRefused)
	} else {
		err = save()
	}
	if in.Roster.Change.DryRun {
		r.AddPreview(previewRows)
	} else if err == nil && !in.private && len(r.Learned()) > 0 {
		_, err = in.apply(ctx, change.ImportAnswers{Answers: r.Learned()})
	}
	return Result{Result: in.result(r.Report())}, err
}

func (in *Import) result(report *table.Report) rosterfile.Result {
	r := rosterfile.ResultOf(&in.tally)
	r.Report = report
	if r.Created+r.Changed+r.Unchanged == 0 {
		r.Refused = r.Refused[:min(len(r.Refused), table.MaxRefused)]
	}
	return r
}
