package attendance_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// restaurants has Anna in New York, where overtime begins after 40 hours a week. In Los Angeles it also begins after 8 a day.
func restaurants(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, "America/New_York")
	weekly := attendance.OvertimeTier{Basis: attendance.PerWeek, AfterMinutes: 40 * 60, Multiplier: 1.5}
	daily := attendance.OvertimeTier{Basis: attendance.PerDay, AfterMinutes: 8 * 60, Multiplier: 1.5}
	w.settings.Pay, w.settings.Limits = &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{weekly}}, attendance.Limits{}
	w.settings.Workplace = &attendance.Workplace{
		Sites: []attendance.Site{
			{ID: "ny", Name: "New York", Kiosks: []string{"ny-door"}},
			{ID: "la", Name: "Los Angeles", Zone: "America/Los_Angeles", Kiosks: []string{"la-door"},
				Pay: &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{weekly, daily}}},
		},
		Jobs: []attendance.Job{{ID: "bar", Name: "Bar"}, {ID: "serving", Name: "Serving"}},
	}
	w.line.Postings = []attendance.Posting{{Site: "ny", Jobs: []string{"serving", "bar"}}}
	return w
}

func (w *world) inAs(job, when string) attendance.ID {
	id := w.punch(punch.In, when)
	w.line.Punches[len(w.line.Punches)-1].Job = job
	return id
}

func (w *world) plan(date string, s attendance.Shift) {
	w.line.Shifts = append(w.line.Shifts, attendance.DatedShift{Date: mustDate(w.tb, date), Shift: &s})
}

func share(site, job string, multiplier float64, minutes int64) attendance.Share {
	return attendance.Share{Site: site, Job: job, Overtime: multiplier > 0, Multiplier: multiplier, Seconds: minutes * 60, RoundedSeconds: minutes * 60}
}

func wantShares(t *testing.T, d attendance.Day, want ...attendance.Share) {
	t.Helper()
	if !slices.Equal(d.Shares, want) {
		t.Errorf("%s has the shares %+v and the marks %v, want %+v", d.Date, d.Shares, d.Marks, want)
	}
}

func TestAShiftAtAnotherSiteHasItsZoneAndRules(t *testing.T) {
	w := restaurants(t)
	for _, date := range []string{"2026-11-02", "2026-11-03", "2026-11-04"} {
		w.inOut(date+" 08:00", date+" 19:00")
	}
	w.plan("2026-11-06", attendance.Shift{Start: 9 * 60, End: 19 * 60, Site: "la", Job: "bar"})
	w.inOut("2026-11-06T09:00:00-08:00", "2026-11-06T19:00:00-08:00")
	wantShares(t, w.day("2026-11-04"), share("ny", "serving", 0, 11*60))
	d := w.day("2026-11-06")
	wantShares(t, d, share("la", "bar", 0, 7*60), share("la", "bar", 1.5, 3*60)) // 33 hours in New York count for the week
	if d.Zone != "America/Los_Angeles" || d.Status != attendance.Present || d.Totals.OvertimeDaily != 2*3600 {
		t.Errorf("the day is %s in %s with %+v, want punctual in Los Angeles with 2 hours of daily overtime", d.Status, d.Zone, d.Totals)
	}
}

func TestAMoveLeavesEarlierDaysAlone(t *testing.T) {
	w := restaurants(t)
	w.inOut("2026-11-02 08:00", "2026-11-02 18:00")
	before := w.day("2026-11-02")
	w.line.Postings = append(w.line.Postings, attendance.Posting{From: mustDate(t, "2026-11-09"), Site: "la"})
	if after := w.day("2026-11-02"); after.Inputs != before.Inputs || w.day("2026-11-09").Zone != "America/Los_Angeles" {
		t.Errorf("the inputs went from %+v to %+v, and the first day after the move is in %s", before.Inputs, after.Inputs, w.day("2026-11-09").Zone)
	}
}

func TestASwitchOfJobKeepsTheSession(t *testing.T) {
	for _, pairing := range []attendance.Pairing{attendance.AsPressed, attendance.Alternating, attendance.FirstLast, attendance.FirstInLastOut} {
		w := restaurants(t)
		w.settings.Pairing, w.line.Postings[0].Site = pairing, "la"
		w.inAs("serving", "2026-11-02 12:00")
		change := w.inAs("bar", "2026-11-02 18:00")
		w.now = w.local("2026-11-02 19:00")
		if d := w.day("2026-11-02"); d.Status != attendance.Working || len(d.Switches) != 1 {
			t.Errorf("%s: after the switch the day is %s with the switches %v, want working with one", pairing, d.Status, d.Switches)
		}
		w.punch(punch.Out, "2026-11-02 22:00")
		w.now = w.local("2026-11-09 00:00")
		wantShares(t, w.day("2026-11-02"), share("la", "bar", 0, 120), share("la", "bar", 1.5, 120), share("la", "serving", 0, 360))
		w.correct(attendance.Correction{Op: attendance.OpRekind, Target: change, Kind: punch.In, Job: "serving"})
		wantShares(t, w.day("2026-11-02"), share("la", "serving", 0, 480), share("la", "serving", 1.5, 120))
	}
}

func TestASwitchThatIsTakenBackKeepsTheSession(t *testing.T) {
	for _, pairing := range []attendance.Pairing{attendance.AsPressed, attendance.Alternating} {
		w := restaurants(t)
		w.settings.Pairing = pairing
		w.inAs("serving", "2026-11-02 12:00")
		w.inAs("bar", "2026-11-02T15:00:00-05:00")
		w.inAs("serving", "2026-11-02T15:00:20-05:00") // within a double tap
		w.punch(punch.Out, "2026-11-02 18:00")
		if d := w.day("2026-11-02"); d.Totals.Worked != 6*3600 || d.Status != attendance.Present {
			t.Errorf("%s: the day is %s with %d seconds, want present for 6 hours", pairing, d.Status, d.Totals.Worked)
		}

		w.inAs("serving", "2026-11-03 12:00")
		mistake := w.inAs("bar", "2026-11-03 15:00")
		w.inAs("serving", "2026-11-03 16:00")
		w.punch(punch.Out, "2026-11-03 18:00")
		w.correct(attendance.Correction{Op: attendance.OpVoid, Target: mistake})
		wantShares(t, w.day("2026-11-03"), share("ny", "serving", 0, 360))
	}
}

func TestSharesAddUp(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := draw(t)
		w.settings.Workplace = &attendance.Workplace{
			Sites: []attendance.Site{{ID: "home", Name: "Home"}, {ID: "away", Name: "Away", Kiosks: []string{"gate"}}},
			Jobs:  []attendance.Job{{ID: "bar", Name: "Bar"}, {ID: "serving", Name: "Serving"}},
		}
		w.line.Postings = []attendance.Posting{{Site: "home"}}
		for i := range w.line.Punches {
			w.line.Punches[i].Job = rapid.SampledFrom([]string{"", "bar", "serving"}).Draw(t, "job")
		}
		for _, d := range w.wide() {
			sum := d.Totals
			left := [...]int64{sum.Worked, d.Rounding.Round(sum.Worked), sum.OvertimeDaily + sum.OvertimeWeekly, sum.OvertimeDailyRounded + sum.OvertimeWeeklyRounded}
			for _, s := range d.Shares {
				if left[0], left[1] = left[0]-s.Seconds, left[1]-s.RoundedSeconds; s.Overtime {
					left[2], left[3] = left[2]-s.Seconds, left[3]-s.RoundedSeconds
				}
			}
			if left != [4]int64{} {
				t.Fatalf("%s: the shares %+v leave %v of %+v", d.Date, d.Shares, left, sum)
			}
		}
	})
}

func TestASecondInWithTheSameJobShowsAForgottenOut(t *testing.T) {
	w := restaurants(t)
	w.inAs("bar", "2026-11-02 11:00")
	w.inAs("bar", "2026-11-02 17:00")
	w.punch(punch.Out, "2026-11-02 22:00")
	if d := w.day("2026-11-02"); d.Status != attendance.MissingOuts {
		t.Errorf("the day is %s, want missing_out", d.Status)
	}
}

func TestShiftsGiveTheirJobsAndKiosksTheirSite(t *testing.T) {
	w := restaurants(t)
	w.plan("2026-11-02", attendance.Shift{Start: 11 * 60, End: 14 * 60, Next: &attendance.Shift{Start: 17 * 60, End: 22 * 60, Job: "bar"}})
	w.inOut("2026-11-02 11:00", "2026-11-02 14:10")
	w.punchAt(punch.In, "2026-11-02 16:50", "la-door")
	w.line.Punches[2].Job = "unheard-of"
	w.punch(punch.Out, "2026-11-02 22:00")
	d := w.day("2026-11-02")
	if wantShares(t, d, share("la", "bar", 0, 310), share("ny", "serving", 0, 190)); !slices.Contains(d.Marks, attendance.MarkUnknownJob) {
		t.Errorf("the marks are %v, want unknown_job", d.Marks)
	}
}

func TestRoundedSharesAddUp(t *testing.T) {
	for _, mode := range []attendance.RoundingMode{attendance.RoundUp, attendance.RoundDown} {
		w := restaurants(t)
		w.settings.Pay.Rounding = &attendance.Rounding{Minutes: 15, Mode: mode}
		w.inAs("serving", "2026-11-02 12:00")
		w.inAs("bar", "2026-11-02 16:05")
		w.punch(punch.Out, "2026-11-02 16:10")
		d := w.day("2026-11-02")
		if s := d.Shares; len(s) != 2 || s[0].Seconds != 300 || s[0].RoundedSeconds+s[1].RoundedSeconds != d.Rounding.Round(d.Totals.Worked) {
			t.Errorf("%s: the shares %+v do not add up to %d rounded", mode, s, d.Totals.Worked)
		}
	}
}

func TestAPunchFromElsewhereCountsAndMarksTheDay(t *testing.T) {
	for _, c := range []struct {
		rule       attendance.ClockIn
		role       string
		sent, want punch.Verdict
		marked     bool
	}{
		{attendance.Anywhere, "employee", punch.Far, "", false},
		{attendance.NearSite, "employee", punch.Near, punch.Near, false},
		{attendance.NearSite, "employee", punch.Far, punch.Far, true},
		{attendance.NearSite, "employee", "", attendance.NoPosition, true},
		{attendance.NearSite, "kiosk", "", "", false},
		{attendance.KioskOnly, "manager", "", "", false}, // for someone else
		{attendance.KioskOnly, "employee", punch.Near, attendance.NotAtKiosk, true},
	} {
		w := restaurants(t)
		w.settings.Workplace.Sites[0].ClockIn, w.settings.Workplace.Sites[0].Area = c.rule, &attendance.Area{RadiusMeters: 100}
		w.inOut("2026-11-02 12:00", "2026-11-02 16:00")
		in := &w.line.Punches[0]
		in.SenderRole, in.ReceivedAt, in.Place.Verdict = c.role, in.At, c.sent
		d := w.day("2026-11-02")
		if got := d.Sessions[0].In.Place.Verdict; got != c.want || slices.Contains(d.Marks, attendance.MarkOffSite) != c.marked || d.Totals.Worked != 4*3600 {
			t.Errorf("%+v: the verdict is %q, with the marks %v and %d s of work", c, got, d.Marks, d.Totals.Worked)
		}
	}
}

func TestAbsenceWaitsOnlyForTheDevicesOfItsSite(t *testing.T) {
	w := restaurants(t)
	w.now = w.local("2026-11-02 14:00")
	asleep := attendance.Source{Name: "la-door", CompleteUntil: w.local("2026-11-01 23:00")}
	awake := attendance.Source{Name: "ny-door", CompleteUntil: w.now}
	w.line.AllSources = []attendance.Source{asleep, awake}
	w.plan("2026-11-02", attendance.Shift{Start: 9 * 60, End: 17 * 60})
	if w.line.Sources = w.line.AllSources; w.day("2026-11-02").Status != attendance.Absent {
		t.Errorf("in New York she is %s, want absent", w.day("2026-11-02").Status)
	}
	w.line.Sources, w.line.Shifts[0].Shift.Site = []attendance.Source{awake}, "la"
	if d := w.day("2026-11-02"); d.Status != attendance.NotKnownYet {
		t.Errorf("on her first shift in Los Angeles she is %s, want not_known_yet", d.Status)
	}
}
