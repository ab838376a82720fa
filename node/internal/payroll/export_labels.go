package payroll

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// Languages are the languages of the workbook.
var Languages = []string{"en", "de", "es", "ar", "zh"}

// standardKinds are the kinds of absence that every company has. Others are its own words, and are not translated.
var standardKinds = []string{"leave", "sick"}

// language is an index into Languages.
type language int

func (l language) label(key string) string { return labels[key][l] }

func (l language) kind(kind string) string {
	if slices.Contains(standardKinds, kind) || kind == attendance.BankedOvertime {
		return l.label(kind)
	}
	return kind
}

func (l language) header(field string) string {
	switch group, part, divided := strings.Cut(field, ":"); {
	case !divided:
		return l.label(field)
	case field == summary.OtherOvertime:
		return l.label(group) + ": " + l.label(part)
	case group == summary.OvertimeHours:
		return l.label(group) + " ×" + part
	default:
		return l.label(group) + ": " + l.kind(part)
	}
}

var labels = map[string][5]string{
	"employee":             {"Employee ID", "Personalnummer", "N.º de empleado", "رقم الموظف", "工号"},
	"complete":             {"Complete", "Vollständig", "Completo", "مكتمل", "数据完整"},
	"complete_until":       {"Complete until", "Vollständig bis", "Completo hasta", "مكتمل حتى", "数据完整至"},
	"regular_hours":        {"Regular hours", "Normalstunden", "Horas ordinarias", "الساعات العادية", "正常工时"},
	"overtime_hours":       {"Overtime", "Überstunden", "Horas extra", "الساعات الإضافية", "加班"},
	"worked_hours":         {"Worked hours", "Arbeitsstunden", "Horas trabajadas", "ساعات العمل", "实际工时"},
	"absence_hours":        {"Absence hours", "Fehlstunden", "Horas de ausencia", "ساعات الغياب", "请假时长"},
	"unpaid_hours":         {"Unpaid hours", "Unbezahlte Stunden", "Horas sin sueldo", "الساعات غير المدفوعة", "无薪时长"},
	"absence_days":         {"Absence days", "Fehltage", "Días de ausencia", "أيام الغياب", "请假天数"},
	"premium_hours":        {"Premium", "Zuschlag", "Plus", "بدل", "津贴"},
	"adjusted_hours":       {"Included adjustments", "Enthaltene Nachträge", "Ajustes incluidos", "التسويات المضمّنة", "已含调整"},
	"unrounded_hours":      {"Before rounding", "Vor Rundung", "Sin redondeo", "قبل التقريب", "取整前"},
	"break_hours":          {"Breaks", "Pausen", "Descansos", "الاستراحات", "休息"},
	"planned_hours":        {"Planned hours", "Sollstunden", "Horas previstas", "الساعات المخططة", "排班工时"},
	"holiday_hours":        {"Holiday hours", "Feiertagsstunden", "Horas de festivo", "ساعات العطلات", "节假日带薪工时"},
	"holiday_worked_hours": {"Worked on holidays", "An Feiertagen gearbeitet", "Trabajo en festivos", "العمل في العطلات", "节假日出勤"},
	"standby_hours":        {"Standby", "Rufbereitschaft", "Guardia", "تحت الطلب", "待命"},
	"other":                {"other", "Sonstige", "otras", "أخرى", "其他"},
	"leave":                {"Leave", "Urlaub", "Vacaciones", "إجازة", "年假"},
	"sick":                 {"Sick", "Krank", "Baja médica", "إجازة مرضية", "病假"},

	"banked_overtime":       {"Time off for overtime", "Freizeitausgleich", "Descanso por horas extra", "إجازة بدل العمل الإضافي", "调休"},
	"banked_hours":          {"Overtime banked", "Angesparte Überstunden", "Horas extra acumuladas", "الساعات الإضافية المدخرة", "加班转调休"},
	"time_off_earned_hours": {"Time off earned", "Erworbene Freizeit", "Descanso generado", "الإجازة المكتسبة", "获得调休"},
	"time_off_taken":        {"Time off taken", "Genommene Freizeit", "Descanso disfrutado", "الإجازة المستخدمة", "已调休"},
	"banked_paid_out_hours": {"Banked overtime paid out", "Angespartes ausgezahlt", "Acumuladas liquidadas", "المدخر المصروف", "调休折算加班费"},
	"overtime_working_days": {"Overtime on working days", "Überstunden an Arbeitstagen", "Horas extra en laborables", "إضافي في أيام العمل", "工作日加班"},
	"overtime_rest_days":    {"Overtime on rest days", "Überstunden an Ruhetagen", "Horas extra en descansos", "إضافي في أيام الراحة", "休息日加班"},
	"overtime_holidays":     {"Overtime on holidays", "Überstunden an Feiertagen", "Horas extra en festivos", "إضافي في العطلات", "节假日加班"},

	"payout_days":            {"Days paid out", "Ausgezahlte Tage", "Días liquidados", "الأيام المصروفة", "折现天数"},
	"payout_hours":           {"Hours paid out", "Ausgezahlte Stunden", "Horas liquidadas", "الساعات المصروفة", "折现小时数"},
	"flexitime_payout_hours": {"Flexitime paid out", "Ausgezahlte Gleitzeit", "Bolsa de horas liquidada", "الساعات المرنة المصروفة", "弹性工时折现"},

	"attendance":         {"Attendance", "Anwesenheit", "Asistencia", "الحضور", "考勤统计"},
	"team_attendance":    {"Attendance by team", "Anwesenheit nach Team", "Asistencia por equipo", "الحضور حسب الفريق", "部门考勤统计"},
	"due_days":           {"Days due", "Solltage", "Días previstos", "الأيام المطلوبة", "应出勤天数"},
	"attended_days":      {"Days attended", "Tage anwesend", "Días asistidos", "أيام الحضور", "实际出勤天数"},
	"late_days":          {"Times late", "Verspätungen", "Retrasos", "مرات التأخر", "迟到次数"},
	"late_minutes":       {"Minutes late", "Minuten zu spät", "Minutos de retraso", "دقائق التأخر", "迟到分钟数"},
	"left_early_days":    {"Early leaves", "Früher gegangen", "Salidas anticipadas", "مرات الانصراف المبكر", "早退次数"},
	"missing_punch_days": {"Missing punches", "Fehlende Buchungen", "Fichajes que faltan", "تسجيلات ناقصة", "缺卡天数"},
	"no_show_days":       {"No-shows", "Nicht erschienen", "Faltas", "غياب دون إذن", "旷工天数"},
	"only":               {"Limited to", "Beschränkt auf", "Limitado a", "مقتصر على", "仅限"},
	"except":             {"Left out", "Ausgenommen", "Excluido", "مستبعد", "不含"},

	"summary":      {"Summary", "Übersicht", "Resumen", "الملخص", "汇总"},
	"parts":        {"Sites and jobs", "Standorte und Tätigkeiten", "Centros y puestos", "المواقع والوظائف", "地点和岗位"},
	"site_name":    {"Site", "Standort", "Centro", "الموقع", "工作地点"},
	"site_code":    {"Site code", "Standortcode", "Código de centro", "رمز الموقع", "地点代码"},
	"job_name":     {"Job", "Tätigkeit", "Puesto", "الوظيفة", "岗位"},
	"job_code":     {"Job code", "Tätigkeitscode", "Código de puesto", "رمز الوظيفة", "岗位代码"},
	"days":         {"Days", "Tage", "Días", "الأيام", "每日明细"},
	"exceptions":   {"Exceptions", "Auffälligkeiten", "Incidencias", "الاستثناءات", "异常"},
	"completeness": {"Completeness", "Vollständigkeit", "Integridad", "اكتمال البيانات", "数据完整性"},
	"name":         {"Name", "Name", "Nombre", "الاسم", "姓名"},
	"team":         {"Team", "Team", "Equipo", "الفريق", "部门"},
	"date":         {"Date", "Datum", "Fecha", "التاريخ", "日期"},
	"in":           {"In", "Kommen", "Entrada", "الدخول", "上班"},
	"out":          {"Out", "Gehen", "Salida", "الخروج", "下班"},
	"note":         {"Notes", "Hinweise", "Notas", "ملاحظات", "备注"},
	"exception":    {"Exception", "Auffälligkeit", "Incidencia", "الاستثناء", "异常"},
	"hours":        {"Hours", "Stunden", "Horas", "الساعات", "小时"},
	"item":         {"Item", "Angabe", "Dato", "البند", "项目"},
	"value":        {"Value", "Wert", "Valor", "القيمة", "值"},
	"from":         {"From", "Von", "Desde", "من", "从"},
	"to":           {"To", "Bis", "Hasta", "إلى", "至"},
	"zone":         {"Time zone", "Zeitzone", "Zona horaria", "المنطقة الزمنية", "时区"},
	"exported":     {"Exported", "Exportiert", "Exportado", "وقت التصدير", "导出时间"},
	"people":       {"People", "Personen", "Personas", "الأشخاص", "员工"},
	"calculating":  {"Hours still being calculated", "Berechnung läuft noch", "Cálculo en curso", "الحساب ما زال جاريًا", "工时仍在计算"},
	"open_days":    {"Days that may still change", "Vorläufige Tage", "Días provisionales", "أيام قد تتغير", "仍可能变化的天数"},
	"outstanding":  {"Outstanding device", "Ausstehendes Gerät", "Dispositivo pendiente", "جهاز متأخر", "待上报设备"},
	"maybe_paid": {
		"May have been paid before this restore of a backup; compare with the paid file",
		"Wurde eventuell vor dieser Wiederherstellung bezahlt; mit der bezahlten Datei vergleichen",
		"Puede haberse pagado antes de esta restauración; compara con el archivo pagado",
		"ربما دُفعت قبل هذه الاستعادة؛ قارن مع الملف المدفوع",
		"可能在此次恢复备份前已发放，请与已发放的文件核对",
	},
	"waiting": {"Punches waiting", "Wartende Buchungen", "Fichajes pendientes", "تسجيلات معلّقة", "待上传打卡"},
	"yes":     {"Yes", "Ja", "Sí", "نعم", "是"},
	"no":      {"No", "Nein", "No", "لا", "否"},

	"settled":       {"Already taken or paid out", "Bereits genommen oder ausgezahlt", "Ya disfrutado o pagado", "سبق أخذها أو صرفها", "已调休或已支付"},
	"adjustment":    {"Adjustment", "Nachtrag", "Ajuste", "تسوية", "调整"},
	"paid_later":    {"Changed after closing, paid in a later run", "Nach Abschluss geändert, wird nachgetragen", "Cambio tras el cierre, se ajusta después", "تغيّر بعد الإغلاق ويُسوّى لاحقًا", "封账后有更改，在后续周期结算"},
	"corrected":     {"Corrected", "Korrigiert", "Corregido", "مصحَّح", "已更正"},
	"absent":        {"Absent", "Abwesend", "Ausente", "غائب", "旷工"},
	"not_known_yet": {"Waiting for a device", "Gerät steht aus", "Esperando a un dispositivo", "بانتظار جهاز", "等待设备上报"},
	"missing_punch": {"Missing punch", "Buchung fehlt", "Falta un fichaje", "تسجيل ناقص", "缺卡"},
	"missing_in":    {"Missing clock-in", "Kommen fehlt", "Falta la entrada", "تسجيل الدخول ناقص", "上班缺卡"},
	"missing_out":   {"Missing clock-out", "Gehen fehlt", "Falta la salida", "تسجيل الخروج ناقص", "下班缺卡"},
	"legal_limit":   {"Over the working time limit", "Höchstarbeitszeit überschritten", "Jornada máxima superada", "تجاوز حد ساعات العمل", "超出工时上限"},
	"short_rest":    {"Too little rest", "Ruhezeit zu kurz", "Descanso insuficiente", "راحة غير كافية", "休息不足"},
	"missing_break": {"Required break not taken", "Pflichtpause fehlt", "Falta la pausa obligatoria", "لم تؤخذ الاستراحة الإلزامية", "未按规定休息"},
	"imported":      {"Punches imported afterwards, from this date on", "Buchungen ab diesem Datum nachträglich importiert", "Fichajes importados después, desde esta fecha", "تسجيلات استُوردت لاحقًا بدءًا من هذا التاريخ", "自该日起有事后导入的打卡"},
	"back_dated":    {"Back-dated", "Nachträglich gebucht", "Fichaje retroactivo", "بتاريخ سابق", "事后补录"},
	"late":          {"Late", "Verspätet", "Retraso", "متأخر", "迟到"},
	"left_early":    {"Left early", "Früher gegangen", "Salida anticipada", "انصراف مبكر", "早退"},
	"review":        {"Needs review", "Zu prüfen", "Por revisar", "يحتاج إلى مراجعة", "待核实"},
	"may_end_shift": {
		"A tap may end the previous shift", "Eine Buchung beendet womöglich die vorige Schicht", "Un fichaje puede cerrar el turno anterior",
		"قد ينهي تسجيلٌ الوردية السابقة", "有一次打卡可能是上一班的下班卡",
	},
	"rates_by_plan": {
		"The calendar would give other rates", "Nach Kalender gälten andere Sätze", "El calendario daría otras tarifas",
		"التقويم يعطي معدلات أخرى", "按日历计算的倍率不同",
	},
	"missed_shift":     {"Missed a shift", "Schicht versäumt", "Turno no trabajado", "وردية فائتة", "有班次未出勤"},
	"late_out":         {"Very late clock-out", "Sehr spätes Gehen", "Salida muy tardía", "تسجيل خروج متأخر جدًا", "下班打卡过晚"},
	"worked_on_leave":  {"Worked during leave", "Trotz Abwesenheit gearbeitet", "Trabajo durante una ausencia", "عمل أثناء الإجازة", "请假期间出勤"},
	"not_employed":     {"Not employed on this date", "An diesem Tag nicht beschäftigt", "Sin contrato en esta fecha", "خارج فترة التوظيف", "当日不在职"},
	"off_site":         {"Off site", "Nicht vor Ort", "Fuera del centro", "خارج الموقع", "范围外打卡"},
	"unassigned_job":   {"Job not assigned", "Tätigkeit nicht zugewiesen", "Puesto no asignado", "وظيفة غير مسندة", "未分配该岗位"},
	"other_site_rules": {"Site has other rules", "Standort mit anderen Regeln", "Centro con otras reglas", "موقع بقواعد أخرى", "该地点规则不同"},
	"unapproved_time":  {"Awaiting approval", "Noch nicht genehmigt", "Pendiente de aprobación", "بانتظار الاعتماد", "待审批"},
	"unknown_job":      {"Unknown job", "Unbekannte Tätigkeit", "Puesto desconocido", "وظيفة غير معروفة", "未知岗位"},
	"unknown_employee": {"Unknown employee", "Unbekannte Person", "Empleado desconocido", "موظف غير معروف", "未知员工"},
}
