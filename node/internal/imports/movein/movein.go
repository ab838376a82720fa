// Package movein imports the rota, the leave balances and the wage rates of a company that comes from spreadsheets or another program. It
// translates their files into batches for package change, which rosterfile.Run stores. It decides
// nothing about rights, and stores nothing itself.
package movein

import (
	"cmp"
	"context"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

const (
	// maxBytes and maxRows are lower than for other tables, because rows that belong together may lie anywhere in a file,
	// and so all are held in memory. In a wide table, each cell of a date or a type of leave counts as a row.
	maxBytes = 8 << 20
	maxRows  = 100_000
	// searchedLines is how far a wide table's heading is looked for.
	searchedLines = 100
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

	people *names.Index
	ids    *table.IDs
}

// Method is Import.Shifts, Import.Balances or Import.Wages.
type Method func(*Import, context.Context, io.Reader) (rosterfile.Result, error)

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
	{Name: "id", Type: table.ID, When: func(has func(string) bool) bool { return !slices.ContainsFunc(needPerson, has) }},
}

var isPersonHeader = oneOf(headers(personColumns...)...)

var needPerson = table.Need{"employee", "name", "first_name last_name", "first_name", "id"}

// prepare reads what all imports need before they open their file.
func (in *Import) prepare(ctx context.Context) (err error) {
	company := in.Roster.Change.Company
	in.Options.MaxBytes = cmp.Or(in.Options.MaxBytes, maxBytes)
	in.Options.MaxRows = cmp.Or(in.Options.MaxRows, maxRows)
	if in.people, err = in.Roster.Store.Everyone(ctx, company); err != nil {
		return err
	}
	in.Options.Roster = func() *names.Index { return in.people }
	in.Options.Remembered, err = in.Roster.Store.ImportAnswers(ctx, company)
	return err
}

// open opens a file, after prepare.
func (in *Import) open(ctx context.Context, file io.Reader, schema table.Schema) (*table.Reader, error) {
	r, err := table.Open(ctx, file, schema, in.Options)
	if err != nil {
		return nil, err
	}
	column := "employee"
	if !r.Has(column) {
		column = "id"
	}
	in.ids, err = in.Roster.IDs(ctx, r, column, in.people)
	return r, err
}

var fault = table.Fault

// person returns the id of a row's person, who must be in the roster. It adds any doubt about that to the row.
func (in *Import) person(row *table.Row) (string, error) {
	if row.Err != nil {
		return "", row.Err
	}
	name := table.JoinName(row.Field("name"), row.Field("first_name"), row.Field("last_name"))
	number := row.Field("id")
	matched, found := in.ids.Match(cmp.Or(row.Field("employee"), number), name)
	row.Doubts = append(row.Doubts, found...)
	text := cmp.Or(matched, name)
	id, err := in.people.Find(text)
	if err != nil && table.IsTotal(text) {
		return "", table.Skipping("the line is a total")
	}
	if err != nil {
		return "", fault(table.UnknownPerson, "employee", text, err)
	}
	if err := in.people.CheckName(id, name); err != nil && text != name {
		return "", table.Contradicts("name", name, err)
	}
	return id, nil
}

// itemsOf reads each row as an item with one entry. key names what an entry is about, and the rows with one key are all refused
// unless they agree, because nothing says which of them counts.
func itemsOf[T any](r *table.Reader, read func(*table.Row) (T, error), key func(*T) string, disagree func(a, b *T) error) iter.Seq[rosterfile.Item[T]] {
	var items []rosterfile.Item[T]
	last := make(map[string]*T)
	disputes := make(map[string]error)
	for row := range r.Rows {
		entry, err := read(row)
		items = append(items, rosterfile.Item[T]{Lines: []int{row.Number}, Entries: []T{entry}, Err: err, Findings: row.Doubts})
		k := key(&entry)
		if err == nil && !slices.ContainsFunc(row.Doubts, r.Report().Stops) {
			if last[k] != nil && disputes[k] == nil {
				disputes[k] = disagree(last[k], &entry)
			}
			last[k] = &entry
		}
	}
	for i := range items {
		if items[i].Err == nil {
			items[i].Err = disputes[key(&items[i].Entries[0])]
		}
	}
	return slices.Values(items)
}

func parseDate(column, text string) (attendance.Date, error) {
	date, err := attendance.ParseDate(text[:min(len(text), len(time.DateOnly))])
	if err != nil || date <= attendance.MinDate {
		return 0, fault(table.BadDate, column, text, "is not a date with a year, such as 2027-01-31")
	}
	return date, nil
}

// aboutPerson recognises the columns that reports repeat from a personnel file.
var aboutPerson = table.HasWord(words("hire, hired, joined, joining, employment, job, location, site, shop, store, office, branch, country, state, fte, eintritt, 入职")...)
