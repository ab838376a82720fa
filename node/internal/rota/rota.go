// Package rota computes the shifts that people are expected to work, checks changes to them and writes them as a
// calendar. It also has the rules of drafts, offers and personal limits. It ignores punches and does no I/O.
//
// The changes that apply these rules under the company's lock, such as claiming an offer, are in node/internal/change:
// rota.go, drafts.go and offers.go.
package rota

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Page is the input for a page of people, read from one snapshot.
type Page struct {
	Rules   attendance.RuleSet
	Members []Member
	More    bool
}

// Member is a person's employment, assignments and absences.
type Member struct {
	attendance.Timeline
	Name, Team string
	Drafts     []Document
	Limits     *Limits
}

// Row is one person's line of the rota, with a Day for every date.
type Row struct {
	Employee string  `json:"employee"`
	Name     string  `json:"name,omitempty"`
	Team     string  `json:"team,omitempty"`
	Rostered bool    `json:"rostered"`
	Days     []Day   `json:"days"`
	Limits   *Limits `json:"limits,omitzero"`
}

// WithholdAbsenceKinds leaves only that the person is away. The kind is replaced and not removed, because the API promises one.
func (r *Row) WithholdAbsenceKinds() {
	for i := range r.Days {
		absences := slices.Clone(r.Days[i].Absences)
		for j := range absences {
			absences[j].Kind = "away"
		}
		r.Days[i].Absences = absences
	}
}

// Day is the plan for one work date.
type Day struct {
	Date     attendance.Date      `json:"date"`
	Zone     string               `json:"zone"`
	Employed bool                 `json:"employed"`
	Shifts   []attendance.Planned `json:"shifts"`
	Standby  []attendance.Planned `json:"standby,omitempty"`
	Target   int64                `json:"target_seconds"`
	Holiday  string               `json:"holiday,omitempty"`
	Absences []attendance.Absence `json:"absences,omitempty"`

	// Planned is the shift that starts on the date, before holidays and absences. The fields below describe it.
	Planned   *attendance.Shift `json:"planned,omitzero"`
	Pattern   string            `json:"pattern,omitempty"`
	Changed   bool              `json:"changed,omitzero"`
	Cancelled bool              `json:"cancelled,omitzero"` // by a holiday, wholly or in part
	WorkDate  attendance.Date   `json:"work_date,omitzero"` // set only if the shift's work date differs from Date
	Version   string            `json:"version"`
	Warnings  []Warning         `json:"warnings,omitempty"`
	// Exceeds lists the limits that the date exceeds. They are not among Warnings, because the OpenAPI document
	// lists all kinds that can occur there.
	Exceeds   []Warning         `json:"exceeds,omitempty"`
	Draft     bool              `json:"draft,omitzero"`
	Published *attendance.Shift `json:"published,omitzero"` // what a draft replaces

	// Site and Job are the person's usual ones, which apply to a shift that names none.
	Site string `json:"site,omitempty"`
	Job  string `json:"job,omitempty"`
}

// Rows folds each timeline without punches, so the rota shows the same shifts that attendance is later measured against.
func (p Page) Rows(now time.Time) ([]Row, error) {
	if len(p.Members) == 0 {
		return nil, nil
	}
	rules, err := attendance.NewRules(p.Rules)
	if err != nil {
		return nil, err
	}
	rows := make([]Row, len(p.Members))
	for i := range p.Members {
		m := &p.Members[i]
		rows[i] = Row{Employee: m.Employee, Name: m.Name, Team: m.Team, Rostered: m.Rostered, Limits: m.Limits, Days: p.days(m, rules, now)}
	}
	return rows, nil
}

func (p Page) days(published *Member, rules *attendance.Rules, now time.Time) (days []Day) {
	m := published.Drafted()
	plans := m.between(m.From-week, m.To+1, rules)
	for i, d := range attendance.Fold(m.Timeline, rules, now) {
		before := &plans[i+week-1]
		plan := &plans[i+week]
		after := &plans[i+week+1]
		day := Day{
			Date: d.Date, Zone: d.Zone, Employed: d.Status != attendance.NotEmployed,
			Shifts: d.Shifts, Standby: d.Standby, Target: d.Totals.Target, Holiday: d.Holiday, Absences: d.Absences,
			Planned: plan.Shift, Pattern: plan.Schedule, Changed: plan.Changed, Version: version(plan.Shift),
			Warnings:  warnings(before, plan, after, m.absentOn(plan.WorkDate)),
			Cancelled: plan.Closed && !plan.Changed && len(working(plan.Shift)) > 0,
			Draft:     slices.ContainsFunc(m.Drafts, func(doc Document) bool { return doc.Date == d.Date }),
		}
		day.Site, day.Job = m.usual(d.Date)
		if plan.Shift != nil && plan.WorkDate != d.Date {
			day.WorkDate = plan.WorkDate
		}
		if day.Draft {
			day.Published = published.on(d.Date, rules).Shift
		}
		day.Exceeds = p.exceeded(m.Limits, plan, p.weekUntil(plans, d.Date, d.Date))
		days = append(days, day)
	}
	return days
}
