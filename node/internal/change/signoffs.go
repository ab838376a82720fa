package change

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
)

// SignOffKey identifies the sign-off of one person in the run with these dates.
type SignOffKey struct {
	Employee string
	From, To attendance.Date
}

// RunPeople names some people in a pay run.
type RunPeople struct {
	Run       payroll.Run
	Employees []string
}

// Key returns the key of a person's sign-off in the run.
func (p RunPeople) Key(employee string) SignOffKey { return SignOffKey{employee, p.Run.From, p.Run.To} }

// Validate checks the list of people.
func (p RunPeople) Validate() error {
	if len(p.Employees) == 0 || len(p.Employees) > payroll.MaxSignOffs {
		return punch.InvalidField("employees", "must list 1 to %d people", payroll.MaxSignOffs)
	}
	listed := make(map[string]bool)
	for _, id := range p.Employees {
		if !punch.ValidEmployee(id) {
			return punch.InvalidField("employees", punch.EmployeeRule)
		}
		if listed[id] {
			return punch.InvalidField("employees", "lists %s twice", id)
		}
		listed[id] = true
	}
	return nil
}

func (p RunPeople) needs() (Needs, error) {
	return Needs{Profile: true, Periods: true, People: p.Employees, SignOffs: p}, p.Validate()
}

// check refuses a change to these people's sign-offs that the actor may not make now. The people need not be on the roster,
// because a company may also pay the hours of ids that it has not listed.
func (p RunPeople) check(d *decision) error {
	for _, id := range p.Employees {
		if !d.By.Reaches(rights.DecideRequest, id, d.member(id)) {
			return punch.Errorf(punch.Forbidden, "%s is not in the team %s", id, d.By.Limit().Names())
		}
	}
	for _, id := range p.Employees {
		if d.By.Is(id) && !d.selfApproval(id) {
			return refuse(punch.Forbidden, "self_approval", "another manager must sign off your own hours, unless an owner turns on or confirms self_approval")
		}
	}
	if !d.stored.Profile.SignsOff() {
		return refuse(punch.Conflict, "sign_off", "is not turned on for this company; see PUT /v1/company")
	}
	if p.Run.State == payroll.Upcoming {
		return refuse(punch.Conflict, "date", "the run from %s has not begun", p.Run.From)
	}
	// The run may have been closed since the caller looked it up.
	for _, period := range d.stored.Periods {
		if period.Closed && period.From <= p.Run.To && p.Run.From <= period.To {
			return refuse(punch.Conflict, "date", "the period %s is closed, so its sign-offs no longer change", period.Name)
		}
	}
	return nil
}

// SignOff signs off people's hours in a run, if all of them are still as the actor saw them. A sign-off that still holds
// keeps its signer and its time.
type SignOff struct {
	RunPeople
	Seen map[string]string // the version that the actor saw, by employee
	// Current has the sheets of the people, which the caller has brought up to date and read before it took the company's
	// lock. A change in between does no harm: the stored version is then out of date, as after any later change.
	Current []payroll.RunSheet
}

func (s SignOff) decide(d *decision) error {
	if err := s.check(d); err != nil {
		return err
	}
	for i := range s.Current {
		sheet := &s.Current[i]
		key := s.Key(sheet.Employee)
		old, signed := d.stored.SignOffs[key]
		switch {
		case sheet.Version != s.Seen[sheet.Employee]:
			return refuse(punch.Conflict, "version", "the hours of %s have changed, so nobody was signed off; read them again", sheet.Employee)
		case sheet.Version == "" && !signed:
			return refuse(punch.NotFound, "employees", "%s has nothing to sign off in this run", sheet.Employee)
		case !signed || old.Version != sheet.Version:
			d.next.SignOffs[key] = payroll.SignOff{
				Date: key.From, By: d.By.Person(), Sponsor: d.By.Sponsor, At: d.stored.Now, Version: sheet.Version, Total: sheet.Total,
			}
		}
	}
	return nil
}

// SignOffWithdrawal removes people's sign-offs in a run. Whoever may sign off a person may also withdraw a colleague's
// sign-off, because that colleague may be away.
type SignOffWithdrawal struct{ RunPeople }

func (w SignOffWithdrawal) decide(d *decision) error {
	for _, id := range w.Employees {
		delete(d.next.SignOffs, w.Key(id))
	}
	return w.check(d)
}

func (d *decision) signOffChanged(key SignOffKey, old, next *payroll.SignOff) {
	event := history.Event{Employee: key.Employee, Kind: "sign_offs", From: key.From, To: key.To}
	d.note(event, old, next, func(s *payroll.SignOff) any { return object{"total_seconds": s.Total} })
}
