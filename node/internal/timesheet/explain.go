package timesheet

import (
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/punch"
)

// Explanation explains one day of one employee.
type Explanation struct {
	attendance.Explanation
	Decisions     []correction.Decision `json:"decisions"`
	WorkedRounded int64                 `json:"worked_rounded_seconds"`
	// ClosedRounded is the rounded worked time with which the day's pay period was closed. It is nil in an open period.
	ClosedRounded *int64 `json:"closed_rounded_seconds,omitzero"`
	// Erased means that the punches are gone, so the explanation holds only the stored day.
	Erased bool `json:"erased,omitzero"`
	// Imported is the result of OnlyImported.
	Imported bool `json:"imported,omitzero"`
	// Authors says who entered the absences and shifts of the day, as far as the history knows.
	Authors []history.Authorship `json:"authors,omitempty"`
	// People and Devices give the names for the ids that the explanation mentions. They hold no other names, because
	// employees are not allowed to list people or devices.
	People  map[string]string `json:"people"`
	Devices map[string]string `json:"devices"`
	// Workplace names the sites and jobs of the date.
	Workplace *attendance.Workplace `json:"workplace,omitzero"`
	// PINNotChecked lists the punches that a kiosk took while it could not check their PIN.
	PINNotChecked []attendance.ID `json:"pin_not_checked,omitempty"`
}

// Explain folds the day from a sheet of one employee. The caller adds Decisions, People, Devices and PINNotChecked.
func Explain(sheet *fold.Sheet, key fold.DayKey, now time.Time) (r Explanation, err error) {
	var stored attendance.Day
	row, found := sheet.Days[key]
	if found {
		if err := json.Unmarshal([]byte(row.Document), &stored); err != nil {
			return r, err
		}
	}
	switch {
	case len(sheet.Rows) > 0:
		if r.Explanation, err = fold.Explain(sheet, key.Date, now); err != nil {
			return r, err
		}
	case found:
		r.Day = stored
		r.Erased = true
	default:
		return r, punch.Errorf(punch.NotFound, "retention or an erasure has removed the records of %s", key.Date)
	}
	r.Workplace = namesOn(sheet.RuleSet, key.Date)
	r.WorkedRounded = summary.OfDay(&r.Day).WorkedRounded
	if slices.ContainsFunc(sheet.Periods, func(p payperiod.Period) bool { return p.Closed && p.From <= key.Date && key.Date <= p.To }) {
		r.ClosedRounded = new(summary.OfDay(&stored).WorkedRounded)
	}
	return r, nil
}

// namesOn returns the sites and jobs that exist on a date. It copies only their ids, their names and whether a job is
// retired, because employees read explanations too.
func namesOn(rules *attendance.RuleSet, date attendance.Date) *attendance.Workplace {
	if rules == nil {
		return nil
	}
	var all *attendance.Workplace
	for i := range rules.Settings {
		if s := &rules.Settings[i]; i == 0 || s.EffectiveFrom <= date {
			all = s.Workplace
		}
	}
	if all == nil {
		return nil
	}
	names := new(attendance.Workplace)
	for _, s := range all.Sites {
		names.Sites = append(names.Sites, attendance.Site{ID: s.ID, Name: s.Name})
	}
	for _, j := range all.Jobs {
		names.Jobs = append(names.Jobs, attendance.Job{ID: j.ID, Name: j.Name, Retired: j.Retired})
	}
	return names
}

// NameDevices picks the names of the devices that sent a punch or are outstanding.
func (r *Explanation) NameDevices(devices map[string]string) {
	used := make(map[string]bool)
	for i := range r.Punches {
		used[r.Punches[i].Source] = true
		used[r.Punches[i].Sender.Subject] = true
	}
	for _, s := range r.Day.Complete.Silent {
		used[s.Name] = true
	}
	r.Devices = make(map[string]string)
	for id := range used {
		if name, ok := devices[id]; ok {
			r.Devices[id] = name
		}
	}
}

// NameAuthors sets Authors from the person's history. It skips an absence or a work pattern that the day did not use. The
// history can be out of date about those, because release 0.3 changed them without recording the change.
func (r *Explanation) NameAuthors(entries []history.AuditEntry) {
	r.Authors = slices.DeleteFunc(history.Authors(entries, r.Day.Date), func(a history.Authorship) bool {
		return a.Detail != "" && !slices.ContainsFunc(r.Applied, func(rule attendance.Applied) bool { return rule.Detail == a.Detail })
	})
}

// Mentioned returns the employee and everyone who sent, corrected or decided something.
func (r *Explanation) Mentioned() []string {
	ids := []string{r.Day.Employee}
	for i := range r.Punches {
		credential, _ := bearer.CutLimit(r.Punches[i].Sender.Subject, "")
		ids = append(ids, credential)
	}
	for i := range r.Corrections {
		ids = append(ids, r.Corrections[i].Author)
	}
	for i := range r.Decisions {
		ids = append(ids, r.Decisions[i].Author)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// MissingOut is a day on which someone did not clock out.
type MissingOut struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	Date     attendance.Date `json:"date"`
}
