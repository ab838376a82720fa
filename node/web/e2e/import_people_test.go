package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

func TestOneFileBringsPeopleWithManyPINsAndTheirBadges(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	var file strings.Builder
	file.WriteString("Employee ID,Name,Status,PIN,Badge\n")
	// Few PINs are valid, so that the test hashes little. The others count towards the limit of a request all the same.
	for i := range 102 {
		pin := "1"
		if i == 0 || i >= 99 {
			pin = fmt.Sprint(5000 + i)
		}
		fmt.Fprintf(&file, "e%d,Person %[1]d,Active,%s,%d\n", i, pin, 9000+i)
	}
	file.WriteString("e0,Same ID in the second part,Active,4711,\n")

	p := s.open("/board/people", s.token)
	p.hit("Import")
	p.dropFile(file.String())
	p.sees("The badges in “Badge” follow")
	p.hit("Import 4 rows")
	p.sees("Now check the badges")
	p.sees("4 new 98 rows held back")
	p.answer("Nobody has this ID", "Import them anyway")
	p.sees("102 new")
	p.saves("Import 102 rows")
	for employee, pin := range map[string]string{"e0": "5000", "e99": "5099", "e100": "5100", "e101": "5101"} {
		s.has("/v1/employees/"+employee+"?fresh=1", "has_pin", "true")
		if got := api[object](s, s.TokenOf("kiosk", "door"), "POST /v1/people/"+employee+"/pin", object{"pin": pin}, 200); got["match"] != true {
			t.Errorf("the PIN %s of %s gives %v, want a match", pin, employee, got)
		}
	}
	if got := apitest.Stored[object](s.Shop, "badges")[0]; got["badge"] != "9000" || got["employee"] != "e0" {
		t.Errorf("the first badge is %v, want 9000 for e0", got)
	}
	api[object](s, s.token, "POST /v1/roster/employees?part=1", object{"employee": "bo", "name": "Bo"}, 400)
	for _, query := range []string{"part_rows=5", "part=1&part_rows=0", "part=1&part_rows=101"} {
		if got := api[object](s, s.token, "POST /v1/roster/employees?"+query, []byte(file.String()), 400); got["field"] != "part_rows" {
			t.Errorf("%s: got %v, want a refusal that names part_rows", query, got)
		}
	}

	p.open(s.URL() + "/board/settings/patterns")
	p.hit("Import assignments")
	p.dropFile("Employee ID,Work pattern,From\ne0,early," + s.DateIn(1) + "\n")
	p.hit("Import 1 row")
	p.sees("1 row imported")
}
