package punchclock_test

// mayImport is the import table. For each package it lists the packages of this module that it may
// import, besides allMay. "x/..." is x and all packages below it.
var mayImport = map[string][]string{
	"node": {
		"node/adminapi", "node/admission", "node/attendance", "node/auth", "node/batcher", "node/board", "node/certs",
		"node/config", "node/console", "node/controls", "node/crdb", "node/dispatch", "node/feed", "node/health", "node/httpapi",
		"node/internal/access", "node/internal/access/leavers", "node/internal/access/provider", "node/internal/access/signin",
		"node/internal/leave/ledger", "node/internal/notify", "node/internal/payroll/webhooks", "node/internal/routing",
		"node/internal/routing/forward", "node/internal/seal/sealing", "node/internal/store", "node/internal/store/dbconn",
		"node/internal/overload", "node/internal/store/optional", "node/listener", "node/peer/...", "node/punch", "node/rehome", "node/sources",
		"node/timesheet", "node/web", "node/zone", "region/...",
	},
	"node/cmd/punchclock": {
		"node", "node/adminapi", "node/attendance", "node/auth", "node/backup", "node/board", "node/canary", "node/certs",
		"node/client", "node/companies", "node/config", "node/console", "node/crdb", "node/enrol", "node/feed", "node/forecast",
		"node/gateway", "node/internal/access", "node/internal/access/bearer", "node/internal/change",
		"node/internal/access/apikey", "node/internal/access/credential",
		"node/internal/change/history", "node/internal/company/holidays", "node/internal/company/settings",
		"node/internal/compat/renamed", "node/internal/days/sitesource", "node/internal/files/movein",
		"node/internal/change/effect", "node/internal/files/punchfile",
		"node/internal/files/table", "node/internal/files/undo", "node/internal/firstrun", "node/internal/firstrun/signup",
		"node/internal/notify", "node/internal/overload/reserve", "node/internal/people", "node/internal/people/employment",
		"node/internal/people/names",
		"node/internal/routing", "node/internal/seal", "node/internal/seal/report", "node/internal/seal/sealing",
		"node/internal/store", "node/internal/store/dbconn", "node/internal/store/statements", "node/internal/store/storedrules",
		"node/keyrotation", "node/punch", "node/rehome", "node/roster", "node/terminal", "node/timesheet", "node/web",
		"node/zone", "region/...",
	},

	// The domain is a leaf, and the settings nearly so.
	"node/punch":  {},
	"node/config": {"node/internal/access/provider", "node/internal/compat/renamed"},
	"node/enrol":  {"node/punch"},
	"node/zone":   {},
	"node/certs":  {},
	// Attendance is derived from punches, never before a receipt.
	"node/attendance": {
		"node/internal/days/sitesource", "node/internal/people/names", "node/punch", "node/zone",
	},
	"node/terminal": {
		"node/attendance", "node/internal/days/sitesource", "node/internal/files/table", "node/punch", "node/spreadsheet",
		"node/zone",
	},
	"node/feed": {
		"node/attendance", "node/internal/files/table", "node/internal/leave/ledger", "node/internal/payroll/feedgap",
		"node/internal/payroll/webhooks", "node/internal/store/optional", "node/punch",
	},
	"node/timesheet": {
		"node/internal/days/checked",
		"node/attendance", "node/internal/leave/ledger", "node/internal/overload", "node/internal/people/employment",
		"node/internal/store/fairshare", "node/internal/store/lookback", "node/internal/store/optional",
		"node/internal/store/storedrules", "node/punch", "node/zone", "region",
	},
	"node/board": {
		"node/attendance", "node/internal/days/correction", "node/internal/days/direction", "node/punch",
	},
	"node/sources": {"node/board", "node/internal/store/optional", "node/punch", "region"},

	// The way of a punch, from the outside in. Siblings do not import each other: package node joins them.
	"node/listener": {"node/admission"},
	"node/httpapi": {
		"node/admission", "node/attendance", "node/auth", "node/board", "node/enrol", "node/feed", "node/internal/access",
		"node/internal/access/credential", "node/internal/access/provider", "node/internal/access/rights",
		"node/internal/access/signin", "node/internal/api/etag", "node/internal/change", "node/internal/change/history",
		"node/internal/company/holidays", "node/internal/company/settings", "node/internal/days", "node/internal/days/correction",
		"node/internal/days/direction", "node/internal/files/movein", "node/internal/files/table", "node/internal/files/undo",
		"node/internal/change/effect", "node/internal/files/punchfile",
		"node/internal/files/xlsx", "node/internal/leave", "node/internal/leave/ledger", "node/internal/notify",
		"node/internal/payroll", "node/internal/payroll/webhooks", "node/internal/people", "node/internal/people/employment",
		"node/internal/rota", "node/internal/routing/forward", "node/internal/seal", "node/internal/seal/inspection",
		"node/internal/seal/sealing", "node/internal/store", "node/internal/store/fairshare", "node/internal/store/optional",
		"node/punch", "node/roster", "node/terminal", "node/timesheet", "node/zone", "region",
	},
	"node/adminapi": {"node/punch", "region"},
	"node/console":  {"node/adminapi", "node/internal/routing", "node/peer/peerpb", "region"},
	"node/auth": {
		"node/enrol", "node/internal/access/apikey", "node/internal/access/provider", "node/internal/store/optional",
		"node/internal/access/bearer", "node/internal/access/rights", "node/internal/store/lookback", "node/internal/store/readbatch", "node/punch",
	},
	"node/dispatch":          {"node/punch", "region"},
	"node/fair":              {},
	"node/batcher":           {"node/fair", "node/punch"},
	"node/admission":         {"node/punch", "region"},
	"node/internal/overload": {"region"},
	"node/peer":              {"node/admission", "node/peer/peerpb", "node/punch"},
	"node/peer/peerpb":       {},
	"node/crdb": {
		"node/attendance", "node/auth", "node/board", "node/enrol", "node/feed", "node/internal/access",
		"node/internal/access/apikey", "node/internal/access/credential", "node/internal/access/signin", "node/internal/change",
		"node/internal/change/history", "node/internal/company/settings", "node/internal/days", "node/internal/days/correction",
		"node/internal/leave", "node/internal/leave/ledger", "node/internal/notify", "node/internal/payroll",
		"node/internal/payroll/feedgap", "node/internal/payroll/webhooks", "node/internal/people",
		"node/internal/people/employment", "node/internal/people/names", "node/internal/rota", "node/internal/routing",
		"node/internal/seal", "node/internal/seal/inspection", "node/internal/seal/sealing", "node/internal/store",
		"node/internal/store/compact", "node/internal/store/dbconn", "node/internal/store/fairshare",
		"node/internal/store/optional", "node/internal/store/readbatch", "node/internal/store/storedrules", "node/punch",
		"node/roster", "node/timesheet", "node/zone", "region", "node/internal/files/table", "node/internal/days/tally",
		"node/internal/days/checked", "node/internal/days/direction", "node/internal/files/undo",
		"node/internal/tempo",
	},
	"node/health":   {"region"},
	"node/controls": {"node/health", "node/internal/routing", "node/punch", "region"},

	// Machinery that is no part of the public API.
	"node/internal/people": {
		"node/attendance", "node/board", "node/internal/people/employment", "node/punch", "node/roster", "node/zone",
	},
	"node/internal/days": {
		"node/internal/access/bearer",
		"node/attendance", "node/board", "node/internal/people/names", "node/internal/change/history", "node/punch", "node/timesheet", "node/zone",
		"node/internal/days/direction",
	},
	"node/internal/days/correction":  {"node/attendance", "node/punch", "node/timesheet"},
	"node/internal/days/checked":     {"node/attendance", "node/zone"},
	"node/internal/days/tally":       {"node/attendance", "node/board", "node/timesheet"},
	"node/internal/api/etag":         {"node/punch"},
	"node/internal/usertext":         {"node/punch"},
	"node/internal/overload/reserve": {},
	"node/internal/routine":          {},
	"node/internal/tempo":            {},
	"node/internal/store/fairshare":  {},
	"node/internal/store/readbatch":  {"node/internal/store/fairshare", "node/punch"},
	"node/internal/store/lookback":   {},
	"node/internal/payroll/feedgap":  {},
	"node/internal/change": {
		"node/internal/days/direction",
		"node/attendance", "node/auth", "node/board", "node/internal/access", "node/internal/access/credential",
		"node/internal/api/etag", "node/internal/change/history", "node/internal/company/settings", "node/internal/days",
		"node/internal/days/correction", "node/internal/leave", "node/internal/leave/ledger", "node/internal/payroll",
		"node/internal/people", "node/internal/people/employment", "node/internal/people/names", "node/internal/rota",
		"node/punch", "node/roster", "node/timesheet", "node/zone", "region", "node/internal/files/table",
	},
	"node/internal/change/effect": {
		"node/attendance", "node/board", "node/internal/change", "node/internal/company/settings", "node/internal/leave",
		"node/internal/leave/ledger", "node/internal/people", "node/internal/people/names", "node/internal/rota", "node/punch",
		"node/roster", "node/timesheet", "node/zone", "region",
	},
	"node/internal/store": {
		"node/attendance", "node/board", "node/enrol", "node/internal/access", "node/internal/access/credential",
		"node/internal/access/leavers", "node/internal/access/signin", "node/internal/api/etag", "node/internal/change",
		"node/internal/change/history", "node/internal/company/settings", "node/internal/days", "node/internal/leave",
		"node/internal/leave/ledger", "node/internal/notify", "node/internal/payroll", "node/internal/payroll/webhooks",
		"node/internal/people", "node/internal/people/names", "node/internal/rota", "node/internal/seal/inspection",
		"node/internal/seal/sealing", "node/internal/store/dbconn", "node/internal/store/optional",
		"node/internal/store/storedrules", "node/punch", "node/roster", "node/timesheet", "region", "node/internal/files/table",
		"node/internal/days/checked", "node/internal/files/undo",
	},
	"node/internal/store/optional":  {"node/attendance", "node/enrol", "node/internal/leave/ledger", "node/internal/store/storedrules", "node/punch", "region"},
	"node/internal/store/compact":   {},
	"node/internal/store/dbconn":    {},
	"node/internal/routing/forward": {"node/punch", "region"},
	"node/internal/routing":         {"region"},
	"node/internal/access/leavers": {
		"node/auth", "node/internal/access", "node/internal/access/apikey", "node/internal/access/bearer",
		"node/internal/store/lookback", "node/punch", "region",
	},
	"node/internal/people/names":      {},
	"node/internal/store/storedrules": {"node/attendance", "node/internal/people/names"},
	"node/internal/people/employment": {"node/attendance"},
	"node/internal/company/holidays":  {"node/attendance", "node/internal/files/table"},
	"node/internal/company/settings": {
		"node/attendance", "node/internal/company/holidays", "node/punch", "node/roster",
	},
	"node/internal/files/table": {"node/attendance", "node/internal/people/names", "node/punch"},
	"node/internal/access/signin": {
		"node/auth", "node/enrol", "node/internal/access", "node/internal/access/credential", "node/internal/people/employment",
		"node/internal/store/lookback", "node/punch", "region",
	},
	"node/internal/access": {
		"node/auth", "node/board", "node/internal/access/apikey", "node/internal/api/etag", "node/punch",
		"node/attendance", "node/enrol", "node/internal/access/rights", "node/internal/change/history",
	},
	"node/internal/access/apikey": {},
	"node/internal/access/rights": {"node/internal/access/apikey"},
	"node/internal/access/credential": {
		"node/auth", "node/internal/access", "node/internal/access/apikey", "node/internal/people/employment", "node/punch",
	},
	"node/internal/days/sitesource": {},
	"node/internal/api/apispec":     {},
	"node/internal/days/direction":  {"node/attendance", "node/punch"},
	"node/internal/firstrun/signup": {
		"node/board", "node/crdb", "node/internal/firstrun", "node/punch", "node/roster",
	},
	"node/internal/firstrun": {
		"node/auth", "node/board", "node/config", "node/crdb", "node/enrol", "node/internal/access",
		"node/internal/company/settings", "node/internal/seal", "node/internal/seal/sealing", "node/punch", "node/roster",
		"node/zone",
	},
	"node/internal/leave/ledger":    {"node/attendance", "node/internal/files/table", "node/punch"},
	"node/internal/access/provider": {"node/punch"},
	"node/internal/rota":            {"node/attendance", "node/punch"},
	"node/internal/change/history":  {"node/attendance", "node/punch"},
	"node/internal/leave":           {"node/attendance", "node/board", "node/internal/leave/ledger", "node/punch"},
	"node/internal/notify": {
		"node/attendance", "node/auth", "node/board", "node/config", "node/internal/access", "node/internal/company/settings",
		"node/internal/days/direction", "node/internal/people", "node/internal/store/lookback", "node/zone", "region",
	},
	"node/internal/payroll": {
		"node/attendance", "node/board", "node/internal/api/etag", "node/internal/company/settings", "node/internal/days",
		"node/internal/files/table", "node/internal/files/xlsx", "node/internal/leave/ledger", "node/internal/people/names",
		"node/internal/access/bearer", "node/internal/days/direction", "node/punch", "node/timesheet",
	},
	"node/internal/payroll/webhooks": {"node/punch"},
	"node/internal/seal": {
		"node/attendance", "node/internal/days/sitesource", "node/punch", "node/timesheet", "node/zone",
	},
	"node/internal/seal/report": {"node/attendance", "node/internal/people/names", "node/internal/seal", "node/punch", "node/zone"},
	"node/internal/seal/sealing": {
		"node/attendance", "node/internal/seal", "node/internal/store/fairshare", "node/internal/store/lookback", "node/punch",
		"region",
	},
	"node/internal/seal/inspection": {
		"node/attendance", "node/internal/people", "node/internal/seal", "node/punch", "node/timesheet", "node/zone",
	},
	"node/internal/testkit/sqlrelay": {"node/certs", "node/internal/store/statements"},
	"node/internal/store/statements": {},
	"node/internal/files/xlsx":       {},
	"node/internal/files/punchfile": {
		"node/attendance", "node/internal/files/table", "node/internal/files/undo", "node/punch", "node/terminal",
	},
	"node/internal/files/undo": {
		"node/attendance", "node/internal/days/sitesource", "node/internal/files/table", "node/punch", "node/terminal",
		"node/timesheet",
	},

	// Tools of the operator.
	"node/rehome":      {"node/punch", "region"},
	"node/keyrotation": {"node/adminapi", "region/gossip"},
	"node/forecast":    {"node/zone"},
	"node/backup":      {},
	"node/companies": {
		"node/crdb", "node/internal/files/table", "node/internal/people/names", "node/punch", "node/spreadsheet", "region",
	},
	"node/spreadsheet": {"node/internal/files/table"},
	"node/internal/files/movein": {
		"node/attendance", "node/internal/access", "node/internal/change", "node/internal/files/table", "node/internal/leave/ledger",
		"node/internal/people/names", "node/internal/rota", "node/punch", "node/roster",
	},
	"node/roster": {
		"node/attendance", "node/internal/company/holidays", "node/internal/files/table", "node/internal/leave/ledger",
		"node/internal/people/employment", "node/internal/people/names", "node/punch", "node/spreadsheet", "node/zone",
	},
	"node/client":  {"node/internal/access/bearer", "node/punch"},
	"node/gateway": {"node/client", "node/punch", "node/terminal", "node/zone"},
	"node/canary":  {"node/client", "node/punch"},

	"node/internal/access/bearer":  {"node/punch"},
	"node/internal/compat/renamed": {},
	"node/internal/compat":         {},
	"node/internal/compat/replay":  {},

	// Pages call the API from a browser, so nothing of the node is in them.
	"node/web":        {"node/internal/access/provider"},
	"node/web/bundle": {},

	// Tests that every implementation of recording must pass, and the HTTP API in memory for the tests of clients.
	"node/punch/punchtest":   {"node/punch"},
	"node/client/clienttest": {"node/admission", "node/auth", "node/httpapi", "node/punch", "region"},

	// The laboratory sees a node from the outside. No product package imports it.
	"node/cmd/punchclock-lab": {"node/client", "node/config", "node/lab/...", "node/punch"},
	"node/lab/cluster":        {"node/certs", "node/config", "node/internal/testkit/sqlrelay"},
	"node/lab/load":           {"node/client", "node/lab/cluster", "node/punch"},
	"node/lab/drill": {
		"node/adminapi", "node/certs", "node/client", "node/enrol", "node/internal/store/compact",
		"node/internal/store/storedrules", "node/lab/cluster", "node/lab/drill/audit", "node/lab/load", "node/lab/payroll",
		"node/lab/traceview", "node/lab/workload", "node/punch", "region", "tracing/monitoring",
	},
	"node/lab/drill/audit": {"node/lab/cluster"}, // shares no code with the product whose work it checks, and runs its command
	"node/lab/demo": {
		"node/client", "node/lab/cluster", "node/lab/drill/...", "node/lab/load", "node/lab/sample", "node/lab/tour",
		"node/lab/traceview", "node/punch",
	},
	"node/lab/payroll":  {}, // an integrator may copy it
	"node/lab/sample":   {"node/client", "node/lab/cluster", "node/punch"},
	"node/lab/tour":     {"node/client", "node/lab/cluster", "node/lab/sample", "node/punch"},
	"node/lab/workload": {"node/lab/cluster", "node/lab/routes", "node/zone"},
	"node/lab/mailbox":  {},
	"node/lab/mailsink": {},
	"node/lab/passkey":  {},
	"node/lab/routes":   {},
	"node/lab/certify": {
		"node/internal/access/signin", "node/internal/store/statements", "node/internal/tempo", "node/lab/cluster", "node/lab/mailsink",
		"node/lab/passkey", "node/lab/routes", "node/lab/workload", "node/enrol", "node/punch",
	},
	"node/lab/visit":     {},
	"node/lab/traceview": {},
	"node/lab/longtest":  {},
	"node/lab/replicas":  {"node/lab/cluster", "node/lab/longtest"},
	"node/lab/bench": {
		"node/certs", "node/client", "node/lab/cluster", "node/lab/load", "node/lab/mailsink", "node/lab/sample", "node/lab/visit",
		"node/punch", "node/zone",
	},
	"node/lab/bench/peers": {"node/auth", "node/punch", "node/zone"}, // a module of its own

	// The test kit. The tests of crdb import testdb, so testdb must not import crdb.
	"node/internal/testkit": {
		"node", "node/auth", "node/board", "node/config", "node/crdb", "node/enrol", "node/internal/firstrun",
		"node/internal/payroll/webhooks", "node/internal/seal/sealing", "node/internal/testkit/sqlrelay",
		"node/internal/testkit/testdb", "node/lab/cluster", "node/lab/longtest",
	},
	"node/internal/testkit/costs":             {},
	"node/internal/testkit/manual":            {"node/internal/files/table"},
	"node/internal/testkit/testdb":            {"node/internal/testkit/sqlrelay", "node/lab/cluster"},
	"node/internal/testkit/testdb/withserver": {"node/lab/cluster"},

	// Tests of the API on a node of the kit, and their harness.
	"node/internal/api/apitest": {
		"node/auth", "node/crdb", "node/enrol", "node/internal/access", "node/internal/testkit", "node/lab/sample",
	},
	"node/internal/payroll/paytest": {},

	"region":                 {},
	"region/gossip":          {"region", "region/gossip/gossippb"},
	"region/gossip/gossippb": {},
	"region/dns":             {"region"},

	"tracing":            {},
	"tracing/monitoring": {},

	"terraform": {},

	// A module of its own.
	"scripts/clients":          {}, // a module of its own
	"scripts/release":          {},
	"scripts/release/chart":    {},
	"scripts/release/image":    {},
	"docs/integrating/example": {},
}

var allMay = []string{"node/internal/routine", "node/internal/tempo", "node/internal/usertext", "tracing"}

// testsMayImport lists what the tests of a package may import besides: real parts, where a fake would prove less.
// Tests always may import their package, node/lab/longtest and the test kit.
var testsMayImport = map[string][]string{
	"region/gossip":       {"region/dns"},
	"node":                {"node/...", "region/...", "tracing/monitoring"},
	"node/cmd/punchclock": {"node/client/clienttest", "node/lab/cluster", "node/lab/mailbox", "node/lab/replicas"},
	"tracing":             {"node/lab/traceview"},
	"tracing/monitoring":  {"node/lab/cluster", "node/lab/traceview"},
	"node/httpapi":        {"node/client", "node/internal/access/apikey"},
	"node/peer":           {"node/batcher", "node/certs", "node/lab/traceview", "node/punch/punchtest"},
	"node/dispatch": {
		"node/admission", "node/batcher", "node/lab/traceview", "node/peer", "node/punch/punchtest", "node/zone",
	},
	"node/batcher": {"node/lab/traceview", "node/punch/punchtest"},
	"node/crdb": {
		"node/admission", "node/batcher", "node/certs", "node/dispatch", "node/httpapi", "node/internal/store/statements",
		"node/lab/cluster", "node/lab/mailbox", "node/lab/replicas", "node/lab/routes", "node/lab/traceview",
	},
	"node/board":                     {"node/zone"},
	"node/lab/certify":               {"node/internal/testkit/sqlrelay"},
	"node/lab/demo":                  {"node/internal/store/compact"},
	"node/backup":                    {"node/crdb", "node/lab/cluster"},
	"node/rehome":                    {"node/crdb", "node/lab/cluster"},
	"node/lab/load":                  {"node/auth", "node/httpapi"},
	"terraform":                      {"node/config", "node/crdb", "node/lab/cluster", "node/punch", "node/rehome", "region"},
	"node/client":                    {"node/admission", "node/client/clienttest"},
	"node/gateway":                   {"node/client/clienttest"},
	"node/canary":                    {"node/client/clienttest"},
	"node/internal/company/settings": {"node/zone"},
	"node/internal/notify":           {"node/lab/mailbox"},
	"node/internal/overload":         {"node/admission", "node/attendance", "node/batcher", "node/punch", "node/timesheet"},
	"node/web": {
		"node/adminapi", "node/attendance", "node/auth", "node/crdb", "node/internal/access", "node/internal/api/apitest",
		"node/internal/days", "node/internal/rota", "node/lab/cluster", "node/lab/mailbox", "node/lab/sample", "node/lab/tour",
		"node/lab/traceview", "node/lab/visit", "node/punch", "node/zone",
	},

	"node/internal/store/storedrules": {"node/attendance", "node/internal/..."},
	"node/internal/api/apitest": {
		"node/attendance", "node/feed", "node/internal/...", "node/lab/cluster", "node/lab/mailbox", "node/lab/mailsink",
		"node/lab/passkey", "node/punch", "node/roster",
	},
	"node/internal/files/punchfile": {"node/timesheet"},
	"node/internal/payroll/paytest": {
		"node/admission", "node/attendance", "node/auth", "node/board", "node/crdb", "node/dispatch", "node/httpapi",
		"node/internal/api/apitest", "node/internal/seal/...", "node/internal/store", "node/rehome", "node/timesheet", "node/zone", "region",
		"node/internal/store/compact", "node/internal/change/effect", "node/internal/company/settings", "node/internal/days",
		"node/internal/files/table", "node/internal/leave/...", "node/internal/payroll", "node/punch", "node/terminal",
	},
	"node/internal/testkit/costs": {
		"node/admission", "node/attendance", "node/auth", "node/batcher", "node/config", "node/crdb", "node/dispatch", "node/httpapi",
		"node/internal/access", "node/internal/access/leavers", "node/internal/store", "node/internal/store/statements",
		"node/lab/cluster", "node/lab/visit", "node/punch", "node/timesheet", "region",
	},
	"node/internal/compat/replay":    {"node/lab/cluster", "node/lab/mailsink", "node/lab/passkey"},
	"node/internal/testkit/testdb":   {"node/crdb"},
	"node/internal/testkit/sqlrelay": {"node/internal/store/dbconn", "node/lab/cluster"},
	"node/internal/compat":           {"node/feed", "node/internal/payroll/webhooks", "node/internal/store", "node/lab/cluster"},
}
