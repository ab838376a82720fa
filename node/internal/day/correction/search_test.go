package correction

import (
	"bytes"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// TestABoundedReadFoldsLikeAllCorrections in package store tries the search as a whole. These are the links that its seeds
// seldom depend on.
func TestASearchAsksForTheCorrectionsOfAFarDay(t *testing.T) {
	const near, far attendance.Date = 20_000, 19_000
	const secondsPerDay = 24 * 60 * 60
	idOn := func(d attendance.Date) attendance.ID { return attendance.ID(punch.IDAt(d.Time())) }
	shift := func(days int64) attendance.Correction {
		return attendance.Correction{
			ID: idOn(near), Op: attendance.OpShift, Decision: attendance.Accepted, WorkDate: far,
			From: far.Time(), Until: (far + 1).Time(), BySeconds: days * secondsPerDay,
		}
	}
	for name, c := range map[string]struct {
		corrections []attendance.Correction
		want        bool
	}{
		"an added punch with an id of that day": {[]attendance.Correction{{ID: idOn(far), Op: attendance.OpAdd, At: near.Time()}}, true},
		"a punch that is added on that day":     {[]attendance.Correction{{ID: idOn(near), Op: attendance.OpAdd, At: far.Time()}}, true},
		"two shifts that add up":                {[]attendance.Correction{shift(500), shift(500)}, true},
		"a shift that falls short":              {[]attendance.Correction{shift(500)}, false},
		"a void of a punch of that day":         {[]attendance.Correction{{ID: idOn(near), Op: attendance.OpVoid, Target: idOn(far)}}, false},
	} {
		search := NewSearch(Days{near - 20, near + 5})
		for i := range c.corrections {
			search.Add(&c.corrections[i])
		}
		other := idOn(far)
		got := slices.ContainsFunc(search.Next().Targets, func(ids IDs) bool {
			return bytes.Compare(ids.First[:], other[:]) <= 0 && bytes.Compare(other[:], ids.Last[:]) <= 0
		})
		if got != c.want {
			t.Errorf("%s: asked for the corrections of that day's punches: got %t, want %t", name, got, c.want)
		}
	}
}
