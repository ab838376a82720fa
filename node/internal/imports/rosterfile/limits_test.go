package rosterfile_test

import (
	"context"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestAnImportStopsAfterTooManyRefusals(t *testing.T) {
	_, in := mustImport(t)
	for bad, stops := range map[int]bool{1000: false, 5000: true} {
		r, err := in.File(t.Context(), roster.Employees, strings.NewReader("employee;name\n"+strings.Repeat("a;b\n", 1+bad)), rosterfile.FileOptions{})
		if r.Created != 1 || len(r.Refused) != 1000 || (err != nil) != stops || (stops && !strings.Contains(err.Error(), "line 1003")) {
			t.Errorf("%d bad lines: %s, %v; want 1 created and 1000 refused, and an error with the first unread line: %t", bad, &r, err, stops)
		}
	}
}

func TestARefusalIsSafeToPrint(t *testing.T) {
	_, in := mustImport(t)
	r, err := in.JSON(t.Context(), roster.Employees, []byte(`{"\u001b[2K\n":""}`))
	if err != nil || len(r.Refused) != 1 || strings.ContainsAny(r.Refused[0].Error(), "\x1b\n") {
		t.Errorf("%q, %v; want one refusal without control characters", r.Refused, err)
	}
}

// nameless is a store whose roster is empty.
type nameless struct{ rosterfile.Store }

func (nameless) RosterNames(context.Context, string, roster.Kind, ...string) ([]string, error) {
	return nil, nil
}

func TestNotesBeyondTheLimitAreCounted(t *testing.T) {
	m, in := mustImport(t)
	in.Store = nameless{m}
	lines := []string{"employee,date,kind"}
	for d := range attendance.Date(1200) {
		lines = append(lines, "anna,"+d.String()+",leave")
	}
	r, err := in.File(t.Context(), roster.Absences, strings.NewReader(strings.Join(lines, "\n")), rosterfile.FileOptions{})
	if err != nil || r.Created != 1200 || len(r.Findings.Notes) != 1000 || r.Findings.MoreNotes != 200 {
		t.Errorf("%s, %v; want all created, and 1000 of the 1200 notes listed", &r, err)
	}
}
