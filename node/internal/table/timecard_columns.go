package table

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// TimecardSource is the source of a file for which the user names none. It is part of each id, so it must never change.
const TimecardSource = "import"

// Unreported returns the report to send with a batch whose source nobody should wait for. The report says that more of a
// file follows, which nodes ignore. Without any report, the source would be taken for a device that then
// falls silent.
func Unreported(at time.Time) punch.Waiting { return punch.Waiting{Count: 1, Oldest: at, Until: at} }

// The faults of files of punches, besides those of any table.
const (
	NeedsTerminal Code = "needs_terminal"
	UnknownPerson Code = "unknown_person"
	BadShift      Code = "bad_shift"
)

// maxPairs is the most ins and outs in a row, and the most breaks. Time cards have room for three.
const maxPairs = 6

func list(words string) []string { return strings.Split(words, ", ") }

// numberedHeaders returns the name of the nth column of a kind: in, in2, in3.
func numberedHeaders(name string, n int) string {
	if n == 1 {
		return name
	}
	return name + strconv.Itoa(n)
}

// series returns the maxPairs columns of one kind, such as in, in2 and in3. They match both numbered and repeated
// headers.
func series(name string, when func(has func(string) bool) bool, usual, vague string) (columns []Column) {
	for n := 1; n <= maxPairs; n++ {
		c := Column{Name: numberedHeaders(name, n), Type: Time, Punched: true, Words: list(usual), Repeats: n < maxPairs, When: when}
		for _, word := range list(usual + ", " + vague) {
			c.Words = append(c.Words, fmt.Sprint(word, n), strings.Replace(word+" ", " ", fmt.Sprint(n), 1))
		}
		if n == 1 {
			c.Fallback = list(vague)
		} else {
			c.When = func(has func(string) bool) bool {
				return has(numberedHeaders(name, n-1)) || (name == "in" && has(numberedHeaders("out", n)))
			}
		}
		columns = append(columns, c)
	}
	return columns
}

func undirected(has func(string) bool) bool { return !has("kind") }
func timed(has func(string) bool) bool      { return has("time") || has("in") }
func paired(has func(string) bool) bool     { return has("out") }
func needsIn(has func(string) bool) bool    { return has("out") || !has("time") }
func anonymous(has func(string) bool) bool  { return !has("employee") && !has("user") }
func nameless(has func(string) bool) bool   { return anonymous(has) && !has("name") }

// TimecardColumns follow, in a schema, the columns of a file with one punch in each row. They are looked for only if
// those columns are not enough to read the file. The space in a Chinese header is where its number goes, as in 上班1打卡时间.
var TimecardColumns = slices.Concat(
	series("out", undirected, "Out, Time Out, Out Time, Clock Out, Clock Out Time, Clocked Out, Clock Off, Check Out, Check Out Time, Punch Out, Out Punch, "+
		"Salida, Hora de salida, Hora salida, Gehen, Geht, Arbeitsende, 下班 时间, 下班 打卡, 下班 打卡时间, 签退 时间",
		"End, End Time, Stop, Stop Time, Finish, To, Fin, Hora de fin, Ende, Endzeit, Bis, Out Date, 下班, 签退, 结束时间"),
	series("in", needsIn, "In, Time In, In Time, Clock In, Clock In Time, Clocked In, Clock On, Check In, Check In Time, Punch In, In Punch, "+
		"Entrada, Hora de entrada, Hora entrada, Kommen, Kommt, Arbeitsbeginn, 上班 时间, 上班 打卡, 上班 打卡时间, 签到 时间",
		"Start, Start Time, From, Inicio, Hora de inicio, Beginn, Startzeit, Von, In Date, 上班, 签到, 开始时间"),
	series("break_start", paired, "Break Start, Break Start Time, Lunch Start, Meal Start, Inicio de descanso, Pausenbeginn, 休息开始, 午休开始", "Lunch Out, Break Out, Pause von"),
	series("break_end", paired, "Break End, Break End Time, Lunch End, Meal End, Fin de descanso, Pausenende, 休息结束, 午休结束", "Lunch In, Break In, Pause bis"),
	[]Column{
		{Name: "in_date", When: paired, Type: Date, Words: list("Clock In Date, In Date, Date In, Start Date, Fecha de entrada, Fecha de inicio, Startdatum"),
			Fallback: list("Work Date, Shift Date")},
		{Name: "out_date", When: paired, Type: Date, Words: list("Clock Out Date, Out Date, Date Out, End Date, Stop Date, Fecha de salida, Fecha de fin, Enddatum")},
		{Name: "break_length", When: paired, Words: list("Meal Break, Total Meal Break, Unpaid Break, Unpaid Breaks, Unpaid Break Time"),
			Fallback: list("Break, Breaks, Break Duration, Break Minutes, Break (min), Break Hours, Lunch, Descanso, Pausa, Pause, Pause (min), 休息时长, 休息(分钟), 休息(小时)")},
		{Name: "break_type", When: paired, FreeText: true},
		{Name: "entry_type", When: paired, FreeText: true, Words: list("Pay Code"), Fallback: list("Type, Art, Tipo")},
		{Name: "name", When: anonymous, Words: list("Employee Name, Full Name, Member, Team Member, Empleado, Nombre completo, Mitarbeiter, 姓名, 员工姓名"),
			Fallback: list("Usuario, Benutzer")},
		{Name: "first_name", When: anonymous, Words: list("Employee First Name, Nombre, Vorname")},
		{Name: "last_name", When: nameless, Words: list("Employee Last Name, Surname, Apellidos, Nachname")},
		{Name: "payroll_id", When: anonymous, Type: ID, Words: list("Employee Export Code, Position ID"), Fallback: list("File Number")},
		{Name: "zone", Words: list("Time Zone, Zona horaria, Zeitzone, 时区")},
		{Name: "job", When: timed, FreeText: true, Repeats: true},
		{Name: "site", When: timed, FreeText: true, Repeats: true},
		TotalColumn,
	},
)

// Parts of headers.
var (
	// notPunched marks the columns with times that a program has added to a row, such as when it was created or approved.
	notPunched = list("creat, updat, modif, edit, upload, download, sync, server, receiv, export, import, insert, approv, sched, plan, origin, " +
		"cycle, period, erstellt, geändert, soll, creado, actualiz, 考勤时间, 创建, 更新, 上传, 计划")
	breakWords = list("break, lunch, meal, unpaid, paus, descanso, comida, 休息, 午休")
	// besideHours recognises what timecards and logs have beside the punches: money, planned and derived hours, and where people worked.
	besideHours = HasWord(list("wage, wages, rate, pay, salary, tip, tips, gratuity, sales, cost, amount, gross, earnings, regular, overtime, ot, " +
		"double, doubletime, scheduled, planned, variance, late, early, shift, schedule, job, project, task, activity, site, location, store, " +
		"branch, area, verify, verification, sn, serial, mchn, antipass, proxywork, card, temperature, mask, utc, auto, anomalies, " +
		"lohn, soll, schicht, projekt, standort, salario, turno, proyecto, 班次, 迟到, 早退, 地点, 加班")...)
)

// PunchLacks describes the columns that a file of punches may have under unknown headers.
func PunchLacks(has func(string) bool) Lacks {
	next := func(name string) string {
		n := 1
		for n < maxPairs && has(numberedHeaders(name, n)) {
			n++
		}
		return numberedHeaders(name, n)
	}
	isHarmless := func(header string) bool {
		isTime := isTimeOff(header) || mayBeTimeOff(header) || mayBeBreak(header) || mentions(header, list("start, end, from"))
		datesBreak := has("break_start") && mayBeBreak(header) && mentions(header, list("date")) // a break lies within its shift
		return datesBreak || mentions(header, notPunched) || (besideHours(header) && !isTime)
	}
	if has("kind") { // Each row is a whole punch, so only a label could still say that it is void.
		return Lacks{Harmless: isHarmless, NoDates: true, NoAmounts: true, NoTimes: true}
	}
	if !has("out") {
		return Lacks{Labels: list("kind"), Times: list("out"), Dates: list("date"), Amounts: list("kind"), Harmless: isHarmless}
	}
	return Lacks{
		Labels: list("break_type"), Times: []string{next("in"), next("out"), next("break_start"), next("break_end")},
		Dates: list("in_date, out_date"), Amounts: list("break_length, total, zone"), Harmless: isHarmless,
	}
}

// CheckPairs refuses a header that has only half of a pair of columns, or both pairs and the columns of single punches.
func CheckPairs(has func(string) bool) *Error {
	for n := 1; n <= maxPairs; n++ {
		for _, pair := range [][2]string{{"in", "out"}, {"out", "in"}, {"break_start", "break_end"}, {"break_end", "break_start"}} {
			if other := numberedHeaders(pair[1], n); has(numberedHeaders(pair[0], n)) && !has(other) && (other != "in" || !has("time")) {
				return errorf(MissingColumn, "the column %s is missing", other).choose(other, nil)
			}
		}
	}
	if has("out") && (has("kind") || has("id")) {
		return errorf(MissingColumn, "the columns kind and id need one punch in each row, and so exclude the column out")
	}
	return nil
}
