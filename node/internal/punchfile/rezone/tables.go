package rezone

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Zones returns the zones of a company and of its sites in all versions of its settings, and the given zones of its people.
func Zones(versions []attendance.Settings, personal ...string) []string {
	names := slices.Clone(personal)
	for i := range versions {
		names = append(names, versions[i].Zone)
		if workplace := versions[i].Workplace; workplace != nil {
			for j := range workplace.Sites {
				names = append(names, workplace.Sites[j].Zone)
			}
		}
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}

// OutdatedOffsets returns the offsets from UTC that an older table gives one of the zones around some work dates, at a time when
// the current table gives another. If there are none, no punch of those dates can be misplaced.
func OutdatedOffsets(zones []string, from, to attendance.Date) (offsets []time.Duration) {
	// A time zone and a night shift can each move the time of a work date by one date in UTC.
	start := (from - 2).Time()
	end := (to + 3).Time()
	older := zone.Known()[1:]
	for _, name := range zones {
		current, err := zone.Load(name)
		if err != nil {
			continue // a newer node has stored this name, so no older table has it
		}
		for _, table := range older {
			if old, err := table.Load(name); err == nil {
				offsets = append(offsets, differences(old, current, start, end)...)
			}
		}
	}
	slices.Sort(offsets)
	return slices.Compact(offsets)
}

// differences returns the offsets that old has between two instants while current has another. It leaves out zero, as shows does.
func differences(old, current *time.Location, start, end time.Time) (offsets []time.Duration) {
	for at := start; at.Before(end); {
		_, was := at.In(old).Zone()
		if _, is := at.In(current).Zone(); was != is && was != 0 {
			offsets = append(offsets, time.Duration(was)*time.Second)
		}

		next := end
		for _, loc := range []*time.Location{old, current} {
			_, change := at.In(loc).ZoneBounds()
			if !change.IsZero() && !change.After(at) {
				change = at.Add(time.Hour) // on the last day of a leap year, Go returns an end that has passed
			}
			if !change.IsZero() && change.Before(next) {
				next = change
			}
		}
		at = next
	}
	return offsets
}

// outdatedTable returns the release of the table with which a punch was imported in a zone, if the current table puts its file's
// local time at another instant. Otherwise it returns "".
func outdatedTable(p *attendance.Punch, name string) string {
	for i, table := range zone.Known() {
		loc, err := table.Load(name)
		if err != nil || !shows(p.At.In(loc), fileTime(p)) {
			continue
		}
		if i == 0 {
			return "" // the newest table is the current one
		}
		return table.Version
	}
	return ""
}

// fileTime returns the local time that the file of an imported punch showed, as if it were in UTC.
func fileTime(p *attendance.Punch) time.Time { return punch.ID(p.ID).Time().UTC() }

// shows reports whether a local clock shows the same as a clock in UTC. A table that equals UTC proves nothing, because every
// live punch would match it.
func shows(local, utc time.Time) bool {
	_, offset := local.Zone()
	return offset != 0 && local.Unix()+int64(offset) == utc.Unix()
}
