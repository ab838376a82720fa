package rosterfile

import (
	"cmp"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// maxAbsenceDays bounds the dates that one line may cover. It allows three years of parental leave.
const maxAbsenceDays = 1100

// completeAbsence asks for the type and the last day if a file has no column for them, and applies the answers.
func completeAbsence(r *row, answers *table.Findings) {
	ask := func(code table.Code, message string) string {
		r.findings = append(r.findings, table.Finding{Code: code, Message: message})
		return answers.Answer(table.Finding{Code: code})
	}
	if !r.Has("kind") {
		r.set("kind", cmp.Or(ask(table.NoKind, "no column says which type of time off the rows are"), "leave"))
	}
	last, err := attendance.ParseDate(r.Field("from"))
	days, unit, stated := table.ParseAmount(r.Field("days"))
	if r.Has("to") || r.Has("date") || err != nil || !stated || unit == "hours" || days <= 0 || days > maxAbsenceDays {
		return
	}
	onlyWeekdays := days > 1 && ask(table.NoLastDay, "the row has a number of days instead of a last day") == "weekdays"
	for left := days; ; last++ {
		if !onlyWeekdays || (last.Weekday() != time.Saturday && last.Weekday() != time.Sunday) {
			left--
		}
		if left <= 0 {
			break
		}
	}
	r.set("to", last.String())
	if days > 1 && !onlyWeekdays && wholeDays.MatchString(r.Field("days")) {
		r.set("days", "") // Calendar days say nothing about the working days.
	}
}

// absences returns an entry for each date of a line.
func (in Import) absences(r row) (list []roster.Absence, err error) {
	a := roster.Absence{
		Employee: r.Field("employee"), ID: r.Field("id"),
		Kind: r.Field("kind"),
		Part: part(r),
	}
	if a.Remove, err = removes(r); err != nil {
		return nil, err
	}
	var last attendance.Date
	if a.Date, last, err = absenceDates(r); err != nil {
		return nil, err
	}
	dates := int(last-a.Date) + 1
	firstPart, lastPart, err := in.readParts(r, &a, dates)
	if err != nil {
		return nil, err
	}
	if firstPart != a.Part || lastPart != a.Part {
		err = checkHalves(r, dates, firstPart, lastPart)
	} else {
		err = checkLength(r, dates, a.Part)
	}
	if err != nil && !a.Remove {
		return nil, err
	}
	if err = a.Validate(); err != nil {
		return nil, err
	}
	for ; a.Date <= last; a.Date++ {
		list = append(list, a)
	}
	list[0].Part = firstPart
	list[dates-1].Part = lastPart
	return list, nil
}

// readParts returns how much of its first and its last date an absence covers, because either may be a half day. The caller
// must have set a.Part. For an absence that is measured in minutes, readParts also stores the minutes of each date in a.
func (in Import) readParts(r row, a *roster.Absence, dates int) (first, last attendance.Part, err error) {
	switch half := attendance.Part(r.Field("half_day")); {
	case a.Part == attendance.SomeMinutes:
		a.Minutes, err = absentMinutes(r)
	case r.Field("part") != "":
	case r.Field("hours")+r.Field("minutes") != "":
		if dates > 1 {
			return "", "", punch.InvalidField("hours", "could be for each day or for all; put full or minutes (for each day) in the column part, or leave the column out")
		}
		a.Part = attendance.SomeMinutes
		a.Minutes, err = absentMinutes(r)
	case dates == 1 && (half == attendance.FirstHalf || half == attendance.SecondHalf):
		return half, half, nil
	default:
		if first, last, err = edges(r, dates, in.literalHalves); err != nil || first != a.Part || last != a.Part {
			return first, last, err
		}
		if a.Minutes, err = timedMinutes(r, dates); a.Minutes > 0 {
			a.Part = attendance.SomeMinutes
		}
	}
	return a.Part, a.Part, err
}

func absenceDates(r row) (first, last attendance.Date, err error) {
	field := "date"
	if (r.Field("from") != "" && (r.Has("to") || !r.Has("date"))) || (r.Has("from") && r.Field("to") != "") {
		field = "from" // if a file has from and to, its column date is the date of the request
	}
	if text := r.Field(field); table.IsDate(text) && table.IsTime(text) {
		return 0, 0, punch.InvalidField(field, "is %.64q, which may be the midnight of another time zone; write the date alone, "+
			"or give the times the columns start_time and end_time", text)
	}
	if first, err = date(field, r.Field(field)); err != nil || (field == "date" && r.Field("to") == "") {
		return first, first, err
	}
	if r.Field("to") == "" {
		return 0, 0, punch.InvalidField("to", "is empty, which could mean one day or no end yet; enter the last day")
	}
	if last, err = date("to", r.Field("to")); err == nil && (last < first || last-first >= maxAbsenceDays) {
		err = punch.InvalidField("to", "must be within the %d days from %s, is %s", maxAbsenceDays, first, last)
	}
	return first, last, err
}

func absentMinutes(r row) (int, error) {
	hours := r.Field("hours")
	minutes := r.Field("minutes")
	if minutes == "" {
		n, err := seconds("hours", hours)
		return int((n + 30) / 60), err
	}
	n, err := strconv.Atoi(minutes)
	if err != nil || hours != "" {
		return 0, punch.InvalidField("minutes", "must be a whole number, in a line without hours, is %.64q", minutes)
	}
	return n, nil
}

// absenceKeys returns the keys by which duplicates within a file are detected: the employee and date, together with the
// absence's id or, if it has none, with each part of the day that it covers.
func absenceKeys(a *roster.Absence) (keys []string) {
	day := a.Employee + " " + a.Date.String()
	if a.ID != "" {
		return []string{day + " id " + a.ID}
	}
	for _, part := range []attendance.Part{attendance.FirstHalf, attendance.SecondHalf, attendance.SomeMinutes, attendance.RestOfDay} {
		if a.Part.Overlaps(part) {
			keys = append(keys, day+" "+string(part))
		}
	}
	return keys
}
