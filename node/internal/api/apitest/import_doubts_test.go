package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestATimecardPaysWhatItStatesOrIsHeldBack(t *testing.T) {
	longtest.Keep(t, "each of these files would otherwise pay wrong hours")
	t.Parallel()
	const card = "Employee ID,Date,In,Out"
	for name, steps := range map[string][]importStep{
		"a shift that has moved": {
			{card + "\nanna,<-3>,06:00,14:00", "", "", "8.00"},
			{card + "\nanna,<-3>,14:30,21:30\nanna,<-2>,08:00,09:00", "", "earlier_shift[2]", "9.00"},
			{"", "mode=replace", "", "8.00"},
		},
		"a second shift, about which nothing is remembered": {
			{card + "\nanna,<-3>,06:00,10:00\nanna,<-2>,06:00,10:00", "", "", "8.00"},
			{card + "\nanna,<-3>,14:00,15:00", "answer=earlier_shift=add", "", "9.00"},
			{card + "\nanna,<-2>,14:00,15:00", "", "earlier_shift[2]", "9.00"},
		},
		"a replacement that is in doubt voids nothing": {
			{card + "\nanna,<-3>,06:00,10:00\nanna,<-3>,12:00,16:00", "", "", "8.00"},
			{card + ",Pay Code\nanna,<-3>,06:00,09:00,Regular\nanna,<-3>,12:00,16:00,X7", "mode=replace", "unexplained[3] dependent[2]", "8.00"},
			{card + "\nanna,<-3>,06:00,09:00\nanna,<-3>,12:00,4 o'clock", "mode=replace", `dependent[2] out: "` + "4 o'clock" + `" must be a date and a time of day, such as 2026-11-28 08:51`, "8.00"},
		},
		"24 hours": {{"Employee ID,In,Out,Total\nanna,<-4> 07:00,<-3> 07:00,24", "", "too_long[2]", "0.00"}},
		"a date beside times with another date": {
			{card + "\nanna,<-3>,<-40> 08:00,<-40> 16:00\nanna,<-41>,<-40> 18:00,<-40> 19:00", "", "two_dates[2 3]", "0.00"},
			{card + "\nanna,<-3>,<-40> 08:00,<-40> 16:00\nanna,<-2>,<-40> 22:00,<-39> 01:00", "answer=two_dates=date", "", "11.00"},
		},
		"a night beside a mistyped date": {
			{card + "\nanna,<-4>,<-3> 01:00,<-3> 03:00\nanna,<-2>,<-2> 08:00,<-2> 09:00\nanna,<-1>,<-40> 08:00,<-40> 09:00", "", "two_dates[4]", "3.00"},
		},
		"a mistyped date, and next month's": {
			{card + "\nanna,<-3>,<-40> 08:00,<-40> 16:00", "answer=two_dates=date", "", "8.00"},
			{card + "\nanna,<-41>,<-2> 08:00,<-2> 09:00", "", "two_dates[2]", "8.00"},
		},
		"a meaningless date in all times, and next month's": {
			{card + "\nanna,<-6>,<-40> 08:00,<-40> 09:00\nanna,<-5>,<-40> 08:00,<-40> 09:00\nanna,<-4>,<-40> 08:00,<-40> 09:00", "answer=two_dates=date", "", "3.00"},
			{card + "\nanna,<-3>,<-41> 08:00,<-41> 09:00\nanna,<-2>,<-41> 08:00,<-41> 09:00\nanna,<-1>,<-41> 08:00,<-41> 09:00", "", "", "6.00"},
		},
		"a night's work date":     {{card + "\nanna,<-4>,<-3> 01:00,<-3> 03:00", "", "", "2.00"}},
		"an empty column of ids":  {{"First Name,Last Name,Employee Number,Date,In,Out\nAnna,Berg,,<-3>,08:00a,04:00p", "", "", "8.00"}},
		"a total in that column":  {{"Employee Number,First Name,Last Name,Date,In,Out\n,Anna,Berg,<-3>,08:00,16:00\nTotal,,,,,", "", "", "8.00"}},
		"400 days":                {{card + "\nanna,<-400>,08:00,16:00", "", "too_old[2]", "0.00"}},
		"a tick for a paid break": {{card + ",Break,Break Paid\nanna,<-3>,08:00,16:00,30,Yes", "", "", "8.00"}},
		"a shorter total, and next month's": {
			{card + ",Total paid hours\nanna,<-3>,08:00,17:00,8", "", "other_total[2]", "0.00"},
			{"", "answer=other_total=total", "", "8.00"},
			{"", "", "", "8.00"},
			{card + ",Total paid hours\nanna,<-2>,08:00,17:00,8.5\nanna,<-1>,08:00,12:00,5", "", "longer_total[3]", "16.50"},
		},
		"a remembered total, and one that no break explains": {
			{card + ",Total\nanna,<-3>,08:00,17:00,8", "answer=other_total=total", "", "8.00"},
			{card + ",Total\nanna,<-2>,08:00,17:00,0.8", "", "other_total[2]", "8.00"},
		},
		"skipped rows, and next month's": {
			{card + ",Total\nanna,<-3>,08:00,17:00,8", "answer=other_total=skip", "", "0.00"},
			{card + ",Total\nanna,<-2>,08:00,17:00,8", "", "other_total[2]", "0.00"},
		},
		"a replacement that skips second shifts": {
			{card + "\nanna,<-3>,06:00,10:00", "", "", "4.00"},
			{card + "\nanna,<-3>,14:00,15:00", "mode=replace&answer=earlier_shift=skip", "", "4.00"},
		},
		"a total from seconds that the times do not show": {{card + ",Hours\nanna,<-3>,08:00,11:27,3.47", "", "", "3.45"}},
		"the dates of a break": {
			{card + ",Break start date,Break start time,Break end date,Break end time\nanna,<-3>,08:00,16:00,<-3>,12:00,<-3>,12:30\nanna,<-2>,08:00,09:00,,,,", "", "", "8.50"},
		},
		"hours without times": {{card + ",Hours\nanna,<-3>,,,8\nanna,<-2>,,,8", "", "no_times[2 3]", "0.00"}},
		"shifts that may be nobody's": {
			{"Name,Date,In,Out,Note\nAnna Berg,,,,\n,<-3>,08:00,16:00,\n,<-2>,08:00,16:00,Not assigned\n,<-1>,08:00,16:00,Open", "", "unnamed[3 4 5]", "0.00"},
		},
		"pay codes": {
			{card + ",Code\nanna,<-3>,08:00,16:00,WRK\nanna,<-2>,08:00,16:00,VAC\nanna,<-1>,08:00,16:00,UNP", "", "unexplained[2 3 4]", "0.00"},
			{"", "means=Code:WRK=work&means=Code:*=skip", "", "8.00"},
		},
		"a length under Paid break": {
			{card + ",Break start time,Break end time,Unpaid break,Paid break,Total paid hours\nanna,<-3>,08:00,13:00,10:00,10:15,0.00,0.25,5.00", "", "", "5.00"},
		},
		"breaks with names": {
			{card + ",Payable Hours,Break Name,Break Start,Break End\nanna,<-3>,09:00,17:00,7.50,Unpaid Break,12:00,12:30\n,,,,,Paid Break,15:00,15:15", "", "", "7.50"},
		},
		"a second meal": {
			{card + ",Break start,Break end,Break length,Break type,Total paid hours,Unpaid breaks\nanna,<-3>,06:00,19:00,11:00,11:30,30 min,30 min - Unpaid,12.00,1.00", "", "", "12.00"},
		},
		"an invalid tap":    {{"工号,打卡时间,是否有效\nanna,<-3> 09:00:00,是\nanna,<-3> 18:00:00,否\nanna,<-3> 19:30:00,是", "", "", "10.50"}},
		"a tap in doubt":    {{"Employee ID,Time,Tila\nanna,<-3> 09:00,OK\nanna,<-3> 18:00,Hylätty\nanna,<-3> 19:30,OK", "", "dependent[2 4] unexplained[3]", "0.00"}},
		"an id in capitals": {{"Employee ID,Name,Date,In,Out\nANNA,Anna Berg,<-3>,08:00,16:00", "", "", "8.00"}},
		"an unknown id":     {{card + "\nanna,<-3>,08:00,16:00\nanna.b,<-2>,08:00,16:00", "", "unknown_employee[3]", "8.00"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := doubtShop(t)
			for i := range steps {
				steps[i].open = strings.Replace(steps[i].open, `out: "`, `out: "`+s.DateIn(-3)+" ", 1)
			}
			s.followImports(timecards, paid("anna", "worked_hours"), steps)
		})
	}
}

func TestATotalThatCountsIsNotCutByTheLunchWithoutAQuestion(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.given(strings.Replace(s.payRules(-60, ""), `"pay":{}`, `"deduct_lunch":true`, 1), `POST /v1/roster/schedules?rebuild=1 {"schedule":"daily","effective_from":"<-30>","cycle_start":"<-60>",`+
		`"cycle":[{"start":"09:00","end":"18:00","lunch":{"start":"12:00","end":"13:00"}}]}`)
	s.followImports(timecards, paid("anna", "worked_hours"), []importStep{
		{"Employee ID,Date,In,Out,Total\nanna,<-3>,09:00,18:00,8.75", "answer=other_total=total", "other_pay[2]", "0.00"},
		{"", "answer=other_total=keep", "", "8.00"},
	})
}

func TestAnIDWithoutItsZerosIsNoBadge(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.given("badges badge,employee 0123,anna")
	s.followImports(timecards, paid("00123", "worked_hours"), []importStep{
		{"Employee ID,Date,In,Out\n123,<-3>,08:00,16:00\n0123,<-2>,08:00,12:00", "", "", "8.00"},
	})
	s.wantView(paid("anna", "worked_hours"), "4.00")
	s.followImports("roster/employees", shown("/v1/roster/employees?fresh=1", "entries.0.name", "entries.2.name"), []importStep{
		{"Employee ID,Name\n123,Ben Otto", "", "lookalike[2]", "Ben Ott none"},
		{"", "answer=lookalike=same", "", "Ben Otto none"},
	})
}

func TestTimeOffCountsAsItIsStatedOrIsHeldBack(t *testing.T) {
	t.Parallel()
	for name, steps := range map[string][]importStep{
		"unknown types": {
			{"employee,date,kind\nanna,<-3>,No show\nanna,<-2>,Strike\nanna,<-1>,AL", "", "unexplained[2 3 4]", "0.00"},
			{"", "means=kind:AL=as:leave&means=kind:*=skip", "", "8.00"},
		},
		"hours under an unknown heading, always the same": {
			{"employee,kind,date,Requested (h.)\nanna,leave,<-5>,4\nanna,leave,<-4>,4\nanna,leave,<-3>,4\nanna,leave,<-2>,4\nanna,leave,<-1>,4",
				"", "unused_column[2 3 4 5 6]", "0.00"},
			{"", "map=hours=Requested (h.)", "", "20.00"},
		},
		"unpaid time off without an unpaid type": {
			{"employee,kind,date,unpaid\nanna,leave,<-2>,1\nanna,leave,<-1>,0", "means=unpaid:1=unpaid&means=unpaid:0=import",
				`kind: "unpaid: 1" marks unpaid time off; add an unpaid type of leave in the settings, and give that value this type as its meaning`, "8.00"},
		},
		"a first day and a length": {
			{"employee,kind,Start date,Days\nanna,leave,<-6>,3\nanna,leave,<-2>,1", "", "no_last_day[2]", "8.00"},
			{"", "answer=no_last_day=calendar", "", "32.00"},
		},
		"a start without an end": {{"employee,kind,date,Start Time\nanna,leave,<-2>,06:00", "", "unused_column[2]", "0.00"}},
		"a first day, and no number of days": {
			{"employee,kind,from,Duration,Part\nanna,leave,<-6>,8 hours,full\nanna,leave,<-5>,NaN,full", "answer=no_last_day=calendar",
				strings.TrimSpace(strings.Repeat("is empty, which could mean one day or no end yet; enter the last day ", 2)), "0.00"},
		},
		"no type": {
			{"employee,date\nanna,<-3>", "", "no_kind[2]", "0.00"},
			{"", "answer=no_kind=leave", "", "8.00"},
			{"employee,date\nanna,<-2>", "", "no_kind[2]", "8.00"},
		},
		"approved and pending": {
			{"employee,kind,date,approved,pending\nanna,leave,<-3>,true,true\nanna,leave,<-2>,true,false\nanna,leave,<-1>,false,true", "", "maybe_pending[2]", "8.00"},
			{"", "answer=maybe_pending=keep", "", "16.00"},
			{"employee,kind,date,approved,pending\nanna,leave,<-4>,,true", "", "", "16.00"},
		},
		"fewer days than dates": {{"employee,kind,from,to,Days\nanna,leave,<-5>,<-1>,3", "", "days[2]", "0.00"}},
		"an id in capitals":     {{"employee,kind,from,to\nAnna,leave,<-5>,<-1>", "", "", "40.00"}},
		"more hours than are planned": {
			{"employee,kind,date,hours\nanna,leave,<-2>,9\nanna,leave,<-1>,6", "", "cut_hours[2]", "6.00"},
		},
		"a week that meets other time off": {
			{"employee,kind,date\nanna,sick,<-2>", "", "", "8.00"},
			{"employee,kind,from,to\nanna,leave,<-5>,<-1>", "", "replaces_leave[2]", "8.00"},
			{"", "answer=replaces_leave=keep", "", "40.00"},
		},
	} {
		t.Run(name, func(t *testing.T) { doubtShop(t).followImports(timeOffFile, paid("anna", "absence_hours"), steps) })
	}
}

func TestARotasTotalIncludesItsOvertime(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.followImports("shifts/import", shown("/v1/shifts?employee=anna&fresh=1&from="+s.DateIn(3)+"&to="+s.DateIn(4), "employees.0.days.0.target_seconds"), []importStep{
		{",<3>,,,,<4>,,,\nName,Start,Finish,Length,O/T,Start,Finish,Length,O/T\nAnna Berg,1000,1730,5.5,1.5,1000,1400,3,1", "answer=other_total=total", "", "25200"},
	})
}

func TestABalanceIsStoredAsItIsStatedOrIsHeldBack(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		rule  string
		steps []importStep
	}{
		"the whole year's leave": {`"days":24,"accrual":"monthly"`, []importStep{{"Name,Entitlement,Taken,Remaining\nAnna Berg,24,4,20", "", "", "20"}}},
		"perhaps the whole year's": {`"days":24,"accrual":"monthly"`, []importStep{
			{"Name,Remaining\nAnna Berg,3\nBen Ott,20", "", "accrual[2 3]", "24"},
			{"", "answer=accrual=included", "", "3"},
		}},
		"no unit": {`"days":30`, []importStep{{"Name,Balance\nAnna Berg,16\nBen Ott,120", "", "unit[2 3]", "30"}}},
		"a remembered unit, and figures that look like days": {`"days":30`, []importStep{
			{"Name,Balance\nAnna Berg,160", "answer=unit=hours", "", "20"},
			{"Name,Balance\nAnna Berg,18", "", "unit[2]", "20"},
			{"", "answer=unit=days", "", "18"},
		}},
		"carried leave in the entitlement": {`"days":30,"carry_over":{}`, []importStep{
			{"Name,Entitlement,Carried,Taken,Balance\nAnna Berg,35,5,2,33", "", "", "33"},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := doubtShop(t)
			year := s.Now.Year()
			s.given(fmt.Sprintf(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave"}],"rules":[{"kind":"leave","from_year":%d,%s}]}`, year, c.rule))
			for i := range c.steps {
				c.steps[i].options += fmt.Sprintf("&date=%d-04-01", year)
			}
			s.followImports(balancesFile, leaveLeftOn("anna", fmt.Sprint(year, "-12-31")), c.steps)
		})
	}
}

func TestBankedHoursAreImported(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.given(s.payRules(-60, twiceAfterTwoHours+","+banksHourForHour))
	s.followImports(balancesFile, shown("/v1/overtime-bank?employee=anna", "employees.0.balance_seconds"), []importStep{
		{"工号,假期类型,余额,单位\nanna,调休,16,小时", "date=<0>", "bank_rate[2]", "0"},
		{"", "date=<0>&answer=bank_rate=2", "", "57600"},
		{"", "date=<0>", "", "57600"},
		{"", "date=<-1>", "bank_adds[2]", "57600"},
	})
}

func TestARateIsStoredAsItIsStatedOrIsHeldBack(t *testing.T) {
	t.Parallel()
	for name, steps := range map[string][]importStep{
		"a day": {{"Name,Pay rate,Paid per\nAnna Berg,120.00,Day\nBen Ott,15.00,Hour", "", "unexplained[2] period[2]", ""}},
		"a remembered period, and an amount of another size": {
			{"Name,Rate\nAnna Berg,15", "answer=period=hour", "", "15.00"},
			{"Name,Rate\nAnna Berg,9.50", "date=<5>", "", "15.00, <5> 9.50"},
			{"Name,Rate\nAnna Berg,52000", "date=<9>", "period[2]", "15.00, <5> 9.50"},
		},
		"an exponent and a total": {{"Name,Hourly Rate\nAnna Berg,1.550E+01\nTotal,15.5", "", "", "15.50"}},
		"a start": {
			{"Employee ID,Rate Type,Start Date,Rate\nanna,Hourly,<50>,22.00", "", "unused_column[2]", ""},
			{"", "map=from=Start Date", "", "<50> 22.00"},
			{"Employee ID,Rate Type,Start Date,Rate\nanna,Hourly,<60>,23.00", "", "", "<50> 22.00, <60> 23.00"},
		},
		"an end": {
			{"Employee ID,Hourly Rate,Effective From,Effective To\nanna,22.00,<-50>,<-21>\nanna,23.00,<-20>,<-11>", "", "", "<-50> 22.00, <-20> 23.00, <-10>"},
			{"", "", "", "<-50> 22.00, <-20> 23.00, <-10>"},
		},
		"a rejected rise": {{"Name,Hourly Rate,Effective Date,Status\nAnna Berg,20.00,<-50>,Approved\nAnna Berg,25.00,<-9>,Rejected", "", "", "<-50> 20.00"}},
		"a type of pay":   {{"Name,Pay Type,Annual Salary,Hourly Rate\nAnna Berg,Hourly Non-Exempt,31200.00,15.00", "", "", "15.00"}},
		"an unknown salary": {
			{"Name,Basic Salary,Hourly Rate\nAnna Berg,3600.00,0.00", "", "unused_column[2]", ""},
			{"", "map=monthly_salary=Basic Salary", "", "3600.00 month"},
		},
		"a period": {
			{"Name;Gehalt;Zeitraum\nAnna Berg;52000;jährlich", "", "unexplained[2]", ""},
			{"", "means=Zeitraum:jährlich=per_year", "", "52000.00 year"},
		},
		"a rise without the job title": {
			{"Name,Position,Hourly Rate\nAnna Berg,Server,15.00", "", "", "15.00"},
			{"Name,Hourly Rate,Effective Date\nAnna Berg,17.00,<-9>", "", "", "15.00, <-9> 17.00"},
		},
		"job titles": {{"Name,Job Title,Hourly Rate\nAnna Berg,Server,15.00\nAnna Berg,,14.00", "", "", "14.00, server 15.00"}},
		"a rise beside the job's rate": {
			{"Name,Position,Hourly Rate\nAnna Berg,Server,15.00\nAnna Berg,,14.00", "", "", "14.00, server 15.00"},
			{"Name,Hourly Rate,Effective Date\nAnna Berg,17.00,<-9>", "", "job_rate[2]", "14.00, server 15.00"},
			{"", "answer=job_rate=job", "", "14.00, server 15.00, <-9> 17.00, <-9> server 17.00"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := doubtShop(t)
			s.given(`PUT /v1/company {"workplace":{"jobs":[{"job":"server","name":"Server"}]}}`, `POST /v1/roster/employees [{"employee":"anna","jobs":"Server"},{"employee":"olga","name":"Olga Roth"}]`)
			s.Token = s.SessionOf(s.OwnerCode("olga"))
			s.followImports(ratesFile, ratesOf("anna"), steps)
		})
	}
}

func TestHeldRowsWaitOnTheChecklistUntilTheyAreImported(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	const leave = "employee,date,kind\nanna,<0>,AL"
	card := s.expand("Employee ID,Date,In,Out,Code\n00123,<-45>,08:00,16:00,WRK", "")
	s.importFile(timeOffFile, leave, "dry_run=1")
	s.wantHeld(0, "0 rows, 0 hours")
	s.importFile(timeOffFile, leave)
	s.wantHeld(0, "1 rows, 0 hours, absences/anna/Anna Berg")
	s.importFile(timeOffFile, leave, "means=kind:AL=skip")
	s.wantHeld(0, "0 rows, 0 hours")

	if said := importText(s, card, ""); !strings.Contains(said, "1 held back") || !strings.HasSuffix(said, "exit status 1") {
		t.Errorf("the command says %s, want it to fail for the held row", said)
	}
	s.wantHeld(-45, "1 rows, 8 hours, punches/00123/Ben Ott")
	importText(s, card, "--means Code:WRK=work")
	s.wantHeld(-45, "0 rows, 0 hours")
	s.importFile(timecards, strings.Replace(card, "WRK", "WK2", 1))
	s.wantHeld(-45, "1 rows, 8 hours, punches/00123/Ben Ott")
}

func TestAKeysImportHoldsRowsBackAndRemembersItsAnswers(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.given(`POST /v1/roster/employees {"employee":"olga","name":"Olga Roth"}`)
	withKey := *s
	withKey.Token = s.newKey(s.SessionOf(s.OwnerCode("olga")), "manage_people")
	withKey.importFile(timeOffFile, "employee,date,kind\nanna,<0>,AL")
	s.wantHeld(0, "1 rows, 0 hours, absences/anna/Anna Berg")
	withKey.importFile(timeOffFile, "employee,date,kind\nanna,<0>,AL", "means=kind:AL=as:leave")
	withKey.importFile(timeOffFile, "employee,date,kind\nanna,<-1>,AL")
	s.wantHeld(0, "0 rows, 0 hours")
	s.wantView(paid("anna", "absence_hours"), "16.00")
}

func TestARememberedEncodingAppliesOnlyToFilesThatItCanRead(t *testing.T) {
	t.Parallel()
	doubtShop(t).followImports("roster/employees", shown("/v1/roster/employees?fresh=1", "entries.1.name"), []importStep{
		{"Employee ID,Name\nanna,\xa3ucja", "encoding=windows-1250", "", "Łucja"},
		{"Employee ID,Name\nanna,\xafaneta", "", "", "Żaneta"},
		{"Employee ID,Name\nanna,Ren\x8ee\n00123,J\x81rn", "", "unknown_encoding[2 3]", "Żaneta"},
	})
}

func TestAnImportThatCouldNotBeUndoneByItsIDIsRefused(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	file := []byte("Employee ID,Time\n")
	for i := range undo.MaxRecordedIDs + 1 {
		file = fmt.Appendf(file, "anna,%s\n", s.Now.Add(-time.Duration(i+1)*time.Minute).UTC().Format(time.RFC3339))
	}
	if got := Call[object](s, s.Token, "POST /v1/punch-files", file, 413); !strings.Contains(fmt.Sprint(got), "anna has more than 15000 punches") {
		t.Errorf("the refusal is %v, want it to name the person and the limit", got)
	}
}

func TestWordsAfterAShiftAreAnsweredOneByOne(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	targets := shown("/v1/shifts?employee=anna&fresh=1&from="+s.DateIn(3)+"&to="+s.DateIn(4), "employees.0.days.0.target_seconds", "employees.0.days.1.target_seconds")
	s.followImports("shifts/import", targets, []importStep{
		{"Name,<3>,<4>\nAnna Berg,10-14 Host,10-15 cancelled", "", "shift_words[2] shift_words[2]", "28800 28800"},
		{"", "answer=shift_words:host=keep&answer=shift_words:cancelled=skip", "", "14400 28800"},
	})
}

func TestARotaWithManyUnknownWordsSharesOneQuestionAmongTheLast(t *testing.T) {
	t.Parallel()
	lines := []string{"Date,Employee,Shift"}
	for i := range 60 {
		lines = append(lines, fmt.Sprintf("<%d>,anna,10-14 word%c%c", i+1, 'a'+i/26, 'a'+i%26))
	}
	open := new(doubtShop(t).importFile("shifts/import", strings.Join(lines, "\n"))).open()
	if len(open) != 51 || !strings.HasPrefix(open[0], "shift_words[52 53 ") {
		t.Errorf("60 words leave %v open, want a question for each of 50 and one for the rest", open)
	}
}

func TestWeekdaysOfLeaveAreNotCountedOverAHolidayUnasked(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	monday := -7 - (int(s.Now.Weekday())+6)%7
	s.given(`POST /v1/roster/schedules?rebuild=1 {"schedule":"daily","calendar":"local","effective_from":"<-50>","cycle_start":"<-60>",`+
		`"cycle":[{"start":"08:00","end":"16:00"}]}`, fmt.Sprintf("holidays calendar,date,name local,<%d>,Feast", monday+1))
	s.followImports(timeOffFile, shown("/v1/roster/absences?fresh=1", "entries.0.kind"), []importStep{
		{fmt.Sprintf("employee,kind,Start date,Days\nanna,leave,<%d>,3", monday), "answer=no_last_day=weekdays", "days[2]", "none"},
	})
}

func TestTwoLookalikesCanHaveDifferentAnswers(t *testing.T) {
	t.Parallel()
	doubtShop(t).followImports("roster/employees", shown("/v1/roster/employees?fresh=1", "entries.0.name", "entries.1.name", "entries.2.name"), []importStep{
		{"Employee ID,Name\n123,Ben Otto\nANNA,Anna Kern", "answer=lookalike:123=same&answer=lookalike:ANNA=keep", "", "Ben Otto Anna Kern Anna Berg"},
	})
}

func TestAnAddressThatSeveralPeopleHaveIsLeftOut(t *testing.T) {
	t.Parallel()
	doubtShop(t).followImports("roster/employees", shown("/v1/roster/employees?fresh=1", "entries.0.email", "entries.1.email", "entries.2.email"), []importStep{
		{"Employee ID,Name,Email\n00123,Ben Ott,hr@example.com\nanna,Anna Berg,HR@example.com\ncy,Cy Lee,cy@example.com\ndi,Di Ray,hr@example.com", "", "", "none none cy@example.com"},
	})
}

func TestAFaultListsAllMissingColumnsWithLikelyHeaders(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	for _, c := range []struct{ route, file, want string }{
		{timecards, "Kuka,Päivä,Alku,Loppu\nAnna Berg,<-3>,08:00,16:00", "in=Alku out=Loppu name=Kuka date=Päivä"},
		{timecards, "Kuka,Milloin,Created\nanna,<-3> 08:00,<-2> 09:00", "time=Milloin employee=Kuka"},
		{timeOffFile, "Name,Sent,Request Start Date,Request End Date,Request Type\nAnna Berg,<-9>,<-3>,<-2>,AL", "from=Request Start Date to=Request End Date kind=Request Type"},
		{timeOffFile, "Name,Type\nAnna Berg,sick", "from= to="},
		{timecards, "L Name,F Name,Date,In,Out\nBerg,Anna,<-3>,08:00,16:00", "first_name=F Name last_name=L Name"},
		{"shifts/import", "Kuka,Date,Vuoro\nAnna Berg,<3>,9-17", "name=Kuka shift=Vuoro"},
	} {
		type problem struct {
			Fault struct {
				Missing []struct{ Column, Likely string }
			}
		}
		var got []string
		for _, m := range Call[problem](s, s.Token, "POST /v1/"+c.route, []byte(s.expand(c.file, "")), 400).Fault.Missing {
			got = append(got, m.Column+"="+m.Likely)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%q lacks %q, want %s", c.file, got, c.want)
		}
	}
}

func TestARotaWithTwoDatesInARowIsPlannedOnTheChosenOne(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.followImports("shifts/import", shown("/v1/shifts?employee=anna&fresh=1&from="+s.DateIn(3)+"&to="+s.DateIn(3), "employees.0.days.0.target_seconds"), []importStep{
		{"Date,Start,End,Employee\n<3>,<40> 19:00,<40> 23:00,Anna Berg", "", "two_dates[2]", "28800"},
		{"", "answer=two_dates=date", "", "14400"},
	})
}

func TestTheHoursOfASplitShiftAreAtStakeOnce(t *testing.T) {
	t.Parallel()
	got := doubtShop(t).importFile("shifts/import", "Date,Start,End,Employee\n<3>,<40> 08:00,<40> 10:00,anna\n<3>,<40> 19:00,<40> 23:00,anna")
	if len(got.Doubts) != 1 || got.Doubts[0].Hours != 6 {
		t.Errorf("the doubts are %+v, want one about 6 hours", got.Doubts)
	}
}

func TestAVacancyIsNotEmployedUnasked(t *testing.T) {
	t.Parallel()
	doubtShop(t).followImports("roster/employees", shown("/v1/roster/employees?fresh=1", "entries.2.name"), []importStep{
		{"Employee ID,Name\nv1,North_Center_Vacant", "", "vacancy[2]", "none"},
	})
}

func TestAFileThatCannotBeReadNamesTheTrueCause(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	for file, want := range map[string]string{
		"EmployeeID,VisibleID,Date,In,Out\n1,00123,<-3>,08:00,16:00":                                     "ambiguous_column[VisibleID EmployeeID]",
		"UserId,Time\nanna,<-3> 08:00":                                                                   "ambiguous_column[UserId]",
		"Nome" + strings.Repeat(",Entrada,Saída", 7) + "\nAnna Berg" + strings.Repeat(",08:00,16:00", 7): "repeated_columns[]",
	} {
		type problem struct {
			Fault struct {
				Code       string
				Candidates []string
			}
		}
		fault := Call[problem](s, s.Token, "POST /v1/"+timecards, []byte(s.expand(file, "")), 400).Fault
		if got := fmt.Sprint(fault.Code, fault.Candidates); got != want {
			t.Errorf("%q gives %s, want %s", file, got, want)
		}
	}
}

func TestALogSaysWhichUserNumbersWaitForABadge(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	s.given("badges badge,employee @@T1@7,anna")
	type reading struct {
		Punches []object
		Causes  []struct {
			Code  string
			Lines []int
		}
	}
	file := s.expand("User ID,Time\n7,<-3> 08:00\n8,<-3> 08:00\n8,<-3> 16:00", "")
	got := Call[reading](s, s.Token, "POST /v1/punch-files?source=T1&zone=UTC", []byte(file), 200)
	if fmt.Sprint(len(got.Punches), got.Causes) != "3 [{no_badge [3]}]" {
		t.Errorf("the log has %d punches and the notes %v, want all three and a note about user 8", len(got.Punches), got.Causes)
	}
}

func TestALargeLogNamesEveryUserNumberWithoutABadge(t *testing.T) {
	t.Parallel()
	s := doubtShop(t)
	lines := []string{"User ID,Time"}
	for user := range 1001 {
		lines = append(lines, fmt.Sprint(user+1000, ",<-3> 08:00"))
	}
	got := Call[struct{ Causes []struct{ Rows int } }](s, s.Token, "POST /v1/punch-files?source=T1&zone=UTC", []byte(s.expand(strings.Join(lines, "\n"), "")), 200)
	if fmt.Sprint(got.Causes) != "[{1001}]" {
		t.Errorf("the notes have the rows %v, want one note about 1001", got.Causes)
	}
}
