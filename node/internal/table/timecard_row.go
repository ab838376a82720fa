package table

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// PlacedNote is the note on the punches of a break whose length alone is known. It is part of a punch's content, so changing it would make
// a repeated import conflict.
const PlacedNote = "the file gives only the length of this break"

// TimecardStamp is one punch of a row.
type TimecardStamp struct {
	Kind  punch.Kind
	Shown time.Time // the wall-clock time in the file, held as UTC whatever the real zone is
	Exact bool      // the cell has an offset, and Shown is the instant
	Label string    // the abbreviation of a zone behind the time, if any
	Note  string
}

// Placed reports whether the stamp belongs to a break of which the file gives only the length.
func (s TimecardStamp) Placed() bool { return s.Note == PlacedNote }

// since returns the time from an earlier stamp to s, as far as the cells show it.
func (s TimecardStamp) since(earlier TimecardStamp) time.Duration {
	shown := s.Shown.Sub(earlier.Shown)
	if s.Label == "" || earlier.Label == "" {
		return shown
	}
	return shown - labelOffset(s.Label) + labelOffset(earlier.Label)
}

// TimecardReader reads the rows of one file in their order.
type TimecardReader struct {
	Parse func(text string) (shown time.Time, exact bool, err error) // reads a date with a time
	// LengthHeader is the header of the column break_length, which may name the unit.
	LengthHeader string
	DateOrder    DateOrder // of the file, if it is known
	Undoing      bool      // as in TimecardPeople
	Sample       Sample
	// Continues says that some rows have nothing but a break of the shift above.
	Continues bool

	isCompact   bool            // the times are written like 1700
	tellsHalves bool            // see Observe
	shift       []TimecardStamp // the ins and outs of the last row that had any; further breaks may follow in later rows
	before      []TimecardStamp // the previous value of shift
}

var isPlaceholder = OneOf(list("n/a, none, null, nil, no, no break, k. A., keine, n/d, ninguno")...)

// field returns a column's value, or "" if it has only the dashes or words with which reports fill empty cells.
func field(row *Row, column string) string {
	text := row.Field(column)
	if strings.Trim(text, "-–—: ") == "" || (text[0] > '9' && isPlaceholder(text)) {
		return ""
	}
	return text
}

// IsBreakOnly reports whether a row has a break, but no in or out.
func IsBreakOnly(row *Row) bool {
	return field(row, "in")+field(row, "time")+field(row, "out") == "" && field(row, "break_start")+field(row, "break_end") != ""
}

// HasTimedBreak reports whether a row gives the times of a break.
func HasTimedBreak(row *Row) bool { return field(row, "break_start") != field(row, "break_end") }

// Forget is called after a row was refused. It keeps breaks in the following rows from joining the last shift.
func (r *TimecardReader) Forget() { r.shift = nil }

// Read returns the punches of a row, and whether they are further breaks of the shift in the row above. An empty cell
// makes no punch, so a missing out shows on the timesheet like any other missing out.
func (r *TimecardReader) Read(row *Row) (stamps []TimecardStamp, continued bool, err error) {
	shift, err := r.pairs(row)
	if err != nil {
		return nil, false, err
	}
	if continued = len(shift) == 0; !continued {
		if err := CheckWork(row); err != nil {
			return nil, false, err
		}
		if shift = withoutEmptyPairs(shift); len(shift) == 0 {
			r.Forget()
			return nil, false, nil
		}
		r.before = r.shift
		r.shift = shift
	}

	if row.Means(breakTopic) == meansPaid {
		return shift, continued, nil // a paid break makes no punches, because they would be deducted from the hours
	}
	breaks, err := r.breaks(row)
	if err == nil && len(breaks) == 0 && !continued {
		breaks, err = r.placeBreak(field(row, "break_length"))
	}
	stamps = slices.Concat(shift, breaks)
	slices.SortStableFunc(stamps, func(a, b TimecardStamp) int { return cmp.Compare(a.since(b), 0) })
	return stamps, continued, err
}

// Dropped returns the ins and outs of a row that is time off or left out, if they can be read. A row of a break has none,
// because it does not deny the shift around it.
func (r *TimecardReader) Dropped(row *Row) []TimecardStamp {
	if row.Err != nil || (!LeftOut(row) && row.Means(TimecardType) != meansTimeOff) {
		return nil
	}
	stamps, err := r.pairs(row)
	if err != nil {
		return nil
	}
	return withoutEmptyPairs(stamps)
}

// withoutEmptyPairs drops each in that is followed by an out at the same time, as when someone has picked the wrong job
// and starts again. Punches of one instant have no order, so that out could end the next shift instead.
func withoutEmptyPairs(stamps []TimecardStamp) (kept []TimecardStamp) {
	for _, s := range stamps {
		last := len(kept) - 1
		if last >= 0 && kept[last].Kind == punch.In && s.Kind == punch.Out && s.since(kept[last]) == 0 {
			kept = kept[:last]
		} else {
			kept = append(kept, s)
		}
	}
	return kept
}

// CheckDate checks a row that is for the same person as the row before it. It refuses an in that would continue the
// previous row's night shift if it were a day later. Such a date is ambiguous, because many programs give every part of a
// shift the date on which the shift started.
func (r *TimecardReader) CheckDate(row *Row) error {
	const longestPause = 3 * time.Hour
	if len(r.before) == 0 || field(row, "out_date") != "" || IsDate(row.Field("in")+row.Field("time")) {
		return nil
	}
	in := r.shift[0].Shown
	out := r.before[len(r.before)-1].Shown
	if pause := in.AddDate(0, 0, 1).Sub(out); in.YearDay() != r.before[0].Shown.YearDay() || pause < 0 || pause > longestPause {
		return nil
	}
	return Fault(BadShift, "in", in.Format(time.DateTime), "may continue the night of the row above; give it the next date, or put it before that row")
}

func (r *TimecardReader) pairs(row *Row) (stamps []TimecardStamp, err error) {
	for n := 1; n <= maxPairs; n++ {
		in := numberedHeaders("in", n)
		out := numberedHeaders("out", n)
		if n == 1 && !row.Has(in) {
			in = "time"
		}
		if row.Field(in) == "00:00:00" && row.Field(out) == "00:00:00" && field(row, "out_date") == "" {
			continue // templates show these times on a day off
		}
		for i, column := range []string{in, out} {
			if field(row, column) == "" {
				continue
			}
			var date string
			if column == out && field(row, numberedHeaders("in", n+1)) == "" {
				date = field(row, "out_date")
			}
			if len(stamps) == 0 {
				inDate := field(row, "in_date")
				rowDate := field(row, "date")
				date = cmp.Or(date, inDate, rowDate)
			}
			s, err := r.stamp(row, column, date, stamps)
			if err != nil {
				return nil, err
			}
			s.Kind = []punch.Kind{punch.In, punch.Out}[i]
			stamps = append(stamps, s)
		}
	}
	return stamps, nil
}

func (r *TimecardReader) breaks(row *Row) (stamps []TimecardStamp, err error) {
	for n := 1; n <= maxPairs; n++ {
		start := numberedHeaders("break_start", n)
		end := numberedHeaders("break_end", n)
		if field(row, start) == field(row, end) {
			continue
		}
		if len(r.shift) == 0 {
			return nil, Fault(BadShift, start, row.Field(start), "belongs to no shift")
		}
		before := r.shift[:1]
		last := r.shift[len(r.shift)-1]
		for _, kind := range []punch.Kind{punch.BreakStart, punch.BreakEnd} {
			column := numberedHeaders(string(kind), n)
			if field(row, column) == "" {
				continue
			}
			s, err := r.stamp(row, column, "", before)
			if err != nil {
				return nil, err
			} else if last.Kind == punch.Out && s.since(last) > 0 {
				return nil, Fault(BadShift, column, row.Field(column), "lies outside the shift")
			}
			s.Kind = kind
			stamps = append(stamps, s)
			before = []TimecardStamp{s}
		}
	}
	return stamps, nil
}

// placeBreak makes punches in the middle of the shift for a break of which only the length is known. Without them the
// break would be paid.
func (r *TimecardReader) placeBreak(text string) ([]TimecardStamp, error) {
	length, ok := BreakLength(cmp.Or(text, "0"), r.LengthHeader)
	if !ok {
		return nil, Fault(BadShift, "break_length", text, "must be a length such as 0:30 or 30 min")
	}
	var gaps time.Duration
	for i, s := range r.shift {
		if (s.Kind == punch.In) != (i%2 == 0) || len(r.shift)%2 == 1 {
			return nil, nil // the day needs a correction anyway
		} else if i > 0 && s.Kind == punch.In {
			gaps += s.since(r.shift[i-1])
		}
	}
	in := r.shift[0]
	rest := r.shift[1].since(in) - length
	switch {
	case length == 0 || (length-gaps).Abs() < time.Minute:
		return nil, nil
	case gaps > 0:
		return nil, Fault(BadShift, "break_length", text, "differs from the time between the outs and ins of the row")
	case rest <= 0:
		return nil, Fault(BadShift, "break_length", text, "must be shorter than the shift")
	}
	start := in.Shown.Add((rest / 2).Truncate(time.Minute))
	return []TimecardStamp{
		{Kind: punch.BreakStart, Shown: start, Exact: in.Exact, Label: in.Label, Note: PlacedNote},
		{Kind: punch.BreakEnd, Shown: start.Add(length), Exact: in.Exact, Label: in.Label, Note: PlacedNote},
	}, nil
}

var (
	clockLength  = regexp.MustCompile(`^(\d\d?):([0-5]\d)(?::([0-5]\d))?$`)
	numberLength = regexp.MustCompile(`^(\d{1,3}(?:\.\d+)?) ?(?:(m|min\pL*|分钟)|(h|hrs?|hours?|horas?|std|小时))?\.?$`)
	hoursHeader  = regexp.MustCompile(`(?i)hour|hora|stunde|小时|\b(h|hrs|std)\b`)
)

// BreakLength reads the length of a break. A number without a unit in the cell or header is hours up to 2, and
// minutes from 5. In between, it is hours only if it has decimals.
func BreakLength(text, header string) (time.Duration, bool) {
	text = PlainDigits(text)
	if p := clockLength.FindStringSubmatch(text); p != nil {
		length, err := time.ParseDuration(p[1] + "h" + p[2] + "m0" + p[3] + "s")
		return length, err == nil
	}
	p := numberLength.FindStringSubmatch(strings.ToLower(strings.Replace(text, ",", ".", 1)))
	if p == nil {
		return 0, false
	}
	n, err := strconv.ParseFloat(p[1], 64)
	switch {
	case p[2] != "" || (p[3] == "" && (strings.Contains(Fold(header), "min") || strings.Contains(header, "分钟"))):
	case p[3] != "" || hoursHeader.MatchString(header) || n <= 2 || (n < 5 && strings.Contains(p[1], ".")):
		n *= 60
	case n < 5:
		return 0, false
	}
	return time.Duration(n * float64(time.Minute)).Round(time.Minute), err == nil
}
