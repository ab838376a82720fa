package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
)

// Deed is something that a list offers to do with one of its rows. The API shows these values in the member "may".
type Deed string

// The deeds.
const (
	mayApprove Deed = "approve"
	mayDecline Deed = "decline"
	mayCancel  Deed = "cancel"
	maySignOff Deed = "sign_off" // and withdraw a sign-off
	mayCorrect Deed = "correct"  // a day, and enter sickness
	mayPlan    Deed = "plan"
)

// Allowed says what an actor may do with the rows of a list, so that pages offer only buttons that work. She may read more
// people than she manages, for example as a team's manager with payroll access. It asks the same rules as the changes do, but
// grants nothing: each change is still decided under the lock, where its content can be refused too.
type Allowed struct {
	By access.Actor
	// Members needs only the people that NewAllowed has returned.
	Members map[string]board.Member
	// SelfApproval matters only if DecidesAboutHerself is true.
	SelfApproval bool
}

// NewAllowed returns the Allowed for a list of people that the actor has read with a right. The caller must add the unplaced
// people to Members. Most lists have none, because they are already limited to the people whom the actor manages.
func NewAllowed(by access.Actor, readWith auth.Action, employees []string) (_ *Allowed, unplaced []string) {
	a := &Allowed{By: by, Members: make(map[string]board.Member)}
	if !by.ManagesSome() {
		return a, nil
	}
	managed := by.Limit().Insider()
	for _, id := range employees {
		if by.OnlyForTeam(readWith) && id != by.Employee {
			a.Members[id] = managed
		} else {
			unplaced = append(unplaced, id)
		}
	}
	return a, unplaced
}

// DecidesAboutHerself reports whether the actor is a manager, and may be one of the people.
func (a *Allowed) DecidesAboutHerself(employees []string) bool {
	return a.By.Can(rights.DecideRequest) && slices.ContainsFunc(employees, a.By.Is)
}

func (a *Allowed) reaches(c Change, employee string) bool {
	return a.By.Reaches(actionOf(c), employee, a.Members[employee])
}

func (a *Allowed) approves(employee string) bool {
	return MayApprove(a.By, employee, a.Members[employee], a.SelfApproval)
}

// Person returns what the actor may do with a person's days and shifts. A manager's corrections of her own days become requests.
func (a *Allowed) Person(employee string) []Deed {
	deeds := []Deed{}
	if a.By.Can(rights.DecideRequest) && a.reaches(Correction{}, employee) {
		deeds = append(deeds, mayCorrect)
	}
	if a.reaches(Shifts{}, employee) {
		deeds = append(deeds, mayPlan)
	}
	return deeds
}

// Correction returns what the actor may do with a correction.
func (a *Allowed) Correction(e *correction.Entry) []Deed {
	switch {
	case e.Decision != attendance.Requested || !a.reaches(CorrectionDecision{}, e.Employee):
		return nil
	case a.approves(e.Employee):
		return []Deed{mayApprove, mayDecline}
	}
	return []Deed{mayDecline}
}

// Time returns what the actor may do with a day's time outside the shifts.
func (a *Allowed) Time(day *inbox.Day) []Deed {
	if day.Requested || !a.approves(day.Employee) {
		return nil
	}
	return []Deed{mayApprove, mayDecline}
}

// Leave returns what the actor may do with a leave request, by trying each decision on a copy. today is the employee's date.
func (a *Allowed) Leave(r *leave.Request, today attendance.Date) (deeds []Deed) {
	if !a.reaches(LeaveDecision{}, r.Employee) {
		return nil
	}
	by := leave.Caller{Manages: a.By.Can(rights.DecideRequest), MayApprove: a.approves(r.Employee), Today: today}
	try := func(deed Deed, state leave.State) {
		copied := *r
		decision := leave.Decision{State: state, Reason: "any reason"}
		if state != r.State && decision.Validate(by) == nil && copied.Decide(decision, by) == nil {
			deeds = append(deeds, deed)
		}
	}
	try(mayApprove, leave.Approved)
	try(mayDecline, leave.Declined)
	try(mayCancel, leave.Cancelled)
	return deeds
}

// SignOff returns what the actor may do with a person's hours in a run of a company that signs off.
func (a *Allowed) SignOff(run payroll.Run, employee string) []Deed {
	if run.State == payroll.Upcoming || run.State == payroll.Closed || !a.approves(employee) {
		return nil
	}
	return []Deed{maySignOff}
}

// NeedsSomeoneElse reports whether a person's hours are the actor's own, so that she may not approve them.
func (a *Allowed) NeedsSomeoneElse(employee string) bool { return a.By.Is(employee) && !a.SelfApproval }
