package storedrules_test

import (
	"encoding"
	"maps"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

// members returns, for each JSON member of a type at any depth, a value in which only that member is set.
func members(t reflect.Type, within ...reflect.Type) map[string]reflect.Value {
	found, kind := make(map[string]reflect.Value), t.Kind()
	add := func(path string, set func(reflect.Value)) {
		found[path] = reflect.New(t).Elem()
		set(found[path])
	}
	switch {
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
		for path, inner := range members(t.Elem(), within...) {
			add(path, func(v reflect.Value) {
				switch kind {
				case reflect.Pointer:
					v.Set(inner.Addr())
				case reflect.Slice:
					v.Set(reflect.Append(v, inner))
				default:
					v.Set(reflect.MakeMap(t))
					v.SetMapIndex(reflect.ValueOf("key").Convert(t.Key()), inner)
				}
			})
		}
	case kind == reflect.Struct && !slices.Contains(within, t) && !t.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		for f := range t.Fields() {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			if name == "-" || !f.IsExported() {
				continue
			}
			if !f.Anonymous {
				name = "." + name
			}
			for path, inner := range members(f.Type, append(within, t)...) {
				add(name+path, func(v reflect.Value) { v.FieldByIndex(f.Index).Set(inner) })
			}
		}
	default:
		add("", func(v reflect.Value) {
			switch {
			case kind == reflect.Bool:
				v.SetBool(true)
			case kind == reflect.String:
				v.SetString(`text with "next":{ and "deduct_lunch":true`)
			case v.CanInt():
				v.SetInt(1)
			case v.CanUint():
				v.SetUint(1)
			case v.CanFloat():
				v.SetFloat(1)
			}
		})
	}
	return found
}

func TestEveryStoredMemberHasItsVersion(t *testing.T) {
	text, err := os.ReadFile("testdata/members.txt")
	if err != nil {
		t.Fatal(err)
	}
	listed := make(map[string]int64)
	for line := range strings.Lines(string(text)) {
		if number, path, _ := strings.Cut(strings.TrimSpace(line), " "); number != "#" {
			if listed[path], err = strconv.ParseInt(number, 10, 64); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, stored := range []struct {
		table, name string
		value       any
	}{
		{storedrules.Settings, "", attendance.Settings{}},
		{storedrules.Schedules, "", attendance.Schedule{}},
		{storedrules.Shifts, "", attendance.Shift{}},
		{storedrules.CompanyDocuments, "leave_allowances", leave.Policy{}},
		{storedrules.CompanyDocuments, "export_layouts", payroll.Layouts{}},
		{storedrules.CompanyDocuments, "profile", settings.Profile{}},
		{storedrules.EmployeeDocuments, "entry:", ledger.Entry{}},
		{storedrules.EmployeeDocuments, "import:", undo.Record{}},
		{storedrules.EmployeeDocuments, "leave_closing", leave.Closing{}},
		{storedrules.EmployeeDocuments, "sign-off:", payroll.SignOff{}},
	} {
		all := members(reflect.TypeOf(stored.value))
		for _, member := range slices.Sorted(maps.Keys(all)) {
			if s, ok := reflect.TypeAssert[*attendance.Settings](all[member].Addr()); ok {
				s.WeekStart = 1 // zero is no weekday
			}
			text, err := json.Marshal(all[member].Interface())
			if err != nil {
				t.Fatalf("%s: %v", member, err)
			}
			path, got := strings.TrimSuffix(stored.table+"/"+stored.name, "/")+member, storedrules.VersionOf(stored.table, stored.name, string(text))
			switch want, known := listed[path]; {
			case !known:
				t.Errorf("%s is new: add a feature for it, and list it in testdata/members.txt (it has version %d now)", path, got)
			case got != want || got > storedrules.CurrentVersion:
				t.Errorf("%s has version %d, want %d and at most Current; a new member needs omitzero and a feature: %s", path, got, want, text)
			}
			delete(listed, path)
		}
	}
	for path := range listed {
		t.Errorf("%s is gone, but stored documents have it", path)
	}
}
