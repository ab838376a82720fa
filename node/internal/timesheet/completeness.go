package timesheet

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// MaxOutstanding limits the sources that a Completeness lists. GET /v1/sources lists all of them.
const MaxOutstanding = 20

// Completeness says up to what time the data in a response is complete, and which sources are outstanding (invariant 11).
type Completeness struct {
	CompleteUntil string   `json:"complete_until,omitempty"`
	Complete      bool     `json:"complete"`
	ApartUntil    string   `json:"complete_until_apart_from_outstanding,omitempty"`
	Outstanding   []Source `json:"outstanding"`
	More          int      `json:"more_outstanding,omitzero"`
}

// Source is a kiosk or a time clock as responses show it.
type Source struct {
	Source        string `json:"source"`
	CompleteUntil string `json:"complete_until"`
	LastContact   string `json:"last_contact"`
	ReportedAt    string `json:"reported_at,omitempty"`
	Waiting       int    `json:"waiting"`
	Oldest        string `json:"oldest,omitempty"`
	// ClockOffset is how far the device's clock is ahead, in seconds.
	ClockOffset *float64 `json:"clock_offset_seconds,omitempty"`
}

// CompleteUntil returns how complete a company's data is up to the end of a date, and the company's time zone on that date.
func CompleteUntil(c *board.Company, date attendance.Date, now time.Time) (board.Completeness, *time.Location) {
	settings := c.On(date)
	loc := Location(c, "", date)
	silentAfter := time.Duration(settings.SilentAfterMinutes) * time.Minute
	return board.Complete(c.Sources, board.EndOf(date, settings, loc), now, silentAfter), loc
}

// MovingSince returns when a company's move began, or zero if it is not moving.
func MovingSince(c *board.Company) time.Time {
	for i := range c.Sources {
		if c.Sources[i].Name == board.MoveSource {
			return c.Sources[i].LastContact
		}
	}
	return time.Time{}
}

// ClosedCompleteUntil is CompleteUntil for dates whose pay periods have all been closed since closedAt. A restore makes
// them incomplete only if the backup is older than their end or their closing, because otherwise it holds their final hours.
// A move does not, because no fold changes them, and they are read from both regions.
func ClosedCompleteUntil(c *board.Company, date attendance.Date, closedAt, now time.Time) (board.Completeness, *time.Location) {
	end := board.EndOf(date, c.On(date), Location(c, "", date))
	closed := *c
	closed.Sources = slices.DeleteFunc(slices.Clone(c.Sources), func(s board.Source) bool {
		return s.Name == board.MoveSource || (s.Name == board.RestoreSource && !s.CompleteUntil().Before(end) && closedAt.Before(s.CompleteUntil()))
	})
	return CompleteUntil(&closed, date, now)
}

// NewCompleteness writes the times of a board.Completeness in a time zone.
func NewCompleteness(c board.Completeness, loc *time.Location) Completeness {
	listed := min(len(c.Outstanding), MaxOutstanding)
	shown := Completeness{
		CompleteUntil: LocalTime(c.Until, loc), Complete: c.Complete, ApartUntil: LocalTime(c.Apart, loc),
		Outstanding: make([]Source, listed), More: len(c.Outstanding) - listed,
	}
	for i := range listed {
		shown.Outstanding[i] = NewSource(&c.Outstanding[i], loc)
	}
	return shown
}

// NewSource writes the times of a board.Source in a time zone.
func NewSource(s *board.Source, loc *time.Location) Source {
	shown := Source{
		Source: s.Name, CompleteUntil: LocalTime(s.CompleteUntil(), loc), LastContact: LocalTime(s.LastContact, loc),
		ReportedAt: LocalTime(s.ReportedAt, loc), Waiting: s.Waiting,
	}
	if s.Waiting > 0 {
		shown.Oldest = LocalTime(s.Oldest, loc)
	}
	if s.ClockOffset != nil {
		shown.ClockOffset = new(s.ClockOffset.Round(time.Millisecond).Seconds())
	}
	return shown
}

// LocalTime writes a time with the offset of a zone, in whole seconds. It returns "" for the zero time.
func LocalTime(t time.Time, loc *time.Location) string {
	if t.IsZero() {
		return ""
	}
	return t.In(loc).Truncate(time.Second).Format(time.RFC3339)
}

// Location returns the time zone of a person or a site, or the company's on a date if that name is empty or unknown. If this
// build does not know the company's zone either, it returns UTC.
func Location(c *board.Company, name string, date attendance.Date) *time.Location {
	if name != "" {
		if loc, err := zone.Load(name); err == nil {
			return loc
		}
	}
	loc, err := zone.Load(c.On(date).Zone)
	if err != nil {
		return time.UTC
	}
	return loc
}
