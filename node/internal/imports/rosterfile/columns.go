package rosterfile

import (
	"strings"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

// column describes a column by the headers that people give it in English, German, Spanish and Chinese. usual and fallback
// are comma-separated lists, and the fallback headers count only if the file has none of the usual ones.
func column(name string, kind table.Type, usual, fallback string) table.Column {
	return table.Column{Name: name, Type: kind, Words: words(usual), Fallback: words(fallback)}
}

func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

func required(c table.Column) table.Column {
	c.Required = true
	return c
}

const (
	fromWords = "valid from, first day, from date, start date, von, ab, gültig ab, gültig von, startdatum, desde, fecha de inicio, fecha inicio, 开始日期, 生效日期"
	toWords   = "valid to, valid until, until, last day, to date, end date, bis, gültig bis, enddatum, hasta, fecha de fin, fecha fin, 结束日期, 失效日期"
)

var (
	employeeColumn = column("employee", table.ID, table.EmployeeIDWords,
		"id, user id, person id, mitarbeiter, empleado, código, 编号")
	nameColumn      = column("name", table.Text, table.NameWords, "display name, nombre, 名字, 申请人")
	firstNameColumn = column("first_name", table.Text, table.FirstNameWords, "first")
	lastNameColumn  = column("last_name", table.Text, table.LastNameWords, "last")
	fromColumn      = column("from", table.Date, fromWords+", effective from, effective date", "start, beginn, inicio, 开始时间")
	toColumn        = column("to", table.EndDate, toWords, "end, ende, fin, 结束时间")
	dateColumn      = column("date", table.Date, "datum, fecha, 日期", "请假日期")
	kindColumn      = table.Column{Name: "kind", Wanted: true, Fits: func(cell string) bool { return ledger.KindsNamed(cell) != nil },
		Words: words("type, leave type, absence type, art, typ, abwesenheitsart, tipo, tipo de ausencia, 请假类型, 假期类型, 假别"), Fallback: words("reason, grund, motivo, 类型")}
	removeColumn = table.Column{Name: "remove", Words: words("delete, löschen, entfernen, eliminar, 删除"), Values: map[string][]string{
		"yes": words("y, x, true, ja, wahr, sí, verdadero, 是"), "no": words("n, false, nein, falsch, falso, 否"),
	}}
	partColumn = table.Column{Name: "part", Words: words("part of day, day part, tagesteil, umfang, parte, 时段"), Values: map[string][]string{
		"full":        words("full day, all day, whole day, ganz, ganztags, ganztägig, ganzer tag, completo, día completo, يوم كامل, 全天"),
		"first_half":  words("morning, am, 1st half, النصف الأول, vormittag, vormittags, erste hälfte, mañana, primera mitad, 上午"),
		"second_half": words("afternoon, pm, 2nd half, النصف الثاني, nachmittag, nachmittags, zweite hälfte, tarde, segunda mitad, 下午"),
		"rest":        words("rest of day, rest of the day, rest des tages, resto del día"),
		"minutes":     words("hours, stunden, stundenweise, horas"),
	}}
)

var schemas = map[roster.Kind]table.Schema{
	roster.Employees: {
		Columns: []table.Column{
			required(employeeColumn), nameColumn, firstNameColumn, lastNameColumn,
			column("team", table.Text, "equipo, 团队, 班组", "department, dept, abteilung, departamento, 部门, 所属部门, 部门名称"),
			column("zone", table.Text, "time zone, zeitzone, zona horaria, 时区", ""),
			column("active_from", table.Date, "start date, hire date, date of hire, date of joining, joining date, first day, "+
				"eintritt, eintrittsdatum, fecha de alta, fecha de ingreso, fecha de inicio, 入职日期, 入职时间", "hired, joined, date joining, joined date, started, alta"),
			column("active_to", table.EndDate, "end date, termination date, leaving date, exit date, last day, "+
				"austritt, austrittsdatum, fecha de baja, fecha de fin, 离职日期, 离职时间", "relieving date, date of leaving, date of termination"),
			column("employment_gaps", table.Text, "", ""),
			column("pin", table.Secret, "kiosk pin", ""),
			column("email", table.Text, "work email", "email address, mail, email adresse, correo, correo electrónico, 邮箱, 电子邮箱"),
			column("flexitime_balance", table.Text, "gleitzeitsaldo, saldo horario", ""),
			column("flexitime_from", table.Date, "gleitzeit ab, saldo desde", ""),
		},
		// A list of leavers needs no names. In any other file, their header has probably not been recognised.
		Needs: []table.Need{{"name", "first_name", "last_name", "active_to"}},
	},
	roster.Badges: orByName(table.Schema{Columns: []table.Column{
		required(column("badge", table.ID, "badge id, badge number, badge no, card, card id, card number, card no, rfid, "+
			"ausweis, ausweisnummer, karte, kartennummer, tarjeta, número de tarjeta, 卡号, 工卡号, 考勤卡号, 门禁卡号", "")),
		employeeColumn, fromColumn, toColumn, removeColumn,
	}}),
	roster.Assignments: orByName(table.Schema{Columns: []table.Column{
		employeeColumn,
		required(column("schedule", table.Text, "work pattern, arbeitszeitmodell, schichtplan, horario", "pattern, shift, schicht, turno, 班次")),
		required(fromColumn), toColumn, column("roster", table.Text, "", ""), removeColumn,
	}}),
	roster.Holidays: {Columns: []table.Column{
		column("calendar", table.Text, "kalender, calendario, 日历", ""), required(dateColumn),
		required(column("name", table.Text, "holiday, holiday name, feiertag, festivo, feriado, nombre, 节日, 节日名称, 节假日, 节假日名称, 假期名称",
			"title, description, bezeichnung, descripción, 名称")),
		partColumn, removeColumn, column("to", table.Date, toWords, "end, ende, fin"), halfDayColumn, regionColumn,
	}},
	roster.Absences: orByName(table.Schema{
		Columns: []table.Column{
			employeeColumn, dateColumn, fromColumn, column("to", table.Date, toWords, "end, ende, fin, 结束时间"),
			kindColumn, partColumn, column("hours", table.Text, "stunden, horas, 小时数, 时长(小时)", ""), column("minutes", table.Text, "minuten, minutos, 分钟数", ""),
			column("id", table.ID, "absence id, leave id", ""), removeColumn, statusColumn, daysColumn, halfDayColumn,
			{Name: totalHoursColumn, MappedOnly: true},
			edgeColumn("from_part", "start date breakdown, start date type, half day start"),
			edgeColumn("to_part", "end date breakdown, end date type, half day end"),
			timeColumn("end_time", "to time, time to, endzeit, uhrzeit bis, hora de fin, hora fin, 结束时间"),
			timeColumn("start_time", "from time, time from, startzeit, uhrzeit von, hora de inicio, hora inicio, 开始时间"),
		},
		Needs: []table.Need{{"from to", "from days", "date"}},
	}),
}

func without(column string) func(has func(string) bool) bool {
	return func(has func(string) bool) bool { return !has(column) }
}

// orByName extends a schema so that a file without an employee column may identify people by their names.
func orByName(s table.Schema) table.Schema {
	for _, c := range []table.Column{nameColumn, firstNameColumn, lastNameColumn} {
		c.When = without("employee")
		s.Columns = append(s.Columns, c)
	}
	s.Person = []string{"employee", "name", "first_name", "last_name"}
	s.Needs = append([]table.Need{{"employee", "name", "first_name last_name"}}, s.Needs...)
	return s
}
