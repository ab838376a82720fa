package rosterfile

import (
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

var (
	// aboutStaff recognises what personnel files say about people besides their employment.
	aboutStaff = table.HasWord(append(words("probation, visa, permit, licence, license, review, training, insurance, benefit, passport, race, ethnicity, "+
		"religion, blood, education, degree, citizen, country, state, job, grade, level, location, site, office, branch, pay, salary, rate, bank, "+
		"probezeit, 试用, 学历, 民族, 籍贯, 岗位, employment type, employee type, badge, card"), otherStatuses...)...)
	aboutRequests = table.HasWord(append(words("entered, balance, remaining, entitlement, allowance, accrued, available, location, site, office, job, "+
		"saldo, anspruch, 余额, 剩余"), aboutPeople...)...)
)

// lacksOf describes the columns that a kind of file may have under unknown headers.
func lacksOf(kind roster.Kind, r *table.Reader) table.Lacks {
	switch kind {
	case roster.Employees:
		return table.Lacks{Dates: words("active_from,active_to"), NoDates: r.Has("active_from") && r.Has("active_to"), NoAmounts: true, Harmless: aboutStaff}
	case roster.Absences:
		return table.Lacks{
			Labels: words("kind,part,from_part,to_part,half_day,status"), Dates: words("from,to"), Times: timeColumns,
			Amounts: words("days,total_hours,hours,minutes"), Harmless: aboutRequests,
		}
	case roster.Holidays:
		return table.Lacks{Labels: words("part,calendar"), Dates: words("to"), NoAmounts: true}
	}
	return table.Lacks{Dates: words("from,to"), NoAmounts: true, Harmless: aboutStaff}
}
