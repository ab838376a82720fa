package punchfile

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/punch"
)

func TestImportNoticesLookalikeIDs(t *testing.T) {
	for ids, want := range map[[2]string]bool{{"anna", "ANNA."}: true, {"@@T@007", "@@T@7.0"}: true, {"7", "70"}: false, {"7", "7"}: false} {
		var f File
		f.Punches.Add(&terminal.Punch{Employee: ids[0]})
		f.Punches.Add(&terminal.Punch{Employee: ids[1]})
		if a, _ := f.Lookalikes(); (a != nil) != want {
			t.Errorf("%q look alike: %t, want %t", ids, a != nil, want)
		}
	}
}

func TestASpoolReturnsWhatItHasWrittenOut(t *testing.T) {
	var s Spool
	defer s.Close()
	var want []terminal.Punch
	for i := range 25 {
		at := time.Date(2026, 3, 1+i, 8, 0, 0, 1000, time.FixedZone("", -5*3600))
		want = append(want, terminal.Punch{Line: i, Employee: fmt.Sprint(i % 3), At: at, Kind: punch.In, Job: "bar", Note: strings.Repeat("\n", spoolMemory/10)})
		s.Add(&want[i])
		want[i].ID = punch.NewID()
	}
	for _, employee := range s.employees {
		punches := s.Of(employee)
		for i := range punches {
			punches[i].ID = want[punches[i].Line].ID
		}
		s.setIDs(punches)
	}
	for i, p := range s.All() {
		if fmt.Sprint(p) != fmt.Sprint(want[i]) {
			t.Errorf("got %.150q, want %.150q", fmt.Sprint(p), fmt.Sprint(want[i]))
		}
	}
	if s.err != nil || s.written == 0 {
		t.Errorf("got %v with %d bytes on disk, want no error and some bytes", s.err, s.written)
	}
}
