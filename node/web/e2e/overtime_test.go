package e2e_test

import (
	"testing"
	"time"
)

func TestOvertimeIsRequestedOnThePhone(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{
		{"employee": "anna", "date": s.dateOn(6), "shift": object{"start": "20:00", "end": "04:00"}}, {"employee": "anna", "date": s.dateOn(7), "off": true},
	}})
	s.badge(s.on(3, 6, 0), s.on(3, 15, 30), s.on(6, 20, 0), s.on(7, 5, 0))
	boss := s.open("/board/settings/rules", s.token)
	boss.unfold("Time outside the shift")
	boss.hit("Pay it only after")
	boss.hit("People can request overtime")
	boss.hit("Managers see only")
	boss.enter("Applies from", s.dateOn(0))
	boss.hit("Save changes")
	boss.hit("Save and recalculate")
	boss.await(noOpenDialog)
	hours := func(want int64) {
		t.Helper()
		wait(t, "the hours", func() bool {
			return s.settledHours("from=" + s.dateOn(0) + "&to=" + s.dateOn(9))["anna"].Total == want*3600
		})
	}
	hours(16)

	p := s.open("/", s.TokenOf("employee", "anna"))
	p.hit("Hours")
	p.sees("Not requested 1:30")
	ask := func(day int, from, until string) {
		t.Helper()
		p.hit("Request overtime")
		p.enter("Day", s.dateOn(day))
		p.enter("From", from)
		p.enter("Until", until)
		p.enter("Reason", "Rush order")
		p.sound()
		js[bool](p, `document.querySelector("dialog form").requestSubmit(), true`)
		p.await(`document.querySelector("dialog [role=status]").textContent.includes("Sent")`)
		p.hit("Close")
	}
	ask(7, "04:00", "07:00") // She asks for more than she worked, and after midnight.
	ask(12, "14:00", "16:00")

	wait(t, "the hour that she worked of her request", func() bool {
		return len(api[struct{ Days []object }](s.shop, s.token, "GET /v1/waiting-time", nil, 200).Days) == 1
	})
	boss = s.open("/board/requests", s.token)
	// That hour has a row of its own beside the two requests, and goes with the first.
	for _, left := range []string{"3", "1"} {
		boss.await(`document.querySelectorAll(".inbox > li").length === ` + left)
		boss.hit("Approve")
	}
	boss.await(`document.querySelector(".empty")`) // the time that she did not request is not listed
	hours(17)
	boss.visitPayRun(s.dateOn(0))
	boss.seesOnRefresh("Another 1:30 outside the shifts has no approved request")
}

func TestAnApprovalInAdvancePaysWhatIsThenWorked(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newAPIShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	settings := object{"effective_from": s.dateOn(0), "zone": zone, "outside_shift": object{"overtime_requests": true, "only_requested": true}}
	s.Post("/v1/roster/settings?rebuild=1", settings)
	id := idAt(time.Now())
	s.PostAs(s.TokenOf("employee", "anna"), "/v1/corrections", object{
		"id": id, "employee": "anna", "op": "note", "source": "requested-overtime", "reason": "Stocktaking", "from": s.on(3, 14, 0), "until": s.on(3, 16, 0),
	})
	s.Post("/v1/corrections/"+id+"/decision", object{"decision": "accepted"})
	s.badge(s.on(3, 5, 0), s.on(3, 15, 0))
	wait(t, "the shift and one hour", func() bool {
		return s.settledHours("from=" + s.dateOn(3) + "&to=" + s.dateOn(3))["anna"].Total == 9*3600
	})
	if waiting := api[struct{ Days []object }](s.shop, s.token, "GET /v1/waiting-time", nil, 200).Days; len(waiting) > 0 {
		t.Errorf("the inbox has %v, although she did not request the hour before her shift", waiting)
	}
}

func TestThePhoneOffersTimeOffOnlyWhereItIsAllowed(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{
		"effective_from": s.dateOn(0), "zone": zone, "outside_shift": object{"overtime_requests": true},
		"pay": object{"overtime_bank": object{"months": 6, "rest_days": object{"ratio": 1, "on_request": true}}},
	})
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{{"employee": "anna", "date": s.dateOn(7), "off": true}}})
	p := s.open("/", s.TokenOf("employee", "anna"))
	p.hit("Hours")
	p.hit("Request overtime")
	p.enter("Day", s.dateOn(3))
	p.enter("From", "14:00")
	p.enter("Until", "16:00")
	p.sees("Overtime at this time is always paid")
	p.await(`document.querySelector("dialog [type=checkbox]").disabled`)
	p.enter("Day", s.dateOn(7))
	p.await(`!document.querySelector("dialog [type=checkbox]").disabled`)
}
