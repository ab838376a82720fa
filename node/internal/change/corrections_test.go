package change

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/punch"
)

// The callers of these tests. Ben and Lea are in the team bar, and Mia and Kim in the kitchen.
var (
	asMia      = mia.By
	asBen      = access.Caller(auth.Identity{Subject: "ben", Employee: "ben", Role: auth.Employee})
	asLea      = access.Caller(auth.Identity{Subject: "lea", Employee: "lea", Role: auth.Employee, Team: "bar"}.WithRoles(auth.Manager))
	asKim      = access.Caller(auth.Identity{Subject: "kim", Employee: "kim", Role: auth.Employee, Team: "bar"}.WithRoles(auth.Manager))
	asPayroll  = access.Caller(auth.Identity{Subject: "pat", Role: auth.Payroll})
	asOwner    = access.Caller(auth.Identity{Subject: "olga", Employee: "olga", Role: auth.Employee}.WithRoles(auth.Owner))
	asEnrolled = access.Caller(auth.Identity{Subject: "max", Role: auth.Manager, Sponsor: "mia"})
)

func shopWithTeams(selfApproval bool) *Facts {
	f := shop()
	f.Defaults.SelfApproval = selfApproval
	f.Approvers = new(Approvers) // nobody else could approve
	for id, team := range map[string]string{"ben": "bar", "lea": "bar", "mia": "kitchen", "kim": "kitchen"} {
		p := f.People["ben"]
		p.ID, p.Team = id, team
		f.People[id] = p
	}
	return f
}

// try validates and decides a change, as the store does.
func try(by access.Actor, f *Facts, c Change) (*Plan, punch.Code) {
	return tryRequest(&Request{By: by}, f, c)
}

func tryRequest(request *Request, f *Facts, c Change) (*Plan, punch.Code) {
	_, err := request.Needs(c)
	var plan *Plan
	if err == nil {
		plan, err = Decide(request, f, c)
	}
	if err != nil {
		return nil, punch.CodeOf(err)
	}
	return plan, ""
}

func idOf(n int) attendance.ID {
	return attendance.ID(punch.IDAt(now.Add(time.Duration(n) * time.Second)))
}

var firstID, secondID, thirdID = idOf(1), idOf(2), idOf(3)

func forgottenOut(employee string, state attendance.Decision) correction.Entry {
	return correction.Entry{
		Employee: employee, ID: firstID, Op: attendance.OpAdd, Kind: punch.Out, At: now.AddDate(0, 0, -2), WorkDate: today - 2, Reason: "forgot", Author: "x", Decision: state,
	}
}

func TestWhoseCorrectionCountsAtOnce(t *testing.T) {
	const counts, waits, refused = attendance.Accepted, attendance.Requested, attendance.Decision("")
	for _, c := range []struct {
		name         string
		by           access.Actor
		employee     string // empty moves the punches of a source
		selfApproval bool
		want         attendance.Decision
	}{
		{"a manager's", asMia, "ben", false, counts},
		{"a manager's, for someone outside the roster", asMia, "visitor", false, counts},
		{"a manager's own", asMia, "mia", false, waits},
		{"a manager's own, with self-approval", asMia, "mia", true, counts},
		{"for the manager who enrolled the caller", asEnrolled, "mia", false, waits},
		{"an employee's own", asBen, "ben", true, waits},
		{"an employee's, for a colleague", asBen, "lea", false, refused},
		{"within the managed team", asLea, "ben", false, counts},
		{"outside the managed team", asLea, "mia", false, refused},
		{"her own, within her team, with self-approval", asLea, "lea", true, counts},
		{"her own, outside her team, with self-approval", asKim, "kim", true, waits},
		{"payroll's", asPayroll, "ben", false, refused},
		{"an operator's", operator.By, "ben", false, counts},
		{"a source's, by a manager", asMia, "", false, counts},
		{"a source's, by the manager of a team", asLea, "", false, refused},
		{"a source's, by an employee", asBen, "", false, refused},
	} {
		e := forgottenOut(c.employee, attendance.Accepted)
		if c.employee == "" {
			e.Op, e.Kind, e.Source, e.From, e.Until, e.At, e.BySeconds = attendance.OpShift, "", "door", e.At, e.At.Add(time.Hour), time.Time{}, 60
		}
		plan, code := try(c.by, shopWithTeams(c.selfApproval), Correction(e))
		if c.want == refused {
			if code != punch.Forbidden {
				t.Errorf("%s: got %q, want Forbidden", c.name, code)
			}
			continue
		}
		if code != "" || plan.Correction.Decision != c.want || !plan.Correction.MadeAt.Equal(now) {
			t.Fatalf("%s: got %+v, %q; want it %s now", c.name, plan, code, c.want)
		}
		if _, folded := plan.Refold[c.employee]; folded != (c.want == counts) || len(plan.Feed) != 1 || len(plan.Audit) != 1 {
			t.Errorf("%s: folds %v, with %d changes in the feed and %d audit entries", c.name, plan.Refold, len(plan.Feed), len(plan.Audit))
		}
	}
}

func TestWhoDecidesARequest(t *testing.T) {
	for _, c := range []struct {
		name         string
		by           access.Actor
		employee     string
		decision     attendance.Decision
		selfApproval bool
		want         punch.Code
	}{
		{"a manager accepts", asMia, "ben", attendance.Accepted, false, ""},
		{"a manager accepts her own", asMia, "mia", attendance.Accepted, false, punch.Forbidden},
		{"a manager withdraws her own", asMia, "mia", attendance.Refused, false, ""},
		{"her own, with self-approval", asMia, "mia", attendance.Accepted, true, ""},
		{"that of the manager who enrolled the caller", asEnrolled, "mia", attendance.Accepted, false, punch.Forbidden},
		{"within the managed team", asLea, "ben", attendance.Accepted, false, ""},
		{"outside the managed team", asLea, "mia", attendance.Refused, false, punch.Forbidden},
		{"her own, outside her team, with self-approval", asKim, "kim", attendance.Accepted, true, punch.Forbidden},
		{"an employee", asBen, "ben", attendance.Accepted, true, punch.Forbidden},
		{"neither accepted nor refused", asMia, "ben", attendance.Requested, false, punch.Invalid},
	} {
		f := shopWithTeams(c.selfApproval)
		f.Corrections[firstID] = forgottenOut(c.employee, attendance.Requested)
		plan, code := try(c.by, f, CorrectionDecision{Correction: firstID, Decision: c.decision})
		if code != c.want {
			t.Errorf("%s: got %q, want %q", c.name, code, c.want)
		}
		if code == "" && (plan.Correction.Decision != c.decision || (len(plan.Refold) > 0) != (c.decision == attendance.Accepted)) {
			t.Errorf("%s: the request is %s, and the plan folds %v", c.name, plan.Correction.Decision, plan.Refold)
		}
	}
}

func TestARepeatedCorrectionOrDecisionWritesNothing(t *testing.T) {
	f := shopWithTeams(false)
	request := forgottenOut("ben", attendance.Accepted)
	other := request
	other.Reason = "another"
	accept := CorrectionDecision{Correction: firstID, Decision: attendance.Accepted, Author: "mia"}
	refuse := CorrectionDecision{Correction: firstID, Decision: attendance.Refused, Author: "mia"}
	for i, step := range []struct {
		by     access.Actor
		change Change
		writes bool
		want   punch.Code
	}{
		{asMia, accept, false, punch.NotFound},
		{asBen, Correction(request), true, ""},
		{asBen, Correction(request), false, ""},
		{asBen, Correction(other), false, punch.Conflict},
		{asMia, accept, true, ""},
		{asMia, accept, false, ""},
		{asMia, refuse, false, punch.Conflict},
		{asBen, Correction(request), false, ""},
	} {
		plan, code := try(step.by, f, step.change)
		if code != step.want || (code == "" && (len(plan.Corrections)+len(plan.Feed)+len(plan.Audit) > 0) != step.writes) {
			t.Fatalf("step %d: got %+v, %q; want %q, and writes: %t", i, plan, code, step.want, step.writes)
		}
		if code == "" {
			store(f.Corrections, plan.Corrections)
		}
	}
}

func TestOnlyRequestsCountTowardsTheLimitOfWaitingOnes(t *testing.T) {
	f := shopWithTeams(false)
	f.OpenRequests = 100
	c := Correction(forgottenOut("ben", attendance.Accepted))
	if _, code := try(asBen, f, c); code != punch.Conflict {
		t.Errorf("the employee: got %q, want Conflict", code)
	}
	if _, code := try(asMia, f, c); code != "" {
		t.Errorf("a manager: got %q", code)
	}
}

func TestAVoidFoldsTheDatesOfWhatItCancelsAndRevives(t *testing.T) {
	void := func(id, target attendance.ID, date attendance.Date) correction.Entry {
		return correction.Entry{
			Employee: "ben", ID: id, Op: attendance.OpVoid, Target: target, WorkDate: date, Reason: "wrong", Author: "mia", Decision: attendance.Accepted,
		}
	}
	f := shopWithTeams(false)
	f.Corrections[firstID] = void(firstID, thirdID, today-40) // callers choose the ids, so they can form a circle
	f.Corrections[secondID] = void(secondID, firstID, today-20)
	plan, code := try(asMia, f, Correction(void(thirdID, secondID, today)))
	if code != "" || plan.Refold["ben"].From > today-40 || plan.Refold["ben"].To < today {
		t.Errorf("got %+v, %q; want a fold of the last 40 days", plan, code)
	}
}
