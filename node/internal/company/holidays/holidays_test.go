package holidays

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

var now = time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)

// calendar wraps an event's properties, which are separated by |.
func calendar(properties string) string {
	return strings.ReplaceAll("BEGIN:VCALENDAR|BEGIN:VEVENT|"+properties+"|SUMMARY:Day|END:VEVENT|END:VCALENDAR|", "|", "\r\n")
}

func outline(days []Day) string {
	var parts []string
	for _, d := range days {
		if e, ok := errors.AsType[*table.Error](d.Err); ok {
			d.Date = string(e.Code) + ":" + e.Column
		} else if d.Skipped != "" {
			d.Date = "skipped"
		}
		parts = append(parts, d.Date)
	}
	return strings.Join(parts, " ")
}

const yearly = "|RRULE:FREQ=YEARLY;"

var events = [][2]string{
	{"DTSTART;VALUE=DATE:20261225|DTEND;VALUE=DATE:20261226", "2026-12-25"},
	{"dtstart:20261231|dtend:20270102", "2026-12-31 2027-01-01"},
	{"DTSTART:20261225|DTEND:20261225", "2026-12-25"},
	{"DTSTART:20261225|BEGIN:VALARM|DURATION:PT5M|END:VALARM|DURATION:P2D", "2026-12-25 2026-12-26"},
	{`DTSTART;TZID="(UTC+01:00) Berlin":20261225T000000|DTEND:20261226T235959`, "2026-12-25 2026-12-26"},
	{"DTSTART:20261224T230000Z", "bad_event:DTSTART"},
	{"DTSTART:20261225|DTEND:20261224", "bad_event:DTEND"},
	{"DTSTART:20261225|DTEND:20271226", "bad_event:DTEND"},
	{"DTSTART:20261225|DTEND 20261227", "bad_event:"},
	{"DTSTART:20261225|STATUS:CANCELLED", "skipped"},
	{`DTSTART:20261031|DESCRIPTION:Observance\nMore`, "skipped"},
	{`DTSTART:20261031|DESCRIPTION:Gedenktag\nAusblenden\, in Goo| gle Kalender > Feiertage`, "skipped"},
	{`DTSTART:20260707|DESCRIPTION:祭日\nGoogle カレンダーの [設定] > [日本の祝日]`, "skipped"},
	{`DTSTART:20261225|DESCRIPTION:Closed\nSee <b>Google Drive</b>`, "2026-12-25"},
	{"DTSTART:20000229" + yearly, "2028-02-29"},
	{"DTSTART:20260525" + yearly + "BYMONTH=5;BYDAY=-1MO;UNTIL=20270531", "2026-05-25 2027-05-31"},
	{"DTSTART:20261126" + yearly + "BYMONTH=11;BYDAY=TH;BYSETPOS=4;COUNT=2", "2026-11-26 2027-11-25"},
	{"DTSTART:20260620" + yearly + "BYMONTH=6;BYDAY=SA;BYMONTHDAY=20,21,22,23,24,25,26;COUNT=2", "2026-06-20 2027-06-26"},
	{"DTSTART:20260501" + yearly + "INTERVAL=2;COUNT=3|EXDATE:20280501|RDATE:20270502,20260501", "2026-05-01 2027-05-02 2030-05-01"},
	{"UID:a|SUMMARY:Day|DTSTART:20260501" + yearly + "COUNT=2|END:VEVENT|BEGIN:VEVENT|UID:a|RECURRENCE-ID:20270501|DTSTART:20270503", "2026-05-01 2027-05-03"},
	{"DTSTART:20260501|RRULE:FREQ=WEEKLY", "unsupported_recurrence:RRULE"},
	{"DTSTART:20260501" + yearly + "BYDAY=20MO", "unsupported_recurrence:RRULE"},
	{"DTSTART:20260501" + yearly + "RSCALE=HEBREW", "unsupported_recurrence:RRULE"},
}

func TestEvents(t *testing.T) {
	for _, e := range events {
		if days, err := ReadICalendar(t.Context(), strings.NewReader(calendar(e[0])), now); err != nil || outline(days) != e[1] {
			t.Errorf("%s: %s, %v; want %s", e[0], outline(days), err, e[1])
		}
	}
}

func TestNames(t *testing.T) {
	legacy := calendar("DTSTART:20261225|SUMMARY:No\xebl")
	if _, err := ReadICalendar(t.Context(), strings.NewReader(legacy), now); err == nil || !strings.Contains(err.Error(), "--encoding") {
		t.Errorf("a calendar that is not UTF-8 gives %v, want the option for its encoding", err)
	}
	for text, want := range map[string]string{"No\xc3| \xabl": "Noël", `a\, b\;\nc\\n`: `a, b; c\n`} {
		days, err := ReadICalendar(t.Context(), strings.NewReader(calendar("DTSTART:20261225|SUMMARY;LANGUAGE=fr:"+text)), now)
		if err != nil || days[0].Name != want || days[0].Line != 2 {
			t.Errorf("%q: %+v, %v; want %q on line 2", text, days, err, want)
		}
	}
}

func TestRefusedFiles(t *testing.T) {
	one := calendar("DTSTART:20261225")
	for text, want := range map[string]table.Code{
		"": BadCalendar, one[:len(one)-15]: BadCalendar, calendar("BEGIN:VEVENT"): BadCalendar,
		strings.Repeat(one, MaxDays+1): table.TooLarge, strings.Repeat(" ", MaxBytes+1): table.TooLarge,
		calendar("DTSTART:19700101|DURATION:P8W" + yearly + "COUNT=999"): table.TooLarge,
	} {
		_, err := ReadICalendar(t.Context(), strings.NewReader(text), now)
		if e, ok := errors.AsType[*table.Error](err); !ok || e.Code != want {
			t.Errorf("%.100q: %v, want %s", text, err, want)
		}
	}
}

func TestCountries(t *testing.T) {
	for _, c := range []struct {
		code  string
		dates Dates
		last  string
	}{
		{"de-be", Observed, "2027-01-01 2027-03-08 2027-03-26 2027-03-29 2027-05-01 2027-05-06 2027-05-17 2027-10-03 2027-12-25 2027-12-26"},
		{"US", Observed, "2027-11-25 2027-12-24 2027-12-31"},
		{"US", Actual, "2027-11-25 2027-12-25"},
		{"MX", Observed, "2027-01-01 2027-02-01 2027-03-15 2027-05-01 2027-09-16 2027-11-15 2027-12-25"},
		{"GB", Both, "2027-12-25 2027-12-26 2027-12-27 2027-12-28"},
	} {
		place, _ := Find(c.code)
		if days, err := place.Days(2027, c.dates); err != nil || !strings.HasSuffix(outline(days), c.last) {
			t.Errorf("%s, %s: %s, %v; want it to end with %s", c.code, c.dates, outline(days), err, c.last)
		}
	}
	if _, err := Find("US-CA"); err == nil || !strings.Contains(err.Error(), "only for US") {
		t.Errorf("US-CA: %v, want a refusal that names US", err)
	}
	for _, place := range Places() {
		for year := firstCountryYear; year <= lastCountryYear; year++ {
			if place.Lacks(year) {
				continue
			}
			days, err := place.Days(year, Both)
			if err != nil || len(days) < 4 {
				t.Fatalf("%s %d: %v, %v; want at least four holidays", place.Code, year, days, err)
			}
			for i, d := range days {
				date, err := attendance.ParseDate(d.Date)
				h := attendance.Holiday{Calendar: place.Code, Date: date, Name: d.Name, Part: d.Part()}
				if err := errors.Join(err, h.Validate()); err != nil || (i > 0 && days[i-1].Date == d.Date && days[i-1].Skipped == d.Skipped) {
					t.Fatalf("%+v: %v; want one valid holiday on each date", h, err)
				}
			}
		}
	}
}

func TestCorrectedCountries(t *testing.T) {
	for _, c := range []struct{ code, off, working string }{
		{"AR", "2027-03-26 2027-06-21 2027-08-16 2027-10-11 2027-11-20 2026-11-23", "2027-03-25 2027-08-17 2027-10-12 2027-11-19"},
		{"AU-NSW", "2027-04-25 2027-04-26", "2032-04-26"},
		{"BG", "2027-05-02 2028-12-26 2028-12-27", "2027-03-28"},
		{"CA", "2027-03-26", "2027-03-29"},
		{"CH", "2027-08-01", "2027-01-06"},
		{"CH-AI", "2027-12-26", "2026-12-26 2028-12-26"},
		{"CH-GE", "2027-09-09 2027-12-31", "2027-05-27"},
		{"CH-GL", "2026-04-09 2028-04-06", "2026-04-02"},
		{"DE-MV", "2023-03-08", "2022-03-08"},
		{"NZ", "2027-06-25 2028-07-14", "2028-06-25"},
		{"RU", "2027-01-04 2027-01-08", "2029-01-09"},
		{"SK", "2024-11-17 2027-09-15", "2027-11-17 2026-09-15"},
	} {
		place, _ := Find(c.code)
		for date := range strings.FieldsSeq(c.off + " " + c.working) {
			at, _ := time.Parse(time.DateOnly, date)
			days, err := place.Days(at.Year(), Observed)
			if want := strings.Contains(c.off, date); err != nil || strings.Contains(outline(days), date) != want {
				t.Errorf("%s: %s, %v; want %s as a holiday: %t", c.code, outline(days), err, date, want)
			}
		}
	}
}

func FuzzICalendar(f *testing.F) {
	for _, e := range events {
		f.Add(calendar(e[0]))
	}
	f.Fuzz(func(t *testing.T, text string) {
		days, err := ReadICalendar(t.Context(), strings.NewReader(text), now)
		if _, coded := errors.AsType[*table.Error](err); !coded && (len(days) == 0 || len(days) > MaxDays) {
			t.Fatalf("%q: %d days, %v; want days or a coded error", text, len(days), err)
		}
		for _, d := range days {
			if d.Line < 2 || (d.Date != "") == (d.Err != nil || d.Skipped != "") {
				t.Fatalf("%q: %+v, want a line and either a date or a reason", text, d)
			}
		}
	})
}
