package apitest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// importSays sends a file, and checks that the printed response contains a text.
func importSays(t *testing.T, s *Shop, path, file string, status int, want string) {
	t.Helper()
	if got := fmt.Sprint(Call[object](s, s.Token, "POST /v1/roster/"+path, []byte(file), status)); !strings.Contains(got, want) {
		t.Errorf("%q to %s gives %s, want %s", file, path, got, want)
	}
}

func TestACompanyRemembersItsAnswers(t *testing.T) {
	longtest.Keep(t, "it is the main path of importing staff")
	t.Parallel()
	s := newShop(t, "anna")
	const file = "employee,name,Last day,Status\nben,Ben,,Active\ncleo,Cleo,,T\n"
	importSays(t, s, "employees?dry_run=1&means=Status:T=skip", file, 200, "created:1")
	importSays(t, s, "employees", file, 200, "required:true")

	path := filepath.Join(t.TempDir(), "staff.csv")
	s.must(os.WriteFile(path, []byte(file), 0o600))
	s.Run("employee", "import", path, s.database(), "--company="+s.Company, "--means", "Status:T=skip")
	importSays(t, s, "employees", file, 200, "by:memory meaning:skip")
	importSays(t, s, "employees?means=Status:T=left", file, 200, "needs_last_day")

	// Once the last day is stored, the same file neither fails nor takes her back.
	importSays(t, s, "employees", "employee,name,Last day\ncleo,Cleo,2026-01-31", 200, "created:1")
	importSays(t, s, "employees", file, 200, "unchanged:2")

	kiosk := s.TokenOf("kiosk", "door")
	list := Call[struct{ Answers []object }](s, kiosk, "GET /v1/import-answers", nil, 200).Answers
	if len(list) != 1 || list[0]["meaning"] != "left" {
		t.Errorf("the answers are %v, want only the latest", list)
	}
	none := object{"answers": []object{}}
	Call[object](s, s.TokenOf("employee", "anna"), "GET /v1/import-answers", nil, 403)
	Call[object](s, kiosk, "PUT /v1/import-answers", none, 403)
	Call[object](s, s.Token, "PUT /v1/import-answers", none, 204)
	importSays(t, s, "employees", file, 200, "required:true")
}

func TestTheOldestAnswersMakeRoom(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	var many []object
	for i := range 500 {
		many = append(many, object{"topic": "employment", "header": strings.Repeat("h", 100), "value": fmt.Sprint(i), "meaning": "left"})
	}
	Call[object](s, s.Token, "PUT /v1/import-answers", object{"answers": many}, 413)
	Call[object](s, s.Token, "POST /v1/import-answers", object{"answers": many}, 204)
	list := Call[struct{ Answers []object }](s, s.Token, "GET /v1/import-answers", nil, 200).Answers
	if len(list) < 300 || list[0]["value"] == "0" || list[len(list)-1]["value"] != "499" {
		t.Errorf("%d answers are kept, want the newest that fit", len(list))
	}
}

func TestImportsKnowTheSitesAndZonesOfEachDate(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	workplace := object{"sites": []object{{"site": "muc", "name": "Munich", "calendar": "bavaria"}, {"site": "ber", "name": "Berlin"}}}
	s.Post("/v1/roster/settings?rebuild=1", []object{
		{"zone": "Asia/Tokyo", "effective_from": "2025-01-01"}, {"zone": "Europe/Berlin", "effective_from": "2025-07-01", "workplace": workplace},
	})
	if got := Call[object](s, s.Token, "POST /v1/roster/holidays", []byte("calendar,date,name\nbavaria,2099-01-06,Epiphany"), 200); got["warnings"] != nil {
		t.Errorf("a holiday in a site's calendar gives %v, want no warning", got)
	}

	const file = "employee,name,Start date,Outlet\nann,Ann,2025-03-01,Munich\nben,Ben,2025-08-01,B2\n"
	importSays(t, s, "employees", file, 200, "suggestion:muc")
	importSays(t, s, "employees?means=Outlet:Munich=muc&means=Outlet:B2=Berlin", file, 200, "created:2")
	got := fmt.Sprint(Call[object](s, s.Token, "GET /v1/roster/employees?fresh=1", nil, 200), Call[object](s, s.Token, "GET /v1/employees/ann?fresh=1", nil, 200))
	for _, want := range []string{"2025-02-28T15:00:00", "2025-07-31T22:00:00", "2025-03-01", "muc"} {
		if !strings.Contains(got, want) {
			t.Errorf("the people are %s, want %s", got, want)
		}
	}
}
