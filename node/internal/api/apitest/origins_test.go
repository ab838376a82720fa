package apitest

import (
	"maps"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// inspectorsKey makes a link for an inspector, and returns its key.
func (s *Shop) inspectorsKey(by string, more ...object) string {
	s.T.Helper()
	grant := object{"label": "Tax office", "from": s.DateIn(-10), "to": s.DateIn(80), "days": 90}
	for _, members := range more {
		maps.Copy(grant, members)
	}
	_, fragment, _ := strings.Cut(Call[struct{ Path string }](s, by, "POST /v1/inspections", grant, 201).Path, "#")
	values, err := url.ParseQuery(fragment)
	s.must(err)
	return values.Get("key")
}

func (s *Shop) inspect(key string, want int) {
	s.T.Helper()
	Call[object](s, key, "GET /v1/inspection?company="+s.Company, nil, want)
}

func (s *Shop) calendarLink(by string) string {
	s.T.Helper()
	return Call[struct{ Path string }](s, by, "PUT /v1/me/calendar", object{"key": strings.Repeat("a", 64)}, 200).Path
}

// storedSession reads a token's session from the database, which spares a test the wait for the node's next poll.
func (s *Shop) storedSession(token string) enrol.Session {
	s.T.Helper()
	digest, _ := enrol.TokenDigest(token)
	found, err := s.Env.Store.FindSessions(s.T.Context(), []string{digest})
	s.must(err)
	return found[0]
}

func (s *Shop) wantSignedIn(what, token string, want bool) {
	s.T.Helper()
	if ends := s.storedSession(token).Ends; ends.After(time.Now()) != want {
		s.T.Errorf("the session of %s ends at %s, want signed in: %v", what, ends, want)
	}
}

func TestAnInspectorsLinkEndsWithItsMakersRights(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "otto", "oda")
	olga := s.SessionOf(s.OwnerCode("olga"))
	kept := []string{s.inspectorsKey(olga), s.inspectorsKey(s.TokenOf("operator", "otto"))}
	ottos := s.inspectorsKey(s.SessionOf(s.OwnerCode("otto")))
	odas := s.inspectorsKey(s.SessionOf(s.OwnerCode("oda")))
	s.inspect(ottos, 200)

	s.Grant(olga, "otto", "manager", "", 200)
	s.inspect(ottos, 404)
	s.Grant(olga, "otto", "owner", "", 200)
	s.inspect(ottos, 404)
	Call[object](s, olga, "DELETE /v1/employees/oda/devices", nil, 200)
	s.inspect(odas, 404)
	for _, key := range kept {
		s.inspect(key, 200)
	}
	if links := Call[struct{ Links []object }](s, olga, "GET /v1/inspections", nil, 200).Links; len(links) != len(kept) {
		t.Errorf("the owner sees the links %v, want the two that work", links)
	}
}

func TestACalendarLinkEndsWithABorrowedSession(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	for employee, c := range map[string]struct {
		inviter string
		want    int
	}{"ana": {s.Token, 404}, "ben": {s.TokenOf("operator", "root"), 200}} {
		phone := s.SessionOf(s.Invitation(c.inviter, employee))
		link := s.calendarLink(phone)
		s.Calendar(link, 200)
		Call[object](s, phone, "DELETE /v1/session", nil, 204)
		s.Calendar(link, c.want)
	}
}

func TestARehireRevivesNoCredential(t *testing.T) {
	t.Parallel()
	for _, how := range []string{"a new period", "a later return", "no leaving date"} {
		t.Run(how, func(t *testing.T) {
			s := newShop(t, "ana")
			root := s.TokenOf("operator", "root")
			phone := s.SessionOf(s.Invitation(root, "ana"))
			unused := s.Invitation(root, "ana")
			key := addPasskey(s, phone)
			calendar := s.calendarLink(phone)
			employ := func(periods ...object) {
				Call[object](s, root, "PUT /v1/employees/ana", object{"employment": periods}, 204)
			}

			past := object{"last_day": s.DateIn(-3)}
			employ(past)
			s.wantSignedIn("the leaver, whose phone may hold punches", phone, true)
			switch how {
			case "a new period":
				employ(past, object{"first_day": s.DateIn(0)})
			case "a later return":
				employ(past, object{"first_day": s.DateIn(30)})
			default:
				employ(object{})
			}

			s.wantSignedIn("the old phone", phone, false)
			key.try(s, 404)
			s.Calendar(calendar, 404)
			Call[object](s, "", "POST /v1/session", object{"code": unused, "token": enrol.NewToken()}, 404)
			s.wantSignedIn("a new phone", s.SessionOf(s.Invitation(root, "ana")), true)
		})
	}
}

func TestALinkDoesNotLastIntoTheNextSeason(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	links := map[string]string{}
	for _, role := range []auth.Role{auth.Employee, auth.Manager, auth.Payroll} {
		link, err := s.Env.SignOld(auth.Claims{Company: s.Company, Subject: "ana", Role: role}, 60*24*time.Hour)
		s.must(err)
		links[string(role)] = link
	}
	const read = "GET /v1/employees/ana/leave-balances"
	Call[object](s, links["employee"], read, nil, 200)

	// Both dates arrive together, so there is never a leaver whom a change rehires.
	seasons := []object{{"last_day": s.DateIn(-30)}, {"first_day": s.DateIn(-2)}}
	Call[object](s, s.Token, "PUT /v1/employees/ana", object{"employment": seasons}, 204)
	s.awaitStatus(links, read, 401)
	Call[object](s, links["employee"], "POST /v1/punches", object{"id": IDAt(s.Now), "employee": "ana", "kind": "in"}, 401)

	// This route ignores the roster, so only a revocation can refuse it.
	Call[object](s, s.Token, "PUT /v1/employees/ana", object{"employment": []object{{}}}, 204)
	s.awaitStatus(links, "GET /v1/regions", 401)
	Call[object](s, s.TokenOf("employee", "ana"), read, nil, 200)
}

func TestASessionDoesNotLastIntoTheNextSeason(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	before := s.SessionOf(s.Invitation(s.Token, "ana"))
	seasons := []object{{"last_day": s.DateIn(10)}, {"first_day": s.DateIn(100)}}
	Call[object](s, s.Token, "PUT /v1/employees/ana", object{"employment": seasons}, 204)
	after := s.SessionOf(s.Invitation(s.Token, "ana"))
	for _, token := range []string{before, after} {
		if got, want := s.storedSession(token).Ends, s.At(0, 0).AddDate(0, 0, 99); !got.Equal(want) {
			t.Errorf("a session ends at %s, want %s, a day before the return", got, want)
		}
	}
}

func TestAPersonsSessionsHaveALimit(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	laptop := s.SessionOf(s.OwnerCode("olga"))
	var borrowed []string
	for range 51 {
		borrowed = append(borrowed, s.SessionOf(s.Invitation(s.Token, "olga")))
	}
	s.wantSignedIn("the oldest device", borrowed[0], false)
	s.wantSignedIn("the second device", borrowed[1], true)
	s.wantSignedIn("the newest device", borrowed[50], true)
	s.wantSignedIn("the owner's laptop, which a manager's invitations must not push out", laptop, true)
}

func TestATeamsManagerWithPayrollSeesOnlyHerTeamsDrafts(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "lea")
	root := s.TokenOf("operator", "root")
	Call[object](s, root, "PUT /v1/employees/ana", object{"team": "Floor"}, 204)
	Call[object](s, root, "PUT /v1/employees/lea/roles", object{"roles": []string{"manager", "payroll"}, "team": "Floor"}, 200)
	Call[object](s, root, "PUT /v1/shifts/options", object{"drafts": true}, 204)
	lea := s.SessionOf(s.Invitation(root, "lea"))

	type page struct{ Employees []struct{ Employee string } }
	if got := Call[page](s, lea, "GET /v1/shifts?drafts=1&fresh=1", nil, 200).Employees; len(got) != 1 || got[0].Employee != "ana" {
		t.Errorf("she sees the drafts of %v, want those of ana", got)
	}
	Call[object](s, lea, "GET /v1/shifts?drafts=1&employee=ben", nil, 403)
	Call[object](s, lea, "GET /v1/shifts?employee=ben", nil, 200)
}

func TestRemovingAPastAbsenceRevivesNothing(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	calendar := s.calendarLink(s.TokenOf("employee", "ana"))
	rewriteStored(s, "employee_documents", `"made_at":"20`, `"made_at":"19`)
	for _, periods := range [][]object{{{"last_day": s.DateIn(-9)}, {"first_day": s.DateIn(-2)}}, {{}}} {
		Call[object](s, s.Token, "PUT /v1/employees/ana", object{"employment": periods}, 204)
		s.Calendar(calendar, 404)
	}
}
