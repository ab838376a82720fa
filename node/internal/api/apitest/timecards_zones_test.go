package apitest

import (
	"fmt"
	"strings"
	"testing"
)

func TestAFileIsReadInTheZoneOfThePlannedSite(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	Call[object](s, s.Token, "PUT /v1/company", object{"workplace": object{
		"sites": []object{{"site": "pier", "name": "Old Pier"}, {"site": "far", "name": "Far", "zone": "Asia/Kathmandu"}},
	}}, 200)
	date := s.DateIn(-4)
	shift := object{"start": "22:00", "end": "06:00", "site": "far"}
	Call[object](s, s.Token, "POST /v1/shifts?rebuild=1", object{"changes": []object{{"employee": "anna", "date": date, "shift": shift}}}, 204)
	for _, layout := range []string{
		"employee,date,in,out\nanna,%[1]s,22:00,06:00\nanna,%[3]s,08:00,16:00\n",
		"employee,time,kind\nanna,%[1]s 22:00,in\nanna,%[2]s 06:10,out\nanna,%[2]s 20:00,in\nanna,%[2]s 21:00,out\n",
	} {
		file := fmt.Sprintf(layout, date, s.DateIn(-3), s.DateIn(-2))
		read := Call[struct{ Punches []struct{ Zone string } }](s, s.Token, "POST /v1/punch-files", []byte(file), 200)
		for i := range 4 {
			if got := read.Punches[i].Zone; (got == "Asia/Kathmandu") != (i < 2) {
				t.Errorf("the API reads punch %d of %q in %s", i, file, got)
			}
		}
		if said := importText(s, file, "--dry-run --each"); strings.Count(said, "+05:45") != 2 {
			t.Errorf("the command says %s about %q, want two punches in Kathmandu", said, file)
		}
	}
}
