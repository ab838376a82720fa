package config

import (
	"strings"
	"testing"
	"time"
)

func TestAWrongMailSettingIsNamed(t *testing.T) {
	for setting, spoil := range map[string]func(*Mail){
		"--mail-server: is":    func(m *Mail) { m.Server = "" },
		"--mail-server: must":  func(m *Mail) { m.Server = "smtp.example.com" },
		"--mail-from":          func(m *Mail) { m.From = "Punchclock" },
		"--mail-tls":           func(m *Mail) { m.TLS = "none" },
		"--mail-user":          func(m *Mail) { m.User = "clock" },
		"--mail-base-url":      func(m *Mail) { m.BaseURL = "clock.example.com" },
		"--mail-interval":      func(m *Mail) { m.Interval = 0 },
		"--mail-rate":          func(m *Mail) { m.Rate = -1 },
		"--mail-company-limit": func(m *Mail) { m.CompanyLimit = -1 },

		"--mail-oauth-token-url: must":  func(m *Mail) { m.OAuthTokenURL = "http://login.example/token" },
		"--mail-oauth-token-url: needs": func(m *Mail) { m.OAuthTokenURL = "https://login.example/token" },
	} {
		m := Mail{Server: "smtp.example.com:587", From: "clock@example.com", TLS: "starttls", Interval: time.Minute}
		spoil(&m)
		var wrong problems
		if m.check(&wrong, "https://clock.example.com"); len(wrong) != 1 || !strings.HasPrefix(wrong[0].Error(), setting) {
			t.Errorf("%+v: got %v, want only %s", m, wrong, setting)
		}
	}
}
