package attendance

import (
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// Status is the one word that a board shows for an employee and a date.
type Status string

// The statuses, in order of precedence: a day gets the first one that applies.
const (
	OnBreak     Status = "on_break"
	Working     Status = "working"
	MissingOuts Status = "missing_out"
	Late        Status = "late"
	LeftEarly   Status = "left_early"
	Present     Status = "present"
	NotEmployed Status = "not_employed"
	OnHoliday   Status = "holiday"
	OnLeave     Status = "leave"
	Off         Status = "off"
	Expected    Status = "expected" // the shift has not begun, or its grace period is not over
	NotKnownYet Status = "not_known_yet"
	Absent      Status = "absent"
)

// Mark is something about a day that a person should see. A day has any number of marks.
type Mark string

// The marks, in the order in which a day lists them.
const (
	MarkMissingOut      Mark = "missing_out"
	MarkMissingIn       Mark = "missing_in" // an out without an in
	MarkMissingBreakEnd Mark = "missing_break_end"
	MarkMissingBreakIn  Mark = "missing_break_start"
	MarkShortSession    Mark = "short_session" // a session of a minute or less
	MarkLongBreak       Mark = "long_break"    // more break than work
	MarkNeedsReview     Mark = "needs_review"  // a punch of a device with a wrong clock, which does not count
	MarkFuturePunch     Mark = "future_punch"  // a punch that lies ahead of now, which does not count yet
	MarkCorrected       Mark = "corrected"
	MarkLate            Mark = "late"
	MarkLeftEarly       Mark = "left_early"
	MarkMissedShift     Mark = "missed_shift" // sessions, but none in one of the shifts
	MarkRosterConflict  Mark = "roster_conflict"
	MarkUnknownSchedule Mark = "unknown_schedule"
	MarkWorkedOnLeave   Mark = "worked_on_leave"
	MarkWorkedOnHoliday Mark = "worked_on_holiday"
	MarkNotEmployed     Mark = "not_employed"     // punches outside the employment
	MarkUnknownEmployee Mark = "unknown_employee" // the roster does not have the employee, and the punches do not count
	MarkShortRest       Mark = "short_rest"
	MarkLongDay         Mark = "long_day"
	MarkLongWeek        Mark = "long_week"
	MarkMissingBreak    Mark = "missing_break" // less break than the schedule requires, and no deduction
	MarkOverlap         Mark = "overlapping_sessions"
	MarkAbsenceOverlap  Mark = "overlapping_absences" // two kinds claim the same hours, and only one gets them
	MarkSentLate        Mark = "sent_late"            // an employee or a manager sent a punch more than SentLateAfter after its time
	MarkLateOut         Mark = "late_out"             // an out so long after the shift that it was probably forgotten
	MarkOffSite         Mark = "off_site"             // a punch from a person's own device that its site does not accept
	MarkUnknownJob      Mark = "unknown_job"          // a punch names a job that the company does not have
	MarkUnassignedJob   Mark = "unassigned_job"       // a punch names a job that neither the employee nor a shift of the date has
	MarkOtherSiteRules  Mark = "other_site_rules"     // work at a site whose pay rules or holiday the day does not follow
	MarkUnapprovedTime  Mark = "unapproved_time"      // time outside the shifts waits for a manager
	MarkMayEndShift     Mark = "may_end_shift"        // a tap without a key began a session, but may end that of the date before
	MarkRatesByPlan     Mark = "rates_by_plan"        // Settings.RatesByCalendar is off, and would pay the day differently
	MarkShortened       Mark = "shortened"            // a list was cut to MaxListed entries; the totals still count every punch
)

// Marks lists every mark in its order.
var Marks = []Mark{
	MarkMissingOut, MarkMissingIn, MarkMissingBreakEnd, MarkMissingBreakIn, MarkShortSession, MarkLongBreak, MarkNeedsReview,
	MarkFuturePunch, MarkCorrected, MarkLate, MarkLeftEarly, MarkMissedShift, MarkRosterConflict, MarkUnknownSchedule,
	MarkWorkedOnLeave, MarkWorkedOnHoliday, MarkNotEmployed, MarkUnknownEmployee, MarkShortRest, MarkLongDay, MarkLongWeek,
	MarkMissingBreak, MarkOverlap, MarkAbsenceOverlap, MarkSentLate, MarkLateOut, MarkOffSite, MarkUnknownJob,
	MarkUnassignedJob, MarkOtherSiteRules, MarkUnapprovedTime, MarkMayEndShift, MarkRatesByPlan, MarkShortened,
}

// SessionState says how a session ends.
type SessionState string

// The states of sessions.
const (
	SessionClosed     SessionState = "closed"
	SessionOpen       SessionState = "open"        // the employee is in
	SessionMissingOut SessionState = "missing_out" // its end is derived
)

// Day is the result of a fold for one employee and one work date. Durations are whole seconds. Times have the offset
// of the employee's zone.
type Day struct {
	Company  string    `json:"company"`
	Employee string    `json:"employee"`
	Date     Date      `json:"date"`
	Zone     string    `json:"zone"`
	Status   Status    `json:"status"`
	Marks    []Mark    `json:"marks,omitempty"`
	Shifts   []Planned `json:"shifts,omitempty"`
	Holiday  string    `json:"holiday,omitempty"`
	Absences []Absence `json:"absences,omitempty"`
	Sessions []Session `json:"sessions,omitempty"`
	Breaks   []Pause   `json:"breaks,omitempty"`
	Unpaired []Stamp   `json:"unpaired,omitempty"` // punches in no session and no break, which a person should look at
	Totals   Totals    `json:"totals"`
	Premiums []Amount  `json:"premiums,omitempty"`
	Rounding *Rounding `json:"rounding,omitempty"` // applies to the worked time in totals and exports
	Complete Complete  `json:"complete"`
	// Provisional is set if the day can change without another punch, because the date is not over or a session is open.
	Provisional bool `json:"provisional,omitempty"`
	// FoldAgainAt is the next time at which the day must be folded again, because the passing of time or a report from a
	// source may have changed it. It is zero if there is no such time.
	FoldAgainAt time.Time `json:"fold_again_at,omitzero"`
	Inputs      Inputs    `json:"inputs"`
	// AbsenceTotals is the time that each kind of absence covers, ordered by kind. Days of fold version 1 have none.
	AbsenceTotals []AbsenceTotal `json:"absence_totals,omitempty"`
	Omitted       Omitted        `json:"omitted,omitzero"`
	// OvertimeRates breaks the overtime in Totals down by multiplier, in ascending order. It is empty unless the rules
	// have overtime tiers.
	OvertimeRates []OvertimeRate `json:"overtime_rates,omitempty"`
	// Site is the site whose zone and rules apply. Switches are the punches that named a job during a session.
	Site     string  `json:"site,omitempty"`
	Switches []Stamp `json:"switches,omitempty"`
	Shares   []Share `json:"shares,omitempty"`
	// Standby lists the standby shifts, which are not among Shifts because no work is expected in them.
	Standby []Planned `json:"standby,omitempty"`
	// Banked breaks the banked overtime in Totals down.
	Banked []Banked `json:"banked,omitempty"`
	// OvertimeByDay is set only where the rules have an OvertimeBank, or people can request overtime.
	OvertimeByDay OvertimeByDay `json:"overtime_by_day,omitzero"`
	// ApprovedOvertime is in the order of time. Dates before the rules version 6 have none.
	ApprovedOvertime []ApprovedSpan `json:"approved_overtime,omitempty"`
}

// OvertimeRate is the overtime at one multiplier. The seconds are time worked, not yet multiplied.
type OvertimeRate struct {
	Multiplier     float64 `json:"multiplier"`
	Seconds        int64   `json:"seconds"`
	RoundedSeconds int64   `json:"rounded_seconds"` // computed from each day's rounded worked time
}

// AbsenceTotal is the expected work that one kind of absence replaces.
type AbsenceTotal struct {
	Kind    string  `json:"kind"`
	Seconds int64   `json:"seconds"` // taken off the target; where nothing is planned, off the standard day
	Days    float64 `json:"days"`    // whole and half days only, so sums are exact
	// UnpaidSeconds takes the place of Seconds for a kind that TimeOffPay lists as unpaid.
	UnpaidSeconds int64 `json:"unpaid_seconds,omitzero"`
	// WorkedSeconds takes the place of Seconds for a kind that counts as work. Totals.Worked and Totals.Target include it.
	WorkedSeconds int64 `json:"worked_seconds,omitzero"`
}

// Omitted counts the entries that were left out of the lists of a day with the mark "shortened".
type Omitted struct {
	Sessions int `json:"sessions,omitzero"`
	Breaks   int `json:"breaks,omitzero"`
	Unpaired int `json:"unpaired,omitzero"`
	Absences int `json:"absences,omitzero"`
	Switches int `json:"switches,omitzero"`
}

// Planned is the shift that was expected, after leave, holidays and employment.
type Planned struct {
	Schedule     string    `json:"schedule"`
	ScheduleFrom Date      `json:"schedule_from"` // identifies the version of the schedule
	Start        time.Time `json:"start"`
	End          time.Time `json:"end"`
	Site         string    `json:"site,omitempty"`
	Job          string    `json:"job,omitempty"`
	// LatestStart is the end of the shift's start window, if it has one. Start and End then follow the arrival. It is a
	// pointer, because leaving out a zero time costs an allocation for every shift that is encoded.
	LatestStart *time.Time `json:"latest_start,omitzero"`
}

// Session is the time from an in to its out.
type Session struct {
	In    *Stamp       `json:"in,omitempty"`
	Out   *Stamp       `json:"out,omitempty"`
	State SessionState `json:"state"`
	// Start and End bound the time that counts for this date. If the clock-out is missing, End is derived by a rule and
	// matches no punch. While the session is open, End equals Start.
	Start time.Time `json:"start"`
	End   time.Time `json:"end"`
	// Site and Job are those at Start.
	Site string `json:"site,omitempty"`
	Job  string `json:"job,omitempty"`
}

// Pause is a break as pressed. To is absent when the end was not pressed.
type Pause struct {
	From *Stamp `json:"from"`
	To   *Stamp `json:"to,omitempty"`
}

// Stamp is a punch as it counts, after corrections.
type Stamp struct {
	ID     ID         `json:"id"`
	Kind   punch.Kind `json:"kind"`
	At     time.Time  `json:"at"`
	Source string     `json:"source,omitempty"`
	Reason Mark       `json:"reason,omitempty"` // why an unpaired punch does not count
	// Sender is zero for a punch that a correction added, or that was stored without its sender.
	Sender Sender `json:"sender,omitzero"`
	// SentLateAt is when the punch arrived. It is set only on the punches that cause the mark "sent_late".
	SentLateAt time.Time `json:"sent_late_at,omitzero"`
	Job        string    `json:"job,omitempty"`
	// Place is set only at sites that restrict where people may punch. Any verdict but punch.Near causes the mark
	// "off_site".
	Place punch.Place `json:"place,omitzero"`
}

// Sender is the credential that sent a punch. Unlike the source, the caller cannot choose it.
type Sender struct {
	Role    string `json:"role"`
	Subject string `json:"subject"`
	// Teams has the teams, one on each line, of a manager who is limited to them and has sent the punch late.
	Teams string `json:"teams,omitempty"`
}

// Totals are the durations of a day or of many days, in seconds.
type Totals struct {
	Worked         int64 `json:"worked_seconds"` // without breaks
	Break          int64 `json:"break_seconds"`  // as pressed, within sessions
	AutomaticBreak int64 `json:"automatic_break_seconds"`
	Target         int64 `json:"target_seconds"`
	Late           int64 `json:"late_seconds"`
	Early          int64 `json:"early_seconds"`
	OvertimeDaily  int64 `json:"overtime_daily_seconds"`
	OvertimeWeekly int64 `json:"overtime_weekly_seconds"`
	// The rounded overtime is computed from each day's rounded worked time. Without rounding it equals the exact one.
	OvertimeDailyRounded  int64 `json:"overtime_daily_rounded_seconds"`
	OvertimeWeeklyRounded int64 `json:"overtime_weekly_rounded_seconds"`
	// WorkedNotEmployed is the part of Worked that lies before or after the employment.
	WorkedNotEmployed int64 `json:"worked_not_employed_seconds"`
	// Holiday is the schedule's work that a holiday replaces, and HolidayWorked the rounded work of a full holiday.
	Holiday       int64 `json:"holiday_seconds,omitzero"`
	HolidayWorked int64 `json:"holiday_worked_seconds,omitzero"`
	// Unapproved is the time outside the shifts that waits for a manager, and Declined is what a manager has declined.
	// Neither is part of Worked. See OutsideShift.
	Unapproved int64 `json:"unapproved_seconds,omitzero"`
	Declined   int64 `json:"declined_seconds,omitzero"`
	// Standby is the whole length of the standby shifts. The work of a call-out is in Worked too.
	Standby int64 `json:"standby_seconds,omitzero"`
	// Unrequested is the part of Unapproved that no request covers, under OutsideShift.OnlyRequested.
	Unrequested int64 `json:"unrequested_seconds,omitzero"`
	// Banked is the overtime that becomes time off. It is part of Worked, but neither regular time nor paid overtime.
	Banked        int64 `json:"banked_seconds,omitzero"`
	BankedRounded int64 `json:"banked_rounded_seconds,omitzero"`
}

// Amount is the worked time under one premium.
type Amount struct {
	Premium string `json:"premium"`
	Seconds int64  `json:"seconds"`
}

// Complete says up to which time every source of the employee has reported, and which sources are outstanding.
type Complete struct {
	Until time.Time `json:"until,omitzero"` // zero when no source is known
	// Silent lists the sources that have not reported as far as the date needs, with the longest silence first.
	Silent []Source `json:"silent,omitempty"`
}

// Inputs identify what a day was made of. Every punch belongs to the Inputs of exactly one date.
type Inputs struct {
	FoldVersion int    `json:"fold_version"`
	ZoneVersion string `json:"zone_version"` // release of the time zone table
	Punches     int    `json:"punches"`      // the count, including voided and added punches
	Digest      string `json:"digest"`       // digest of the punches after corrections
	Rules       string `json:"rules"`        // digest of settings, schedule, shift, leave, holiday and employment
}
