package fold

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// `attendance check` lists a difference only if its description has a semicolon.
func TestTheCheckNamesAChangeOfEveryTotal(t *testing.T) {
	for field := range reflect.TypeFor[attendance.Totals]().Fields() {
		key := DayKey{"anna", 20_000}
		before := attendance.Day{Employee: key.Employee, Date: key.Date, Inputs: attendance.Inputs{FoldVersion: attendance.FoldVersion}}
		after := before
		reflect.ValueOf(&after.Totals).Elem().FieldByIndex(field.Index).SetInt(1800)
		sheet := Sheet{Days: map[DayKey]Stored{key: {Document: encode(&before)}}}
		outcome := Outcome{Days: []NewDay{{Day: after, Document: encode(&after)}}}
		sheet.adjust(&outcome, &Row{Employee: key.Employee}, after, time.Now())
		list := sheet.differences(&outcome)
		if len(list) != 2 || !strings.Contains(list[0].What, "; ") || !strings.Contains(list[1].What, "; ") {
			t.Errorf("a change of %s in an open and in a closed day is described as %q", field.Name, list)
		}
	}
}

func TestAResumedRebuildRepeatsNobody(t *testing.T) {
	m := newModel("acme")
	for _, employee := range []string{"anna", "ben", "cleo", "dora", "emil"} {
		m.commit("acme", employee, punch.In, time.Now())
	}
	done, err := Rebuild{Company: "acme", From: dateNow(), To: dateNow(), After: "cleo", Chunk: 2, Clock: time.Now}.Run(t.Context(), m)
	if err != nil || done.Employees != 2 {
		t.Errorf("the rebuild after cleo has folded %d employees, want two: %v", done.Employees, err)
	}
}
