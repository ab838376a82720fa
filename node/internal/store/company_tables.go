package store

import "strings"

// companyTable is a table whose rows belong to companies. Its primary key begins with crdb_region and company_id.
type companyTable struct {
	name string
	key  string // the other columns of the primary key, in their order
	// person is the SQL condition that a row t is about one of the employees $4. It is empty if no row is about an
	// employee.
	person string
	// erased says what an erasure does with these rows.
	erased erasure
	// expired is the SQL condition that retention deletes a row t, where $4 is the first date that is kept. It is empty
	// if the rows stay as long as the company or the employee does.
	expired string
}

// erasure is what an erasure does with the rows about an employee.
type erasure int

const (
	notPersonal erasure = iota
	removed             // deleted in the erasure's first transaction
	renamed             // kept under a pseudonym, with only their totals
	treated             // handled by statements of their own; see finishErasures
)

const (
	ofEmployee = `t.employee_id = ANY ($4::text[])`
	// auditSubject finds the entries whose subject is about the employees $4.
	auditSubject = auditPerson + ` = ANY ($4::text[])`
	// older is the date before which retention deletes the inputs of folds. It lies 15 days before $4, because a fold of
	// the first date that is kept reads back to the start of its week and eight days further; see loadAll.
	older = `($4::date - 15)`
)

// companyTables lists every regional table with rows of companies, except homes, which is the fence itself. Moves, the
// removal of a region, export, erasure and retention all work from this list. Tests compare it with the database's
// catalogue, so that none of them can miss a table.
var companyTables = []companyTable{
	// A terminal with a wrong clock may have sent a punch dated 1970 only yesterday. Such a punch and its day therefore
	// expire by the time at which they were recorded.
	{"punches", "day, employee_id, punch_id", ofEmployee, treated, `t.day < ` + older + ` AND t.recorded_at < ` + older},
	{"punch_places", "employee_id, day, punch_id", ofEmployee, removed, `t.day < ` + older + ` AND t.made_at < ` + older},
	{"timesheets", "", "", notPersonal, ""},
	{"settings", "effective_from", "", notPersonal, ""},
	{"company_documents", "name", "", notPersonal, ""},
	{"employees", "employee_id", ofEmployee, removed, ""},
	{"badges", "badge, valid_from", ofEmployee, removed, ""},
	{"schedules", "schedule, effective_from", "", notPersonal, ""},
	{"assignments", "employee_id, from_date, roster", ofEmployee, removed, ""},
	{"calendars", "calendar, date", "", notPersonal, ""},
	{"absences", "employee_id, date, absence_id", ofEmployee, removed, `t.date < ` + older},
	{"shifts", "employee_id, date", ofEmployee, removed, `t.date < ` + older},
	{"leave_requests", "employee_id, request_id", ofEmployee, removed, `t.to_date < ` + older},
	{"employee_documents", "employee_id, name", ofEmployee, removed,
		`((` + isEntry + ` OR ` + isRotaEntry + ` OR ` + isConfirmation + ` OR ` + isSignOff + ` OR ` + isImport + ` OR ` + isSubtotal + `
			OR ` + isBank + ` OR ` + isHeld + `) AND ` + entryDate + ` < $4::date OR ` + isPayList + ` AND (` + entryJSON + `->>'from')::date < $4::date)`},
	{"notices", "employee_id, notice", ofEmployee, removed, `t.made_at < $4::date`},
	{"corrections", "employee_id, work_date, correction_id", ofEmployee, removed,
		`t.work_date < ` + older + ` AND t.made_at < ` + older + ` AND coalesce(t.span_until, t.made_at) < ` + older},
	{"decisions", "correction_id",
		`t.correction_id IN (SELECT c.correction_id FROM corrections AS c WHERE HERE(c) AND c.employee_id = ANY ($4::text[]))`, removed,
		`t.made_at < ` + older + ` AND NOT EXISTS (SELECT 1 FROM corrections AS c WHERE HERE(c) AND c.correction_id = t.correction_id)`},
	{"days", "work_date, employee_id", ofEmployee, renamed,
		`t.work_date < $4::date AND (t.folded_at < $4::date OR t.document NOT LIKE '%"needs_review"%')`},
	{"periods", "period", "", notPersonal, ""},
	// An adjustment stays until the date on which it is booked expires too, because it is part of that period's total.
	{"adjustments", "period, employee_id, work_date, seq", ofEmployee, renamed,
		`t.work_date < $4::date AND (t.document::jsonb->>'booked_on')::date < $4::date`},
	{"changes", "seq", ofEmployee, renamed, `t.changed_at < $4::date AND t.kind <> 'retention'`},
	// A statement that is erased or has expired leaves its hash in the tree: see seal_removal.go.
	{"seals", "leaf", ofEmployee, treated, ""},
	{"pending", "employee_id", ofEmployee, removed, ""},
	{"sources", "source", "", notPersonal, ""},
	{"audit", "done_at, audit_id", `(` + bareActor + ` = ANY ($4::text[]) OR t.author = ANY ($4::text[]) OR ` + auditSubject + `)`,
		treated, `t.done_at < $4::date`},
	// A webhook is about no employee, but removeRows clears the id of its maker.
	{"webhooks", "webhook", "", notPersonal, ""},
	{"deliveries", "webhook, seq", ofEmployee, treated, `t.changed_at < $4::date`},
	// A finished tombstone is deleted once its time span has expired and no day is left that it protects from folds.
	{"erasures", "employee_id, since", ofEmployee, treated, `t.employee_id <> '' AND t.pseudonym = '' AND t.until < ` + older + `
		AND NOT EXISTS (SELECT 1 FROM days AS d WHERE HERE(d) AND d.employee_id = t.employee_id)`},
}

// globalTables lists the tables without regions that have rows of companies, apart from companies itself. Their keys are those
// of the index that begins with company_id, and whatever else makes them unique.
var globalTables = []companyTable{
	{name: "sessions", key: "role, subject, code"},
	{name: "credentials", key: "subject, digest"},
	{name: "revocations", key: "subject, role"},
}

// keyOf returns some columns and then those of the key, each with the alias t.
func (t companyTable) keyOf(first ...string) (columns []string) {
	for _, column := range append(first, strings.Fields(strings.ReplaceAll(t.key, ",", ""))...) {
		columns = append(columns, "t."+column)
	}
	return columns
}

// CompanyTables returns the names of all tables with rows of companies.
func CompanyTables() []string {
	names := make([]string, len(companyTables))
	for i, t := range companyTables {
		names[i] = t.name
	}
	return names
}

// partitionedTables are the tables that have a part for each region.
func partitionedTables() []string { return append([]string{"homes"}, CompanyTables()...) }
