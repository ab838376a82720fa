package fold

import (
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// adjust records an adjustment if a day of a closed period has changed. It compares the newly folded day with what
// payroll has been told, which is the stored day plus all its adjustments. The latest adjustment holds the day that these
// add up to, so only that one is read. Only a difference in a total or a share makes an adjustment, and it is booked on
// the first later date that is not closed.
func (s *Sheet) adjust(out *Outcome, row *Row, day attendance.Day, now time.Time) {
	key := DayKey{row.Employee, day.Date}
	var before attendance.Day // empty if the period was closed without the day
	var err error
	if text, adjusted := s.Adjusted[key]; adjusted {
		var last Adjustment
		last, err = decodeAdjustment(text)
		before = last.Day
	} else if stored, exists := s.Days[key]; exists {
		before, err = decodeDay(stored.Document)
	} else if !s.keeps(row, &day, now) && (!row.Rostered || day.Date > today(&day, now)) {
		return
	}
	if err != nil {
		// Another release wrote a document that this one cannot read, so the difference is not known.
		return
	}

	if before.Inputs.FoldVersion == 1 {
		s.supplement(&before, row, &day, now)
		before.Inputs.FoldVersion = 2 // It now has the totals of that version, which a summary must not replace.
	}
	if before.Inputs.FoldVersion < 3 {
		supplementHoliday(&before, &day, now)
	}
	if staysUndivided(&before, &day) {
		day.Shares = nil
		day.Banked = summary.Undivided(day.Banked)
	}

	was := summary.OfDay(&before)
	is := summary.OfDay(&day)
	if is.SamePay(&was) {
		return
	}

	if s.banks {
		out.noteChange(key, &before, &day)
	}
	a := difference(&was, &is)
	a.Employee = key.Employee
	a.WorkDate = key.Date
	a.Day = day
	for a.BookedOn = key.Date + 1; s.closed(a.BookedOn); {
		a.BookedOn = s.periodOn(a.BookedOn, true).To + 1
	}
	if p := s.periodOn(a.BookedOn, false); p != nil {
		a.Period = p.Name
	}
	out.Adjustments = append(out.Adjustments, a)
}

// staysUndivided reports whether a day that was paid without sites and jobs must be adjusted without them too. Otherwise
// setting up a company's first sites would adjust every closed day that they apply to. A day with a punch that names a
// job is divided all the same, because somebody has then stated the job for that very day.
func staysUndivided(before, day *attendance.Day) bool {
	namesJob := func(s attendance.Session) bool { return s.In != nil && s.In.Job != "" }
	wasUndivided := before.Totals.Worked > 0 && !summary.IsDivided(before.Shares, before.Banked)
	return wasUndivided && len(day.Switches) == 0 && !slices.ContainsFunc(day.Sessions, namesJob)
}

// supplement fills in the totals that a day of fold version 1 lacks. Payroll has handled that day's leave and overtime by
// other means, so an adjustment must show only what has changed since, and not the whole of the added totals.
func (s *Sheet) supplement(before *attendance.Day, row *Row, day *attendance.Day, now time.Time) {
	was := &before.Totals
	is := &day.Totals
	rounded := func(exactBefore, exactNow, roundedNow int64) int64 {
		if exactBefore == exactNow {
			return roundedNow
		}
		return exactBefore // exports show the exact overtime of such a day as its rounded overtime
	}
	was.OvertimeDailyRounded = rounded(was.OvertimeDaily, is.OvertimeDaily, is.OvertimeDailyRounded)
	was.OvertimeWeeklyRounded = rounded(was.OvertimeWeekly, is.OvertimeWeekly, is.OvertimeWeeklyRounded)
	was.WorkedNotEmployed = min(is.WorkedNotEmployed, was.Worked)
	same := func(a, b attendance.Absence) bool { return a.Kind == b.Kind && a.Part == b.Part }
	if slices.EqualFunc(before.Absences, day.Absences, same) {
		before.AbsenceTotals = day.AbsenceTotals
	} else if len(before.Absences) > 0 {
		then := row.Timeline
		then.From = day.Date
		then.To = day.Date
		then.Absences = before.Absences
		before.AbsenceTotals = attendance.Fold(then, s.rules, now)[0].AbsenceTotals
	}
}

// supplementHoliday fills in the holiday totals that days before fold version 3 lack, for the same reason as supplement.
// Those versions store no row for an old holiday without punches, so an old date without a row is filled in too.
func supplementHoliday(before, day *attendance.Day, now time.Time) {
	if before.Holiday != "" || (before.Inputs.FoldVersion == 0 && day.Date < today(day, now)-emptyBack) {
		before.Totals.Holiday = day.Totals.Holiday
	}
	if slices.Contains(before.Marks, attendance.MarkWorkedOnHoliday) {
		before.Totals.HolidayWorked = summary.OfDay(before).WorkedRounded
	}
}

// difference returns the figures of the adjustment that leads from one summary to another.
func difference(was, is *summary.Summary) Adjustment {
	more := is.PayBeyond(was)
	return Adjustment{
		Totals: more.Totals, WorkedRounded: more.WorkedRounded,
		Premiums: more.Premiums, AbsenceTotals: more.AbsenceTotals, OvertimeRates: more.OvertimeRates, Shares: more.Shares,
		Banked: more.Banking,
	}
}

// Document returns the JSON of the adjustment, in the form in which it is stored and sent to the feed.
func (a *Adjustment) Document() string {
	text, err := json.Marshal(a, json.Deterministic(true))
	if err != nil {
		panic(fmt.Sprintf("encoding an adjustment: %v", err))
	}
	return string(text)
}

func decodeAdjustment(text string) (a Adjustment, err error) {
	return a, json.Unmarshal([]byte(text), &a)
}
