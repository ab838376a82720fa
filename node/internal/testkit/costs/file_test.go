package costs

import (
	"os"
	"reflect"
	"strings"
	"testing"
)

func TestATableSurvivesItsFile(t *testing.T) {
	table := tableOf(Count{Unit: Statements, Value: 375, Why: "reads the #1 badge"}, Count{Unit: Buffers, Value: 1 << 40})
	if got, err := Parse(table.String()); err != nil || !reflect.DeepEqual(got, table) {
		t.Errorf("parsing\n%vgave\n%v%v", table, got, err)
	}
}

func TestABrokenFileIsRefused(t *testing.T) {
	const versions = "version PostgreSQL 15\nversion Go 1.26\n"
	for text, want := range map[string]string{
		"version Go 1.26":                               `"version PostgreSQL NUMBER" is missing`,
		versions + "<<<<<<< HEAD":                       "line 3",
		versions + "visits buffers many":                "invalid syntax",
		versions + "visits seconds 1":                   "seconds is not a unit",
		versions + "visits buffers 1\nvisits buffers 2": "listed twice",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("parsing %q gave the error %v, want one with %q", text, err, want)
		}
	}
}

// The next recording would otherwise change lines whose counts have not changed.
func TestTheCommittedFileHasTheRecordedForm(t *testing.T) {
	text, err := os.ReadFile(file)
	check(t, err)
	if want := readFile(t).String(); string(text) != want {
		t.Errorf("%s is\n%s\nwant\n%s", file, text, want)
	}
}
