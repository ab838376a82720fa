package terminal

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// words splits a list at commas and folds each word, so that case, accents and punctuation do not matter.
func words(lists ...string) (folded []string) {
	for word := range strings.SplitSeq(strings.Join(lists, ","), ",") {
		folded = append(folded, table.Fold(word))
	}
	return folded
}

func among(folded []string, text string) bool { return slices.Contains(folded, table.Fold(text)) }

// Headers in English, Spanish, German and Chinese. Moving one between employee and user, or changing the kind of a state
// below, would double the punches of files that are imported again.
var (
	employeeHeaders = words("Employee ID, Employee No, Employee Number, Employee Code, Emp ID, Emp Code, Staff ID, Staff No, Personnel ID, Personnel No",
		"ID de empleado, ID del empleado, ID empleado, Número de empleado, Código de empleado, Legajo",
		"Personalnummer, Personalnr, Pers-Nr, Mitarbeiternummer, Mitarbeiter-Nr, Mitarbeiter-ID",
		"工号, 员工工号, 员工编号, 员工号, 员工ID, 职工号, 人员编号")
	userHeaders = words("EnNo, AC-No, Person ID, User ID, User No, Enroll ID, Enroll No, Enroll Number",
		"ID de usuario, ID de persona", "Benutzer-ID, Benutzernummer, Personen-ID",
		"考勤号码, 考勤号, 登记号码")
	timeHeaders = words("DateTime, Date and Time, Timestamp, Punch Time, Check Time, Event Time",
		"Hora, Fecha y hora, Fecha/Hora, Tiempo", "Zeit, Uhrzeit, Zeitpunkt, Zeitstempel, Datum/Uhrzeit, Datum/Zeit, Datum und Uhrzeit",
		"打卡时间, 刷卡时间, 日期时间")
	kindHeaders = words("State, Punch State, Punch Type, Attendance Status, In/Out, IOMd, Check Type, Clock-in/out, Direction",
		"Estado de marcación, Estado de asistencia, Entrada/Salida", "Buchungsart, Kommen/Gehen, Richtung, Anwesenheitsstatus",
		"打卡类型, 签到/签退, 上下班")
	// codeHeaders are those under which terminals write their numeric states. Elsewhere, 1 is as likely to mean in as out.
	codeHeaders = words("State, Punch State, In/Out, IOMd")
)

// kindWords leaves out words such as Break and Pause, which do not say whether the break starts or ends.
var kindWords = map[punch.Kind][]string{
	punch.In: words("in, I, C/In, Check In, Clock In, Punch In, Time In, Duty On, On Duty, Overtime In, OT In, Entry",
		"Entrada, Ingreso, M/Ent", "Kommen, Kommt, Ein, Eingang, Einstempeln, Arbeitsbeginn",
		"上班, 签到, 上班打卡, 上班签到, 加班签到"),
	punch.Out: words("out, O, C/Out, Check Out, Clock Out, Punch Out, Time Out, Duty Off, Off Duty, Overtime Out, OT Out, Exit",
		"Salida, M/Sal", "Gehen, Geht, Aus, Ausgang, Ausstempeln, Arbeitsende",
		"下班, 签退, 下班打卡, 下班签退, 加班签退"),
	punch.BreakStart: words("break_start, Start Break, Break Out, Lunch Start",
		"Inicio de descanso, Inicio descanso, Inicio de pausa, Salida a descanso", "Pausenbeginn, Pausenanfang, Pause Beginn, Beginn Pause",
		"休息开始, 开始休息"),
	punch.BreakEnd: words("break_end, End Break, Break In, Lunch End, Out Back",
		"Fin de descanso, Fin descanso, Fin de pausa, Regreso de descanso", "Pausenende, Pause Ende, Ende Pause",
		"休息结束, 结束休息"),
	punch.Auto: words("auto, None, Unknown, Undefined", "Ninguno, Nada, Desconocido", "Keine, Unbekannt"),
}

// zkTimeWords identify ZKTime's states, among which a plain Out starts a break.
var zkTimeWords = words("C/In, C/Out, Out Back")

// kindOfWord returns the kind that a word stands for, or "".
func kindOfWord(word string) punch.Kind {
	word = table.Fold(word)
	for _, kind := range punch.Kinds {
		if slices.Contains(kindWords[kind], word) {
			return kind
		}
	}
	return ""
}

// isHeader reports whether a line of a terminal's text file names its columns.
func isHeader(line string) bool {
	return !strings.Contains(line, ":") && slices.ContainsFunc(splitFields(line), func(field string) bool {
		return strings.EqualFold(field, "time") || among(timeHeaders, field)
	})
}
