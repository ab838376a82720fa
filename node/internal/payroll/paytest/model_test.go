package paytest

import (
	"fmt"
	"time"
)

type (
	date    int // days since 1970
	instant int // minutes since 1970
	clock   int // minutes since midnight; from 24 hours on, of the next date
)

const hour = 60

func dateOf(t time.Time) date {
	return date(time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC).Unix() / 86400)
}

func (d date) time() time.Time              { return time.Unix(int64(d)*86400, 0).UTC() }
func (d date) String() string               { return d.time().Format(time.DateOnly) }
func (d date) MarshalText() ([]byte, error) { return []byte(d.String()), nil }
func (d date) weekend() bool                { return d-d.latest(time.Saturday) < 2 }

func (d date) latest(day time.Weekday) date { return d - date(d.time().Weekday()+7-day)%7 }

func (c clock) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%02d:%02d", c/hour%24, c%hour), nil
}

type span struct{ from, to instant }

func (s span) has(t instant) bool { return s.from <= t && t < s.to }
func (s span) length() float64    { return float64(s.to - s.from) }
func (s span) shared(o span) int  { return int(max(0, min(s.to, o.to)-max(s.from, o.from))) }

type shift struct {
	Start  clock   `json:"start"`
	End    clock   `json:"end"`
	Target float64 `json:"target_minutes,omitzero"`
	Lunch  *shift  `json:"lunch,omitzero"`
	Next   *shift  `json:"next,omitzero"`
	Site   string  `json:"site,omitzero"`
	Job    string  `json:"job,omitzero"`

	Standby bool `json:"standby,omitzero"`
	Window  int  `json:"start_window_minutes,omitzero"`

	InsteadOf date `json:"instead_of,omitzero"`
}

type requiredBreak struct {
	After   float64 `json:"after_minutes"`
	Minutes float64 `json:"minutes"`
	Deduct  bool    `json:"deduct"`
}

type breakRules struct {
	PaidUpTo float64 `json:"paid_up_to_minutes"`
	Minimum  float64 `json:"minimum_minutes"`
}

type tier struct {
	Basis      string  `json:"basis"`
	After      float64 `json:"after_minutes"`
	Multiplier float64 `json:"multiplier"`
	Tolerance  float64 `json:"tolerance_minutes,omitzero"`
}

type rounding struct {
	Minutes float64 `json:"minutes"`
	Mode    string  `json:"mode"`
}

type payRules struct {
	Breaks        []requiredBreak `json:"breaks,omitzero"`
	BreakRules    breakRules      `json:"break_rules,omitzero"`
	Tiers         []tier          `json:"overtime_tiers,omitzero"`
	Rounding      rounding        `json:"rounding,omitzero"`
	PunchRounding rounding        `json:"punch_rounding,omitzero"`
	Premiums      []premium       `json:"premiums,omitzero"`
	Bank          *overtimeBank   `json:"overtime_bank,omitzero"`
}

type pattern struct {
	payRules
	Name         string   `json:"schedule"`
	From         date     `json:"effective_from"`
	CycleStart   date     `json:"cycle_start"`
	Cycle        []*shift `json:"cycle"`
	StandardDay  float64  `json:"standard_day_minutes,omitzero"`
	WeeklyTarget float64  `json:"weekly_target_minutes,omitzero"`
	Exempt       bool     `json:"ignore_company_pay,omitzero"`
}

type settings struct {
	From         date       `json:"effective_from"`
	Zone         string     `json:"zone"`
	Calendar     string     `json:"calendar"`
	WorkDate     string     `json:"work_date"`
	WeekStart    string     `json:"week_start"`
	Open         bool       `json:"open_on_holidays,omitzero"`
	DeductLunch  bool       `json:"deduct_lunch,omitzero"`
	StandardDay  float64    `json:"standard_day_minutes,omitzero"`
	Pay          payRules   `json:"pay,omitzero"`
	Workplace    *workplace `json:"workplace,omitzero"`
	TimeOff      timeOffPay `json:"time_off,omitzero"`
	OutsideShift *approval  `json:"outside_shift,omitzero"`
	UsualLunch   *shift     `json:"usual_lunch,omitzero"`
	ByCalendar   bool       `json:"rates_by_calendar"`
}

type approval struct {
	ShortLunch    bool `json:"short_lunch,omitzero"`
	StandardDay   bool `json:"standard_day,omitzero"`
	Requests      bool `json:"overtime_requests,omitzero"`
	OnlyRequested bool `json:"only_requested,omitzero"`
}

type timeOffPay struct {
	Unpaid          []string `json:"unpaid,omitzero"`
	StandardHoliday bool     `json:"holiday_pays_standard_day,omitzero"`
	Worked          []string `json:"worked,omitzero"`
}

type company struct {
	settings
	oldWeek, newWeek time.Weekday
	newWeekFrom      date
	laterBank        *overtimeBank   // replaces the company's bank from newWeekFrom on
	holidays         map[date]string // the part of the day
}

const (
	full       = "full"
	firstHalf  = "first_half"
	secondHalf = "second_half"
	substitute = "substitute"
	restDay    = "rest_day"
)

type absence struct {
	kind, part string
	minutes    float64
	requested  bool
	free       bool      // as settled when the request was approved, or when the rota changed
	period     dateRange // of the request
}

type punch struct {
	id, kind     string
	at           instant
	job, pressed string // the job after corrections, and before them
	stated       bool   // by a correction
}

// person is all that has been entered about an employee.
type person struct {
	*company
	id           string
	zone         *time.Location
	ownZone      bool
	postings     []posting // in order; nil in a company without sites
	joins, quits date
	pattern      pattern
	rota         map[date]*shift // nil is a day off
	absences     map[date]absence
	punches      []punch    // after corrections
	decisions    []decision // in order
	requests     []request  // in order
	unrounded    bool       // is set while the exact overtime is calculated
	// delays say by how much arrivals have moved the shifts of some dates. They are set only while the pay is calculated.
	delays map[date]delay
}

func (p *person) employed(d date) bool      { return p.joins <= d && d <= p.quits }
func (p *person) local(t instant) time.Time { return time.Unix(int64(t)*60, 0).In(p.zone) }
func (p *person) dateAt(t instant) date     { return date(p.wall(t) / (24 * hour)) }

// wall is what the person's clock shows, in minutes since 1970.
func (p *person) wall(t instant) int { return wallIn(p.zone, t) }

func wallIn(zone *time.Location, t instant) int {
	_, offset := time.Unix(int64(t)*60, 0).In(zone).Zone()
	return int(t) + offset/60
}

// at returns when the clock of a date first shows a time, or would have shown it without a clock change.
func (p *person) at(d date, c clock) instant {
	want, zone := int(d)*24*hour+int(c), p.zoneOn(d)
	withOffsetOf := func(t int) instant { return instant(want + t - wallIn(zone, instant(t))) }
	before, after := withOffsetOf(want-24*hour), withOffsetOf(want+24*hour)
	if wallIn(zone, before) != want && wallIn(zone, after) == want {
		return after
	}
	return before
}
