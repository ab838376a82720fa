package store

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// visitRows are the rows of one or more visits, all from one snapshot. Lists are in no particular order, and may reach
// beyond the dates of a single visit. Visits share the rows, so nobody changes them once they have been read.
type visitRows struct {
	companies map[string]*visitCompany
	people    map[employeeKey]*visitPerson
	// punches and holdings are listed by the id that was punched, which is an employee's own id or a badge.
	punches  map[employeeKey][]attendance.Stamp
	holdings map[employeeKey][]fold.Holding
	// decisions are those about the corrections that were requested.
	decisions map[decisionKey]string
	// cutOff says that the sources or the corrections have reached mostVisitRows, so that some may be missing.
	cutOff bool
}

// mostVisitRows bounds the two lists that a faulty device or script can make as long as it likes.
const mostVisitRows = maxSourcesRead

type decisionKey struct {
	company    string
	correction attendance.ID
}

// visitCompany is what the visits of one company share.
type visitCompany struct {
	atHome     bool
	movingFrom string
	version    rulesVersion
	profile    visitProfile
	unreadable error // of the profile
	sources    []board.Source
	// cached has the company's rules if they were cached in their current version, and stored has them otherwise.
	cached storedrules.Compiled
	stored *ruleRows
}

// visitProfile is what a visit needs of a company's profile.
type visitProfile struct {
	Rota map[string]bool `json:"rota"`
	Name string          `json:"name"`
}

// visitPerson has the rows of one employee.
type visitPerson struct {
	visitEmployee
	assignments []visitAssignment
	shifts      []datedDocument
	absences    []attendance.Absence
	days        []visitDay
	corrections []visitCorrection
	badges      []string // which the person has held at any time
	// needsOlder says that one of the person's visits needs the punches of the whole week.
	needsOlder bool
}

// visitEmployee is a person's row in the roster.
type visitEmployee struct {
	rostered       bool
	name, zone     string
	from, to       time.Time // of the employment; zero if open
	gaps, postings string
	flexitime      bool
}

type visitAssignment struct {
	attendance.Assignment
	roster string
}

type datedDocument struct {
	date     attendance.Date
	document string
}

type visitDay struct {
	datedDocument
	revision int64
}

type visitCorrection struct {
	VisitRequest
	id     attendance.ID
	date   attendance.Date
	madeAt time.Time
}
