package fold

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
)

// Span is what is folded: the work dates From to To of one employee.
type Span struct {
	Employee string
	From, To attendance.Date
}

// Work is the spans of one company that are folded together.
type Work struct {
	Company string
	Spans   []Span
	// Fill stores rows even for old dates without punches. Rebuilds and settlements set it.
	Fill bool
}

// DayKey is the key of a day within a company.
type DayKey struct {
	Employee string
	Date     attendance.Date
}

// Stored is a day as it is stored.
type Stored struct {
	Document  string // the JSON of an attendance.Day without Complete and FoldAgainAt
	Revision  int64  // increases each time the document changes
	Inputs    attendance.Inputs
	FoldAgain time.Time // zero when the day cannot change by time alone
}

// Sheet is everything that a fold of one company's spans needs, read at one moment.
type Sheet struct {
	Company string
	// RulesVersion changes with each change of settings, schedules and holidays. RuleSet is nil when the caller knows this
	// version: its compiled rules are still right.
	RulesVersion string
	RuleSet      *attendance.RuleSet
	Rows         []Row
	Days         map[DayKey]Stored
	// Adjusted holds the document of the latest adjustment of a day that has one.
	Adjusted map[DayKey]string
	Periods  []payperiod.Period
	// Queued has the refolds that wait for these employees or for everyone. Only a fold of a company with a bank needs them.
	Queued []checked.Doubt
	rules  *attendance.Rules // compiled, during a fold
	banks  bool              // the fold must note its changes for the bank, which the previous release cannot
	purpose
}

// purpose tells derive why the spans of a sheet are being folded.
type purpose struct {
	exact    bool  // a caller asked for exactly these dates; they are not the reach of a touch
	fillOnly *Span // limits Row.Fill to these dates
	// closedToo applies a new fold version to closed days whose inputs have not changed; see heldBack.
	closedToo bool
	// position, if it is known, says which closed days no longer wait although their rows have an older version.
	position *refold.Position
	// refold says that the company's position will record the fold, so an unchanged day's row need not.
	refold bool
	// noEmptyDays gives no new row to a date without punches; see keepToState.
	noEmptyDays bool
}

// Row is the timeline of one span. From and To of the timeline are those of the span.
type Row struct {
	// Cut says that an erasure or the retention has shortened the span, so no other fold can cover dates beyond it.
	Cut bool
	attendance.Timeline
	Fill        bool      // copied from Work.Fill
	NewestPunch time.Time // when the latest of its punches was recorded, or its badge became known
}

// Adjustment is the amount by which a day has changed since its period was closed. It is paid in the period that contains
// BookedOn. Adjustments are immutable, so a later difference becomes another adjustment.
type Adjustment struct {
	Employee string              `json:"employee"`
	WorkDate attendance.Date     `json:"work_date"`
	BookedOn attendance.Date     `json:"booked_on"`
	Totals   attendance.Totals   `json:"totals"`
	Premiums []attendance.Amount `json:"premiums,omitempty"`
	// AbsenceTotals are the differences by kind of absence.
	AbsenceTotals []attendance.AbsenceTotal `json:"absence_totals,omitempty"`
	// WorkedRounded is the difference of the rounded worked time.
	WorkedRounded int64          `json:"worked_rounded_seconds"`
	Day           attendance.Day `json:"day"`              // the day as it would be if its period were open
	Period        string         `json:"period,omitempty"` // the period of BookedOn; empty if none is declared yet
	Seq           int64          `json:"-"`
	MadeAt        time.Time      `json:"-"`
	// OvertimeRates are the differences by multiplier. Hours can move between multipliers while Totals stay the same.
	OvertimeRates []attendance.OvertimeRate `json:"overtime_rates,omitempty"`
	// Shares are the differences by site, job and rate. They are all that changes when only a job is corrected.
	Shares []attendance.Share `json:"shares,omitempty"`
	// Banked are the differences of the banked overtime.
	Banked []attendance.Banked `json:"banked,omitempty"`
}

// ChangeKind says what a change is about.
type ChangeKind string

// The kinds of changes.
const (
	ChangeDay        ChangeKind = "day"
	ChangeAdjustment ChangeKind = "adjustment"
	ChangeCorrection ChangeKind = "correction"
	ChangeDecision   ChangeKind = "decision"
	ChangePeriod     ChangeKind = "period"
	// ChangePay is a person's list of a run that is being closed. Its date is the run's last.
	ChangePay ChangeKind = "pay"
	// ChangeErasure says that an employee is erased, and ChangeRetention that all changes up to this one are gone.
	ChangeErasure   ChangeKind = "erasure"
	ChangeRetention ChangeKind = "retention"
)

// Change is one entry of the feed. Seq has no gaps within a company. Document is the whole of what changed, as JSON.
type Change struct {
	Seq      int64
	Kind     ChangeKind
	Employee string          // empty for a period
	WorkDate attendance.Date // 0 for a period
	Document string
	MadeAt   time.Time
}

// Due names a day that needs a fold, usually because the passing of time may have changed it.
type Due struct {
	Company string
	DayKey
}

// Pending is work that a change of the roster, a correction or an import has left in the database. The folder removes it
// when its days are written.
type Pending struct {
	Company  string
	Employee string // empty: every employee
	From, To attendance.Date
	Mark     [16]byte // changes whenever work is added, so that a row with new work is not deleted
}
