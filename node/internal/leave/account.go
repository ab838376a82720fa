package leave

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// Account holds what is known about one person's leave for the dates that its Calendar covers.
type Account struct {
	Rostered          bool
	Calendar          Calendar
	Absences          []attendance.Absence
	Pending           []Request // undecided requests, including those outside the calendar's dates
	Company, Personal Policy

	// The remaining fields are needed only to compute balances. They must cover the dates from the one that Reach returns.
	Year            int
	Today, KeptFrom attendance.Date
	Employed        map[attendance.Date]bool
	Worked          map[attendance.Date]int64 // seconds
	Entries         []ledger.Entry
	Closing         Closing
}

// LedgerQuery asks for the accounts of some people, for the leave year that contains Date.
type LedgerQuery struct {
	Company     string
	Employees   []string
	Date, Today attendance.Date
}

// WithTimeline returns a copy of the account in which the person's timeline has been edited.
func (a *Account) WithTimeline(edit func(attendance.Timeline) attendance.Timeline) *Account {
	edited := *a
	edited.SetCalendar(NewCalendar(edit(a.Calendar.line), a.Calendar.rules))
	return &edited
}

// SetCalendar sets the calendar, and all that follows from its timeline.
func (a *Account) SetCalendar(c Calendar) {
	a.Calendar = c
	a.Rostered = c.line.Rostered
	a.Absences = c.line.Absences
	a.Employed = make(map[attendance.Date]bool)
	for _, day := range attendance.RosterOf(c.line, c.rules) {
		a.Employed[day.Date] = day.Employed
	}
}

// Balance is the state of one kind of leave, in working days.
type Balance struct {
	Kind      string     `json:"kind"`
	Offered   bool       `json:"offered"`
	Personal  bool       `json:"personal"`
	Allowance *float64   `json:"allowance,omitzero"`
	Used      float64    `json:"used"`
	Pending   float64    `json:"pending"`
	Remaining *float64   `json:"remaining,omitzero"`
	Statement *Statement `json:"statement,omitzero"`
	InLieu    *InLieu    `json:"in_lieu,omitzero"`
	Banked    *InLieu    `json:"banked,omitzero"`
}

// policy returns the company's allowances with the person's overrides.
func (a *Account) policy() Policy {
	p := Policy{Allowances: slices.Clone(a.Company.Allowances)}
	for _, own := range a.Personal.Allowances {
		if i := p.index(own.Kind); i >= 0 {
			p.Allowances[i] = own
		} else {
			p.Allowances = append(p.Allowances, own)
		}
	}
	return p
}

func (a *Account) pendingAbsences() (list []attendance.Absence) {
	for i := range a.Pending {
		list = append(list, a.Calendar.Absences(&a.Pending[i].Input)...)
	}
	return list
}

func (a *Account) offered() (kinds []string) {
	for _, each := range a.policy().Allowances {
		kinds = append(kinds, each.Kind)
	}
	return kinds
}

// uses returns the leave that the absences use, each under the spelling of its type.
func (a *Account) uses() []use {
	offered := a.offered()
	list := a.Calendar.uses(a.Absences)
	for i := range list {
		list[i].kind = ledger.TypeOf(list[i].kind, offered)
	}
	return list
}

// pendingUses returns the leave that the pending requests would use.
func (a *Account) pendingUses() (list []use) {
	for i := range a.Pending {
		request := &a.Pending[i].Input
		for _, u := range a.Calendar.uses(a.Calendar.Absences(request)) {
			u.request = request.ID
			list = append(list, u)
		}
	}
	return list
}

// Balances lists the offered kinds, and then any other kind that the person has used.
func (a *Account) Balances() (list []Balance) {
	used := a.uses()
	pending := a.pendingUses()
	kinds := a.offered()
	offered := len(kinds)
	for _, u := range used {
		if a.years().YearOf(u.date) == a.Year && !slices.Contains(kinds, u.kind) {
			kinds = append(kinds, u.kind)
		}
	}
	slices.Sort(kinds[offered:])
	for i, kind := range kinds {
		b := a.yearOf(kind, a.Year, used).balance(pending)
		b.Offered = i < offered
		_, b.Personal = a.Rule(kind, a.Year)
		list = append(list, b)
	}
	return list
}

// Admit checks a new or newly approved request against the account, and sets its Days. It does not refuse a request that
// exceeds an allowance, because that decision is the manager's. Pending requests do not block an approval, so that sickness
// can be entered while leave for the same dates is undecided.
//
// absences are those of the request that will be stored, with at most one for each date.
func (a *Account) Admit(r *Request, absences []attendance.Absence) error {
	if !a.Rostered {
		return refuse(punch.NotFound, "employee", "there is no employee %s in the roster", r.Employee)
	}
	taken := a.Absences
	if r.State == Pending {
		if a.policy().index(r.Kind) < 0 {
			return punch.InvalidField("kind", "%q is not among the kinds of leave that the company offers", r.Kind)
		}
		if len(a.Pending) >= MaxPending {
			return refuse(punch.Conflict, "employee", "already has %d pending requests, which is the limit", MaxPending)
		}
		taken = append(a.pendingAbsences(), taken...)
	}
	parts := make(map[attendance.Date]attendance.Part, len(absences))
	for _, own := range absences {
		parts[own.Date] = own.Part
	}
	for _, other := range taken {
		if part, asked := parts[other.Date]; asked && other.Part.Overlaps(part) {
			return refuse(punch.Conflict, "from", "overlaps an absence or a pending request on %s", other.Date)
		}
	}
	r.Days = a.Calendar.Days(r.Kind, absences)
	return nil
}
