package payroll

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/table/xlsx"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// sheetOrder gains new sheets at its end, because programs may find a sheet by its position.
var sheetOrder = []string{"summary", "parts", "days", "exceptions", "completeness", "attendance", "team_attendance"}

// widths are those of the columns whose cells are longer than their headers.
var widths = map[string]int{"name": 26, "site_name": 20, "job_name": 20, "team": 16, "date": 12, "note": 44, "exception": 50, "item": 48, "value": 22, "complete_until": 18}

type workbook struct {
	*xlsx.Writer
	language
	run       *Export
	directory directory
}

// Workbook streams the period in one of Languages. After an error, what it has written is not a readable file.
func (r *Export) Workbook(out io.Writer, lang string) error {
	w := &workbook{xlsx.NewWriter(out, lang == "ar"), language(slices.Index(Languages, lang)), r, r.directory()}
	columns := []string{"date", "in", "out", summary.BreakHours, summary.RegularHours, summary.OvertimeHours, summary.WorkedHours, summary.AbsenceHours, "note"}
	if !w.directory.empty() {
		columns = append(columns, "site_name", "job_name")
	}
	if r.Pay.HasBank {
		columns = append(columns, summary.BankedHours)
	}
	w.begin("days", personFields, columns)
	s, err := r.read(w.days)
	// The workbooks in the other languages keep the order of ids, in which they were released.
	if err == nil && lang == "zh" {
		s, err = s.byName()
	}
	if err != nil {
		return err
	}
	if err := w.summary(s); err != nil {
		return err
	}
	if err := w.parts(s); err != nil {
		return err
	}
	if err := w.exceptions(s); err != nil {
		return err
	}
	w.completeness(s)
	if err := w.attendanceSheets(s); err != nil {
		return err
	}
	return w.Close()
}

func (w *workbook) begin(name string, frozen, others []string) {
	s := xlsx.Sheet{Name: w.label(name), Tab: slices.Index(sheetOrder, name), Frozen: len(frozen)}
	for _, field := range slices.Concat(frozen, others) {
		c := xlsx.Column{Header: w.header(field), Width: widths[field], Number: isNumber(field)}
		for word := range strings.FieldsSeq(c.Header) {
			// Headers wrap, so a column needs room only for the longest word and the filter button.
			c.Width = max(c.Width, min(utf8.RuneCountInString(word), 30)+6)
		}
		s.Columns = append(s.Columns, c)
	}
	w.Begin(s)
}

func isNumber(field string) bool {
	group, _, _ := strings.Cut(field, ":")
	return isAmount(field) || group == "hours" || field == "people" || slices.Contains(attendanceFields, field) || slices.Contains(overtimeFields, field)
}

func amountCell(n int64) xlsx.Cell { return xlsx.Decimal(float64(n) / summary.Unit) }

func amountOrBlank(n int64) xlsx.Cell {
	if n == 0 {
		return xlsx.Cell{}
	}
	return amountCell(n)
}

// days writes a person's adjustments, days, settled hours and payouts of banked overtime, which add up to their row in the summary.
// Days off are left out.
func (w *workbook) days(p *board.Person, list *payable.List) error {
	for i := range list.Adjustments {
		w.day(p, &list.Adjustments[i].Day, timesheet.OfAdjustment(&list.Adjustments[i]), w.label("adjustment"))
	}
	for i := range p.Days {
		if d := &p.Days[i].Day; d.Totals != (attendance.Totals{}) || len(d.Sessions)+len(d.Marks)+len(d.Absences)+len(d.Holiday) > 0 {
			w.day(p, d, summary.Of(*d))
		}
	}
	for i := range list.Offsets {
		w.day(p, &attendance.Day{Date: list.Offsets[i].WorkDate}, list.Offsets[i].Pay(), w.label("settled"))
	}
	for i := range list.Bank {
		payout := &list.Bank[i]
		cells := []xlsx.Cell{xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team), xlsx.Date(payout.Date.Time()), {}, {}, {}, {}}
		w.Row(append(cells, amountCell(payout.Seconds), xlsx.Cell{}, xlsx.Cell{}, xlsx.Text(w.label(payable.BankPaidOut)+": "+payout.Of.Date.String()))...)
	}
	return w.Err()
}

func (w *workbook) day(p *board.Person, d *attendance.Day, h summary.Summary, notes ...string) {
	var in, out xlsx.Cell
	if n := len(d.Sessions); n > 0 {
		if first := d.Sessions[0].In; first != nil {
			in = xlsx.Clock(first.At)
		}
		if last := d.Sessions[n-1].Out; last != nil {
			out = xlsx.Clock(last.At)
		}
	}
	for _, a := range h.AbsenceTotals {
		notes = append(notes, w.kind(a.Kind))
	}
	cells := []xlsx.Cell{
		xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team), xlsx.Date(d.Date.Time()), in, out,
		amountOrBlank(h.Breaks()), amountOrBlank(h.Regular()), amountOrBlank(h.Overtime()),
		amountCell(h.WorkedRounded), amountOrBlank(h.PaidAbsence()), xlsx.Text(strings.Join(w.appendNotes(notes, d, p.Team), ", ")),
	}
	if !w.directory.empty() {
		sites, jobs := w.directory.names(h.Shares)
		cells = append(cells, xlsx.Text(sites), xlsx.Text(jobs))
	}
	if w.run.Pay.HasBank {
		cells = append(cells, amountOrBlank(h.BankedRounded))
	}
	w.Row(cells...)
}

func (w *workbook) appendNotes(notes []string, d *attendance.Day, team string) []string {
	clock := func(s *attendance.Stamp) string {
		if s == nil {
			return "?"
		}
		return s.At.Format("15:04")
	}
	if len(d.Sessions) > 1 {
		for _, s := range d.Sessions {
			notes = append(notes, clock(s.In)+"–"+clock(s.Out))
		}
	}
	if len(d.Sessions) > 0 && d.Zone != w.run.Zone.String() {
		notes = append(notes, d.Zone)
	}
	for _, s := range d.Standby {
		notes = append(notes, w.label(summary.StandbyHours)+" "+s.Start.Format("15:04")+"–"+s.End.Format("15:04"))
	}
	if d.Holiday != "" {
		notes = append(notes, d.Holiday)
	}
	if slices.Contains(d.Marks, attendance.MarkCorrected) {
		notes = append(notes, w.label("corrected"))
	}
	for _, f := range appendFindings(nil, d, team) {
		notes = append(notes, w.label(f.Label))
	}
	return notes
}

func (w *workbook) summary(s *spool) error {
	fields := s.amounts.columns()
	last := s.amounts.lastColumns()
	w.begin("summary", personFields, slices.Concat(fields, []string{"exceptions", "complete"}, last))
	return s.each(func(p *person) error {
		cells := []xlsx.Cell{xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team)}
		amounts := p.Hours.amounts()
		for _, field := range fields {
			cells = append(cells, amountCell(amounts[field]))
		}
		cells = append(cells, xlsx.Count(len(p.Exceptions)), w.yesNo(w.run.complete(p.OpenDays)))
		for _, field := range last {
			cells = append(cells, amountCell(amounts[field]))
		}
		w.Row(cells...)
		return w.Err()
	})
}

// parts writes the sheet of hours by site and job. Unlike the other sheets it holds rounded values, so that a clerk who
// types them into another program gets the same totals as the summary.
func (w *workbook) parts(s *spool) error {
	if w.directory.empty() {
		return nil
	}
	described := []string{"site_name", "site_code", "job_name", "job_code"}
	fields := slices.DeleteFunc(append(s.amounts.columns(), s.amounts.lastColumns()...), func(field string) bool {
		return slices.Contains([]string{adjustedHours, summary.UnroundedHours, summary.BreakHours, summary.PlannedHours}, field) // nobody pays these
	})
	w.begin("parts", personFields, slices.Concat(described, fields))
	texts := map[string]string{}
	return s.each(func(p *person) error {
		parts := p.Hours.parts(true, true)
		roundTogether(parts)
		for _, part := range withoutEmptyRest(parts, fields) {
			cells := []xlsx.Cell{xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team)}
			w.directory.describe(&part, texts)
			for _, field := range described {
				cells = append(cells, xlsx.Text(texts[field]))
			}
			for _, field := range fields {
				cells = append(cells, amountOrBlank(part.amounts[field]))
			}
			w.Row(cells...)
		}
		return w.Err()
	})
}

func (w *workbook) exceptions(s *spool) error {
	w.begin("exceptions", personFields, []string{"date", "exception", "hours"})
	return s.each(func(p *person) error {
		for _, f := range p.Exceptions {
			w.Row(xlsx.Text(p.Employee), xlsx.Text(p.Name), xlsx.Text(p.Team), xlsx.Date(f.Date.Time()), xlsx.Text(w.label(f.Label)), amountOrBlank(f.Seconds))
		}
		return w.Err()
	})
}

func (w *workbook) completeness(s *spool) {
	r := w.run
	row := func(key string, cells ...xlsx.Cell) { w.Row(slices.Insert(cells, 0, xlsx.Text(w.label(key)))...) }
	columns := []string{"item", "value"}
	if len(r.Sources.Outstanding) > 0 {
		columns = append(columns, "complete_until", "waiting")
	}
	w.begin("completeness", nil, columns)
	row("from", xlsx.Date(r.From.Time()))
	row("to", xlsx.Date(r.To.Time()))
	row("zone", xlsx.Text(r.Zone.String()))
	row("exported", xlsx.DateTime(r.MadeAt.In(r.Zone)))
	row("people", xlsx.Count(s.people))
	choice := "only"
	if r.Group.Except {
		choice = "except"
	}
	for _, team := range r.Group.Teams {
		row(choice, xlsx.Text(w.label("team")+": "+team))
	}
	for _, site := range r.Group.Sites {
		row(choice, xlsx.Text(w.label("site_name")+": "+w.directory.sites[site].name))
	}
	row("complete", w.yesNo(r.complete(s.openDays)))
	row("complete_until", xlsx.DateTime(r.Sources.Until.In(r.Zone)))
	row("calculating", w.yesNo(r.Calculating))
	row("open_days", xlsx.Count(s.openDays))
	if !r.RestoredAt.IsZero() {
		row("maybe_paid", xlsx.DateTime(r.RestoredAt.In(r.Zone)))
	}
	for _, source := range r.Sources.Outstanding {
		name := cmp.Or(r.SourceNames[source.Name], source.Name)
		row("outstanding", xlsx.Text(name), xlsx.DateTime(source.CompleteUntil().In(r.Zone)), xlsx.Count(source.Waiting))
	}
}

func (w *workbook) yesNo(yes bool) xlsx.Cell {
	if yes {
		return xlsx.Text(w.label("yes"))
	}
	return xlsx.Text(w.label("no"))
}
