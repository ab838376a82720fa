package table

import (
	"fmt"
	"slices"
	"strings"
)

// The topics on which the columns of a file of punches are read or asked about. Stored answers name them.
const (
	TimecardType = "timecard_type"
	TimecardJob  = "job"
	TimecardSite = "site"
	breakTopic   = "break_pay"
)

// The meanings of TimecardType.
const (
	meansWork    = "work"
	meansTimeOff = "time_off"
	meansBreak   = "break"
	meansSkip    = "skip"
)

// The meanings of breakTopic.
const (
	meansPaid   = "paid"
	meansUnpaid = "unpaid"
)

// These words only save questions. A value that has none of them is asked about.
var (
	isTimeOff = HasWord(list("sick, sickness, vacation, pto, time off, bereavement, jury, maternity, paternity, urlaub, krank, krankheit, vacaciones, 年假, 病假, 事假, 产假, 婚假")...)
	// These are not among the words of the meaning, because a no or a 0 under such a header does not deny that a row is work.
	isKindOfWork = OneOf(list("working, regular, regular hours, regular pay, reg, normal, ordinary, standard, shift, hourly, salary, salaried, " +
		"overtime, ot, double time, present, on time, late, early, pending, submitted, open, closed, complete, completed, " +
		"Arbeit, Arbeitszeit, Überstunden, trabajo, horas extra, 正常, 迟到, 早退")...)
	// Hours on a holiday may be either worked or taken off.
	mayBeTimeOff = HasWord(list("holiday, leave, absence, absent, unpaid, lieu, feiertag, abwesend, festivo, permiso, ausencia, 请假, 调休")...)
	mayBeBreak   = HasWord(list("break, meal, pause, mittagspause, descanso")...)
	mayBePaid    = HasWord(list("paid, rest, bezahlt, retribuido, pagado, 带薪")...)
	saysUnpaid   = HasWord(list("unpaid, not paid, non paid, unbezahlt, no retribuido, no pagado, 无薪")...)
	mayBeWork    = HasWord(list("work, worked, cover, regular, overtime, vertretung")...)
)

func typeSorter() Sorter {
	return Sorter{
		Topic: TimecardType, What: "which rows are work", Column: "entry_type", Usual: meansWork, Opposite: meansSkip,
		Applies: func(row *Row) bool { return field(row, "in")+field(row, "out")+field(row, "time") != "" },
		Headers: list("type, status, pay code, earning, category, valid, validity, approval, result, art, typ, lohnart, zeitart, tipo, estado, concepto, " +
			"类型, 状态, 结果"),
		Except: list("break, meal, verify, verification, device, terminal, card, employee, employment, user, person, job, mask, temperature, sync, export, " +
			"billable, invoice, tip, tips"),
		Meanings: []Meaning{
			{Name: meansWork, Words: list("worked, approved, valid, ok, success, genehmigt, gültig, aprobado, válido, 有效")},
			{Name: meansTimeOff, Words: list("leave, annual leave, unpaid leave, baja")},
			{Name: meansBreak, Words: list("unpaid break, meal break, lunch break, pause, descanso")},
			{Name: meansSkip, Words: list("deleted, void, voided, rejected, declined, denied, discarded, cancelled, canceled, invalid, " +
				"gelöscht, storniert, abgelehnt, ungültig, eliminado, anulado, rechazado, 无效")},
		},
		Know: func(value string) string {
			switch {
			case isKindOfWork(value):
				return meansWork
			case isTimeOff(value) && !mayBeWork(value):
				return meansTimeOff
			}
			return ""
		},
		Suggest: func(value string) string {
			switch {
			case mayBeBreak(value):
				return meansBreak
			case mayBeTimeOff(value) && !mayBeWork(value):
				return meansTimeOff
			}
			return ""
		},
	}
}

// breakSorter tells paid breaks from unpaid ones. Programs put that into the name of a break, as in "30 min - Unpaid".
func breakSorter() Sorter {
	isMeal := HasWord(list("lunch, meal, dinner, mittag, mittagspause, comida, almuerzo, 午休")...)
	return Sorter{
		Topic: breakTopic, What: "which breaks are paid", Column: "break_type", Usual: meansUnpaid, Bound: true,
		Meanings: []Meaning{{Name: meansUnpaid}, {Name: meansPaid}},
		Applies: func(row *Row) bool {
			return field(row, "break_start")+strings.Trim(field(row, "break_length"), "0:.,") != ""
		},
		Know: func(value string) string {
			switch {
			case saysUnpaid(value):
				return meansUnpaid
			case slices.Contains(strings.Fields(strings.ToLower(value)), "paid"):
				return meansPaid
			case isMeal(value) && !mayBePaid(value):
				return meansUnpaid
			}
			return ""
		},
		Suggest: func(value string) string {
			if mayBePaid(value) {
				return meansPaid
			}
			return ""
		},
	}
}

// UnknownBreakPay returns the sorter for a timecard with breaks, which may say under any header whether they are paid.
func UnknownBreakPay() Sorter {
	s := breakSorter()
	s.Column = ""
	s.Bound = false
	s.Headers = list("break, meal, lunch, pause, descanso, 休息")
	s.Except = list("length, duration, min, minutes, hours, time, start, end, in, out, id, guid, count, dauer, 时长")
	s.Ticks = func(header string) (yes, no string) {
		switch {
		case saysUnpaid(header):
			return meansUnpaid, meansPaid
		case mayBePaid(header) && mayBeBreak(header): // "Paid" alone may say that the shift has been paid out
			return meansPaid, meansUnpaid
		}
		return "", ""
	}
	return s
}

// Sorters returns the sorters for a file of punches, that for the type of a row first. Jobs and sites are known by every
// id, name and pay code that they have ever had, because a file may be older than a renaming.
func (c *TimecardCompany) Sorters() []Sorter {
	jobs := Sorter{Topic: TimecardJob, What: "in which job people worked", Column: "job", Single: true, Except: list("guid, site, position id"),
		Headers: list("job, role, position, tätigkeit, funktion, puesto, cargo, 岗位")}
	sites := Sorter{Topic: TimecardSite, What: "at which site people worked", Column: "site", Single: true, Except: list("guid, gps, home"),
		Headers: list("site, jobsite, location, store, branch, venue, restaurant, standort, filiale, einsatzort, sede, sucursal, ubicación, 门店, 工作地点")}
	for i := range slices.Backward(c.Settings) {
		workplace := c.Settings[i].Workplace
		if workplace == nil {
			continue
		}
		for _, job := range workplace.Jobs {
			jobs.addPost(job.ID, job.Name, job.PayCode)
		}
		for _, site := range workplace.Sites {
			sites.addPost(site.ID, site.Name, site.PayCode)
		}
	}
	return slices.DeleteFunc([]Sorter{typeSorter(), breakSorter(), jobs, sites}, func(s Sorter) bool { return len(s.Meanings) == 0 })
}

// addPost adds a job or a site to the meanings. While there is only one, no answer can move hours to another.
func (s *Sorter) addPost(id, name, payCode string) {
	i := slices.IndexFunc(s.Meanings, func(m Meaning) bool { return m.Name == id })
	if i < 0 {
		i = len(s.Meanings)
		s.Meanings = append(s.Meanings, Meaning{Name: id, Label: name})
	}
	s.Meanings[i].Words = append(s.Meanings[i].Words, name, payCode)
	s.Harmless = len(s.Meanings) == 1
}

// Activities are the columns in which a timecard says what people worked on. Some programs book breaks and time off there too,
// among more projects than anyone could be asked about.
type Activities struct {
	columns []Witness
}

var (
	saysActivity = HasWord(list("job, jobcode, project, task, activity, tätigkeit, projekt, actividad, proyecto, 项目")...)
	isBreak      = OneOf(list("break, lunch, lunch break, meal, meal break, unpaid break, pause, mittagspause, descanso, comida, 午休")...)
)

// Activities finds those columns.
func (r *Reader) Activities() Activities {
	a := Activities{columns: r.Witnesses(saysActivity)}
	for _, m := range r.report.Columns {
		if m.Column == "job" {
			a.columns = append(a.columns, Witness{m.Header, m.Position - 1})
		}
	}
	return a
}

// Check returns a doubt about a row whose activity is no work, unless that is one of the company's jobs.
func (a Activities) Check(row *Row) []Finding {
	for _, w := range a.columns {
		name := printable(w.In(row))
		if name != "" && row.Means(TimecardJob) == "" && (isBreak(name) || (isTimeOff(name) && !mayBeWork(name))) {
			return []Finding{{Code: NotWork, Value: name, Message: fmt.Sprintf("%q is %q, which may be no work", printable(w.Header), name)}}
		}
	}
	return nil
}

// LeftOut reports whether a row of a file of punches is to be skipped, for example because it was deleted.
func LeftOut(row *Row) bool { return row.Means(TimecardType) == meansSkip }

// CheckWork refuses a row of time off or of a break. Such a row is not merely skipped, because pay is wrong until
// someone enters it in the right way.
func CheckWork(row *Row) error {
	meaning, value := row.MeansBy(TimecardType)
	if meaning == meansTimeOff || meaning == meansBreak {
		return Fault(BadShift, "entry_type", value, "is not work; enter it as an absence, or as a break in the row of its shift")
	}
	return nil
}
