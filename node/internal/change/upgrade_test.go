package change

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

func TestTheNewRulesApplyFromTheFirstUnpaidDate(t *testing.T) {
	march := func(day int) attendance.Date {
		return attendance.DateOf(time.Date(2027, time.March, day, 0, 0, 0, 0, time.UTC))
	}
	for name, c := range map[string]struct {
		now     string // in Auckland
		rhythm  settings.Rhythm
		periods []payperiod.Period
		want    attendance.Date
	}{
		"the running month":           {"2027-03-17T09:00:00+13:00", settings.Monthly, nil, march(1)},
		"the running week":            {"2027-03-17T09:00:00+13:00", settings.Weekly, nil, march(15)},
		"ahead of UTC":                {"2027-03-16T05:00:00+13:00", settings.HalfMonthly, nil, march(16)},
		"before the day boundary":     {"2027-03-16T03:00:00+13:00", settings.HalfMonthly, nil, march(1)},
		"an earlier run is open":      {"2027-03-17T09:00:00+13:00", settings.Weekly, []payperiod.Period{{From: march(1), To: march(7)}}, march(15)},
		"a part of the month is paid": {"2027-03-17T09:00:00+13:00", settings.Monthly, []payperiod.Period{{From: march(1), To: march(9), Closed: true}}, march(10)},
		"the month is paid ahead":     {"2027-03-29T09:00:00+13:00", settings.Monthly, []payperiod.Period{{From: march(1), To: march(31), Closed: true}}, march(32)},
	} {
		f := shop()
		at, _ := time.Parse(time.RFC3339, c.now)
		f.Now = at.UTC()
		f.Profile.PayPeriod.Rhythm = c.rhythm
		for _, p := range c.periods {
			f.Periods[p.From.String()] = p
		}
		plan, err := Decide(operator, f, Upgrade{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		record := plan.Upgrades
		if want := []attendance.Upgrade{{RulesVersion: upgrade.NewestRules, From: c.want}}; !slices.Equal(record.Rules, want) {
			t.Errorf("%s: the rules are %v, want %v", name, record.Rules, want)
		}
		if plan.Refold[""].From != c.want || len(record.Notices) == 0 || record.Notices[0].From != c.want || len(record.Missing()) > 0 {
			t.Errorf("%s: the record is %+v and the folds are %v, want a notice and a fold from %s", name, record, plan.Refold, c.want)
		}

		f.Upgrades = *record
		f.Now = f.Now.AddDate(0, 2, 0)
		if again, err := Decide(operator, f, Upgrade{}); err != nil || again.Upgrades != nil || len(again.Refold) > 0 {
			t.Errorf("%s: a repetition plans %+v and %v, want nothing", name, again, err)
		}
	}
}

func TestEveryCorrectionHasItsRule(t *testing.T) {
	for _, correction := range upgrade.Corrections {
		if oneTime[correction] == nil {
			t.Errorf("%s has no rule", correction)
		}
	}
}

func TestAnUpgradeCorrectsChinasRulesFromTheCompanysDate(t *testing.T) {
	date := func(text string) attendance.Date {
		d, _ := attendance.ParseDate(text)
		return d
	}
	f := shop()
	f.Now = time.Date(2027, time.October, 3, 0, 0, 0, 0, time.UTC)
	f.Profile.PayPeriod.Rhythm = settings.Monthly
	f.Schedules[DayKey{Name: "six", Date: date("2027-01-01")}] = attendance.Schedule{
		Name: "six", EffectiveFrom: date("2027-01-01"), Cycle: []*attendance.Shift{nil},
		OvertimeTiers: []attendance.OvertimeTier{{Basis: attendance.OnRestDays, Multiplier: 2}},
	}
	for _, calendar := range []string{"CN", "other"} {
		for _, day := range []string{"2027-05-05", "2027-10-01", "2027-10-07"} {
			f.Holidays[DayKey{Name: calendar, Date: date(day)}] = attendance.Holiday{Calendar: calendar, Date: date(day), Name: "x", Part: attendance.Full}
		}
	}
	f.Holidays[DayKey{Name: "CN", Date: date("2027-10-09")}] = attendance.Holiday{Calendar: "CN", Date: date("2027-10-09"), Name: "x", Part: attendance.AsFriday}

	plan, err := Decide(operator, f, Upgrade{})
	if err != nil {
		t.Fatal(err)
	}
	if got := plan.Holidays; len(got) != 1 || got[0].Key != (DayKey{Name: "CN", Date: date("2027-10-07")}) || got[0].New.Part != attendance.SwappedRestDay {
		t.Errorf("the holidays change by %+v, want only China's 7 October to become a rest day", got)
	}
	for _, version := range plan.Settings {
		if version.New.RatesByCalendar != (version.Key == date("2027-10-01")) {
			t.Errorf("the settings from %s have rates by the calendar: %t", version.Key, version.New.RatesByCalendar)
		}
	}
	if len(plan.Settings) == 0 || len(plan.Upgrades.Notices) != 3 {
		t.Errorf("%d versions change, and the notices are %+v", len(plan.Settings), plan.Upgrades.Notices)
	}
}

func TestAnOlderCompanysFirstRateForRestDaysFollowsTheCalendar(t *testing.T) {
	f := shop()
	next := *f.settingsOn(attendance.MaxDate)
	next.EffectiveFrom = attendance.DateOf(f.Now) + 7
	next.Pay = &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{{Basis: attendance.OnHolidays, Multiplier: 2}}}
	plan, err := Decide(operator, f, Settings{next})
	if err != nil || len(plan.Settings) == 0 {
		t.Fatalf("got %+v and %v", plan, err)
	}
	for _, version := range plan.Settings {
		if version.New.RatesByCalendar != (version.Key == next.EffectiveFrom) {
			t.Errorf("the settings from %s have rates by the calendar: %t", version.Key, version.New.RatesByCalendar)
		}
	}
}
