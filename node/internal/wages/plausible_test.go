package wages

import (
	"encoding/json/v2"
	"testing"
)

func TestSlipsAreUnusualAndWagesAreNot(t *testing.T) {
	const waiter = `[{"hourly":"14.50"}]`
	for _, c := range []struct {
		currency, stored, rate string
		unusual                bool
	}{
		{"USD", `[]`, `{"hourly":62400}`, true},
		{"", `[]`, `{"hourly":1450}`, true},
		{"CNY", `[]`, `{"hourly":6000}`, true},
		{"JPY", `[]`, `{"hourly":280000}`, true},
		{"EUR", `[]`, `{"salary":14.5,"per":"month"}`, true},
		{"EUR", `[]`, `{"salary":3200,"per":"month","hourly":3200}`, true},
		{"EUR", `[{"hourly":0}]`, `{"hourly":3200}`, true},
		{"EUR", waiter, `{"hourly":145}`, true},
		{"EUR", waiter, `{"hourly":1.45}`, true},
		{"EUR", waiter, `{"salary":2500,"per":"year"}`, true},

		{"USD", `[]`, `{"salary":62400,"per":"year"}`, false},
		{"EUR", `[]`, `{"salary":150,"per":"month"}`, false},
		{"EUR", `[]`, `{"hourly":180}`, false},
		{"KWD", `[]`, `{"salary":75,"per":"month"}`, false},
		{"INR", `[]`, `{"salary":9000,"per":"month"}`, false},
		{"JPY", `[]`, `{"hourly":1200}`, false},
		{"VND", `[]`, `{"hourly":62400}`, false},
		{"EUR", waiter, `{"hourly":0}`, false},
		{"EUR", waiter, `{"salary":3200,"per":"month","hourly":0}`, false},
		{"EUR", waiter, `{"from":"2027-01-01"}`, false},
		{"EUR", `[{"hourly":900}]`, `{"hourly":950}`, false},
	} {
		var stored Rates
		var rate Rate
		if json.Unmarshal([]byte(c.stored), &stored) != nil || json.Unmarshal([]byte(c.rate), &rate) != nil {
			t.Fatalf("cannot read %+v", c)
		}
		if got := stored.Unusual(&rate, &Options{Currency: c.currency}); got != c.unusual {
			t.Errorf("%s in %q beside %s: unusual is %t, want %t", c.rate, c.currency, c.stored, got, c.unusual)
		}
	}
}
