package apitest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// offeringList is a response whose rows say what the caller may do with them.
type offeringList struct {
	address, rows string
	// prepare makes sure that Ana has an undecided row. The round differs each time.
	prepare func(s *markedShop, round int)
	// try attempts a deed on her row, and reports whether that worked.
	try map[string]func(s *markedShop, token string, row object) bool
}

func (s *markedShop) succeeds(token, line string, body any) bool {
	return s.send(token, s.expand(line, ""), body, nil).status < 300
}

func decidesTime(decision string) func(*markedShop, string, object) bool {
	return func(s *markedShop, token string, row object) bool {
		seen := []object{{"employee": "ana", "date": row["date"], "version": row["version"]}}
		got := s.send(token, "POST /v1/waiting-time/decisions", object{"id": IDAt(s.Now), "decision": decision, "reason": "x", "days": seen}, nil)
		return got.status == 200 && strings.Contains(string(got.body), `"decided":1`)
	}
}

func decides(path string, body object) func(*markedShop, string, object) bool {
	return func(s *markedShop, token string, row object) bool {
		return s.succeeds(token, fmt.Sprintf("POST "+path, row["id"]), body)
	}
}

var deedsOnPeople = map[string]func(*markedShop, string, object) bool{
	"correct": func(s *markedShop, token string, _ object) bool {
		got := s.send(token, "POST /v1/corrections", object{"id": IDAt(s.Now), "employee": "ana", "op": "note", "work_date": s.DateIn(-20), "reason": "x"}, nil)
		return strings.Contains(string(got.body), `"decision":"accepted"`)
	},
	"plan": func(s *markedShop, token string, _ object) bool {
		return s.succeeds(token, "POST /v1/shifts", object{"changes": []object{{"employee": "ana", "date": s.DateIn(30), "shift": splitShift(1)}}})
	},
}

// offeringLists has every operation whose response has the member "may", by its path.
var offeringLists = map[string]offeringList{
	"/v1/waiting-time": {
		address: "/v1/waiting-time?from=<-2>&to=<-2>", rows: "days",
		prepare: func(s *markedShop, round int) {
			for i, kind := range []string{"in", "out"} {
				s.Post("/v1/corrections", object{
					"id": IDAt(s.Now), "employee": "ana", "op": "add", "kind": kind, "at": s.At(5, round*20+i*16).AddDate(0, 0, -2), "reason": "x",
				})
			}
			s.waitingSeconds()
		},
		try: map[string]func(*markedShop, string, object) bool{"approve": decidesTime("approved"), "decline": decidesTime("declined")},
	},
	"/v1/corrections": {
		address: "/v1/corrections?waiting=1", rows: "corrections",
		prepare: func(s *markedShop, _ int) {
			s.PostAs(s.TokenOf("employee", "ana"), "/v1/corrections", object{"id": IDAt(s.Now), "employee": "ana", "op": "note", "work_date": s.DateIn(-20), "reason": "x"})
		},
		try: map[string]func(*markedShop, string, object) bool{
			"approve": decides("/v1/corrections/%s/decision", object{"decision": "accepted"}),
			"decline": decides("/v1/corrections/%s/decision", object{"decision": "refused", "reason": "x"}),
		},
	},
	"/v1/leave-requests": {
		address: "/v1/leave-requests?state=pending", rows: "requests",
		prepare: func(s *markedShop, round int) {
			s.PostAs(s.TokenOf("employee", "ana"), "/v1/leave-requests", object{
				"id": IDAt(s.Now), "employee": "ana", "kind": "markedkind", "from": s.DateIn(40 + round), "to": s.DateIn(40 + round),
			})
		},
		try: map[string]func(*markedShop, string, object) bool{
			"approve": decides("/v1/employees/ana/leave-requests/%s/decision", object{"state": "approved"}),
			"decline": decides("/v1/employees/ana/leave-requests/%s/decision", object{"state": "declined", "reason": "x"}),
			"cancel":  decides("/v1/employees/ana/leave-requests/%s/decision", object{"state": "cancelled", "reason": "x"}),
		},
	},
	"/v1/pay-runs/sign-offs": {
		address: "/v1/pay-runs/sign-offs?date=<-2>", rows: "employees",
		try: map[string]func(*markedShop, string, object) bool{"sign_off": func(s *markedShop, token string, row object) bool {
			return s.succeeds(token, "POST /v1/pay-runs/sign-offs?date=<-2>", object{"employees": []object{{"employee": "ana", "version": row["version"]}}})
		}},
	},
	"/v1/shifts":               {address: "/v1/shifts?fresh=1", rows: "employees", try: deedsOnPeople},
	"/v1/employees/{employee}": {address: "/v1/employees/ana?fresh=1", try: deedsOnPeople},
	"/v1/employees/{employee}/days/{date}/explanation": {address: "/v1/employees/ana/days/<-2>/explanation", try: deedsOnPeople},
}

// rowOfAna returns nil if the caller cannot read the list, or Ana is not in it.
func (s *markedShop) rowOfAna(token string, list offeringList) object {
	line := s.expand("GET "+list.address, "")
	got := s.send(token, line, nil, nil)
	if got.status != 200 {
		return nil
	}
	page := decode[object](s.Shop, line, got)
	if list.rows == "" {
		return page
	}
	for _, row := range page[list.rows].([]any) {
		if row.(object)["employee"] == "ana" {
			return row.(object)
		}
	}
	return nil
}

// A page offers a button for each deed that a row lists, so each must work, and a deed that it does not list must not.
func TestEveryOfferedDeedWorksForEveryKindOfCaller(t *testing.T) {
	t.Parallel()
	s := plantMarks(t)
	s.requireApproval()
	callers := s.everyKindOfCaller()
	delete(callers, "another company's manager") // her own company has an Ana too
	for path, list := range offeringLists {
		round := 0
		used := true
		for _, deed := range slices.Sorted(maps.Keys(list.try)) {
			offeredTo := 0
			for name, caller := range callers {
				if used && list.prepare != nil {
					round++
					list.prepare(s, round)
				}
				used = false
				row := s.rowOfAna(caller.token, list)
				if row == nil {
					continue
				}
				deeds, _ := row["may"].([]any)
				offered := slices.Contains(deeds, any(deed))
				used = list.try[deed](s, caller.token, row)
				if offered != used {
					t.Errorf("%s, %s by %s: offered: %t, worked: %t", path, deed, name, offered, used)
				}
				if offered {
					offeredTo++
				}
			}
			if offeredTo == 0 {
				t.Errorf("%s offers %s to nobody, so that was not checked", path, deed)
			}
		}
	}
}

func TestEveryListThatOffersDeedsIsTried(t *testing.T) {
	document, err := openapi3.NewLoader().LoadFromFile(contractFile())
	if err != nil {
		t.Fatal(err)
	}
	// These share their schemas with other responses, but never have the member.
	document.Paths.Delete("/v1/me")
	document.Paths.Delete("/v1/employees")
	for path, item := range document.Paths.Map() {
		if item.Get == nil || item.Get.Responses.Status(200) == nil {
			continue
		}
		media := item.Get.Responses.Status(200).Value.Content.Get("application/json")
		_, tried := offeringLists[path]
		if media != nil && !tried && hasDeeds(media.Schema, 3) {
			t.Errorf("GET %s says what its caller may do; add it to offeringLists", path)
		}
	}
}

// hasDeeds looks for the member "may" in a response, in its lists, and in their rows.
func hasDeeds(schema *openapi3.SchemaRef, depth int) bool {
	if schema == nil || depth == 0 {
		return false
	}
	inPart := func(part *openapi3.SchemaRef) bool { return hasDeeds(part, depth) }
	inMember := func(member *openapi3.SchemaRef) bool { return hasDeeds(member, depth-1) }
	s := schema.Value
	return strings.HasSuffix(schema.Ref, "/Deeds") || inPart(s.Items) || slices.ContainsFunc(s.AllOf, inPart) ||
		slices.ContainsFunc(slices.Collect(maps.Values(s.Properties)), inMember)
}

func TestAManagerWithPayrollAccessCanListOnlyHerTeamsWaitingTime(t *testing.T) {
	t.Parallel()
	s := plantMarks(t)
	s.requireApproval()
	list := offeringLists["/v1/waiting-time"]
	list.prepare(s, 1)
	token := s.everyKindOfCaller()["another team's manager with payroll access"].token
	if s.rowOfAna(token, list) == nil {
		t.Error("payroll access does not show another team's day")
	}
	list.address += "&managed=1"
	if row := s.rowOfAna(token, list); row != nil {
		t.Errorf("managed=1 lists another team's day: %v", row)
	}
}
