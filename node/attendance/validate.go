package attendance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// The bounds of lists and names. They keep the text of a schedule below 64 KiB and the time of a fold short.
const (
	unitClock  = "minutes after midnight"
	lastMinute = minutesPerDay - 1
	// latestBoundary is noon. A work date that began later would lie mostly on the next date.
	latestBoundary = minutesPerDay / 2

	MaxCycle    = 366 // enough to list every day of a year
	MaxBreaks   = 8
	MaxPremiums = 16
	MaxLabel    = 64 // characters in the name of a schedule, a calendar, a premium, a holiday or a kind of absence
)

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (s *Settings) Validate() error {
	if _, err := zone.Load(s.Zone); err != nil {
		return punch.InvalidField("zone", "%s", err)
	}
	if s.Calendar != "" && !ValidName(s.Calendar) {
		return punch.InvalidField("calendar", NameRule)
	}
	if err := s.Pay.validate("pay."); err != nil {
		return err
	}
	if err := s.Limits.validate("limits."); err != nil {
		return err
	}
	if err := s.TimeOff.validate(); err != nil {
		return err
	}
	if err := s.Workplace.validate(); err != nil {
		return err
	}
	if err := s.validateBanks(); err != nil {
		return err
	}
	return firstError(
		validDate("effective_from", s.EffectiveFrom),
		s.OutsideShift.validate(),
		s.UsualLunch.validUsual(""),
		within("day_boundary", int(s.DayBoundary), 0, latestBoundary, unitClock),
		oneOf("pairing", s.Pairing, AsPressed, Alternating, FirstLast, FirstInLastOut),
		within("wrong_key_seconds", s.WrongKeySeconds, 0, 5*60, "seconds"),
		// 15 minutes is the longest double-tap gap that terminals offer.
		within("double_tap_seconds", s.DoubleTapSeconds, 0, 15*60, "seconds"),
		oneOf("work_date", s.WorkDate, ByStart, ByEnd, ByLongerPart, BySplit),
		// Rules.Window relies on this upper bound, because a fold must look back as far as the longest possible session.
		within("longest_session_minutes", s.LongestSessionMinutes, 60, minutesPerDay, "minutes"),
		oneOf("missing_out", s.MissingOut, CountNothing, CountShift, CountLongest),
		within("week_start", int(s.WeekStart), 0, 6, "days after Sunday"),
		within("silent_after_minutes", s.SilentAfterMinutes, 1, minutesPerDay, "minutes"),
		oneOf("unknown_employees", cmp.Or(s.UnknownEmployees, CountUnknown), CountUnknown, ReviewUnknown),
		within("standard_day_minutes", s.StandardDayMinutes, 0, minutesPerDay, "minutes"),
	)
}

func (l *Limits) validate(prefix string) error {
	return firstError(
		within(prefix+"rest_minutes", l.RestMinutes, 0, minutesPerDay, "minutes"),
		within(prefix+"day_minutes", l.DayMinutes, 0, minutesPerDay, "minutes"),
		within(prefix+"week_minutes", l.WeekMinutes, 0, 7*minutesPerDay, "minutes"),
	)
}

// Validate returns an Invalid *punch.Error that names the first wrong field, such as cycle[2].start.
func (s *Schedule) Validate() error {
	if !ValidName(s.Name) {
		return punch.InvalidField("schedule", NameRule)
	}
	if s.Calendar != "" && !ValidName(s.Calendar) {
		return punch.InvalidField("calendar", NameRule)
	}
	if s.DayBoundary != nil {
		if err := within("day_boundary", int(*s.DayBoundary), 0, latestBoundary, unitClock); err != nil {
			return err
		}
	}
	if err := firstError(
		validDate("effective_from", s.EffectiveFrom),
		validDate("cycle_start", s.CycleStart),
		within("cycle", len(s.Cycle), 1, MaxCycle, "days"),
	); err != nil {
		return err
	}
	for i, shift := range s.Cycle {
		if shift.dayOffInReturn() != 0 {
			return punch.InvalidField(fmt.Sprintf("cycle[%d].instead_of", i), "is only for a shift in the rota")
		}
		if shift != nil && s.StandardDayMinutes > 0 {
			return punch.InvalidField("standard_day_minutes", "needs a cycle without shifts, because time off pays the shift that it replaces")
		}
		if err := shift.validate(fmt.Sprintf("cycle[%d]", i)); err != nil {
			return err
		}
	}
	pay := s.payRules(nil)
	if err := pay.validate(""); err != nil {
		return err
	}
	if err := s.validateWeeklyTarget(); err != nil {
		return err
	}
	return firstError(
		within("standard_day_minutes", s.StandardDayMinutes, 0, minutesPerDay, "minutes"),
		within("grace.late_minutes", s.Grace.LateMinutes, 0, minutesPerDay, "minutes"),
		within("grace.early_minutes", s.Grace.EarlyMinutes, 0, minutesPerDay, "minutes"),
	)
}

// maxShifts bounds the shifts that start on one date.
const maxShifts = 4

func (s *Shift) validate(field string) error {
	var end Clock // the end of the previous shift, which may lie after midnight
	for n, each := 1, s; each != nil; n, each, field = n+1, each.Next, field+".next" {
		switch err := firstError(
			within(field+".start", int(each.Start), 0, lastMinute, unitClock),
			within(field+".end", int(each.End), 0, int(endOfDay), unitClock),
			within(field+".target_minutes", each.TargetMinutes, 0, minutesPerDay, "minutes"),
			within(field+".start_window_minutes", each.StartWindowMinutes, 0, maxStartWindow, "minutes"),
			each.validLunch(field+".lunch"),
			validReference(field+".site", each.Site),
			validReference(field+".job", each.Job),
		); {
		case err != nil:
			return err
		case n > maxShifts:
			return punch.InvalidField(field, "a date has at most %d shifts", maxShifts)
		case each.Standby && (each.Flexible || each.TargetMinutes > 0 || each.Lunch != nil):
			return punch.InvalidField(field+".standby", "cannot be flexible or have target_minutes or a lunch, because no work is expected")
		case each.InsteadOf != 0 && (each.Standby || each.InsteadOf != s.dayOffInReturn()):
			return punch.InvalidField(field+".instead_of", "needs a shift that is not standby, and one date can replace only one other")
		case s.worksTwice() && (each.Flexible || each.TargetMinutes > 0):
			return punch.InvalidField(field, "cannot be flexible or have target_minutes on a date with several shifts")
		case each.StartWindowMinutes > 0 && (each.Standby || each.Flexible || s.worksTwice()):
			return punch.InvalidField(field+".start_window_minutes", "needs a shift that is neither flexible nor standby, and is the only one of its date")
		case each.Start < end:
			return punch.InvalidField(field+".start", "must follow the end of the previous shift on the same date, is %s", each.Start)
		}
		if end = each.Start + each.until(each.End); end > s.Start+minutesPerDay {
			return punch.InvalidField(field+".end", "must be within 24 hours of the first start at %s, is %s", s.Start, each.End)
		}
	}
	return nil
}

// worksTwice reports whether a date has several shifts besides standby. It stops at maxShifts, because the chain has not been
// validated yet.
func (s *Shift) worksTwice() bool {
	count := 0
	for n := 0; s != nil && n < maxShifts; n++ {
		if !s.Standby {
			count++
		}
		s = s.Next
	}
	return count > 1
}

func (s *Shift) validLunch(field string) *punch.Error {
	l := s.Lunch
	if l == nil {
		return nil
	}
	if min(l.Start, l.End) < 0 || max(l.Start, l.End) > endOfDay || s.until(l.Start) > s.until(l.End) || s.until(l.End) >= s.until(s.End) {
		return punch.InvalidField(field, "must lie inside the shift from %s to %s, is %s to %s", s.Start, s.End, l.Start, l.End)
	}
	return nil
}

func (l *Lunch) validUsual(prefix string) *punch.Error {
	if l != nil && (l.Start < 0 || l.End <= l.Start || l.End > endOfDay) {
		return punch.InvalidField(prefix+"usual_lunch", "must end after its start on the same date, is %s to %s", l.Start, l.End)
	}
	return nil
}

// until returns the minutes from the start of the shift until clocks next show c, from 1 to a whole day.
func (s *Shift) until(c Clock) Clock { return Clock(floorMod(int64(c-s.Start)-1, minutesPerDay) + 1) }

func (s *Schedule) validateWeeklyTarget() error {
	const field = "weekly_target_minutes"
	switch {
	case s.WeeklyTargetMinutes == 0:
		return nil
	case !slices.ContainsFunc(s.Cycle, func(day *Shift) bool { return day.working() != nil }):
		return punch.InvalidField(field, "needs a shift in the cycle for each day on which work is usual")
	case slices.ContainsFunc(s.Cycle, func(day *Shift) bool { return day.working() != nil && day.working().TargetMinutes > 0 }):
		return punch.InvalidField(field, "cannot be combined with target_minutes of a shift; remove one of them")
	}
	return firstError(within(field, s.WeeklyTargetMinutes, 0, 7*minutesPerDay, "minutes"))
}

func validateBreaks(list string, breaks []Break) error {
	if len(breaks) > MaxBreaks {
		return punch.InvalidField(list, "must have at most %d entries, has %d", MaxBreaks, len(breaks))
	}
	after := -1
	for i, b := range breaks {
		field := fmt.Sprintf("%s[%d]", list, i)
		if err := firstError(
			within(field+".after_minutes", b.AfterMinutes, 0, minutesPerDay, "minutes"),
			within(field+".minutes", b.Minutes, 1, 8*60, "minutes"), // at most the length of a shift
		); err != nil {
			return err
		}
		if b.AfterMinutes <= after {
			return punch.InvalidField(field+".after_minutes", "must be more than the %d minutes of the entry before", after)
		}
		after = b.AfterMinutes
	}
	return nil
}

func validatePremiums(list string, premiums []Premium) error {
	if len(premiums) > MaxPremiums {
		return punch.InvalidField(list, "must have at most %d entries, has %d", MaxPremiums, len(premiums))
	}
	for i, p := range premiums {
		field := fmt.Sprintf("%s[%d]", list, i)
		if err := validLabel(field+".premium", p.Name); err != nil {
			return err
		}
		if slices.ContainsFunc(premiums[:i], func(other Premium) bool { return other.Name == p.Name }) {
			return punch.InvalidField(field+".premium", "must appear only once; %q appears twice", p.Name)
		}
		if (p.Start == nil) != (p.End == nil) {
			return punch.InvalidField(field, "must have both start and end, or neither")
		}
		if p.Start == nil && len(p.Weekdays) == 0 && !p.Holidays {
			return punch.InvalidField(field, "must have start and end, weekdays, or holidays")
		}
		if p.Start != nil {
			if err := within(field+".start", int(*p.Start), 0, lastMinute, unitClock); err != nil {
				return err
			}
			if err := within(field+".end", int(*p.End), 0, int(endOfDay), unitClock); err != nil {
				return err
			}
		}
		for j, day := range p.Weekdays {
			if day < 0 || day > 6 || slices.Contains(p.Weekdays[:j], day) {
				return punch.InvalidField(field+".weekdays", "must name each day at most once")
			}
		}
	}
	return nil
}

func (r *Rounding) validate(field string) error {
	if r == nil {
		return nil
	}
	return firstError(
		within(field+".minutes", r.Minutes, 1, 60, "minutes"),
		oneOf(field+".mode", r.Mode, RoundNearest, RoundDown, RoundUp),
	)
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (h *Holiday) Validate() error {
	if !ValidName(h.Calendar) {
		return punch.InvalidField("calendar", NameRule)
	}
	if h.Part.IsMakeUp() && !isWeekend(h.Date) {
		return punch.InvalidField("date", "must be a Saturday or Sunday for a make-up working day; %s is a %s", h.Date, h.Date.Weekday())
	}
	parts := append([]Part{Full, FirstHalf, SecondHalf, SubstituteDay, SwappedRestDay}, makeUpParts...)
	return firstError(validDate("date", h.Date), validLabel("name", h.Name), oneOf("part", h.Part, parts...))
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (a *Absence) Validate() error {
	var minutes *punch.Error
	if a.Part == SomeMinutes {
		minutes = within("minutes", a.Minutes, 1, minutesPerDay, "minutes")
	} else if a.Minutes != 0 {
		minutes = punch.InvalidField("minutes", "must be left out unless part is %q", SomeMinutes)
	}
	return firstError(validDate("date", a.Date), validLabel("kind", a.Kind),
		oneOf("part", a.Part, Full, FirstHalf, SecondHalf, SomeMinutes, RestOfDay), minutes)
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (a *Assignment) Validate() error {
	if a.Schedule != "" && !ValidName(a.Schedule) {
		return punch.InvalidField("schedule", NameRule)
	}
	return firstError(validDate("from", a.From))
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (c *Correction) Validate() error {
	var zero ID
	needsTarget := c.Op == OpVoid || c.Op == OpRetime || c.Op == OpRekind
	switch {
	case c.ID == zero:
		return punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	case needsTarget && (c.Target == zero || c.Target == c.ID):
		return punch.InvalidField("target", "must be the id of a punch or of another correction")
	case (c.Op == OpAdd || c.Op == OpRekind) && !slices.Contains(punch.Kinds, c.Kind):
		return punch.InvalidField("kind", "must be one of in, out, break_start, break_end, auto")
	case (c.Op == OpAdd || c.Op == OpRetime) && c.At.IsZero():
		return punch.InvalidField("at", "must be the time of the punch")
	case c.Op == OpShift && !punch.ValidSource(c.Source), c.Source != "" && !punch.ValidSource(c.Source):
		return punch.InvalidField("source", punch.NameRule)
	case c.Op == OpShift && !c.Until.After(c.From):
		return punch.InvalidField("until", "must be after from")
	case c.Op == OpShift && (c.BySeconds == 0 || c.BySeconds > maxShift || c.BySeconds < -maxShift):
		return punch.InvalidField("by_seconds", "must be from -%d to %d and not 0", maxShift, maxShift)
	case c.Job != "" && ((c.Op != OpAdd && c.Op != OpRekind) || c.Kind == punch.Out):
		return punch.InvalidField("job", "is only for the ops add and rekind, and not for an out")
	case c.MadeAt.IsZero():
		return punch.InvalidField("made_at", "must be the time of the correction")
	}
	return firstError(
		oneOf("op", c.Op, OpAdd, OpVoid, OpRetime, OpRekind, OpShift, OpNote),
		validReference("job", c.Job),
		oneOf("decision", c.Decision, Accepted, Requested, Refused),
		validDate("work_date", c.WorkDate),
	)
}

// maxShift bounds an OpShift correction to a century in seconds, because a terminal that has lost its clock shows 1970 or
// 2000.
const maxShift = 100 * 366 * secondsPerDay

func firstError(errs ...*punch.Error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// within and the checks below return a *punch.Error, so that firstError can take all of them.
func within(field string, value, least, most int, unit string) *punch.Error {
	if value < least || value > most {
		return punch.InvalidField(field, "must be from %d to %d %s, is %d", least, most, unit, value)
	}
	return nil
}

func validDate(field string, d Date) *punch.Error {
	if d < MinDate || d > MaxDate {
		return punch.InvalidField(field, "%s", errDate)
	}
	return nil
}

func oneOf[T ~string](field string, value T, allowed ...T) *punch.Error {
	if !slices.Contains(allowed, value) {
		return punch.InvalidField(field, "must be one of %v, is %.64q", allowed, string(value))
	}
	return nil
}

// NameRule is the message for a name that ValidName refuses.
const NameRule = "must be 1 to 64 characters: letters of any script, digits, '.', '_', '-', and single spaces between words"

// ValidName reports whether s can name a schedule or a calendar.
func ValidName(s string) bool {
	if utf8.RuneCountInString(s) > MaxLabel {
		return false
	}
	for word := range strings.SplitSeq(s, " ") {
		if word == "" {
			return false
		}
		for i, r := range word {
			// Indic scripts and Persian need combining marks and zero-width joiners, Catalan and Japanese a middle dot.
			joins := i > 0 && (unicode.In(r, unicode.Mark, unicode.Join_Control) || r == '·' || r == '・')
			if !joins && !unicode.In(r, unicode.Letter, unicode.Number) && !strings.ContainsRune("._-", r) {
				return false
			}
		}
	}
	return true
}

// validLabel also runs when stored rules and sealed statements are read, so it must keep accepting U+0080 to U+009F, which
// release 0.4 stored. Package change refuses those in new labels.
func validLabel(field, s string) *punch.Error {
	if s == "" || utf8.RuneCountInString(s) > MaxLabel || !utf8.ValidString(s) || hasControl(s) {
		return punch.InvalidField(field, "must be 1 to %d characters of text without control characters", MaxLabel)
	}
	return nil
}

func hasControl(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] == 0x7f {
			return true
		}
	}
	return false
}
