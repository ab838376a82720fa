package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/wages"
)

// wageHistory returns all changes of a person's rates, the oldest first.
func (s *Shop) wageHistory(token, employee string) (all []wages.Change) {
	s.T.Helper()
	line := "GET /v1/wages?employee=" + employee
	for query := ""; ; {
		got := Call[struct {
			Employees []struct {
				History []wages.Change
				Earlier string `json:"earlier_history"`
			}
		}](s, token, line+query, nil, 200).Employees[0]
		all = append(got.History, all...)
		if got.Earlier == "" {
			return all
		}
		query = "&history_cursor=" + got.Earlier
	}
}

func TestNobodyCrowdsAChangeOfARateOut(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	s.given(`POST /v1/wages {"changes":[{"employee":"ben","hourly":40}]}`)
	const rounds = 51
	for range rounds {
		s.given(
			`POST /v1/wages {"changes":[{"employee":"ben","from":"<900>","hourly":50}]}`,
			`POST /v1/wages {"changes":[{"employee":"ben","from":"<900>","remove":true}]}`,
		)
	}
	history := s.wageHistory(s.Token, "ben")
	if len(history) != 2+2*rounds {
		t.Fatalf("the history has %d changes, want %d", len(history), 2+2*rounds)
	}
	if rise := history[1]; fmt.Sprint(rise.Old.Hourly, rise.New.Hourly, " ", rise.By) != "10.00 40.00 olga" {
		t.Errorf("the second change is %+v, want Olga's from 10 to 40", rise)
	}
}

func TestTheHistoryShowsWagesOnlyToThoseWhoMaySeeThem(t *testing.T) {
	t.Parallel()
	s := newFarShop(t) // It has no owner, so its managers read the whole history.
	payroll, manager, operator := s.TokenOf("payroll", "pat"), s.TokenOf("manager", "mia"), s.TokenOf("operator", "root")
	s.wantFormVerdict(payroll, `POST /v1/wages {"changes":[{"employee":"ben","hourly":"7531.86","confirm_amount":true}]}`, "ok")
	s.wantFormVerdict(payroll, `POST /v1/wages {"changes":[{"employee":"ben","hourly":"8642.97"}]}`, "ok")
	s.wantFormVerdict(payroll, `PUT /v1/wages/options {"supplements":{"standby_hours":{"hourly":"9753.18"}}}`, "ok")
	read := func(token, query string) string {
		return string(s.send(token, "GET /v1/history?fresh=1"+query, nil, nil).body)
	}
	const rise = `"old":{"hourly":"7531.86"},"new":{"hourly":"8642.97"}`
	for _, c := range [][3]string{
		{payroll, "&employee=ben", rise}, {payroll, "&employee=ben&kind=wages", rise}, {operator, "", rise}, {operator, "&kind=wages", "9753.18"},
	} {
		if got := read(c[0], c[1]); !strings.Contains(got, c[2]) {
			t.Errorf("the history with %q is %s, want %s in it", c[1], got, c[2])
		}
	}
	for _, query := range []string{"", "&employee=ben", "&employee=ben&kind=wages", "&kind=wages", "&author=pat", "&employee=ben&field=hourly"} {
		if got := read(manager, query); strings.Contains(got, "hourly") || strings.Contains(got, `"kind":"wages"`) {
			t.Errorf("the history with %q shows a manager %s", query, got)
		}
	}
}

func TestAnOwnerCannotSetHerRateThroughACodeForPayroll(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	clerk := s.SessionOf(Call[struct{ Code string }](s, s.Token, "POST /v1/codes", object{"role": "payroll", "subject": "pat"}, 201).Code)
	s.wantFormVerdict(clerk, `POST /v1/wages {"changes":[{"employee":"olga","hourly":99}]}`, "403 self_approval")
	s.wantFormVerdict(clerk, `POST /v1/wages {"changes":[{"employee":"ben","hourly":11}]}`, "ok")
	if by := s.wageHistory(clerk, "ben")[1].By; by != "pat (via olga)" {
		t.Errorf("the change is by %q, want both who may hold the code", by)
	}
}
