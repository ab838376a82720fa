package people

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

func TestDatesReadBackAsEnteredOnEveryDayOfAYear(t *testing.T) {
	for _, name := range []string{"America/Santiago", "Asia/Beirut", "Pacific/Auckland"} { // the first two skip a midnight
		for n := range 365 {
			day := time.Date(2026, 1, 1+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			p, edit := Person{Zone: name}, Edit{Employment: []Period{{day, day}}}
			z := p.Zones(nil, nil)
			var err error
			if p.Periods, err = edit.periods(&p, z); err != nil || !slices.Equal(p.Employment(z), edit.Employment) {
				t.Errorf("%s in %s reads back as %v, %v", day, name, p.Employment(z), err)
			}
		}
	}
}

var utc = Zones{{loc: time.UTC}}

func TestDatesSurviveAMoveBetweenSites(t *testing.T) {
	w := &attendance.Workplace{Sites: []attendance.Site{{ID: "east", Zone: "Asia/Tokyo"}, {ID: "west", Zone: "America/Los_Angeles"}}}
	move := attendance.DateOf(time.Date(2026, 3, 10, 0, 0, 0, 0, time.UTC))
	for _, sites := range [][2]string{{"east", "west"}, {"west", "east"}, {"", "east"}, {"west", ""}} {
		p := Person{Postings: []attendance.Posting{{From: attendance.MinDate, Site: sites[0]}, {From: move, Site: sites[1]}}}
		z := p.Zones(time.UTC, w)
		for d := move - 2; d <= move+2; d++ {
			edit := Edit{Employment: []Period{{d.String(), d.String()}}}
			var err error
			if p.Periods, err = edit.periods(&Person{}, z); err != nil || !slices.Equal(p.Employment(z), edit.Employment) {
				t.Fatalf("%v: %s reads back as %v, %v", sites, d, p.Employment(z), err)
			}
			if from, to := z.Move(p.Periods[0].From, Start, utc), z.Move(p.Periods[0].To, End, utc); !from.Equal(d.Time()) || !to.Equal((d + 1).Time()) {
				t.Errorf("%v: %s becomes %s to %s in UTC", sites, d, from, to)
			}
		}
	}
}

func TestAReturnKeepsTheTimeOfLeaving(t *testing.T) {
	old := Person{ID: "a", Name: "A", Periods: employment.Periods{{To: time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)}}}
	edit := Edit{Employment: append(old.Employment(utc), Period{FirstDay: "2026-04-01"})}
	const want = "2026-03-02T12:00:00Z/2026-04-01T00:00:00Z"
	if got, err := edit.Entry(&old, utc); err != nil || got.Gaps.Value != want {
		t.Errorf("gap %q, %v, want %q", got.Gaps.Value, err, want)
	}
}

func TestImpossiblePeriodsAreRefused(t *testing.T) {
	for _, list := range [][]Period{{{"2026-02-30", ""}}, {{"2026-03-02", "2026-03-01"}}, {{}, {"2026-03-01", ""}}, {{"", "2026-03-01"}, {}}} {
		if _, err := (&Edit{Employment: list}).periods(&Person{}, utc); punch.CodeOf(err) != punch.Invalid {
			t.Errorf("%v: got %v, want invalid", list, err)
		}
	}
}

func TestAReturnedBadgeDoesNotFallBackToAFormerHolder(t *testing.T) {
	now := time.Unix(3, 0)
	held := []roster.Badge{{Employee: "ben", From: time.Unix(1, 0)}, {Employee: "anna", From: time.Unix(2, 0)}}
	got, err := Handover{Employee: "anna", Return: true}.Entries(held, now)
	if err != nil || len(got) != 2 || !got[0].To.Equal(now) || !got[1].To.Equal(now) {
		t.Errorf("got %v, %v, want both holdings ended", got, err)
	}
}
