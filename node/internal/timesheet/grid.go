package timesheet

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// People are listed by rank, then by name. A rank depends only on columns in a database index, so sorting does not have to
// read any stored day.
const (
	RankMissingOut = iota
	RankAbsent
	RankException // of any other kind
	RankEmployed
	RankOther // not employed on these dates, but has a day or an adjustment
)

// GridPosition is a person's place in the list.
type GridPosition struct {
	Rank                 int
	Name, Employee, Team string
	Site                 string `json:"-"` // the site on the last date; it is not part of a cursor
}

// GridQuery asks for a page of people.
type GridQuery struct {
	board.Scope
	From, To attendance.Date
	Search   string
	Filter   summary.Exception // empty for everyone
	After    GridPosition
	Limit    int
}

// Hours are seconds after rounding, as payroll gets them. Total is Regular plus Overtime plus Banked; Leave is not part of it.
type Hours struct {
	Regular  int64 `json:"regular_seconds"`
	Overtime int64 `json:"overtime_seconds"`
	Leave    int64 `json:"leave_seconds"`
	Total    int64 `json:"total_seconds"`

	Holiday       int64 `json:"holiday_seconds,omitzero"`        // not part of Total
	HolidayWorked int64 `json:"holiday_worked_seconds,omitzero"` // part of Total
	Unapproved    int64 `json:"unapproved_seconds,omitzero"`     // not part of Total
	Standby       int64 `json:"standby_seconds,omitzero"`        // not part of Total
	Unrequested   int64 `json:"unrequested_seconds,omitzero"`    // part of Unapproved
	Banked        int64 `json:"banked_seconds,omitzero"`
}

func hoursOf(s *summary.Summary) Hours {
	return Hours{
		Regular: s.Regular(), Overtime: s.Overtime(), Leave: s.PaidAbsence(), Total: s.WorkedRounded,
		Holiday: s.Holiday, HolidayWorked: s.HolidayWorked, Unapproved: s.Unapproved, Standby: s.Standby,
		Unrequested: s.Unrequested, Banked: s.BankedRounded,
	}
}

// GridCell is one person's day.
type GridCell struct {
	Date   attendance.Date   `json:"date"`
	Zone   string            `json:"zone"`
	Status attendance.Status `json:"status"`
	Hours
	Break      int64               `json:"break_seconds"`
	Sessions   []GridSession       `json:"sessions,omitempty"`
	Exceptions []summary.Exception `json:"exceptions,omitempty"`
	Review     []attendance.Mark   `json:"review,omitempty"`  // the marks behind Review
	Imported   bool                `json:"imported,omitzero"` // see OnlyImported
	Corrected  bool                `json:"corrected,omitzero"`
	Adjusted   bool                `json:"adjusted,omitzero"` // changed after its period was closed
}

// GridSession has the times of two punches. An end that the rules assumed is left out.
type GridSession struct {
	In  time.Time `json:"in,omitzero"`
	Out time.Time `json:"out,omitzero"`
}

func newCell(d *attendance.Day, team string) GridCell {
	sum := summary.OfDay(d)
	c := GridCell{
		Date: d.Date, Zone: d.Zone, Status: d.Status, Hours: hoursOf(&sum), Break: sum.Breaks(), Sessions: SessionsOf(d),
		Exceptions: sum.Exceptions.Kinds(), Imported: OnlyImported(d, team), Corrected: slices.Contains(d.Marks, attendance.MarkCorrected),
	}
	for _, m := range d.Marks {
		if summary.ExceptionOfMark(m) == summary.Review {
			c.Review = append(c.Review, m)
		}
	}
	return c
}

// SessionsOf returns the times at which a day's sessions were punched.
func SessionsOf(d *attendance.Day) (list []GridSession) {
	for _, s := range d.Sessions {
		list = append(list, GridSession{timeOf(s.In), timeOf(s.Out)})
	}
	return list
}

func timeOf(s *attendance.Stamp) time.Time {
	if s == nil {
		return time.Time{}
	}
	return s.At
}

// GridRow is one person's timesheet.
type GridRow struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
	Team     string `json:"team,omitempty"`
	Site     string `json:"site,omitempty"`
	Hours
	// Adjustment is worked time from closed periods that these dates pay. As in /v1/totals, Hours exclude it.
	Adjustment int64      `json:"adjustment_seconds,omitzero"`
	Waiting    int64      `json:"waiting_seconds"`
	Days       []GridCell `json:"days"`
	Parts      []GridPart `json:"parts,omitempty"`
}

// GridPart is the work at one site in one job, after rounding.
type GridPart struct {
	Site     string `json:"site,omitempty"`
	Job      string `json:"job,omitempty"`
	Regular  int64  `json:"regular_seconds"`
	Overtime int64  `json:"overtime_seconds"`
}

// partsOf divides the hours of some days. Work that has no share becomes a last part without site and job, so that the parts
// add up to the total. Days without any share have no parts.
func partsOf(total *summary.Summary) (parts []GridPart) {
	rest := GridPart{Regular: total.Regular(), Overtime: total.Overtime()}
	for _, s := range total.Shares { // ordered by site and job
		if n := len(parts); n == 0 || parts[n-1].Site != s.Site || parts[n-1].Job != s.Job {
			parts = append(parts, GridPart{Site: s.Site, Job: s.Job})
		}
		p := &parts[len(parts)-1]
		if s.Overtime {
			p.Overtime += s.RoundedSeconds
			rest.Overtime -= s.RoundedSeconds
		} else {
			p.Regular += s.RoundedSeconds
			rest.Regular -= s.RoundedSeconds
		}
	}
	if len(parts) > 0 && rest != (GridPart{}) {
		parts = append(parts, rest)
	}
	return parts
}

// Rows returns the timesheets of those people who pass the filter.
func (q *GridQuery) Rows(people []board.Person) (rows []GridRow, err error) {
	for i := range people {
		if q.Filter != "" && q.rankOf(&people[i], RankEmployed) == RankEmployed {
			continue
		}
		row, err := q.row(&people[i])
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

func passes(filter summary.Exception, d *attendance.Day) bool {
	found := summary.ExceptionsOf(d)
	switch filter {
	case summary.AnyException:
		return len(found) > 0
	case summary.AwaitingApproval:
		return slices.ContainsFunc(d.Marks, filter.Includes)
	default:
		return slices.Contains(found, filter)
	}
}

func (q *GridQuery) row(p *board.Person) (GridRow, error) {
	row := GridRow{Employee: p.Employee, Name: p.Name, Team: p.Team, Site: p.Site, Days: make([]GridCell, len(p.Days))}
	for i := range p.Days {
		d := &p.Days[i].Day
		row.Days[i] = newCell(d, p.Team)
		row.Days[i].Adjusted = slices.ContainsFunc(p.Adjustments, func(a board.Adjustment) bool { return a.WorkDate == d.Date })
	}
	sum := Sum{From: q.From, To: q.To}
	if err := sum.AddPerson(p); err != nil {
		return row, err
	}
	row.Hours = hoursOf(&sum.Days)
	row.Adjustment = sum.Adjustments.WorkedRounded
	row.Waiting = sum.Days.Waiting
	row.Parts = partsOf(&sum.Days)
	return row, nil
}
