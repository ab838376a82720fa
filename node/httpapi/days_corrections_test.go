package httpapi

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// decided keeps corrections and periods in memory, as crdb stores them.
type decided struct {
	entries []timesheet.Entry
	periods []timesheet.Period
	actors  []board.Actor
	teams   map[string]string // of employees
	told    []attendance.Decision

	unsettled board.Unsettled
}

func (d *decided) Unsettled(context.Context, region.Name, string, attendance.Date, attendance.Date) (board.Unsettled, error) {
	return d.unsettled, nil
}

func (d *decided) find(id attendance.ID) *timesheet.Entry {
	for i := range d.entries {
		if d.entries[i].ID == id {
			return &d.entries[i]
		}
	}
	return nil
}

func (d *decided) AddCorrection(ctx context.Context, _ region.Name, _, employee string, c attendance.Correction) (timesheet.Entry, bool, error) {
	if err := c.Validate(); err != nil {
		return timesheet.Entry{}, false, err
	}
	if known := d.find(c.ID); known != nil {
		if known.Op != c.Op || known.Reason != c.Reason {
			return timesheet.Entry{}, false, punch.Errorf(punch.Conflict, "there is another correction with the id %s", c.ID)
		}
		return *known, true, nil
	}
	d.actors = append(d.actors, board.ActorOf(ctx))
	d.entries = append(d.entries, timesheet.Entry{Employee: employee, Correction: c})
	return d.entries[len(d.entries)-1], false, nil
}

func (d *decided) DecideCorrection(ctx context.Context, _ region.Name, _ string, decision timesheet.Decision) (timesheet.Entry, bool, error) {
	known := d.find(decision.Correction)
	switch {
	case known == nil:
		return timesheet.Entry{}, false, punch.Errorf(punch.NotFound, "there is no correction %s", decision.Correction)
	case known.Decided != nil && known.Decided.Decision == decision.Decision:
		return *known, true, nil
	case known.Decision != attendance.Requested:
		return timesheet.Entry{}, false, punch.Errorf(punch.Conflict, "the correction needs no decision, it is %s", known.Decision)
	}
	d.actors = append(d.actors, board.ActorOf(ctx))
	decision.MadeAt = now
	known.Decided, known.Decision = &decision, decision.Decision
	return *known, false, nil
}

func (d *decided) Correction(_ context.Context, _ region.Name, _ string, id attendance.ID) (timesheet.Entry, error) {
	if known := d.find(id); known != nil {
		return *known, nil
	}
	return timesheet.Entry{}, punch.Errorf(punch.NotFound, "there is no correction %s", id)
}

func (d *decided) Corrections(_ context.Context, _ region.Name, _ string, q timesheet.CorrectionQuery) (list []timesheet.Entry, _ error) {
	for _, e := range d.entries {
		if (q.Employee == "" || e.Employee == q.Employee) && (q.Team == "" || d.teams[e.Employee] == q.Team) && len(list) < q.Limit &&
			(!q.Waiting || e.Decision == attendance.Requested) && e.WorkDate >= q.From && e.WorkDate <= q.To {
			list = append(list, e)
		}
	}
	return list, nil
}

func (d *decided) DayHistory(_ context.Context, _ region.Name, _, employee string, date attendance.Date) (list []timesheet.Change, _ error) {
	for i, e := range d.entries {
		if e.Employee == employee && e.WorkDate == date {
			list = append(list, timesheet.Change{Seq: int64(i + 1), Kind: timesheet.ChangeCorrection, Employee: employee, WorkDate: date, Document: `{}`, MadeAt: now})
		}
	}
	return list, nil
}

func (d *decided) DayHistoryPage(
	ctx context.Context, home region.Name, company, employee string, date attendance.Date, _ int64,
) ([]timesheet.Change, bool, error) {
	list, err := d.DayHistory(ctx, home, company, employee, date)
	return list, false, err
}

func (d *decided) SetPeriod(ctx context.Context, _ region.Name, _ string, p timesheet.Period, document string) (timesheet.Period, error) {
	if !strings.Contains(document, `"outstanding"`) {
		return p, fmt.Errorf("the closing is stored without its completeness: %s", document)
	}
	d.actors = append(d.actors, board.ActorOf(ctx))
	d.periods = slices.DeleteFunc(d.periods, func(o timesheet.Period) bool { return o.Name == p.Name })
	d.periods = append(d.periods, p)
	return p, nil
}

func (d *decided) Periods(context.Context, region.Name, string) ([]timesheet.Period, error) {
	return d.periods, nil
}

// storeUndecided validates a change and stores it, whoever makes it. Every correction becomes a request.
func storeUndecided(c *call, r *change.Request, what change.Change) (plan *change.Plan, err error) {
	if _, err := r.Needs(what); err != nil {
		return nil, err
	}
	plan, replayed := new(change.Plan), false
	switch what := what.(type) {
	case change.Correction:
		what.Correction.Decision, what.Correction.MadeAt = attendance.Requested, now
		plan.Correction, replayed, err = c.api.store.AddCorrection(c.ctx, r.Home, r.Company, what.Employee, what.Correction)
	case change.CorrectionDecision:
		plan.Correction, replayed, err = c.api.store.DecideCorrection(c.ctx, r.Home, r.Company, timesheet.Decision(what))
	case change.Period:
		plan.Period = change.PeriodResult{Period: what.Period}
	}
	if !replayed {
		plan.Corrections = make([]change.Delta[attendance.ID, timesheet.Entry], 1)
	}
	return plan, err
}

// correctionBody makes the body of a correction. fields are JSON members.
func correctionBody(id, fields string) string {
	return `{"id":"` + id + `","reason":"why",` + fields + `}`
}

func TestBadCorrections(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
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
	h := newHarness(t, withSheets(newSheets(t)))
	h.send(t, request{method: "POST", path: "/v1/corrections", authorization: h.as(t, auth.Manager, "boss"), body: correctionBody(idAt(0), `"employee":"anna","op":"note","work_date":"2026-02-28"`)})
	got := h.get(t, "/v1/employees/anna/days/2026-02-28/history", auth.Employee, "anna")
	answer := mustDecode[struct {
		Employee string       `json:"employee"`
		Date     string       `json:"date"`
		Changes  []wireChange `json:"changes"`
	}](t, got.body)
	if got.status != 200 || len(answer.Changes) != 1 || answer.Changes[0].Kind != timesheet.ChangeCorrection {
		t.Errorf("the history is %d %s", got.status, got.body)
	}
}

// TestCorrectionsOfATeam has more corrections of another team than an answer holds. They must not hide the team's own.
func TestCorrectionsOfATeam(t *testing.T) {
	s := newSheets(t)
	h := newHarness(t, withSheets(s))
	add := func(n int, employee string) {
		for range n {
			s.entries = append(s.entries, timesheet.Entry{Employee: employee, Correction: attendance.Correction{
				ID: attendance.ID(punch.NewID()), Op: attendance.OpNote, WorkDate: attendance.DateOf(now), Decision: attendance.Accepted,
				Reason: "why", Author: "boss", MadeAt: now,
			}})
		}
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
	h := newHarness(t, withSheets(newSheets(t)))
	boss := h.as(t, auth.Manager, "boss")
	for _, path := range []string{"/v1/corrections", "/v1/employees/anna/days/2026-02-28/history", "/v1/periods"} {
		get := h.send(t, request{method: "GET", path: path, authorization: boss})
		head := h.send(t, request{method: "HEAD", path: path, authorization: boss})
		if head.status != 200 || len(head.body) != 0 || head.header.Get("Etag") == "" || head.header.Get("Etag") != get.header.Get("Etag") {
			t.Errorf("HEAD %s: %d %v; GET: %d %v", path, head.status, head.header, get.status, get.header)
		}
	}
}
