package e2e_test

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

func TestAPatternIsNotAssignedFromBeforeItBegins(t *testing.T) {
	t.Parallel()
	s := newShop(t, "mia", "ann")
	p := s.open("/board/people?person=ann", s.token)
	p.hit("Assign pattern")
	p.enter("Work pattern", "early")
	p.enter("From", s.DateIn(-90))
	p.hit("Save")
	p.sees("The work pattern begins after this date")

	p.open(s.URL() + "/board/settings/patterns")
	p.hit("Assign early")
	p.enter("Applies from", s.DateIn(-90))
	p.await(`document.querySelector(".assignees input")`)
	p.hit("Assign")
	p.sees("The work pattern begins after this date")
	if got := apitest.Stored[object](s.Shop, "assignments"); len(got) != 2 {
		t.Errorf("got the assignments %v, want only the two that the shop began with", got)
	}
}

func TestThePagesAskBeforeTheyLiftAGuard(t *testing.T) {
	t.Parallel()
	s := newShop(t, "mia", "ann")
	s.WorkedHours("ann", 2, 2)
	note := func(token, source string) {
		s.PostAs(token, "/v1/corrections", object{
			"id": idAt(time.Now()), "employee": "ann", "op": "note", "source": source, "reason": "Stocktaking",
			"work_date": s.DateIn(-2), "from": s.DateIn(-2) + "T08:00", "until": s.DateIn(-2) + "T10:00",
		})
	}
	note(s.TokenOf("employee", "ann"), "approved-time")
	note(s.TokenOf("manager", "max"), "declined-time")
	p := s.open("/board/requests", s.token)
	p.hit("Approve")
	p.sees("already been decided otherwise")
	p.hit("Approve")
	p.sees("No requests are waiting.")

	p.open(s.URL() + "/board/settings/leave")
	p.hit("Change start")
	p.enter("Starts on", "4")
	p.hit("Save")
	p.sees("Save again to go ahead.")
	p.saves("Save")
	p.sees("Starts on April 1")

	// Emptying the field is the request to remove the account.
	s.Post("/v1/roster/employees", object{"employee": "ann", "flexitime_from": s.DateIn(-9), "flexitime_balance": "2:30"})
	p.open(s.URL() + "/board/people?person=ann")
	p.hit("Set balance")
	p.enter("Opening flexitime", "")
	p.saves("Save")
	if got := api[object](s, s.token, "GET /v1/employees/ann?fresh=1", nil, 200); got["flexitime_from"] != nil {
		t.Errorf("got %v, want no flexitime account", got)
	}
}
