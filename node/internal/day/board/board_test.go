package board

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
)

func at(tb testing.TB, s string) time.Time {
	tb.Helper()
	t, err := time.Parse(time.RFC3339, s)
	if err != nil {
		tb.Fatal(err)
	}
	return t.UTC()
}

func berlin(tb testing.TB) *time.Location {
	tb.Helper()
	loc, err := zone.Load("Europe/Berlin")
	if err != nil {
		tb.Fatal(err)
	}
	return loc
}

// TestCompleteNamesWhatIsOutstanding is the sentence of the manual: complete until 09:02, except kiosk-7, which is silent
// since 08:51 with 12 punches.
func TestCompleteNamesWhatIsOutstanding(t *testing.T) {
	now, end := at(t, "2026-11-28T09:05:00Z"), at(t, "2026-11-29T03:00:00Z")
	sources := []Source{
		{Name: "gate", LastContact: at(t, "2026-11-28T09:02:00Z")},
		{Name: "kiosk-7", LastContact: at(t, "2026-11-28T09:04:00Z"), Waiting: 12, Oldest: at(t, "2026-11-28T08:40:00Z")},
		{Name: "quiet", LastContact: at(t, "2026-11-28T08:45:00Z")},
		{Name: "sold", LastContact: at(t, "2026-09-01T08:00:00Z")},
	}
	c := Complete(sources, end, now, 15*time.Minute)
	if !c.Until.Equal(at(t, "2026-11-28T08:40:00Z")) || !c.Apart.Equal(at(t, "2026-11-28T09:02:00Z")) || c.Complete {
		t.Errorf("complete until %s, apart from the outstanding sources %s, all %t", c.Until, c.Apart, c.Complete)
	}
	if len(c.Outstanding) != 2 || c.Outstanding[0].Name != "kiosk-7" || c.Outstanding[1].Name != "quiet" {
		t.Errorf("outstanding are %+v, want kiosk-7 and quiet", c.Outstanding)
	}
	sources[3].Waiting, sources[3].Oldest = 1, at(t, "2026-09-01T07:00:00Z")
	if c := Complete(sources, end, now, 15*time.Minute); c.Outstanding[0].Name != "sold" {
		t.Errorf("a source that holds a punch is forgotten: %+v", c.Outstanding)
	}
}

// TestAnEndedDateIsComplete holds that the answer about an ended date does not change any more.
func TestAnEndedDateIsComplete(t *testing.T) {
	end := at(t, "2026-11-28T03:00:00Z")
	sources := []Source{{Name: "gate", LastContact: at(t, "2026-11-28T03:01:00Z")}}
	for _, now := range []string{"2026-11-28T03:02:00Z", "2026-12-20T00:00:00Z"} {
		c := Complete(sources, end, at(t, now), 15*time.Minute)
		if !c.Complete || !c.Until.Equal(end) || len(c.Outstanding) > 0 {
			t.Errorf("at %s: %+v, want complete until %s", now, c, end)
		}
	}
	sources[0].LastContact = end.Add(-time.Second)
	if c := Complete(sources, end, end.Add(time.Minute), 15*time.Minute); c.Complete || len(c.Outstanding) != 1 {
		t.Errorf("a source that has not reported since the end: %+v", c)
	}
	if c := Complete(nil, end, end.Add(time.Hour), 15*time.Minute); !c.Complete || !c.Until.Equal(end) {
		t.Errorf("without a source a date is complete when it is over, got %+v", c)
	}
	if now := end.Add(-time.Hour); !Complete(nil, end, now, 15*time.Minute).Until.Equal(now) {
		t.Error("without a source a running date is not complete until now")
	}
}

// TestATerminalThatHoldsAMonthIsAwaited has a terminal that lost its network before it could report a punch.
func TestATerminalThatHoldsAMonthIsAwaited(t *testing.T) {
	for _, s := range []string{"2026-11-02T09:00:00Z", "2026-11-30T09:00:00Z"} {
		now := at(t, s)
		sources := []Source{{Name: "gate", LastContact: now}, {Name: "yard", LastContact: at(t, "2026-09-30T18:00:00Z")}}
		if c := Complete(sources, at(t, "2026-11-01T03:00:00Z"), now, 15*time.Minute); c.Complete || len(c.Outstanding) != 1 {
			t.Errorf("October is %+v at %s, want yard outstanding", c, s)
		}
	}
}

// TestARestoreIsOutstandingWhateverItsAge has a backup that is newer than a terminal may be silent, and one that is older
// than a terminal is remembered.
func TestARestoreIsOutstandingWhateverItsAge(t *testing.T) {
	now, end := at(t, "2026-11-28T09:05:00Z"), at(t, "2026-11-29T03:00:00Z")
	for _, age := range []time.Duration{3 * time.Minute, 100 * 24 * time.Hour} {
		sources := []Source{{Name: "restored-backup", LastContact: now.Add(-age), ReportedAt: now}}
		if c := Complete(sources, end, now, 15*time.Minute); len(c.Outstanding) != 1 || !c.Until.Equal(now.Add(-age)) {
			t.Errorf("with a backup that is %s old: %+v, want the restore outstanding", age, c)
		}
		if c := Complete(sources, now.Add(-age-time.Hour), now, 15*time.Minute); c.Complete || len(c.Outstanding) != 1 {
			t.Errorf("a date before a backup that is %s old: %+v, want it incomplete, because later imports for it are lost", age, c)
		}
		if c := Complete(sources, end, now.Add(forgetAfter), 15*time.Minute); !c.Complete {
			t.Errorf("two months after the restore of a backup that was %s old: %+v, want it forgotten", age, c)
		}
	}
}

func TestTodayFarFromGreenwich(t *testing.T) {
	for name, boundary := range map[string]string{ // of 2026-07-01
		"America/New_York": "2026-07-01T08:00:00Z", "Pacific/Pago_Pago": "2026-07-01T15:00:00Z",
		"Asia/Kolkata": "2026-06-30T22:30:00Z", "Pacific/Auckland": "2026-06-30T16:00:00Z",
	} {
		loc, err := zone.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		settings, begin := attendance.DefaultSettings(name), at(t, boundary)
		for after, want := range map[time.Duration]string{
			-time.Second: "2026-06-30", 0: "2026-07-01", 20*time.Hour - time.Second: "2026-07-01", 20 * time.Hour: "2026-07-01",
			24 * time.Hour: "2026-07-02",
		} {
			if got := Today(begin.Add(after), settings, loc); got.String() != want {
				t.Errorf("%s: at %s the date is %s, want %s", name, begin.Add(after), got, want)
			}
		}
		if got := EndOf(Today(begin, settings, loc)-1, settings, loc); !got.Equal(begin) {
			t.Errorf("%s: yesterday ends at %s, want %s", name, got, begin)
		}
	}
}

func TestTodayBeginsAtTheBoundary(t *testing.T) {
	loc := berlin(t)
	settings := attendance.DefaultSettings("Europe/Berlin")
	for now, want := range map[string]string{
		"2026-11-28T02:59:59Z": "2026-11-27", "2026-11-28T03:00:00Z": "2026-11-28", "2026-11-28T23:30:00Z": "2026-11-28",
	} {
		if got := Today(at(t, now), settings, loc); got.String() != want {
			t.Errorf("at %s the date is %s, want %s", now, got, want)
		}
	}
	d, err := attendance.ParseDate("2026-10-24") // the night with 25 hours follows
	if err != nil {
		t.Fatal(err)
	}
	if got := EndOf(d, settings, loc); !got.Equal(at(t, "2026-10-25T03:00:00Z")) {
		t.Errorf("the date ends at %s", got)
	}
}
