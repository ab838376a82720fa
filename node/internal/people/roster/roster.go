// Package roster says who works when: employees, badges, assignments, holidays and absences, and the versions of
// schedules and settings. It validates these records. Package rosterfile imports them from files, and package
// attendance defines what the rules mean. DESIGN.md says which changes may affect past days.
package roster

import (
	"encoding/json/jsontext"
	"net/mail"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Kind is a kind of entries in a roster. Each kind has its files, and its resource in the API.
type Kind string

// The kinds. Schedules and settings are JSON documents of node/attendance. The others are tables.
const (
	Employees   Kind = "employees"
	Badges      Kind = "badges"
	Assignments Kind = "assignments"
	Holidays    Kind = "holidays"
	Absences    Kind = "absences"
	Schedules   Kind = "schedules"
	Settings    Kind = "settings"
)

// Kinds are all kinds.
var Kinds = []Kind{Employees, Badges, Assignments, Holidays, Absences, Schedules, Settings}

// Change says which company's roster is changed, and with which options.
type Change struct {
	Company string
	// Today is the present date of the company. Dates before it are old.
	Today attendance.Date
	// Rebuild allows rules that take effect before Today. The days that they affect are folded again.
	Rebuild bool
	// DryRun asks for the outcomes and stores nothing.
	DryRun bool
}

// Query asks for a page of entries.
type Query struct {
	Company string
	Kind    Kind
	// Among and Employee limit entries that belong to employees. Empty means all.
	Among    board.Selection
	Employee string
	After    []string // the key of the entry before the page
	Limit    int
}

// Page is a page of entries in the form in which Import.JSON takes them. PINs are left out.
type Page struct {
	Entries []jsontext.Value
	Next    []string // the key of the last entry, if there are more
}

// Person is what a kiosk needs to know of an employee.
type Person struct {
	Employee string
	Name     string
	Badges   []string // held now; those of terminals' users are left out
	PIN      bool     // whether the employee has one
	// CodeSecret is the secret behind the codes that the employee's phone shows. It is never sent to a client.
	CodeSecret string
}

// PeopleQuery asks for current employees in the order of their ids.
type PeopleQuery struct {
	Company  string
	Employee string // empty for all
	After    string // the id before the page
	Limit    int
}

// State is what an entry did to the roster.
type State int

// The states. An entry that removes a row has changed the roster.
const (
	Unchanged State = iota
	Created
	Changed
)

func (s State) String() string { return [...]string{"unchanged", "created", "changed"}[s] }

// Outcome is the outcome of one entry: a state, or why it was refused.
type Outcome struct {
	State State
	Err   error
	// Findings say how the entry affects other records. Each message reads well after a description of the entry.
	Findings []table.Finding
}

// Remark adds a finding.
func (o *Outcome) Remark(code table.Code, format string, args ...any) {
	o.Findings = append(o.Findings, table.Found(code, format, args...))
}

// Cell is an optional value of an entry. If Set is false, the stored value stays as it is.
type Cell[T any] struct {
	Set   bool
	Value T
}

// Employee is a person who may punch. A zero time is an open end. If Name is empty, package store keeps the stored name,
// and refuses a new person.
type Employee struct {
	ID         string
	Name       string
	Team       Cell[string]
	Zone       Cell[string] // IANA name, empty for the zone of the site or the company
	ActiveFrom Cell[time.Time]
	ActiveTo   Cell[time.Time] // the first instant at which the person is not employed any more
	PINHash    Cell[string]
	Email      Cell[string]
	// Gaps are the times between periods of employment, as RFC 3339 intervals. If Gaps is not set, active dates that
	// overlap no stored period add a new period, and a list may name an employee once for each period.
	Gaps Cell[string]
	// Flexitime is the balance in seconds at the start of FlexitimeFrom. Without that date no balance is kept.
	Flexitime     Cell[int64]
	FlexitimeFrom Cell[attendance.Date]
	// FlexitimeIsEmpty tells an empty cell from a stated balance of zero.
	FlexitimeIsEmpty bool
	// Site and Jobs are ids or names, and Jobs is a list such as "Bar, Serving". They apply from SiteFrom on. By default
	// that is today, but for someone who has no past days they apply from the beginning.
	Site, Jobs Cell[string]
	SiteFrom   attendance.Date
	// Postings replaces all sites and jobs that the person has had: "2026-01-05/soho/bar,serving 2026-06-01/venice/".
	Postings Cell[string]
}

// Badge is what stands for an employee in punches: a card, the number at a terminal, an address.
type Badge struct {
	Badge    string
	Employee string
	From, To time.Time // From <= t < To; a zero To is an open end
	Remove   bool
}

// Assignment gives an employee a schedule from a date on. Roster names the system that the assignment comes from.
type Assignment struct {
	Employee string
	Roster   string
	Remove   bool
	attendance.Assignment
}

// Holiday is a day of a calendar.
type Holiday struct {
	Remove bool
	attendance.Holiday
}

// Absence is a known absence. ID is its id in the system that it comes from.
type Absence struct {
	Employee string
	ID       string
	Remove   bool
	attendance.Absence
}

// maxText is longer than any name of a person or a team.
const maxText = 200

// maxJobsText is long enough for the names of all jobs that a person may have.
const maxJobsText = 4096

// badgePrefix begins the ids that stand for the users of terminals. An employee with such an id would collide with them.
const badgePrefix = "@@"

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (e *Employee) Validate() error { return e.ValidateWith(true) }

// ValidateWith is Validate for an entry that needs a name only if needsName is set.
func (e *Employee) ValidateWith(needsName bool) error {
	if err := validEmployee(e.ID); err != nil {
		return err
	}
	if needsName && e.Name == "" {
		return punch.InvalidField("name", "must not be empty")
	}
	if err := usertext.CheckLabel("name", e.Name, maxText); err != nil {
		return err
	}
	if err := usertext.CheckLabel("team", e.Team.Value, maxText); err != nil {
		return err
	}
	if err := usertext.CheckLabel("site", e.Site.Value, maxText); err != nil {
		return err
	}
	if len(e.Jobs.Value) > maxJobsText {
		return punch.InvalidField("jobs", "must have at most %d bytes", maxJobsText)
	}
	if name := e.Zone.Value; name != "" {
		if _, err := zone.Load(name); err != nil {
			return punch.InvalidField("zone", "%s", err)
		}
	}
	if s := e.Email.Value; s != "" {
		if a, err := mail.ParseAddress(s); err != nil || a.Address != s || len(s) > 254 {
			return punch.InvalidField("email", "must be one address such as anna@example.com, or empty, is %.64q", s)
		}
	}
	periods, err := employment.Parse(e.ActiveFrom.Value, e.ActiveTo.Value, e.Gaps.Value)
	if err != nil {
		return punch.InvalidField("employment_gaps", "%s", err)
	}
	if len(periods) <= len(strings.Fields(e.Gaps.Value)) {
		return punch.InvalidField("employment_gaps", "must be in order, and between active_from and active_to")
	}
	return validSpan("active_to", e.ActiveFrom.Value, e.ActiveTo.Value)
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (b *Badge) Validate() error {
	if !punch.ValidEmployee(b.Badge) {
		return punch.InvalidField("badge", punch.EmployeeRule)
	}
	if b.Remove {
		return nil
	}
	if err := validEmployee(b.Employee); err != nil {
		return err
	}
	return validSpan("to", b.From, b.To)
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (a *Assignment) Validate() error {
	if err := validEmployee(a.Employee); err != nil {
		return err
	}
	if a.Roster != "" && !punch.ValidSource(a.Roster) {
		return punch.InvalidField("roster", punch.NameRule)
	}
	return a.Assignment.Validate()
}

// Validate returns an Invalid *punch.Error that names the first wrong field.
func (a *Absence) Validate() error {
	if err := validEmployee(a.Employee); err != nil {
		return err
	}
	if err := usertext.CheckLabel("id", a.ID, maxText); err != nil {
		return err
	}
	return a.Absence.Validate()
}

func validEmployee(id string) error {
	if !punch.ValidEmployee(id) {
		return punch.InvalidField("employee", punch.EmployeeRule)
	}
	if strings.HasPrefix(id, badgePrefix) {
		return punch.InvalidField("employee", "must not begin with %s, which stands for the user of a terminal; import %s as a badge", badgePrefix, id)
	}
	return nil
}

func validSpan(field string, from, to time.Time) error {
	if !to.IsZero() && !to.After(from) {
		return punch.InvalidField(field, "must be after the start, %s", from.Format(time.RFC3339))
	}
	return nil
}
