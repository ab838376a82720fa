package rota

import (
	"cmp"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// The days before and after today that a calendar covers.
const (
	CalendarBack  = 14
	CalendarAhead = 90
)

// Link is what is stored of a person's calendar link. The zero value is no link.
type Link struct {
	Hash   string    `json:"hash,omitempty"`
	MadeAt time.Time `json:"made_at,omitzero"`
}

// HashKey returns the stored form of a link's key. The key has 256 random bits, so a fast hash is enough.
func HashKey(key string) (string, error) {
	raw, err := hex.DecodeString(key)
	if err != nil || len(raw) != 32 {
		return "", punch.InvalidField("key", "must be 32 random bytes as 64 hexadecimal digits")
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:]), nil
}

// Has reports whether the link has this hash.
func (l Link) Has(hash string) bool {
	return l.Hash != "" && subtle.ConstantTimeCompare([]byte(l.Hash), []byte(hash)) == 1
}

var eventTitles = map[string]string{"de": "Schicht", "es": "Turno", "ar": "وردية", "zh": "班次"}

var standbyTitles = map[string]string{"de": "Rufbereitschaft", "es": "Guardia", "ar": "تحت الطلب", "zh": "待命"}

// Calendar returns the first member's expected shifts in iCalendar format (RFC 5545). People share their calendars, so the
// events contain only times, sites and jobs.
func (p Page) Calendar(language string, now time.Time) (string, error) {
	rules, err := attendance.NewRules(p.Rules)
	if err != nil {
		return "", err
	}
	m := &p.Members[0]
	utc := func(t time.Time) string { return t.UTC().Format("20060102T150405Z") }
	lines := []string{
		"BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Punchclock//Rota//EN", "X-WR-CALNAME:Punchclock", "X-PUBLISHED-TTL:PT1H",
		// A calendar must have a component even when there are no shifts (section 3.6).
		"BEGIN:VTIMEZONE", "TZID:UTC", "BEGIN:STANDARD", "DTSTART:19700101T000000", "TZOFFSETFROM:+0000", "TZOFFSETTO:+0000",
		"END:STANDARD", "END:VTIMEZONE",
	}
	person := sha256.Sum256([]byte(m.Company + " " + m.Employee))
	for _, d := range attendance.Fold(m.Timeline, rules, now) {
		// The UID does not depend on the shift's times, so that a calendar program updates the event when the shift
		// changes.
		for i, s := range slices.Concat(d.Shifts, d.Standby) {
			title := cmp.Or(eventTitles[language], "Shift")
			if i >= len(d.Shifts) {
				title = cmp.Or(standbyTitles[language], "Standby")
			}
			lines = append(lines, "BEGIN:VEVENT", fmt.Sprintf("UID:%s-%s%x@punchclock", d.Date, strings.Repeat("n", i), person[:12]), "DTSTAMP:"+utc(now),
				"DTSTART:"+utc(s.Start), "DTEND:"+utc(s.End))
			site, job := names(settingsOn(p.Rules.Settings, d.Date).Workplace, s.Site, s.Job)
			lines = append(lines, property("SUMMARY", strings.TrimSuffix(title+": "+job, ": ")))
			if site != "" {
				lines = append(lines, property("LOCATION", site))
			}
			lines = append(lines, "END:VEVENT")
		}
	}
	return strings.Join(lines, "\r\n") + "\r\nEND:VCALENDAR\r\n", nil
}

var escapeText = strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`, "\n", `\n`, "\r", "")

// property escapes a user's text, and folds the line between characters so that no part exceeds 75 octets.
func property(name, value string) string {
	var line strings.Builder
	octets := 0
	for _, r := range name + ":" + usertext.Line(escapeText.Replace(value)) {
		if octets += utf8.RuneLen(r); octets > 75 {
			line.WriteString("\r\n ")
			octets = 1 + utf8.RuneLen(r)
		}
		line.WriteRune(r)
	}
	return line.String()
}
