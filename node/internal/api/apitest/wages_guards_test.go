package apitest

import (
	"fmt"
	"testing"
)

func TestAnUnusualRateAndAClosedRunsRateNeedAConfirmation(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	s.given(`POST /v1/wages {"changes":[{"employee":"ben","from":"<-2>","hourly":11}]}`)
	s.closeDays("first", -7, -5, true)
	key := s.newKey(s.Token, "manage_wages")
	for _, token := range []string{s.Token, key, s.TokenOf("payroll", "pat"), s.TokenOf("operator", "root")} {
		for changes, want := range map[string]string{
			`{"employee":"mia","hourly":12},{"employee":"max","hourly":62400}`: "409 changes[1].confirm_amount",
			`{"employee":"ben","from":"<0>","hourly":110}`:                     "409 changes[0].confirm_amount",
			`{"employee":"ben","remove":true}`:                                 "409 changes[0].confirm_closed",
			`{"employee":"ben","hourly":12,"confirm_amount":true}`:             "409 changes[0].confirm_closed",
		} {
			s.wantFormVerdict(token, `POST /v1/wages {"changes":[`+changes+`]}`, want)
		}
	}
	s.wantView(ratesOf("mia"), "")
	s.wantView(ratesOf("ben"), "10.00, <-2> 11.00")

	s.given(
		`POST /v1/wages {"changes":[{"employee":"ben","from":"<-2>","remove":true}]}`, // no closed run uses it
		`POST /v1/wages {"changes":[{"employee":"ben","remove":true,"confirm_closed":true}]}`,
		`POST /v1/wages {"changes":[{"employee":"max","hourly":62400,"confirm_amount":true}]}`,
		`POST /v1/wages {"changes":[{"employee":"max","hourly":62400}]}`,
	)
	audited := s.column(`SELECT subject || ' ' || substring(document FROM '"confirm_\w+":true') FROM audit
		WHERE company_id = $1 AND document LIKE '%"confirm\_%' ORDER BY 1`)
	if want := `[ben wages "confirm_closed":true max wages "confirm_amount":true]`; fmt.Sprint(audited) != want {
		t.Errorf("the audit log has the confirmations %s, want %s", audited, want)
	}
}

func TestAFileOfRatesAsksWhatAFormAsks(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	s.closeDays("first", -7, -5, true)
	for _, step := range []struct {
		hourly     string
		options    []string
		open, want string
	}{
		{"12", nil, "[rate_begins[2]]", "10.00"},
		{"12", []string{"answer=rate_begins=correct"}, "[closed_rate[2]]", "10.00"},
		{"12", []string{"answer=rate_begins=correct", "answer=closed_rate=keep"}, "[]", "12.00"},
		{"13", []string{"answer=rate_begins=today"}, "[]", "12.00, <0> 13.00"},
		{"13", nil, "[]", "12.00, <0> 13.00"},
		{"1350", []string{"date=<3>"}, "[unusual_rate[2]]", "12.00, <0> 13.00"},
		{"1350", []string{"date=<3>", "answer=unusual_rate=keep"}, "[]", "12.00, <0> 13.00, <3> 1350.00"},
	} {
		got := s.importFile(ratesFile, "Name,Hourly rate\nBEN,"+step.hourly, step.options...)
		if open := fmt.Sprint(got.open()); open != step.open {
			t.Errorf("the rate %s with %q leaves %s open, want %s", step.hourly, step.options, open, step.open)
		}
		s.wantView(ratesOf("ben"), step.want)
	}
}
