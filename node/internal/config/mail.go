package config

import (
	"net"
	"net/mail"
	"net/url"
	"strings"
	"time"
)

// Mail is the SMTP server for notifications. Its zero value sends none.
type Mail struct {
	Server       string        `help:"Address (host:port) of the SMTP server for notifications. Without it no e-mail is sent."`
	From         string        `help:"Sender of the notifications, such as 'Punchclock <clock@example.com>'."`
	TLS          string        `help:"Encryption: starttls (usually port 587), implicit (port 465), or none for a server on loopback." default:"starttls"`
	CAFile       string        `help:"PEM file with the CA certificates that verify the SMTP server. The default is the system's." type:"path"`
	User         string        `help:"User name at the SMTP server."`
	PasswordFile string        `help:"File that holds the password of --mail-user. With OAuth it holds the client secret, and on a second line the refresh token if there is one." type:"path"`
	BaseURL      string        `help:"Base URL of the links in messages. The default is --public-url."`
	Interval     time.Duration `help:"Pause between two searches for due notifications. Everything that one search finds for a person goes into one message." default:"2m"`

	Rate         int `help:"Most messages a minute from this node. 0 means no limit."`
	CompanyLimit int `help:"Most messages an hour for one company, from all nodes. Each of four kinds of message has this limit to itself: invitations, sign-in codes, warnings about new devices, and all other notifications. 0 means no limit." default:"2000"`

	OAuthTokenURL string `name:"oauth-token-url" help:"OAuth token endpoint. With it --mail-user logs in by XOAUTH2."`
	OAuthClientID string `name:"oauth-client-id" help:"Client id at --mail-oauth-token-url."`
	OAuthScope    string `name:"oauth-scope" help:"Scopes to request when there is no refresh token, separated by spaces."`
}

func (m *Mail) check(wrong *problems, publicURL string) {
	if m.Server == "" {
		if m.From+m.User+m.PasswordFile+m.CAFile+m.BaseURL+m.OAuthTokenURL+m.OAuthClientID+m.OAuthScope != "" {
			wrong.add("mail-server", "is required with the other --mail settings")
		}
		return
	}
	if host, port, err := net.SplitHostPort(m.Server); err != nil || host == "" || port == "" {
		wrong.add("mail-server", "must be host:port, such as smtp.example.com:587")
	}
	if _, err := mail.ParseAddress(m.From); err != nil {
		wrong.add("mail-from", "must be one address such as clock@example.com, is %q", m.From)
	}
	if m.TLS != "starttls" && m.TLS != "implicit" && (m.TLS != "none" || !Loopback(m.Server)) {
		wrong.add("mail-tls", "must be starttls, implicit, or none for a server on loopback; is %q", m.TLS)
	}
	if (m.User == "") != (m.PasswordFile == "") {
		wrong.add("mail-user", "must be given together with --mail-password-file")
	}
	u, err := url.Parse(m.BaseURL)
	valid := err == nil && u.Host != "" && (u.Scheme == "http" || u.Scheme == "https") && !strings.ContainsAny(m.BaseURL, "?#<> ")
	if !valid && (m.BaseURL != "" || publicURL == "") {
		wrong.add("mail-base-url", "must be a URL such as https://clock.example.com, or empty with --public-url; is %q", m.BaseURL)
	}
	if m.Interval < time.Second || m.Interval > time.Hour {
		wrong.add("mail-interval", "must be 1s to 1h, is %s", m.Interval)
	}
	if m.Rate < 0 {
		wrong.add("mail-rate", "must not be negative, is %d", m.Rate)
	}
	if m.CompanyLimit < 0 {
		wrong.add("mail-company-limit", "must not be negative, is %d", m.CompanyLimit)
	}
	m.checkOAuth(wrong)
}

func (m *Mail) checkOAuth(wrong *problems) {
	switch u, err := url.Parse(m.OAuthTokenURL); {
	case m.OAuthTokenURL+m.OAuthClientID+m.OAuthScope == "":
	case err != nil || u.Host == "" || (u.Scheme != "https" && (u.Scheme != "http" || !Loopback(u.Host))):
		wrong.add("mail-oauth-token-url", "must be an https URL, is %q", m.OAuthTokenURL)
	case m.OAuthClientID == "" || m.User == "":
		wrong.add("mail-oauth-token-url", "needs --mail-oauth-client-id, --mail-user and --mail-password-file")
	}
}
