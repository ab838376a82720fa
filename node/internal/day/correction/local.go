package correction

import (
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// localTime is the layout of a time without an offset.
const localTime = "2006-01-02T15:04:05"

// ParseLocal reads a time that a person has written, either in RFC 3339 or without an offset as a local time in loc. It
// refuses a local time that occurs twice or never because the clocks change, and the message says what to write instead.
func ParseLocal(field, s string, loc *time.Location) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339, s); err == nil {
		return punch.Microseconds(t), nil
	}
	var wall time.Time
	var err error
	for _, layout := range []string{localTime, "2006-01-02T15:04"} {
		if wall, err = time.Parse(layout, s); err == nil {
			break
		}
	}
	if err != nil {
		return time.Time{}, punch.InvalidField(field, "must be a time such as 2026-10-25T02:30:00+01:00, or without an offset in %s", loc)
	}
	switch found := occurrences(wall, loc); len(found) {
	case 1:
		return found[0], nil
	case 0:
		return time.Time{}, punch.InvalidField(field, "%s did not exist in %s, because the clocks went forward; write the time with its offset",
			s, loc)
	default:
		return time.Time{}, punch.InvalidField(field, "%s occurred twice in %s; write %s or %s", s, loc,
			found[0].In(loc).Format(time.RFC3339), found[1].In(loc).Format(time.RFC3339))
	}
}

// occurrences returns the instants at which the clocks of loc show wall, in order. It tries the offsets that loc has a
// day before and a day after, and keeps each result at which that offset is really in effect.
func occurrences(wall time.Time, loc *time.Location) (found []time.Time) {
	const day = 24 * 60 * 60
	seen := make(map[int]bool, 2)
	for _, near := range []int64{wall.Unix() - day, wall.Unix() + day} {
		_, offset := time.Unix(near, 0).In(loc).Zone()
		if seen[offset] {
			continue
		}
		seen[offset] = true
		t := wall.Add(-time.Duration(offset) * time.Second)
		if _, there := t.In(loc).Zone(); there == offset {
			found = append(found, punch.Microseconds(t))
		}
	}
	if len(found) == 2 && found[1].Before(found[0]) {
		found[0], found[1] = found[1], found[0]
	}
	return found
}
