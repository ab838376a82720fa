package apitest

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/store"
)

const postHeld = "POST /v1/imports/held"

var heldBy = access.Operator("test")

type heldRows struct {
	held.Summary
	MayDismiss []string `json:"may_dismiss"`
}

func (s *Shop) heldRow(kind, employee string, days int) held.Row {
	return held.Row{Kind: kind, Employee: employee, Date: attendance.DateOf(s.Now) + attendance.Date(days), Line: 7, Code: "unknown_column", Hours: 8}
}

func (s *Shop) heldIn(token string, days int) heldRows {
	s.T.Helper()
	type checklist struct {
		Held heldRows `json:"held_rows"`
	}
	return Call[checklist](s, token, "GET /v1/pay-runs/checklist?date="+s.DateIn(days), nil, 200).Held
}

func (s *Shop) wantHeld(days int, want string) heldRows {
	s.T.Helper()
	list := s.heldIn(s.Token, days)
	got := fmt.Sprintf("%d rows, %v hours", list.Count, list.Hours)
	for _, r := range list.First {
		got += fmt.Sprintf(", %s/%s/%s", r.Kind, r.Employee, r.Name)
	}
	if got != want {
		s.T.Errorf("the checklist of %s has %q, want %q", s.DateIn(days), got, want)
	}
	return list
}

func (s *Shop) dismissHeld(token string, days int, body object, want int) string {
	s.T.Helper()
	result := Call[object](s, token, "POST /v1/pay-runs/held-rows/dismiss?date="+s.DateIn(days), body, want)
	return fmt.Sprint(result["dismissed"], result["own"], result["forbidden"])
}

func (s *Shop) superuser() *store.DB {
	s.T.Helper()
	db, err := s.Env.OpenAsSuperuser(s.T.Context(), home)
	s.must(err)
	s.T.Cleanup(db.Close)
	s.must(db.CheckSchema(s.T.Context())) // As in a command, this reads the deployment's version.
	return db
}

func TestHeldRowsAreOnTheirRunsChecklistUntilTheyAreReleased(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	ana := s.heldRow(held.Punches, "ana", -40)
	rows := []held.Row{ana, s.heldRow(held.Punches, "stranger", -40), s.heldRow(held.Punches, "", -40), s.heldRow(held.Punches, "ana", 0)}
	Call[object](s, s.Token, postHeld, object{"hold": rows}, 204)
	before := s.wantHeld(-40, "3 rows, 24 hours, punches//, punches/ana/ANA, punches/stranger/")
	if first := before.First[1]; !first.Same(ana) || first.MadeAt.IsZero() {
		t.Errorf("the checklist has %+v, want %+v with its time", first, ana)
	}
	Call[object](s, s.Token, postHeld, object{"hold": rows}, 204)
	if again := s.heldIn(s.Token, -40); !again.Latest.Equal(before.Latest) || again.Hours != 24 {
		t.Errorf("holding the same rows again changed %+v to %+v", before, again)
	}

	for _, path := range readsAbout(t, map[string]string{"date": s.DateIn(-40), "from": s.DateIn(-40), "to": s.DateIn(-40), "kind": "employees", "what": "days"}) {
		lists := strings.HasPrefix(path, "/v1/imports/held") || strings.HasPrefix(path, "/v1/pay-runs/checklist")
		if got := strings.Contains(string(s.send(s.Token, "GET "+path, nil, nil).body), `"stranger"`); got != lists {
			t.Errorf("%s names the id that is not on the roster: %t, want %t", path, got, lists)
		}
	}

	Call[object](s, s.Token, "PUT /v1/periods/paid", object{"from": s.DateIn(-40), "to": s.DateIn(-40), "closed": true, "accept_incomplete": true}, 200)
	Call[object](s, s.Token, postHeld, object{"release": rows[1:3]}, 204)
	s.wantHeld(-40, "1 rows, 8 hours, punches/ana/ANA")
	Call[object](s, s.Token, postHeld, object{"release": rows[:1]}, 204)
	s.wantHeld(-40, "0 rows, 0 hours")
	s.wantHeld(0, "1 rows, 8 hours, punches/ana/ANA")

	for _, row := range []any{s.heldRow(held.Wages, "ana", 0), s.heldRow(held.Punches, "a b", 0), object{"kind": held.Punches}} {
		Call[object](s, s.Token, postHeld, object{"hold": []any{row}}, 400)
	}
	for _, token := range []string{s.TeamManager("lea", "bar"), s.TokenOf("payroll", "pat")} {
		Call[object](s, token, postHeld, object{"hold": rows}, 403)
		Call[object](s, token, "GET /v1/imports/held", nil, 403)
	}
}

func TestHeldRowsAreDismissedByThoseWhoMayImportThem(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	db := s.superuser()
	for _, r := range []held.Row{s.heldRow(held.Wages, "ana", 0), s.heldRow("holidays", "", 0), s.heldRow("absences", "mia", 0), s.heldRow("shifts", "ana", -40)} {
		s.must(db.SaveHeldRows(t.Context(), heldBy, s.Company, []held.Row{r}, nil))
	}
	seen := s.heldIn(s.Token, 0)
	if got := fmt.Sprint(seen.Count, seen.Hours, len(seen.First), seen.MayDismiss); got != "3 16 2 [absences holidays]" {
		t.Errorf("a manager sees %+v, want the row of wages only counted", seen)
	}
	Call[object](s, s.Token, postHeld, object{"hold": []held.Row{s.heldRow(held.Punches, "ana", 0)}}, 204)
	s.dismissHeld(s.Token, 0, object{"latest": seen.Latest}, 409)
	s.dismissHeld(s.Token, 0, object{}, 400)
	s.dismissHeld(s.Token, 0, object{"latest": seen.Latest, "kind": held.Wages}, 403)
	s.dismissHeld(s.TeamManager("lea", "bar"), 0, object{"latest": seen.Latest}, 403)

	latest := s.heldIn(s.Token, 0).Latest
	for _, c := range []struct{ token, kind, want string }{
		{s.Token, "holidays", "1 0 0"}, {s.Token, "", "1 1 1"}, {s.Token, "", "0 1 1"},
		{s.TokenOf("payroll", "pat"), held.Wages, "1 0 0"}, {s.TokenOf("manager", "max"), "", "1 0 0"},
	} {
		if got := s.dismissHeld(c.token, 0, object{"latest": latest, "kind": c.kind}, 200); got != c.want {
			t.Errorf("dismissing %q gave %s as dismissed, own and forbidden, want %s", c.kind, got, c.want)
		}
	}
	s.wantHeld(0, "0 rows, 0 hours")
	s.wantHeld(-40, "1 rows, 8 hours, shifts/ana/ANA")
	entries := Call[struct{ Entries []object }](s, s.Token, "GET /v1/history?fresh=1&kind=held_rows_dismissed", nil, 200).Entries
	if len(entries) != 4 || entries[0]["actor"] != "max" {
		t.Errorf("the history has %v, want four dismissals, the last by max", entries)
	}
}

func TestAManagerCannotReleaseHerOwnHeldRows(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	rows := []held.Row{s.heldRow(held.Punches, "ana", 0), s.heldRow(held.Punches, "mia", 0)}
	Call[object](s, s.Token, postHeld, object{"hold": rows}, 204)
	Call[object](s, s.Token, postHeld, object{"release": rows}, 204)
	s.wantHeld(0, "1 rows, 8 hours, punches/mia/")
	Call[object](s, s.TokenOf("manager", "max"), postHeld, object{"release": rows}, 204)
	s.wantHeld(0, "0 rows, 0 hours")
}

func TestHeldRowsAreListedInPagesWithoutOtherKinds(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	var punches, rates []held.Row
	for i := range 600 {
		punches = append(punches, s.heldRow(held.Punches, fmt.Sprint("p", i), 0))
		rates = append(rates, s.heldRow(held.Wages, fmt.Sprint("a", i), 0))
	}
	Call[object](s, s.Token, postHeld, object{"hold": punches}, 204)
	s.must(s.superuser().SaveHeldRows(t.Context(), heldBy, s.Company, rates, nil))
	type page struct {
		Rows []held.Row
		Next string
	}
	var listed []held.Row
	for next, more := "", true; more; more = next != "" {
		p := Call[page](s, s.Token, "GET /v1/imports/held?after="+url.QueryEscape(next), nil, 200)
		listed = append(listed, p.Rows...)
		next = p.Next
		if strings.Contains(next, held.Wages) {
			t.Errorf("the cursor %s names a row of wages", next)
		}
	}
	if len(listed) != len(punches) {
		t.Errorf("the pages have %d rows, want the %d of punches", len(listed), len(punches))
	}
	Call[object](s, s.Token, "GET /v1/imports/held?after=x", nil, 400)
}

func TestHeldRowsAreExportedErasedAndExpire(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "max")
	db := s.superuser()
	rows := []held.Row{s.heldRow(held.Punches, "max", -3), s.heldRow(held.Punches, "ana", -3), s.heldRow(held.Punches, "ana", -500), s.heldRow(held.Punches, "", -500)}
	Call[object](s, s.Token, postHeld, object{"hold": rows}, 204)
	owner := s.SessionOf(s.OwnerCode("ana"))
	if all := string(s.unpacked(s.send(owner, "GET /v1/company/export", nil, nil).body)); strings.Count(all, "unknown_column") != len(rows) {
		t.Errorf("the company's export has %d held rows, want %d", strings.Count(all, "unknown_column"), len(rows))
	}

	s.given("badges badge,employee,from,to 008,max,<-9>,<-3> 008,ana,<-2>,")
	ofNextHolder := s.heldRow(held.Punches, "008", -2)
	Call[object](s, s.Token, postHeld, object{"hold": []held.Row{s.heldRow(held.Punches, "008", -3), ofNextHolder}}, 204)
	s.given("employees employee,active_to max,<-2>")
	_, err := db.EraseEmployee(t.Context(), heldBy, s.Company, "max", "asked for it", false)
	s.must(err)
	s.must(db.SetRetention(t.Context(), heldBy, s.Company, store.MinRetention))
	_, err = db.ApplyRetention(t.Context(), heldBy, s.Company, attendance.DateOf(s.Now), false)
	s.must(err)
	left, err := db.HeldRows(t.Context(), s.Company)
	if err != nil || len(left) != 2 || !left[0].Same(ofNextHolder) || !left[1].Same(rows[1]) {
		t.Errorf("after an erasure and a retention the rows are %v and %v, want only %v and %v", left, err, ofNextHolder, rows[1])
	}
}

func TestNoRowIsHeldUntilTheVersionHasRisen(t *testing.T) {
	t.Parallel()
	s := NewShop(t, StartUpgrading(t), "ana")
	rows := []held.Row{s.heldRow(held.Punches, "ana", 0)}
	s.must(s.superuser().SaveHeldRows(t.Context(), heldBy, s.Company, rows, nil))
	if refusal := Call[object](s, s.Token, postHeld, object{"hold": rows}, 503); refusal["code"] != "upgrading" {
		t.Errorf("before the raise the rows got %v, want the code upgrading", refusal)
	}
	Call[object](s, s.Token, "GET /v1/imports/held", nil, 200)
	Call[object](s, s.Token, "GET /v1/imports/taken-ids?ids=ana", nil, 200)
	s.dismissHeld(s.Token, 0, object{"latest": time.Now()}, 503)

	s.RaiseVersion()
	s.wantHeld(0, "0 rows, 0 hours")
	Call[object](s, s.Token, postHeld, object{"hold": rows}, 204)
	s.wantHeld(0, "1 rows, 8 hours, punches/ana/ANA")
}

func TestBadgesAndErasedIDsAreTaken(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "max")
	s.given("badges badge,employee 007,ana 008,max")
	s.given("employees employee,active_to max,<-2>")
	_, err := s.superuser().EraseEmployee(t.Context(), heldBy, s.Company, "max", "asked for it", false)
	s.must(err)

	const route = "GET /v1/imports/taken-ids?ids="
	ids := "7,007,007,008,ana,max,MAX,a%20b,"
	ids += strings.Repeat(","+strings.Repeat("x", 64), 999-strings.Count(ids, ","))
	if got := fmt.Sprint(Call[object](s, s.Token, route+ids, nil, 200)); got != "map[badges:[007] erased:[max]]" {
		t.Errorf("the taken ids are %s, want the badge 007 and the erased max", got)
	}
	Call[object](s, s.Token, route+ids+",x", nil, 400)
	Call[object](s, s.TeamManager("lea", "bar"), route+"007", nil, 403)
}
