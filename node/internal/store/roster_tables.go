package store

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// column is a column of a table of the roster.
type column struct {
	name   string
	kind   string // text, int8, date or timestamptz
	member string // the column's member in a roster entry; empty if entries do not show it
}

// rosterTable is a table whose rows are imported.
type rosterTable struct {
	kind     roster.Kind
	name     string
	keys     []column // after region and company
	values   []column
	document bool // the whole entry is stored in the column document, and the table has changed_by
}

// These tables store a company's roster. When the roster is read, each row becomes a JSON object, called an entry. If a
// table's field document is set, the row already holds that object. Otherwise the object is built from the columns, with
// each column's field member as the key, and without the columns for which that field is empty.
var (
	employeesTable = &rosterTable{kind: roster.Employees, name: "employees", keys: []column{{"employee_id", "text", "employee"}},
		values: []column{{"name", "text", "name"}, {"team", "text", "team"}, {"zone", "text", "zone"},
			{"active_from", "timestamptz", "active_from"}, {"active_to", "timestamptz", "active_to"}, {"employment_gaps", "text", "employment_gaps"},
			{"pin_hash", "text", ""}, {"email", "text", "email"}, {"name_key", "text", ""}, {"keyed_name", "text", ""},
			{"flexitime_from", "date", "flexitime_from"}, {"flexitime_seconds", "int8", "flexitime_balance"},
			{"postings", "text", "postings"}, {"site", "text", ""}, {"former_site", "text", ""}, {"site_from", "date", ""}}}
	badgesTable = &rosterTable{kind: roster.Badges, name: "badges", keys: []column{{"badge", "text", "badge"}, {"valid_from", "timestamptz", "from"}},
		values: []column{{"valid_to", "timestamptz", "to"}, {"employee_id", "text", "employee"}}}
	assignmentsTable = &rosterTable{kind: roster.Assignments, name: "assignments",
		keys:   []column{{"employee_id", "text", "employee"}, {"from_date", "date", "from"}, {"roster", "text", "roster"}},
		values: []column{{"schedule", "text", "schedule"}}}
	calendarsTable = &rosterTable{kind: roster.Holidays, name: "calendars", keys: []column{{"calendar", "text", "calendar"}, {"date", "date", "date"}},
		values: []column{{"name", "text", "name"}, {"part", "text", "part"}}}
	absencesTable = &rosterTable{kind: roster.Absences, name: "absences",
		keys:   []column{{"employee_id", "text", "employee"}, {"date", "date", "date"}, {"absence_id", "text", "id"}},
		values: []column{{"kind", "text", "kind"}, {"part", "text", "part"}, {"minutes", "int8", "minutes"}, {"standard", "int8", ""}}}
	schedulesTable = &rosterTable{kind: roster.Schedules, name: "schedules", keys: []column{{"schedule", "text", ""}, {"effective_from", "date", ""}},
		values: ruleColumns, document: true}
	settingsTable = &rosterTable{kind: roster.Settings, name: "settings", keys: []column{{"effective_from", "date", ""}},
		values: ruleColumns, document: true}
	// In shiftsTable a document is an attendance.Shift, or null for a day off. Shifts cannot be imported.
	shiftsTable = &rosterTable{name: "shifts", keys: []column{{"employee_id", "text", ""}, {"date", "date", ""}}, values: ruleColumns}
)

var ruleColumns = []column{{"document", "text", ""}, {"rules_version", "int8", ""}}

var rosterTables = []*rosterTable{employeesTable, badgesTable, assignmentsTable, calendarsTable, absencesTable, schedulesTable, settingsTable}

// cells is a row: texts, numbers and times by the names of their columns. A missing one is NULL.
type cells map[string]any

// unnest returns unnest(…) AS u (…), and the parameters: the region, the company and an array for each column.
func (v *companyView) unnest(rows []cells, columns []column) (sql string, args []any) {
	params := make([]string, len(columns))
	args = []any{v.home, v.company}
	for i, c := range columns {
		params[i] = fmt.Sprintf("$%d::%s[]", i+3, c.kind)
		switch c.kind {
		case "text":
			args = append(args, arrayOf[string](rows, c.name))
		case "int8":
			args = append(args, arrayOf[int64](rows, c.name))
		default:
			args = append(args, arrayOf[time.Time](rows, c.name))
		}
	}
	return "unnest(" + strings.Join(params, ", ") + ") AS u (" + namesOf(columns, "") + ")", args
}

func arrayOf[T any](rows []cells, column string) []*T {
	list := make([]*T, len(rows))
	for i, r := range rows {
		if value := r[column]; value != nil {
			list[i] = new(value.(T))
		}
	}
	return list
}

func namesOf(columns []column, prefix string) string {
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = prefix + c.name
	}
	return strings.Join(names, ", ")
}

func (t *rosterTable) put(v *companyView, rows []cells) {
	if len(rows) == 0 {
		return
	}
	columns := slices.Concat(t.keys, t.values)
	if t.document {
		columns = append(columns, column{"changed_by", "text", ""})
	}
	set := []string{"changed_at = excluded.changed_at"}
	for _, c := range columns[len(t.keys):] {
		set = append(set, c.name+" = excluded."+c.name)
	}
	from, args := v.unnest(rows, columns)
	v.tx.Queue(`INSERT INTO `+t.name+` (crdb_region, company_id, `+namesOf(columns, "")+`, changed_at)
		SELECT $1::text::crdb_internal_region, $2::text, `+namesOf(columns, "u.")+`, statement_timestamp() FROM `+from+`
		ON CONFLICT (crdb_region, company_id, `+namesOf(t.keys, "")+`) DO UPDATE SET `+strings.Join(set, ", "), args...)
}

func (t *rosterTable) remove(v *companyView, rows []cells) {
	if len(rows) == 0 {
		return
	}
	from, args := v.unnest(rows, t.keys)
	v.tx.Queue(`DELETE FROM `+t.name+` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		AND (`+namesOf(t.keys, "")+`) IN (SELECT `+namesOf(t.keys, "u.")+` FROM `+from+`)`, args...)
}
