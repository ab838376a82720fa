package payroll

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// MaxItems is how many items of each kind a checklist names.
const MaxItems = 20

// Item is a person's date that needs attention.
type Item struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	Date     attendance.Date `json:"date"`
}

// Items counts the items of one kind and names the earliest.
type Items struct {
	Count int    `json:"count"`
	First []Item `json:"first"`
}

// Checklist has the days and requests that could still change what a run pays.
type Checklist struct {
	ClockedIn      Items `json:"clocked_in"`
	MissingPunches Items `json:"missing_punches"`
	Corrections    Items `json:"correction_requests"`
	Leave          Items `json:"leave_requests"`
	Implausible    Items `json:"implausible,omitzero"`
	NoShows        Items `json:"no_shows,omitzero"`
	UnapprovedTime Items `json:"unapproved_time,omitzero"`
	LegalLimits    Items `json:"legal_limits,omitzero"`
	// UnknownPeople has the days of ids that are nobody's, such as a badge that was never assigned. A company without any people has none.
	UnknownPeople Items `json:"unknown_people,omitzero"`
}

// LegalLimitMarks are the marks of a day that breaks a limit on working time, or lacks a break.
var LegalLimitMarks = []attendance.Mark{attendance.MarkShortRest, attendance.MarkLongDay, attendance.MarkLongWeek, attendance.MarkMissingBreak}

// notImplausible are the marks that have a line of their own in the checklist, or that raise no doubt about a day's hours.
var notImplausible = []attendance.Mark{
	attendance.MarkMissingIn, attendance.MarkMissingOut, attendance.MarkMissedShift, attendance.MarkUnapprovedTime,
	attendance.MarkOffSite, attendance.MarkUnknownJob, attendance.MarkUnassignedJob, attendance.MarkOtherSiteRules,
	attendance.MarkLongWeek, attendance.MarkMissingBreak,

	attendance.MarkCorrected, attendance.MarkLate, attendance.MarkLeftEarly, attendance.MarkWorkedOnHoliday, attendance.MarkSentLate,
}

// ImplausibleMarks returns all other marks, so that a new mark reaches the checklist unless someone decides otherwise.
func ImplausibleMarks() []attendance.Mark {
	return slices.DeleteFunc(slices.Clone(attendance.Marks), func(m attendance.Mark) bool { return slices.Contains(notImplausible, m) })
}

// Marked lists the days with marks that occur only in companies that use sites or jobs.
type Marked struct {
	OffSite        Items `json:"off_site,omitzero"`
	UnknownJob     Items `json:"unknown_job,omitzero"`
	UnassignedJob  Items `json:"unassigned_job,omitzero"`
	OtherSiteRules Items `json:"other_site_rules,omitzero"`
}

// Debt is a negative account of banked overtime. No run deducts it from pay.
type Debt struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
	Balance  int64  `json:"balance_seconds"`
}

// Debts counts the debts at the end of a run and names the largest.
type Debts struct {
	Count int    `json:"count"`
	First []Debt `json:"first"`
	// Incomplete says that not all accounts could be read in time.
	Incomplete bool `json:"incomplete,omitzero"`
}

// Add counts a debt.
func (all *Debts) Add(d Debt) {
	all.Count++
	all.First = append(all.First, d)
	slices.SortStableFunc(all.First, func(a, b Debt) int { return cmp.Compare(a.Balance, b.Balance) })
	all.First = all.First[:min(len(all.First), MaxItems)]
}
