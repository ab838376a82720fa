package api

import (
	"encoding"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
)

// Clients generate their types from openapi.yaml, so it must have every member of the Go types, and no other.
func TestSchemasMatchTheGoTypes(t *testing.T) {
	for name, value := range map[string]any{
		"Settings": attendance.Settings{}, "Schedule": attendance.Schedule{}, "Day": wireDay{}, "Totals": wireTotals{},
		"Adjustment": fold.Adjustment{}, "RosterResult": wireRosterResult{}, "FileProblem": wireProblem{}, "Flexitime": wireFlexitime{},
	} {
		wantSchema(t, name, mustDocument(t).Components.Schemas[name].Value, reflect.TypeOf(value))
	}
	for kind, columns := range rosterfile.Columns {
		name := strings.ToUpper(string(kind[:1])) + strings.TrimSuffix(string(kind[1:]), "s") + "Entry"
		wantMembers(t, name, mustDocument(t).Components.Schemas[name].Value, slices.Concat(columns.Required, columns.Optional))
	}
}

func wantSchema(t *testing.T, path string, schema *openapi3.Schema, typ reflect.Type) {
	if strings.HasSuffix(path, ".next.next") { // a shift contains the next one
		return
	}
	if len(schema.AllOf) == 1 {
		schema = schema.AllOf[0].Value
	} else if len(schema.AllOf) > 1 {
		whole := openapi3.NewObjectSchema()
		for _, part := range schema.AllOf {
			maps.Copy(whole.Properties, part.Value.Properties)
		}
		schema = whole
	}
	if typ.Kind() == reflect.Pointer {
		typ = typ.Elem()
	}
	want := map[reflect.Kind]string{
		reflect.String: "string", reflect.Bool: "boolean", reflect.Int: "integer", reflect.Int64: "integer", reflect.Float64: "number",
		reflect.Slice: "array", reflect.Struct: "object", reflect.Map: "object",
	}[typ.Kind()]
	if typ.Implements(reflect.TypeFor[encoding.TextMarshaler]()) {
		want = "string"
	}
	switch {
	case path == "Adjustment.day" || path == "Totals.adjustments.change": // compared under their own names
	case !schema.Type.Is(want):
		t.Errorf("%s is %v in openapi.yaml, want %s", path, schema.Type, want)
	case want == "array":
		wantSchema(t, path, schema.Items.Value, typ.Elem())
	case typ.Kind() == reflect.Map:
		wantSchema(t, path, schema.AdditionalProperties.Schema.Value, typ.Elem())
	case want == "object":
		var names []string
		for _, f := range reflect.VisibleFields(typ) {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
				if names = append(names, name); schema.Properties[name] != nil {
					wantSchema(t, path+"."+name, schema.Properties[name].Value, f.Type)
				}
			}
		}
		wantMembers(t, path, schema, names)
	}
}

func wantMembers(t *testing.T, path string, schema *openapi3.Schema, names []string) {
	slices.Sort(names)
	if got := slices.Sorted(maps.Keys(schema.Properties)); !slices.Equal(got, names) {
		t.Errorf("%s has %v in openapi.yaml, want %v", path, got, names)
	}
}

// A program that pays by a response must be able to tell which of the two meanings its `complete` has.
func TestEveryCompleteNamesItsMeaning(t *testing.T) {
	document, err := apiDocument()
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	seen := make(map[*openapi3.Schema]bool)
	var visit func(path string, ref *openapi3.SchemaRef)
	visit = func(path string, ref *openapi3.SchemaRef) {
		if ref == nil || seen[ref.Value] {
			return
		}
		seen[ref.Value] = true
		for name, member := range ref.Value.Properties {
			if name == "complete" && member.Value.Type.Is("boolean") {
				found++
				if member.Ref != "#/components/schemas/Complete" && member.Ref != "#/components/schemas/SourcesComplete" {
					t.Errorf("%s.complete refers to neither Complete nor SourcesComplete", path)
				}
			}
			visit(path+"."+name, member)
		}
		for _, part := range slices.Concat(ref.Value.AllOf, ref.Value.OneOf, openapi3.SchemaRefs{ref.Value.Items}) {
			visit(path, part)
		}
	}
	for name, schema := range document.Components.Schemas {
		visit(name, schema)
	}
	if found == 0 {
		t.Error("the document has no member called complete")
	}
}
