package api

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// correctionBody makes the body of a correction. fields are JSON members.
func correctionBody(id, fields string) string {
	return `{"id":"` + id + `","reason":"why",` + fields + `}`
}

func TestBadCorrections(t *testing.T) {
	h := newStaffedShop(t).serve(t)
	boss := h.as(t, auth.Manager, "boss")
	target := `"target":"` + idAt(0) + `"`
	for body, field := range map[string]string{
		`{"id":"x","employee":"anna","op":"note","reason":"r","work_date":"2026-02-28"}`:                                            "id",
		correctionBody(idAt(0), `"employee":"a b","op":"note","work_date":"2026-02-28"`):                                            "employee",
		correctionBody(idAt(0), `"op":"note","work_date":"2026-02-28"`):                                                             "employee",
		correctionBody(idAt(0), `"employee":"anna","op":"note"`):                                                                    "work_date",
		correctionBody(idAt(0), `"employee":"anna","op":"fly","work_date":"2026-02-28"`):                                            "op",
		correctionBody(idAt(0), `"employee":"anna","op":"add","kind":"sideways","at":"2026-02-28T08:00"`):                           "kind",
		correctionBody(idAt(0), `"employee":"anna","op":"retime",`+target+`,"work_date":"2026-02-28"`):                              "at",
		correctionBody(idAt(0), `"employee":"anna","op":"void","work_date":"2026-02-28"`):                                           "target",
		correctionBody(idAt(0), `"employee":"anna","op":"add","kind":"in","at":"2025-10-26T02:30"`):                                 "at",
		correctionBody(idAt(0), `"employee":"anna","op":"add","kind":"in","at":"2026-03-29T02:30"`):                                 "at",
		correctionBody(idAt(0), `"employee":"anna","op":"note","work_date":"28.2.2026"`):                                            "work_date",
		correctionBody(idAt(0), `"op":"shift","source":"gate","from":"2026-02-28T08:00","until":"2026-02-28T08:00","by_seconds":1`): "until",
		correctionBody(idAt(0), `"op":"shift","source":"gate","from":"2026-02-28T08:00","until":"2026-02-28T09:00","by_seconds":0`): "by_seconds",
		`{"id":"` + idAt(0) + `","employee":"anna","op":"note","work_date":"2026-02-28","reason":" "}`:                              "reason",
		`{"id":"` + idAt(0) + `","employee":"anna","op":"note","work_date":"2026-02-28","reason":5}`:                                "reason",
		`null`: "", `[]`: "",
	} {
		got := h.send(t, request{method: "POST", path: "/v1/corrections", body: body, authorization: boss})
		if p := got.problem(t); got.status != 400 || p.Field != field {
			t.Errorf("%s was answered %d %+v, want 400 for %q", body, got.status, p, field)
		}
	}
	got := h.send(t, request{
		method: "POST", path: "/v1/corrections", authorization: boss, body: correctionBody(idAt(0), `"employee":"anna","op":"add","kind":"in","at":"2025-10-26T02:30"`),
	})
	if detail := got.problem(t).Detail; !strings.Contains(detail, "2025-10-26T02:30:00+02:00") || !strings.Contains(detail, "2025-10-26T02:30:00+01:00") {
		t.Errorf("an ambiguous time is answered %q, want both offsets", detail)
	}
}

func TestHistoryOfADay(t *testing.T) {
	h := newShop(t).serve(t)
	h.send(t, request{method: "POST", path: "/v1/corrections", authorization: h.as(t, auth.Manager, "boss"), body: correctionBody(idAt(0), `"employee":"anna","op":"note","work_date":"2026-02-28"`)})
	got := h.get(t, "/v1/employees/anna/days/2026-02-28/history", auth.Employee, "anna")
	answer := mustDecode[struct {
		Employee string       `json:"employee"`
		Date     string       `json:"date"`
		Changes  []wireChange `json:"changes"`
	}](t, got.body)
	if got.status != 200 || len(answer.Changes) != 1 || answer.Changes[0].Kind != fold.ChangeCorrection {
		t.Errorf("the history is %d %s", got.status, got.body)
	}
}

// TestCorrectionsOfATeam has more corrections of another team than an answer holds. They must not hide the team's own.
func TestCorrectionsOfATeam(t *testing.T) {
	s := newStaffedShop(t)
	h := s.serve(t)
	add := func(n int, employee string) {
		s.exec(`INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, decision, reason, author, made_at)
			SELECT 'eu-west', $1, $2, '2026-03-01', overlay(gen_random_uuid()::text PLACING '7' FROM 15)::uuid,
				'note', 'accepted', 'why', 'boss', $3 FROM generate_series(1, $4)`, employee, now, n)
	}
	add(maxCorrections+1, "ben")
	add(2, "anna")
	for _, tt := range []struct {
		authorization string
		want          int
		more          bool
	}{
		{h.teamManager(t, "paint"), 2, false},
		{h.teamManager(t, "body"), maxCorrections, true},
		{h.as(t, auth.Manager, "boss"), maxCorrections, true},
	} {
		got := h.send(t, request{method: "GET", path: "/v1/corrections", authorization: tt.authorization})
		answer := mustDecode[struct {
			Corrections []wireListedCorrection `json:"corrections"`
			More        bool                   `json:"more"`
			Next        string                 `json:"next"`
		}](t, got.body)
		if len(answer.Corrections) != tt.want || answer.More != tt.more || (answer.Next != "") != tt.more {
			t.Errorf("%d corrections, more %t; want %d, %t", len(answer.Corrections), answer.More, tt.want, tt.more)
		}
	}
}

// TestHeadOfWhatIsDecided asks for the headers alone. Such a request has no body and no content type.
func TestHeadOfWhatIsDecided(t *testing.T) {
	h := newStaffedShop(t).serve(t)
	boss := h.as(t, auth.Manager, "boss")
	for _, path := range []string{"/v1/corrections", "/v1/employees/anna/days/2026-02-28/history", "/v1/periods"} {
		get := h.send(t, request{method: "GET", path: path, authorization: boss})
		head := h.send(t, request{method: "HEAD", path: path, authorization: boss})
		if head.status != 200 || len(head.body) != 0 || head.header.Get("Etag") == "" || head.header.Get("Etag") != get.header.Get("Etag") {
			t.Errorf("HEAD %s: %d %v; GET: %d %v", path, head.status, head.header, get.status, get.header)
		}
	}
}
