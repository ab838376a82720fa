package seal

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestAStatementHasOnlyItsPersonsSites(t *testing.T) {
	v := cafe(1)
	workplace := &attendance.Workplace{}
	for _, id := range []string{"posted", "shift", "pattern", "visited", "colleague"} {
		workplace.Sites = append(workplace.Sites, attendance.Site{
			ID: id, Name: id, Kiosks: []string{id}, ClockIn: attendance.NearSite, Area: &attendance.Area{Latitude: 40, RadiusMeters: 100},
		})
	}
	v.RuleSet.Settings[0].Workplace = workplace
	v.RuleSet.Schedules[0].Cycle[0].Site = "pattern"
	v.Rules = must(attendance.NewRules(*v.RuleSet))
	person := &v.People[0]
	person.Postings = []attendance.Posting{{From: monday, Site: "posted"}}
	person.Shifts = []attendance.DatedShift{{Date: monday, Shift: &attendance.Shift{Start: 540, End: 600, Next: &attendance.Shift{Start: 660, End: 900, Site: "shift"}}}}
	person.Punches[2].Source, person.Punches[3].Source = "visited", "visited"

	e := closing(v)[0]
	row := must(e.Row())
	if text := row.Item().Text; strings.Contains(text, "colleague") || strings.Contains(text, "latitude") || strings.Count(text, "kiosks") != 4 {
		t.Errorf("want four sites without coordinates: %s", text)
	}
	if err := e.recompute(); err != nil {
		t.Error(err)
	}
	found := v.Compare(e, person)
	e.Statement.Rules.Settings = v.RuleSet.Settings // as release 0.4 sealed them
	if found = append(found, v.Compare(e, person)...); len(found) > 0 {
		t.Errorf("nothing has changed, but the comparison finds %+v", found)
	}
}
