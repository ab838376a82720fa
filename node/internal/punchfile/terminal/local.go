package terminal

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

// Repeated says how to read a local time that occurs twice, in the hour in which clocks are set back.
type Repeated string

// The choices. A file does not say which occurrence it means, so a person must choose.
const (
	RepeatedRefuse Repeated = "refuse"
	RepeatedFirst  Repeated = "first"
	RepeatedSecond Repeated = "second"
)

// ErrRepeated says that a local time exists twice.
var ErrRepeated = errors.New("the zone has this local time twice")

// instant returns the instant at which clocks in the zone show local. The location of local is ignored.
//
// A time in the hour that clocks skip comes from a terminal that has not been set forward yet. The offset from before the
// change is right for it, so 02:30 becomes 03:30.
func instant(local time.Time, zone *time.Location, repeated Repeated) (time.Time, error) {
	wall := asUTC(local)
	var found []time.Time
	offsets := offsetsAround(wall, zone)
	for _, offset := range offsets {
		t := wall.Add(-time.Duration(offset) * time.Second)
		if _, there := t.In(zone).Zone(); there == offset {
			found = append(found, t)
		}
	}
	slices.SortFunc(found, time.Time.Compare)
	switch {
	case len(found) == 0:
		return wall.Add(-time.Duration(offsets[0]) * time.Second), nil
	case len(found) == 1 || repeated == RepeatedFirst:
		return found[0], nil
	case repeated == RepeatedSecond:
		return found[len(found)-1], nil
	default:
		return time.Time{}, fmt.Errorf("%w: it is %s or %s", ErrRepeated,
			found[0].In(zone).Format(time.RFC3339), found[len(found)-1].In(zone).Format(time.RFC3339))
	}
}

// offsetsAround returns the different offsets of the zone within a day of an instant, in the order of time. A local time
// is at most 14 hours from UTC.
func offsetsAround(at time.Time, zone *time.Location) (list []int) {
	for t := at.Add(-24 * time.Hour).In(zone); ; {
		if _, offset := t.Zone(); !slices.Contains(list, offset) {
			list = append(list, offset)
		}
		_, end := t.ZoneBounds()
		if end.IsZero() || end.After(at.Add(24*time.Hour)) {
			return list
		}
		t = end
	}
}
