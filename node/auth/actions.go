package auth

import (
	"github.com/punchclock/punchclock/node/internal/access/apikey"
)

// Action is something that a caller may want to do. Each route of the public API names its action.
type Action string

// The actions.
const (
	RecordPunches     Action = "record punches"
	ReportContact     Action = "report the contact of a source"
	ReadPunches       Action = "read punches"
	ReadRegions       Action = "read the list of regions"
	KnowPeople        Action = "know people at a kiosk"
	ReadMe            Action = "read one's own attendance"
	ReadDays          Action = "read days"
	ReadBoard         Action = "read the board"
	ReadTotals        Action = "read totals"
	ReadCompleteness  Action = "read what is outstanding"
	RequestCorrection Action = "ask for a correction"
	MakeCorrection    Action = "correct"
	ShiftSource       Action = "move the punches of a source"
	RetireSource      Action = "retire a source"
	DecideRequest     Action = "decide a request"
	ReadPeriods       Action = "read periods"
	ClosePeriods      Action = "close and reopen periods"
	ReadRoster        Action = "read the roster"
	WriteRoster       Action = "change the roster"
	MakeCode          Action = "make codes for signing in, and end sessions"
	MakePayrollCode   Action = "make codes for payroll"
	AssignRoles       Action = "assign roles"
	InviteInspector   Action = "give an inspector a link"
	ReadSession       Action = "read one's own session"
	EndSession        Action = "sign out"
	ReadChanges       Action = "read the feed of changes"
	Export            Action = "export"
	Administer        Action = "administer"
)

// ManageWebhooks is the right to change a company's webhooks.
//
// Deprecated: No route checks it. Operators manage webhooks with `punchclock webhook`.
const ManageWebhooks Action = "manage webhooks"

// replacePhones is the action that the routes know as access.ReplacePhones.
const replacePhones Action = "invite people or sign them out"

// Reach says for whom a caller may do something.
type Reach int

// The reaches. Each one includes the reach before it.
const (
	None    Reach = iota
	Own           // the employee of the token
	Team          // the employees of the token's team
	Company       // everyone in the company
)

func (r Reach) String() string { return [...]string{"none", "own", "team", "company"}[r] }

// permission has the reach of each role. A manager with a team in the token has a row of its own.
type permission struct{ employee, kiosk, teamManager, manager, payroll, owner, operator Reach }

// permissions is the one table of roles and actions. An action without a row is denied to everyone.
//
// A punch is recorded without consulting the roster, so that a wrong team in the roster cannot stop it. A team's manager
// may therefore punch for everyone. Actions on the whole company, such as closing a period, are denied to a team's
// manager.
var permissions = map[Action]permission{
	RecordPunches:     {employee: Own, kiosk: Company, teamManager: Company, manager: Company, operator: Company},
	ReportContact:     {kiosk: Company, teamManager: Company, manager: Company, operator: Company},
	ReadPunches:       {employee: Own, teamManager: Team, manager: Company, payroll: Company, operator: Company},
	ReadRegions:       {employee: Company, kiosk: Company, teamManager: Company, manager: Company, payroll: Company, operator: Company},
	KnowPeople:        {kiosk: Company, operator: Company},
	ReadMe:            {employee: Own},
	ReadDays:          {employee: Own, teamManager: Team, manager: Company, payroll: Company, operator: Company},
	ReadBoard:         {teamManager: Team, manager: Company, payroll: Company, operator: Company},
	ReadTotals:        {employee: Own, teamManager: Team, manager: Company, payroll: Company, operator: Company},
	ReadCompleteness:  {teamManager: Company, manager: Company, payroll: Company, operator: Company},
	RequestCorrection: {employee: Own, teamManager: Team, manager: Company, operator: Company},
	MakeCorrection:    {teamManager: Team, manager: Company, operator: Company},
	ShiftSource:       {manager: Company, operator: Company},
	RetireSource:      {owner: Company, operator: Company},
	DecideRequest:     {teamManager: Team, manager: Company, operator: Company},
	ReadPeriods:       {teamManager: Company, manager: Company, payroll: Company, operator: Company},
	ClosePeriods:      {manager: Company, payroll: Company, operator: Company},
	ReadRoster:        {teamManager: Team, manager: Company, payroll: Company, operator: Company},
	WriteRoster:       {manager: Company, operator: Company},
	MakeCode:          {manager: Company, operator: Company},
	replacePhones:     {teamManager: Team, manager: Company, operator: Company},
	MakePayrollCode:   {owner: Company, operator: Company}, // payroll reads the feed, which a manager may not
	AssignRoles:       {owner: Company, operator: Company},
	InviteInspector:   {owner: Company, operator: Company},
	ReadSession:       {employee: Company, kiosk: Company, teamManager: Company, manager: Company, payroll: Company, operator: Company},
	EndSession:        {employee: Company, kiosk: Company, teamManager: Company, manager: Company, payroll: Company, operator: Company},
	ReadChanges:       {payroll: Company, operator: Company},
	Export:            {manager: Company, payroll: Company, operator: Company},
	ManageWebhooks:    {payroll: Company, operator: Company},
	Administer:        {operator: Company},
}

// Reach returns for whom the caller may do the action: the widest reach of any of its roles.
func (i Identity) Reach(a Action) Reach {
	if i.Role == apikey.Role {
		return i.reachOfKey(a)
	}
	p := permissions[a]
	if i.Team != "" {
		p.manager = p.teamManager
	}
	of := func(r Role, reach Reach) Reach {
		if i.Has(r) {
			return reach
		}
		return None
	}
	return max(of(Employee, p.employee), of(Kiosk, p.kiosk), of(Manager, p.manager), of(Payroll, p.payroll),
		of(Owner, p.owner), of(Operator, p.operator))
}

// May reports whether the caller may do the action for the employee of a team. An employee without a team has team "".
func (i Identity) May(a Action, employee, team string) bool {
	switch i.Reach(a) {
	case Company:
		return true
	case Team:
		return (i.Team != "" && i.Team == team) || (i.Employee != "" && i.Employee == employee && permissions[a].employee != None)
	case Own:
		return i.Employee != "" && i.Employee == employee
	default:
		return false
	}
}
