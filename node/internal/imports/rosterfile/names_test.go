package rosterfile_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestAListOfNamesGetsIDsAndAPreviewWithoutPINs(t *testing.T) {
	const file = "Employee;PIN\nJosé Weiß;4716\nليلى حسن;\nعمر حسن;\nJose  Weiss;\n;1234\nBo;\n"
	_, in := mustImport(t)
	in.Change.DryRun = true
	r, err := in.File(t.Context(), roster.Employees, strings.NewReader(file), rosterfile.FileOptions{IDsFromNames: true})
	if err != nil || r.Created != 4 || len(r.Refused) != 2 || !strings.Contains(r.Planned[0], "jose.weiss") {
		t.Fatalf("%v, %v, %q; want four people, and the namesake and the nameless row refused", &r, err, r.Planned)
	}
	if rows := r.Report.Preview; len(rows) != 5 || fmt.Sprint(rows[0]) != "[José Weiß ••••]" {
		t.Errorf("the preview is %q, want five rows and a masked PIN", rows)
	}
}
