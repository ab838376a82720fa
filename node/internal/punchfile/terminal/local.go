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
	// A local time is at most 14 hours from UTC, so the offsets of a day before and a day after it are the only candidates.
	var candidates []time.Time
	for _, days := range []int{-1, 1} {
		_, offset := wall.AddDate(0, 0, days).In(zone).Zone()
		candidates = append(candidates, wall.Add(-time.Duration(offset)*time.Second))
	}
	found := slices.DeleteFunc(slices.Clone(candidates), func(t time.Time) bool { return !asUTC(t.In(zone)).Equal(wall) })

	switch {
	case len(found) == 0:
		return candidates[0], nil
	case found[0].Equal(found[len(found)-1]) || repeated == RepeatedFirst:
		return found[0], nil
	case repeated == RepeatedSecond:
		return found[1], nil
	default:
		return time.Time{}, fmt.Errorf("%w: it is %s or %s", ErrRepeated,
			found[0].In(zone).Format(time.RFC3339), found[1].In(zone).Format(time.RFC3339))
	}
}
