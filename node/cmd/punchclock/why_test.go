package main

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store"
)

func TestWhyNamesTheSenderAndEscapesUsersText(t *testing.T) {
	row := &store.Row{Source: "gate-1", SenderRole: "employee", SenderSubject: "anna\u202e"}
	var out strings.Builder
	printRow(&out, row)
	printUse(&out, row, []fold.Change{{Kind: fold.ChangeCorrection, Document: `{"op":"void","reason":"oops\u001b[2K\r\naccepted"}`}})
	printRow(&out, &store.Row{})
	for _, want := range []string{`sender    employee anna\u202e`, `oops\x1b[2K\r\naccepted`, "sender    unknown"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("why printed %q, want %q in it", out.String(), want)
		}
	}
}
