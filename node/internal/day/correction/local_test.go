package correction

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

func TestLocalTimes(t *testing.T) {
	loc, err := zone.Load("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for s, want := range map[string]string{
		"2026-11-28T08:30":          "2026-11-28T07:30:00Z",
		"2026-11-28T08:30:15":       "2026-11-28T07:30:15Z",
		"2026-10-25T02:30:00+02:00": "2026-10-25T00:30:00Z",
		"2026-10-25T02:30:00+01:00": "2026-10-25T01:30:00Z",
		"2026-10-25T03:00:00":       "2026-10-25T02:00:00Z",
		"2026-10-25T01:59:59":       "2026-10-24T23:59:59Z",
		"2026-03-29T03:00:00":       "2026-03-29T01:00:00Z",
	} {
		if got, err := ParseLocal("at", s, loc); err != nil || got.UTC().Format(time.RFC3339) != want {
			t.Errorf("%s is %s, %v, want %s", s, got, err, want)
		}
	}
	for s, want := range map[string]string{
		"2026-10-25T02:30:00": "write 2026-10-25T02:30:00+02:00 or 2026-10-25T02:30:00+01:00",
		"2026-10-25T02:00":    "write 2026-10-25T02:00:00+02:00 or 2026-10-25T02:00:00+01:00",
		"2026-03-29T02:30:00": "did not exist in Europe/Berlin",
		"08:30":               "must be a time such as",
		"2026-02-30T08:00":    "must be a time such as",
	} {
		_, err := ParseLocal("at", s, loc)
		e := punch.AsError(err)
		if e.Code != punch.Invalid || e.Field != "at" || !strings.Contains(e.Message, want) {
			t.Errorf("%s: %v, want a refusal with %q", s, err, want)
		}
	}
	lordHowe, err := zone.Load("Australia/Lord_Howe") // half an hour
	if err != nil {
		t.Fatal(err)
	}
	if _, err := ParseLocal("at", "2026-04-05T01:45:00", lordHowe); !strings.Contains(err.Error(),
		"write 2026-04-05T01:45:00+11:00 or 2026-04-05T01:45:00+10:30") {
		t.Errorf("Lord Howe: %v", err)
	}
}
