package apitest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// plainWeek returns the Monday of a past week in which no country of a preset has a holiday or a make-up day.
func (s *Shop) plainWeek() time.Time {
	day := s.Now.AddDate(0, 0, -45)
	for day.Weekday() != time.Monday || day.Day() < 10 || day.Day() > 20 || (day.Month() != time.March && day.Month() != time.August) {
		day = day.AddDate(0, 0, -1)
	}
	return time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, s.Now.Location())
}

// workDays has someone work from 09:00 to 18:00 without a pause, on some days from a date on.
func (s *Shop) workDays(employee string, first time.Time, days int) {
	s.T.Helper()
	s.Post("/v1/roster/employees?rebuild=1", object{"employee": employee, "name": employee})
	for i := range days {
		s.Punch(s.Token, employee, "in", first.AddDate(0, 0, i).Add(9*time.Hour))
		s.Punch(s.Token, employee, "out", first.AddDate(0, 0, i).Add(18*time.Hour))
	}
}

// planOffice gives people a pattern from 09:00 to 18:00 on weekdays, with an hour for lunch.
func (s *Shop) planOffice(monday time.Time, people ...string) {
	s.T.Helper()
	from := monday.Format(time.DateOnly)
	day := object{"start": "09:00", "end": "18:00", "lunch": object{"start": "12:00", "end": "13:00"}}
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "office", "effective_from": from, "cycle_start": from, "cycle": []object{day, day, day, day, day, nil, nil},
	})
	for _, employee := range people {
		s.Post("/v1/roster/assignments?rebuild=1", object{"employee": employee, "schedule": "office", "from": from})
	}
}

// weekOf is a person's regular hours, and her overtime at 1.5 and at 2.
func weekOf(employee string, monday time.Time) view {
	return func(s *Shop) string {
		s.T.Helper()
		dates := fmt.Sprintf("from=%s&to=%s", monday.Format(time.DateOnly), monday.AddDate(0, 0, 6).Format(time.DateOnly))
		got := s.send(s.Token, "GET /v1/payroll/export?format=csv&fresh=1&"+dates, nil, nil)
		var header []string
		for line := range strings.Lines(strings.TrimPrefix(string(got.body), "\uFEFF")) {
			row := strings.Split(strings.TrimSpace(line), ",")
			if header == nil {
				header = row
			}
			cell := func(name string) string {
				if i := slices.Index(header, name); i >= 0 {
					return row[i]
				}
				return "0.00"
			}
			if cell("employee") == employee {
				return strings.Join([]string{cell("regular_hours"), cell("overtime_hours:1.5"), cell("overtime_hours:2")}, " ")
			}
		}
		return string(got.body)
	}
}

func (s *Shop) setCompany(members object) {
	s.T.Helper()
	Call[object](s, s.Token, "PUT /v1/company", members, 200)
}

func questionsOn(date time.Time) view {
	return shown("/v1/pay-runs/checklist?date="+date.Format(time.DateOnly), "questions")
}

func TestChinasPresetPaysASixthDayForEveryCaller(t *testing.T) {
	t.Parallel()
	for name, setUp := range map[string]func(*Shop){
		"the country alone": func(s *Shop) { s.setCompany(object{"country": "CN"}) },
		"the preset":        func(s *Shop) { s.setCompany(object{"preset": "china"}) },
		"the command":       func(s *Shop) { s.Run("preset", "apply", "china", "--company="+s.Company, s.database()) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			setUp(s)
			monday := s.plainWeek()
			s.workDays("ben", monday, 7)
			s.wantView(weekOf("ben", monday), "40.00 0.00 16.00")
		})
	}
}

func TestAPatternsRateForRestDaysFollowsTheCalendarWithoutAnySettings(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.wantView(shown("/v1/company?fresh=1", "rates_by_calendar"), "true")
	monday := s.plainWeek()
	from := monday.Format(time.DateOnly)
	day := object{"start": "09:00", "end": "18:00"}
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "six", "effective_from": from, "cycle_start": from, "cycle": []object{day, day, day, day, day, day, nil},
		"overtime_tiers": []object{{"basis": "rest_day", "multiplier": 2}},
	})
	s.workDays("ben", monday, 6)
	s.Post("/v1/roster/assignments?rebuild=1", object{"employee": "ben", "schedule": "six", "from": from})
	s.wantView(weekOf("ben", monday), "40.00 0.00 14.00")
}

func TestASitesPresetBringsItsRuleForLunch(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ company, site, want string }{
		{"germany", "china", "40.00 0.00 0.00"},
		{"china", "california", "40.00 5.00 0.00"},
	} {
		s := newShop(t)
		monday := s.plainWeek()
		s.setCompany(object{"preset": c.company, "workplace": object{"sites": []object{{"site": "far", "name": "Far", "preset": c.site}}}})
		s.Post("/v1/roster/employees?rebuild=1", object{"employee": "ann", "name": "Ann", "site": "far"})
		s.workDays("ann", monday, 5)
		s.planOffice(monday, "ann")
		s.wantView(weekOf("ann", monday), c.want)
	}
}

func TestACompanyWithoutRulesGetsThoseOfItsCountry(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		request            object
		calendar, overtime string
		questions          string
	}{
		{object{"country": "US"}, "US", "week", "[state lunch outside_shift]"},
		{object{"country": "US-TX"}, "US", "week", "[lunch outside_shift]"},
		{object{"country": "US-CA"}, "US", "day", "[lunch outside_shift]"},
		{object{"country": "US-CO"}, "US", "week", "[state_rules lunch outside_shift]"},
		{object{"country": "CN"}, "CN", "day", "[outside_shift]"},
		{object{"country": "FR"}, "FR", "", "[rules lunch outside_shift]"},
		{object{"country": "AU"}, "", "", "[state rules lunch outside_shift]"},
		{object{"country": "DE"}, "DE", "", "[state lunch outside_shift]"},
		{object{"country": "DE-BY", "deduct_lunch": false, "approve_overtime": false}, "DE-BY", "", "none"},
		{object{"country": "US-CA", "preset": "none", "holidays": false}, "", "", "[lunch outside_shift]"},
		{object{"country": "FR", "preset": "keep", "deduct_lunch": true, "approve_overtime": true}, "FR", "", "none"},
	} {
		s := newShop(t)
		s.setCompany(c.request)
		stored := Stored[attendance.Settings](s, "settings")[0]
		var overtime string
		if tiers := cmp.Or(stored.Pay, &attendance.PayRules{}).OvertimeTiers; len(tiers) > 0 {
			overtime = string(tiers[0].Basis)
		}
		days := Stored[attendance.Holiday](s, "holidays")
		hasLastYear := slices.ContainsFunc(days, func(h attendance.Holiday) bool { return h.Date.Time().Year() == s.Now.Year()-1 })
		questions := questionsOn(s.Now)(s)
		if stored.Calendar != c.calendar || overtime != c.overtime || hasLastYear != (c.calendar != "") || questions != c.questions {
			t.Errorf("%v gives the calendar %q (last year: %t), overtime by %q and the questions %s; want %q, %q and %s",
				c.request, stored.Calendar, hasLastYear, overtime, questions, c.calendar, c.overtime, c.questions)
		}
	}
}

func TestAnswersOnTheChecklistApplyToItsRun(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	monday := s.plainWeek()
	from := monday.AddDate(0, 0, 1-monday.Day()).Format(time.DateOnly)
	s.setCompany(object{"country": "US"})
	s.workDays("ann", monday, 3)
	s.planOffice(monday, "ann")
	s.wantView(weekOf("ann", monday), "27.00 0.00 0.00")
	s.wantView(shown("/v1/pay-runs/checklist?date="+from, "legal_limits.count"), "3")

	Call[object](s, s.Token, "PUT /v1/company", object{"country": "US-CA", "from": from}, 409)
	Call[object](s, s.Token, "PUT /v1/company?rebuild=1", object{"country": "US-CA", "from": from}, 200)
	s.wantView(weekOf("ann", monday), "24.00 3.00 0.00")
	Call[object](s, s.Token, "PUT /v1/company?rebuild=1", object{"deduct_lunch": true, "approve_overtime": false, "from": from}, 200)
	s.wantView(weekOf("ann", monday), "24.00 0.00 0.00")
	s.wantView(questionsOn(monday), "none")

	// A program that repeats its set-up must not undo the owner's answer unnoticed.
	s.setCompany(object{"country": "US-CA"})
	s.wantView(shown("/v1/company?fresh=1", "deduct_lunch", "questions"), "true none")
	s.setCompany(object{"preset": "california"})
	s.wantView(questionsOn(monday), "[lunch]")
}

func TestAStateReplacesTheNationalHolidays(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.setCompany(object{"country": "DE"})
	s.setCompany(object{"country": "DE-BY"})
	epiphany := fmt.Sprint(s.Now.Year()+1, "-01-06")
	days := Stored[attendance.Holiday](s, "holidays")
	if !slices.ContainsFunc(days, func(h attendance.Holiday) bool { return h.Calendar == "DE-BY" && h.Date.String() == epiphany }) {
		t.Errorf("the holidays lack Bavaria's %s", epiphany)
	}
	s.wantView(shown("/v1/roster/settings?fresh=1", "entries.0.calendar"), "DE-BY")
}

func TestAFirstCalendarTakesEffectAtOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	s.WorkedHours("ann", 2, 1)
	s.Run("holiday", "add-country", "DE-BE", fmt.Sprint(s.Now.Year()), "--company="+s.Company, s.database())
	s.wantView(shown("/v1/roster/settings?fresh=1", "entries.0.calendar"), "DE-BE")
}

func TestAnUpgradeGivesRatesByTheCalendarOnlyWhereTheyMatter(t *testing.T) {
	t.Parallel()
	env := StartUpgrading(t)
	rated := NewShop(t, env)
	rated.setCompany(object{"preset": "china", "rates_by_calendar": false})
	plain := NewShop(t, env)
	plain.setCompany(object{"preset": "germany", "rates_by_calendar": false, "deduct_lunch": false})
	plain.wantView(questionsOn(plain.Now), "none")
	site := object{"workplace": object{"sites": []object{{"site": "far", "name": "Far", "preset": "china"}}}}
	Call[object](plain, plain.Token, "PUT /v1/company", site, 503)

	rated.RaiseVersion()
	for s, want := range map[*Shop]string{rated: "[rules_6 rates_by_calendar] 2", plain: "[rules_6] 1"} {
		var told []upgrade.Correction
		s.until("the company is corrected", func() bool {
			for _, notice := range Call[upgrade.Record](s, s.TokenOf("operator", "op"), "GET /v1/company/upgrades", nil, 200).Notices {
				told = append(told, notice.Correction)
			}
			return len(told) > 0
		})
		if got := fmt.Sprint(told, len(Stored[object](s, "settings"))); got != want {
			t.Errorf("the notices and the number of versions are %s, want %s", got, want)
		}
	}
	plain.wantView(questionsOn(plain.Now), "[lunch outside_shift]")
}

func TestTheChecklistNamesHoursOfNobodyAndDisputesOfClosedRuns(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	monday := s.plainWeek()
	s.Punch(s.Token, "nobody", "in", monday.Add(9*time.Hour))
	s.Punch(s.Token, "nobody", "out", monday.Add(17*time.Hour))
	s.workDays("ben", monday, 1)
	s.wantView(weekOf("ben", monday), "9.00 0.00 0.00")
	checklist := "/v1/pay-runs/checklist?date="
	s.wantView(shown(checklist+monday.Format(time.DateOnly), "unknown_people.count", "unknown_people.first.0.employee"), "1 nobody")

	first := monday.AddDate(0, 0, 1-monday.Day())
	next := first.AddDate(0, 1, 0)
	Call[object](s, s.Token, "PUT /v1/periods/first", object{
		"from": first.Format(time.DateOnly), "to": next.AddDate(0, 0, -1).Format(time.DateOnly), "closed": true, "accept_incomplete": true,
	}, 200)
	at := monday.Add(19 * time.Hour)
	Call[object](s, s.TokenOf("employee", "ben"), "POST /v1/corrections", object{
		"id": IDAt(s.Now), "employee": "ben", "op": "add", "kind": "in", "at": at, "reason": "I came back",
	}, 201)
	s.wantView(shown(checklist+next.Format(time.DateOnly), "correction_requests.count"), "1")
}

func TestRulesThatBeginTodayLeaveEarlierRunsTheirQuestion(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	monday := s.plainWeek()
	s.workDays("ann", monday, 1)
	s.setCompany(object{"country": "US-CA", "deduct_lunch": false, "approve_overtime": false})
	s.wantView(shown("/v1/roster/settings?fresh=1", "entries.0.calendar", "entries.0.pay"), "US none")
	s.wantView(questionsOn(monday), "[rules]")

	answer := object{"preset": "california", "from": monday.AddDate(0, 0, 1-monday.Day()).Format(time.DateOnly)}
	s.wantView(weekOf("ann", monday), "9.00 0.00 0.00")
	preview := Call[struct{ Impact effect.Impact }](s, s.Token, "PUT /v1/company?rebuild=1&impact=1", answer, 200)
	if preview.Impact.Days != 1 {
		t.Errorf("the preview has %+v, want one changed day", preview.Impact)
	}
	s.wantView(weekOf("ann", monday), "9.00 0.00 0.00")
	Call[object](s, s.Token, "PUT /v1/company?rebuild=1", answer, 200)
	s.wantView(weekOf("ann", monday), "8.00 1.00 0.00")
	s.wantView(questionsOn(monday), "none")
}

func TestAddingAYearToAnEarlierCalendarKeepsTheCurrentOne(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.setCompany(object{"country": "DE"})
	s.setCompany(object{"country": "DE-BY"})
	Call[object](s, s.Token, "POST /v1/company/holidays", object{"country": "DE", "year": s.Now.Year() - 2}, 200)
	if versions := Stored[attendance.Settings](s, "settings"); versions[len(versions)-1].Calendar != "DE-BY" {
		t.Errorf("the settings are %+v, want Bavaria's calendar to stay", versions)
	}
}

func TestACountrysPresetKeepsAUsualLunch(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/settings", object{"zone": "UTC", "usual_lunch": object{"start": "12:00", "end": "13:00"}})
	s.setCompany(object{"country": "DE-BE"})
	s.wantView(shown("/v1/company?fresh=1", "usual_lunch.start"), "12:00")
}
