package table

import (
	"strings"
	"time"
)

// A row may have a date both in a column of its own and inside its times. The one inside counts, because the other may be the work date
// of a night shift. That cannot explain a difference of several days, as when a program stores all times under one meaningless date.

// datesOf returns both dates of a row, and how far they are apart. That is zero if the row lacks one.
func datesOf(row *Row) (beside, inside string, apart time.Duration) {
	field := func(columns ...string) (text string) {
		for _, column := range columns {
			if text == "" {
				text = row.Field(column)
			}
		}
		return text[:min(len(text), len(time.DateOnly))]
	}
	beside = field("in_date", "date")
	inside = field("in", "time", "start_time")
	if beside == inside || row.Has("from") || strings.Contains(inside, ":") { // Beside from, the date is that of a request.
		return beside, inside, 0
	}
	a, errBeside := time.Parse(time.DateOnly, beside)
	b, errInside := time.Parse(time.DateOnly, inside)
	if errBeside != nil || errInside != nil {
		return beside, inside, 0
	}
	return beside, inside, a.Sub(b).Abs()
}

const (
	workDateSlack = 24 * time.Hour
	// mostTypos is how many distant dates of a short file may still be typos.
	mostTypos = 2
)

// findDistantDates counts the first rows whose dates lie far apart, if at least half of them do. The few that lie side by side then do
// so by chance.
func (r *Reader) findDistantDates() {
	if !r.Has("in_date") && !r.Has("date") {
		return
	}
	rows := r.plainRows()
	all := 0
	distant := 0
	for rec, ok := rows.read(); ok && all < judgedCells; rec, ok = rows.read() {
		all++
		if _, _, apart := datesOf(new(r.row(rec))); apart > workDateSlack {
			distant++
		}
	}
	if 2*distant >= all {
		r.distantDates = distant
	}
}

// settleDates returns the doubt about a row's two dates, if any, and applies its answer.
func (r *Reader) settleDates(row *Row) []Finding {
	beside, inside, apart := datesOf(row)
	if apart == 0 || (apart <= workDateSlack && r.distantDates == 0) {
		return nil
	}
	doubt := Found(TwoDates, "the row has the date %s, but its time has the date %s", beside, inside)
	doubt.Value = beside + " / " + inside
	if r.distantDates <= mostTypos {
		doubt.Scale = doubt.Value // The answer about a typo says nothing about the next one.
	}
	for i := range r.columns {
		if r.columns[i].Type == Time && r.report.Answer(doubt) == "date" && IsDate(row.values[i]) {
			row.values[i] = row.values[i][min(len(row.values[i]), len(time.DateOnly)+1):]
		}
	}
	return []Finding{doubt}
}
