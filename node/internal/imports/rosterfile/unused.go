package rosterfile

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

var (
	otherDates = words("birth, geburt, nacimiento, probation, probe, prueba, visa, permit, licen, review, training, insurance, benefit, attend, 出生, 试用")
	notLengths = words("balance, remain, left, entitle, allowance, accru, available, week, rest, saldo, anspruch, 余额, 剩余")
	notTimes   = words("creat, appl, approv, submit, updat, modif, erstellt, genehmigt, cread, 申请, 审批")

	isWholeDay = table.OneOf(append(words("full"), partColumn.Values["full"]...)...)
	isHalfDay  = table.OneOf(slices.Concat(words("first half, second half, half, half day, halbtags, halber tag, medio día, ½, 半天"),
		partColumn.Values["first_half"], partColumn.Values["second_half"])...)
)

// checkUnused rejects a file with an unrecognised column that looks as if it decides how long someone is employed or
// absent. Ignoring such a column could store wrong dates or lengths, so the error asks the user to map it or to ignore it
// explicitly.
func checkUnused(ctx context.Context, kind roster.Kind, r *table.Reader) error {
	switch {
	case kind == roster.Employees:
		return r.CheckUnused(ctx,
			table.Lack{Column: "active_to", What: "last days of employment", Fits: table.IsDate, Except: otherDates, Headers: words(
				"term, leaving, leaver, left, exit, end, until, reliev, separat, resign, last day, last work, austritt, ausgeschieden, bis, baja, cese, hasta, 离职")},
			table.Lack{Column: "active_from", What: "first days of employment", Fits: table.IsDate, Except: otherDates, Headers: words(
				"hire, hiring, join, doj, start, begin, commence, since, employ, eintritt, einstell, seit, ingreso, inicio, alta, contrata, 入职")})
	case kind == roster.Badges || kind == roster.Assignments:
		except := slices.Concat(otherDates, words("hire, employ, termin, eintritt, austritt, 入职, 离职"))
		if kind == roster.Assignments {
			except = append(except, "cancel", "revok") // such an assignment has never applied, and its row is refused
		}
		return r.CheckUnused(ctx,
			table.Lack{Column: "to", What: "last days", Fits: table.IsDate, Except: except, Tolerated: true, Headers: words(
				"return, expir, until, end, deactivat, lost, cancel, revok, rückgabe, ablauf, devol, caduc, 归还, 失效, 注销")},
			table.Lack{Column: "from", What: "first days", Fits: table.IsDate, Except: except, Tolerated: true, Headers: words(
				"issue, since, assigned, activat, ausgabe, ausgegeben, entrega, 发卡")})
	case kind != roster.Absences || slices.ContainsFunc([]string{"part", "hours", "minutes"}, r.Has) || (r.Has("from_part") && r.Has("to_part")):
		return nil
	}
	isPart := func(s string) bool { return isWholeDay(s) || isHalfDay(s) }
	lacks := []table.Lack{
		{Column: "from_part", What: "parts of days", Usual: isWholeDay, Fits: isPart, Headers: words("start, from, first, begin, inicio")},
		{Column: "to_part", What: "parts of days", Usual: isWholeDay, Fits: isPart, Headers: words("end, to, last, fin")},
		{Column: "part", What: "parts of days", Usual: isWholeDay, Fits: isPart, Except: words("shift, schicht, turno")},
	}
	// If the file has a column days, no other column needs to be checked for lengths, because a line with an unexplained
	// fraction of a day is refused anyway.
	if r.Has("days") {
		return r.CheckUnused(ctx, lacks...)
	}
	isClock := func(s string) bool { return table.IsTime(s) && !table.IsDate(s) }
	isAmount := func(s string) bool {
		_, ok := amount(s)
		return ok
	}
	isWhole := func(s string) bool {
		n, _ := amount(s)
		return n == math.Trunc(n)
	}
	isLong := func(s string) bool {
		n, _ := amount(s)
		return n == 0 || n >= shortestDay.Hours()
	}
	isFlag := table.OneOf(slices.Concat(halfDayColumn.Values["yes"], halfDayColumn.Values["no"])...)
	isNo := table.OneOf(halfDayColumn.Values["no"]...)
	hours := words("hour, hrs, stunde, hora, 小时")
	return r.CheckUnused(ctx, append(lacks,
		table.Lack{Column: "half_day", What: "half days", Usual: isNo, Fits: isFlag, Headers: words("half, halb, medio")},
		table.Lack{Column: "hours", What: "hours", Usual: isLong, Fits: isAmount, Headers: hours, Except: notLengths},
		table.Lack{Column: "hours", What: "hours", Usual: isLong, Fits: func(s string) bool { return strings.Contains(s, " hour") }, Except: notLengths},
		table.Lack{Column: "days", What: "parts of days", Usual: isWhole, Fits: isAmount, Except: slices.Concat(notLengths, hours),
			Headers: words("day, tage, día, amount, length, duration, quantity, units, taken, 天数, 时长")},
		table.Lack{Column: "start_time", What: "times of day", Fits: isClock, Except: notTimes},
		table.Lack{Column: "end_time", What: "times of day", Fits: isClock, Except: notTimes},
	)...)
}
