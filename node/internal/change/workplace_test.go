package change

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
)

func TestASiteAddedAfterMidnightBelongsToTheWorkDate(t *testing.T) {
	f := shop()
	f.Defaults.Zone, f.Now, f.FirstPunch = "UTC", (today + 1).Time().Add(time.Hour), today-9
	by := &Request{By: operator.By}
	plan, err := Decide(by, f, Company{Workplace: &attendance.Workplace{Sites: []attendance.Site{{ID: "soho", Name: "Soho"}}}})
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range plan.Settings {
		if s.New.Workplace != nil && s.Key != today {
			t.Errorf("the site exists from %s, want %s", s.Key, today)
		}
	}
}

func TestPostingsAreBounded(t *testing.T) {
	f, many := shop(), new(strings.Builder)
	f.Defaults.Workplace = new(attendance.Workplace)
	var jobs []string
	for i := range maxOwnJobs + 1 {
		jobs = append(jobs, fmt.Sprint("j", i))
		f.Defaults.Workplace.Jobs = append(f.Defaults.Workplace.Jobs, attendance.Job{ID: jobs[i], Name: jobs[i]})
	}
	for i := range maxPostings + 1 {
		fmt.Fprintf(many, "%s//%s ", today-attendance.Date(maxPostings-i), jobs[i%2])
	}
	for text, want := range map[string]string{
		many.String():                            "at most 200",
		"2027-01-01//" + strings.Join(jobs, ","): "at most 20 jobs",
		"2027-01-01//j1,j1":                      "each job once",
		"2027-01-01/mars/":                       "no site",
		"2027-02-01//j1 2027-01-01//j2":          "follow the date",
	} {
		plan, err := Decide(operator, f, Employees{{ID: "ben", Name: "ben", Postings: roster.Cell[string]{Set: true, Value: text}}})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(plan.Outcomes[0].Err); !strings.Contains(got, want) || len(plan.People) > 0 {
			t.Errorf("%.40s: got %s, want a refusal with %q", text, got, want)
		}
	}
}

// During an upgrade, a form may be read through a node of one release and saved through a node of the other.
func TestAPersonWithoutPostingsKeepsHerVersion(t *testing.T) {
	type earlier struct {
		ID, Name, Team, Email, Zone, PINHash string
		Periods                              []string
		FlexitimeFrom                        string
		FlexitimeSeconds                     int64
		Badges                               []string
	}
	if got, want := PersonVersion(people.Person{ID: "ben"}), etag.Version(earlier{ID: "ben"}); got != want {
		t.Errorf("the version is %s, want %s", got, want)
	}
}
