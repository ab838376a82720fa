package punchfile

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
)

func TestAShiftThatMayHaveMovedIsHeldBack(t *testing.T) {
	const text = "employee,date,in,out\nanna,2026-12-14,08:00,16:00\nben,2026-12-15,08:00,16:00\n"
	for earlier, want := range map[string]int{"anna 14 8-16, anna 15 8-16": 1, "anna 14 8-16": 0} {
		for _, mode := range []undo.Mode{undo.Add, undo.Replace} {
			o := newOffice(t)
			if err := o.run("add", earlier); err != nil {
				t.Fatal(err)
			}
			file, err := Read(t.Context(), io.NewSectionReader(strings.NewReader(text), 0, int64(len(text))), o, Options{
				Config: terminal.Config{Company: "office", Zone: time.UTC, Repeated: terminal.RepeatedRefuse},
				Mode:   mode, Latest: o.now, MaxLines: 10, Refuse: func(int, error) {},
			})
			if err != nil {
				t.Fatal(err)
			}
			plan, err := file.Settle(t.Context(), o, func(undo.Comparison) {}, noPreview)
			if err != nil || len(file.Held) != want || len(plan.Lacking) != want {
				t.Fatalf("after %s: got the held rows %+v and the lacking shifts %v, %v; want %d of each", earlier, file.Held, plan.Lacking, err, want)
			}
			if want > 0 && (file.Held[0].Employee != "ben" || file.Held[0].Code != string(table.MovedShift)) {
				t.Errorf("got %+v, want Ben's row held back as a moved shift", file.Held)
			}
			plan.Close()
		}
	}
}
