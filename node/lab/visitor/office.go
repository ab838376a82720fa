package visitor

import "github.com/punchclock/punchclock/node/lab/routes"

// OfficeLife is the life of a company that banks overtime and has some months of history, and whose owner thinks of leaving.
// The history is long enough for the subtotals of both kinds of balance, which a first read stores and a second read checks.
var OfficeLife = []routes.Step{
	{Caller: "owner", Request: "POST /v1/roster/settings?rebuild=1", Body: `{"effective_from":"{-100}","zone":"UTC",
		"workplace":{"sites":[{"site":"soho","name":"Soho"}]},
		"pay":{"overtime_tiers":[{"basis":"day","after_minutes":120,"multiplier":2}],
			"overtime_bank":{"months":1,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}}}`},
	{Caller: "owner", Request: "POST /v1/roster/employees?rebuild=1", Body: `[
		{"employee":"anna","name":"Anna","team":"Floor","postings":"{-100}/soho/"},
		{"employee":"ben","name":"Ben","team":"Floor","flexitime_from":"{-100}","flexitime_balance":"1:00"},
		{"employee":"cara","name":"Cara","team":"Floor","flexitime_from":"{-100}","flexitime_balance":"0:00"}]`},
	{Caller: "owner", Request: "POST /v1/corrections",
		Body: `{"id":"{new}","employee":"anna","op":"add","kind":"in","at":"{-45}T08:00:00Z","reason":"From the list"}`},
	{Caller: "owner", Request: "POST /v1/corrections",
		Body: `{"id":"{new}","employee":"anna","op":"add","kind":"out","at":"{-45}T16:00:00Z","reason":"From the list"}`},
	{Caller: "owner", Request: "POST /v1/roster/absences", Body: `[{"employee":"anna","date":"{-40}","kind":"banked_overtime"}]`},

	{Caller: "owner", Request: "GET /v1/overtime-bank"},
	{Caller: "owner", Request: "GET /v1/overtime-bank"},
	{Caller: "owner", Request: "GET /v1/overtime-bank?team=Floor"},
	{Caller: "owner", Request: "GET /v1/overtime-bank?site=soho"},
	{Caller: "owner", Request: "GET /v1/overtime-bank?employee=anna&team=Floor"},
	{Caller: "owner", Request: "GET /v1/overtime-bank?employee=anna&site=soho"},
	{Caller: "owner", Request: "GET /v1/flexitime?employee=ben"},
	{Caller: "owner", Request: "GET /v1/flexitime?employee=ben"},
	{Caller: "owner", Request: "GET /v1/flexitime"},
	{Caller: "owner", Request: "GET /v1/flexitime"},

	// The banked hours expire in this period, so its closing pays them out.
	{Caller: "owner", Request: "PUT /v1/periods/expiry", Body: `{"from":"{-20}","to":"{-10}","closed":true,"accept_incomplete":true}`},
	// This shortens the day whose hours the run has paid out, which settles them.
	{Caller: "owner", Request: "POST /v1/corrections",
		Body: `{"id":"{new}","employee":"anna","op":"add","kind":"out","at":"{-45}T15:00:00Z","reason":"Left earlier"}`},
	{Caller: "owner", Request: "GET /v1/totals?fresh=1&from={-45}&to={-45}"},
	{Caller: "owner", Request: "GET /v1/overtime-bank?employee=anna"},
	{Caller: "owner", Request: "POST /v1/roster/holidays?rebuild=1", Body: `[{"calendar":"local","date":"{-3}","name":"Fair"}]`},
	// Other overtime rules for the date of those hours would have to wait while a node of the previous release runs.
	{Caller: "owner", Request: "POST /v1/roster/settings?rebuild=1", Body: `{"effective_from":"{1}","zone":"UTC",
		"workplace":{"sites":[{"site":"soho","name":"Soho"}]},
		"pay":{"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":2}],"overtime_bank":null}}`},
	{Caller: "owner", Request: "PUT /v1/periods/expiry", Body: `{"from":"{-20}","to":"{-10}","closed":false}`},

	{Caller: "owner", Request: "PUT /v1/company/closing-request", Body: `{"asked":true}`},
	{Caller: "owner", Request: "PUT /v1/company/closing-request", Body: `{"asked":false}`},
}
