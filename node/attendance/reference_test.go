package attendance_test

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// The code does not hold the meaning of a member in words, so the reference is written by hand and only its names are checked.
func TestTheReferenceNamesEveryMemberOfTheRules(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/rules.md")
	if err != nil {
		t.Fatal(err)
	}
	seen := make(map[reflect.Type]bool)
	var visit func(reflect.Type)
	visit = func(document reflect.Type) {
		for document.Kind() == reflect.Pointer || document.Kind() == reflect.Slice {
			document = document.Elem()
		}
		if document.Kind() != reflect.Struct || seen[document] {
			return
		}
		seen[document] = true
		for field := range document.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if name == "" || name == "-" {
				continue
			}
			if !regexp.MustCompile("[`.]" + name + "[`.[]").Match(page) {
				t.Errorf("docs/reference/rules.md lacks the member %s of %s", name, document)
			}
			visit(field.Type)
		}
	}
	visit(reflect.TypeFor[attendance.Settings]())
	visit(reflect.TypeFor[attendance.Schedule]())
}
