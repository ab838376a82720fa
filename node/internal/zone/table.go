package zone

import (
	"archive/zip"
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The folder tables has the release that is built in, and the releases that earlier versions of Punchclock had. Those are
// needed to verify old seals, and to recognise the punches that were imported with them. To keep the binary small, an
// older release has only the zones in which it differs from its successor. scripts/update-zones maintains the folder.

//go:embed tables/*.zip
var archives embed.FS

// Table is one release of the time zone database. It is safe for concurrent use.
type Table struct {
	Version string // such as 2026a; later releases sort later
	zones   map[string]func() ([]byte, error)
	// successor has the zones that an older release does not list itself.
	successor *Table
	// loaded caches locations by name. It needs no eviction, because it can hold only the names in the table.
	loaded sync.Map
}

// excluded are entries that name no place. Factory stands for a machine whose zone has never been set.
var excluded = []string{"Factory", "localtime", "posixrules"}

// builtIn returns the embedded releases, the newest first.
var builtIn = sync.OnceValue(func() (tables []*Table) {
	files, err := archives.ReadDir("tables")
	if err != nil {
		panic(fmt.Sprintf("the embedded time zone tables: %v", err))
	}
	var successor *Table
	for _, file := range slices.Backward(files) {
		table, err := readArchive(file.Name())
		if err != nil {
			panic(fmt.Sprintf("the embedded time zone table %s: %v", file.Name(), err))
		}
		table.successor = successor
		successor = table
		tables = append(tables, table)
	}
	return tables
})

func readArchive(name string) (*Table, error) {
	data, err := archives.ReadFile("tables/" + name)
	if err != nil {
		return nil, err
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	table := &Table{Version: strings.TrimSuffix(name, ".zip"), zones: make(map[string]func() ([]byte, error))}
	for _, f := range archive.File {
		if !strings.HasSuffix(f.Name, "/") && !slices.Contains(excluded, f.Name) {
			table.zones[f.Name] = func() ([]byte, error) { return fs.ReadFile(archive, f.Name) }
		}
	}
	return table, nil
}

// given is the table that an operator has supplied, if any.
var given atomic.Pointer[Table]

// Use adds an operator's table to the known ones, and must be called before any work begins. The table becomes the current
// one only if it is newer than the built-in table, so that a setting which has outlived an upgrade does no harm.
func Use(t *Table) { given.Store(t) }

// BuiltIn returns the newest table in the binary.
func BuiltIn() *Table { return builtIn()[0] }

// Current returns the table by which this process calculates.
func Current() *Table {
	if t := given.Load(); t != nil && t.Version > BuiltIn().Version {
		return t
	}
	return BuiltIn()
}

// Known returns all tables of this process, the newest first.
func Known() []*Table {
	tables := slices.Clone(builtIn())
	if t := given.Load(); t != nil {
		tables = append(tables, t)
	}
	slices.SortStableFunc(tables, func(a, b *Table) int { return strings.Compare(b.Version, a.Version) })
	return slices.CompactFunc(tables, func(a, b *Table) bool { return a.Version == b.Version })
}

// Of returns the table of a release, or the current table if that release is not known.
func Of(version string) *Table {
	for _, t := range Known() {
		if t.Version == version {
			return t
		}
	}
	return Current()
}

// Names returns the zones that the table lists itself, in order.
func (t *Table) Names() []string { return slices.Sorted(maps.Keys(t.zones)) }

// Data returns a zone in the format TZif (RFC 9636).
func (t *Table) Data(name string) ([]byte, error) {
	read, listed := t.zones[name]
	switch {
	case listed:
		return read()
	case t.successor != nil:
		return t.successor.Data(name)
	}
	for known := range t.zones {
		if strings.EqualFold(known, name) {
			return nil, fmt.Errorf("time zone %q is unknown; it is spelled %s", name, known)
		}
	}
	return nil, fmt.Errorf("time zone %q is unknown in the IANA database %s; use a name such as Europe/Berlin", name, t.Version)
}

// Load returns the location with exactly this name. Calls with the same name return the same pointer.
func (t *Table) Load(name string) (*time.Location, error) {
	if loc, ok := t.loaded.Load(name); ok {
		return loc.(*time.Location), nil
	}
	data, err := t.Data(name)
	if err != nil {
		return nil, err
	}
	loc, err := time.LoadLocationFromTZData(name, data)
	if err != nil {
		return nil, fmt.Errorf("time zone %s: %w", name, err)
	}
	first, _ := t.loaded.LoadOrStore(name, loc)
	return first.(*time.Location), nil
}
