package rosterfile

import (
	"cmp"
	"math"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

func (in Import) badge(r row) (b roster.Badge, err error) {
	b = roster.Badge{Badge: r.Field("badge"), Employee: r.Field("employee")}
	if b.Remove, err = removes(r); err != nil {
		return b, err
	}
	if b.From, err = instant("from", r.Field("from"), 0, in.Zone); err != nil {
		return b, err
	}
	if b.From.IsZero() {
		b.From = attendance.MinDate.Time()
	}
	if b.To, err = instant("to", r.Field("to"), 1, in.Zone); err != nil {
		return b, err
	}
	return b, b.Validate()
}

func (in Import) assignment(r row) (a roster.Assignment, err error) {
	a = roster.Assignment{
		Employee: r.Field("employee"), Roster: r.Field("roster"),
		Schedule: norm.NFC.String(r.Field("schedule")),
	}
	if a.Remove, err = removes(r); err != nil {
		return a, err
	}
	if a.From, err = date("from", r.Field("from")); err != nil {
		return a, err
	}
	if r.Field("to") != "" && !a.Remove {
		return a, punch.InvalidField("to", "an assignment lasts until the next one; add a line for what follows, and ignore the column with --map to=")
	}
	return a, a.Validate()
}

// seconds converts hours such as 2:30, 2.5 or -2,5 to seconds.
func seconds(field, s string) (int64, error) {
	hours, unit, ok := table.ParseAmount(s)
	if !ok || unit == "days" {
		return 0, punch.InvalidField(field, "must be hours such as 2:30 or 2.5, is %.64q", s)
	}
	return int64(math.Round(hours * 3600)), nil
}

// part returns the part of the day that a row names, or the full day if it names none.
func part(r row) attendance.Part {
	return cmp.Or(attendance.Part(r.Field("part")), attendance.Full)
}

func removes(r row) (bool, error) {
	switch s := r.Field("remove"); s {
	case "", "no":
		return false, nil
	case "yes":
		return true, nil
	default:
		return false, punch.InvalidField("remove", "must be yes, no or empty, is %.64q", s)
	}
}

func date(field, s string) (attendance.Date, error) {
	d, err := attendance.ParseDate(s)
	if err != nil {
		return 0, punch.InvalidField(field, "%s", err)
	}
	return d, nil
}

// instant parses an RFC 3339 time, a local time or a date. A date stands for the start of the day that lies days days
// later, so callers pass 1 for an inclusive end date. An empty text gives the zero time, and so does an end date of
// 9999-12-31.
func instant(field, s string, days int, loc *time.Location) (time.Time, error) {
	if s == "" || (days > 0 && s == "9999-12-31") {
		return time.Time{}, nil
	}
	for _, layout := range []string{time.RFC3339, time.DateTime} {
		if t, err := time.ParseInLocation(layout, s, loc); err == nil && t.Year() >= 1970 && t.Year() < 2200 {
			if layout == time.DateTime {
				return employment.Float(t.Truncate(time.Microsecond)), nil
			}
			return t.UTC().Truncate(time.Microsecond), nil
		}
	}
	d, err := attendance.ParseDate(s)
	if err != nil {
		return time.Time{}, punch.InvalidField(field, "must be a date such as 2026-01-31, or a time such as 2026-01-31T12:00:00+01:00, is %.64q", s)
	}
	return employment.Float(employment.StartOf(d+attendance.Date(days), loc)), nil
}
