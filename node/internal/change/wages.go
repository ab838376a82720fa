package change

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxRateEdits bounds how long one change of rates holds the company's lock.
const MaxRateEdits = 1000

// ErrOwnRate refuses a change to the actor's own rate.
var ErrOwnRate error = &punch.Error{Code: punch.Forbidden, Field: "self_approval",
	Message: "this is your own rate; another owner or someone in payroll must set it, unless an owner turns on or confirms self_approval"}

// RateEdit stores a person's rate in place of the one with the same date and job, or removes that one.
type RateEdit struct {
	Employee string `json:"employee"`
	wages.Rate
	Remove bool `json:"remove,omitzero"`
	// ConfirmAmount stores a rate although it is unusual.
	ConfirmAmount bool `json:"confirm_amount,omitzero"`
	// ConfirmClosed removes or replaces a rate although a closed run's cost uses it.
	ConfirmClosed bool `json:"confirm_closed,omitzero"`
	// Undated is for a file that names no date. Its rate has always applied if it is the first, and is otherwise asked about.
	Undated bool `json:"-"`
	// Until is the last date of a rate in a file, or zero.
	Until attendance.Date `json:"-"`
}

// Rates changes people's rates completely or not at all.
type Rates struct{ Edits []RateEdit }

// ImportedRates is a batch of changes to rates.
type ImportedRates []RateEdit

func (r Rates) needs() (Needs, error) {
	if len(r.Edits) > MaxRateEdits {
		return Needs{}, refuse(punch.TooLarge, "changes", "must have at most %d entries", MaxRateEdits)
	}
	return ImportedRates(r.Edits).needs()
}

func (list ImportedRates) needs() (Needs, error) {
	n := Needs{Profile: true, WageOptions: true, Periods: true}
	for i := range list {
		if !punch.ValidEmployee(list[i].Employee) {
			return n, punch.InvalidField("employee", punch.EmployeeRule)
		}
		n.People = append(n.People, list[i].Employee)
	}
	n.Wages = n.People
	return n, nil
}

func (r Rates) decide(d *decision) error {
	for i := range r.Edits {
		e := &r.Edits[i]
		o := d.editRate(*e)
		if o.Err != nil {
			return o.Err
		}
		confirmed := map[table.Code]bool{table.UnusualRate: e.ConfirmAmount, table.ClosedRate: e.ConfirmClosed}
		for _, doubt := range o.Findings {
			if !confirmed[doubt.Code] {
				name := rateConfirmations[doubt.Code]
				return refuse(punch.Conflict, fmt.Sprintf("changes[%d].%s", i, name), "the change for %s %s; if that is meant, send it with %s",
					e.Employee, doubt.Message, name)
			}
		}
	}
	return nil
}

func (list ImportedRates) decide(d *decision) error { //nolint:unparam // each entry of a batch has its own error
	listed := make(map[[2]string]bool)
	for _, e := range list {
		listed[[2]string{e.Employee, e.Job}] = true
	}
	for _, e := range list {
		d.entry(e.Employee, func() roster.Outcome { return d.importRate(e, listed) })
	}
	return nil
}

// importRate stores a row of a file. Lists of staff give each person's job title, so a rate for someone's only job is her own rate.
// Otherwise it would hide the rises in a later list without titles. listed has the employees and jobs of the batch.
func (d *decision) importRate(e RateEdit, listed map[[2]string]bool) roster.Outcome {
	rates := d.next.Wages[e.Employee]
	date := cmp.Or(e.From, d.today)
	jobs := attendance.PostingOn(d.stored.People[e.Employee].Postings, max(date, d.today)).Jobs
	hasRate := func(job string) bool {
		return slices.ContainsFunc(rates, func(r wages.Rate) bool { return r.Job == job })
	}
	if slices.Equal(jobs, []string{e.Job}) && !hasRate(e.Job) && !listed[[2]string{e.Employee, ""}] {
		e.Job = ""
	}
	if e.Undated && hasRate(e.Job) {
		return d.importUndatedRate(e, listed)
	}
	o := d.editRate(e)
	if o.Err != nil {
		return o
	}
	edits := []RateEdit{e}
	for _, job := range jobs {
		other := rates.On(date, job)
		if e.Job != "" || e.Hourly == nil || other.Hourly == nil || *other.Hourly == *e.Hourly || listed[[2]string{e.Employee, job}] || o.State == roster.Unchanged {
			continue
		}
		o.Remark(table.JobRate, "would not apply to the job %s, which has the rate %s", job, other.Hourly)
		if d.Answers.Answer(o.Findings[len(o.Findings)-1]) == "job" {
			edits = append(edits, RateEdit{Employee: e.Employee, Job: job, From: e.From, Hourly: e.Hourly})
			ofJob := d.editRate(edits[len(edits)-1])
			o.Err = cmp.Or(o.Err, ofJob.Err)
			o.Findings = append(o.Findings, ofJob.Findings...)
		}
	}
	for _, begun := range edits {
		end := RateEdit{Employee: e.Employee, Job: begun.Job, From: e.Until + 1}
		if e.Until != 0 && d.next.Wages[e.Employee].At(&end.Rate) == nil {
			ended := d.editRate(end)
			o.Err = cmp.Or(o.Err, ended.Err)
			o.State = cmp.Or(o.State, roster.Changed)
		}
	}
	return o
}

// importUndatedRate stores a row without a date for someone who has a rate already. Another amount may be a rise or a correction.
func (d *decision) importUndatedRate(e RateEdit, listed map[[2]string]bool) roster.Outcome {
	if err := d.checkRate(&e); err != nil {
		return roster.Outcome{Err: err}
	}
	latest := d.next.Wages[e.Employee].On(cmp.Or(e.Until, attendance.MaxDate), e.Job)
	if latest.PaysLike(&e.Rate) {
		return roster.Outcome{}
	}
	if e.Until != 0 {
		return roster.Outcome{Err: punch.InvalidField("from", "is needed beside a last date, because %s has another rate already", e.Employee)}
	}

	doubt := table.Found(table.RateBegins, "differs from the stored rate, but has no date; add a column from, or give --date (date in the API)")
	e.Undated = false
	e.From = d.today
	if d.Answers.Answer(doubt) == "correct" {
		e.From = latest.From
	}
	o := d.importRate(e, listed)
	if o.Err == nil && o.State != roster.Unchanged {
		o.Findings = append(o.Findings, doubt)
	}
	return o
}

// editRate applies an edit. The findings of its outcome are the doubts that the caller must have confirmed.
func (d *decision) editRate(e RateEdit) roster.Outcome {
	if err := d.checkRate(&e); err != nil {
		return roster.Outcome{Err: err}
	}
	rates := d.next.Wages[e.Employee]
	old := rates.At(&e.Rate)
	switch {
	case e.Remove && old == nil, !e.Remove && old != nil && old.PaysLike(&e.Rate):
		return roster.Outcome{}
	case slices.Contains(d.selves(), e.Employee) && !d.selfApproval(e.Employee):
		return roster.Outcome{Err: ErrOwnRate}
	case e.Remove:
		rates = rates.Without(&e.Rate)
	case old == nil && len(rates) >= wages.MaxRates:
		return roster.Outcome{Err: refuse(punch.TooLarge, "employee", "%s has %d rates, which is the limit; remove an old one", e.Employee, len(rates))}
	default:
		rates = rates.With(e.Rate)
	}
	set(d.next.Wages, e.Employee, rates, len(rates) == 0, nil)
	if _, stored := d.next.WageOptions[wages.Document]; !stored {
		d.next.WageOptions[wages.Document] = d.stored.wageOptions()
	}
	o := roster.Outcome{State: roster.Changed}
	if old == nil {
		o.State = roster.Created
	}
	if !e.Remove && d.isUnusual(&e.Rate, e.Employee) {
		o.Remark(table.UnusualRate, "has an amount that is far from the person's other rates, or from usual wages in the company's currency")
	}
	if d.pricesClosedRun(&e.Rate, e.Employee) {
		o.Remark(table.ClosedRate, "removes or replaces a rate that the cost of a closed run uses")
	}
	return o
}

// rateConfirmations names the member of a RateEdit that confirms each doubt.
var rateConfirmations = map[table.Code]string{table.UnusualRate: "confirm_amount", table.ClosedRate: "confirm_closed"}

// isUnusual compares a rate with the stored ones, so that the edits of one change cannot vouch for each other.
func (d *decision) isUnusual(r *wages.Rate, employee string) bool {
	return d.stored.Wages[employee].Unusual(r, new(d.stored.wageOptions()))
}

// pricesClosedRun reports whether a rate with the date and the job of r is stored, and applies to a date of a closed period.
func (d *decision) pricesClosedRun(r *wages.Rate, employee string) bool {
	stored := d.stored.Wages[employee]
	if stored.At(r) == nil {
		return false
	}
	last := stored.LastDate(r)
	for _, p := range d.stored.Periods {
		if p.Closed && p.From <= last && r.From <= p.To {
			return true
		}
	}
	return false
}

func (d *decision) checkRate(e *RateEdit) error {
	if err := d.checkReach(e.Employee); err != nil || e.Remove {
		return err
	}
	hasJob := func(s attendance.Settings) bool { return s.Workplace.Job(e.Job) != nil }
	if e.Job != "" && !slices.ContainsFunc(d.stored.versions(), hasJob) {
		return punch.InvalidField("job", "the company has no job %.64q", e.Job)
	}
	return e.Validate()
}

// wageOptions returns the stored options, or the defaults for the company's country.
func (f *Facts) wageOptions() wages.Options {
	if stored, found := f.WageOptions[wages.Document]; found {
		return stored
	}
	return wages.Options{Currency: wages.CurrencyOf(f.Profile.Country)}
}

// WageOptions changes those options of costs that it names.
type WageOptions struct {
	Currency         *string                      `json:"currency"`
	ManagersSeeCosts *bool                        `json:"managers_see_costs"`
	Supplements      *map[string]wages.Supplement `json:"supplements"`
}

func (WageOptions) needs() (Needs, error) {
	return Needs{Profile: true, WageOptions: true, WithoutSettings: true}, nil
}

func (w WageOptions) decide(d *decision) error {
	old := d.stored.wageOptions()
	next := wages.Options{
		Currency:         *cmp.Or(w.Currency, &old.Currency),
		ManagersSeeCosts: *cmp.Or(w.ManagersSeeCosts, &old.ManagersSeeCosts),
		Supplements:      *cmp.Or(w.Supplements, &old.Supplements),
	}
	if next.ManagersSeeCosts != old.ManagersSeeCosts && d.By.Reach(rights.AssignRoles) == auth.None {
		return refuse(punch.Forbidden, "managers_see_costs", "only an owner decides whether managers see costs")
	}
	return set(d.next.WageOptions, wages.Document, next, false, next.Validate()).Err
}

func (d *decision) wagesChanged(employee string, old, next *wages.Rates) {
	none := new(wages.Rates)
	var changes []wages.Logged[wages.Rate]
	document := object{}
	for _, c := range cmp.Or(next, none).ChangesSince(*cmp.Or(old, none)) {
		changes = append(changes, wages.Logged[wages.Rate]{Old: c.Old, New: c.New})
		// A change with a doubt gets this far only if it was confirmed, in a form or by an import's answer.
		if c.New != nil && d.isUnusual(c.New, employee) {
			document[rateConfirmations[table.UnusualRate]] = true
		}
		if c.Old != nil && d.pricesClosedRun(c.Old, employee) {
			document[rateConfirmations[table.ClosedRate]] = true
		}
	}
	document["changes"] = changes
	d.plan.WageLog = append(d.plan.WageLog, Summary{"employee_document", employee + " " + history.WagesKind, document})
}

func (d *decision) wageOptionsChanged(_ string, old, next *wages.Options) {
	document := object{"currency": next.Currency, "managers_see_costs": next.ManagersSeeCosts, "changes": []wages.Logged[wages.Options]{{Old: old, New: next}}}
	d.plan.WageLog = append(d.plan.WageLog, Summary{"document", history.WagesKind, document})
}
