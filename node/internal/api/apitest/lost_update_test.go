package apitest

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestSimultaneousSettingsBothApply(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	for round := range 6 {
		preset, day := []string{"california", "germany"}[round%2], []string{"tuesday", "friday"}[round%2]
		var both sync.WaitGroup
		for _, body := range []object{{"preset": preset}, {"week_start": day}} {
			both.Go(func() {
				if got := s.send(s.Token, "PUT /v1/company", body, nil); got.status != 200 {
					t.Errorf("%v: got %d %s", body, got.status, got.body)
				}
			})
		}
		both.Wait()
		s.wantView(shown("/v1/company?fresh=1", "week_start"), day)
		if pay := Stored[attendance.Settings](s, "settings")[0].Pay; pay == nil || (len(pay.OvertimeTiers) > 0) != (preset == "california") {
			t.Errorf("round %d: the pay rules are %+v, want those of %s", round, pay, preset)
		}
	}
}

func TestAStaleSaveIsRefused(t *testing.T) {
	longtest.Keep(t, "it is the main path of If-Match")
	t.Parallel()
	const allowance = ` {"allowances":[{"kind":"leave","days":%d}]}`
	s := newFarShop(t)
	for _, r := range []struct{ name, read, member, save string }{
		{"company", "/v1/company?fresh=1", "name", `PUT /v1/company {"name":"%d"}`},
		{"employee", "/v1/employees/ben?fresh=1", "name", `PUT /v1/employees/ben {"name":"%d"}`},
		{"allowances", "/v1/leave-allowances", "allowances.0.days", "PUT /v1/leave-allowances" + allowance},
		{"personal allowances", "/v1/employees/ben/leave-allowances", "allowances.0.days", "PUT /v1/employees/ben/leave-allowances" + allowance},
		{"settings", "/v1/roster/settings?fresh=1", "entries.0.calendar", `POST /v1/roster/settings?rebuild=1 {"zone":"UTC","calendar":"%d"}`},
		{"schedules", "/v1/roster/schedules?fresh=1", "entries.0.weekly_target_minutes", schedule("early", "02:00", `,"weekly_target_minutes":%d`)},
	} {
		s.sub(r.name, func(s *Shop) {
			current := func() []string {
				got := s.send(s.Token, "GET "+r.read, nil, nil)
				if got.header.Get("ETag") == "" {
					s.T.Fatalf("GET %s: got %d without an ETag", r.read, got.status)
				}
				return got.header.Values("ETag")
			}
			save := func(value int, tag []string, stored int) {
				s.T.Helper()
				line, body := s.request(fmt.Sprintf(r.save, value))
				got := s.send(s.Token, line, body, http.Header{"If-Match": tag})
				code := decode[struct{ Code string }](s, line, got).Code
				if stale := value != stored; (stale && (got.status != 412 || code != "conflict")) || (!stale && got.status >= 300) {
					s.T.Errorf("saving %d with If-Match %v (stale: %t): got %d %s", value, tag, stale, got.status, got.body)
				}
				s.wantView(shown(r.read, r.member), fmt.Sprint(stored))
			}
			first := current()
			save(21, first, 21)
			save(21, first, 21) // a retry after a lost response
			save(22, first, 21)
			save(23, current(), 23)
			save(24, []string{"*"}, 24)
			save(25, nil, 25)
		})
	}
}
