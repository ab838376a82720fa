package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// Honolulu and Kiritimati show the same time of day, a date apart, so one of them never has the company's date.
var farZones = map[string]int{"Pacific/Honolulu": -10, "Pacific/Kiritimati": 14}

// dayBoundary is when a work date begins by default.
const dayBoundary = 4 * time.Hour

func TestReadsAreInThePersonsZone(t *testing.T) {
	longtest.Keep(t, "it is the main path of people's time zones")
	t.Parallel()
	for name, ahead := range farZones {
		s, loc := newShopAhead(t, shared.For(t), 1, []string{"ben"}), time.FixedZone("", ahead*3600)
		s.given("employees employee,name,zone ana,Ana,"+name, "badges badge,employee 77,ana")
		today := func() string { return name + " " + time.Now().In(loc).Add(-dayBoundary).Format(time.DateOnly) }
		if before, got := today(), shown("/v1/employees/ana/days?fresh=1", "zone", "to")(s); got != before && got != today() {
			t.Errorf("her days end on %q, want %q", got, before)
		}
		s.wantView(shown("/v1/history?employee=ana&fresh=1", "entries.0.zone"), name)

		wanted := make(map[string]bool)
		for id, loc := range map[string]*time.Location{"ana": loc, "77": loc, "ben": s.Now.Location()} {
			for minute, inside := range map[int]bool{-1: false, 0: true, 1439: true, 1440: false} {
				wanted[s.Punch(s.Token, id, "in", time.Date(s.Now.Year(), s.Now.Month(), s.Now.Day()-3, 0, minute, 0, 0, loc))] = inside
			}
		}
		file := string(s.send(s.Token, s.expand("GET /v1/export/punches?dates=local&from=<-3>&to=<-3>", ""), nil, nil).body)
		for id, want := range wanted {
			if strings.Contains(file, id) != want {
				t.Errorf("%s: the punches of %s include %s: %t, want %t", name, s.DateIn(-3), id, !want, want)
			}
		}
	}
}

func TestAPayRunEndsInTheLastZone(t *testing.T) {
	t.Parallel()
	s := newShopAhead(t, shared.For(t), -5, []string{"ben"})
	end := func() time.Time {
		at, err := time.Parse(time.RFC3339, shown("/v1/pay-runs/checklist?date=<0>", "ends_at")(s))
		s.must(err)
		return at
	}
	alone := end()
	s.given("employees employee,name,zone,active_to ana,Ana,Etc/GMT+8, eva,Eva,Europe/Berlin, old,Old,Pacific/Honolulu,2020-01-31")
	if got := end().Sub(alone); got != 3*time.Hour {
		t.Errorf("with someone three hours to the west, the run ends %s later", got)
	}
}

func TestDatesSurviveAChangeOfZone(t *testing.T) {
	t.Parallel()
	for _, e := range allEntries {
		s := newShopAhead(t, shared.For(t), 1, []string{"ben"})
		s.given("employees employee,name,active_from,active_to ben,BEN,2020-03-01,2020-03-31 ben,BEN,2021-03-01,",
			"badges badge,employee,from,to 77,ben,2020-03-01,2020-03-31 78,ben,,2020-03-05T12:00:00Z")
		for _, step := range [][2]string{
			{"Pacific/Honolulu", "2020-03-01T10:00:00Z 2020-04-01T10:00:00Z"},
			{"", "2020-02-29T23:00:00Z 2020-03-31T23:00:00Z"},
		} {
			move := change{fmt.Sprintf(`PUT /v1/employees/ben {"zone":%q}`, step[0]), "employees employee,name,zone ben,BEN," + step[0]}
			s.wantVerdict(s.try(s.Token, e, move, "answer=empty_cell=remove"), "ok")
			s.wantView(shown("/v1/employees/ben?fresh=1", "employment"), "[map[first_day:2020-03-01 last_day:2020-03-31] map[first_day:2021-03-01]]")
			s.wantView(shown("/v1/roster/badges?fresh=1", "entries.0.from", "entries.0.to", "entries.1.to"), step[1]+" 2020-03-05T12:00:00Z")
		}
	}
}

func TestAFormSetsAZone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ben")
	s.WorkedHours("ben", 3, 8)
	const body = ` {"name":"Ana","zone":"Pacific/Honolulu","employment":[{"first_day":"2020-03-01"}]}`
	s.wantVerdict(s.try(s.Token, byForm, change{form: `PUT /v1/employees/ben {"zone":"Pacific"}`}), "400 zone")
	s.wantVerdict(s.try(s.Token, byForm, change{form: "PUT /v1/employees/ben" + body}), "409 ")
	s.given("PUT /v1/employees/ana?create=1"+body, "PUT /v1/employees/ben?rebuild=1"+body)
	s.wantView(shown("/v1/employees/ben?fresh=1", "zone"), "Pacific/Honolulu")
	s.wantView(shown("/v1/roster/employees?fresh=1", "entries.0.active_from", "entries.1.active_from"), "2020-03-01T10:00:00Z 2020-03-01T10:00:00Z")
}

func TestImportedDatesAreInTheStoredZone(t *testing.T) {
	t.Parallel()
	for _, e := range allEntries[1:] {
		s := newShopAhead(t, shared.For(t), 1, []string{"ben"})
		s.given("employees employee,name,zone ben,BEN,Pacific/Honolulu", "badges badge,employee,from 78,ben,2020-02-29T23:00:00Z")
		for _, table := range []string{
			"employees employee,name,active_from,active_to ben,BEN,2020-03-01,2020-03-31T23:00:00Z",
			"badges badge,employee,from,to 77,ben,2020-03-01, 78,ben,2020-03-01,2020-03-31",
		} {
			s.wantVerdict(s.try(s.Token, e, change{table: table}), "ok")
		}
		s.wantView(shown("/v1/roster/employees?fresh=1", "entries.0.active_from", "entries.0.active_to"), "2020-03-01T10:00:00Z 2020-03-31T23:00:00Z")
		s.wantView(shown("/v1/roster/badges?fresh=1", "entries.0.from", "entries.1.to", "entries.2"), "2020-03-01T10:00:00Z 2020-04-01T10:00:00Z none")
	}
}
