package rights

// The rights to do something. Each value completes the refusal "this caller may not …". The constants have no type, so that
// they also serve as values of auth.Action.
const (
	RecordPunches     = "record punches"
	ReportContact     = "report the contact of a source"
	ReadPunches       = "read punches"
	ReadRegions       = "read the list of regions"
	KnowPeople        = "know people at a kiosk"
	ReadMe            = "read one's own attendance"
	ReadDays          = "read days"
	ReadBoard         = "read the board"
	ReadTotals        = "read totals"
	ReadCompleteness  = "read what is outstanding"
	RequestCorrection = "ask for a correction"
	MakeCorrection    = "correct"
	ShiftSource       = "move the punches of a source"
	RetireSource      = "retire a source"
	DecideRequest     = "decide a request"
	ReadPeriods       = "read periods"
	ClosePeriods      = "close and reopen periods"
	ReadRoster        = "read the roster"
	WriteRoster       = "change the roster"
	MakeCode          = "make codes for signing in, and end sessions"
	MakePayrollCode   = "make codes for payroll"
	AssignRoles       = "assign roles"
	InviteInspector   = "give an inspector a link"
	ReadSession       = "read one's own session"
	EndSession        = "sign out"
	ReadChanges       = "read the feed of changes"
	Export            = "export"
	Administer        = "administer"
	ReplacePhones     = "invite people or sign them out"

	ManageWages = "see or set wage rates"
	ReadCosts   = "see what hours cost"
	// NoToken stands for the operations that need no right.
	NoToken = "call without a token"
)

// The rights to see a sensitive member.
const (
	SeeAbsenceKinds = "see the kinds of absences"
	SeeReasons      = "see the reasons for corrections"
	SeeNotes        = "see notes"
	SeePlaces       = "see where punches were made"
	SeeAddresses    = "see e-mail addresses"
	SeeBadges       = "see the numbers of badges"
	SeeDrafts       = "see the rota's drafts and limits, which are for those who plan it"
	SeeWholeHistory = "read the whole history"
)
