package store

import (
	"reflect"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// The index days_late leaves out each document that contains "late_seconds":0 anywhere. A second member of that name
// would hide late days, so it needs a new index first.
func TestADayHasOneLateTotal(t *testing.T) {
	var count func(reflect.Type) int
	count = func(of reflect.Type) (n int) {
		switch of.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
			return count(of.Elem())
		case reflect.Struct:
			for field := range of.Fields() {
				if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name == "late_seconds" {
					n++
				}
				n += count(field.Type)
			}
		}
		return n
	}
	if n := count(reflect.TypeFor[attendance.Day]()); n != 1 {
		t.Errorf("a day has %d members named late_seconds, want 1", n)
	}
}
