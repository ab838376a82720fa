package store

import (
	"strings"

	"github.com/punchclock/punchclock/node/internal/change"
)

// These statements read the rows of many visits at once. $1 is a region, $2 the companies, and $3 the employees. Their
// joins are those of a fold, and byKey rewrites them in the same way. Shifts, absences and the holders of badges are read
// with the fold's own statements.
const (
	visitSourcesSQL = `SELECT s.company_id, s.source, s.last_contact, s.reported_at, s.waiting, s.oldest, s.clock_offset_ms
FROM unnest($2::text[]) AS u (company_id)
JOIN sources AS s
    ON s.crdb_region = $1::text::crdb_internal_region AND s.company_id = u.company_id
LIMIT $3`

	visitEmployeeColumns = `SELECT e.company_id, e.employee_id, e.name, coalesce(e.zone, ''), e.active_from, e.active_to,
    coalesce(e.employment_gaps, ''), coalesce(e.postings, ''), e.flexitime_from IS NOT NULL
`
	visitEmployeesSQL = visitEmployeeColumns + spansSQL + `
JOIN employees AS e
    ON e.crdb_region = $1::text::crdb_internal_region AND e.company_id = u.company_id AND e.employee_id = u.employee_id`
	// orderedVisitEmployeesSQL is visitEmployeesSQL for PostgreSQL. Without statistics any index that starts with the
	// company seems as good as the primary key, so it asks for an order that only the primary key has.
	orderedVisitEmployeesSQL = visitEmployeeColumns + spansSQL + `
JOIN LATERAL (SELECT * FROM employees AS e WHERE e.crdb_region = $1::text::crdb_internal_region AND e.company_id = u.company_id
    AND e.employee_id >= u.employee_id ORDER BY e.employee_id LIMIT 1) AS e ON e.employee_id = u.employee_id`

	visitAssignmentsSQL = `SELECT a.company_id, a.employee_id, a.from_date, a.roster, a.schedule
` + spansSQL + `
JOIN assignments AS a
    ON a.crdb_region = $1::text::crdb_internal_region AND a.company_id = u.company_id AND a.employee_id = u.employee_id`

	// visitDaysSQL reads the days on the dates $4.
	visitDayColumns = `SELECT d.company_id, d.employee_id, d.work_date, d.revision, d.document
`
	visitDaysSQL = visitDayColumns + spansSQL + ` CROSS JOIN unnest($4::date[]) AS w (work_date)
JOIN days AS d
    ON d.crdb_region = $1::text::crdb_internal_region AND d.company_id = u.company_id AND d.work_date = w.work_date
    AND d.employee_id = u.employee_id`
	// orderedVisitDaysSQL is visitDaysSQL for PostgreSQL, and reads each employee's days from the date $4 on as one index
	// range; see orderedDaysOfSQL. The limit allows for a batch whose visits began on both sides of midnight.
	orderedVisitDaysSQL = visitDayColumns + spansSQL + `,
LATERAL (SELECT * FROM days AS d WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = u.company_id
    AND (d.employee_id, d.work_date) >= (u.employee_id, $4::date) AND d.employee_id <= u.employee_id
    ORDER BY d.employee_id, d.work_date LIMIT 11) AS d`

	// visitCorrectionsSQL reads the corrections from the date $4 on.
	visitCorrectionsSQL = `SELECT c.company_id, c.employee_id, c.correction_id, c.work_date, c.op, c.decision, c.kind, c.target,
    c.corrected_at, c.made_at
` + spansSQL + `
JOIN corrections AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = u.company_id AND c.employee_id = u.employee_id
    AND c.work_date >= $4
LIMIT $5`
	// visitDecisionsSQL reads the decisions about the corrections $3.
	visitDecisionsSQL = `SELECT company_id, correction_id, decision FROM decisions
    WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[]) AND correction_id = ANY ($3::uuid[])`

	visitBadgesSQL = `SELECT h.company_id, h.employee_id, h.badge
` + spansSQL + `
JOIN badges@badges_holders AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id AND h.employee_id = u.employee_id`

	// visitPunchesSQL reads the punches of the ids $3 on the days $4, as punchesByKey does.
	visitPunchesSQL = `SELECT p.company_id, p.employee_id, p.punch_id, p.kind, p.punched_at, coalesce(p.job, '')
` + spansSQL + ` CROSS JOIN unnest($4::date[]) AS d (day)
JOIN punches AS p
    ON p.crdb_region = $1::text::crdb_internal_region AND p.company_id = u.company_id AND p.day = d.day
    AND p.employee_id = u.employee_id`

	registeredNamesSQL = `SELECT company_id, name FROM companies WHERE company_id = ANY ($1)`

	// planOnceSQL changes PostgreSQL's planner settings until the end of the transaction. It keeps the server from planning
	// a statement at each execution, and makes the plan look rows up by key even if it was made while the tables were small.
	planOnceSQL = `SELECT set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true),
	set_config('enable_bitmapscan', 'off', true), set_config('jit', 'off', true)`
)

// visitStatements are the statements of visits for one engine and one region.
type visitStatements struct {
	companies, sources, employees, assignments, shifts, absences, days string
	corrections, decisions, badges, holders, punches                   string
}

// visitStatementsIn returns the statements for a region. PostgreSQL gets the region as a constant, because it would
// otherwise lock and prune the partitions of every table at each execution.
func (db *DB) visitStatementsIn(region string) *visitStatements {
	if s, ok := db.visitSQL.Load(region); ok {
		return s.(*visitStatements)
	}
	const parameter = `$1::text::crdb_internal_region`
	constant := `CAST('` + strings.ReplaceAll(region, `'`, `''`) + `' AS crdb_internal_region) AND $1::text IS NOT NULL`
	settle := func(sql string) string {
		return strings.ReplaceAll(db.byKey(sql), parameter, db.dialect(parameter, constant))
	}
	s := &visitStatements{
		companies: settle(`SELECT u.company_id, (SELECT t.epoch FROM homes` + db.ofListed() + `),
			(SELECT t.moving_from::text FROM homes` + db.ofListed() + `),
			(SELECT ` + ruleText("t") + ` FROM company_documents` + db.ofListed() + ` AND t.name = '` + change.ProfileDocument + `'),
			` + db.rulesVersionColumns() + ` FROM unnest($2::text[]) AS u (company_id)`),
		sources:     settle(visitSourcesSQL),
		employees:   settle(db.dialect(visitEmployeesSQL, orderedVisitEmployeesSQL)),
		assignments: settle(visitAssignmentsSQL),
		shifts:      settle(shiftsOfSQL),
		absences:    settle(absencesOfSQL),
		days:        settle(db.dialect(visitDaysSQL, orderedVisitDaysSQL)),
		corrections: settle(visitCorrectionsSQL),
		decisions:   settle(visitDecisionsSQL),
		badges:      settle(visitBadgesSQL),
		holders:     settle(badgesOfSQL),
		punches:     settle(visitPunchesSQL),
	}
	db.visitSQL.Store(region, s)
	return s
}
