package movein

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/table"
)

var (
	dateColumn    = column("date", table.Date, "shift date, work date, start date, shift start date, datum, fecha, 日期, 排班日期", "day, tag, día, startdatum, fecha de inicio, 开始日期")
	startColumn   = column("start_time", table.Time, "start, shift start, shift start time, scheduled start, time in, beginn, startzeit, inicio, hora de inicio, 上班时间, 开始时间", "in, from, von, entrada, desde, 上班")
	endColumn     = column("end_time", table.Time, "end, finish, finish time, shift end, shift end time, scheduled end, time out, ende, endzeit, fin, hora de fin, 下班时间, 结束时间", "out, to, until, bis, salida, hasta, 下班")
	endDateColumn = column("end_date", table.Date, "shift end date, enddatum, fecha de fin, 结束日期", "")
	shiftColumn   = column("shift", table.Text, "times, time, shift time, shift times, arbeitszeit, horario, 班次时间", "shift code, schicht, dienst, turno, 班次")
	breakColumn   = column("break_length", table.Text, "unpaid break, unpaid breaks, meal break, unpaid break (min), unpaid break minutes",
		"break, breaks, break duration, break minutes, break (min), break (mins), break hours, lunch, pause, pause (min), descanso, 休息时长, 休息(分钟)")
	jobColumn  = column("job", table.Text, "role, position, tätigkeit, funktion, puesto, 岗位", "")
	siteColumn = column("site", table.Text, "location, store, branch, venue, standort, filiale, centro, tienda, 门店, 工作地点", "")
)

// The topics and meanings of a rota's questions. They are stored with the company's answers.
const (
	cellTopic   = "rota_cell"
	statusTopic = "rota_status"
	nameTopic   = "rota_shift_name"

	asWork    = "work"
	asWritten = "times"
	dayOff    = "off"
	skipRow   = "skip"
	standby   = "standby"
	startsAM  = "starts_am"
	startsPM  = "starts_pm"
)

var (
	offWords = words("off, day off, rest, rest day, rdo, free, frei, ruhetag, libre, descanso, 休, 休息")
	isOff    = oneOf(offWords...)

	standbyWords = words("standby, stand-by, on call, on-call, oncall, rufbereitschaft, guardia localizada, 待命")
	isStandby    = oneOf(standbyWords...)

	// suggestsNoWork only leads to a question, because "Sick cover" is work.
	suggestsNoWork = table.HasWord(slices.Concat(standbyWords, words("leave, time off, pto, vacation, holiday, sick, unavailable, urlaub, krank, vacaciones, 请假, 事假, 调休"))...)
)

func shiftSchema(reshape table.Reshaper) table.Schema {
	shift := shiftColumn
	shift.Fits = isRange
	date := dateColumn
	date.Wanted = true
	shift.When = func(has func(string) bool) bool { return !has("start_time") || !has("end_time") }
	name := column("shift_name", table.Text, "", "shift, schicht, dienst, turno, 班次") // read only to tell work from other rows
	name.When = func(has func(string) bool) bool { return !has("shift") }
	return table.Schema{
		Name: "shifts", Reshape: reshape,
		Columns: append(slices.Clip(personColumns), date, startColumn, endColumn, shift, name, breakColumn, endDateColumn, table.TotalColumn,
			column("break_start", table.Time, "lunch start, meal start, pausenbeginn, pause von, inicio de descanso, 休息开始, 午休开始", ""),
			column("break_end", table.Time, "lunch end, meal end, pausenende, pause bis, fin de descanso, 休息结束, 午休结束", "")),
		Needs: []table.Need{needPerson, {"start_time end_time", "shift date"}},
	}
}

func sitesOf(w *attendance.Workplace) (list []table.Meaning) {
	for i := 0; w != nil && i < len(w.Sites); i++ {
		list = append(list, table.Meaning{Name: w.Sites[i].ID, Label: w.Sites[i].Name})
	}
	return list
}

func jobsOf(w *attendance.Workplace) (list []table.Meaning) {
	for i := 0; w != nil && i < len(w.Jobs); i++ {
		list = append(list, table.Meaning{Name: w.Jobs[i].ID, Label: w.Jobs[i].Name})
	}
	return list
}

// cellSorter asks about the words that stand in place of times. Times are an answer too, as for E in a rota of codes.
func (s *shiftImport) cellSorter() table.Sorter {
	meanings := []table.Meaning{{Name: asWritten}, {Name: dayOff, Words: offWords}, {Name: skipRow}, {Name: startsAM}, {Name: startsPM}}
	var answers []string
	for _, option := range s.Options.Means {
		answers = append(answers, strings.TrimSpace(option[strings.LastIndexByte(option, '=')+1:]))
	}
	for _, a := range s.Options.Remembered {
		answers = append(answers, a.Meaning)
	}
	for _, answer := range slices.Compact(slices.Sorted(slices.Values(answers))) {
		if _, err := s.times.read(answer, ""); err == nil && s.times.unknown == nil {
			meanings = append(meanings, table.Meaning{Name: answer, Label: answer})
		}
	}
	return table.Sorter{
		Topic: cellTopic, Column: "shift", Usual: asWritten, Meanings: meanings, Bound: true,
		What: "when people work, and a code can also mean times such as 06:00-14:00",
		Know: func(value string) string {
			// A mistyped time is refused in its line, so that it does not stop the whole file.
			_, err := s.times.read(value, "")
			if err == nil || (beginsWithDigit(value) && len(value) > 2 && !errors.Is(err, errHalfDay)) {
				return asWritten
			}
			return ""
		},
	}
}

// nameSorter asks about the names beside the times of shifts, because a rota may list leave and standby in the same way.
func nameSorter() table.Sorter {
	isWork := table.HasWord(words("early, late, day, days, night, nights, morning, afternoon, evening, am, pm, mid, open, opening, close, closing, " +
		"regular, normal, standard, office, früh, frühschicht, spät, spätschicht, nacht, nachtschicht, tagschicht, mañana, tarde, noche, " +
		"早班, 中班, 晚班, 夜班, 白班")...)
	return table.Sorter{
		Topic: nameTopic, Column: "shift_name", What: "which rows are work", Usual: asWork, Bound: true,
		Meanings: []table.Meaning{{Name: asWork}, {Name: standby, Words: standbyWords}, {Name: skipRow}},
		Applies:  func(*table.Row) bool { return false }, // many shifts have no name
		Know: func(value string) string {
			switch {
			case ledger.KindsNamed(value) != nil:
				return skipRow
			case isOff(value) || isRange(value) || (isWork(value) && !suggestsNoWork(value)):
				return asWork // timesOf reads a day off
			}
			return ""
		},
		Suggest: func(value string) string {
			switch {
			case table.HasWord(standbyWords...)(value):
				return standby
			case suggestsNoWork(value):
				return skipRow
			}
			return ""
		},
	}
}

// ask settles the columns that could change a shift and that the schema does not read.
func (s *shiftImport) ask(ctx context.Context, r *table.Reader) error {
	sorters := []table.Sorter{{
		Topic: statusTopic, What: "which rows are shifts", Usual: "import", Opposite: skipRow,
		Headers: words("status, state, type, art, typ, estado, tipo, 状态, 类型"),
		Meanings: []table.Meaning{
			{Name: "import", Words: words("shift, work, regular, scheduled, planned, published, confirmed, approved, active, geplant, confirmado, 已发布, 正常")},
			{Name: skipRow, Words: words("cancelled, canceled, deleted, declined, leave, time off, vacation, sick, unavailable, storniert, urlaub, cancelado, 已取消, 请假")},
			{Name: standby, Words: standbyWords},
		},
	}}
	if r.Has("shift") {
		sorters = append(sorters, s.cellSorter())
	} else {
		sorters = append(sorters, nameSorter())
	}
	if sites := sitesOf(s.times.workplace); sites != nil {
		sorters = append(sorters, table.Sorter{Topic: "site", What: "the site of a shift", Single: true, Meanings: sites, Headers: headers(siteColumn)})
	}
	if jobs := jobsOf(s.times.workplace); jobs != nil {
		sorters = append(sorters, table.Sorter{Topic: "job", What: "the job of a shift", Single: true, Meanings: jobs, Headers: headers(jobColumn)})
	}
	aboutCosts := table.HasWord(words("wage, wages, rate, pay, cost, costs, colour, color, area")...)
	return r.Sort(ctx, table.Lacks{
		Times: words("break_start, break_end"), Dates: words("date, end_date"), Amounts: words("break_length, total"),
		Harmless: func(header string) bool { return aboutPerson(header) || aboutCosts(header) },
	}, sorters...)
}
