package payroll

import (
	"testing"

	"github.com/punchclock/punchclock/node/punch"
)

func TestOnlyAManagersSubjectNamesASponsor(t *testing.T) {
	for sender, want := range map[punch.Sender]string{
		{Role: "manager", Subject: "ben (via mia)"}:    OwnPunches, // even after Ben's erasure, when no session names him
		{Role: "manager", Subject: "ben (via mia2)"}:   "",
		{Role: "kiosk", Subject: "key:Gate (via mia)"}: "",
	} {
		if got := (Senders{}).Own("mia", sender); got != want {
			t.Errorf("Mia's punches from %v count as %q, want %q", sender, got, want)
		}
	}
}
