package apitest

import (
	"testing"
	"time"
)

func TestAManagersOwnPunchIsFlaggedHoweverSheSignedIn(t *testing.T) {
	t.Parallel()
	// A late punch for someone else also names the person behind a work account.
	for kind, subjects := range map[string]map[string]string{
		"link":  {"ana": "ana", "ben": "ana"},
		"claim": {"ana": "idp|ana", "ben": "idp|ana (via ana)"},
	} {
		s := newShop(t, "ana", "ben")
		s.OpenSites("ana/venice/bar", "ben/venice/bar")
		token := s.signIns("manager", "ana")[kind]
		morningInHawaii, err := time.Parse(time.RFC3339, s.DateIn(-3)+"T20:00:00Z")
		s.must(err)
		for employee, verdict := range map[string]string{"ana": "not_at_kiosk", "ben": "none"} {
			s.Punch(token, employee, "in", morningInHawaii)
			day := "/v1/employees/" + employee + "/days/<-3>/explanation"
			s.wantView(shown(day, "punches.0.place.verdict", "punches.0.sender.subject"), verdict+" "+subjects[employee])
		}
	}
}
