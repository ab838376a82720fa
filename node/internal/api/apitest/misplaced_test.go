package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
)

// wantMisplaced compares the sources on the checklist of a date's run, each with its number of punches and its first person.
func (s *Shop) wantMisplaced(date time.Time, want string) rezone.List {
	s.T.Helper()
	list := Call[struct {
		List rezone.List `json:"misplaced_punches"`
	}](s, s.TokenOf("payroll", "pat"), "GET /v1/pay-runs/checklist?date="+date.Format(time.DateOnly), nil, 200).List
	var sources []string
	for _, source := range list.Sources {
		sources = append(sources, fmt.Sprint(source.Source, " ", source.Count, " ", source.First[0].Name))
	}
	if got := strings.Join(sources, ", "); got != want || list.Incomplete {
		s.T.Fatalf("the run of %s lists %q as misplaced (incomplete: %t), want %q", date.Format(time.DateOnly), got, list.Incomplete, want)
	}
	return list
}

func misplacedRoute(date time.Time) string {
	return "POST /v1/pay-runs/misplaced-punches?date=" + date.Format(time.DateOnly)
}

func (s *Shop) decideMisplaced(token string, date time.Time, source, decision, want string) {
	s.T.Helper()
	got := Call[object](s, token, misplacedRoute(date), object{"source": source, "decision": decision, "reason": "New law"}, 200)
	if fmt.Sprint(got["decided"], " decided, ", got["own"], " own") != want || got["more"] != false {
		s.T.Fatalf("%s of %s returned %v, want %s", decision, source, got, want)
	}
}

// wantSession compares the times of a person's first session, by a fresh fold of the day.
func (s *Shop) wantSession(employee string, date time.Time, want string) {
	s.T.Helper()
	address := "/v1/employees/" + employee + "/days/" + date.Format(time.DateOnly) + "/explanation"
	times := strings.Fields(shown(address, "day.sessions.0.start", "day.sessions.0.end")(s))
	if got := times[0][11:16] + "-" + times[1][11:16]; got != want {
		s.T.Errorf("%s worked %s on %s, want %s", employee, got, date.Format(time.DateOnly), want)
	}
}

func (s *Shop) closeMonth(first time.Time) {
	s.T.Helper()
	period := object{"from": first.Format(time.DateOnly), "to": first.AddDate(0, 1, -1).Format(time.DateOnly), "closed": true, "accept_incomplete": true}
	Call[object](s, s.Token, "PUT /v1/periods/"+first.Format("2006-01"), period, 200)
}

func TestMisplacedPunchesAreListedUntilTheyAreMovedOrConfirmed(t *testing.T) {
	t.Parallel()
	s, month := NewWinterShop(t, shared.For(t), "America/Vancouver", "ana", "ben", "cy", "eva")
	s.given("badges badge,employee 77,ben")
	day := month.AddDate(0, 0, 13).Add(8 * time.Hour)
	s.ImportShift("cards", "ana", day, OutdatedVancouver)
	s.ImportShift("door", "77", day, OutdatedVancouver)
	s.ImportShift("cards", "cy", day, Vancouver)
	s.Punch(s.Token, "cy", "in", day.AddDate(0, 0, 2))
	evas := s.ImportShift("gate", "eva", day, OutdatedVancouver)
	first := s.wantMisplaced(month, "cards 2 ANA, door 2 BEN, gate 2 EVA").Sources[0].First[0]
	if got := first.At.Format("15:04") + " " + first.FileTime.Format("15:04"); got != "09:00 08:00" {
		t.Errorf("Ana's clock-in is listed with the times %s, want 09:00 and her file's 08:00", got)
	}
	s.wantMisplaced(month.AddDate(0, 1, 0), "")

	s.decideMisplaced(s.Token, month, "cards", "move", "2 decided, 0 own")
	s.decideMisplaced(s.Token, month, "cards", "move", "0 decided, 0 own")
	s.decideMisplaced(s.Token, month, "door", "confirm", "2 decided, 0 own")
	s.decideMisplaced(s.Token, month, "door", "move", "0 decided, 0 own")
	s.wantSession("ana", day, "08:00-16:00")
	s.wantSession("ben", day, "09:00-17:00")
	s.wantView(shown("/v1/history?employee=ana&fresh=1", "entries.0.kind"), "correction")

	date := day.Format(time.DateOnly)
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "eva", "op": "retime", "target": evas[0], "at": date + "T08:00:00-07:00", "reason": "x"})
	s.wantMisplaced(month, "gate 1 EVA")
	s.Post("/v1/corrections", object{
		"id": IDAt(time.Now()), "op": "shift", "source": "gate", "from": day, "until": day.AddDate(0, 0, 2), "by_seconds": -3600, "reason": "x",
	})
	s.wantMisplaced(month, "")

	confirmation := shown("/v1/employees/ben/days/"+date+"/explanation", "corrections.0.id")(s)
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "ben", "op": "void", "target": confirmation, "work_date": date, "reason": "x"})
	s.wantMisplaced(month, "door 1 BEN")
}

func TestMisplacedPunchesOfClosedRunsAreListedWhereTheirAdjustmentIsPaid(t *testing.T) {
	t.Parallel()
	s, month := NewWinterShop(t, shared.For(t), "America/Vancouver", "ana")
	before := month.AddDate(0, -1, 0)
	next := month.AddDate(0, 1, 0)
	night := month.Add(-2 * time.Hour)
	s.ImportShift("cards", "ana", before.AddDate(0, 0, 9).Add(8*time.Hour), OutdatedVancouver)
	s.ImportShift("cards", "ana", night, OutdatedVancouver)
	s.wantMisplaced(before, "cards 4 ANA")
	s.wantMisplaced(month, "") // the night shift ends in this run, but counts in the one before

	s.closeMonth(before)
	s.wantMisplaced(before, "")
	s.wantMisplaced(month, "cards 4 ANA")
	s.wantMisplaced(next, "")
	s.closeMonth(month)
	s.wantMisplaced(next, "cards 4 ANA")

	Call[object](s, s.Token, misplacedRoute(month), object{"source": "cards", "decision": "move", "reason": "x"}, 409)
	s.decideMisplaced(s.Token, next, "cards", "move", "4 decided, 0 own")
	s.wantMisplaced(next, "")
	s.wantSession("ana", night, "22:00-06:00")
}

func TestMisplacedPunchesAreFoundInTheZonesOfSitesAndPeople(t *testing.T) {
	t.Parallel()
	s, month := NewWinterShop(t, shared.For(t), "America/Los_Angeles", "ana", "ben")
	day := month.AddDate(0, 0, 13).Add(8 * time.Hour)
	s.given("employees employee,name,zone,active_to leaver,LEAVER,America/Vancouver," + day.AddDate(0, 0, 1).Format(time.DateOnly))
	for _, id := range []string{"ana", "ben", "leaver"} {
		s.ImportShift(id, id, day, OutdatedVancouver) // which is right in Los Angeles
	}
	s.wantMisplaced(month, "leaver 2 LEAVER")

	sites := []object{{"site": "north", "name": "North", "zone": "America/Vancouver"}}
	s.PostAs(s.TokenOf("operator", "root"), "/v1/roster/settings?rebuild=1",
		object{"effective_from": month.Format(time.DateOnly), "zone": "America/Los_Angeles", "workplace": object{"sites": sites}})
	shift := object{"employee": "ben", "date": day.Format(time.DateOnly), "shift": object{"start": "08:00", "end": "16:00", "site": "north"}}
	Call[object](s, s.Token, "POST /v1/shifts?rebuild=1", object{"changes": []object{shift}}, 204)
	s.wantMisplaced(month, "ben 2 BEN, leaver 2 LEAVER")
}

func TestManagersDecideOnlyTheMisplacedPunchesOfOthersInTheirTeams(t *testing.T) {
	t.Parallel()
	s, month := NewWinterShop(t, shared.For(t), "America/Vancouver", "ben")
	s.given("employees employee,name,team ana,ANA,bar lea,LEA,bar")
	for _, id := range []string{"ana", "ben", "lea"} {
		s.ImportShift("cards", id, month.AddDate(0, 0, 13).Add(8*time.Hour), OutdatedVancouver)
	}
	valid := object{"source": "cards", "decision": "move", "reason": "x"}
	Call[object](s, s.TokenOf("payroll", "pat"), misplacedRoute(month), valid, 403)
	Call[object](s, s.TokenOf("employee", "ana"), misplacedRoute(month), valid, 403)
	for _, body := range []object{
		{"decision": "move", "reason": "x"}, {"source": "cards", "decision": "drop", "reason": "x"}, {"source": "cards", "decision": "move", "reason": " "},
	} {
		Call[object](s, s.Token, misplacedRoute(month), body, 400)
	}

	lead := s.TeamManager("lea", "bar")
	s.decideMisplaced(lead, month, "cards", "confirm", "2 decided, 2 own")
	s.decideMisplaced(lead, month, "cards", "move", "0 decided, 2 own")
	s.wantMisplaced(month, "cards 4 BEN")
	s.decideMisplaced(s.Token, month, "cards", "move", "4 decided, 0 own")
}

func TestMisplacedPunchesAreListedAtOnceButDecidedOnlyAfterTheRaise(t *testing.T) {
	t.Parallel()
	s, month := NewWinterShop(t, StartUpgrading(t), "America/Vancouver", "ana")
	s.ImportShift("cards", "ana", month.AddDate(0, 0, 13).Add(8*time.Hour), OutdatedVancouver)
	refusal := Call[object](s, s.Token, misplacedRoute(month), object{"source": "cards", "decision": "confirm", "reason": "x"}, 503)
	if refusal["code"] != "upgrading" {
		t.Errorf("before the raise the decision got %v, want the code upgrading", refusal)
	}
	s.wantMisplaced(month, "cards 2 ANA")

	s.RaiseVersion()
	s.decideMisplaced(s.Token, month, "cards", "confirm", "2 decided, 0 own")
}
