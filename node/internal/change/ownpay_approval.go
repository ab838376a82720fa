package change

import (
	"encoding/json/v2"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/punch"
)

// SelfApprovalDocument names the StoredAnswer among a company's documents.
const SelfApprovalDocument = "self_approval"

// StoredAnswer is an owner's latest answer to the question whether self-approval applies although somebody else could approve.
type StoredAnswer struct {
	Confirmed bool `json:"confirmed"`
	// People are those who had a role at the time. They are digests, because erasure does not look into a company's documents.
	People []string `json:"people"`
}

// Approvers is what the setting self_approval depends on.
type Approvers struct {
	Company string
	People  []StoredPerson // all who have a role besides employee, in the order of their ids
	Answer  StoredAnswer
}

// NeedsApprovers asks for Facts.Approvers. Finding them scans the roster, so they are loaded only for a change that relies on
// self-approval or turns it on.
type NeedsApprovers struct{}

func (*NeedsApprovers) Error() string { return "the change needs the people who could approve it" }

// present returns the approvers who have not left.
func (a *Approvers) present(now time.Time) []StoredPerson {
	return slices.DeleteFunc(slices.Clone(a.People), func(p StoredPerson) bool { return !p.awayUntil(now).IsZero() })
}

// answerFor returns an answer that covers the present approvers.
func (a *Approvers) answerFor(now time.Time, confirmed bool) StoredAnswer {
	answer := StoredAnswer{Confirmed: confirmed}
	for _, p := range a.present(now) {
		answer.People = append(answer.People, enrol.SubjectDigest(a.Company, p.ID))
	}
	return answer
}

// answered reports whether nobody has got a role since the stored answer.
func (a *Approvers) answered(now time.Time) bool {
	isNew := func(digest string) bool { return !slices.Contains(a.Answer.People, digest) }
	return len(a.Answer.People) > 0 && !slices.ContainsFunc(a.answerFor(now, false).People, isNew)
}

// Allow reports whether the setting self_approval, if it is on, lets an employee use a right for herself. now is in the
// company's zone.
func (a *Approvers) Allow(employee string, right auth.Action, now time.Time) bool {
	facts := credential.Facts{Now: now, People: make(map[string]credential.Person), Confirmed: a.Answer.Confirmed && a.answered(now)}
	var self people.Person
	for i := range a.People {
		p := &a.People[i]
		facts.People[p.ID] = credential.Person{Grant: p.Grant, Periods: p.Periods}
		if p.ID == employee {
			self = p.Person
		}
	}
	member := people.MemberOn(self.Team, self.Postings, attendance.DateOf(now))
	return facts.Waits(credential.OfSelfApproval(employee, member, right)) == ""
}

// SelfApprovalStatus is self-approval as an owner sees it.
type SelfApprovalStatus struct {
	// State is off, alone (nobody else has a role), asks, confirmed or declined.
	State  string             `json:"state"`
	People []credential.Named `json:"people"`
}

// Status says whether an owner has to be asked, and about whom.
func (a *Approvers) Status(on bool, now time.Time) SelfApprovalStatus {
	var s SelfApprovalStatus
	for _, p := range a.present(now) {
		s.People = append(s.People, credential.Named{Subject: p.ID, Name: p.Name})
	}
	switch answered := a.answered(now); {
	case !on:
		s.State = "off"
	case answered && a.Answer.Confirmed:
		s.State = "confirmed"
	case len(s.People) < 2:
		s.State = "alone"
	case answered:
		s.State = "declined"
	default:
		s.State = "asks"
	}
	return s
}

// approvers returns nil if they have not been loaded. The attempt then goes on, and ownPay asks for them at its end.
func (d *decision) approvers() *Approvers {
	d.lacksApprovers = d.stored.Approvers == nil
	return d.stored.Approvers
}

// selfApproval reports whether the actor needs no second person for this change, although the employee is she herself.
func (d *decision) selfApproval(employee string) bool { return d.selfApprovalOn(d.today, employee) }

func (d *decision) selfApprovalOn(date attendance.Date, employee string) bool {
	if !d.stored.settingsOn(date).SelfApproval {
		return false
	}
	right := d.action
	if right == rights.RequestCorrection { // everybody may ask, so what counts is who could grant the request
		right = rights.DecideRequest
	}
	a := d.approvers()
	return a == nil || a.Allow(employee, right, d.stored.Now.In(d.zone))
}

// mayApproveOn is MayApprove under the settings of a date. It asks about self-approval only if that makes a difference.
func (d *decision) mayApproveOn(date attendance.Date, employee string) bool {
	m := d.member(employee)
	return MayApprove(d.By, employee, m, false) || (MayApprove(d.By, employee, m, true) && d.selfApprovalOn(date, employee))
}

// followSelfApproval takes turning the setting on as its confirmation for those who have a role. Someone who is alone has not
// thought about anybody else, and so confirms nothing.
func (d *decision) followSelfApproval() error {
	turnsOn := func(s attendance.Settings) bool {
		return s.SelfApproval && !d.stored.settingsOn(s.EffectiveFrom).SelfApproval
	}
	raised := len(d.stored.Upgrades.Rules) > 0 // until then no answer can be stored
	if !raised || d.stored.settingsOn(d.today).SelfApproval || !slices.ContainsFunc(slices.Collect(maps.Values(d.next.Settings)), turnsOn) {
		return nil
	}
	switch a := d.approvers(); {
	case a == nil:
		return nil
	case len(a.present(d.stored.Now)) > 1:
		return d.storeAnswer(a.answerFor(d.stored.Now, true))
	case len(a.Answer.People) > 0:
		return d.storeAnswer(StoredAnswer{})
	}
	return nil
}

func (d *decision) storeAnswer(answer StoredAnswer) (err error) {
	d.next.Documents[DocumentKey{Name: SelfApprovalDocument}], err = json.Marshal(answer)
	return err
}

// SelfApprovalAnswer confirms or declines self-approval for the people about whom an owner was asked. After a refusal, it
// still applies to whoever has nobody else to turn to.
type SelfApprovalAnswer struct {
	People    []string `json:"people"`
	Confirmed *bool    `json:"confirmed"`
}

func (s SelfApprovalAnswer) needs() (Needs, error) {
	if s.Confirmed == nil {
		return Needs{}, punch.InvalidField("confirmed", "is required: true lets these people approve their own time, and false asks for a second person")
	}
	return Needs{}, nil
}

func (s SelfApprovalAnswer) decide(d *decision) error {
	if err := d.By.Need(rights.AssignRoles); err != nil {
		return err
	}
	a := d.approvers()
	if a == nil {
		return new(NeedsApprovers)
	}
	// Nodes accept a demoted owner's token until their next poll.
	if !d.By.Has(auth.Operator) && !d.stored.People[d.By.Person()].Grant.Has(auth.Owner) {
		return punch.Errorf(punch.Forbidden, "only an owner may confirm self-approval")
	}
	for _, p := range a.present(d.stored.Now) {
		if !slices.Contains(s.People, p.ID) {
			return refuse(punch.Conflict, "people", "lacks %s, who has a role too; take the list from GET /v1/company/self-approval", p.ID)
		}
	}
	return d.storeAnswer(a.answerFor(d.stored.Now, *s.Confirmed))
}
