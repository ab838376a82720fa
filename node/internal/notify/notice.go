// Package notify tells people about invitations, missing punches, requests and decisions. It has no SQL, and nothing on the
// path of a punch calls it. All channels share the notices and their recipients. Instant serves push messages and webhooks,
// each at most once. Sender serves e-mail, at least once, as follows.
//
// A notice is one event that someone should hear about. A round searches a home for companies with notices to send, and a
// pass sends those of one company. Notices about invitations, new devices and the rota are queued when the event happens.
// The others are derived from the current state on each pass, so a notice that stops being true while the mail server is
// down is never sent.
//
// For each notice the database holds a lease and the list of recipients who have been told. That list is saved after every
// message, so a crash repeats at most the message that was in flight.
package notify

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/people"
)

// Kind is what a notice is about. The values are stored, and are built from the statuses of days and requests.
type Kind string

// The kinds of notices.
const (
	Invitation          Kind = "invitation"
	NewDevice           Kind = "new_device"
	NoShow              Kind = Kind(attendance.Absent)
	MissingOut          Kind = Kind(attendance.MissingOuts)
	CorrectionRequested Kind = "correction_requested"
	CorrectionAccepted  Kind = "correction_accepted"
	CorrectionRefused   Kind = "correction_refused"
	LeaveRequested      Kind = "leave_pending"
	LeaveApproved       Kind = "leave_approved"
	LeaveDeclined       Kind = "leave_declined"
	LeaveCancelled      Kind = "leave_cancelled"
	signInCode          Kind = "sign_in_code" // only the class of a Slot, never a notice
)

const (
	// MaxAge is the age after which an event is no longer reported. It is therefore also the longest outage that loses no
	// message.
	MaxAge = 48 * time.Hour
	// NoShowAfter keeps someone who is merely late from being reported.
	NoShowAfter = 15 * time.Minute
)

// Notice is one event about one employee.
type Notice struct {
	Employee string
	Kind     Kind
	Ref      string // distinguishes the employee's notices of one kind
	From, To attendance.Date
	Day      *attendance.Day // set only for NoShow, MissingOut and reminders
	Dispute  bool            // the correction is an employee's dispute of a sealed day
	Made     time.Time       // when it was queued or first claimed
	// Unsettled marks an edit that more may follow, so that its message waits for a pause.
	Unsettled bool
	Progress
	// Due is when the notice may be claimed again. It is zero once nothing is left to send.
	Due time.Time

	period period // of a reminder
}

// Key identifies a notice among those of its employee.
func (n *Notice) Key() string { return string(n.Kind) + "/" + n.Ref }

// topic returns the key of the notice's heading in texts. A dispute has its own heading but no Kind of its own, because
// older releases stored it under the kind of a correction too.
func (n *Notice) topic() string {
	if n.Dispute {
		return string(n.Kind) + "/dispute"
	}
	return string(n.Kind)
}

// Progress is the stored part of a notice.
type Progress struct {
	Told   []string `json:"told,omitempty"`   // Contact.Digest of each recipient who needs no further attempt
	Code   string   `json:"code,omitempty"`   // the digest of an invitation's current code
	Device string   `json:"device,omitempty"` // the device that a NewDevice notice reports
	Shifts string   `json:"shifts,omitempty"` // the description of the shifts, in a notice about the rota
}

// Code is the sign-in code for an invitation's message. It is zero if the invitation was used or revoked.
type Code struct {
	Text string
	Ends time.Time
}

// Company is what a pass reads of a company.
type Company struct {
	board.Company
	// Since is the time before which events are not reported: when mail was switched on, or MaxAge ago if that is later.
	Since time.Time
	// Notices holds the notices that are neither finished nor leased.
	Notices []*Notice
}

// Preference is what a person has chosen through the link in a message.
type Preference struct {
	Off      bool   `json:"off,omitzero"`
	Language string `json:"language,omitempty"`
	Secret   string `json:"secret"` // the HMAC key of LinkKey, created for the first message
}

// Contact is the subject or the recipient of a notice.
type Contact struct {
	ID, Name, Email string
	board.Member
	Grant access.Grant
	Left  bool
	Preference
}

// Digest returns a hash of the person's id and address. Notices store it instead of the address, because they may outlive
// the person's erasure.
func (p *Contact) Digest() string {
	sum := sha256.Sum256([]byte(p.ID + " " + p.Email))
	return hex.EncodeToString(sum[:8])
}

// LinkKey returns the key in the unsubscribe link, which authorizes changes to the Preference. The key depends on the
// address, so links that were sent to a former address stop working.
func (p *Contact) LinkKey() string {
	mac := hmac.New(sha256.New, []byte(p.Secret))
	mac.Write([]byte(p.Email))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// Invited is the result of a request to invite people by e-mail.
type Invited struct {
	Queued    []string `json:"queued"`
	NoAddress []string `json:"no_address"`
}

func (k Kind) forManagers() bool {
	return k == NoShow || k == CorrectionRequested || k == LeaveRequested || k == ShiftClaimed
}

// recipients returns those whom a notice about subject is for. subject is nil if the person has been erased.
func (n *Notice) recipients(subject *Contact, managers []*Contact) []*Contact {
	switch {
	case subject == nil:
		return nil
	case n.Kind.forManagers():
		return slices.DeleteFunc(slices.Clone(managers), func(m *Contact) bool { return !m.manages(subject) })
	}
	return []*Contact{subject}
}

func managersAmong(people map[string]*Contact) []*Contact {
	return slices.DeleteFunc(slices.Collect(maps.Values(people)), func(m *Contact) bool { return !m.Grant.Has(auth.Manager) })
}

// manages reports whether p may see the attendance of another person.
func (p *Contact) manages(other *Contact) bool {
	return p.ID != other.ID && p.Grant.Has(auth.Manager) && (p.Grant.Team == "" || p.Grant.Limit().Covers(other.Member))
}

// gap describes the punch that a notice about a day reports as missing. due is the time from which it should be
// reported, and last is the latest time that the punch could have.
func (c *Company) gap(n *Notice) (due, last time.Time) {
	if n.Kind.isReminder() {
		return n.period.from, n.period.until
	}
	if shifts := n.Day.Shifts; n.Kind == NoShow && len(shifts) > 0 {
		return direction.InDue(&shifts[0]).Add(NoShowAfter), shifts[len(shifts)-1].End
	}
	for _, s := range n.Day.Sessions {
		if s.State == attendance.SessionMissingOut {
			last = s.Start.Add(time.Duration(c.On(n.From).LongestSessionMinutes) * time.Minute)
		}
	}
	if planned := direction.OutDue(n.Day); planned.After(last) {
		last = planned
	}
	return last, last
}

// expired reports whether a notice about a day became due before Since. Such a notice is finished without a message.
func (c *Company) expired(n *Notice) bool {
	if n.Day == nil {
		return false
	}
	due, _ := c.gap(n)
	return due.Before(c.Since)
}

// certain reports whether the punch is certainly missing, which means that no device at the day's sites can still be
// holding it. This test is stricter than the day's status, because a board corrects itself when the punch arrives, whereas
// a message cannot be taken back.
func (c *Company) certain(n *Notice, now time.Time) bool {
	due, last := c.gap(n)
	sources := people.SourcesAtSites(&c.Company, n.From, people.SitesOfDay(n.Day))
	for _, s := range sources {
		if s.Expected(now) && (s.CompleteUntil().Before(due) || (s.Waiting > 0 && !s.Oldest.After(last))) {
			return false
		}
	}
	silentAfter := time.Duration(c.On(n.From).SilentAfterMinutes) * time.Minute
	return !now.Before(due) && len(board.Complete(sources, last, now, silentAfter).Outstanding) == 0
}
