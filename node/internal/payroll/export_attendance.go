package payroll

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/table/xlsx"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// attendanceFields are the columns of the attendance report, before those for each kind of leave.
var attendanceFields = []string{
	"due_days", "attended_days", "late_days", "late_minutes", "left_early_days", "missing_punch_days", "no_show_days", summary.OvertimeHours,
}

// overtimeFields end a row of the attendance report, if any of them has a value.
var overtimeFields = []string{"overtime_working_days", "overtime_rest_days", "overtime_holidays", summary.BankedHours, "time_off_taken", payable.BankPaidOut}

func overtimeFigures(f *timesheet.Figures) []int64 {
	return []int64{f.OvertimeByDay.WorkingDays, f.OvertimeByDay.RestDays, f.OvertimeByDay.Holidays, f.Banked, f.TimeOffTaken, f.PaidOut}
}

// attendanceSheets writes the attendance report by team and by person. The teams are added up first, because their total
// says which kinds of leave need columns.
func (w *workbook) attendanceSheets(s *spool) error {
	byTeam := timesheet.TeamFigures{}
	err := s.each(func(p *person) error {
		byTeam.Add(p.Team, p.Attendance)
		return nil
	})
	if err != nil {
		return err
	}
	teams, total := byTeam.Rows()
	fields := slices.Clone(attendanceFields)
	for _, leave := range total.Leave {
		fields = append(fields, summary.AbsenceDays+":"+leave.Kind, "hours:"+leave.Kind)
	}
	if slices.Max(overtimeFigures(&total)) > 0 {
		fields = append(fields, overtimeFields...)
	}

	w.begin("team_attendance", []string{"team", "people"}, fields)
	for _, team := range teams {
		w.attendanceRow(team.Figures, &total, xlsx.Text(team.Team), xlsx.Count(team.People))
	}
	w.begin("attendance", personFields, fields)
	return s.each(func(p *person) error {
		w.attendanceRow(p.Attendance, &total, xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team))
		return w.Err()
	})
}

func (w *workbook) attendanceRow(f timesheet.Figures, total *timesheet.Figures, cells ...xlsx.Cell) {
	cells = append(cells, xlsx.Count(f.Due), xlsx.Count(f.Attended), xlsx.Count(f.Late), xlsx.Decimal(float64(f.LateSeconds)/60),
		xlsx.Count(f.LeftEarly), xlsx.Count(f.MissingPunch), xlsx.Count(f.NoShow), amountCell(f.Overtime))
	taken := map[string]attendance.AbsenceTotal{}
	for _, leave := range f.Leave {
		taken[leave.Kind] = leave
	}
	for _, column := range total.Leave {
		leave := taken[column.Kind]
		cells = append(cells, xlsx.Decimal(leave.Days), amountCell(leave.Seconds+leave.UnpaidSeconds+leave.WorkedSeconds))
	}
	if slices.Max(overtimeFigures(total)) > 0 {
		for _, seconds := range overtimeFigures(&f) {
			cells = append(cells, amountCell(seconds))
		}
	}
	w.Row(cells...)
}
