package days

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestOnlyAnotherPersonsLatePunchesCountAsImported(t *testing.T) {
	late := func(role, subject string) *attendance.Stamp {
		return &attendance.Stamp{Sender: attendance.Sender{Role: role, Subject: subject}, SentLateAt: time.Unix(1, 0)}
	}
	for name, c := range map[string]struct {
		out  *attendance.Stamp
		want bool
	}{
		"the importer":       {late("manager", "mia"), true},
		"no clock-out":       {nil, true},
		"her phone in time":  {&attendance.Stamp{Sender: attendance.Sender{Role: "employee", Subject: "anna"}}, true},
		"a longer id":        {late("manager", "annabel"), true},
		"her phone, late":    {late("employee", "a work account"), false},
		"her own import":     {late("manager", "anna"), false},
		"she has a sponsor":  {late("manager", "anna (via mia)"), false},
		"she is the sponsor": {late("manager", "mia (via anna)"), false},
	} {
		day := attendance.Day{
			Employee: "anna", Marks: []attendance.Mark{attendance.MarkSentLate},
			Sessions: []attendance.Session{{In: late("manager", "mia"), Out: c.out}},
		}
		if got := OnlyImported(&day); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if OnlyImported(&attendance.Day{Marks: []attendance.Mark{attendance.MarkSentLate}}) {
		t.Error("a day that lists no late punch counts as imported")
	}
}
