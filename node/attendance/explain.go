package attendance

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// Rule names a rule in an explanation.
type Rule string

// The rules.
const (
	ruleCompanyPay     Rule = "company_pay"
	ruleSitePay        Rule = "site_pay"
	ruleShift          Rule = "shift"
	ruleLunch          Rule = "lunch"
	ruleStandby        Rule = "standby"
	ruleWeeklyTarget   Rule = "weekly_target"
	ruleWrongKey       Rule = "wrong_key"
	ruleInEndsBreak    Rule = "in_ends_break"
	ruleDoubleTap      Rule = "double_tap"
	rulePressed        Rule = "as_pressed"
	ruleSameInstant    Rule = "same_instant"
	ruleNextIn         Rule = "next_in"
	ruleAlternate      Rule = "alternating"
	ruleFirstLast      Rule = "first_last"
	ruleBetween        Rule = "between_first_and_last"
	ruleFirstInLastOut Rule = "first_in_last_out"
	ruleLongest        Rule = "longest_session"
	ruleMissingOut     Rule = "missing_out"
	rulePunchRounding  Rule = "punch_rounding"
	ruleEarlyStart     Rule = "early_start"
	ruleWorkDate       Rule = "work_date"
	ruleUnpaired       Rule = "unpaired"
	ruleUnion          Rule = "union"
	rulePressedBreak   Rule = "pressed_break"
	ruleUnapprovedTime Rule = "unapproved_time"
	ruleApprovedTime   Rule = "approved_time"
	ruleDeclinedTime   Rule = "declined_time"
	rulePaidBreak      Rule = "paid_break"
	ruleShortBreak     Rule = "short_break"
	ruleAutomaticBreak Rule = "automatic_break"
	ruleMissingBreak   Rule = "missing_break"
	ruleLongStretch    Rule = "long_stretch"
	ruleWorked         Rule = "worked"
	ruleNotEmployed    Rule = "not_employed"
	ruleAbsence        Rule = "absence"
	rulePartialAbsence Rule = "partial_absence"
	ruleExcused        Rule = "excused"
	ruleLate           Rule = "late"
	ruleEarly          Rule = "left_early"
	ruleTolerance      Rule = "overtime_tolerance"
	ruleOvertimeTier   Rule = "overtime_tier"
	ruleOvertimeDaily  Rule = "overtime_daily"
	ruleOvertimeWeekly Rule = "overtime_weekly"
	ruleRounded        Rule = "overtime_rounded"
	ruleBanked         Rule = "overtime_banked"
	rulePremium        Rule = "premium"
	ruleLongDay        Rule = "long_day"
	ruleLongWeek       Rule = "long_week"
	ruleShortRest      Rule = "short_rest"
	ruleUnpaidAbsence  Rule = "unpaid_absence"
	ruleHoliday        Rule = "holiday"
	ruleHolidayWorked  Rule = "holiday_worked"
	ruleStandardDay    Rule = "standard_day"
	ruleMissingLunch   Rule = "missing_lunch"
	ruleLunchDeducted  Rule = "lunch_deducted"
	ruleLateOut        Rule = "late_out"
	ruleWeekChange     Rule = "week_change"
	ruleStartWindow    Rule = "start_window"
	ruleCallOut        Rule = "call_out"
	ruleMayEndShift    Rule = "may_end_shift"
	ruleShortLunch     Rule = "short_lunch"
	ruleTimeAway       Rule = "time_away"
	ruleDayOff         Rule = "day_off"
	ruleRatesByPlan    Rule = "rates_by_plan"
	ruleStatus         Rule = "status"

	rulePlannedOvertime Rule = "planned_overtime"
	ruleChosenForWeek   Rule = "chosen_for_week"
	ruleChosenEarlier   Rule = "chosen_earlier"
	ruleHoursOffWorked  Rule = "hours_off_worked"
)

// meaning says what each rule has done.
var meaning = map[Rule]string{
	ruleCompanyPay:     "the company's pay rules apply wherever no schedule sets its own",
	ruleSitePay:        "this site's pay rules apply wherever no schedule sets its own",
	ruleShift:          "the shift that is expected, after leave, holidays and employment",
	ruleLunch:          "lies between the halves of the shift and is no part of the target",
	ruleStandby:        "on standby: no work is expected, and only a call-out counts as worked time",
	ruleWeeklyTarget:   "this date's share of the weekly target, which may be worked on any day",
	ruleWrongKey:       "does not count, because another key corrected it moments later",
	ruleInEndsBreak:    "an in during a break ends that break",
	ruleDoubleTap:      "repeats the punch before it within the gap for double taps",
	rulePressed:        "counts as pressed",
	ruleSameInstant:    "in and out at one instant make a session without length",
	ruleNextIn:         "another in came before an out, so the out is missing",
	ruleAlternate:      "keys are not trusted: punches of a day come and go in turn",
	ruleFirstLast:      "the first punch of a day comes, the last one goes",
	ruleBetween:        "lies between the first and the last punch",
	ruleFirstInLastOut: "ignored, because only the first in and the last out of a day count",
	ruleLongest:        "no out came before the longest session ended",
	ruleMissingOut:     "the session without an out counts by this rule",
	rulePunchRounding:  "the punch counts at the rounded time",
	ruleEarlyStart:     "began before the day boundary, but leads up to the shift after it",
	ruleWorkDate:       "the session belongs to this date by this rule",
	ruleUnpaired:       "does not count",
	ruleUnion:          "time that another session covers counts once",
	rulePressedBreak:   "break as pressed",
	ruleUnapprovedTime: "lies outside the shift, and counts only once a manager approves it",
	ruleApprovedTime:   "lies outside the shift, and counts because a manager has approved it",
	ruleDeclinedTime:   "lies outside the shift, and does not count because a manager has declined it",
	rulePaidBreak:      "short enough to count as worked time",
	ruleShortBreak:     "too short to count towards a required break",
	ruleAutomaticBreak: "deducted, because the required break was not taken in full",
	ruleMissingBreak:   "missing of the required break",
	ruleLongStretch:    "more work without a break than the limit",
	ruleWorked:         "worked, without breaks",
	ruleNotEmployed:    "worked before or after the employment",
	ruleAbsence:        "expected work that this absence replaces",
	rulePartialAbsence: "absent for some minutes or for the rest of the day",
	ruleExcused:        "neither late nor early, because an absence covers it",
	ruleLate:           "late by more than the grace",
	ruleEarly:          "left early by more than the grace",
	ruleTolerance:      "not overtime, because it is within the tolerance of this tier",
	ruleOvertimeTier:   "overtime at the highest multiplier that applies to it",
	ruleOvertimeDaily:  "above the daily limit",
	ruleOvertimeWeekly: "above the weekly limit",
	ruleRounded:        "the same overtime, computed from rounded days",
	ruleBanked:         "of the overtime, this becomes time off instead of pay, at this ratio",
	rulePremium:        "work under this premium",
	ruleLongDay:        "more work on a date than the limit",
	ruleLongWeek:       "more work in the week than the limit",
	ruleShortRest:      "less rest since the last session than the limit",
	ruleUnpaidAbsence:  "this absence is unpaid, and so is a holiday during it",
	ruleHoliday:        "the usual work that the holiday replaces",
	ruleHolidayWorked:  "worked on a holiday",
	ruleStandardDay:    "what a day of absence pays where nothing is planned",
	ruleMissingLunch:   "a planned pause that was not punched counts as work",
	ruleLunchDeducted:  "deducted, because the lunch was not punched",
	ruleLateOut:        "the out came so late that it may have been forgotten",
	ruleWeekChange:     "counts in two weeks, because their first day has changed",
	ruleStartWindow:    "the shift moves with an arrival in this window, and lateness counts from its end",
	ruleCallOut:        "a call-out during standby, which is no part of any shift",
	ruleMayEndShift:    "this tap began a session, but may be the missing out of the date before",
	ruleShortLunch:     "the lunch was shorter than planned by this time",
	ruleTimeAway:       "time away that counts as work, besides what the clock has counted",
	ruleDayOff:         "a day off that is not a holiday itself",
	ruleRatesByPlan:    "the day would be paid differently if rest days and holidays followed the calendar",
	ruleStatus:         "the status of the day",

	rulePlannedOvertime: "approved overtime, during which punches are expected as in a shift",
	ruleChosenForWeek:   "time off was chosen for this regular work, so as much of the week's later overtime can be banked",
	ruleChosenEarlier:   "weekly overtime for which an earlier date's request has chosen time off",
	ruleHoursOffWorked:  "booked as time off but worked, so it stays in the bank",
}

// Applied is one application of a rule that shaped a day.
type Applied struct {
	Rule    Rule      `json:"rule"`
	Meaning string    `json:"meaning"`
	Punch   ID        `json:"punch,omitzero"`
	From    time.Time `json:"from,omitzero"`
	Until   time.Time `json:"until,omitzero"`
	Seconds int64     `json:"seconds,omitempty"`
	Detail  string    `json:"detail,omitempty"`
	// LimitSeconds is the grace, limit or overtime threshold that the rule compared with.
	LimitSeconds int64 `json:"limit_seconds,omitzero"`
	// Multiplier and Basis are those of an overtime tier.
	Multiplier float64       `json:"multiplier,omitzero"`
	Basis      OvertimeBasis `json:"basis,omitzero"`
}

// Evidence is a punch as it was recorded and as it counts.
type Evidence struct {
	Stamp
	RecordedKind punch.Kind `json:"recorded_kind"`
	RecordedAt   time.Time  `json:"recorded_at"`
	Void         bool       `json:"void,omitempty"`
	Added        bool       `json:"added,omitempty"` // by a correction
}

// Explanation says how a day came about.
type Explanation struct {
	Day         Day          `json:"day"`
	Punches     []Evidence   `json:"punches"`
	Corrections []Correction `json:"corrections"` // of the date or of its punches, including refused ones
	Applied     []Applied    `json:"applied"`
	// A list with more than MaxExplained entries loses its middle. These count the entries left out.
	OmittedPunches     int `json:"omitted_punches,omitzero"`
	OmittedCorrections int `json:"omitted_corrections,omitzero"`
	OmittedApplied     int `json:"omitted_applied,omitzero"`
	// Undone lists the accepted corrections that a later one has cancelled.
	Undone []ID `json:"undone,omitempty"`
}

// Explain folds one date and returns the day with every rule that made it.
func Explain(t Timeline, r *Rules, now time.Time, date Date) Explanation {
	t.From = date
	t.To = date
	f := newFolding(t, r, now)
	f.trace = &trace{f: f}
	e := Explanation{Day: f.run()[0]}
	known := e.Day.punches()
	loc := f.plans[f.index(date)].loc
	for i := range f.events {
		at := &f.events[i]
		if at.plan != f.index(date) && !known[at.id] {
			continue
		}
		known[at.id] = true
		e.Punches = append(e.Punches, Evidence{
			Stamp:        at.stamp(loc),
			RecordedKind: at.pressed, RecordedAt: time.UnixMicro(at.recorded).In(loc), Void: at.skip == skipVoid, Added: at.added,
		})
	}
	e.addCorrections(t.Corrections, known, date)
	for i := range f.trace.list {
		if a := &f.trace.list[i]; a.date == date || (known[a.punch] && !a.onlyThere) {
			e.Applied = append(e.Applied, a.applied(loc))
		}
	}
	e.Punches, e.OmittedPunches = keepEnds(e.Punches, MaxExplained)
	e.Corrections, e.OmittedCorrections = keepEnds(e.Corrections, MaxExplained)
	e.Applied, e.OmittedApplied = keepEnds(e.Applied, MaxExplained)
	e.findUndone(t.Corrections)
	return e
}

func (e *Explanation) findUndone(all []Correction) {
	active := make(map[ID]bool)
	for _, c := range activeCorrections(all) {
		active[c.ID] = true
	}
	for i := range e.Corrections {
		if c := &e.Corrections[i]; c.Decision == Accepted && !active[c.ID] {
			e.Undone = append(e.Undone, c.ID)
		}
	}
}

// addCorrections adds the corrections of the date and of its punches, in their order.
func (e *Explanation) addCorrections(all []Correction, known map[ID]bool, date Date) {
	for _, c := range all {
		shifts := c.Op == OpShift && slices.ContainsFunc(e.Punches, func(p Evidence) bool {
			return sitesource.From(p.Source, c.Source) && !p.RecordedAt.Before(c.From) && p.RecordedAt.Before(c.Until)
		})
		reaches := func(s Session) bool { return s.Start.Before(c.Until) && c.From.Before(s.End) }
		requests := c.isRequest() && slices.ContainsFunc(e.Day.Sessions, reaches)
		if c.WorkDate == date || shifts || requests || known[c.Target] || known[c.ID] {
			e.Corrections = append(e.Corrections, c)
		}
	}
	slices.SortFunc(e.Corrections, func(a, b Correction) int { return a.MadeAt.Compare(b.MadeAt) })
}

// punches returns the ids of the punches in the sessions and breaks of the day.
func (d *Day) punches() map[ID]bool {
	ids := make(map[ID]bool)
	add := func(s *Stamp) {
		if s != nil {
			ids[s.ID] = true
		}
	}
	for _, s := range d.Sessions {
		add(s.In)
		add(s.Out)
	}
	for _, b := range d.Breaks {
		add(b.From)
		add(b.To)
	}
	return ids
}

// trace records which rules a fold has applied, for Explain. Fold leaves it nil, and a nil trace records nothing and
// costs nothing.
type trace struct {
	f    *folding
	list []traced
}

type entry struct {
	punch       ID
	from, until int64 // Unix microseconds
	seconds     int64
	detail      string
	limit       int64
	tier        *OvertimeTier
}

type traced struct {
	entry
	rule Rule
	date Date
	// onlyThere keeps the entry out of the explanations of other dates that list its punch.
	onlyThere bool
}

func (t *trace) add(rule Rule, plan int, e entry) {
	if t != nil {
		t.addOn(rule, t.f.plans[plan].date, e)
	}
}

func (t *trace) addOn(rule Rule, date Date, e entry) {
	if t != nil {
		t.list = append(t.list, traced{entry: e, rule: rule, date: date})
	}
}

func (t *trace) addOnly(rule Rule, date Date, e entry) {
	if t != nil {
		t.list = append(t.list, traced{entry: e, rule: rule, date: date, onlyThere: true})
	}
}

// between returns a trace entry for a span that is given in Unix seconds.
func between(from, until int64) entry {
	return entry{from: from * 1e6, until: until * 1e6, seconds: until - from}
}

func (t *traced) applied(loc *time.Location) Applied {
	a := Applied{Rule: t.rule, Meaning: meaning[t.rule], Punch: t.punch, Seconds: t.seconds, Detail: t.detail, LimitSeconds: t.limit}
	if t.tier != nil {
		a.Multiplier = t.tier.Multiplier
		a.Basis = t.tier.Basis
		a.LimitSeconds = int64(t.tier.AfterMinutes) * 60
	}
	if t.from != 0 {
		a.From = time.UnixMicro(t.from).In(loc)
	}
	if t.until != 0 {
		a.Until = time.UnixMicro(t.until).In(loc)
	}
	return a
}

// String returns the explanation as lines of text for a terminal.
func (e *Explanation) String() string {
	var b strings.Builder
	d := &e.Day
	fmt.Fprintf(&b, "%s %s %s (%s): %s", d.Company, names.Printable(d.Employee), d.Date, d.Zone, d.Status)
	for _, m := range d.Marks {
		fmt.Fprintf(&b, ", %s", m)
	}
	b.WriteString("\n")
	writeSection(&b, "punches", e.Punches, e.OmittedPunches, (*Evidence).text)
	writeSection(&b, "corrections", e.Corrections, e.OmittedCorrections, (*Correction).text)
	writeSection(&b, "rules", e.Applied, e.OmittedApplied, (*Applied).text)
	return b.String()
}

// writeSection writes one line for each entry. It escapes whole lines, because users choose reasons and names.
func writeSection[E any](b *strings.Builder, title string, list []E, omitted int, text func(*E) string) {
	fmt.Fprintf(b, "\n%s\n", title)
	for i := range list {
		if omitted > 0 && i == len(list)/2 {
			fmt.Fprintf(b, "  ... %d left out ...\n", omitted)
		}
		fmt.Fprintf(b, "  %s\n", names.Printable(text(&list[i])))
	}
}

func (p *Evidence) text() string {
	s := fmt.Sprintf("%s  %-11s %s  %s", p.At.Format(timeLayout), p.Kind, p.ID, p.Source)
	switch {
	case p.Void:
		s += "  removed by a correction"
	case p.Added:
		s += "  added by a correction"
	case p.Kind != p.RecordedKind || !p.At.Equal(p.RecordedAt):
		s += fmt.Sprintf("  recorded as %s at %s", p.RecordedKind, p.RecordedAt.Format(timeLayout))
	}
	if p.Sender.Role != "" {
		s += fmt.Sprintf("  sent by %s %s", p.Sender.Role, p.Sender.Subject)
	}
	if !p.SentLateAt.IsZero() {
		s += ", late: received " + p.SentLateAt.Format(timeLayout)
	}
	return s
}

// text formats the correction as one line. It quotes the reason, because a reason that is padded with spaces could
// otherwise pose as a separate line where the terminal wraps.
func (c *Correction) text() string {
	return fmt.Sprintf("%s  %-7s %s by %s: %q", c.MadeAt.UTC().Format(time.RFC3339), c.Op, c.Decision, c.Author, c.Reason)
}

const timeLayout = "2006-01-02 15:04:05.000 -07:00"

func (a *Applied) text() string {
	s := fmt.Sprintf("%-22s", a.Rule)
	if !a.From.IsZero() {
		s += " " + a.From.Format(timeLayout)
	}
	if !a.Until.IsZero() {
		s += " to " + a.Until.Format(timeLayout)
	}
	if a.Seconds != 0 || a.Rule == ruleWorked || a.Rule == ruleRounded {
		s += " " + (time.Duration(a.Seconds) * time.Second).String()
	}
	if a.Detail != "" {
		s += " " + a.Detail
	}
	return s + ": " + a.Meaning
}
