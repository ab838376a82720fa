package upgrade_test

import (
	"encoding"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/inspection"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/internal/zone"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// members returns the paths of all JSON members of a type. within has the types that enclose it.
func members(t reflect.Type, within ...reflect.Type) (paths []string) {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer, kind == reflect.Slice:
		return members(t.Elem(), within...)
	case kind == reflect.Map:
		for _, path := range members(t.Elem(), within...) {
			paths = append(paths, ".*"+path)
		}
		return paths
	case kind != reflect.Struct || slices.Contains(within, t) || t.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return []string{""}
	}
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "-" || !f.IsExported() {
			continue
		}
		if !f.Anonymous {
			name = "." + name
		}
		for _, path := range members(f.Type, append(within, t)...) {
			paths = append(paths, name+path)
		}
	}
	return paths
}

var documents = map[string]any{
	"settings":                           attendance.Settings{},
	upgrade.RecordDocument:               upgrade.Record{},
	"schedules":                          attendance.Schedule{},
	"shifts":                             attendance.Shift{},
	"company_documents/leave_allowances": leave.Policy{},
	"company_documents/export_layouts":   payroll.Layouts{},
	"company_documents/inspections":      inspection.Links{},
	"company_documents/profile":          settings.Profile{},
	"company_documents/self_approval":    change.StoredAnswer{},
	"company_documents/wages":            wages.Options{},
	"employee_documents/bank:paid:":      bank.Paid{},
	"employee_documents/bank:kept:":      bank.Paid{},
	"employee_documents/bank:settled:":   bank.Settled{},
	"employee_documents/pay:":            payable.Record{},
	"employee_documents/entry:":          ledger.Entry{},
	"employee_documents/held:":           held.Document{},
	"employee_documents/import:":         undo.Record{},
	"employee_documents/leave_closing":   leave.Closing{},
	"employee_documents/rota:":           rota.Document{},
	"employee_documents/sign-off:":       payroll.SignOff{},
	"employee_documents/wages":           wages.Rates{},
	"employee_documents/wages-history":   wages.Change{},
	"leave_requests":                     leave.Request{},
	"days":                               attendance.Day{},
	"statements":                         seal.Statement{},
}

// found returns what a pattern's group matches in the files, apart from tests.
func found(t *testing.T, files, pattern string) (texts []string) {
	t.Helper()
	names, err := filepath.Glob(files)
	if err != nil || len(names) == 0 {
		t.Fatalf("no file is named %s: %v", files, err)
	}
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
			texts = append(texts, strings.Join(match[1:], "."))
		}
	}
	return texts
}

// stored lists everything that this release can store, and every route that can ask for it.
func stored(t *testing.T) (all []string) {
	t.Helper()
	for name, document := range documents {
		for _, member := range members(reflect.TypeOf(document)) {
			all = append(all, name+member)
		}
	}
	for _, folder := range []string{"change", "store", "payroll", "rota", "wages"} {
		for _, name := range found(t, "../"+folder+"/*.go", `(?m)^(?:const |\t)\w*(?:Document|Prefix) += "([a-z_:-]+)"`) {
			all = append(all, "document "+name)
		}
	}
	all = append(all, found(t, "../api/routes.go", `pattern: "((?:POST|PUT|PATCH|DELETE) [^"]+)"`)...)
	all = append(all, found(t, "../store/schema/postgres/*.sql", `ALTER TABLE (\w+) ADD COLUMN (?:IF NOT EXISTS )?(\w+)`)...)
	all = append(all, found(t, "../store/schema/postgres/*.sql", `CREATE TABLE (?:IF NOT EXISTS )?(\w+)`)...)
	all = append(all, fmt.Sprint("fold version ", attendance.FoldVersion), "time zone table "+zone.Version())
	slices.Sort(all)
	return slices.Compact(all)
}

// covers reports whether an entry of the table stands for something that is stored.
func covers(entry, thing string) bool {
	_, document, _ := strings.Cut(entry, "_documents/")
	return thing == entry || strings.HasPrefix(thing, entry+".") || thing == "document "+document
}

var write = flag.Bool("write", false, "write testdata/previous.txt from this code, after it has been released")

func TestWhatThePreviousReleaseLacksIsInTheTable(t *testing.T) {
	const file = "testdata/previous.txt"
	const heading = "# What the previous release can store, and its routes that write.\n"
	current := stored(t)
	var entries []string
	for _, row := range upgrade.Table {
		entries = slices.Concat(entries, row.Routes, row.Members, row.Columns)
	}
	waits := func(thing string) bool {
		return slices.ContainsFunc(entries, func(entry string) bool { return covers(entry, thing) })
	}
	if *write {
		known := slices.DeleteFunc(slices.Clone(current), waits)
		if err := os.WriteFile(file, []byte(heading+strings.Join(known, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	previous := strings.Split(strings.TrimSpace(strings.TrimPrefix(string(text), heading)), "\n")

	for _, thing := range current {
		switch known := slices.Contains(previous, thing); {
		case !known && !waits(thing):
			t.Errorf("%s is new. Release %s would refuse or misread it, so upgrade.Table must list it.", thing, upgrade.PreviousRelease)
		case known && waits(thing):
			t.Errorf("upgrade.Table withholds %s, although release %s has it", thing, upgrade.PreviousRelease)
		}
	}
	for _, thing := range previous {
		if !slices.Contains(current, thing) {
			t.Errorf("%s is gone, but release %s has it", thing, upgrade.PreviousRelease)
		}
	}
	for _, entry := range entries {
		isRead := strings.HasPrefix(entry, "GET ")
		if !isRead && !slices.ContainsFunc(current, func(thing string) bool { return covers(entry, thing) }) {
			t.Errorf("upgrade.Table lists %s, which does not exist, so it withholds nothing", entry)
		}
	}
}
