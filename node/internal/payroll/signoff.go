package payroll

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// A sign-off records which version of a person's hours a manager has seen. Nothing ever marks it as undone. Instead,
// readers compare its version with that of the stored days, so no kind of change can forget to undo
// it, and folds pay nothing for it. The price is that a reader goes through all days of the run. The days of a closed run
// no longer change, so there the comparison keeps giving the result that it had at the closing.

// MaxSignOffs is the most people whom one request lists, signs off or withdraws, so that their days can be brought up to
// date and read within its deadline.
const MaxSignOffs = 1000

// SignOff is a manager's approval of one person's hours in a run, as it is stored.
type SignOff struct {
	// Date is the run's first date. Retention deletes the sign-off with that day, because any days that are left would look
	// like a change.
	Date    attendance.Date `json:"date"`
	By      string          `json:"by"`
	At      time.Time       `json:"at"`
	Version string          `json:"version"`
	Total   int64           `json:"total_seconds"`
	// Sponsor is the manager who enrolled the signer, and so could have been holding her token.
	Sponsor string `json:"sponsor,omitempty"`
}

// SignerName returns the name that a pay run shows, given the names of people by id. With a sponsor it names both.
func (s *SignOff) SignerName(names map[string]string) string {
	if s.Sponsor == "" {
		return names[s.By]
	}
	return cmp.Or(names[s.By], s.By) + " (via " + cmp.Or(names[s.Sponsor], s.Sponsor) + ")"
}

// RunSheet sums up one person's hours in a run.
type RunSheet struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
	Team     string `json:"team,omitempty"`
	// Version is a digest of the days and adjustments that were added. It is empty if none of them has anything to sign.
	Version    string `json:"version"`
	Total      int64  `json:"total_seconds"`
	Overtime   int64  `json:"overtime_seconds"`
	Adjustment int64  `json:"adjustment_seconds,omitzero"`
	Standby    int64  `json:"standby_seconds,omitzero"`
	Unapproved int64  `json:"unapproved_seconds,omitzero"`
	Waiting    int64  `json:"waiting_seconds"`

	SignOff    *SignOff `json:"-"`
	SignerName string   `json:"-"`

	sum timesheet.Sum
}

// signedDay is the part of a day that a sign-off covers. It leaves out what changes without anybody's doing, such as the
// status and the devices' reports. Stored versions depend on its JSON, so a new member must be omitted while it is unused.
type signedDay struct {
	Totals   attendance.Totals         `json:"totals,omitzero"`
	Rounded  int64                     `json:"rounded,omitzero"`
	Premiums []attendance.Amount       `json:"premiums,omitempty"`
	Rates    []attendance.OvertimeRate `json:"rates,omitempty"`
	Shares   []attendance.Share        `json:"shares,omitempty"`
	Absences []attendance.AbsenceTotal `json:"absences,omitempty"`
	Shifts   []int64                   `json:"shifts,omitempty"`
	Standby  []int64                   `json:"standby,omitempty"`
	Sessions []int64                   `json:"sessions,omitempty"`
	Breaks   []int64                   `json:"breaks,omitempty"`
	Unpaired []int64                   `json:"unpaired,omitempty"`
}

var emptyDay = etag.Version(signedDay{})

func secondOf(s *attendance.Stamp) int64 {
	if s == nil {
		return 0
	}
	return s.At.Unix()
}

// AddDay adds a day of the run. Days must come in the order of their dates. An empty day counts like a missing one, because
// whether it has a row depends on when it was folded.
func (s *RunSheet) AddDay(d *attendance.Day) {
	s.sum.AddDay(d)
	sum := summary.Of(*d)
	day := signedDay{
		Totals: sum.Totals, Rounded: sum.WorkedRounded, Premiums: sum.Premiums, Rates: sum.OvertimeRates, Shares: sum.Shares, Absences: sum.AbsenceTotals,
	}
	for _, shift := range d.Shifts {
		day.Shifts = append(day.Shifts, shift.Start.Unix(), shift.End.Unix())
	}
	for _, shift := range d.Standby {
		day.Standby = append(day.Standby, shift.Start.Unix(), shift.End.Unix())
	}
	for _, session := range d.Sessions {
		day.Sessions = append(day.Sessions, secondOf(session.In), secondOf(session.Out))
	}
	for _, pause := range d.Breaks {
		day.Breaks = append(day.Breaks, secondOf(pause.From), secondOf(pause.To))
	}
	for i := range d.Unpaired {
		day.Unpaired = append(day.Unpaired, secondOf(&d.Unpaired[i]))
	}
	if digest := etag.Version(day); digest != emptyDay {
		s.Version = etag.Version(s.Version, d.Date, digest)
	}
}

// Finish adds, after the days, those adjustments that the run pays, and sets the sums. An adjustment is never edited, so its date
// and the time of its making identify it.
func (s *RunSheet) Finish(run Run, adjustments []board.Adjustment) error {
	s.sum.From = run.From
	s.sum.To = run.To
	for _, a := range adjustments {
		_, paid, err := s.sum.AddAdjustment(a)
		if err != nil {
			return fmt.Errorf("employee %s: %w", s.Employee, err)
		}
		if paid {
			s.Version = etag.Version(s.Version, a.WorkDate, a.MadeAt.UnixMicro())
		}
	}
	own := &s.sum.Days
	s.Total = own.WorkedRounded
	s.Overtime = own.Overtime()
	s.Standby = own.Standby
	s.Unapproved = own.Unapproved
	s.Waiting = own.Waiting
	s.Adjustment = s.sum.Adjustments.WorkedRounded
	return nil
}

// Listed reports whether there is something to sign, or was when somebody signed. The pseudonym of an erased person is not
// listed, because the erasure has deleted both the punches and any sign-off.
func (s *RunSheet) Listed() bool {
	erased := s.Name == "" && strings.HasPrefix(s.Employee, "erased-")
	return !erased && (s.Version != "" || s.SignOff != nil)
}

// SignOffState says whether a person's hours are signed off.
type SignOffState string

// The states.
const (
	Unsigned     SignOffState = "unsigned"
	Signed       SignOffState = "signed"
	ChangedSince SignOffState = "changed"
)

// State compares the sign-off with the hours.
func (s *RunSheet) State() SignOffState {
	switch {
	case s.SignOff == nil:
		return Unsigned
	case s.SignOff.Version == s.Version:
		return Signed
	default:
		return ChangedSince
	}
}
