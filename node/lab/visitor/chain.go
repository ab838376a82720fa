package visitor

import (
	"context"
	"net/url"
	"regexp"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/lab/routes"
)

// chainLife gives a company sites, teams and several managers, and makes the changes whose statements routes.Life does not
// cause.
var chainLife = []routes.Step{
	{Caller: "owner", Request: "POST /v1/roster/holidays", Body: `[{"calendar":"local","date":"{-5}","name":"Fair"}]`},
	{Caller: "owner", Request: "POST /v1/roster/settings?rebuild=1", Body: `{"effective_from":"{-40}","zone":"UTC","calendar":"local","workplace":{
		"jobs":[{"job":"bar","name":"Bar"}],
		"sites":[{"site":"soho","name":"Soho","kiosks":["door"]},{"site":"venice","name":"Venice","zone":"America/Los_Angeles"}]}}`},
	{Caller: "owner", Request: "POST /v1/roster/schedules?rebuild=1",
		Body: `[{"schedule":"day","effective_from":"{-30}","cycle_start":"{-30}","cycle":[{"start":"09:00","end":"17:00"}]}]`},
	{Caller: "owner", Request: "POST /v1/roster/employees?rebuild=1", Body: `[
		{"employee":"mia","name":"Mia","email":"mia@{company}.example"},
		{"employee":"anna","name":"Anna","team":"Floor","email":"anna@{company}.example","postings":"{-30}/soho/bar","pin":"1234",
			"flexitime_from":"{-20}","flexitime_balance":"1:00"},
		{"employee":"ben","name":"Ben","team":"Kitchen","email":"ben@{company}.example","postings":"{-30}/venice/"},
		{"employee":"sam","name":"Sam","team":"Floor"},
		{"employee":"tom","name":"Tom"},
		{"employee":"una","name":"Una"},
		{"employee":"vic","name":"Vic"},
		{"employee":"old","name":"Old","active_from":"{-30}","active_to":"{-20}"}]`},
	{Caller: "owner", Request: "POST /v1/roster/assignments?rebuild=1",
		Body: `[{"employee":"anna","schedule":"day","from":"{-30}"},{"employee":"ben","schedule":"day","from":"{-30}"}]`},
	{Caller: "owner", Request: "POST /v1/roster/badges?rebuild=1", Body: `[{"badge":"100","employee":"anna","from":"{-30}"}]`},
	{Caller: "door", Request: "POST /v1/punches", Body: `{"id":"{new}","employee":"100","kind":"out"}`},
	{Caller: "anna", Request: "POST /v1/punches", Body: `{"id":"{punch}","employee":"anna","kind":"in"}`},
	{Caller: "door", Request: "POST /v1/punches/batch", Body: `{"punches":[{"id":"{new}","employee":"ben","kind":"in"}]}`},
	{Caller: "owner", Request: "PUT /v1/employees/sam/roles", Body: `{"roles":["manager"],"teams":["Kitchen"],"sites":["soho"]}`},
	{Caller: "owner", Request: "POST /v1/invitations", Body: `{"employees":["sam"]}`},
	{Request: "POST /v1/session", Body: `{"code":"{code}","token":"{sam}"}`},
	{Caller: "owner", Request: "PUT /v1/employees/una/roles", Body: `{"roles":["manager"],"sites":["soho"]}`},
	{Caller: "owner", Request: "POST /v1/invitations", Body: `{"employees":["una"]}`},
	{Request: "POST /v1/session", Body: `{"code":"{code}","token":"{una}"}`},
	{Caller: "owner", Request: "PUT /v1/employees/vic/roles", Body: `{"roles":["manager"]}`},
	{Caller: "owner", Request: "POST /v1/invitations", Body: `{"employees":["vic"]}`},
	{Request: "POST /v1/session", Body: `{"code":"{code}","token":"{vic}"}`},
	{Caller: "owner", Request: "POST /v1/mail/invitations", Body: `{"employees":["ben"]}`},

	{Caller: "anna", Request: "POST /v1/corrections",
		Body: `{"id":"{id}","employee":"anna","op":"add","kind":"in","at":"{-2}T09:30:00Z","reason":"forgot"}`},
	{Caller: "anna", Request: "GET /v1/me/visit"},
	{Caller: "sam", Request: "POST /v1/corrections/{id}/decision", Body: `{"decision":"accepted"}`},
	{Caller: "anna", Request: "POST /v1/leave-requests", Body: `{"id":"{id}","employee":"anna","kind":"leave","from":"{20}","to":"{21}"}`},
	{Caller: "sam", Request: "POST /v1/employees/anna/leave-requests/{id}/decision", Body: `{"state":"approved"}`},
	{Caller: "sam", Request: "POST /v1/employees/anna/leave-requests/{id}/decision", Body: `{"state":"cancelled"}`},
	{Caller: "anna", Request: "POST /v1/leave-requests", Body: `{"id":"{new}","employee":"anna","kind":"leave","from":"{30}","to":"{31}"}`},
	{Caller: "owner", Request: "POST /v1/shifts", Body: `{"changes":[{"employee":"ben","date":"{2}","shift":{"start":"10:00","end":"18:00","site":"soho"}}]}`},
	{Caller: "owner", Request: "POST /v1/shifts", Body: `{"changes":[{"employee":"ben","date":"{2}","reset":true}]}`},
	// A manager whom another manager hires again loses her role.
	{Caller: "owner", Request: "PUT /v1/employees/old/roles", Body: `{"roles":["manager"]}`},
	{Caller: "vic", Request: "PUT /v1/employees/old", Body: `{"employment":[{"first_day":"{-30}","last_day":"{-20}"},{"first_day":"{1}"}]}`},
	{Caller: "owner", Request: "PUT /v1/employees/tom", Body: `{"email":"tom@{company}.example"}`},
	{Caller: "owner", Request: "PUT /v1/employees/tom", Body: `{"email":"thomas@{company}.example"}`},
	// The calendar now applies to the owner herself, so the node looks for a colleague who shares it.
	{Caller: "owner", Request: "POST /v1/roster/holidays", Body: `[{"calendar":"local","date":"{5}","name":"Parade"}]`},
	{Caller: "owner", Request: "GET /v1/pay-runs/checklist"},

	{Caller: "anna", Request: "POST /v1/leave-requests", Body: `{"id":"{new}","employee":"anna","kind":"leave","from":"{40}","to":"{41}"}`},
	{Caller: "owner", Request: "PUT /v1/shifts/options", Body: `{"sharing":true}`},
	{Caller: "anna", Request: "GET /v1/me/rota"},
	{Caller: "owner", Request: "POST /v1/roster/employees?impact=1", Body: "employee,name,Status\ntom,Tom,Active"},
	{Caller: "owner", Request: "POST /v1/roster/absences?impact=1&means=kind:Training=new_type", Body: "employee,kind,date\nben,Training,{-3}"},
	{Caller: "owner", Request: "POST /v1/roster/holidays?impact=1", Body: "calendar,date,name\nlocal,{-4},Feast"},
	// The node looks for names that resemble these misspelt ones.
	{Caller: "owner", Request: "POST /v1/roster/assignments?dry_run=1", Body: "employee,schedule,from\nann,days,{9}"},
	{Caller: "owner", Request: "POST /v1/roster/schedules?dry_run=1",
		Body: `[{"schedule":"late","effective_from":"{9}","cycle_start":"{9}","calendar":"locals","cycle":[{"start":"12:00","end":"20:00"}]}]`},
	{Caller: "owner", Request: "POST /v1/roster/badges", Body: `[{"badge":"200","employee":"ben","from":"{9}"}]`},
	{Caller: "owner", Request: "POST /v1/roster/badges", Body: `[{"badge":"200","employee":"ben","from":"{9}","remove":"yes"}]`},
	{Caller: "owner", Request: "POST /v1/roster/assignments", Body: `[{"employee":"tom","schedule":"day","from":"{9}"}]`},
	{Caller: "owner", Request: "POST /v1/roster/assignments", Body: `[{"employee":"tom","schedule":"day","from":"{9}","remove":"yes"}]`},
}

// lists take the filters team and site. Their statements differ with the filters, and with the limits of the manager.
var lists = []string{
	"days?fresh=1", "employees?fresh=1", "timesheets?from={-6}&to={0}", "shifts?fresh=1", "totals?from={-6}&to={0}", "flexitime?fresh=1",
	"roster/assignments?fresh=1", "roster/absences?fresh=1", "corrections?waiting=1", "leave-requests?state=pending",
	"missing-clock-outs?fresh=1", "payouts?from={-6}&to={0}", "leave-requests?limit=50", "employees?state=all", "employees?state=left",
	"roster/employees?fresh=1", "roster/badges?fresh=1",
	"roster/employees?employee=anna", "roster/badges?employee=anna", "roster/assignments?employee=anna", "roster/absences?employee=anna",
}

// siteLists have statements of their own for a manager who is limited to a site alone.
var siteLists = []string{"teams?fresh=1", "days?fresh=1", "days?search=an", "flexitime?fresh=1", "employees?search=an", "shifts?employee=anna"}

// variants are other reads whose parameters choose a statement.
var variants = []string{
	"days?late=1", "days?exceptions=1", "days?exceptions=1&status=absent", "days?status=absent", "days?unknown=1", "days?search=an",
	"days?search=an&exceptions=1", "days?team=Floor&exceptions=1",
	"employees?search=an", "employees?state=all&search=an", "employees?state=all&limit=1", "employees?limit=1",
	"timesheets?from={-6}&to={0}&employee=anna", "timesheets?from={-6}&to={0}&employee=anna&team=Floor",
	"timesheets?from={-6}&to={0}&filter=any", "timesheets?from={-6}&to={0}&filter=absent", "timesheets?from={-6}&to={0}&filter=late",
	"timesheets?from={-6}&to={0}&filter=back_dated", "timesheets?from={-6}&to={0}&filter=legal_limit",
	"timesheets?from={-6}&to={0}&filter=missing_punch", "timesheets?from={-6}&to={0}&filter=any&team=Floor",
	"timesheets?from={-6}&to={0}&filter=left_early", "timesheets?from={-6}&to={0}&filter=review",
	"timesheets?from={-6}&to={0}&filter=unapproved_time", "timesheets?from={-6}&to={0}&employee=anna&site=soho",
	"waiting-time?team=Floor", "waiting-time?site=soho", "waiting-time?minutes=1",
	"flexitime?employee=anna", "flexitime?employee=anna&team=Floor", "flexitime?employee=anna&statement=1",
	"corrections?limit=1", "corrections?employee=anna&from={-6}&to={0}", "corrections?waiting=1&employee=anna", "corrections?waiting=1&limit=1",
	"leave-requests?limit=1", "leave-requests?state=pending&employee=anna", "leave-requests?state=pending&limit=1",
	"roster/badges?limit=1", "roster/holidays?limit=1", "roster/schedules?limit=1", "roster/settings?limit=1",
	"shifts?employee=anna", "shifts?employee=anna&team=Floor", "teams?fresh=1", "history?limit=1", "history?employee=anna",
	"export/totals?from={-6}&to={0}", "export/punches?from={-6}&to={0}", "employees/anna/days/{-2}/explanation",
}

// RunChain turns the company into a chain with sites and teams.
func (v *Visitor) RunChain(ctx context.Context) {
	for _, manager := range []string{"sam", "una", "vic"} {
		v.values[manager] = enrol.NewToken()
	}
	v.Live(ctx, chainLife)
}

// ReadLists reads each list of a chain in each way.
func (v *Visitor) ReadLists(ctx context.Context) {
	for _, list := range lists {
		for _, filter := range []string{"", "&site=soho", "&team=Floor", "&team=Floor&site=soho"} {
			v.readPages(ctx, "owner", list+filter)
		}
		for _, filter := range []string{"", "&site=venice", "&team=Floor"} {
			v.readPages(ctx, "sam", list+filter)
		}
	}
	v.readPages(ctx, "sam", "teams?fresh=1")
	for _, list := range siteLists {
		v.readPages(ctx, "una", list)
	}
	for _, variant := range variants {
		v.readPages(ctx, "owner", variant)
	}
}

// readPages reads the first page of a list, and the second if there is one.
func (v *Visitor) readPages(ctx context.Context, caller, list string) {
	response := v.do(ctx, caller, "GET /v1/"+list, "")
	if next := nextCursor.FindStringSubmatch(response); next != nil {
		v.do(ctx, caller, "GET /v1/"+list+"&cursor="+url.QueryEscape(next[1]), "")
	}
}

var nextCursor = regexp.MustCompile(`"next":"([^"]+)"`)
