package attendance

// Pairing says how punches become sessions.
type Pairing string

// The pairing modes.
const (
	AsPressed   Pairing = "as-pressed"  // by the keys that were pressed; the previous punch decides what auto means
	Alternating Pairing = "alternating" // the keys are not trusted: in, out, in, out within each day
	FirstLast   Pairing = "first-last"  // the first punch of a day clocks in, and the last one clocks out
	// FirstInLastOut counts from the first in of a day to its last out, by the keys that were pressed.
	FirstInLastOut Pairing = "first-in-last-out"
)

// WorkDate says to which date a session belongs.
type WorkDate string

// The rules for the work date. A session in a shift follows the date that the rule gives to the shift.
const (
	ByStart      WorkDate = "start"
	ByEnd        WorkDate = "end"
	ByLongerPart WorkDate = "longer-part" // measured at local midnight; equal parts belong to the start
	BySplit      WorkDate = "split"       // cut at local midnight
)

// MissingOut says how much of a session without an out counts.
type MissingOut string

// The rules for a missing out.
const (
	CountNothing  MissingOut = "nothing"
	CountShift    MissingOut = "shift-end" // to the end of the shift, nothing without a shift
	CountLongest  MissingOut = "longest-session"
	minutesPerDay            = 24 * 60
)

// Unknown says how the punches of employees who are not in the roster are treated. An empty value is CountUnknown.
type Unknown string

// The rules for unknown employees. Their punches are stored under each rule.
const (
	CountUnknown  Unknown = "count"
	ReviewUnknown Unknown = "review" // they count once the roster has the employee
)

// Settings are the rules of a company from a date on, until its next Settings. ParseSettings reads them.
type Settings struct {
	EffectiveFrom Date   `json:"effective_from"`
	Zone          string `json:"zone"` // IANA name
	// DayBoundary is the time of day at which a work date begins. Shifts near it move it; see folding.boundary.
	DayBoundary Clock   `json:"day_boundary"`
	Pairing     Pairing `json:"pairing"`
	// DoubleTapSeconds is the gap up to which repeated punches count once; 0 turns the rule off.
	DoubleTapSeconds      int        `json:"double_tap_seconds"`
	WorkDate              WorkDate   `json:"work_date"`
	LongestSessionMinutes int        `json:"longest_session_minutes"`
	MissingOut            MissingOut `json:"missing_out"`
	WeekStart             Weekday    `json:"week_start"`
	Calendar              string     `json:"calendar,omitempty"` // the holiday calendar; a schedule may name another
	// SilentAfterMinutes is how long a source may be silent during a shift before employees without a punch get the
	// status NotKnownYet instead of Absent.
	SilentAfterMinutes int     `json:"silent_after_minutes"`
	Limits             Limits  `json:"limits"`
	UnknownEmployees   Unknown `json:"unknown_employees,omitzero"`
	// SelfApproval lets managers correct their own days and decide their own requests, which a company with a single
	// manager needs. It has no effect on a fold.
	SelfApproval bool `json:"self_approval,omitzero"`
	// WrongKeySeconds is how soon after a wrong key the right one must be pressed at the same source to replace it. 0
	// turns the rule off.
	WrongKeySeconds int `json:"wrong_key_seconds,omitzero"`
	// InEndsBreak reads an in during a pressed break as the end of that break.
	InEndsBreak bool `json:"in_ends_break,omitzero"`
	// Pay applies to employees without a schedule, and wherever a schedule has no rule of its own.
	Pay *PayRules `json:"pay,omitzero"`
	// OpenOnHolidays keeps holidays from cancelling the shifts of schedules. A holiday never cancels a DatedShift.
	OpenOnHolidays bool `json:"open_on_holidays,omitzero"`
	// DeductLunch takes a planned lunch that was not punched off the work. Otherwise the day is only marked.
	DeductLunch bool `json:"deduct_lunch,omitzero"`
	// StandardDayMinutes is what a day of absence pays where nothing is planned; 0 means 8 hours.
	StandardDayMinutes int           `json:"standard_day_minutes,omitzero"`
	Workplace          *Workplace    `json:"workplace,omitzero"`
	TimeOff            *TimeOffPay   `json:"time_off,omitzero"`
	OutsideShift       *OutsideShift `json:"outside_shift,omitzero"`
	// UsualLunch is deducted on a date without a planned shift, unless the employee has taken a pause for it.
	UsualLunch *Lunch `json:"usual_lunch,omitzero"`
	// RatesByCalendar gives each date a kind of its own, which planning work on it does not change, and counts a holiday's
	// hours by the clock. Without it, the days that it would change are marked.
	RatesByCalendar bool `json:"rates_by_calendar,omitzero"`
}

// Limits are the legal limits on working time. A day that violates one is marked. A limit of 0 is not checked.
type Limits struct {
	RestMinutes int `json:"rest_minutes"` // least rest between two days
	DayMinutes  int `json:"day_minutes"`  // most work on a date
	WeekMinutes int `json:"week_minutes"` // most work in a week
}

// DefaultSettings returns the settings of a company that has chosen nothing but its zone. They apply from the start.
func DefaultSettings(zone string) Settings {
	return Settings{
		EffectiveFrom: MinDate,
		Zone:          zone,
		DayBoundary:   4 * 60, // the hour in which the fewest people arrive or leave
		Pairing:       AsPressed,
		// People tap again within seconds when they have not heard the beep.
		DoubleTapSeconds: 60,
		WorkDate:         ByStart,
		// Double shifts have 16 hours. A longer span is a forgotten out.
		LongestSessionMinutes: 16 * 60,
		MissingOut:            CountShift,
		WeekStart:             1,
		// Terminals report every few minutes, so 15 minutes tolerates one missed heartbeat.
		SilentAfterMinutes: 15,
		// Directive 2003/88/EC: 11 hours of rest, 48 hours a week; 10 hours a day is the limit of several member states.
		Limits: Limits{RestMinutes: 11 * 60, DayMinutes: 10 * 60, WeekMinutes: 48 * 60},
	}
}

// Schedule is what is expected of the employees who are assigned to it, from a date on, until its next version.
// ParseSchedule reads it.
type Schedule struct {
	Name          string `json:"schedule"`
	EffectiveFrom Date   `json:"effective_from"`
	// Cycle holds one entry for each day, and begins again after the last. Its first entry belongs to CycleStart. Null
	// is a day off.
	CycleStart Date     `json:"cycle_start"`
	Cycle      []*Shift `json:"cycle"`
	// DayBoundary replaces the boundary of the company.
	DayBoundary *Clock    `json:"day_boundary,omitempty"`
	Calendar    string    `json:"calendar,omitempty"` // replaces the calendar of the company
	Grace       Grace     `json:"grace,omitzero"`
	Breaks      []Break   `json:"breaks,omitempty"` // in the order of their AfterMinutes
	Overtime    Overtime  `json:"overtime,omitzero"`
	Premiums    []Premium `json:"premiums,omitempty"`
	Rounding    *Rounding `json:"rounding,omitempty"`

	BreakRules    *BreakRules    `json:"break_rules,omitzero"`
	OvertimeTiers []OvertimeTier `json:"overtime_tiers,omitempty"`
	PunchRounding *Rounding      `json:"punch_rounding,omitzero"`
	// IgnoreCompanyPay keeps Settings.Pay from filling in the rules that the schedule leaves out.
	IgnoreCompanyPay bool `json:"ignore_company_pay,omitzero"`
	// WeeklyTargetMinutes is the work that is expected in a week, on days of the employee's choice. Each shift of the
	// week carries an equal share, and leave or a holiday on that date removes the share. Under a weekly target nobody is
	// late, early or absent.
	WeeklyTargetMinutes int `json:"weekly_target_minutes,omitzero"`
	// StandardDayMinutes replaces the company's, in a schedule without shifts for people who are planned date by date.
	StandardDayMinutes int `json:"standard_day_minutes,omitzero"`
}

// Shift is the work of one day in local time. An End that is not after Start lies on the next date.
type Shift struct {
	Start Clock `json:"start"`
	End   Clock `json:"end"`
	// Flexible lets the employee work at any time between Start and End, without being late or leaving early.
	Flexible bool `json:"flexible,omitempty"`
	// TargetMinutes is the work that is expected. 0 means the length of the shift less the breaks that it requires.
	TargetMinutes int    `json:"target_minutes,omitempty"`
	Lunch         *Lunch `json:"lunch,omitzero"`
	// Next is a later shift that starts on the same date.
	Next *Shift `json:"next,omitzero"`
	// Site and Job are ids of the Workplace. Without them the employee's Posting applies.
	Site string `json:"site,omitempty"`
	Job  string `json:"job,omitempty"`
	// Standby means that the employee is on call. No work is expected, and the length counts in Totals.Standby.
	Standby bool `json:"standby,omitzero"`
	// StartWindowMinutes is how long after Start the employee may begin. The whole shift then moves by as much.
	StartWindowMinutes int `json:"start_window_minutes,omitzero"`
	// InsteadOf pairs a DatedShift on a rest day with the date that the employee has off in return. Under
	// Settings.RatesByCalendar, the shift's date is then a working day.
	InsteadOf Date `json:"instead_of,omitzero"`
}

// Lunch lies between the two halves of a shift and is no part of its target. See also Settings.DeductLunch.
type Lunch struct {
	Start Clock `json:"start"`
	End   Clock `json:"end"`
}

// Grace is how late an employee may arrive, or how early she may leave, without a mark. An employee without a punch can
// count as absent once LateMinutes have passed.
type Grace struct {
	LateMinutes  int `json:"late_minutes,omitempty"`
	EarlyMinutes int `json:"early_minutes,omitempty"`
}

// Break requires a total of Minutes of break after AfterMinutes of work. If Deduct is set, the missing break time is
// deducted from the worked time. Otherwise the day is marked.
type Break struct {
	AfterMinutes int  `json:"after_minutes"`
	Minutes      int  `json:"minutes"`
	Deduct       bool `json:"deduct,omitempty"`
}

// Overtime holds the daily and weekly thresholds beyond which work is overtime. 0 turns a threshold off. Daily overtime
// does not count towards the weekly threshold.
type Overtime struct {
	DailyAfterMinutes  int `json:"daily_after_minutes,omitempty"`
	WeeklyAfterMinutes int `json:"weekly_after_minutes,omitempty"`
}

// Premium counts work in a window of local time, on some weekdays, or on holidays. A window that does not end after its
// start crosses midnight. Start and End are both set or both absent.
type Premium struct {
	Name     string    `json:"premium"`
	Start    *Clock    `json:"start,omitempty"`
	End      *Clock    `json:"end,omitempty"`
	Weekdays []Weekday `json:"weekdays,omitempty"` // of the window's start; empty means every day
	Holidays bool      `json:"holidays,omitempty"` // only on full holidays of the calendar
}

// RoundingMode is the direction of rounding.
type RoundingMode string

// The modes of rounding. RoundNearest rounds half up.
const (
	RoundNearest RoundingMode = "nearest"
	RoundDown    RoundingMode = "down"
	RoundUp      RoundingMode = "up"
)

// Rounding rounds the worked time of each day in totals and exports. Days keep the exact value.
type Rounding struct {
	Minutes int          `json:"minutes"`
	Mode    RoundingMode `json:"mode"`
}
