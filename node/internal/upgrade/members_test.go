package upgrade_test

import (
	"encoding"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// members returns the paths of all JSON members of a type. within has the types that enclose it.
func members(t reflect.Type, within ...reflect.Type) (paths []string) {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
		return members(t.Elem(), within...)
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

func TestStoredDocumentsHaveOnlyWhatThePreviousReleaseReads(t *testing.T) {
	text, err := os.ReadFile("testdata/members.txt")
	if err != nil {
		t.Fatal(err)
	}
	listed := make(map[string]bool)
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, "#") {
			listed[strings.TrimSpace(line)] = true
		}
	}
	for name, document := range map[string]any{
		"settings":                           attendance.Settings{},
		"schedules":                          attendance.Schedule{},
		"shifts":                             attendance.Shift{},
		"company_documents/leave_allowances": leave.Policy{},
		"company_documents/export_layouts":   payroll.Layouts{},
		"company_documents/profile":          settings.Profile{},
		"employee_documents/entry:":          ledger.Entry{},
		"employee_documents/import:":         undo.Record{},
		"employee_documents/leave_closing":   leave.Closing{},
		"employee_documents/sign-off:":       payroll.SignOff{},
	} {
		for _, member := range members(reflect.TypeOf(document)) {
			if !listed[name+member] {
				t.Errorf("%s is new. Release %s would refuse or misread it, so it needs a higher version.", name+member, upgrade.PreviousRelease)
			}
			delete(listed, name+member)
		}
	}
	for path := range listed {
		t.Errorf("%s is gone, but stored documents have it", path)
	}
}
