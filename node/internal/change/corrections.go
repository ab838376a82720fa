package change

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// Correction adds a correction to an employee's day or, if Employee is empty, shifts the times of a source's punches. Its
// Decision says what the caller asks for. If that is Accepted but the actor may not approve the correction, it is stored
// as a request instead. MadeAt is set under the company's lock, because corrections apply in the order of that time.
type Correction correction.Entry

func (c Correction) needs() (Needs, error) {
	n := Needs{Correction: c.ID, OpenRequestsOf: &c.Employee}
	if c.Employee != "" {
		n.People = []string{c.Employee}
	}
	if c.Decision == attendance.Accepted {
		n.Targets = &c.Target
	}
	c.MadeAt = attendance.MinDate.Time() // a placeholder for the validation; decide sets the real time
	return n, correction.Validate(c.Employee, &c.Correction)
}

func (c Correction) decide(d *decision) error {
	if err := d.checkCorrects(c.Employee); err != nil {
		return err
	}
	if c.Employee != "" && !d.mayApproveCorrection(c.Employee) {
		c.Decision = attendance.Requested
	}
	if known, exists := d.stored.Corrections[c.ID]; exists {
		d.plan.Correction = known
		return correction.CheckReplay(&known, c.Employee, c.Correction)
	}
	if err := d.checkSeen(correction.Entry(c), c.Author); err != nil {
		return err
	}
	if rule := d.stored.settingsOn(c.WorkDate).OutsideShift; correction.RequestsOvertime(&c.Correction) && (rule == nil || !rule.OvertimeRequests) {
		return refuse(punch.Conflict, "source", "the company takes no requests for overtime on %s; its setting is outside_shift.overtime_requests", c.WorkDate)
	}
	if err := d.checkTimeOff(correction.Entry(c)); err != nil {
		return err
	}
	if c.Decision == attendance.Requested {
		if err := correction.CheckOpenRequests(d.stored.OpenRequests); err != nil {
			return err
		}
	}
	c.MadeAt = d.stored.Now
	d.plan.Correction = correction.Entry(c)
	d.next.Corrections[c.ID] = d.plan.Correction
	return nil
}

// NeedsPlan is the error with which Decide asks for the company's rules and for one person's timeline.
type NeedsPlan struct{ fold.Span }

func (n *NeedsPlan) Error() string { return "the plan of " + n.Employee + " is not loaded" }

// checkTimeOff refuses to make or to accept a request for time off whose overtime would be paid. It is asked again at the
// acceptance, because the rules or the plan may have changed since the request.
func (d *decision) checkTimeOff(e correction.Entry) error {
	if e.Op != attendance.OpNote || e.Source != attendance.RequestedTimeOff || e.Decision == attendance.Refused {
		return nil
	}
	if !d.stored.PlanLoaded {
		return &NeedsPlan{fold.Span{Employee: e.Employee, From: e.WorkDate, To: e.WorkDate}}
	}
	rules, err := d.rules()
	if err != nil {
		return err
	}
	return attendance.CheckTimeOff(d.stored.Timelines[e.Employee], rules, e.Correction)
}

// checkCorrects refuses an employee outside the actor's reach. Unlike checkReach it accepts someone who is not on the
// roster, because such a person can have punches.
func (d *decision) checkCorrects(employee string) error {
	switch {
	case employee == "" && d.By.Reach(rights.ShiftSource) != auth.Company:
		return refuse(punch.Forbidden, "op", "only a manager of the company may shift the times of all punches from one device")
	case employee != "" && !d.By.Reaches(rights.RequestCorrection, employee, d.member(employee)):
		return refuse(punch.Forbidden, "employee", "this token is for the employees of other teams or sites")
	}
	return nil
}

// mayApproveCorrection reports whether the actor may approve a correction for an employee. It reads self_approval from
// the settings of the current work date, which is still yesterday until the day boundary.
func (d *decision) mayApproveCorrection(employee string) bool {
	now := d.stored.Now
	workDate := board.Today(now, *d.stored.settingsOn(attendance.DateOf(now.UTC())), d.zone)
	return d.mayApproveOn(workDate, employee)
}

// CorrectionDecision accepts or refuses a requested correction. A manager may not accept her own request, but she may
// refuse it, which is how she withdraws it.
type CorrectionDecision correction.Decision

func (c CorrectionDecision) needs() (Needs, error) {
	n := Needs{Correction: c.Correction}
	if c.Decision == attendance.Accepted {
		n.Targets = &c.Correction
	}
	return n, correction.ValidateDecision((*correction.Decision)(&c))
}

func (c CorrectionDecision) decide(d *decision) error {
	entry, exists := d.stored.Corrections[c.Correction]
	if !exists {
		return punch.Errorf(punch.NotFound, "the company has no correction with the id %s", c.Correction)
	}
	if !d.By.Reaches(rights.DecideRequest, entry.Employee, d.member(entry.Employee)) {
		return refuse(punch.Forbidden, "id", "this token is for the employees of other teams or sites")
	}
	if c.Decision == attendance.Accepted && entry.Decision == attendance.Requested && !d.mayApproveCorrection(entry.Employee) {
		return refuse(punch.Forbidden, "id", "this request is your own or that of the manager who enrolled you; "+
			"another manager must accept it, unless an owner turns on or confirms the setting self_approval")
	}
	decided := correction.Decision(c)
	replayed, err := correction.CheckDecision(&entry, &decided)
	if err != nil {
		return err
	}
	if !replayed {
		decided.MadeAt = d.stored.Now
		correction.Decide(&entry, decided)
		if err := d.checkSeen(entry, c.Author); err != nil {
			return err
		}
		if err := d.checkTimeOff(entry); err != nil {
			return err
		}
		d.next.Corrections[c.Correction] = entry
	}
	d.plan.Correction = entry
	return nil
}

// correctionChanged puts a new correction, or the decision about one, into the feed and the audit log. Only an accepted
// correction changes a day, or a request for overtime.
func (d *decision) correctionChanged(id attendance.ID, old, next *correction.Entry) {
	kind := fold.ChangeCorrection
	if old != nil {
		kind = fold.ChangeDecision
	}
	d.plan.Feed = append(d.plan.Feed, FeedChange{Kind: kind, Employee: next.Employee, WorkDate: next.WorkDate, Document: next})
	d.audit(string(kind), next.Employee+" "+next.WorkDate.String()+" "+id.String(), next)
	if next.Decision == attendance.Accepted || correction.RequestsOvertime(&next.Correction) {
		from, to := correction.AffectedDates(*next, d.next.Corrections)
		d.refold(next.Employee, from, to)
	}
}
