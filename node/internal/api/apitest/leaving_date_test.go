package apitest

import (
	"os"
	"path/filepath"
	"testing"
)

func TestALeavingDateNeedsNoName(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cy")
	last := s.DateIn(9)
	type result struct {
		Changed int
		Refused []struct{ Field string }
	}
	for _, body := range []any{
		[]object{{"employee": "ana", "active_to": last}, {"employee": "nobody", "active_to": last}},
		[]byte("Employee ID,Leaving date\nben," + last + "\nnobody," + last),
	} {
		got := Call[result](s, s.Token, "POST /v1/roster/employees", body, 200)
		if got.Changed != 1 || len(got.Refused) != 1 || got.Refused[0].Field != "name" {
			t.Errorf("%s: got %+v, want one change, and the new person refused for lack of a name", body, got)
		}
	}
	Call[any](s, s.Token, "POST /v1/roster/employees?ids_from_names=1", []byte("team,active_to\nFloor,"+last), 400)

	file := filepath.Join(t.TempDir(), "leavers.csv")
	s.must(os.WriteFile(file, []byte("employee,active_to\ncy,"+last), 0o600))
	s.Run("employee", "import", file, "--company="+s.Company, s.database())

	stored := Stored[map[string]string](s, "employees")
	for i, name := range []string{"ANA", "BEN", "CY"} {
		if len(stored) != 3 || stored[i]["name"] != name || stored[i]["active_to"] == "" {
			t.Fatalf("the roster is %v, want three people, and %s with a leaving date", stored, name)
		}
	}
}
