package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestOwnerReviewsARestore(t *testing.T) {
	t.Parallel()
	s := newShopIn(t, ownWorld(t), "olga", "ann", "ben")
	admin := "--database-url=" + s.DatabaseURL("eu-west")
	olga, ann := s.SessionOf(s.OwnerCode("olga")), s.TokenOf("employee", "ann")
	api[object](s, olga, "PUT /v1/company", object{"setup_done": true}, 200)
	yesterday := func(hour int) { s.Punch(ann, "ann", "auto", s.At(hour, 0).AddDate(0, 0, -1)) }
	yesterday(6)
	s.Punch(s.TokenOf("employee", "ben"), "ben", "in", s.At(6, 0).AddDate(0, 0, -1))
	wantComplete := func(want bool) {
		t.Helper()
		for _, path := range []string{"/v1/days?fresh=1&date=%s", "/v1/totals?fresh=1&from=%s&to=%[1]s"} {
			// The earlier date ended long before the backup, but corrections of it may have been made afterwards.
			for _, date := range []string{s.DateIn(-1), s.DateIn(-20)} {
				if got := api[object](s, olga, "GET "+fmt.Sprintf(path, date), nil, 200); got["complete"] != want {
					t.Errorf("%s on %s: complete is %v with %v outstanding, want %t", path, date, got["complete"], got["outstanding"], want)
				}
			}
		}
	}
	wantComplete(true)
	restore := func() {
		t.Helper()
		if _, err := s.db.Exec(t.Context(), `UPDATE punches SET recorded_at = $1`, s.At(7, 0).AddDate(0, 0, -1)); err != nil {
			t.Fatal(err)
		}
		s.Shop.Run("company", "incomplete", admin)
	}
	closeDay := func(days int) {
		period := object{"from": s.DateIn(days), "to": s.DateIn(days), "closed": true, "accept_incomplete": true}
		api[object](s, olga, "PUT /v1/periods/"+s.DateIn(days), period, 200)
	}
	closeDay(-12)
	if _, err := s.db.Exec(t.Context(), `UPDATE periods SET changed_at = changed_at - interval '5 days'`); err != nil {
		t.Fatal(err)
	}
	restore()
	s.Shop.Run("company", "complete", admin)
	wantComplete(false)
	closeDay(-11) // after the restore, so the hours that it has lost are missing from the closed period too
	for days, want := range map[int]string{-12: "true", -11: "false"} {
		wantRecord(t, readRecords(t, s.payFile(days, days, "format=csv")), record{"employee": "ann", "complete": want})
	}
	yesterday(14)
	for _, token := range []string{s.token, ann} {
		api[object](s, token, "GET /v1/restore", nil, 403)
	}
	if got := fmt.Sprint(api[object](s, olga, "GET /v1/restore", nil, 200)["senders"]); got !=
		"[map[kiosk:false name:BEN punches:0 subject:ben] map[kiosk:false name:ANN punches:1 subject:ann]]" {
		t.Fatalf("the senders are %s; want Ben without a punch, and Ann with one", got)
	}

	p := s.tab(t)
	p.accept(s.node("eu-west").PublicURL + "/board#code=" + s.OwnerCode("olga"))
	p.sees("Punchclock was restored from a backup")
	p.visitPayRun(s.DateIn(-1))
	p.sees("reopen it again before anyone repeats")
	p.hit("Review the restore on Today")
	p.hit("Timesheets")
	p.await(`document.querySelector(".sheet-state")?.textContent.includes("restored from a backup") && !document.body.innerText.includes("restored-backup")`)
	p.hit("Today")
	p.hit("Review")
	p.sees("reopen it again before anyone repeats")
	p.sees("Repeat the sign-outs, erasures")
	p.sees("BEN None yet ANN 1")
	p.sound()
	p.hit("Stop waiting")
	p.await(`!document.getElementById("restored")`)
	wantComplete(true)

	// What payroll and the owner must check outlasts the wait for punches.
	for _, days := range []int{-1, -11} {
		p.visitPayRun(s.DateIn(days))
		p.sees("compare its export with the file that was paid")
	}
	if list := api[object](s, olga, "GET /v1/pay-runs/checklist?date="+s.DateIn(-12), nil, 200); list["restored_at"] != nil {
		t.Errorf("a run that was closed in the backup is doubted: %v", list)
	}
	const review = " /v1/restore/review"
	first := api[object](s, olga, "GET"+review, nil, 200)
	api[object](s, s.token, "PUT"+review, first, 403)
	p.hit("Today")
	p.hit("Check who has access")
	p.sees("Whatever was ended after the backup is back")
	p.sound()
	p.hit("I have reviewed all access")
	p.await(`!document.body.innerText.includes("after the backup is back")`)
	if due := api[object](s, olga, "GET"+review, nil, 200); len(due) > 0 {
		t.Errorf("after the review, %v is due", due)
	}

	restore()
	api[object](s, olga, "PUT"+review, first, 409)
	wantComplete(false)
	if said := s.Shop.Run("company", "complete", "--stop-waiting", admin); !strings.Contains(said, "no company's totals wait") {
		t.Errorf("company complete --stop-waiting says %q", said)
	}
	wantComplete(true)
}
