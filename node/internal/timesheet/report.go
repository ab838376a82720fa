package timesheet

import (
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
)

// Figures are the columns of the attendance report, for one day or for a sum of days. Each count is a number of days, so
// that it equals the length of the list that it opens.
type Figures struct {
	Due          int                       `json:"due_days"`
	Attended     int                       `json:"attended_days"`
	Late         int                       `json:"late_days"`
	LateSeconds  int64                     `json:"late_seconds"`
	LeftEarly    int                       `json:"left_early_days"`
	MissingPunch int                       `json:"missing_punch_days"`
	NoShow       int                       `json:"no_show_days"`
	Overtime     int64                     `json:"overtime_seconds"`
	Leave        []attendance.AbsenceTotal `json:"leave"`

	// OvertimeByDay divides Overtime and Banked together. PaidOut was banked earlier, and is not part of Overtime.
	OvertimeByDay attendance.OvertimeByDay `json:"overtime_by_day,omitzero"`
	Banked        int64                    `json:"banked_seconds,omitzero"`
	TimeOffTaken  int64                    `json:"time_off_taken_seconds,omitzero"`
	PaidOut       int64                    `json:"banked_paid_out_seconds,omitzero"`
}

// AddPayouts adds payouts of banked overtime, which belong to no day.
func (f *Figures) AddPayouts(payouts []bank.Payout) {
	for i := range payouts {
		f.PaidOut += payouts[i].Seconds
	}
}

// Add adds other to f.
func (f *Figures) Add(other Figures) {
	f.Due += other.Due
	f.Attended += other.Attended
	f.Late += other.Late
	f.LateSeconds += other.LateSeconds
	f.LeftEarly += other.LeftEarly
	f.MissingPunch += other.MissingPunch
	f.NoShow += other.NoShow
	f.Overtime += other.Overtime
	f.OvertimeByDay.WorkingDays += other.OvertimeByDay.WorkingDays
	f.OvertimeByDay.RestDays += other.OvertimeByDay.RestDays
	f.OvertimeByDay.Holidays += other.OvertimeByDay.Holidays
	f.Banked += other.Banked
	f.TimeOffTaken += other.TimeOffTaken
	f.PaidOut += other.PaidOut
	if len(other.Leave) > 0 {
		f.Leave = attendance.AddAbsences(f.Leave, other.Leave)
	}
}

// FiguresOf returns what a day adds to the report.
func FiguresOf(d *attendance.Day) Figures {
	sum := summary.OfDay(d)
	return Figures{
		Due:          oneIf(wasDue(d) || workedAway(d)),
		Attended:     oneIf((attended(d) && !missedEveryShift(d)) || workedAway(d)),
		Late:         sum.Exceptions.Of(summary.Late),
		LateSeconds:  sum.Late,
		LeftEarly:    sum.Exceptions.Of(summary.LeftEarly),
		MissingPunch: sum.Exceptions.Of(summary.MissingPunch),
		NoShow:       max(sum.Exceptions.Of(summary.Absent), oneIf(missedShift(d))),
		Overtime:     sum.Overtime(),
		Leave:        sum.AbsenceTotals,

		OvertimeByDay: d.OvertimeByDay,
		Banked:        sum.BankedRounded,
		TimeOffTaken:  sum.TimeOffTaken(),
	}
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// wasDue reports whether the person had to come. A day can have a shift without that duty: the shift may not have begun,
// hours of leave may excuse all of it, or the person may choose her days under a weekly target.
func wasDue(d *attendance.Day) bool {
	return len(d.Shifts) > 0 && d.Status != attendance.Expected && d.Status != attendance.OnLeave && d.Status != attendance.Off
}

// missedShift reports whether the person worked at another time, but not in a shift. While a clock-in or clock-out is missing,
// that is not known, because a lone tap after the shift may be its end.
func missedShift(d *attendance.Day) bool {
	has := func(mark attendance.Mark) bool { return slices.Contains(d.Marks, mark) }
	return has(attendance.MarkMissedShift) && !has(attendance.MarkMissingOut) && !has(attendance.MarkMissingIn)
}

// missedEveryShift reports whether all of the day's work lies outside its shifts, as a call-out does. Someone who came for one of
// two shifts has both attended and missed a shift.
func missedEveryShift(d *attendance.Day) bool {
	cameFor := func(shift attendance.Planned) bool {
		return slices.ContainsFunc(d.Sessions, func(s attendance.Session) bool { return s.Start.Before(shift.End) && s.End.After(shift.Start) })
	}
	return missedShift(d) && !slices.ContainsFunc(d.Shifts, cameFor)
}

// workedAway reports whether time away that counts as work, such as a business trip, stands for the person's attendance. A
// trip that is still ahead does not, and neither does one for a part of the day if she missed the rest.
func workedAway(d *attendance.Day) bool {
	away := slices.ContainsFunc(d.AbsenceTotals, func(a attendance.AbsenceTotal) bool { return a.WorkedSeconds > 0 })
	return away && !d.Provisional && d.Status != attendance.Absent && d.Status != attendance.NotKnownYet
}

// earlyArrival is how long before its shift a session still counts for that shift.
const earlyArrival = 3 * time.Hour

// attended reports whether the person came. Where sessions are cut at midnight, the rest of the previous night is not another
// attendance. A session that began on the date before counts only if the date's shift did too.
func attended(d *attendance.Day) bool {
	counts := func(s attendance.Session) bool {
		forShift := len(d.Shifts) > 0 && !s.End.Before(d.Shifts[0].Start.Add(-earlyArrival))
		return forShift || s.In == nil || attendance.DateOf(s.In.At) >= d.Date
	}
	return slices.ContainsFunc(d.Sessions, counts) || slices.Contains(d.Marks, attendance.MarkMissingIn)
}

const (
	arrivalStep  = 5 * time.Minute
	arrivalReach = 30 * time.Minute
)

// Arrivals is a histogram of clock-ins around the time at which each day's first shift is due (see direction.InDue). Its bins are arrivalStep wide and
// include their upper bound, so a clock-in exactly at the start is in the first half. The two outer bins take everything
// beyond arrivalReach.
type Arrivals [2*arrivalReach/arrivalStep + 2]int

func (a *Arrivals) add(d *attendance.Day) {
	if bin, found := arrivalBin(d); found {
		a[bin]++
	}
}

func arrivalBin(d *attendance.Day) (bin int, found bool) {
	offset, found := arrivalOffset(d)
	// Someone who comes much later without being late has flexible hours or is excused, so the start did not apply.
	if !found || (offset > arrivalReach && d.Totals.Late == 0) {
		return 0, false
	}
	for bound := -arrivalReach; bound < offset && bound <= arrivalReach; bound += arrivalStep {
		bin++
	}
	return bin, true
}

// arrivalOffset returns how long after she was due for the day's first shift the person clocked in for it.
func arrivalOffset(d *attendance.Day) (offset time.Duration, found bool) {
	if len(d.Shifts) == 0 {
		return 0, false
	}
	shift := &d.Shifts[0]
	for _, s := range d.Sessions {
		leftBefore := s.Out != nil && !s.Out.At.After(shift.Start)
		if s.In != nil && s.In.At.Before(shift.End) && !leftBefore {
			return s.In.At.Truncate(time.Second).Sub(direction.InDue(shift)), true
		}
	}
	return 0, false
}

// ReportDay is a day behind a person's figures.
type ReportDay struct {
	Date attendance.Date `json:"date"`
	Figures
}

// ReportPerson is a person's row.
type ReportPerson struct {
	Employee string `json:"employee"`
	Name     string `json:"name"`
	Team     string `json:"team"`
	Figures
	Days []ReportDay `json:"days,omitempty"`
}

// ReportTeam is a team's row. People without a team share the row whose name is empty.
type ReportTeam struct {
	Team   string `json:"team"`
	People int    `json:"people"`
	Figures
}

// TeamFigures adds up people's figures by team.
type TeamFigures map[string]ReportTeam

// Add counts one person.
func (all TeamFigures) Add(team string, f Figures) {
	row := all[team]
	row.Team = team
	row.People++
	row.Add(f)
	all[team] = row
}

// Rows returns the teams in the order of their names, and their sum.
func (all TeamFigures) Rows() (rows []ReportTeam, total Figures) {
	for _, team := range slices.Sorted(maps.Keys(all)) {
		rows = append(rows, all[team])
		total.Add(all[team].Figures)
	}
	return rows, total
}

// Report is the attendance report. Call Add for each person, and then Sum.
type Report struct {
	Employees []ReportPerson `json:"employees"`
	Teams     []ReportTeam   `json:"teams"`
	Total     Figures        `json:"total"`
	Arrivals  Arrivals       `json:"arrivals"`
}

// Add appends a person's row.
func (r *Report) Add(p *SummedPerson, withDays bool) {
	row := ReportPerson{Employee: p.Employee, Name: p.Name, Team: p.Team, Figures: p.figures}
	row.AddPayouts(p.Payouts)
	for bin, days := range p.arrivals {
		r.Arrivals[bin] += days
	}
	for i := range p.Days {
		d := &p.Days[i].Day
		figures := FiguresOf(d)
		row.Add(figures)
		r.Arrivals.add(d)
		if withDays {
			row.Days = append(row.Days, ReportDay{d.Date, figures})
		}
	}
	for i := range row.Days {
		day := &row.Days[i]
		day.AddPayouts(slices.DeleteFunc(slices.Clone(p.Payouts), func(paid bank.Payout) bool { return paid.Date != day.Date }))
	}
	r.Employees = append(r.Employees, row)
}

// Sum sets Teams and Total.
func (r *Report) Sum() {
	teams := TeamFigures{}
	for i := range r.Employees {
		teams.Add(r.Employees[i].Team, r.Employees[i].Figures)
	}
	r.Teams, r.Total = teams.Rows()
}
