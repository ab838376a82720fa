package change

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// StoredPerson is a stored employee. Grant has the person's roles without their limit to teams or sites, for rules that
// protect privileged people. A change of roles edits Records.Grants instead.
type StoredPerson struct {
	people.Person
	Grant access.Grant
}

// awayUntil returns the time at which a person who has left is employed again, which is the start of MaxDate if no return
// is planned. It returns the zero time if the person has not left.
func (p *StoredPerson) awayUntil(now time.Time) time.Time {
	if end := p.Periods.EndAt(now); end.IsZero() || end.After(now) {
		return time.Time{}
	}
	for _, period := range p.Periods[1:] {
		if period.From.After(now) {
			return period.From
		}
	}
	return attendance.MaxDate.Time()
}

// Employees imports people. It may name a person once for each period of employment.
type Employees []roster.Employee

func (list Employees) needs() (Needs, error) {
	var n Needs
	for i := range list {
		n.People = append(n.People, list[i].ID)
		if list[i].Zone.Set || posts(&list[i]) {
			n.BadgesOf = append(n.BadgesOf, list[i].ID)
			n.Past = true
		}
		if email := list[i].Email.Value; email != "" {
			n.Emails = append(n.Emails, strings.ToLower(email))
		}
	}
	n.NewPeople = n.People
	return n, nil
}

func (list Employees) decide(d *decision) error {
	for i := range list {
		d.entry(list[i].ID, func() roster.Outcome { return d.importPerson(&list[i]) })
	}
	for i, id := range d.subjects {
		if o := &d.plan.Outcomes[i]; o.State == roster.Changed && same(d.stored.People[id], d.next.People[id]) {
			*o = roster.Outcome{} // taken together, this person's entries leave the record as it was
		}
	}
	return nil
}

// Employee edits one person, or adds one if Create is set.
type Employee struct {
	ID     string
	Edit   *people.Edit
	Create bool
}

func (e Employee) needs() (Needs, error) {
	n := Needs{People: []string{e.ID}}
	if e.Create {
		n.NewPeople = n.People
	}
	if e.Edit.Zone != nil || e.Edit.Site != nil || e.Edit.Jobs != nil {
		n.BadgesOf = n.People
		n.Past = true
	}
	if e.Edit.Email != nil {
		// The address is validated only in decide, and a NUL would make the query fail before that.
		n.Emails = []string{strings.ToLower(strings.TrimSpace(usertext.Line(*e.Edit.Email)))}
	}
	return n, nil
}

func (e Employee) decide(d *decision) error {
	old, exists := d.stored.People[e.ID]
	d.version = new("")
	if exists {
		d.version = new(PersonVersion(old.Person))
	} else if !e.Create {
		return punch.Errorf(punch.NotFound, "there is no employee %s; send create=1 to add one", e.ID)
	}

	old.ID = e.ID
	entry, err := e.Edit.Place(e.ID)
	if err != nil {
		return err
	}
	if old, err = d.placed(old, &entry); err != nil {
		return err
	}
	if entry, err = e.Edit.Entry(&old.Person, d.zonesOf(old)); err != nil {
		return err
	}
	outcome := d.putPerson(&entry)
	if e.Create && outcome.State == roster.Changed {
		return people.Conflict("employee", e.ID+" belongs to someone else")
	}
	return outcome.Err
}

// PersonVersion is the version that an edit of a person is compared with.
func PersonVersion(p people.Person) string {
	p.Badges = nil
	return etag.Version(p)
}

// putPerson merges an entry into a person's record, or creates the record. Forms and imports both use it, so that the
// same checks apply to them.
func (d *decision) putPerson(e *roster.Employee) roster.Outcome {
	old, exists := d.next.People[e.ID]
	formerZones := d.zonesOf(old)
	old, err := d.placed(old, e)
	if err != nil {
		return roster.Outcome{Err: err}
	}
	local := *e
	zones := d.zonesOf(old)
	if e.Zone.Value == "" {
		local.ActiveFrom.Value = zones.Anchor(e.ActiveFrom.Value, people.Start, d.zone)
		local.ActiveTo.Value = zones.Anchor(e.ActiveTo.Value, people.End, d.zone)
	}
	p, err := merge(old, exists, &local)
	if err != nil {
		return roster.Outcome{Err: err}
	}

	holder := d.badgeHolder(p.ID)
	sharer := d.emailHolder(&p)
	switch {
	case p.Email != old.Email && !usertext.IsLine(p.Email):
		err = usertext.CheckCharacters("email", p.Email)
	case sharer != "" && p.Email != old.Email:
		err = people.Conflict("email", p.Email+" belongs to "+sharer)
	case exists:
		err = d.checkProtected(&old, &p)
		if err == nil {
			err = d.checkZone(&p)
		}
	case holder != "":
		err = people.Conflict("badge", p.ID+" is or was a badge of "+holder+", and cannot stand for two people; choose another id")
	case len(d.stored.Claims[Claim{ErasedClaim, p.ID}]) > 0:
		err = people.Conflict("employee", p.ID+" belonged to a person who was erased; choose another id")
	// A manager could otherwise add this id with a leaving date, which would lock payroll out.
	case !d.By.Governs() && len(d.stored.Claims[Claim{PayrollClaim, p.ID}]) > 0:
		err = refuse(punch.Forbidden, "employee", "%s signs in as payroll, so only an owner or an operator may add this id", p.ID)
	}

	o := set(d.next.People, p.ID, p, false, err)
	if o.Err == nil && !slices.Equal(zones, formerZones) {
		d.rezoneBadges(p.ID, formerZones, zones)
	}
	if o.Err == nil && p.Email != old.Email {
		d.addressed[p.Email] = append(d.addressed[p.Email], p.ID)
	}

	if o.Err == nil && exists {
		d.remarkOnEmployment(&o, &old, &p, e.Gaps.Set)
	}
	switch {
	case o.Err != nil:
	case holder != "":
		o.Remark("badge", "has an id that is also a badge of %s, who gets its punches while holding it", holder)
	case sharer != "":
		o.Remark("email", "shares its address with %s, so a work account cannot tell them apart", sharer)
	}
	return o
}

// remarkOnEmployment describes the effects of a change of employment that the sender may not expect.
func (d *decision) remarkOnEmployment(o *roster.Outcome, old, p *StoredPerson, gapsGiven bool) {
	if old.Grant.Privileged() && d.demotes(old, p) {
		o.Remark("roles", "rehires %s as an employee; an owner can give back the other roles", p.ID)
	}
	switch {
	case !gapsGiven && len(p.Periods) > len(old.Periods):
		o.Remark("date", "adds a period of employment; to replace the others instead, add an empty column employment_gaps")
	case credential.Rehires(old.Periods, p.Periods, d.stored.Now):
		o.Remark(table.Rehire, "takes %s back after the last day, so this person must sign in again on every device", p.ID)
	}
}

// merge applies an entry to a person's record. An existing person keeps the values that the entry leaves out.
func merge(p StoredPerson, exists bool, e *roster.Employee) (_ StoredPerson, err error) {
	if !exists && e.Name == "" {
		return p, punch.InvalidField("name", "is required, because there is no employee %s yet", e.ID)
	}
	p.ID = e.ID
	p.Name = cmp.Or(e.Name, p.Name)
	take(&p.Team, e.Team, exists)
	take(&p.Zone, e.Zone, exists)
	take(&p.PINHash, e.PINHash, exists)
	take(&p.Email, roster.Cell[string]{Set: e.Email.Set, Value: strings.ToLower(e.Email.Value)}, exists)

	opening := roster.Cell[string]{Set: e.FlexitimeFrom.Set}
	if e.FlexitimeFrom.Value != 0 {
		opening.Value = e.FlexitimeFrom.Value.String()
	}
	take(&p.FlexitimeFrom, opening, exists)
	take(&p.FlexitimeSeconds, e.Flexitime, exists)
	if p.FlexitimeFrom == "" {
		p.FlexitimeSeconds = 0
	}

	if exists && !e.Gaps.Set {
		p.Periods = p.Periods.With(timeIfSet(e.ActiveFrom), timeIfSet(e.ActiveTo))
	} else {
		var from, to time.Time
		if exists {
			from, to, _ = p.Periods.Stored()
		}
		take(&from, e.ActiveFrom, exists)
		take(&to, e.ActiveTo, exists)
		p.Periods, err = employment.Parse(from, to, e.Gaps.Value)
	}
	if len(p.Periods) > employment.MaxPeriods {
		err = punch.InvalidField("employee", "may have at most %d periods of employment", employment.MaxPeriods)
	}
	return p, err
}

// take copies the value of a cell if the entry has set it, or if the person is new.
func take[T any](value *T, c roster.Cell[T], exists bool) {
	if c.Set || !exists {
		*value = c.Value
	}
}

func timeIfSet(c roster.Cell[time.Time]) *time.Time {
	if !c.Set {
		return nil
	}
	return new(c.Value.UTC())
}

// badgeHolder returns another employee who has or had a badge that equals this employee id, or "" if there is none.
func (d *decision) badgeHolder(id string) string {
	for _, holder := range d.stored.Claims[Claim{BadgeClaim, id}] {
		if holder != id {
			return holder
		}
	}
	return ""
}

// emailHolder returns another employee who has this person's e-mail address, or "" if there is none. It takes the earlier
// entries of the batch into account.
func (d *decision) emailHolder(p *StoredPerson) string {
	for _, id := range slices.Concat(d.stored.Claims[Claim{EmailClaim, p.Email}], d.addressed[p.Email]) {
		if other, loaded := d.next.People[id]; p.Email != "" && id != p.ID && (!loaded || other.Email == p.Email) {
			return id
		}
	}
	return ""
}

// checkZone refuses to change a person's time zone without a rebuild. The zone applies to all of her days, and if she has
// moved, her old days were right in the old zone.
func (d *decision) checkZone(p *StoredPerson) error {
	if old, stored := d.stored.People[p.ID]; stored && old.Zone != p.Zone && d.hasOldDays() {
		return d.guard(oldDays, punch.Errorf(punch.Conflict, "another zone would change all old days of the employee: "+
			"use --rebuild (rebuild=1 in the API) to recalculate those days"))
	}
	return nil
}

// checkProtected refuses a change that would take over the account of a privileged person or lock her out. The e-mail
// address is protected because an identity provider signs people in by it, and the employment is protected because its
// end ends all access.
func (d *decision) checkProtected(old, p *StoredPerson) error {
	oldFrom, oldTo, oldGaps := old.Periods.Stored()
	from, to, gaps := p.Periods.Stored()
	leaves := !to.Equal(oldTo) || gaps != oldGaps
	postponed := from.After(oldFrom) && from.After(d.stored.Now)
	// An HR system must be able to report that a payroll clerk has left, because only that ends the clerk's access.
	employs := d.By.Governs() || (d.By.IsKey() && !old.Grant.Has(auth.Owner))
	switch g := old.Grant; {
	case !d.By.Governs() && g.Privileged() && p.Email != old.Email:
		return refuse(punch.Forbidden, "email", "only an owner may change the address of a manager or of payroll")
	case !employs && g.Has(auth.Payroll) && (leaves || postponed):
		return refuse(punch.Forbidden, "active_to", "only an owner may change the employment of payroll or an owner")
	case g.Has(auth.Owner) && leaves:
		return refuse(punch.Conflict, "active_to", "an owner cannot leave; remove the role first")
	}
	return nil
}

// demotes reports whether a change must reset a person's roles to employee. That is so if an actor who may not assign
// roles rehires someone who has left, or brings her return forward, because the former roles and manager's links would
// otherwise work again. In a company without an owner any manager can enrol other managers anyway, so there only a person
// with roles on the roster is demoted.
func (d *decision) demotes(old, p *StoredPerson) bool {
	now := d.stored.Now
	// Both returns are compared in the new zone, so that a change of zone alone does not count as an earlier return.
	if !p.awayUntil(now).IsZero() {
		old = new(d.inZone(*old, p.Zone, p.Postings))
	}
	return !d.By.Governs() && (d.hasOwner() || old.Grant.Privileged()) && p.awayUntil(now).Before(old.awayUntil(now))
}
