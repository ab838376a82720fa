package e2e_test

import (
	"slices"
	"strconv"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

func TestMakeUpWorkingDaysAreAddedAndPreviewed(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true}, 200)
	added := api[struct {
		Missing []int `json:"missing_years"`
	}](s, s.token, "POST /v1/company/holidays?impact=1", object{"country": "CN"}, 200)
	if !slices.Contains(added.Missing, s.now.Year()+2) {
		t.Errorf("the missing years are %v, want the year after next among them", added.Missing)
	}

	p := s.open("/board/settings", s.token)
	p.hit("Holidays")
	p.hit("Add by country")
	p.enter("Country or region", "CN")
	p.sees(strconv.Itoa(slices.Max(added.Missing)) + " are missing")
	p.hit("Add")
	p.await(`!document.querySelector("dialog[open]")`)

	p.hit("Add holiday")
	p.enter("Name", "Stocktaking")
	p.enter("Date", "2090-10-06")
	p.enter("Time off", "as_monday")
	p.hit("Add")
	p.sees("must be a Saturday or Sunday")
	p.enter("Date", "2090-10-07")
	p.hit("Add")
	p.await(`!document.querySelector("dialog[open]")`)
	type entry struct{ Date, Part string }
	if got := apitest.Stored[entry](s.Shop, "holidays"); !slices.Contains(got, entry{"2090-10-07", "as_monday"}) {
		t.Errorf("the calendar has %v, want 2090-10-07 as on Monday", got)
	}

	p.hit("Import file")
	p.dropFile("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20901014\nSUMMARY:国庆节（班）\nEND:VEVENT\nEND:VCALENDAR\n")
	p.await(`/Oct.*2090国庆节（班）Working day, as on Friday/.test(document.querySelector(".import-preview")?.textContent)`)
	p.sound()
}
