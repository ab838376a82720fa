package upgrade

import (
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// RecordDocument is the name of a Record in Row.Members.
const RecordDocument = "settings/upgrades"

// Correction names a one-time correction, which every company gets once after the deployment's version has risen.
type Correction string

// The corrections. Each applies from the company's date on.
const (
	RulesVersion6   Correction = "rules_6"           // the rules version 6
	RatesByCalendar Correction = "rates_by_calendar" // that setting, for a company with a rate for rest days or holidays
	ChinasRestDays  Correction = "china_rest_days"   // the moved weekends in China's list of holidays are no longer paid
)

// Corrections lists the corrections of all releases, in the order in which a company gets them. None is ever removed, because a
// company can arrive from any earlier release. Package change says what each of them does.
var Corrections = []Correction{RulesVersion6, RatesByCalendar, ChinasRestDays}

// Record is what upgrades have done to a company.
type Record struct {
	// Rules says from which dates the newer rules versions apply.
	Rules []attendance.Upgrade `json:"rules"`
	// Had lists the corrections that the company has had, or has never needed.
	Had []Correction `json:"had"`
	// Notices tell the company's owners what the corrections have changed.
	Notices []Notice `json:"notices,omitempty"`
	// Created is when the company was created, if no node of an earlier release could run by then. Only such a company may lack
	// the empty days from before it existed, because those nodes expect them.
	Created time.Time `json:"created,omitzero"`
}

// Notice says that a correction has changed how a company's pay is calculated. The pages have the words for each correction.
type Notice struct {
	Correction Correction      `json:"correction"`
	From       attendance.Date `json:"from"` // the first date that it applies to
	MadeAt     time.Time       `json:"made_at"`
}

// NewRecord returns the record of a company that is created at the Newest version. All of its dates have the newest rules, and it
// has nothing to correct.
func NewRecord() Record {
	return Record{Rules: []attendance.Upgrade{{RulesVersion: NewestRules, From: attendance.MinDate}}, Had: slices.Clone(Corrections)}
}

// NewestRulesFrom returns the first date that the newest rules calculate, or a date after all others if the company has yet to get them.
func (r *Record) NewestRulesFrom() attendance.Date {
	for _, u := range r.Rules {
		if u.RulesVersion == NewestRules {
			return u.From
		}
	}
	return attendance.MaxDate + 1
}

// Defaults returns the settings of a company that has stored none. An older company does not get rates by the calendar in this way,
// because they would change the days that it has already paid.
func (r *Record) Defaults(zone string) attendance.Settings {
	s := attendance.DefaultSettings(zone)
	s.RatesByCalendar = r.NewestRulesFrom() == attendance.MinDate
	return s
}

// Missing returns the corrections that the company has not had, in their order.
func (r *Record) Missing() []Correction {
	return slices.DeleteFunc(slices.Clone(Corrections), func(c Correction) bool { return slices.Contains(r.Had, c) })
}

// DescribeCorrections tells an operator how many companies still lack a correction.
func DescribeCorrections(left int) string {
	if left == 0 {
		return "every company has had them all"
	}
	return fmt.Sprintf("companies that the nodes have yet to correct: %d", left)
}
