package attendance_test

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func TestALunchKeepsItsLengthWhenTheClocksChange(t *testing.T) {
	for _, c := range []struct{ zone, date, next, lunch, want string }{
		{"America/Chicago", "2026-10-31", "2026-11-01", `"start":"01:30","end":"02:00"`, "worked=9 target=9"},
		{"Europe/Berlin", "2026-10-24", "2026-10-25", `"start":"02:30","end":"03:00"`, "worked=9 target=9"},
		{"Europe/Berlin", "2026-03-28", "2026-03-29", `"start":"02:30","end":"03:00"`, "worked=7 target=7"},
	} {
		w := newWorld(t, c.zone)
		w.settings.DeductLunch = true
		w.roster(`{"schedule":"s","cycle":[{"start":"22:00","end":"06:30","lunch":{` + c.lunch + `}}]}`)
		w.inOut(c.date+" 22:00", c.next+" 06:30")
		if got := figures(w.fold(c.date, c.date)); got != c.want {
			t.Errorf("%s in %s: got %q, want %q", c.date, c.zone, got, c.want)
		}
	}
}

// punchAll takes punches such as "02 10:00 bar, 02 14:00 out" in November 2026. A job stands for a clock-in with that job.
func (w *world) punchAll(punches string) {
	for one := range strings.SplitSeq(punches, ", ") {
		when, key := "2026-11-"+one[:8], one[9:]
		if key == "bar" || key == "serving" {
			w.inAs(key, when)
		} else {
			w.punch(punch.Kind(key), when)
		}
	}
}

func TestAnotherJobDoesNotHideAForgottenClockOut(t *testing.T) {
	for punches, want := range map[string]string{
		"02 10:00 bar, 02 17:00 serving, 02 22:00 out":                                           "worked=9 target=9 missing_out",
		"02 10:00 bar, 02 20:00 serving, 02 22:00 out":                                           "worked=12 target=9 missing_break",
		"02 10:00 bar, 02 14:00 serving, 02 22:00 out":                                           "worked=12 target=9 missing_break",
		"02 10:00 bar, 02 14:00 break_start, 02 17:00 break_end, 02 17:02 serving, 02 22:00 out": "worked=9 target=9",
	} {
		w := restaurants(t)
		w.plan("2026-11-02", attendance.Shift{Start: 10 * 60, End: 14 * 60, Next: &attendance.Shift{Start: 17 * 60, End: 22 * 60}})
		w.punchAll(punches)
		if got := figures(w.fold("2026-11-02", "2026-11-02")); got != want {
			t.Errorf("%s: got %q, want %q", punches, got, want)
		}
	}
}

func TestAChangeOfJobAfterTheDayBoundaryKeepsTheNight(t *testing.T) {
	for punches, want := range map[string]string{
		"02 22:00 bar, 03 05:00 serving, 03 06:00 out":                             "worked=8 | ",
		"02 22:00 bar, 03 05:00 serving, 03 06:00 out, 03 16:00 bar, 03 20:00 out": "worked=8 | worked=4",
		"02 20:00 bar, 03 07:00 serving, 03 15:00 out":                             "missing_out | worked=8",
		"02 16:00 bar, 03 06:00 serving, 03 08:00 out":                             "missing_out | worked=2",
	} {
		for _, pairing := range []attendance.Pairing{attendance.AsPressed, attendance.FirstInLastOut} {
			w := restaurants(t)
			w.settings.Pairing = pairing
			w.punchAll(punches)
			days := w.fold("2026-11-02", "2026-11-03")
			if got := figures(days[:1]) + " | " + figures(days[1:]); got != want {
				t.Errorf("%s, %s: got %q, want %q", pairing, punches, got, want)
			}
		}
	}
}

func TestWorkAtASiteWithOtherRulesIsMarked(t *testing.T) {
	for kiosk, want := range map[string]string{"ny-door": "worked=12", "la-door": "worked=12 other_site_rules"} {
		w := restaurants(t)
		w.punchAll("02 08:00 in, 02 20:00 out")
		w.line.Punches[0].Source = kiosk
		if got := figures(w.fold("2026-11-02", "2026-11-02")); got != want {
			t.Errorf("at %s: got %q, want %q", kiosk, got, want)
		}
	}
}

func TestTheSitesOfOneFileAreOneSource(t *testing.T) {
	w := restaurants(t)
	w.punchAll("02 08:00 in, 02 17:00 in, 02 20:00 out")
	for i, source := range []string{"import", "import.at.la", "import"} {
		w.line.Punches[i].Source = source
	}
	wantShares(t, w.day("2026-11-02"), share("la", "serving", 0, 180))
}

// An export folds the days whose digests have changed. Leave or a holiday on the date on which a night ends cancels a
// shift of the date before, so it must show in that date's digest.
func TestTheDigestOfANightCoversTheDateOnWhichItEnds(t *testing.T) {
	changes := map[string]func(*world){
		"leave": func(w *world) { w.away("2026-11-03", "leave", attendance.Full) },
		"a holiday": func(w *world) {
			w.set.Holidays = []attendance.Holiday{{Calendar: "public", Date: mustDate(t, "2026-11-03"), Name: "Feast", Part: attendance.Full}}
		},
	}
	for name, change := range changes {
		w := newWorld(t, "Europe/Berlin")
		w.settings.WorkDate = attendance.ByEnd
		w.settings.Calendar = "public"
		w.weekdays(`{"start":"22:00","end":"06:00"}`)
		before := w.day("2026-11-02").Inputs.Rules
		change(w)
		if w.day("2026-11-02").Inputs.Rules == before {
			t.Errorf("%s on Tuesday leaves the digest of Monday as it was", name)
		}
	}
}
