package change

import (
	"encoding/json/jsontext"
	"fmt"
	"reflect"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/internal/wages"
)

// Plan is everything that the store must write for a change, in one transaction, and the results for the caller.
type Plan struct {
	// Changed records of the company and its rules.

	Settings  []Delta[attendance.Date, attendance.Settings]
	Schedules []Delta[DayKey, attendance.Schedule]
	Holidays  []Delta[DayKey, attendance.Holiday]
	Documents []Delta[DocumentKey, jsontext.Value] // includes the documents of employees
	Upgrades  *upgrade.Record                      // the company's new record, set by an Upgrade

	// Changed people, badges and roles.

	People []Delta[string, StoredPerson]
	Badges []Delta[BadgeKey, Holding]
	Grants []Delta[string, access.Grant]

	// Changed assignments of work patterns, and changes to the rota.

	Assignments []Delta[DayKey, string]
	Shifts      []Delta[DayKey, *attendance.Shift]
	Rota        []Delta[rota.Key, rota.Document]

	// Changed absences, leave and balances.

	Absences []Delta[DayKey, attendance.Absence]
	Leave    []Delta[LeaveKey, leave.Request]
	Entries  []Delta[EntryKey, ledger.Entry]

	// Changed corrections and pay periods.

	Corrections []Delta[attendance.ID, correction.Entry]
	Periods     []Delta[string, payperiod.Period]
	SignOffs    []Delta[SignOffKey, payroll.SignOff]
	Held        []Delta[held.Key, held.Document]
	HeldMonths  map[string]bool // whether each month in Held still has rows

	// Changed wages.

	Wages       []Delta[string, wages.Rates]
	WageOptions []Delta[string, wages.Options]

	// What follows from the changed records.

	Refold  map[string]fold.Span // the dates to fold again, by employee; the empty id means everyone
	Banking Banking
	Demoted []string // rehired people, who lose every role but employee
	Notices []rota.Notice
	Edited  []string // people whose coming shifts were changed without a draft
	Feed    []FeedChange

	// Entries for the audit log, which is also the source of the history that managers read.

	History []history.Event // changes with their old and new values
	Log     []Summary       // repeats those changes in the short form that scripts read; the history hides these entries
	Audit   []Summary       // changes that are logged only in the short form; the history shows these entries
	WageLog []Summary       // changes of wages with their old and new values, which only some may see

	// Results for the caller.

	Outcomes   []roster.Outcome // one for each entry of a batch
	Drafted    bool             // set by ImportedShifts if it stores drafts
	Request    leave.Request    // set by a LeaveRequest or a LeaveDecision
	Correction correction.Entry // set by a Correction or a CorrectionDecision
	Period     PeriodResult     // set by a Period
	Rezoned    Rezoned          // set by a Rezone
	Dismissed  Dismissed        // set by a HeldDismissal
	Layouts    payroll.Layouts  // set by a Layout, to all of the company's layouts
}

// FeedChange is a change for the feed that integrators follow. The store gives it its number.
type FeedChange struct {
	Kind     fold.ChangeKind
	Employee string
	WorkDate attendance.Date
	Document any
}

// Delta is a changed record. Old is nil if the record is new, and New is nil if it is removed.
type Delta[K, V any] struct {
	Key      K
	Old, New *V
}

// Summary is an entry of the audit log in its short form: an action, its subject, and a document that is stored as JSON.
type Summary struct {
	Action, Subject string
	Document        any
}

// Encoded is the document of a Summary that is JSON already, and is stored byte for byte.
type Encoded string

// log adds the short form of a change that also has an event in the history.
func (d *decision) log(action, subject string, document any) {
	d.plan.Log = append(d.plan.Log, Summary{action, subject, document})
}

// audit adds a change that is logged only in the short form.
func (d *decision) audit(action, subject string, document any) {
	d.plan.Audit = append(d.plan.Audit, Summary{action, subject, document})
}

// ShiftReach is the number of days before and after its date that a shift can affect, because the shifts of a week share
// a weekly target.
const ShiftReach = 6

// derive makes the plan from the difference between the stored and the edited records.
func (d *decision) derive() {
	p := &d.plan
	old := &d.stored.Records
	next := &d.next
	p.People = d.counted(roster.Employees, diff(old.People, next.People, d.personChanged))
	p.Badges = d.counted(roster.Badges, diff(old.Badges, next.Badges, d.badgeChanged))
	p.Assignments = d.counted(roster.Assignments, diff(old.Assignments, next.Assignments, d.assignmentChanged()))
	p.Shifts = d.counted("shifts", diff(old.Shifts, next.Shifts, d.shiftChanged))
	p.Absences = d.counted(roster.Absences, diff(old.Absences, next.Absences, d.absenceChanged))
	p.Holidays = d.counted(roster.Holidays, diff(old.Holidays, next.Holidays, d.holidayChanged))
	p.Schedules = d.counted(roster.Schedules, diff(old.Schedules, next.Schedules, d.scheduleChanged()))
	p.Settings = d.counted(roster.Settings, diff(old.Settings, next.Settings, d.settingsChanged))
	p.Leave = diff(old.Leave, next.Leave, d.leaveChanged)
	p.Entries = diff(old.Entries, next.Entries, d.entryChanged)
	p.Rota = diff(old.Rota, next.Rota, d.rotaChanged)
	p.Corrections = diff(old.Corrections, next.Corrections, d.correctionChanged)
	p.Periods = diff(old.Periods, next.Periods, d.periodChanged)
	p.SignOffs = diff(old.SignOffs, next.SignOffs, d.signOffChanged)
	p.Grants = diff(old.Grants, next.Grants, d.grantChanged)
	p.Wages = diff(old.Wages, next.Wages, d.wagesChanged)
	p.WageOptions = diff(old.WageOptions, next.WageOptions, d.wageOptionsChanged)
	p.Documents = diff(old.Documents, next.Documents, d.documentChanged)
	d.deriveHeld()
	// The earliest version of the settings also applies before its own date. So when a company stores its first version,
	// the defaults are stored as an earlier one, which keeps the old days as they were.
	if _, replaced := next.Settings[attendance.MinDate]; len(old.Settings) == 0 && len(p.Settings) > 0 && !replaced {
		p.Settings = append(p.Settings, Delta[attendance.Date, attendance.Settings]{Key: attendance.MinDate, New: &d.stored.Defaults})
	}
}

// diff returns the records that differ, and calls changed for each.
func diff[K comparable, V any](old, next map[K]V, changed func(key K, old, next *V)) (list []Delta[K, V]) {
	for key, was := range old {
		if is, kept := next[key]; !kept {
			list = append(list, Delta[K, V]{key, &was, nil})
		} else if !reflect.DeepEqual(was, is) {
			list = append(list, Delta[K, V]{key, &was, &is})
		}
	}
	for key, is := range next {
		if _, existed := old[key]; !existed {
			list = append(list, Delta[K, V]{key, nil, &is})
		}
	}
	for _, c := range list {
		changed(c.Key, c.Old, c.New)
	}
	return list
}

// counted logs how many records of a kind are created and changed, and returns list as it is.
func (d *decision) counted[K, V any](kind roster.Kind, list []Delta[K, V]) []Delta[K, V] {
	created := 0
	for _, c := range list {
		if c.Old == nil {
			created++
		}
	}
	if len(list) > 0 {
		d.log("roster", fmt.Sprintf("%s: %d created, %d changed", kind, created, len(list)-created), nil)
	}
	return list
}

// refold adds dates to those that must be folded again for an employee, or for everyone if employee is empty. The plan
// has one span for each employee, so separate ranges are merged together with the dates between them.
func (d *decision) refold(employee string, from, to attendance.Date) {
	from = max(from, attendance.MinDate)
	to = min(to, attendance.MaxDate)
	if have, ok := d.plan.Refold[employee]; ok {
		from = min(from, have.From)
		to = max(to, have.To)
	}
	d.plan.Refold[employee] = fold.Span{Employee: employee, From: from, To: to}
}
