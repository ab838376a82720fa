// Package companies is the operator's import of companies from a file. It accounts for every line of the file. The
// companies themselves, and the fence around their homes, belong to node/internal/store.
package companies

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Store is the database of companies.
type Store interface {
	CreateCompanies(ctx context.Context, by access.Actor, list []store.Company) ([]error, error)
	ListCompanies(ctx context.Context, after string, limit int) ([]store.Company, error)
}

var schema = table.Schema{Name: "companies", Columns: []table.Column{
	{Name: "company", Required: true, Type: table.ID, Fallback: []string{"ID", "Code", "Empresa", "Código", "Firma", "Mandant"},
		Words: []string{"Company ID", "Company code", "Company number", "ID de empresa", "Código de empresa", "Firmen-ID", "Firmennummer", "Mandantennummer"}},
	{Name: "name", Required: true, Fallback: []string{"Empresa", "Firma"},
		Words: []string{"Company name", "Legal name", "Nombre", "Nombre de la empresa", "Razón social", "Firmenname"}},
	{Name: "home_region", Required: true, Words: []string{"Región de origen", "Heimatregion"}, Fallback: []string{"Region", "Home"}},
	{Name: "time_zone", Required: true, Words: []string{"Zona horaria", "Huso horario", "Zeitzone"}, Fallback: []string{"Zone", "TZ"}},
}}

const (
	// batchSize is the number of companies in a transaction. A write to a global table takes up to a second whatever its
	// size, which favours large batches, but a batch should still be cheap to retry.
	batchSize = 200
	// pageSize is the number of existing companies that a statement reads.
	pageSize = 1000
)

// Deps is what an import works with.
type Deps struct {
	Store   Store
	By      access.Actor // whom the audit log names
	Regions []string     // the regions of the database
	// Progress is called with the number of bytes that have been read. It may be nil.
	Progress func(bytes int64)
	// Options supply what cannot be told from the file itself.
	Options table.Options
	// DryRun computes the result without storing anything.
	DryRun bool
}

// Refusal is a line that was not imported, with the reason.
type Refusal struct {
	Line int // as an editor counts, from 1
	Err  error
}

func (r Refusal) Error() string {
	return names.Printable(fmt.Sprintf("line %d: %v", r.Line, r.Err))
}

// Unwrap returns the reason.
func (r Refusal) Unwrap() error { return r.Err }

// Warning is a line that was imported, and that a person should look at.
type Warning struct {
	Line int
	Text string
}

func (w Warning) String() string { return fmt.Sprintf("line %d: warning: %s", w.Line, w.Text) }

// Result accounts for the lines of a file. Without an error, Created, Unchanged and the refusals add up to Lines.
type Result struct {
	Lines     int // lines below the header, without the empty ones
	Created   int
	Unchanged int // the company existed with the same values
	Refused   []Refusal
	Warnings  []Warning
	Report    *table.Report // how the file was understood; nil if it was refused as a whole
}

// String says what happened to the lines.
func (r *Result) String() string {
	return fmt.Sprintf("%d lines read: %d companies created, %d unchanged, %d lines refused", r.Lines, r.Created, r.Unchanged, len(r.Refused))
}

// Import creates the companies of a CSV file or workbook, one per line. A bad line is refused by its number, and the
// other lines are imported. An error concerns the file or the database as a whole. The result then tells what was
// created before it. Importing the file again is harmless.
func Import(ctx context.Context, file io.Reader, deps Deps) (Result, error) {
	if deps.Progress == nil {
		deps.Progress = func(int64) {}
	}
	lines, err := table.Open(ctx, file, schema, deps.Options)
	if err != nil {
		return Result{}, err
	}
	if deps.DryRun {
		deps.Store = dryStore{store: deps.Store, listed: make(map[string]store.Company)}
	}
	in := &importer{deps: deps, names: newNames(), lines: make(map[string]int), result: Result{Report: lines.Report()}}
	if err := Each(ctx, deps.Store, func(c store.Company) { in.names.add(c, 0) }); err != nil {
		return Result{}, fmt.Errorf("read the existing companies: %w", err)
	}
	err = in.readLines(ctx, lines)
	deps.Progress(lines.Bytes())
	slices.SortStableFunc(in.result.Refused, func(a, b Refusal) int { return cmp.Compare(a.Line, b.Line) })
	return in.result, err
}

type importer struct {
	deps   Deps
	names  companyNames
	lines  map[string]int // maps the id of each company to its line in the file
	batch  []numbered
	result Result
}

type numbered struct {
	line    int
	company store.Company
}

// Each calls visit for every company, in the order of their ids.
func Each(ctx context.Context, db Store, visit func(store.Company)) error {
	for after := ""; ; {
		page, err := db.ListCompanies(ctx, after, pageSize)
		if err != nil {
			return err
		}
		for _, c := range page {
			visit(c)
			after = c.ID
		}
		if len(page) < pageSize {
			return nil
		}
	}
}

func (in *importer) readLines(ctx context.Context, lines *table.Reader) error {
	for {
		text, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return in.flush(ctx)
		}
		if n := len(in.result.Refused); n >= table.MaxRefused {
			stopped := fmt.Errorf("stopped before line %d, after %d refusals; correct them and import the file again", text.Number, n)
			return errors.Join(stopped, in.flush(ctx))
		}
		in.take(&text)
		if len(in.batch) == batchSize {
			if err := in.flush(ctx); err != nil {
				return err
			}
			in.deps.Progress(lines.Bytes())
		}
	}
}

// take reads the company of a line into the batch, or refuses the line.
func (in *importer) take(l *table.Row) {
	in.result.Lines++
	c := store.Company{ID: l.Field("company"), Name: l.Field("name"), HomeRegion: l.Field("home_region"), TimeZone: l.Field("time_zone")}
	err := cmp.Or(in.result.Report.Judge(l.Doubts...), l.Err)
	if err == nil {
		err = c.Validate(in.deps.Regions)
	}
	if first, twice := in.lines[c.ID]; err == nil && twice {
		err = fmt.Errorf("company %s is on line %d already", c.ID, first)
	}
	if err != nil {
		in.refuse(l.Number, err)
		return
	}
	in.lines[c.ID] = l.Number
	in.batch = append(in.batch, numbered{l.Number, c})
}

func (in *importer) refuse(number int, err error) {
	in.result.Refused = append(in.result.Refused, Refusal{Line: number, Err: err})
}

func (in *importer) flush(ctx context.Context) error {
	if len(in.batch) == 0 {
		return nil
	}
	list := make([]store.Company, len(in.batch))
	for i, b := range in.batch {
		list[i] = b.company
	}
	outcomes, err := in.deps.Store.CreateCompanies(ctx, in.deps.By, list)
	if err != nil {
		return fmt.Errorf("lines %d to %d may be imported or not, later lines are not; import the file again: %w",
			in.batch[0].line, in.batch[len(in.batch)-1].line, err)
	}
	for i, err := range outcomes {
		number := in.batch[i].line
		c := in.batch[i].company
		switch {
		case err != nil:
			in.refuse(number, err)
			continue
		case in.names.exists(c.ID):
			in.result.Unchanged++
		default:
			in.result.Created++
		}
		for _, text := range in.names.add(c, number) {
			in.result.Warnings = append(in.result.Warnings, Warning{Line: number, Text: text})
		}
	}
	in.batch = in.batch[:0]
	return nil
}
