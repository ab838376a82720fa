package apitest

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
)

const ownPay = "403 self_approval"

// schedule is a pattern with a shift from 01:00 on every day.
func schedule(name, end, more string) string {
	return fmt.Sprintf(`POST /v1/roster/schedules?rebuild=1&answer=left_out=remove {"schedule":%q,"effective_from":"<-70>","cycle_start":"<-70>",
		"cycle":[{"start":"01:00","end":%q}]%s}`, name, end, more)
}

func timeOff(employee, kind, from, to, part string) string {
	return fmt.Sprintf(`POST /v1/leave-requests {"id":"<id>","employee":%q,"kind":%q,"from":%q,"to":%q,"part":%q}`, employee, kind, from, to, part)
}

func miasLeave(from, to string) string { return timeOff("mia", "leave", from, to, "full") }

func miasLongPattern(from string) change {
	return change{
		`POST /v1/shifts/pattern?rebuild=1 {"employees":["mia"],"schedule":"long","from":"` + from + `"}`,
		"assignments employee,schedule,from mia,long," + from,
	}
}

func miasDayOff(date string) change {
	return change{form: `POST /v1/shifts {"changes":[{"employee":"mia","date":"` + date + `","off":true}]}`}
}

func miasProfile(path string) view { return shown("/v1/employees/mia?fresh=1", path) }

func steps(list ...string) func(*Shop) { return func(s *Shop) { s.given(list...) } }

var (
	longPattern    = schedule("long", "03:00", "")
	miasLeaveHours = paid("mia", "absence_hours:leave")
	miasLaterShift = shown("/v1/shifts?fresh=1&employee=mia&from=<20>&to=<20>", "employees.0.days.0.planned.end")
	miasReturn     = change{`PUT /v1/employees/mia {"employment":[{}]}`, "employees employee,name,active_to mia,MIA, --answer=empty_cell=remove"}
)

// ownPayRules are changes that the manager Mia may not make. When Max makes them, see goes from before to after.
var ownPayRules = []struct {
	name  string
	given func(*Shop)
	change
	see           view
	before, after string
	refusal       string // if not ownPay
}{{
	name: "adding an absence", given: steps(),
	table: "absences employee,from,to,kind mia,<-3>,<-2>,leave",
	see:   miasLeaveHours, before: "0.00", after: "2.00",
}, {
	name: "adding a distant absence", given: steps(),
	table: "absences employee,date,kind mia,<400>,leave",
	see:   shown("/v1/roster/absences?fresh=1", "entries.0.date"), before: "none", after: "<400>",
}, {
	name: "removing an absence", given: steps("absences employee,date,kind mia,<-2>,unpaid"),
	table: "absences employee,date,kind,remove mia,<-2>,unpaid,yes",
	see:   paid("mia", "absence_hours:unpaid"), before: "1.00", after: "0.00",
}, {
	name: "a past pattern", given: steps(longPattern, miasLeave("<-3>", "<-2>")),
	change: miasLongPattern("<-5>"),
	see:    miasLeaveHours, before: "2.00", after: "4.00",
}, {
	name: "a pattern over today's leave", given: steps(longPattern, miasLeave("<0>", "<0>")),
	change: miasLongPattern("<0>"),
	see:    miasLeaveHours, before: "1.00", after: "2.00",
}, {
	name: "a pattern over later leave", given: steps(longPattern, miasLeave("<200>", "<201>")),
	change: miasLongPattern("<10>"),
	see:    miasLaterShift, before: "02:00", after: "03:00",
}, {
	name: "a later shift under a weekly target",
	given: func(s *Shop) {
		s.given(`PUT /v1/company {"week_start":"`+strings.ToLower(s.Now.AddDate(0, 0, -2).Weekday().String())+`"}`,
			schedule("early", "02:00", `,"weekly_target_minutes":420`), miasLeave("<-2>", "<-1>"))
	},
	change: miasDayOff("<2>"),
	see:    miasLeaveHours, before: "2.00", after: "2.33",
}, {
	name: "today's worked shift",
	given: func(s *Shop) {
		settings := Stored[object](s, "settings")[0]
		settings["day_boundary"] = "00:00" // so that the hour stays on today without its shift
		s.Post("/v1/roster/settings?rebuild=1", settings)
		s.given(schedule("early", "02:00", `,"overtime_tiers":[{"basis":"target","multiplier":1.5}]`))
		s.Punch(s.Token, "mia", "in", s.At(1, 0))
		s.Punch(s.Token, "mia", "out", s.At(2, 0))
	},
	change: miasDayOff("<0>"),
	see:    paid("mia", "overtime_hours"), before: "0.00", after: "1.00",
}, {
	name: "today's shift before its punches arrive", given: steps(),
	change: miasDayOff("<0>"),
	see:    shown("/v1/shifts?fresh=1&employee=mia&from=<0>&to=<0>", "employees.0.days.0.planned.end"), before: "02:00", after: "none",
}, {
	name: "a pattern that only she has", given: steps(longPattern, miasLongPattern("<-5>").table, miasLeave("<-3>", "<-2>")),
	form: schedule("long", "04:00", ""),
	see:  miasLeaveHours, before: "4.00", after: "6.00",
}, {
	name: "a colleague's badge", given: steps("badges badge,employee 55,ben"),
	change: change{`PUT /v1/employees/mia/badges/55 {"transfer":true}`, "badges badge,employee,from 55,mia,<0> --answer=badge_overlap=keep"},
	see:    miasProfile("badges"), before: "none", after: "[55]",
}, {
	name: "an allowance that outlasts the company's", given: steps(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":99}]}`),
	form: `PUT /v1/employees/mia/leave-allowances {"allowances":[{"kind":"leave","days":99}]}`,
	see:  shown("/v1/employees/mia/leave-balances", "balances.0.personal"), before: "false", after: "true",
}, {
	name: "a flexitime balance", given: steps(),
	table: "employees employee,name,flexitime_balance,flexitime_from mia,MIA,200,<-3>",
	see:   miasProfile("flexitime_seconds"), before: "none", after: "720000",
}, {
	name: "an allowance", given: steps(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":20}]}`),
	form: `PUT /v1/employees/mia/leave-allowances {"allowances":[{"kind":"leave","days":99}]}`,
	see:  shown("/v1/employees/mia/leave-balances", "balances.0.allowance"), before: "20", after: "99",
}, {
	name: "a manual entry", given: steps(leavePolicy("")),
	form: balanceEntry("mia", `"type":"manual","date":"<0>","kind":"leave","days":5,"reason":"Anniversary"`),
	see:  shown("/v1/employees/mia/leave-balances", "balances.0.allowance"), before: "20", after: "25",
}, {
	name: "her first day", given: steps("employees employee,name,active_from mia,MIA,<-5>"),
	change: change{`PUT /v1/employees/mia {"employment":[{"first_day":"<-50>"}]}`, "employees employee,name,active_from mia,MIA,<-50>"},
	see:    miasProfile("employment.0.first_day"), before: "<-5>", after: "<-50>",
}, {
	name: "her last day", given: steps("employees employee,name,active_to mia,MIA,<30>"),
	change: miasReturn,
	see:    miasProfile("employment.0.last_day"), before: "<30>", after: "none",
}, {
	name: "her dismissal a moment ago", given: steps("employees employee,name,active_to mia,MIA,<-2>"),
	change: miasReturn, refusal: "403", // the field depends on whether the node has heard of it
	see: miasProfile("state"), before: "left", after: "active",
}, {
	name: "a zone that makes her morning a night",
	given: func(s *Shop) {
		s.given(schedule("early", "02:00", `,"premiums":[{"premium":"night","start":"18:00","end":"06:00"}]`))
		s.WorkedHours("mia", 3, 2)
	},
	table: "employees employee,name,zone mia,MIA,UTC",
	see:   paid("mia", "premium_hours:night"), before: "0.00", after: "2.00",
}, {
	name: "a badge with earlier punches", given: func(s *Shop) { s.WorkedHours("777", 2, 8) },
	change: change{`PUT /v1/employees/mia/badges/777 {"earlier":true}`, "badges badge,employee 777,mia"},
	see:    paid("mia", "worked_hours"), before: "0.00", after: "8.00",
}, {
	name: "a badge under which one of her punches was voided",
	given: func(s *Shop) {
		s.given("badges badge,employee 777,mia")
		s.WorkedHours("777", 2, 8)
		early := s.Punch(s.Token, "777", "out", s.At(12-48, 0))
		s.given(`POST /v1/corrections {"id":"<id>","employee":"777","op":"void","target":"` + early + `","work_date":"<-2>","reason":"none"}`)
	},
	table: "badges badge,employee,to 777,mia,<900>",
	see:   paid("mia", "worked_hours"), before: "4.00", after: "8.00",
}}

func TestOwnPayNeedsSomeoneElse(t *testing.T) {
	t.Parallel()
	for _, r := range ownPayRules {
		t.Run(r.name, func(t *testing.T) {
			var mia string
			r.through(routes, func() *Shop {
				s := newOwnedShop(t)
				mia = s.promote("mia")
				r.given(s)
				return s
			}, func(s *Shop, e entry) {
				s.wantVerdict(s.try(mia, e, r.change), cmp.Or(r.refusal, ownPay))
				s.wantView(r.see, r.before)
			}).sub("another manager", func(s *Shop) {
				s.wantView(r.see, r.before)
				s.Token = s.TokenOf("manager", "max")
				s.given(cmp.Or(r.form, r.table))
				s.wantView(r.see, r.after)
			})
		})
	}
}

func TestOwnPayBindsEveryKindOfManager(t *testing.T) {
	t.Parallel()
	s := newOwnedShop(t)
	s.given("employees employee,name,team mia,MIA,bar", longPattern, miasLeave("<0>", "<0>"))
	for _, token := range []string{s.TokenOf("manager", "mia"), s.TeamManager("mia", "bar")} {
		s.wantVerdict(s.try(token, byForm, change{form: strings.Replace(miasLongPattern("<0>").form, "?rebuild=1", "", 1)}), ownPay)
		s.wantView(miasLeaveHours, "1.00")
	}
}

func TestOwnPayRefusesOnlyHerLine(t *testing.T) {
	t.Parallel()
	c := change{table: "absences employee,date,kind ben,<-2>,<entry> mia,<-2>,leave max,<-2>,<entry> --means=kind:*=new_type --answer=replaces_leave=keep"}
	c.through(routes, func() *Shop { return newOwnedShop(t) }, func(s *Shop, e entry) {
		s.wantVerdict(s.try(s.TokenOf("manager", "mia"), e, c), "line 2 invalid") // a line has no code forbidden
		s.wantView(miasLeaveHours, "0.00")
		s.wantView(paid("ben", "absence_hours:"+string(e)), "1.00")
		s.wantView(paid("max", "absence_hours:"+string(e)), "1.00")
	})
}

func TestOwnPayIsJudgedByEffect(t *testing.T) {
	t.Parallel()
	const (
		herRow     = "employees employee,name,active_from,flexitime_balance,flexitime_from mia,MIA,<-60>,2,<-9>"
		herAbsence = "absences employee,date,kind mia,<-2>,leave"
	)
	for _, e := range routes {
		t.Run(string(e), func(t *testing.T) {
			s := newOwnedShop(t)
			mia := s.promote("mia")
			s.given(herRow, herAbsence, longPattern)
			s.WorkedHours("mia", 3, 8)
			for _, r := range []struct {
				name string
				change
				see  view
				want string
			}{
				{"her unchanged row", change{`PUT /v1/employees/mia {"employment":[{"first_day":"<-60>"}]}`, herRow}, miasProfile("flexitime_seconds"), "7200"},
				{"her unchanged absence", change{table: herAbsence}, miasLeaveHours, "1.00"},
				{"her name", change{`PUT /v1/employees/mia {"name":"Maria"}`, "employees employee,name mia,Maria"}, miasProfile("name"), "Maria"},
				{"her PIN", change{`PUT /v1/employees/mia {"pin":"4716"}`, "employees employee,name,pin mia,Maria,4716"}, miasProfile("has_pin"), "true"},
				{"a fresh badge", change{`PUT /v1/employees/mia/badges/8 {"earlier":true}`, "badges badge,employee 8,mia"}, miasProfile("badges"), "[8]"},
				{"a future shift", miasDayOff("<20>"), miasLaterShift, "none"},
				{"a request waits", change{form: miasLeave("<-1>", "<-1>")}, shown("/v1/leave-requests", "requests.0.state"), "pending"},
				{"everybody's pattern", change{form: schedule("early", "02:30", "")}, miasLeaveHours, "1.50"},
				{
					"everybody's allowance", change{form: `PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":30}]}`},
					shown("/v1/leave-allowances", "allowances.0.days"), "30",
				},
			} {
				if r.fits(e) {
					s.sub(r.name, func(s *Shop) {
						s.wantVerdict(s.try(mia, e, r.change), "ok")
						s.wantView(r.see, r.want)
					})
				}
			}
		})
	}
}

func TestOwnPayLeavesOthersAlone(t *testing.T) {
	t.Parallel()
	for _, r := range []struct {
		name, manager string
		open          func(*testing.T) *Shop
		given         []string
		entry
	}{
		{"the command", "mia", newOwnedShop, nil, byCommand},
		{"an integration", "hr-system", newOwnedShop, nil, byJSON},
		{"self-approval", "mia", newOwnedShop, []string{
			`PUT /v1/company {"self_approval":true}`, `PUT /v1/company/self-approval {"people":["olga"],"confirmed":true}`,
		}, byWorkbook},
		{"no owner", "mia", newFarShop, nil, byCSV},
	} {
		t.Run(r.name, func(t *testing.T) {
			s := r.open(t)
			s.given(append(r.given, longPattern)...)
			s.WorkedHours("777", 3, 8)
			for _, table := range []string{
				"absences employee,date,kind mia,<-2>,leave", miasLongPattern("<-5>").table, "badges badge,employee 777,mia",
				"employees employee,name,active_from,flexitime_balance,flexitime_from mia,MIA,<-60>,2,<-9>",
			} {
				s.wantVerdict(s.try(s.TokenOf("manager", r.manager), r.entry, change{table: table}), "ok")
			}
			s.wantView(paid("mia", "absence_hours:leave", "worked_hours"), "2.00 8.00")
			s.wantView(miasProfile("flexitime_seconds"), "7200")
		})
	}
}

func TestAManagerPlansTheRestOfHerWeekUnderAWeeklyTarget(t *testing.T) {
	t.Parallel()
	s := newOwnedShop(t)
	s.given(`PUT /v1/company {"week_start":"`+strings.ToLower(s.Now.AddDate(0, 0, -2).Weekday().String())+`"}`,
		schedule("early", "02:00", `,"weekly_target_minutes":420`))
	s.WorkedHours("mia", 2, 1)
	s.wantVerdict(s.try(s.TokenOf("manager", "mia"), byForm, miasDayOff("<2>")), "ok")
}

func TestAManagerTakesNoPunchesBeforeSheIsOnTheRoster(t *testing.T) {
	t.Parallel()
	s := newOwnedShop(t)
	s.WorkedHours("777", 2, 8)
	eve := s.TokenOf("manager", "eve")
	s.wantVerdict(s.try(eve, byCSV, change{table: "badges badge,employee 777,eve"}), ownPay)
	s.wantVerdict(s.try(eve, byCSV, change{table: "employees employee,name,active_from eve,Eve,<-9>"}), "ok")
}
