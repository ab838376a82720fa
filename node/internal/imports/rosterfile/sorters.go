package rosterfile

import (
	"regexp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

// The topics and meanings are part of the answers that companies have stored, so they never change.
const (
	employmentTopic   = "employment"
	siteTopic         = "home_site"
	jobTopic          = "own_job"
	absenceTopic      = "absence_status"
	absenceKindTopic  = "absence_kind"
	absencePayTopic   = "absence_pay"
	badgeTopic        = "badge_status"
	assignmentTopic   = "assignment_status"
	holidayPlaceTopic = "holiday_place/" // followed by the calendar, because each takes other rows of one list
	holidayKindTopic  = "holiday_kind/"

	meansEmployed = "employed"
	meansLeft     = "left"
	meansImport   = "import"
	meansSkip     = "skip"
	meansKind     = "as:" // followed by a type of leave
	meansOwnKind  = "new_type"
	meansUnpaid   = "unpaid"
	meansWorked   = string(attendance.AsFriday)
)

var (
	statusTitles = words("status, status code, current status, statut, stato, situación, situação, 状态, الحالة")
	activeWords  = words("active, aktiv, activo, activa, actif, ativo, attivo, actief")
	idleWords    = words("inactive, not active, deactivated, inaktiv, inactivo, inactiva, inactif, inativo")
	validWords   = words("valid, approved, accepted, confirmed, authorised, authorized, granted, gültig, genehmigt, bewilligt, válido, aprobado, aprobada, " +
		"有效, 同意, 已同意, 通过, 已通过, 审批通过, 已批准")
	voidWords = words("pending, pending approval, awaiting approval, requested, draft, not approved, rejected, denied, declined, refused, " +
		"cancelled, canceled, withdrawn, revoked, deleted, void, voided, invalid, beantragt, abgelehnt, storniert, gelöscht, ungültig, " +
		"pendiente, rechazado, rechazada, cancelado, cancelada, anulado, anulada, " +
		"无效, 待审批, 审批中, 拒绝, 已拒绝, 驳回, 已驳回, 未通过, 已撤销, 已撤回, 已取消")

	workedWords = words("make-up working day, adjusted working day, 班, 补班, 上班, 调休上班, 调休补班, 工作日")

	// isOffDayFlag is the header of the usual lists of China's calendar. They have only days off and make-up working days.
	isOffDayFlag = table.OneOf("is off day", "是否放假")

	// otherStatuses mark the status of something else than the row.
	otherStatuses = words("marital, civil, tax, filing, visa, permit, flsa, veteran, student, insurance, benefit, pension, union, citizen, " +
		"account, login, invite, invitation, training, licence, license, certificate, document, sync, export, payroll")
	aboutPeople = slices.Concat(otherStatuses, words("employee, employment, staff, mitarbeiter, empleado, reason, grund, motivo"))

	mayBeUnpaid = table.HasWord(words("unpaid, without pay, no pay, half pay, lwop, unbezahlt, no retribuido, sin sueldo, 事假, 无薪")...)

	// isSubdivision recognises codes of ISO 3166-2 such as DE-BY, and lists such as "BW, BY".
	isSubdivision = regexp.MustCompile(`^[A-Z]{2}-[A-Z0-9]{1,3}\b|^[A-Z]{2,3}([,;/ ]+[A-Z]{2,3})+$`).MatchString
)

// when returns a function that gives a meaning to the values that pass a test.
func when(test func(string) bool, meaning string) func(string) string {
	return func(value string) string {
		if test(value) {
			return meaning
		}
		return ""
	}
}

// unlessEnded returns a Sorter.Settled for the rows that have a last day in a column, or that remove their entry.
func unlessEnded(r *table.Reader, column string) func(*table.Row) bool {
	if !r.Has(column) && !r.Has("remove") {
		return nil
	}
	return func(row *table.Row) bool { return row.Field(column) != "" || row.Field("remove") == "yes" }
}

func (in Import) employeeSorters(r *table.Reader) []table.Sorter {
	sorters := []table.Sorter{{
		Topic: employmentTopic, What: "who is still employed", Usual: meansEmployed, Opposite: meansLeft,
		Meanings: []table.Meaning{
			{Name: meansEmployed, Words: slices.Concat(activeWords, words("current, currently employed, still employed, beschäftigt, 在职"))},
			{Name: meansLeft, Words: slices.Concat(idleWords, words("terminated, termed, leaver, former, resigned, dismissed, separated, "+
				"deceased, archived, deleted, ausgeschieden, ausgetreten, cesado, despedido, 离职, 已离职"))},
			{Name: meansSkip},
		},
		Titles:  statusTitles,
		Headers: words("employee status, employment status, emp status, staff status, worker status, position status, mitarbeiterstatus, estado laboral, 员工状态, 在职状态"),
		Except:  otherStatuses,
		Suggest: when(table.HasWord(words("terminat, resign, retired, quit, fired, laid off, former, offboard, gekündigt, ehemalig")...), meansLeft),
		Neutral: table.OneOf(words("full time, part time, ft, pt, casual, permanent, temporary, temp, fixed term, seasonal, regular, contract, " +
			"contractor, intern, apprentice, trainee, student, probation, probationary, onboarding, new, hired, employee, hourly, salaried, salary, " +
			"exempt, non exempt, leave, on leave, leave of absence, loa, parental leave, maternity leave, single, married, divorced, widowed, " +
			"vollzeit, teilzeit, minijob, aushilfe, azubi, befristet, unbefristet, elternzeit, alta, fijo, temporal, indefinido, 正式, 试用, 试用期, 实习, 全职, 兼职")...),
		Settled: unlessEnded(r, "active_to"),
	}}
	if in.workplace == nil {
		return sorters
	}

	// The usual headers of these two are in the schema. Under others, the company's own names give a column away.
	sites := table.Sorter{Topic: siteTopic, What: "at which site people work", Column: "site", Single: true, Except: words("birth, town, wohnort")}
	for i := range in.workplace.Sites {
		if s := &in.workplace.Sites[i]; !s.Retired && !r.Has("site") {
			sites.Meanings = append(sites.Meanings, table.Meaning{Name: s.ID, Label: s.Name})
		}
	}
	jobs := table.Sorter{Topic: jobTopic, What: "which job people have", Column: "jobs", Single: true}
	for _, j := range in.workplace.Jobs {
		if !j.Retired && !r.Has("jobs") {
			jobs.Meanings = append(jobs.Meanings, table.Meaning{Name: j.ID, Label: j.Name})
		}
	}
	return slices.DeleteFunc(append(sorters, sites, jobs), func(s table.Sorter) bool { return s.Meanings == nil })
}

// StatusSorter tells the rows that are in force from those that were never approved or have been withdrawn.
func StatusSorter(topic, what string, void ...string) table.Sorter {
	return table.Sorter{
		Topic: topic, What: what, Usual: meansImport, Opposite: meansSkip,
		Meanings: []table.Meaning{
			{Name: meansImport, Words: slices.Concat(validWords, activeWords)}, {Name: meansSkip, Words: slices.Concat(voidWords, void)},
		},
		Titles:  slices.Concat(statusTitles, words("approval, approval state, decision, outcome, validity, genehmigung, freigabe")),
		Headers: words("approval"),
		Except:  slices.Concat(aboutPeople, words("by, comment, note")),
		Suggest: when(table.HasWord(words("cancel, reject, declin, denied, withdraw, pending, waiting, storno")...), meansSkip),
	}
}

func badgeSorter(r *table.Reader) table.Sorter {
	s := StatusSorter(badgeTopic, "which badges are valid",
		slices.Concat(idleWords, words("lost, stolen, blocked, disabled, expired, returned, verloren, gesperrt, perdida, bloqueada, 挂失, 停用"))...)
	s.Headers = words("approval, card status, badge status, kartenstatus, ausweisstatus")
	s.Neutral = table.OneOf(words("issued, assigned, enabled, in use, ok, 正常, 启用")...)
	s.Settled = unlessEnded(r, "to")
	return s
}

func assignmentSorter(r *table.Reader) table.Sorter {
	s := StatusSorter(assignmentTopic, "which assignments apply")
	// An assignment that is no longer active still applies to its own past.
	s.Meanings[0].Words = validWords
	s.Neutral = table.OneOf(slices.Concat(activeWords, words("current, past, future, ended, expired, published"))...)
	s.Settled = unlessEnded(r, "")
	return s
}

func absenceSorters(r *table.Reader, leaveKinds []string) []table.Sorter {
	status := StatusSorter(absenceTopic, "which absences are approved")
	status.Column = "status"
	status.Strict = true
	status.Know = when(table.OneOf(words("open, offen, no, false, nein")...), meansSkip)
	status.Neutral = table.OneOf(words("taken, scheduled, genommen, yes, true, ja, sí")...)
	status.Settled = unlessEnded(r, "")

	// The type of leave decides what an absence pays, so such a column says nothing new about a type that calls itself unpaid.
	pay := table.Sorter{
		Topic: absencePayTopic, What: "which absences are paid", Usual: meansImport,
		Settled:  func(row *table.Row) bool { return mayBeUnpaid(row.Field("kind")) || row.Field("remove") == "yes" },
		Meanings: []table.Meaning{{Name: meansImport, Words: words("paid, with pay, full pay, bezahlt, retribuido")}, {Name: meansUnpaid}, {Name: meansSkip}},
		Titles:   words("paid, is paid, unpaid, is unpaid, without pay, bezahlt, unbezahlt, retribuido"),
		Suggest:  when(mayBeUnpaid, table.Unsure),
	}
	for _, kind := range leaveKinds {
		pay.Meanings = append(pay.Meanings, table.Meaning{Name: meansKind + kind})
	}
	return []table.Sorter{status, pay}
}

// kindSorter asks about the types of leave that the company does not have. A new type is paid, and uses up no allowance.
func kindSorter(r *table.Reader, v *resolver) table.Sorter {
	s := table.Sorter{
		Topic: absenceKindTopic, What: "the type of leave (new_type is paid)", Column: "kind", Usual: meansOwnKind, Bound: true,
		Meanings: []table.Meaning{{Name: meansOwnKind}, {Name: meansUnpaid}, {Name: meansSkip}},
		Settled:  unlessEnded(r, ""),
		Applies:  func(*table.Row) bool { return false }, // a line without a type is refused anyway
		Know: func(value string) string {
			if _, note := v.absenceKind(value); note == nil {
				return meansOwnKind // the resolver knows what to make of it
			}
			return ""
		},
		Suggest: when(mayBeUnpaid, table.Unsure),
	}
	for _, kind := range v.setUp() {
		s.Meanings = append(s.Meanings, table.Meaning{Name: meansKind + kind})
	}
	return s
}

func (in Import) holidaySorters(r *table.Reader) []table.Sorter {
	isEverywhere := table.OneOf(words("all, all states, all regions, all sites, all locations, national, nationwide, federal, " +
		"alle, bundesweit, nacional, todas, todos")...)
	local := words("regional, local, only, except, autonómico")
	if in.workplace != nil {
		for i := range in.workplace.Sites {
			local = append(local, in.workplace.Sites[i].Name)
		}
	}
	isLocal := table.HasWord(local...)
	place := table.Sorter{
		Topic: holidayPlaceTopic + in.calendar, What: "where each holiday applies", Usual: meansImport, Column: "region",
		MayBeUniform: true,
		Meanings:     []table.Meaning{{Name: meansImport}, {Name: meansSkip}},
		Headers: words("region, state, states, province, county, counties, country, canton, kanton, territor, jurisdiction, subdivision, " +
			"location, site, sites, office, branch, applies, applicable, observed in, scope, land, länder, gilt, geltung, ámbito, provincia"),
		Titles:   words("division, city, area, where, national, nationwide, bundesweit"),
		Know:     when(isEverywhere, meansImport),
		Suggest:  when(func(v string) bool { return isSubdivision(v) || isLocal(v) }, table.Unsure),
		Harmless: r.Has("calendar"), // each row then says itself where it applies
	}

	kind := StatusSorter(holidayKindTopic+in.calendar, "which dates are days off",
		words("observance, season, working day, workday, not a public holiday, gedenktag, arbeitstag, laborable")...)
	kind.Meanings[0].Words = slices.Concat(kind.Meanings[0].Words, words("holiday, day off, off day, arbeitsfrei, feiertag, festivo, 休, 休息, 放假, 假期, 节假日, 法定假日, 法定节假日"))
	kind.Meanings = append(kind.Meanings, table.Meaning{Name: string(attendance.FirstHalf)}, table.Meaning{Name: string(attendance.SecondHalf)})
	kind.Meanings = append(kind.Meanings, table.Meaning{Name: meansWorked, Words: workedWords})
	if slices.ContainsFunc(r.Unused(), func(w table.Witness) bool { return isOffDayFlag(w.Header) }) {
		kind.Opposite = meansWorked
	}
	kind.Headers = words("type, types, kind, category, art, typ, kategorie, tipo, 类型")
	kind.Titles = slices.Concat(kind.Titles, words("public, public holiday, statutory, gesetzlich, paid, optional, closed, 是否放假, 安排"))
	kind.Know = when(table.OneOf(words("public, public holiday, bank, bank holiday, national holiday, federal holiday, statutory, "+
		"statutory holiday, gazetted, gazetted holiday, company, company holiday, gesetzlich, gesetzlicher feiertag")...), meansImport)
	kind.Suggest = when(table.HasWord(words("observance, optional, restricted, school, half, schulferien")...), table.Unsure)
	isDating := table.OneOf(words("fixed, movable, moveable, variable, observed, substitute, weekday, weekend, full day, fest, beweglich")...)
	kind.Neutral = func(v string) bool { return isDating(v) || isEverywhere(v) }
	return []table.Sorter{kind, place}
}
