package timesheet

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
)

func TestOnlyAnotherPersonsLatePunchesCountAsImported(t *testing.T) {
	late := func(role, subject string) *attendance.Stamp {
		return &attendance.Stamp{Sender: attendance.Sender{Role: role, Subject: subject}, SentLateAt: time.Unix(1, 0)}
	}
	withTeams := func(teams string) *attendance.Stamp {
		stamp := late("manager", bearer.LateSender("tom", "tom", true, []string{strings.Repeat("x", 88), "blue"}))
		stamp.Sender.Teams = teams
		return stamp
	}
	for name, c := range map[string]struct {
		out  *attendance.Stamp
		want bool
	}{
		"the importer":        {late("manager", "mia"), true},
		"no clock-out":        {nil, true},
		"her phone in time":   {&attendance.Stamp{Sender: attendance.Sender{Role: "employee", Subject: "anna"}}, true},
		"a longer id":         {late("manager", "annabel"), true},
		"her phone, late":     {late("employee", "a work account"), false},
		"her own import":      {late("manager", "anna"), false},
		"she has a sponsor":   {late("manager", "anna (via mia)"), false},
		"she is the sponsor":  {late("manager", "mia (via anna)"), false},
		"her team's manager":  {late("manager", bearer.LateSender("tom", "tom", true, []string{"red", "blue"})), true},
		"another team's":      {late("manager", bearer.LateSender("tom", "tom", true, []string{"red"})), false},
		"a site's manager":    {late("manager", bearer.LateSender("tom", "tom", true, nil)), false},
		"the sixth team":      {withTeams("Front of house\nKitchen\nblue"), true},
		"a part of a team":    {withTeams("blue bar\nred"), false},
		"an imitated limit":   {late("manager", bearer.LateSender(`tom (for ["blue"])`, "tom", true, []string{"red"})), false},
		"her work account":    {late("manager", bearer.LateSender("idp|7", "anna", false, nil)), false},
		"another's account":   {late("manager", bearer.LateSender("idp|8", "mia", false, nil)), true},
		"her team's, via her": {late("manager", bearer.LateSender("tom (via anna)", "tom", true, []string{"blue"})), false},
	} {
		day := attendance.Day{
			Employee: "anna", Marks: []attendance.Mark{attendance.MarkSentLate},
			Sessions: []attendance.Session{{In: late("manager", "mia"), Out: c.out}},
		}
		if got := OnlyImported(&day, "blue"); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if OnlyImported(&attendance.Day{Marks: []attendance.Mark{attendance.MarkSentLate}}, "") {
		t.Error("a day that lists no late punch counts as imported")
	}
}
