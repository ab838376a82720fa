package table

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

// longestNight bounds the time between two punches of a row if the second is inferred to be on the next day. A row from
// 9:00 to 5:00 is more likely to lack a PM than to last 20 hours.
const longestNight = 16 * time.Hour

// NextDay precedes a time in Chinese files if it lies on the day after the row's date.
const NextDay = "次日"

var (
	halfOfDay    = regexp.MustCompile(`(?i)\d\PL?[ap]\.? ?m\b|:\d\d ?[ap]$|[上下]午`)
	compactClock = regexp.MustCompile(`^([01]?\d|2[0-4])([0-5]\d)$`)
)

// Observe must see every row before the first is read. It notes whether the file tells the halves of a day apart, by am and
// pm or by the 24-hour clock, and it samples the lengths of the shifts.
func (r *TimecardReader) Observe(row *Row) {
	for _, column := range []string{"in", "out"} {
		// Minutes since midnight are fewer than 1440, and are not padded.
		text := row.Field(column)
		r.isCompact = r.isCompact || (len(text) == 4 && compactClock.MatchString(text) && (text[0] == '0' || text > "1440"))
	}
	r.Continues = r.Continues || (row.Has("break_start") && IsBreakOnly(row))
	if row.Err == nil && row.Has("out") && !r.Sample.IsFull() {
		if stamps, err := r.pairs(row); err == nil && len(stamps)%2 == 0 {
			r.Sample.Add(row, spanOf(stamps))
		}
	}
	if r.tellsHalves || !row.Has("out") {
		return
	}
	r.tellsHalves = slices.ContainsFunc(row.fields, halfOfDay.MatchString) || slices.ContainsFunc(row.values, func(value string) bool {
		m, _ := parseMoment(value)
		return m.clock >= "13"
	}) || r.isCompact
}

// spanOf adds up the times from each in to its out.
func spanOf(stamps []TimecardStamp) (sum time.Duration) {
	for pair := range slices.Chunk(stamps, 2) {
		sum += pair[1].since(pair[0])
	}
	return sum
}

// mayLackPM reports whether a time that seems to be on the day after the last one would more likely be in the afternoon of
// the same day. A gap of over twelve hours is believed only within the row's first in and out, and only if the file tells
// the halves of a day apart.
func (r *TimecardReader) mayLackPM(column string, shown, last time.Time) bool {
	onDial := func(t time.Time) bool { return 1 <= t.Hour() && t.Hour() <= 12 }
	inFirstPair := column == "out" || strings.HasPrefix(column, "break")
	return onDial(shown) && onDial(last) && (!r.tellsHalves || !inFirstPair)
}

// withNextDate replaces NextDay before a time with the date that it means.
func withNextDate(row *Row, text string) string {
	clock, found := strings.CutPrefix(text, NextDay)
	if !found {
		return text
	}
	inDate := row.Field("in_date")
	date, err := time.Parse(time.DateOnly, cmp.Or(row.Field("date"), inDate))
	m, _ := parseMoment(clock)
	if err != nil || m.clock == "" {
		return text
	}
	return date.AddDate(0, 0, 1).Format(time.DateOnly) + " " + m.clock
}

// stamp reads the time in a column, which comes after the times in before. If no date is given, it is the next moment
// after them at which a clock shows that time.
func (r *TimecardReader) stamp(row *Row, column, date string, before []TimecardStamp) (s TimecardStamp, err error) {
	text, label := CutZoneLabel(row.Field(column), r.DateOrder)
	text = withNextDate(row, text)
	if r.isCompact {
		text = compactClock.ReplaceAllString(text, "$1:$2")
	}
	s.Label = label
	inferred := false
	var last TimecardStamp
	if len(before) > 0 {
		last = before[len(before)-1]
	}
	if s.Shown, s.Exact, err = r.Parse(text); err != nil {
		if inferred = date == "" && len(before) > 0 && !last.Exact; inferred {
			date = last.Shown.Format(time.DateOnly)
		}
		if text == "24:00" || text == "24:00:00" {
			s.Shown, s.Exact, err = r.Parse(date + " 00:00")
			s.Shown = s.Shown.AddDate(0, 0, 1)
		} else {
			s.Shown, s.Exact, err = r.Parse(date + " " + text)
		}
	}
	switch {
	case err != nil:
		return s, Fault(BadDate, column, strings.TrimSpace(date+" "+text), "must be a date and a time of day, such as 2026-11-28 08:51")
	case len(before) > 0 && s.Exact != last.Exact:
		return s, Fault(BadShift, column, text, "must have an offset if, and only if, the other times of the row have one")
	case inferred && strings.HasPrefix(column, "out") && s.since(last) == 0:
		return s, Fault(BadShift, column, text, "could end a shift of 0 or of 24 hours; add its date")
	case s.since(last) >= 0:
		return s, nil
	}
	if s.Shown = s.Shown.AddDate(0, 0, 1); !inferred || s.Shown.Sub(last.Shown) > longestNight {
		return s, Fault(BadShift, column, text, "is earlier than the time before it; correct it, or give it the right date")
	}
	if !r.Undoing && r.mayLackPM(column, s.Shown, last.Shown) {
		return s, Fault(BadShift, column, text, "could be in the afternoon or in the next night; add pm, or give it its date")
	}
	return s, nil
}
