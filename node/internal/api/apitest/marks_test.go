package apitest

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
)

// marks has the value that is planted in Ana's records for each sensitive member. Nobody has the right to see a PIN.
var marks = map[string]*regexp.Regexp{
	rights.SeeAbsenceKinds: regexp.MustCompile(`(?i)markedkind`),
	rights.SeeReasons:      regexp.MustCompile(`markedreason`),
	rights.SeeNotes:        regexp.MustCompile(`markednote`),
	rights.SeePlaces:       regexp.MustCompile(`\b19876543\b`),
	rights.SeeAddresses:    regexp.MustCompile(`markedaddress`),
	rights.SeeBadges:       regexp.MustCompile(`markedbadge`),
	rights.SeeDrafts:       regexp.MustCompile(`"start":"03:47"`),
	rights.SeeWholeHistory: regexp.MustCompile(`markedmaker`),
	rights.ManageWages:     regexp.MustCompile(`\b7531\.86\b`),
	// An hour's cost is a rate too. Managers have this right only on an owner's word, which this company has not given.
	seeCosts:    regexp.MustCompile(`"costs?":(true|\{)|"without_rate"`),
	"see a PIN": regexp.MustCompile(`\b7391845\b|argon2`),
}

const seeCosts = "see a cost"

// markedShop has the marks in a sealed week, in adjustments to that week, and in the days around today.
type markedShop struct {
	*Shop
	owner, calendar          string
	punch, leave, correction string
}

func plantMarks(t *testing.T) *markedShop {
	s := &markedShop{Shop: newShop(t, "olga", "ana", "ben", "pia", "sam")}
	s.OpenSites("ana/soho/bar")
	s.owner = s.SessionOf(s.OwnerCode("olga"))
	s.enrol(s.TokenOf("operator", "markedmaker"), "kiosk", "gate")
	for _, form := range []string{
		weeklySignOff,
		`PUT /v1/employees/ana/leave-allowances {"allowances":[{"kind":"markedkind","days":25}]}`,
		`PUT /v1/employees/ana {"team":"bar","email":"markedaddress@example.com","pin":"7391845"}`,
		`PUT /v1/employees/ben {"team":"bar"}`,
		`PUT /v1/employees/ana/badges/markedbadge {"earlier":true}`,
		`POST /v1/wages {"changes":[{"employee":"ana","hourly":"7531.86","confirm_amount":true}]}`,
		`PUT /v1/shifts/options {"drafts":true,"sharing":true}`,
		`POST /v1/shifts?draft=1 {"changes":[{"employee":"ana","date":"<2>","shift":{"start":"03:47","end":"05:00"}}]}`,
	} {
		s.wantFormVerdict(s.owner, form, "ok")
	}
	s.plantDays(-9)
	s.wantFormVerdict(s.owner, fmt.Sprintf(signedWeek, true), "ok")
	s.awaitSeal(func(got sealStatus) bool { return got.State == "sealed" })
	s.plantDays(-7)
	s.plantDays(-1)
	s.signOffPage(s.Token, "/v1/pay-runs/sign-offs") // this makes the adjustments

	ana := s.TokenOf("employee", "ana")
	s.leave = IDAt(s.Now)
	s.PostAs(ana, "/v1/leave-requests", object{"id": s.leave, "employee": "ana", "kind": "markedkind", "from": s.DateIn(3), "to": s.DateIn(3), "note": "markednote"})
	s.Post("/v1/employees/ana/leave-requests/"+s.leave+"/decision", object{"state": "approved", "reason": "markednote"})
	s.calendar = s.calendarLink(ana)
	s.AwaitFollowers()
	return s
}

// plantDays gives Ana a day of work, and an absence on the next day.
func (s *markedShop) plantDays(day int) {
	ana := s.TokenOf("employee", "ana")
	s.punch, s.correction = IDAt(s.At(1, 0).AddDate(0, 0, day)), IDAt(s.Now)
	s.PostAs(ana, "/v1/punches", object{
		"id": s.punch, "employee": "ana", "kind": "in", "note": "markednote", "place": object{"verdict": "far", "distance_meters": 19876543},
	})
	s.Punch(s.Token, "markedbadge", "out", s.At(2, 0).AddDate(0, 0, day))
	s.Punch(s.Token, "markedbadge", "in", s.At(3, 0).AddDate(0, 0, day))
	s.PostAs(ana, "/v1/corrections", object{
		"id": s.correction, "employee": "ana", "op": "add", "kind": "out", "at": s.At(4, 0).AddDate(0, 0, day), "reason": "markedreason",
	})
	s.Post("/v1/corrections/"+s.correction+"/decision", object{"decision": "accepted", "reason": "markedreason"})
	s.Post("/v1/roster/absences?rebuild=1", object{"employee": "ana", "date": s.DateIn(day + 1), "kind": "markedkind"})
}

type markCaller struct {
	token string
	id    auth.Identity
}

func (s *markedShop) everyKindOfCaller() map[string]markCaller {
	all := map[string]markCaller{
		"a stranger":                {},
		"an inspector":              {token: s.inspectorsKey(s.owner, object{"sealed_files": true})},
		"another company's manager": {token: newShop(s.T, "ana").Token},
		"Ana":                       {s.TokenOf("employee", "ana"), auth.Identity{Role: auth.Employee, Employee: "ana"}},
		"her colleague":             {s.TokenOf("employee", "ben"), auth.Identity{Role: auth.Employee, Employee: "ben"}},
		"her team's manager":        {s.TeamManager("tom", "bar"), auth.Identity{Role: auth.Manager, Team: "bar"}},
		"another team's manager":    {s.TeamManager("tim", "hall"), auth.Identity{Role: auth.Manager, Team: "hall"}},
		"the owner":                 {s.owner, auth.Identity{}.WithRoles(auth.Owner)},
	}
	s.wantFormVerdict(s.owner, `PUT /v1/employees/pia/roles {"roles":["manager","payroll"],"team":"hall"}`, "ok")
	s.wantFormVerdict(s.owner, `PUT /v1/employees/sam/roles {"roles":["manager"],"sites":["venice"]}`, "ok")
	elsewhere := auth.Identity{Role: auth.Manager, Team: "hall"}
	all["another team's manager with payroll access"] = markCaller{s.SessionOf(s.Invitation(s.owner, "pia")), elsewhere.WithRoles(auth.Payroll)}
	all["another site's manager"] = markCaller{s.SessionOf(s.Invitation(s.owner, "sam")), elsewhere}
	for _, role := range []auth.Role{auth.Kiosk, auth.Manager, auth.Payroll, auth.Operator} {
		all["the role "+string(role)] = markCaller{s.TokenOf(string(role), "someone"), auth.Identity{Role: role}}
	}
	for _, scope := range apikey.Scopes {
		all["a key with "+scope] = markCaller{s.newKey(s.owner, scope), auth.Identity{Role: apikey.Role}.WithRoles(auth.Role(scope))}
	}
	return all
}

// addresses returns the URLs with which an operation is asked for Ana's records.
func (s *markedShop) addresses(path string, parameters openapi3.Parameters) (list []string) {
	if path == "/v1/shifts.ics" {
		return []string{s.calendar}
	}
	id := s.punch
	if strings.Contains(path, "leave-requests") {
		id = s.leave
	} else if strings.Contains(path, "corrections") {
		id = s.correction
	}
	path = strings.NewReplacer("{employee}", "ana", "{date}", s.DateIn(-1), "{period}", "week", "{id}", id).Replace(path) + "?"
	takes := func(parameter string) bool {
		name, _, _ := strings.Cut(parameter, "=")
		return parameters.GetByInAndName("query", name) != nil
	}
	for _, always := range []string{"from=<-10>", "to=<4>", "company=" + s.Company, "dry_run=1"} {
		if takes(always) {
			path += s.expand(always, "") + "&"
		}
	}
	names := []string{"other"}
	if strings.Contains(path, "{kind}") {
		names = []string{"employees", "badges", "absences", "assignments", "schedules", "holidays", "settings"}
	} else if strings.Contains(path, "{what}") {
		names = []string{"punches", "days", "totals"}
	}
	for _, name := range names {
		plain := regexp.MustCompile(`\{\w+\}`).ReplaceAllString(path, name)
		list = append(list, plain)
		for _, variant := range []string{"employee=ana", "drafts=1", "date=<-9>", "impact=1"} {
			if takes(variant) {
				list = append(list, plain+s.expand(variant, ""))
			}
		}
	}
	return list
}

// bodyFor returns a body that makes an operation read Ana's records, if there is one, and otherwise an empty object.
func (s *markedShop) bodyFor(operation string) any {
	onLeave := object{"employee": "ana", "date": s.DateIn(3), "shift": splitShift(1)}
	body, listed := map[string]any{
		"POST /v1/punches":                   object{"id": s.punch, "employee": "ana", "kind": "in"},
		"POST /v1/punches/batch":             object{"punches": []object{{"id": s.punch, "employee": "ana", "kind": "in"}}},
		"PUT /v1/me/punches/{id}/place":      object{"verdict": "near"},
		"POST /v1/corrections":               object{"id": s.correction, "employee": "ben", "op": "note", "work_date": s.DateIn(-1), "reason": "x"},
		"POST /v1/corrections/{id}/decision": object{"decision": "accepted"},
		"POST /v1/leave-requests":            object{"id": s.leave, "employee": "ana", "kind": "x", "from": s.DateIn(3), "to": s.DateIn(3)},
		"POST /v1/shifts":                    object{"changes": []object{onLeave}},
		"POST /v1/shifts/import":             []byte("name," + s.DateIn(2) + "," + s.DateIn(3) + "\nANA,9-17,9-17"),
		"POST /v1/punch-files":               []byte("name,date,in,out\nANA," + s.DateIn(-1) + ",01:00,13:00"),
		"POST /v1/leave-balances/import":     []byte("name,allowance,balance\nANA,26,3"),
		"POST /v1/wages/import":              []byte("name,hourly\nANA,12"),
		"POST /v1/roster/{kind}":             object{"employee": "ana", "date": s.DateIn(3), "kind": "x"},

		"POST /v1/employees/{employee}/leave-requests/{id}/decision": object{"state": "approved"},
	}[operation]
	if !listed && strings.HasPrefix(operation, "P") {
		return object{}
	}
	return body
}

// unpacked returns the text of a response, which may be a workbook.
func (s *Shop) unpacked(body []byte) (text []byte) {
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	if err != nil {
		return body
	}
	for _, file := range archive.File {
		part, err := file.Open()
		s.must(err)
		content, err := io.ReadAll(part)
		s.must(err)
		text = append(text, content...)
	}
	return text
}

func TestNoMarkReachesACallerWhoMayNotSeeIt(t *testing.T) {
	t.Parallel()
	s := plantMarks(t)
	callers := s.everyKindOfCaller()
	document, err := openapi3.NewLoader().LoadFromFile(contractFile())
	s.must(err)
	// These two have no records in them. One is a stream of numbers without an end, and the other is the document itself.
	document.Paths.Delete("/v1/days/events")
	document.Paths.Delete("/openapi.yaml")

	seen := map[[2]string][]string{} // the requests that showed a mark, by caller and right
	// Reads come first, because the other methods may remove a mark or sign a caller out.
	for _, method := range []string{"GET", "POST", "PUT", "DELETE"} {
		for _, path := range slices.Sorted(maps.Keys(document.Paths.Map())) {
			item := document.Paths.Value(path)
			operation := item.GetOperation(method)
			if operation == nil {
				continue
			}
			answered := false
			for _, address := range s.addresses(path, slices.Concat(item.Parameters, operation.Parameters)) {
				for name, caller := range callers {
					got := s.send(caller.token, method+" "+address, s.bodyFor(method+" "+path), nil)
					answered = answered || got.status == 200
					text := s.unpacked(got.body)
					for right, mark := range marks {
						if key := [2]string{name, right}; mark.Match(text) {
							seen[key] = append(seen[key], method+" "+address)
						}
					}
				}
			}
			// These reads need an identity provider, a link from an e-mail, and a punch of the last hours.
			unplanted := []string{"/v1/providers/{provider}", "/v1/mail/subscription", "/v1/people/{employee}/punches/{id}"}
			if method == "GET" && !answered && !slices.Contains(unplanted, path) {
				t.Errorf("GET %s answered nobody, so it was not checked; give it its parameters in addresses", path)
			}
		}
	}

	for name, caller := range callers {
		for right := range marks {
			may, shown := access.Caller(caller.id).May(auth.Action(right), "ana", "bar"), seen[[2]string{name, right}]
			if right == seeCosts {
				may = caller.token != "" && access.Caller(caller.id).SeesCosts(false)
			}
			if !may && shown != nil {
				t.Errorf("%s may not %s, but got the mark from %q", name, right, shown)
			}
			if may && shown == nil {
				t.Errorf("the table says that %s may %s, but no operation shows the mark", name, right)
			}
		}
	}
}
