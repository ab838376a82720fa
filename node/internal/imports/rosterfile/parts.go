package rosterfile

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// edgeColumn describes a column that says how much of an absence's first or last date is taken. It is read only if the
// file has no column part.
func edgeColumn(name, usual string) table.Column {
	return table.Column{Name: name, Words: words(usual), Fallback: words("morning/afternoon, am/pm, vormittag/nachmittag, mañana/tarde"),
		Values: halfDayColumn.Values, Repeats: true, When: without("part")}
}

// timeColumn describes start_time or end_time. A start alone gives no length, so it is asked about like any unknown column of times.
func timeColumn(name, usual string) table.Column {
	when := func(has func(string) bool) bool { return !has("part") && (name == "end_time" || has("end_time")) }
	return table.Column{Name: name, Words: words(usual), Type: table.Time, Values: partColumn.Values, When: when}
}

// splitMoments moves the time or the half of the day from the cells from and to into the columns for them. timed says that their
// headers announce times, as 开始时间 and 结束时间 do. Otherwise times that may be a midnight that was converted to another zone stay
// where they are, and their row is refused.
func splitMoments(c cells, timed bool) cells {
	if !timed && !hasTimesOfDay(c) {
		return c
	}
	if from := c.Field("from"); !timed && !table.IsTime(from) {
		c = editedCells{c, "start_time", from + " 00:00:00"}
	}
	halves := map[string]attendance.Part{"上午": attendance.FirstHalf, "下午": attendance.SecondHalf}
	for _, edge := range []struct{ date, clock, part string }{{"from", "start_time", "from_part"}, {"to", "end_time", "to_part"}} {
		text := c.Field(edge.date)
		if day, half, ok := table.CutHalfDay(text); ok {
			c = editedCells{c, edge.date, day}
			c = editedCells{c, edge.part, string(halves[half])}
		} else if table.IsTime(text) {
			day, _, dated := strings.Cut(text, " ")
			if !dated {
				day = c.Field("date")
			}
			c = editedCells{c, edge.date, day}
			c = editedCells{c, edge.clock, text}
		}
	}
	return c
}

// hasTimesOfDay reports whether the cells from and to say when an absence begins and ends. A midnight in another zone gives both about
// the same time of day instead, and may have moved the dates too.
func hasTimesOfDay(c cells) bool {
	from, fromErr := time.Parse(time.DateTime, c.Field("from"))
	if fromErr != nil {
		from, fromErr = time.Parse(time.DateOnly, c.Field("from"))
	}
	to, toErr := time.Parse(time.DateTime, c.Field("to"))
	if fromErr != nil || toErr != nil || c.Field("start_time")+c.Field("end_time")+c.Field("part") != "" {
		return false
	}
	const day = 24 * time.Hour
	length := to.Sub(from)
	if from.Truncate(day).Equal(to.Truncate(day)) {
		return length > 0
	}
	fromMidnight := from.Equal(from.Truncate(day))
	return fromMidnight || (length-length.Round(day)).Abs() > time.Hour // the clocks may have changed in between
}

// edges returns the parts of an absence's first and last date. Most programs write when the absence begins and ends, so
// an absence from a morning to an afternoon consists of whole days. The HR program Horilla instead writes the half that
// is taken, in its "breakdown" columns, and literal selects that reading.
func edges(r row, dates int, literal bool) (first, last attendance.Part, err error) {
	const (
		full = attendance.Full
		am   = attendance.FirstHalf
		pm   = attendance.SecondHalf
	)
	read := func(column, other string, inner attendance.Part) attendance.Part {
		switch p := attendance.Part(r.Field(column)); {
		case p == "" || p == "no" || p == full:
		case p == inner, p == "yes" && dates > 1:
			return inner
		case (p == am || p == pm) && (literal || dates == 1):
			return p
		case (p != am && p != pm) || !r.Has(other):
			err = punch.InvalidField(column, "%.64q does not say which half of which day; %s", p, ownLine)
		}
		return full
	}

	first = read("from_part", "to_part", pm)
	last = read("to_part", "from_part", am)
	switch {
	case dates > 1 || first == last:
	case first == full:
		first = last
	case last == full:
		last = first
	case first == am:
		first = full
		last = full
	default:
		err = punch.InvalidField("to_part", "ends the absence before it begins")
	}
	return first, last, err
}

// checkHalves checks a line's stated number of days against its dates and half days. The number may be smaller by whole
// days, because days off are not counted, but its fraction must agree.
func checkHalves(r row, dates int, first, last attendance.Part) error {
	most := float64(dates) - 0.5
	if dates > 1 && first != attendance.Full && last != attendance.Full {
		most -= 0.5
	}
	if n, ok := amount(r.Field("days")); ok && (n > most || math.Mod(most-n, 1) != 0) {
		return punch.InvalidField("days", "is %v, but the dates and their halves cover %v; correct it, or ignore the column with --map days=", n, most)
	}
	return nil
}

// amount reads the number in "0,5" or "4 hours".
func amount(s string) (float64, bool) {
	number, _, _ := strings.Cut(strings.TrimSuffix(table.PlainDigits(s), "天"), " ")
	n, err := strconv.ParseFloat(strings.Replace(number, ",", ".", 1), 64)
	return n, err == nil
}

// Some programs write the times of a working day even for an absence of whole days. An import does not know the shifts,
// so it decides by the length: at least shortestDay means whole days, unless the times cross midnight and are more than
// longestNight apart.
const (
	shortestDay  = 7 * time.Hour
	longestNight = 14 * time.Hour
)

// timedMinutes returns the minutes from start_time to end_time, or 0 for whole days.
func timedMinutes(r row, dates int) (int, error) {
	timed := func(column string) bool {
		return strings.Trim(r.Field(column), "-–0:") != "" && r.Field(column) != "full"
	}
	if days, _ := amount(r.Field("days")); !slices.ContainsFunc(timeColumns, timed) || (days >= 1 && wholeDays.MatchString(r.Field("days"))) {
		return 0, nil
	}
	length, overnight, err := timeSpan(r)
	switch {
	case err != nil:
		return 0, err
	case length >= shortestDay && (length <= longestNight || !overnight):
		return 0, nil
	case length < shortestDay && dates == 1:
		return int(math.Ceil(length.Minutes())), nil
	}
	return 0, punch.InvalidField("start_time", "and end_time do not look like whole days; %s, or remove the times", ownLine)
}

var timeColumns = []string{"start_time", "end_time"}

// timeSpan returns the time from start_time until a clock next shows end_time, and whether that crosses midnight.
func timeSpan(r row) (length time.Duration, overnight bool, err error) {
	var at [2]time.Time
	for i, column := range timeColumns {
		text := r.Field(column)
		clock, err := time.Parse(time.TimeOnly, text[max(0, len(text)-len(time.TimeOnly)):])
		if err != nil {
			return 0, false, punch.InvalidField(column, "must be a time of day, is %.64q; correct it, or leave the times out with --ignore", text)
		}
		at[i] = clock
	}
	const day = 24 * time.Hour
	return cmp.Or((at[1].Sub(at[0])+day)%day, day), at[1].Before(at[0]), nil
}
