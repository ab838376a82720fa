package rights

import "github.com/punchclock/punchclock/node/internal/access/apikey"

// These are the scopes read_hours, manage_people, manage_shifts, record_punches, close_pay_runs and manage_wages.
const (
	readHours     = apikey.ReadHours
	managePeople  = apikey.ManagePeople
	manageShifts  = apikey.ManageShifts
	recordPunches = apikey.RecordPunches
	closePayRuns  = apikey.ClosePayRuns
	manageWages   = apikey.ManageWages
)

// noKey marks an operation that no scope opens.
var noKey Scopes

// Table says what each role and each scope of an API key may see and do. Whatever it does not grant is refused.
//
// A person has the widest reach of any of her roles. TeamManager is a manager who is limited to teams or sites, and Manager
// is any other. An owner has the roles Employee, Manager and Payroll too.
//
// A key has no role. It may call exactly those operations that list one of its scopes, for everyone in the company, and their
// responses have only the sensitive members whose Keys list one of its scopes. Scopes are given for each operation because
// the rights of roles are too coarse for programs: whoever may add people may also change the pay rules.
var Table = map[string]Right{
	// What a caller may see.
	//
	// These rows are the sensitive members of responses. If an operation is open to a caller who may not see one of its members,
	// its handler asks for the right and withholds the member. TestNoMarkReachesACallerWhoMayNotSeeIt finds a handler that
	// fails to. Calendar links and inspectors' links have none of these rights, and nobody can see a PIN.

	// The kind of a person's absence or leave, such as sickness. Without this right, the kind is shown as "away".
	SeeAbsenceKinds: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours, managePeople, closePayRuns},
	},
	// The reasons for corrections and for decisions about them. A pay run's adjustments quote them.
	SeeReasons: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours, closePayRuns},
	},
	// The notes of punches and leave requests, and the reasons for declined leave and for entries in a balance.
	SeeNotes: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours},
	},
	// How far from its site a phone was when it punched. Coordinates of people are never stored.
	SeePlaces: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours, closePayRuns},
	},
	// People's e-mail addresses.
	SeeAddresses: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours, managePeople, manageShifts},
	},
	// The numbers of people's badges.
	SeeBadges: {
		Roles: Roles{Employee: Own, Kiosk: Company, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Keys:  Scopes{readHours, managePeople, manageShifts},
	},
	// Shifts that are not published yet, and people's limits on their working time.
	SeeDrafts: {
		Roles: Roles{TeamManager: Team, Manager: Company, Operator: Company},
		Keys:  Scopes{manageShifts},
	},
	// The history beyond one person's profile, with sign-ins and exports. Without an owner, a Manager may see it too.
	SeeWholeHistory: {
		Roles: Roles{Owner: Company, Operator: Company},
	},

	// What a caller may do.

	// A punch is recorded without consulting the roster, so that a wrong team in the roster cannot stop it. A team's manager
	// may therefore punch for everyone.
	RecordPunches: {
		Roles:        Roles{Employee: Own, Kiosk: Company, TeamManager: Company, Manager: Company, Operator: Company},
		AfterLeaving: true,
		Operations: Operations{
			"POST /v1/punches":       {recordPunches},
			"POST /v1/punches/batch": {recordPunches},
		},
	},
	// The answers for imports are open to everyone who can import a file of punches, so that a file means the same with any
	// token.
	ReportContact: {
		Roles: Roles{Kiosk: Company, TeamManager: Company, Manager: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/import-answers":            {recordPunches},
			"POST /v1/sources/{source}/contact": {recordPunches},
		},
	},
	ReadPunches: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/employees/{employee}/punch-details": {readHours},
			"GET /v1/employees/{employee}/punches":       {readHours},
			"GET /v1/employees/{employee}/punches/{id}":  {readHours},
		},
	},
	// Everybody may read the company's name, zone and pay period, and the names of its sites and jobs. Its pay rules
	// are not here, but in the roster's table settings.
	ReadRegions: {
		Roles:        Roles{Employee: Company, Kiosk: Company, TeamManager: Company, Manager: Company, Payroll: Company, Operator: Company},
		AfterLeaving: true,
		Operations: Operations{
			"GET /v1/company": {readHours, managePeople, manageShifts, recordPunches, closePayRuns},
			"GET /v1/regions": {readHours, managePeople, manageShifts, recordPunches, closePayRuns},
		},
	},
	KnowPeople: {
		Roles: Roles{Kiosk: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/people":                         noKey,
			"POST /v1/people/{employee}/pin":         noKey,
			"GET /v1/people/{employee}/punches/{id}": noKey,
		},
	},
	ReadMe: {
		Roles: Roles{Employee: Own},
		Operations: Operations{
			"GET /v1/me":                                  noKey,
			"GET /v1/me/calendar":                         noKey,
			"PUT /v1/me/calendar":                         noKey,
			"DELETE /v1/me/calendar":                      noKey,
			"GET /v1/me/push":                             noKey,
			"PUT /v1/me/push":                             noKey,
			"POST /v1/me/push/devices":                    noKey,
			"DELETE /v1/me/push/devices/{id}":             noKey,
			"GET /v1/me/code-keys":                        noKey,
			"PUT /v1/me/punches/{id}/place":               noKey,
			"GET /v1/me/rota":                             noKey,
			"GET /v1/me/statements":                       noKey,
			"GET /v1/me/statements/{period}":              noKey,
			"PUT /v1/me/statements/{period}/confirmation": noKey,
			"GET /v1/me/visit":                            noKey,
			"PUT /v1/shift-offers/{date}/{id}/claim":      noKey,
			"DELETE /v1/shift-offers/{date}/{id}/claim":   noKey,
		},
	},
	// GET /v1/shifts shows the plan, and on which dates people are away. It has no punches and no worked hours.
	ReadDays: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/corrections":                                  {readHours},
			"GET /v1/employees/{employee}/days":                    {readHours},
			"GET /v1/employees/{employee}/days/{date}/explanation": {readHours},
			"GET /v1/employees/{employee}/days/{date}/history":     {readHours},
			"GET /v1/employees/{employee}/leave-balances":          {readHours},
			"GET /v1/leave-requests":                               {readHours},
			"GET /v1/missing-clock-outs":                           {readHours},
			"GET /v1/shifts":                                       {readHours, manageShifts},
		},
	},
	ReadBoard: {
		Roles: Roles{TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/days":               {readHours},
			"GET /v1/days/events":        {readHours},
			"GET /v1/pay-runs/sign-offs": {readHours},
			"GET /v1/waiting-time":       {readHours},
			"GET /v1/waiting-time/sum":   {readHours},
		},
	},
	// The preview of an import shows hours too, so the parameter impact needs this right.
	ReadTotals: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/attendance-report": {readHours},
			"GET /v1/flexitime":         {readHours},
			"GET /v1/overtime-bank":     {readHours},
			"GET /v1/timesheets":        {readHours},
			"GET /v1/totals":            {readHours},
		},
	},
	ReadCompleteness: {
		Roles: Roles{TeamManager: Company, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/source-names": {readHours, closePayRuns},
			"GET /v1/sources":      {readHours, closePayRuns},
		},
	},
	RequestCorrection: {
		Roles: Roles{Employee: Own, TeamManager: Team, Manager: Company, Operator: Company},
		Operations: Operations{
			"POST /v1/corrections": noKey,
			"POST /v1/employees/{employee}/leave-requests/{id}/decision": noKey,
			"POST /v1/leave-requests":                                    noKey,
			"PUT /v1/shift-offers/{date}/{id}":                           noKey,
			"DELETE /v1/shift-offers/{date}/{id}":                        noKey,
		},
	},
	// Whoever may correct a person's hours may also plan that person's shifts.
	MakeCorrection: {
		Roles: Roles{TeamManager: Team, Manager: Company, Operator: Company},
		Operations: Operations{
			"PUT /v1/employees/{employee}/work-limits": noKey,
			"POST /v1/shifts":                          {manageShifts},
			"POST /v1/shifts/copy":                     {manageShifts},
			"POST /v1/shifts/pattern":                  {manageShifts},
			"POST /v1/shifts/publish":                  {manageShifts},
		},
	},
	ShiftSource: {
		Roles: Roles{Manager: Company, Operator: Company},
	},
	RetireSource: {
		Roles: Roles{Owner: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/restore":             noKey,
			"DELETE /v1/sources/{source}": noKey,
		},
	},
	DecideRequest: {
		Roles: Roles{TeamManager: Team, Manager: Company, Operator: Company},
		Operations: Operations{
			"POST /v1/corrections/{id}/decision":         noKey,
			"POST /v1/pay-runs/misplaced-punches":        noKey,
			"POST /v1/pay-runs/sign-offs":                noKey,
			"POST /v1/pay-runs/sign-offs/withdraw":       noKey,
			"GET /v1/shift-offers":                       noKey,
			"POST /v1/shift-offers/{date}/{id}/decision": noKey,
			"POST /v1/waiting-time/decisions":            noKey,
		},
	},
	ReadPeriods: {
		Roles: Roles{TeamManager: Company, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/pay-runs": {readHours, closePayRuns},
			"GET /v1/periods":  {readHours, closePayRuns},
		},
	},
	// The checklist and the adjustments need this right and not just ReadPeriods, because they name people of every team.
	ClosePeriods: {
		Roles: Roles{Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/pay-runs/adjustments":        {closePayRuns},
			"GET /v1/pay-runs/checklist":          {closePayRuns},
			"POST /v1/pay-runs/held-rows/dismiss": noKey,
			"PUT /v1/periods/{period}":            {closePayRuns},
			"GET /v1/periods/{period}/seal":       {closePayRuns},
		},
	},
	// The list of employees has each person's name, team, site, jobs, periods of employment and opening flexitime balance, and
	// says whether she has a PIN. It is also where addresses and badges appear. Schedules are work patterns with any pay
	// rules of their own, and assignments say who has which. {kind} stands for the tables that have no line, such as settings.
	ReadRoster: {
		Roles: Roles{TeamManager: Team, Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/countries":                             noKey,
			"GET /v1/employees":                             {readHours, managePeople, manageShifts},
			"GET /v1/employees/{employee}":                  {readHours, managePeople, manageShifts},
			"GET /v1/employees/{employee}/leave-allowances": {managePeople},
			"GET /v1/employees/{employee}/roles":            noKey,
			"GET /v1/history":                               noKey,
			"GET /v1/leave-allowances":                      {managePeople},
			"GET /v1/payouts":                               {readHours},
			"GET /v1/presets":                               noKey,
			"GET /v1/roster/absences":                       {managePeople},
			"GET /v1/roster/assignments":                    {manageShifts},
			"GET /v1/roster/badges":                         {managePeople},
			"GET /v1/roster/employees":                      {managePeople},
			"GET /v1/roster/holidays":                       {manageShifts},
			"GET /v1/roster/schedules":                      {manageShifts},
			"GET /v1/roster/{kind}":                         noKey,
			"GET /v1/teams":                                 {readHours, managePeople, manageShifts},
		},
	},
	// Every import needs this right, because it looks names up in the whole company.
	WriteRoster: {
		Roles: Roles{Manager: Company, Operator: Company},
		Operations: Operations{
			"PUT /v1/company":                                      noKey,
			"POST /v1/company/holidays":                            noKey,
			"PUT /v1/employees/{employee}":                         {managePeople},
			"PUT /v1/employees/{employee}/badges/{badge}":          {managePeople},
			"DELETE /v1/employees/{employee}/badges/{badge}":       {managePeople},
			"POST /v1/employees/{employee}/balance-entries":        noKey,
			"DELETE /v1/employees/{employee}/balance-entries/{id}": noKey,
			"PUT /v1/employees/{employee}/leave-allowances":        {managePeople},
			"POST /v1/import-answers":                              noKey,
			"PUT /v1/import-answers":                               noKey,
			"PUT /v1/leave-allowances":                             noKey,
			"GET /v1/imports":                                      noKey,
			"POST /v1/imports":                                     noKey,
			"GET /v1/imports/held":                                 noKey,
			"POST /v1/imports/held":                                noKey,
			"POST /v1/imports/impact":                              noKey,
			"POST /v1/imports/parts":                               noKey,
			"GET /v1/imports/taken-ids":                            noKey,
			"POST /v1/leave-balances/import":                       {managePeople},
			"POST /v1/punch-files":                                 noKey,
			"POST /v1/roster/absences":                             {managePeople},
			"POST /v1/roster/assignments":                          {manageShifts},
			"POST /v1/roster/badges":                               {managePeople},
			"POST /v1/roster/employees":                            {managePeople},
			"POST /v1/roster/{kind}":                               noKey,
			"POST /v1/shifts/import":                               {manageShifts},
			"PUT /v1/shifts/options":                               noKey,
		},
	},
	MakeCode: {
		Roles: Roles{Manager: Company, Operator: Company},
		Operations: Operations{
			"POST /v1/codes":                       noKey,
			"GET /v1/employees/{employee}/devices": noKey,
			"GET /v1/kiosks":                       noKey,
			"GET /v1/mail":                         noKey,
			"POST /v1/mail/invitations":            noKey,
			"DELETE /v1/sessions/{role}/{subject}": noKey,
			"PUT /v1/source-names/{source}":        noKey,
			"DELETE /v1/source-names/{source}":     noKey,
		},
	},
	// This is the part of MakeCode that a team's manager has too, for plain employees (see access.Actor.CheckColleague).
	ReplacePhones: {
		Roles: Roles{TeamManager: Team, Manager: Company, Operator: Company},
		Operations: Operations{
			"DELETE /v1/employees/{employee}/devices": noKey,
			"POST /v1/invitations":                    noKey,
		},
	},
	// A manager lacks this right, because payroll reads the feed, which she may not.
	MakePayrollCode: {
		Roles: Roles{Owner: Company, Operator: Company},
	},
	AssignRoles: {
		Roles: Roles{Owner: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/api-keys":                   noKey,
			"POST /v1/api-keys":                  noKey,
			"PUT /v1/api-keys/{id}/keeper":       noKey,
			"PUT /v1/company/closing-request":    noKey,
			"GET /v1/company/export":             noKey,
			"GET /v1/company/self-approval":      noKey,
			"PUT /v1/company/self-approval":      noKey,
			"PUT /v1/company/sign-in":            noKey,
			"GET /v1/company/states":             noKey,
			"GET /v1/company/upgrades":           noKey,
			"GET /v1/restore/review":             noKey,
			"PUT /v1/restore/review":             noKey,
			"GET /v1/credentials":                noKey,
			"DELETE /v1/credentials/{id}":        noKey,
			"PUT /v1/employees/{employee}/roles": noKey,
			"POST /v1/me/recovery-codes":         noKey,
			"GET /v1/webhooks":                   noKey,
			"POST /v1/webhooks":                  noKey,
			"PUT /v1/webhooks/{webhook}":         noKey,
			"DELETE /v1/webhooks/{webhook}":      noKey,
			"POST /v1/webhooks/{webhook}/test":   noKey,
		},
	},
	InviteInspector: {
		Roles: Roles{Owner: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/inspections":         noKey,
			"POST /v1/inspections":        noKey,
			"DELETE /v1/inspections/{id}": noKey,
		},
	},
	// The routes for one's own ways to sign in admit every token, because package signin checks the caller's session itself.
	ReadSession: {
		Roles:        Roles{Employee: Company, Kiosk: Company, TeamManager: Company, Manager: Company, Payroll: Company, Operator: Company},
		AfterLeaving: true,
		Operations: Operations{
			"PUT /v1/me/confirmed-email":   noKey,
			"POST /v1/me/device-codes":     noKey,
			"POST /v1/me/passkeys":         noKey,
			"POST /v1/me/passkeys/options": noKey,
			"GET /v1/me/sign-in":           noKey,
			"GET /v1/session":              noKey,
		},
	},
	EndSession: {
		Roles:        Roles{Employee: Company, Kiosk: Company, TeamManager: Company, Manager: Company, Payroll: Company, Operator: Company},
		AfterLeaving: true,
		Operations: Operations{
			"DELETE /v1/me/devices/{id}":  noKey,
			"DELETE /v1/me/passkeys/{id}": noKey,
			"DELETE /v1/session":          noKey,
		},
	},
	ReadChanges: {
		Roles: Roles{Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/changes": {readHours},
		},
	},
	Export: {
		Roles: Roles{Manager: Company, Payroll: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/export/{what}":               {readHours},
			"GET /v1/payroll/amounts":             {readHours},
			"GET /v1/payroll/export":              {readHours},
			"GET /v1/payroll/layouts":             {readHours},
			"PUT /v1/payroll/layouts/{layout}":    noKey,
			"DELETE /v1/payroll/layouts/{layout}": noKey,
			"GET /v1/payroll/totals":              {readHours},
			"GET /v1/periods/{period}/statements": {readHours},
		},
	},
	// People's rates and salaries with their history, and the options of costs. No manager has this right.
	ManageWages: {
		Roles: Roles{Payroll: Company, Owner: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/wages":         {manageWages},
			"POST /v1/wages":        {manageWages},
			"POST /v1/wages/import": {manageWages},
			"PUT /v1/wages/options": {manageWages},
		},
	},
	// Any cost, also in a preview, because a total over one or two people reveals a rate. Someone without ManageWages has this
	// right only while an owner lets managers see costs (see access.Actor.SeesCosts).
	ReadCosts: {
		Roles: Roles{TeamManager: Team, Manager: Company, Payroll: Company, Owner: Company, Operator: Company},
		Operations: Operations{
			"GET /v1/costs": {manageWages},
		},
	},
	Administer: {
		Roles: Roles{Operator: Company},
	},
	// These operations are public, or check a code or the key of a link themselves.
	NoToken: {
		Operations: Operations{
			"GET /openapi.yaml":                      noKey,
			"GET /readyz":                            noKey,
			"GET /v1/inspection":                     noKey,
			"GET /v1/inspection/days":                noKey,
			"GET /v1/inspection/statements/{period}": noKey,
			"GET /v1/mail/subscription":              noKey,
			"POST /v1/mail/subscription":             noKey,
			"GET /v1/providers/{provider}":           noKey,
			"POST /v1/providers/{provider}/token":    noKey,
			"POST /v1/session":                       noKey,
			"GET /v1/shifts.ics":                     noKey,
			"GET /v1/sign-in":                        noKey,
			"POST /v1/sign-in/mail":                  noKey,
			"POST /v1/sign-in/mail/code":             noKey,
			"POST /v1/sign-in/passkey":               noKey,
			"POST /v1/sign-in/passkey/options":       noKey,
			"POST /v1/sign-in/preview":               noKey,
			"POST /v1/sign-in/recovery":              noKey,
			"GET /writez":                            noKey,
		},
	},
}
