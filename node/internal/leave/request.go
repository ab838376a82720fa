// Package leave has the rules of leave requests, allowances and balances. It does no I/O.
//
// A balance is counted from rules, entries and a person's absences, so it also covers imported ones and follows later
// changes to holidays and work patterns.
package leave

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxPending is how many undecided requests one person may have.
	MaxPending = 50
	maxDays    = 366
	// maxOffset is the most days that the start of a request may be from today. The limit catches a mistyped year.
	maxOffset = ledger.DeductionDays
	maxText   = 500
)

// Sick is the kind of absence that replaces approved leave.
const Sick = "sick"

// State is the status of a request.
type State string

// A pending request can move to any other state, and an approved one to Cancelled.
const (
	Pending   State = "pending"
	Approved  State = "approved"
	Declined  State = "declined"
	Cancelled State = "cancelled"
)

// Valid reports whether s is one of the states.
func (s State) Valid() bool {
	return slices.Contains([]State{Pending, Approved, Declined, Cancelled}, s)
}

// Input is what a person asks for. Part and Minutes apply to each date.
type Input struct {
	ID       attendance.ID   `json:"id"`
	Employee string          `json:"employee"`
	Kind     string          `json:"kind"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	Part     attendance.Part `json:"part"`
	Minutes  int             `json:"minutes,omitzero"`
	Note     string          `json:"note,omitempty"`
}

// Request is a stored Input with its outcome. The audit log has who decided it.
type Request struct {
	Input
	Name      string    `json:"name,omitempty"` // joined from the roster in lists, never stored
	State     State     `json:"state"`
	Reason    string    `json:"reason,omitempty"`
	Days      float64   `json:"days"` // working days, counted when requested, approved, shortened or replanned
	MadeAt    time.Time `json:"made_at"`
	ChangedAt time.Time `json:"changed_at"`
	Warning   string    `json:"warning,omitempty"` // for whoever makes or approves the request, never stored
}

// StaysUnpaid is the Request.Warning about sickness that is not stored for some time, because unpaid leave covers that time.
const StaysUnpaid = "stays_unpaid"

// Query selects requests in descending order of their ids.
type Query struct {
	board.Scope
	State  State
	Before attendance.ID
	Limit  int
}

// Caller describes who changes a request, and when.
type Caller struct {
	Manages    bool
	MayApprove bool // false for a manager's own leave, unless the company allows self-approval
	Today      attendance.Date
	Now        time.Time
}

// Validate names the first wrong field.
func (in *Input) Validate(today attendance.Date) error {
	switch {
	case in.ID == attendance.ID{}:
		return punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	case in.From < today-maxOffset || in.From > today+maxOffset:
		return punch.InvalidField("from", "must be a date within two years of today")
	case in.To < in.From || in.To-in.From >= maxDays:
		return punch.InvalidField("to", "must be a date within the %d days from %s", maxDays, in.From)
	}
	first := in.on(in.From)
	if err := first.Validate(); err != nil {
		return err
	}
	return usertext.CheckLabel("note", in.Note, maxText)
}

func (in *Input) on(date attendance.Date) attendance.Absence {
	return attendance.Absence{Date: date, Kind: in.Kind, Part: in.Part, Minutes: in.Minutes}
}

// Absences returns an absence for every date of the range.
func (in *Input) Absences() (list []attendance.Absence) {
	for date := in.From; date <= in.To; date++ {
		list = append(list, in.on(date))
	}
	return list
}

// AbsenceID returns the id of the absences that approving the request stores. Cancelling the request removes only absences
// with this id.
func (in *Input) AbsenceID() string { return absencePrefix + in.ID.String() }

const absencePrefix = "request:"

// RequestOf is the inverse of AbsenceID.
func RequestOf(absence string) (id attendance.ID, ok bool) {
	text, ok := strings.CutPrefix(absence, absencePrefix)
	ok = ok && id.UnmarshalText([]byte(text)) == nil
	return id, ok
}

// Recount updates an approved request after some of its absences were removed. left holds those that remain, and the
// request is cancelled if there are none.
func (r *Request) Recount(c Calendar, left []attendance.Absence, now time.Time) {
	r.Days = c.Days(r.Kind, left)
	r.ChangedAt = now
	if len(left) == 0 {
		r.State = Cancelled
	}
}

func refuse(code punch.Code, field, format string, args ...any) error {
	return &punch.Error{Code: code, Field: field, Message: fmt.Sprintf(format, args...)}
}

// CheckReplay refuses an id that is sent again with different content.
func (r *Request) CheckReplay(in *Input) error {
	if r.Input != *in {
		return refuse(punch.Conflict, "id", "belongs to a different request")
	}
	return nil
}

// Decision moves a request to another state.
type Decision struct {
	Employee string        `json:"-"`
	ID       attendance.ID `json:"-"`
	State    State         `json:"state"`
	Reason   string        `json:"reason"`
}

// Validate names the wrong field, or the right that the caller lacks.
func (d *Decision) Validate(by Caller) error {
	switch {
	case !d.State.Valid() || d.State == Pending:
		return punch.InvalidField("state", "must be approved, declined or cancelled")
	case d.State != Cancelled && !by.Manages:
		return refuse(punch.Forbidden, "state", "only a manager may approve or decline leave")
	case d.State == Approved && !by.MayApprove:
		return refuse(punch.Forbidden, "id", "another manager must approve your own leave, unless an owner turns on or confirms self_approval")
	case d.State == Declined && strings.TrimSpace(d.Reason) == "":
		return punch.InvalidField("reason", "is required to decline a request")
	}
	return usertext.CheckLabel("reason", d.Reason, maxText)
}

// Decide applies a valid decision. Repeating one changes nothing.
func (r *Request) Decide(d Decision, by Caller) error {
	switch {
	case r.State == d.State:
		return nil
	case r.State == Pending:
	case r.State != Approved || d.State != Cancelled:
		return refuse(punch.Conflict, "state", "the request is already %s", r.State)
	case r.From <= by.Today && !by.MayApprove:
		return refuse(punch.Forbidden, "from", "this leave has begun; ask a manager to cancel it")
	}
	r.State = d.State
	r.Reason = d.Reason
	r.ChangedAt = by.Now
	return nil
}
