package storedrules

import "strings"

// The version of a document is the lowest that can express it, so that the documents of a company which uses nothing new
// stay readable for the previous release.
const (
	// FirstVersion is the version of a document without any of the features below, and of a row without a version.
	FirstVersion = 1
	// CurrentVersion is the highest version that this release understands. Raise it for the first new feature after a
	// release.
	CurrentVersion = 5

	// PreviousRelease is the only release that runs beside this one, and so the only target of a rollback.
	PreviousRelease = "0.7"
	// PreviousVersion is the highest version that PreviousRelease understands.
	PreviousVersion = 5
)

// The tables with versioned documents.
const (
	Settings          = "settings"
	Schedules         = "schedules"
	Shifts            = "shifts"
	CompanyDocuments  = "company_documents"
	EmployeeDocuments = "employee_documents"
)

// VersionOf returns the version with which a document is stored. name is empty unless the table has named documents.
func VersionOf(table, name, text string) int64 {
	version := int64(FirstVersion)
	for _, f := range features {
		if f.table == table && strings.HasPrefix(name, f.document) && strings.Contains(text, f.marker) {
			version = max(version, f.version)
		}
	}
	return version
}

// feature is something in a document that needs more than FirstVersion.
type feature struct {
	table string
	// document is, for a table of named documents, the name or the prefix of the names that can have the feature.
	document string
	// marker is a text that occurs in a document if and only if it uses the feature. Stored JSON has no spaces and
	// escapes the quotes in users' text, so the marker can be found without parsing.
	marker  string
	version int64
}

const allowances = "leave_allowances"

// A test compares features with the stored types.
var features = []feature{
	{Settings, "", `"open_on_holidays":`, 2},
	{Settings, "", `"deduct_lunch":`, 2},
	{Settings, "", `"standard_day_minutes":`, 2},
	{Settings, "", `"workplace":`, 2},
	{Settings, "", `"unpaid":[`, 2},
	{Settings, "", `"time_off":`, 3},
	{Settings, "", `"outside_shift":`, 3},
	{Settings, "", `"usual_lunch":`, 4},
	{Settings, "", `"short_lunch":`, 4},
	{Settings, "", `"worked":[`, 4},
	{Settings, "", `"sickness_replaces_unpaid":`, 4},
	{Settings, "", `"basis":"rest_day"`, 4},
	{Settings, "", `"basis":"holiday"`, 4},
	{Settings, "", `"rates_by_calendar":`, 5},
	{Settings, "", `"standard_day":`, 5},
	{Settings, "", `"overtime_requests":`, 5},
	{Settings, "", `"only_requested":`, 5},
	{Settings, "", `"overtime_bank":`, 5},
	{Settings, "", `"basis":"standard_week"`, 5},

	{Schedules, "", `"standard_day_minutes":`, 2},
	{Schedules, "", `"next":{`, 2},
	{Schedules, "", `"site":`, 2},
	{Schedules, "", `"job":`, 2},
	{Schedules, "", `"standby":`, 3},
	{Schedules, "", `"basis":"rest_day"`, 4},
	{Schedules, "", `"basis":"holiday"`, 4},
	{Schedules, "", `"start_window_minutes":`, 4},
	{Schedules, "", `"basis":"standard_week"`, 5},
	{Schedules, "", `"instead_of":`, 5},

	{Shifts, "", `"next":{`, 2},
	{Shifts, "", `"site":`, 2},
	{Shifts, "", `"job":`, 2},
	{Shifts, "", `"standby":`, 3},
	{Shifts, "", `"start_window_minutes":`, 4},
	{Shifts, "", `"instead_of":`, 5},

	{CompanyDocuments, "export_layouts", `"field":"holiday_hours"`, 2},
	{CompanyDocuments, "export_layouts", `"field":"holiday_worked_hours"`, 2},
	{CompanyDocuments, "export_layouts", `"field":"site`, 2},
	{CompanyDocuments, "export_layouts", `"field":"job`, 2},
	{CompanyDocuments, "export_layouts", `"field":"text:`, 2},
	{CompanyDocuments, "export_layouts", `"field":"blank"`, 2},
	{CompanyDocuments, "export_layouts", `"field":"first_name"`, 2},
	{CompanyDocuments, "export_layouts", `"field":"last_name"`, 2},
	{CompanyDocuments, "export_layouts", `"amounts_row":`, 2},
	{CompanyDocuments, "export_layouts", `"omit_empty":`, 3},
	{CompanyDocuments, "export_layouts", `"field":"unpaid_hours:`, 3},
	{CompanyDocuments, "export_layouts", `"file_name":`, 3},
	{CompanyDocuments, "export_layouts", `"field":"payout_`, 3},
	{CompanyDocuments, "export_layouts", `"field":"flexitime_payout_hours"`, 3},
	{CompanyDocuments, "export_layouts", `"field":"standby_hours"`, 3},
	{CompanyDocuments, "export_layouts", `"field":"banked_`, 5},
	{CompanyDocuments, "export_layouts", `"field":"time_off_earned_hours"`, 5},
	{CompanyDocuments, "export_layouts", `"field":"hours_over_40"`, 5},
	{CompanyDocuments, "profile", `"rota":{`, 2},
	{CompanyDocuments, "profile", `"sign_off":true`, 2},
	{CompanyDocuments, "sign-in", `"require_provider":true`, 2},
	{CompanyDocuments, "wages", "{", 2},
	{CompanyDocuments, allowances, `"rules":[`, 2},
	{CompanyDocuments, allowances, `"in_lieu":{`, 2},
	{CompanyDocuments, allowances, `"year_starts":`, 3},
	{CompanyDocuments, allowances, `"from":`, 3},
	{CompanyDocuments, allowances, `"max_balance":{`, 3},

	{EmployeeDocuments, "entry:", "{", 2},
	{EmployeeDocuments, "entry:", `"year":`, 3},
	{EmployeeDocuments, "entry:", `"type":"opening"`, 3},
	{EmployeeDocuments, "entry:", `"carried":`, 3},
	{EmployeeDocuments, "entry:", `"expires":`, 3},
	{EmployeeDocuments, "entry:", `"multiplier":`, 5},
	{EmployeeDocuments, "import:", "{", 2},
	{EmployeeDocuments, "leave_closing", "{", 2},
	{EmployeeDocuments, "rota:", "{", 2},
	{EmployeeDocuments, "rota:", `"standby":`, 3},
	{EmployeeDocuments, "rota:", `"start_window_minutes":`, 4},
	{EmployeeDocuments, "rota:", `"instead_of":`, 5},
	{EmployeeDocuments, "sign-off:", `"sponsor":`, 2},
	{EmployeeDocuments, allowances, `"rules":[`, 2},
	{EmployeeDocuments, allowances, `"from":`, 3},
	{EmployeeDocuments, allowances, `"max_balance":{`, 3},
}
