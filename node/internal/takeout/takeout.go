// Package takeout writes all of a company's data into one ZIP file, which can be read without Punchclock. It holds one page
// of rows in memory at a time. It does not settle days, and is no backup: nothing imports such a file.
package takeout

import (
	"archive/zip"
	"context"
	_ "embed"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// Format names the layout of the file.
const Format = "punchclock-company/1"

//go:embed README.txt
var readme string

// Store is the database as an export needs it.
type Store interface {
	// BeginTakeout records the export in the audit log. It refuses a company that is moving.
	BeginTakeout(ctx context.Context, by access.Actor, company string) (Head, error)
	// InSnapshot calls do with a context in which the methods below all see the same moment.
	InSnapshot(ctx context.Context, home, company string, do func(context.Context) error) error
	// TakeoutPage returns the rows of a table that follow a cursor, which is nil for the first page. The returned cursor is
	// nil after the last page.
	TakeoutPage(ctx context.Context, head *Head, table string, after Cursor) ([]jsontext.Value, Cursor, error)
	SealPeriods(ctx context.Context, home, company string) ([]seal.Period, error)
	SealedItems(ctx context.Context, home string, q sealing.Query) (sealing.Page, error)
}

// Cursor is the key of a row.
type Cursor []any

// Head describes the company at the beginning of its export.
type Head struct {
	Company    string    `json:"company"`
	Name       string    `json:"name"`
	Home       string    `json:"home_region"`
	TimeZone   string    `json:"time_zone"`
	CreatedAt  time.Time `json:"created_at"`
	ExportedAt time.Time `json:"exported_at"`
	// Sources says how far the company's devices had reported.
	Sources timesheet.Completeness `json:"sources"`
	Tables  []string               `json:"-"`
}

// Manifest is the last file of an export, so that only a whole export has one.
type Manifest struct {
	Format string `json:"format"`
	Head
	Rows map[string]int `json:"rows"`
	// Seals has the state of each period that has a file of seals.
	Seals map[string]seal.State `json:"seals"`
}

// Export is an export that has begun.
type Export struct {
	store    Store
	keys     *seal.Keys
	header   seal.Header
	manifest Manifest
}

// Begin begins an export, so that a caller can still refuse its request before it writes anything. keys may be nil, and
// restoredFrom is the value of seal.Header.RestoredFrom.
func Begin(ctx context.Context, store Store, by access.Actor, company string, keys *seal.Keys, restoredFrom string) (*Export, error) {
	head, err := store.BeginTakeout(ctx, by, company)
	if err != nil {
		return nil, err
	}
	return &Export{
		store: store, keys: keys, header: seal.Header{Keys: keys.Public(), RestoredFrom: restoredFrom},
		manifest: Manifest{Format: Format, Head: head, Rows: make(map[string]int), Seals: make(map[string]seal.State)},
	}, nil
}

// Write streams the file. After an error the file lacks its directory, so that no program opens it as if it were whole.
func (e *Export) Write(ctx context.Context, out io.Writer) (*Manifest, error) {
	archive := zip.NewWriter(out)
	add := func(name string, write func(io.Writer) error) error {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: e.manifest.ExportedAt})
		if err == nil {
			err = write(w)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		return nil
	}

	if err := add("README.txt", writeReadme); err != nil {
		return nil, err
	}
	err := e.store.InSnapshot(ctx, e.manifest.Home, e.manifest.Company, func(ctx context.Context) error {
		for _, table := range e.manifest.Tables {
			if err := add("tables/"+table+".jsonl", func(w io.Writer) error { return e.writeTable(ctx, w, table) }); err != nil {
				return err
			}
		}
		return e.addSeals(ctx, add)
	})
	if err != nil {
		return nil, err
	}
	if err := add("manifest.json", e.writeManifest); err != nil {
		return nil, err
	}
	return &e.manifest, archive.Close()
}

func writeReadme(w io.Writer) error {
	_, err := io.WriteString(w, readme)
	return err
}

func (e *Export) writeManifest(w io.Writer) error {
	text, err := json.Marshal(e.manifest, json.Deterministic(true), jsontext.WithIndent("  "))
	if err == nil {
		_, err = fmt.Fprintf(w, "%s\n", text)
	}
	return err
}

func (e *Export) writeTable(ctx context.Context, w io.Writer, table string) error {
	e.manifest.Rows[table] = 0
	var after Cursor
	for {
		rows, next, err := e.store.TakeoutPage(ctx, &e.manifest.Head, table, after)
		if err != nil {
			return err
		}
		for _, row := range rows {
			if _, err := fmt.Fprintf(w, "%s\n", usertext.EscapeJSON(row)); err != nil {
				return err
			}
		}
		e.manifest.Rows[table] += len(rows)
		if next == nil {
			return nil
		}
		after = next
	}
}

// fileNames has the names of a folder in lower case, because Windows and macOS would unpack "Week" over "week".
type fileNames map[string]bool

// next returns the name, followed by a number if the folder has it already.
func (f fileNames) next(name string) string {
	free := name
	for n := 2; f[strings.ToLower(free)]; n++ {
		free = fmt.Sprintf("%s~%d", name, n)
	}
	f[strings.ToLower(free)] = true
	return free
}

// addSeals adds the file that `punchclock verify` reads for each period that has entries in the company's tree.
func (e *Export) addSeals(ctx context.Context, add func(string, func(io.Writer) error) error) error {
	head := &e.manifest.Head
	periods, err := e.store.SealPeriods(ctx, head.Home, head.Company)
	if err != nil {
		return err
	}
	read := func(q sealing.Query) (sealing.Page, error) { return e.store.SealedItems(ctx, head.Home, q) }
	names := make(fileNames)
	for i := range periods {
		period := &periods[i]
		q := sealing.Query{Company: head.Company, Period: period.Name}
		first, err := read(q)
		if err != nil {
			return fmt.Errorf("the seals of %s: %w", period.Name, err)
		}
		if len(first.Items) == 0 {
			continue
		}
		first.Head.Checkpoint = e.keys.Countersign(head.Company, first.Head)
		write := func(w io.Writer) error { return sealing.WriteFile(w, e.header, q, first, read, func(*seal.Item) {}) }
		if err := add("seals/"+names.next(period.Name)+".json", write); err != nil {
			return err
		}
		e.manifest.Seals[period.Name] = period.State(e.keys)
		if period.Begun() {
			e.manifest.Seals[period.Name] = seal.Sealing
		}
	}
	return nil
}
