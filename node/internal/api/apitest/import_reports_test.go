package apitest

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/table"
)

// officeShop has Anna and Ben, who work from 09:00 to 18:00 on every day, and whose lunch from 12:00 to 13:00 is deducted.
func officeShop(t *testing.T) *Shop {
	t.Helper()
	s := newShop(t)
	operator := s.TokenOf("operator", "root")
	versions := Stored[object](s, "settings")
	versions[0]["deduct_lunch"] = true
	s.PostAs(operator, "/v1/roster/settings?rebuild=1", versions)
	s.PostAs(operator, "/v1/roster/schedules?rebuild=1", object{
		"schedule": "office", "effective_from": s.DateIn(-60), "cycle_start": s.DateIn(-60),
		"cycle": []object{{"start": "09:00", "end": "18:00", "lunch": object{"start": "12:00", "end": "13:00"}}},
	})
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna Berg"}, {"employee": "ben", "name": "Ben Ott"}})
	s.PostAs(operator, "/v1/roster/assignments?rebuild=1", []object{
		{"employee": "anna", "schedule": "office", "from": s.DateIn(-60)}, {"employee": "ben", "schedule": "office", "from": s.DateIn(-60)},
	})
	return s
}

// importReading is what a preview says about a file.
type importReading struct {
	Refused []struct{ Detail string }
	Held    int
	Doubts  []table.Cause
	Causes  []table.Cause
	File    table.Report
	Impact  effect.Impact
	Fault   *table.Error
}

// outline gives the change of a column for each person, and then the refusals, the open doubts and the notes.
func (r *importReading) outline(column string) string {
	if r.Fault != nil {
		return "stopped: " + string(r.Fault.Code)
	}
	var parts []string
	for _, employee := range []string{"anna", "ben"} {
		hours := 0.0
		for _, c := range r.Impact.Changes {
			for _, d := range []*effect.Difference{c.Pay, c.Ahead} {
				if c.Employee == employee && d != nil {
					hours += d.Columns[column].After - d.Columns[column].Before
				}
			}
		}
		parts = append(parts, fmt.Sprintf("%.4g", hours))
	}
	if len(r.Refused) > r.Held {
		parts = append(parts, fmt.Sprint("refused ", len(r.Refused)-r.Held))
	}
	for _, c := range r.Doubts {
		if c.Answer == "" {
			parts = append(parts, fmt.Sprintf("%s?%v %.4g", c.Code, c.Lines, c.Hours+c.Days))
		}
	}
	for _, c := range r.Causes {
		parts = append(parts, fmt.Sprintf("%s%v %.4g", c.Code, c.Lines, c.Hours+c.Days))
	}
	return strings.Join(parts, ", ")
}

// advice returns the messages and the options of the doubts.
func (r *importReading) advice() (text string) {
	for _, doubt := range r.Doubts {
		text += doubt.Examples[0].Message
		for _, choice := range doubt.Choices {
			text += " " + choice.Parameter + "=" + choice.Value
		}
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "the parameter means '", "means="), "'", "")
}

func TestReportsAreReadAsTheyAreMeantAndTheirAdviceWorks(t *testing.T) {
	t.Parallel()
	s := officeShop(t)
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":30}]}`)
	const cards, absences = "punch-files?", "roster/absences?"
	for name, c := range map[string]struct {
		route, file, want string
		advised           string // some of the options that its doubts offer, and then what the file gives with them
	}{
		"totals after lunch": {cards, "Name,In,Out,Worked Hours\nAnna Berg,<-9> 09:00,<-9> 18:00,8.0\nAnna Berg,<-8> 09:00,<-8> 18:00,7.0", "8, 0, other_total?[3] 2", "answer=other_total=keep => 16, 0"},
		"totals with lunch":  {cards, "Name,Date,In,Out,Hours\nAnna Berg,<-9>,09:00,18:00,9\nBen Ott,<-9>,09:00,18:00,9", "8, 8, other_pay[2 3] 2", ""},
		"a day in two rows":  {cards, "Name,Date,In,Out,Hours\nAnna Berg,<-9>,09:00,15:00,5\nAnna Berg,<-9>,15:00,18:00,3", "8, 0", ""},
		"a total under any heading": {
			cards, "No,Name,Date,In,Out,Rate,Kesto\n1,Anna Berg,<-9>,13:00,17:00,9.5,4.00\n2,Anna Berg,<-8>,09:00,18:00,9.5,7.50", "4, 0, other_total?[3] 1.5", "",
		},
		"a total that is money": {cards, "Name,Date,In,Out,Length,Total\nAnna Berg,<-9>,13:00,17:00,4,0\nAnna Berg,<-8>,09:00,18:00,8,0", "12, 0", ""},
		"planned hours and methods": {
			cards, "Name,Date,In,Out,Scheduled,Method\nAnna Berg,<-9>,13:00,17:00,3,Card\nAnna Berg,<-8>,09:00,18:00,7,Card\nBen Ott,<-8>,09:00,18:00,7,PIN", "12, 8", "",
		},
		"a paid break": {
			cards, "Name,Date,In,Out,Break Start,Break End,Break Paid\nAnna Berg,<-9>,13:00,18:00,15:00,15:30,Yes\nBen Ott,<-9>,13:00,18:00,15:00,15:30,No",
			"5, 4.5", "",
		},
		"an unpaid break": {
			cards, "Name,Date,In,Out,Break,Unpaid?\nAnna Berg,<-9>,13:00,18:00,0:30,No\nBen Ott,<-9>,13:00,18:00,0:30,Yes", "5, 4.5", "",
		},
		"lunch as a project": {
			cards, "Name,Date,In,Out,Project\nAnna Berg,<-9>,13:00,15:00,Roof\nAnna Berg,<-9>,15:00,15:30,Lunch", "0, 0, dependent?[2] 2, not_work?[3] 0.5", "answer=not_work=skip => 2, 0",
		},
		"timestamps below two lines of headings": {
			cards, "姓名,日期,workDate,上班1打卡时间,下班1打卡时间,请假,\n,,,,,事假(天),病假(天)\nAnna Berg,<-9>,1797177600000,09:00,18:00,,", "8, 0", "",
		},
		"groups of columns": {cards, "Name,Date,Clock,,Break,\n,,In,Out,Start,End\nAnna Berg,<-9>,13:00,18:00,15:00,15:30", "4.5, 0", ""},
		"a group of breaks": {cards, "Name,Date,In,Out,Break,\n,,,,Start,End\nAnna Berg,<-9>,14:00,23:00,15:00,15:30", "8.5, 0", ""},
		"planned beside actual times": {
			cards, "Name,Date,In,,Out,\n,,Scheduled,Actual,Scheduled,Actual\nAnna Berg,<-9>,13:00,14:00,18:00,17:00", "3, 0", "",
		},
		"a group of planned times": {cards, "Name,Date,Scheduled,,Actual,\n,,In,Out,In,Out\nAnna Berg,<-9>,13:00,18:00,14:00,17:00", "3, 0", ""},
		"a group of unknown breaks": {
			cards, "Name,Date,In,Out,Meal,\n,,,,Leaves,Returns\nAnna Berg,<-9>,13:00,18:00,15:00,15:30",
			"0, 0, unused_column?[3] 5, unused_column?[3] 5", "map=break_start=Meal Leaves&map=break_end=Meal Returns => 4.5, 0",
		},
		"a later pair of times": {
			cards, "Name,Date,In,Out,Extra From,Extra To\nAnna Berg,<-9>,13:00,18:00,19:00,21:00",
			"0, 0, unused_column?[2] 5, unused_column?[2] 5", "map=in2=Extra From&map=out2=Extra To => 7, 0",
		},
		"a label between the rows": {
			cards, "Name,Date,In,Out\nAnna Berg,,,\n,<-9>,09:00,18:00\n,Open shifts,,\n,<-8>,09:00,18:00", "8, 0, refused 1", "",
		},
		"a row that calls itself open": {
			cards, "Name,Date,In,Out,Note\nAnna Berg,,,,\n,<-9>,09:00,18:00,\n,<-8>,09:00,18:00,Open shift", "0, 0, unnamed?[3 4] 18", "",
		},
		"a note about opening": {cards, "Name,Date,In,Out,Note\nAnna Berg,,,,\n,<-9>,09:00,18:00,Open the shop", "0, 0, unnamed?[3] 9", "repeat_names=1 => 8, 0"},
		"a job that is unassigned": {
			cards, "Name,Date,In,Out,Note\nAnna Berg,,,,\n,<-9>,09:00,18:00,\n,<-8>,09:00,18:00,未分配", "0, 0, unnamed?[3 4] 18", "repeat_names=1 => 16, 0",
		},
		"rows below a list of names": {
			cards, "Name,Date,In,Out\nAnna Berg,,,\nBen Ott,,,\n,<-9>,09:00,18:00\n,<-8>,09:00,18:00", "0, 0, unnamed?[4 5] 18", "repeat_names=1 => 0, 16",
		},
		"a person without rows": {
			cards, "Name,Date,In,Out\nAnna Berg,,,\n,<-9>,09:00,18:00\nCleo Park,,,\nBen Ott,,,\n,<-8>,09:00,18:00", "8, 8", "",
		},
		"a total of the day": {
			cards, "Name,Date,Time,Note\nAnna Berg,,,\n,<-9>,14:00,\n,<-9>,18:00,\n,<-9>,04:00,Day total\n,<-8>,14:00,\n,<-8>,18:00,", "8, 0, refused 1", "",
		},
		"a total of the week": {cards, "Name,Date,In,Out,Hours\nAnna Berg,<-9>,14:00,18:00,4\n,Weekly Total,,,4", "4, 0", ""},
		"totals beside listed punches": {
			cards, "Name,Date,Time,Total Hours\nAnna Berg,<-9>,09:00 18:00,8\nAnna Berg,<-8>,14:00 18:00,2\nAnna Berg,<-7>,,8",
			"0, 0, no_times?[4] 8, other_total?[3] 2, dependent?[2] 0", "",
		},
		"a gross and a net total":   {cards, "Name,Date,In,Out,Duration,Hours Worked\nAnna Berg,<-9>,13:00,18:00,5:00,4:30", "0, 0, other_total?[2] 0.5", "answer=other_total=total => 4.5, 0"},
		"one total in two forms":    {cards, "Name,Date,In,Out,Duration,Decimal Hours\nAnna Berg,<-9>,13:00,17:24,4:24,4.38", "4.4, 0", ""},
		"paid beside unpaid breaks": {cards, "Name,Date,In,Out,Break,\n,,,,Paid,Unpaid\nAnna Berg,<-9>,13:00,18:00,0:15,0:30", "4.5, 0", ""},
		"overtime beside the hours": {
			cards, "Name,Date,In,Out,Hours,OT 1.5x\nAnna Berg,<-9>,13:00,23:00,8,2\nAnna Berg,<-8>,13:00,18:00,5,0", "15, 0", "",
		},
		"wages as the total": {cards, "Name,Date,In,Out,Total\nAnna Berg,<-9>,13:00,17:00,60.00\nAnna Berg,<-8>,13:00,21:00,120.00", "12, 0", ""},
		"wages like minutes": {cards, "Name,Date,In,Out,Gross\nAnna Berg,<-9>,13:00,17:00,220\nAnna Berg,<-8>,13:00,21:00,440", "12, 0", ""},
		"daily totals in turns": {
			cards, "Name,Date,In,Out,Hours\nAnna Berg,<-9>,13:00,15:00,5\nBen Ott,<-9>,13:00,14:00,3\nAnna Berg,<-9>,16:00,19:00,5\nBen Ott,<-9>,16:00,18:00,3", "5, 3", "",
		},
		"ticks beside the breaks": {
			cards, "Name,Date,In,Out,Break Start,Break End,Compensated\nAnna Berg,<-9>,13:00,18:00,15:00,15:30,Yes", "0, 0, unexplained?[2] 4.5", "means=Compensated:Yes=paid => 5, 0",
		},
		"hours of single dates": {
			absences, "Name,Type,From,To,Tunnit\nAnna Berg,leave,<-9>,<-9>,8\nBen Ott,leave,<-9>,<-9>,4", "0, 0, unexplained?[2 3] 2", "map=total_hours=Tunnit => 8, 4",
		},
		"such hours with minutes": {
			absences, "Name,Type,From,To,Tunnit\nAnna Berg,leave,<-9>,<-8>,16:00\nBen Ott,leave,<-9>,<-9>,4:00", "0, 0, unused_column?[2 3] 3", "map=total_hours=Tunnit => 16, 4",
		},
		"shorter days": {absences + "map=total_hours%3DTunnit&", "Name,Type,From,To,Tunnit\nAnna Berg,leave,<-9>,<-5>,37.5\nBen Ott,leave,<-9>,<-8>,15", "40, 16", ""},
		"names above their rows": {
			cards, "Name,Date,In,Out,Hours\nAnna Berg,,,,8\n,<-9>,09:00,18:00,8\nBen Ott,,,,4\n,<-9>,14:00,18:00,4\nTotal,,,,12\n,<-8>,14:00,18:00,4", "8, 4, refused 1", "",
		},
		"merged names":                  {cards, "Name,Date,In,Out\nAnna Berg,<-9>,09:00,18:00\n,<-8>,09:00,18:00\nBen Ott,<-8>,09:00,18:00", "8, 8, unnamed?[3] 9", "repeat_names=1 => 16, 8"},
		"an open shift below a day off": {cards, "Name,Date,In,Out\nAnna Berg,<-9>,,\n,<-8>,09:00,18:00", "0, 0, unnamed?[3] 9", ""},
		"punches in one cell": {
			cards, "Name,Date,Time\nAnna Berg,<-9>,\"09:00:00,12:00:00,13:00:00,18:00:00\"\nAnna Berg,<-8>,\nBen Ott,<-9>,2:00 PM 6:00 PM\nBen Ott,<-8>,22:00 06:00",
			"8, 4, refused 1", "",
		},
		"times in the dates": {cards, "Name,Start Date,End Date\nAnna Berg,<-9> 09:00,<-9> 18:00", "8, 0", ""},
		"times given twice": {
			cards, "Name,Clock In Date/Time,Clock In Date,Clock In Time,Clock Out Date/Time,Clock Out Time\nAnna Berg,<-9> 09:00,<-9>,9:00 AM,<-9> 18:00,6:00 PM", "8, 0", "",
		},
		"days under any heading": {absences, "Name,Type,From,To,Päivät\nAnna Berg,leave,<-9>,<-8>,2\nBen Ott,leave,<-9>,<-7>,5", "0, 0, unexplained?[2 3] 5", "map=days=Päivät => 16, 0, refused 1"},
		"hours under any heading": {
			absences, "Name,Type,From,To,Tunnit\nAnna Berg,leave,<-9>,<-8>,16\nBen Ott,leave,<-9>,<-9>,4\nBen Ott,leave,<-5>,<-5>,8",
			"0, 0, unexplained?[2 3 4] 4", "map=total_hours=Tunnit => 16, 12",
		},
		"times in the dates of leave": {
			absences, "Name,Type,From,To\nAnna Berg,leave,<-9> 09:00,<-8> 18:00\nBen Ott,leave,<-9> 14:00,<-9> 16:00\nBen Ott,leave,<-6> 23:00,<-4> 23:00", "16, 2, refused 1", "",
		},
	} {
		column := map[bool]string{true: "worked_hours", false: "absence_hours"}[strings.HasPrefix(c.route, cards)]
		read := func(options string) (r importReading) {
			line := "POST /v1/" + c.route + "impact=1" + options
			return decode[importReading](s, line, s.send(s.Token, line, []byte(s.expand(c.file, "")), nil))
		}
		first := read("")
		if got := first.outline(column); got != c.want {
			t.Errorf("%s: got %s, want %s: %+v %v", name, got, c.want, first.Refused, first.advice())
		}
		if c.advised == "" {
			continue
		}
		advice, want, _ := strings.Cut(c.advised, " => ")
		options := ""
		for option := range strings.SplitSeq(advice, "&") {
			parameter, value, _ := strings.Cut(option, "=")
			options += "&" + parameter + "=" + url.QueryEscape(value)
			if offered, _, _ := strings.CutLast(option, "="); !strings.Contains(first.advice(), option) && (parameter != "means" || !strings.Contains(first.advice(), offered)) {
				t.Errorf("%s: %s is not among the advice %s", name, option, first.advice())
			}
		}
		if second := read(options); second.outline(column) != want {
			t.Errorf("%s: after the advice %q, got %s, want %s: %v", name, advice, second.outline(column), want, second.advice())
		}
	}
}

func TestTheCommandNamesEachCauseOnce(t *testing.T) {
	t.Parallel()
	s := officeShop(t)
	file := "Name,Date,In,Out,Hours\n"
	for day := range 12 {
		file += fmt.Sprintf("Anna Berg,%s,09:00,18:00,%d\n", s.DateIn(-20+day), []int{8, 9}[day%2])
	}
	file += "Ben Ott," + s.DateIn(-20) + ",09:00,18:00,1\n"
	for _, flags := range []string{"--dry-run", ""} {
		said := importText(s, file, flags)
		for _, want := range []string{
			"note other_pay: 6 rows, with 6 hours at stake", "doubt other_total: 1 row, with 8 hours at stake", "--answer 'other_total=total'", "1 held back",
		} {
			if strings.Count(said, want) != 1 {
				t.Errorf("the import with %q says\n%s\nwant %q once", flags, said, want)
			}
		}
	}
}

func TestFilesThatMoveInAskAboutWhatTheyCannotShow(t *testing.T) {
	t.Parallel()
	s := officeShop(t)
	year := s.Now.Year()
	s.given(fmt.Sprintf(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave"}],"rules":[{"kind":"leave","from_year":%d,"days":24,"accrual":"monthly",`+
		`"carry_over":{"expires":"03-31"}}]}`, year))
	balances := fmt.Sprintf("leave-balances/import?date=%d-04-01&dry_run=1", year)
	monday := s.Now.AddDate(0, 0, 14+int(time.Monday-s.Now.Weekday()))
	rota := fmt.Sprintf("Names,Monday,Tuesday\nOpening hours,09:00-20:00,closed\n,%s,%s\nAnna Berg,09:00-18:00,OFF", monday.Format("Jan2"), monday.AddDate(0, 0, 1).Format("Jan2"))
	for _, c := range [][3]string{
		{balances, "Name,Entitlement,Taken,Remaining\nAnna Berg,24,20,4", "0, 0, whole_year[2] 0"},
		{balances, "Name,Accrued,Taken,Remaining\nAnna Berg,6,4,2", "0, 0"},
		{balances, "Name,Carried over,Taken,Remaining\nAnna Berg,5,two,6", "0, 0, unreadable?[2] 0"},
		{balances, "Leave Type,Employee,Accrued,Leave(s) Taken,Leave(s) Expired,Closing Balance\nleave,anna,6,2,1,3", "0, 0"},
		{balances, "Leave Type,Employee,Opening Balance,Closing Balance\nleave,anna,0,3", "stopped: ambiguous_column"},
		{"shifts/import?dry_run=1&date=" + monday.Format(time.DateOnly), rota, "0, 0"},
		{"shifts/import?dry_run=1", "Jäsen,Startdatum,Startzeit,Enddatum,Endzeit\nAnna Berg,2027-09-02,07:00,2027-09-03,01:00", "stopped: missing_column"},
		{"shifts/import?dry_run=1&map=name%3DJäsen", "Jäsen,Startdatum,Startzeit,Enddatum,Endzeit\n" + s.expand("Anna Berg,<20>,17:00,<21>,01:00", ""), "0, 0, lunch?[2] 8"},
		{"roster/assignments?dry_run=1&rebuild=1", "employee,schedule,from\nanna,office," + s.DateIn(-90), "0, 0, schedule_begins?[2] 0"},
	} {
		line := "POST /v1/" + c[0]
		got := decode[importReading](s, line, s.send(s.Token, line, []byte(c[1]), nil))
		if got.outline("") != c[2] || strings.Contains(got.advice(), "%!") {
			t.Errorf("%q: got %s, want %s: %+v %s", c[1], got.outline(""), c[2], got.Refused, got.advice())
		}
	}
}
