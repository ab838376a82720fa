package rosterfile

import (
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// describe shows an entry as it was understood, so that a person can check names and dates in a dry run. days is the
// length of an absence. A PIN is never shown.
func describe(entry any, days int, loc *time.Location) string {
	when := func(set bool, format string, values ...any) string {
		if !set {
			return ""
		}
		return fmt.Sprintf(format, values...)
	}
	span := func(from, to time.Time) string {
		return when(from.Unix() > 0, " from %s", attendance.DateOf(from.In(loc))) + when(!to.IsZero(), " to %s", attendance.DateOf(to.Add(-1).In(loc)))
	}
	const removed = ", removed"
	switch e := entry.(type) {
	case *roster.Employee:
		if own, err := zone.Load(e.Zone.Value); e.Zone.Value != "" && err == nil {
			loc = own
		}
		return e.ID + when(e.Name != "", " %q", e.Name) + when(e.Team.Value != "", " in %q", e.Team.Value) + span(e.ActiveFrom.Value, e.ActiveTo.Value) +
			when(e.Site.Value != "", ", at %q", e.Site.Value) + when(e.Jobs.Value != "", ", as %q", e.Jobs.Value) +
			when(e.SiteFrom != 0, " from %s", e.SiteFrom) +
			when(e.FlexitimeFrom.Value != 0, ", flexitime %s on %s", time.Duration(e.Flexitime.Value)*time.Second, e.FlexitimeFrom.Value)
	case *roster.Badge:
		return fmt.Sprintf("%s of %q", e.Badge, e.Employee) + span(e.From, e.To) + when(e.Remove, removed)
	case *roster.Assignment:
		return fmt.Sprintf("%s on %q from %s", e.Employee, e.Schedule, e.From) + when(e.Remove, removed)
	case *roster.Holiday:
		return fmt.Sprintf("%s %q (%s) in %q", e.Date, e.Name, e.Part, e.Calendar) + when(e.Remove, removed)
	case *roster.Absence:
		return fmt.Sprintf("%s %q (%s%s) %s", e.Employee, e.Kind, when(e.Minutes > 0, "%d ", e.Minutes), e.Part, e.Date) +
			when(days > 1, " to %s", e.Date+attendance.Date(days-1)) + when(e.Remove, removed)
	case *attendance.Schedule:
		return fmt.Sprintf("%q from %s", e.Name, e.EffectiveFrom)
	default:
		return fmt.Sprintf("settings from %s", entry.(*attendance.Settings).EffectiveFrom)
	}
}
