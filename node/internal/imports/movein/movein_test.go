package movein

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// cafe is a company that accepts every entry.
type cafe struct{ rosterfile.Store }

func (cafe) Everyone(context.Context, string) (*names.Index, error) {
	people := new(names.Index)
	people.Add("anna", "Anna Berg")
	people.Add("7", "Ben Ott")
	return people, nil
}

func (cafe) LeaveKinds(context.Context, string) ([]string, error) {
	return []string{"leave", "sick", "study"}, nil
}
func (cafe) UsedKinds(context.Context, string) ([]string, error)           { return nil, nil }
func (cafe) ImportAnswers(context.Context, string) ([]table.Answer, error) { return nil, nil }

func (cafe) TakenIDs(context.Context, string, []string) (badges, erased []string, err error) {
	return nil, nil, nil
}

func (cafe) WageCurrency(context.Context, string) (string, error) { return "EUR", nil }

func (cafe) Settings(context.Context, string) ([]attendance.Settings, error) {
	return []attendance.Settings{{Workplace: &attendance.Workplace{
		Sites: []attendance.Site{{ID: "s1", Name: "Quay"}}, Jobs: []attendance.Job{{ID: "j1", Name: "Bar"}},
	}}}, nil
}

func (cafe) Apply(context.Context, *change.Request, change.Change) (*change.Plan, error) {
	plan := new(change.Plan)
	for range rosterfile.BatchSize {
		plan.Outcomes = append(plan.Outcomes, roster.Outcome{State: roster.Created})
	}
	return plan, nil
}

// understood returns what a dry run plans, refuses and asks, or its error. An option is a date, a meaning or an answer.
func understood(ctx context.Context, read Method, file, options string) string {
	today, _ := attendance.ParseDate("2026-12-31")
	in := &Import{Store: cafe{}, Roster: rosterfile.Import{Store: cafe{}, Request: new(change.Request), Change: roster.Change{DryRun: true, Today: today}}}
	for option := range strings.FieldsSeq(options) {
		if date, err := attendance.ParseDate(option); err == nil {
			in.Date = date
		} else if strings.Contains(option, ":") {
			in.Options.Means = append(in.Options.Means, option)
		} else if name, found := strings.CutPrefix(option, "encoding="); found {
			in.Options.Encoding = name
		} else {
			in.Options.Answers = append(in.Options.Answers, option)
		}
	}
	result, err := read(in, ctx, strings.NewReader(file))
	if err != nil {
		return err.Error()
	}
	var lines []string
	for _, planned := range result.Planned {
		_, what, _ := strings.Cut(planned, ": ")
		lines = append(lines, strings.ReplaceAll(what, "2027-01-", ""))
	}
	for _, refused := range result.Refused {
		if !table.IsHeld(refused) {
			lines = append(lines, fmt.Sprint("refused ", refused.Number))
		}
	}
	for _, doubt := range result.Findings.Doubts() {
		if doubt.Code == table.Unexplained || doubt.Choices == nil || doubt.Choices[0].Parameter != "answer" {
			lines = append(lines, result.Findings.Lines("line")...)
		} else if doubt.Answer == "" {
			lines = append(lines, fmt.Sprint("doubts ", doubt.Code, doubt.Lines))
		}
	}
	return strings.Join(lines, "; ")
}

// A want that begins with "!" is a part of an error or of a question.
type examples map[string]struct{ file, options, want string }

func (all examples) check(t *testing.T, read Method) {
	t.Helper()
	for name, c := range all {
		got := understood(t.Context(), read, c.file, c.options)
		if part, fails := strings.CutPrefix(c.want, "!"); got != c.want && (!fails || !strings.Contains(got, part)) {
			t.Errorf("%s: %q\n got %s\nwant %s", name, c.file, got, c.want)
		}
	}
}

const (
	twoDates = "Name,2027-01-04,2027-01-05\n"
	twoDays  = "anna 04 09:00–17:00; anna 05 off"
)

var rotas = examples{
	"Chinese dates":          {"姓名,2027年1月4日,2027年1月5日\nanna,9：00～17：00,休", "", twoDays},
	"Chinese days":           {"工号,1月4日（周一）,1月5日 星期二\nanna,9-17,休息", "2027-01-04", twoDays},
	"Chinese rows":           {"工号,日期,班次,上班时间,下班时间\nanna,2027/1/4,白班,9:00,17:00\nanna,2027/1/5,休,,", "", twoDays},
	"GB18030":                {"\xd0\xd5\xc3\xfb,2027-01-04,2027-01-05\nanna,9-17,\xd0\xdd", "encoding=gb18030", twoDays},
	"a week's total":         {"Name,2027-01-04,2027-01-05,Total\nanna,9-17,9-13,12\n7,9-17,off,40", "", "7 05 off; anna 04 09:00–17:00; anna 05 09:00–13:00; doubts longer_total[3]"},
	"a total with leave":     {"Name,2027-01-04,2027-01-05,Total\nanna,AL,9-17,16", "Shift:AL=skip", "anna 05 09:00–17:00"},
	"each date's hours":      {"Name,2027-01-04,,2027-01-05,\n,Shift,Hours,Shift,Hours\nanna,9-17,8,9-13,4", "", "anna 04 09:00–17:00; anna 05 09:00–13:00"},
	"one cell":               {twoDates + "Kitchen,,\nAnna Berg,9-17,OFF\nBen Ott,,-", "", twoDays},
	"two columns":            {"ID,Shop,2027-01-04,Monday,2027-01-05,Tuesday\nanna,A,09:00,17:00,off,off", "", twoDays},
	"merged headings":        {",2027-01-04,,2027-01-05,,\nName,Start,End,Start,End,Total\nanna,9,17,OFF,,8", "", twoDays},
	"weekdays above":         {"Week 1;Mo;Di\n;04.01.2027;05.01.2027\nBerg, Anna;9.00 - 17.00;frei", "", "!--date-order"},
	"serial numbers":         {"Name,46391,46392\nanna,9-17,off", "", twoDays},
	"a title":                {"From,2027-01-04,to,2027-01-06\n,Mon 4 Jan,Tue 5 Jan,Wed 6 Jan\nanna,9-17,off,", "", twoDays},
	"weekdays alone":         {"Name,Mon,Tue\nanna,9-17,off", "", "!--date="},
	"weekdays with a date":   {"Name,Mon start,Mon end,Tue start,Tue end\nanna,9am,5pm,off,", "2027-01-04", twoDays},
	"weekdays twice":         {"Name,Mon,Tue\nanna,9-12,\nName,Mon,Tue\nanna,13-17,", "2027-01-04", "!come again"},
	"no year":                {"Name,4/1,5/1\nanna,9-17,off\nBar,4/1,5/1\n7,off,", "2027-01-04", "7 04 off; " + twoDays},
	"a second week":          {twoDates + "anna,9-17,off\n\n,2027-01-11,2027-01-12\nanna,off,", "", twoDays + "; anna 11 off"},
	"times made dates":       {twoDates + "anna,2026-09-17,2026-09-18\n7,off,", "", "7 04 off; refused 2; refused 2"},
	"shifted cells":          {twoDates + "anna,9-12,14-17,9-17", "", "refused 2; refused 2"},
	"a stranger":             {twoDates + "Zoe,9-17,\n\"anna,9-17,", "", "refused 2; refused 3"},
	"codes":                  {twoDates + "anna,E,X", "", "!--means 'Shift:E=MEANING'"},
	"explained codes":        {twoDates + "anna,E,X\n7,AL,", "Shift:E=09:00-17:00 Shift:X=off Shift:AL=skip", twoDays},
	"standby in a cell":      {twoDates + "anna,\"9-17, 17-23 (On call)\",", "", "anna 04 09:00–17:00, 17:00–23:00 (standby)"},
	"standby by type":        {"Name,Date,Start,End,Type\nanna,2027-01-04,18:00,06:00,On-call\n7,2027-01-04,09:00,17:00,Shift", "", "7 04 09:00–17:00; anna 04 18:00–06:00 (standby)"},
	"standby on a day off":   {"工号,日期,班次,上班时间,下班时间\nanna,2027/1/4,待命,18:00,06:00\nanna,2027/1/4,休,,", "", "anna 04 18:00–06:00 (standby); anna 04 18:00–06:00 (standby)"},
	"a single code":          {"Name,2027-01-04\nanna,AL", "", "!'Shift:AL=MEANING'"},
	"twelve hours":           {twoDates + "anna,9-5,5-11", "Shift:9-5=starts_am", "!'Shift:5-11=MEANING'"},
	"explained hours":        {twoDates + "anna,9-5,5-11", "Shift:9-5=starts_am Shift:5-11=starts_pm", "anna 04 09:00–17:00; anna 05 17:00–23:00"},
	"a date's break and job": {"Name,2027-01-04,,,\n,In,Out,Break,Role\nanna,9:00,17:00,30,Bar", "", "anna 04 09:00–17:00 · Bar, break 30 min"},
	"a list":                 {"Date,Day,Name,Shift,Start,End\n2027-01-04,Mon,anna,Early,9:00 AM,5:00 PM\n2027-01-05,Tue,anna,,OFF,", "", twoDays},
	"a list with a day off":  {"Date,Name,Shift,Start,End\n2027-01-04,anna,Early,9,17\n2027-01-05,anna,OFF,,", "", twoDays},
	"a list without times":   {"Date,Name,Start,End\n2027-01-04,anna,,", "", "refused 2"},
	"dates with times":       {"Name,Start,End,Store\nanna,2027-01-04T22:00,2027-01-05T06:00,Quay\n7,2027-01-04 09:00,2027-01-06 17:00,", "", "anna 04 22:00–06:00 · Quay; refused 3"},
	"rows of a split shift":  {"Name,Date,Shift\nanna,2027-01-04,17-22\nanna,2027-01-04,9-12", "", "anna 04 09:00–12:00, 17:00–22:00; anna 04 09:00–12:00, 17:00–22:00"},
	"half a split shift":     {"Name,Date,Shift\nanna,2027-01-04,17-72\nanna,2027-01-04,9-12", "", "refused 2; refused 3"},
	"overlapping rows":       {"Name,Date,Shift\nanna,2027-01-04,9-17\nanna,2027-01-04,16-20", "", "refused 2; refused 3"},
	"a lunch, and a status":  {"Name,Date,Shift,Break,Status\nanna,2027-01-04,9-17,12-12:30,Published\n7,2027-01-04,9-17,,Cancelled", "", "anna 04 09:00–17:00, lunch 12:00–12:30"},
	"an evening without pm":  {twoDates + "anna,9am-5pm,4-10\n7,8-12,05:00-11:00", "", "7 04 08:00–12:00; 7 05 05:00–11:00; anna 04 09:00–17:00; refused 2"},
	"an explained evening":   {twoDates + "anna,9am-5pm,4-10", "Shift:4-10=starts_pm", "anna 04 09:00–17:00; anna 05 16:00–22:00"},
	"a night in two rows":    {"Name,Date,Start,End\nanna,2027-01-04,21:00,00:30\nanna,2027-01-04,01:00,06:00", "", "refused 2; refused 3"},
	"a row of leave":         {"Name,Date,Shift,Start,End\nanna,2027-01-04,Sick leave,9,17", "", ""},
	"a doubtful name":        {"Name,Date,Shift,Start,End\nanna,2027-01-04,Weekend on call,9,17", "", "!'Shift:Weekend on call=standby'"},
	"an unknown name":        {"Name,Date,Shift,Start,End\nanna,2027-01-04,Early,9,17\n7,2027-01-04,Pikett,9,17", "", "!'Shift:Pikett=MEANING'"},
	"other hours":            {"Name,Date,Start,End,Break,Hours\nanna,2027-01-04,9,17,30,7.5\n7,2027-01-04,9,18,,8", "", "anna 04 09:00–17:00, break 30 min; doubts other_total[3]"},
	"a length that counts":   {"Name,2027-01-04,,,Total\n,Start,Finish,Length,\nanna,09:00,17:30,7.5,7.5", "other_total=total", "anna 04 09:00–17:30, break 60 min"},
	"ordinal dates":          {"Name,4th,5th\n,Monday,Tuesday\nanna,9-17,off\n\nName,11th,12th\n,Monday,Tuesday\nanna,off,", "2027-01-04", twoDays + "; anna 11 off"},
	"a cancelled shift":      {"Name,Date,Start,End,Cancelled on\nanna,2027-01-04,9,17,2027-01-01", "", "refused 2"},
	"an unknown site":        {"Name,Store,2027-01-04\nanna,Quay,9-17\n7,Mill,9-17", "", "!'Store:Mill=MEANING'"},
}

func TestRotas(t *testing.T) { rotas.check(t, (*Import).Shifts) }

func TestAGridMayBeginOnAnyDayOfTheMonth(t *testing.T) {
	for _, from := range []string{"2027-03-01", "2027-02-21", "2027-03-21", "2027-04-26"} {
		first, _ := attendance.ParseDate(from)
		last := attendance.DateOf(first.Time().AddDate(0, 1, -1))
		file := "Name"
		for date := first; date <= last; date++ {
			file += fmt.Sprint(",", date.Time().Day())
		}
		file += "\nanna,9-17" + strings.Repeat(",", int(last-first)) + "off"
		examples{from: {file, from, fmt.Sprintf("anna %s 09:00–17:00; anna %s off", first, last)}}.check(t, (*Import).Shifts)
	}
}

func TestAMarkOnOneTimeSettlesTheOther(t *testing.T) {
	examples{
		"the start": {"Name,Date,Start,End\nanna,2027-01-04,6pm,11", "", "anna 04 18:00–23:00"},
		"the end":   {"Name,Date,Start,End\nanna,2027-01-04,4,10:00p", "", "anna 04 16:00–22:00"},
	}.check(t, (*Import).Shifts)
}

func TestTimes(t *testing.T) {
	for cell, want := range map[string]string{
		"9am-5pm": "09:00–17:00", "9a - 5:30p": "09:00–17:30", "9-5pm": "09:00–17:00", "5-11 p.m.": "17:00–23:00", "10pm to 6": "22:00–06:00",
		"22:00–06:00": "22:00–06:00", "0900-1730": "09:00–17:30", "930-1700": "09:30–17:00", "16-24 Uhr": "16:00–24:00", "9 a 17": "09:00–17:00",
		"noon-midnight": "12:00–00:00", "11:00-02:00": "11:00–02:00", "08:00-08:00": "08:00–08:00", "9-12 / 17-22 (Bar)": "09:00–12:00, 17:00–22:00 · Bar",
		"９：００－１７：３０": "09:00–17:30", "18:00-次日02:00": "18:00–02:00", "08:00-次日09:00": "",
		"17-22, 09-12": "09:00–12:00, 17:00–22:00", "19:00-23:30, 00:30-04:00": "", "24:00-06:00": "",
		"9-5": "", "09:00-05:00": "", "9-12, 2-6": "", "9-17?": "", "9-close": "", "9-25": "", "8": "", "0-0": "", "9.5-17": "",
	} {
		got := understood(t.Context(), (*Import).Shifts, "Name;2027-01-04;\nanna;"+cell+";", "")
		if got != "anna 04 "+want && (want != "" || (got != "refused 2" && !strings.Contains(got, "answer with --means"))) {
			t.Errorf("%q: got %s, want %q", cell, got, want)
		}
	}
}

var balances = examples{
	"Chinese":                 {"工号,年假额度,已休年假,剩余年假天数,病假余额（小时）\nanna,10,7,3天,8", "2027-01-01", `anna "leave" 3 days on 01, allowance 10; anna "sick" 8 hours on 01`},
	"one type":                {"Name,Annual allowance,Days taken,Holiday remaining\nanna,30,27,3", "2027-01-01", `anna "leave" 3 days on 01, allowance 30`},
	"a sign behind":           {"Name,Balance\nanna,3.25-", "2027-01-01", `anna "leave" -3.25 on 01`},
	"an exponent and a total": {"Name,Balance\nanna,-1.5E+00\nTotal,-1.5", "2027-01-01", `anna "leave" -1.5 on 01`},
	"no date":                 {"Name,Balance\nanna,3", "", "!--date"},
	"types across":            {"ID,VacationBalance,Sick leave (hours)\nanna,-1.5,7:30\n7,,8", "2027-01-01", `anna "leave" -1.5 on 01; anna "sick" 7.5 hours on 01; 7 "sick" 8 hours on 01`},
	"types down":              {"Name,Leave type,Balance,Unit,As of\nanna,PTO,12.125,Hours,2027-01-02\nanna,Study leave,2,,2027-01-02", "", `anna "leave" 12.125 hours on 02; anna "study" 2 on 02`},
	"German":                  {"Name;Vorname;Urlaubsanspruch;Resturlaub;Übertrag;Verfall\nBerg;Anna;30;32,5;2,5;31.03.2027", "2027-01-01", `anna "leave" 32.5 on 01, of which 2.5 carried over until 2027-03-31, allowance 30`},
	"an unknown type":         {"Name,Leave balance,Casual balance\nanna,1,2", "2027-01-01", "!'Type:casual=MEANING'"},
	"an explained type":       {"Name,Type,Balance\nanna,CL,2\nanna,ML,9", "2027-01-01 Type:CL=study Type:ML=skip", `anna "study" 2 on 01`},
	"two balances":            {"Name,Balance,Available\nanna,1,2", "2027-01-01", "!could each be balance"},
	"two years":               {"Name,Year,Balance\nanna,2026,1\nanna,2027,2", "2027-01-01", "refused 2; refused 3"},
	"full-width digits":       {"Name,Balance,As of\nanna,１２．５,２０２７/１/２", "", `anna "leave" 12.5 on 02`},
	"a unit's column":         {"Name,Balance,UOM\nanna,80,Hours", "2027-01-01", `anna "leave" 80 hours on 01`},
	"a neighbour's unit":      {"Name,Type,Hours used,Balance\nanna,Sick,16,80", "2027-01-01", `anna "sick" 80 hours on 01`},
	"another type's unit":     {"Name,Sick hours used,Leave balance\nanna,16,8", "2027-01-01", `anna "leave" 8 on 01`},
	"neighbours in two units": {"Name,Hours taken,Days taken,Balance\nanna,8,1,9", "2027-01-01", `anna "leave" 9 on 01`},
	"the unit of a rate":      {"Name,Type,Days accrued per year,Balance\nanna,Leave,10,80", "2027-01-01", `anna "leave" 80 on 01`},
	"weeks":                   {"Name,Type,Weeks remaining\nanna,Leave,3", "2027-01-01", "refused 2"},
	"carried and taken": {"Name,Allowance,Carried,Used,Balance\nanna,20,4,6,18\n7,20,4,1,23", "2027-01-01",
		`anna "leave" 18 on 01, allowance 20; 7 "leave" 23 on 01, of which 3 carried over, allowance 20`},
	"carried, perhaps taken":   {"Name,Carried,Used,Balance\nanna,4,6,18", "2027-01-01", "doubts carried[2]"},
	"carried and spent":        {"Name,Carried,Used,Balance\nanna,4,3,18", "2027-01-01 carried=spent", `anna "leave" 18 on 01, of which 1 carried over`},
	"carried in the allowance": {"Name,Allowance,Carried,Used,Balance\nanna,35,5,0,35", "2027-01-01", `anna "leave" 35 on 01, of which 5 carried over, allowance 30`},
	"booked leave": {"Name,Allowance,Taken,Booked,Balance\nanna,20,5,3,12\n7,20,5,3,15", "2027-01-01",
		`anna "leave" 12 on 01, after 3 booked for later dates, allowance 20; 7 "leave" 15 on 01, allowance 20`},
	"booked, perhaps deducted":   {"Name,Booked,Balance\nanna,3,12", "2027-01-01", "doubts booked[2]"},
	"figures that do not add up": {"Name,Accrued,Adjustment,Used,Balance\nanna,10,-1,4,5\n7,10,0,4,16", "2027-01-01", `anna "leave" 5 on 01; doubts figures[3]`},
	"bad amounts":                {"Name,Balance (days),Allowance\nanna,2 weeks,\nanna,1.250,\nanna,,30\n7,3,200 h", "2027-01-01", "refused 2; refused 3; refused 4; refused 5"},
}

func TestBalances(t *testing.T) { balances.check(t, (*Import).Balances) }

func FuzzFiles(f *testing.F) {
	for _, all := range []examples{rotas, balances} {
		for _, c := range all {
			f.Add(c.file, c.options)
		}
	}
	f.Fuzz(func(t *testing.T, file, options string) {
		understood(t.Context(), (*Import).Shifts, file, options)
		understood(t.Context(), (*Import).Balances, file, options)
	})
}
