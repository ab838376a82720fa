package table

import (
	"errors"
	"io"
	"strconv"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestTheRotaIsReadOnlyAsFarAsNeeded(t *testing.T) {
	t.Parallel()
	roster := make([]RosterName, 2*planPeople)
	for i := range roster {
		roster[i].ID = strconv.Itoa(i)
	}
	for _, c := range []struct {
		siteZone      string
		people, reads int
		err           error
	}{
		{"UTC", 200, 0, nil},
		{"Asia/Tokyo", 1, 1, nil},
		{"Asia/Tokyo", 200, 4, nil},
		{"Asia/Tokyo", 200, 1, io.ErrUnexpectedEOF},
	} {
		reads := 0
		people := TimecardPeople{
			Load: func() ([]RosterName, error) { return roster, nil },
			LoadCompany: func() (TimecardCompany, error) {
				workplace := &attendance.Workplace{Sites: []attendance.Site{{ID: "far", Zone: c.siteZone}}}
				return TimecardCompany{Settings: []attendance.Settings{{Zone: "UTC", Workplace: workplace}}}, nil
			},
			LoadPlan: func(q PlanQuery) (page PlanPage, err error) {
				reads++
				if q.Employee == "" && q.Cursor == "" {
					page.Next = "second"
				}
				return page, c.err
			},
		}
		for i := range 2 * c.people {
			people.ZoneAt(roster[i/2].ID, "", time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC))
		}
		if reads != c.reads || !errors.Is(people.Err, c.err) {
			t.Errorf("%+v: got %d reads and the error %v", c, reads, people.Err)
		}
	}
}
