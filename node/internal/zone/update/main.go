// Command update replaces the built-in time zone table by the one in a folder of the package tzdata. It reduces the previous
// table to the zones that have changed, and prints their names. scripts/update-zones fetches the package and runs it.
package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: update ZONEINFO-FOLDER TABLES-FOLDER")
		os.Exit(2)
	}
	if err := update(os.Stdout, os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "update:", err)
		os.Exit(1)
	}
}

func update(out io.Writer, source, tables string) error {
	previous := zone.BuiltIn()
	next, err := zone.ReadFolder(source)
	if err != nil {
		return err
	}
	if next.Version <= previous.Version {
		return fmt.Errorf("the table %s is not newer than the built-in table %s", next.Version, previous.Version)
	}

	var changed []string
	for _, name := range previous.Names() {
		before, err := previous.Load(name)
		if err != nil {
			return err
		}
		after, err := next.Load(name)
		if err != nil {
			return err
		}
		if since, differ := firstDifference(before, after); differ {
			changed = append(changed, name)
			fmt.Fprintf(out, "%s differs from %s on\n", name, since.Format(time.DateOnly))
		}
	}
	if err := write(tables, next, next.Names()); err != nil {
		return err
	}
	return write(tables, previous, changed)
}

// firstDifference returns the first instant between 1970 and 2100 at which two locations have different offsets.
func firstDifference(a, b *time.Location) (since time.Time, differ bool) {
	for at := time.Unix(0, 0).UTC(); at.Year() < 2100; {
		_, offsetOfA := at.In(a).Zone()
		_, offsetOfB := at.In(b).Zone()
		if offsetOfA != offsetOfB {
			return at, true
		}
		next := at.AddDate(0, 1, 0)
		for _, loc := range []*time.Location{a, b} {
			if _, end := at.In(loc).ZoneBounds(); end.After(at) && end.Before(next) {
				next = end.UTC()
			}
		}
		at = next
	}
	return time.Time{}, false
}

// write stores some zones of a table. The archive has no times, so the same zones always give the same file.
func write(folder string, table *zone.Table, names []string) error {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, name := range names {
		data, err := table.Data(name)
		if err != nil {
			return err
		}
		entry, err := archive.Create(name)
		if err != nil {
			return err
		}
		if _, err := entry.Write(data); err != nil {
			return err
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, table.Version+".zip"), file.Bytes(), 0o644) //nolint:gosec // a developer names the folder
}
