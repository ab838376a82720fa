package movein

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// maxHeadingLines allows a title, weekdays, dates, and a line with "Start" and "End".
const maxHeadingLines = 4

// grid unpivots a rota with people down and dates across into a row for each person and date. Its heading may take several
// lines, and may come again further down with the dates of another week.
type grid struct {
	people *names.Index
	from   attendance.Date // the earliest date that the next heading without a year can have, or 0
	today  attendance.Date

	kept  []int    // the columns that belong to no date, and that each row repeats
	parts []string // what the dates have columns for besides times, such as "Break"
	width int
	days  []gridDay
}

// gridDay is a date with its columns.
type gridDay struct {
	heading, date string
	columns       map[string][]int // by part
}

const (
	timesPart = "Shift"
	hoursPart = "Hours"
)

// dayParts are the words that head one of a date's columns.
var dayParts = map[string]func(string) bool{
	timesPart:  oneOf(headers(startColumn, endColumn, shiftColumn)...),
	"Break":    oneOf(headers(breakColumn)...),
	"Job":      oneOf(headers(jobColumn)...),
	"Site":     oneOf(headers(siteColumn)...),
	hoursPart:  oneOf(words("hours, hrs, h, length, duration, stunden, std, horas, 工时")...),
	"Overtime": oneOf(words("overtime, ot, ot hours, überstunden, horas extra, 加班")...),
}

// splitHeading splits a cell such as "Mon start" into its day and its part, either of which may be empty.
func splitHeading(cell string) (day, part string) {
	for _, at := range []int{0, strings.LastIndexAny(cell, " _") + 1} {
		for name, is := range dayParts {
			if is(cell[at:]) {
				return strings.Trim(cell[:at], " _-"), name
			}
		}
	}
	return cell, ""
}

// precision says how much a heading tells about its date.
type precision int

const (
	noDay precision = iota
	weekdayOnly
	withoutYear
	wholeDate
)

// serialForm matches the numbers that a spreadsheet shows for the dates from 2023 to 2036 once they have lost their format.
var serialForm = regexp.MustCompile(`^4[5-9]\d{3}$`)

func precisionOf(text string) precision {
	switch p, ok := table.ParsePartialDate(text); {
	case ok && len(p.Numbers) > 0:
		return withoutYear
	case ok:
		return weekdayOnly
	case table.IsDate(text) && !table.IsTime(text), serialForm.MatchString(text):
		return wholeDate
	}
	return noDay
}

// headingLine is a line of a heading with its most precise days.
type headingLine struct {
	table.Line
	precision precision
	days      map[int]string // by the first column of each day
	hasParts  bool
}

func (g *grid) isPerson(cell string) bool {
	_, err := g.people.Find(cell)
	return err == nil
}

// daysOfMonth returns the columns in which a line counts through the days of a month, which may begin on any day, as a pay
// period from the 21st to the 20th does. The range is empty if there are none.
func daysOfMonth(l table.Line) (from, to int) {
	const shortestMonth = 28
	if len(l.Cells) < shortestMonth {
		return 0, 0
	}
	previous := 0
	for i := range len(l.Cells) + 1 {
		day, _ := strconv.Atoi(table.PlainDigits(l.Cell(i))) // 0 for other text
		follows := (previous > 0 && day == previous+1 && day <= 31) || (previous >= shortestMonth && previous <= 31 && day == 1)
		if !follows && i-from >= shortestMonth {
			return from, i
		}
		if !follows {
			from = i
		}
		previous = day
	}
	return 0, 0
}

// readHeadingLine finds no days in a person's line, where a spreadsheet may have turned "9-17" into a date.
func (g *grid) readHeadingLine(l table.Line) headingLine {
	h := headingLine{Line: l, days: make(map[int]string)}
	from, to := daysOfMonth(l)
	previous := ""
	for i := range l.Cells {
		day, part := splitHeading(l.Cell(i))
		if from <= i && i < to {
			h.precision = withoutYear
			h.days[i] = day
			continue
		}
		p := precisionOf(day)
		if (p == noDay || serialForm.MatchString(day)) && part == "" && (g.isPerson(day) || (rangeForm.MatchString(day) && len(g.days) > 0 && !slices.Contains(g.kept, i))) {
			return headingLine{Line: l}
		}
		h.hasParts = h.hasParts || part == timesPart
		if p > h.precision {
			h.precision = p
			clear(h.days)
		}
		if p > noDay && p == h.precision && day != previous {
			h.days[i] = day
			previous = day
		}
	}
	return h
}

// heading returns the lines of the heading with which lines begin, if any, and how many lines it takes with its title.
func (g *grid) heading(lines []table.Line) (block []headingLine, length int) {
	most := 0
	head := lines[:min(len(lines), maxHeadingLines)]
	for i, l := range head {
		h := g.readHeadingLine(l)
		named := slices.ContainsFunc(l.Cells, isPersonHeader)
		begins := len(h.days) > 1 || (len(h.days) == 1 && (named || (len(g.days) > 0 && h.days[g.days[0].first()] != "")))
		isRemark := !begins && !h.hasParts && !named
		if (block == nil && !begins) || (isRemark && !g.datesFollow(block, head[i:])) {
			break
		}
		length++
		if isRemark {
			continue
		}
		block = append(block, h)
		most = max(most, len(h.days))
	}
	// A line with fewer dates is a title, which gives the first and the last date.
	return slices.DeleteFunc(block, func(h headingLine) bool { return len(h.days) > 0 && len(h.days) < most }), length
}

// datesFollow reports whether a heading that has only weekdays so far gets its dates further down, before any person's line. The lines
// in between are then remarks, such as opening hours.
func (g *grid) datesFollow(block []headingLine, rest []table.Line) bool {
	if slices.ContainsFunc(block, func(h headingLine) bool { return h.precision > weekdayOnly }) {
		return false
	}
	for _, l := range rest {
		if slices.ContainsFunc(l.Cells, g.isPerson) {
			return false
		}
		if h := g.readHeadingLine(l); h.precision > weekdayOnly && len(h.days) > 1 {
			return true
		}
	}
	return false
}

func (d gridDay) first() int {
	if columns := d.columns[timesPart]; len(columns) > 0 {
		return columns[0]
	}
	return -1
}

// reshape implements table.Reshaper. The receiver is a copy, because each sheet of a workbook is tried.
func (g grid) reshape(lines []table.Line, opts *table.Options, emit func(table.Line) bool) *table.Error {
	if slices.ContainsFunc(lines[:min(len(lines), searchedLines)], isListHeader) {
		return nil
	}
	for i := 0; i < len(lines) && (g.days != nil || i < searchedLines); {
		block, length := g.heading(lines[i:])
		if length == 0 {
			if g.days != nil && !g.emitRows(lines[i], emit) {
				return nil
			}
			i++
			continue
		}
		i += length
		first := g.days == nil
		if err := g.layOut(block); err != nil {
			return err
		}
		if first {
			emit(g.header(block, lines[i:]))
			g.preferHoursOfDates(opts)
		}
	}
	return nil
}

var (
	isDateHeader    = oneOf(headers(dateColumn)...)
	isEndDateHeader = oneOf(headers(endDateColumn)...)
)

func isListHeader(l table.Line) bool {
	for i := range l.Cells {
		if precisionOf(l.Cell(i)) != noDay {
			return false
		}
	}
	// A grid has no date for the end of a shift, so that column shows a list even if the header of the names is unknown.
	hasEnds := slices.ContainsFunc(l.Cells, isEndDateHeader) && slices.ContainsFunc(l.Cells, dayParts[timesPart])
	return hasEnds || (slices.ContainsFunc(l.Cells, isDateHeader) && slices.ContainsFunc(l.Cells, isPersonHeader))
}

// partOf returns what a column holds for the date on its left, or "" if it has a heading of its own, such as "Total".
func partOf(block []headingLine, column int) string {
	found := timesPart
	for _, h := range block {
		day, part := splitHeading(h.Cell(column))
		if day != "" && h.days[column] == "" && precisionOf(day) == noDay {
			return ""
		}
		if part != "" {
			found = part
		}
	}
	return found
}

// layOut gives each date the columns up to the next date. The last date gets as many as the one before it.
func (g *grid) layOut(block []headingLine) *table.Error {
	dated := slices.MaxFunc(block, func(a, b headingLine) int { return int(a.precision - b.precision) })
	width := 0
	for _, h := range block {
		width = max(width, len(h.Cells))
	}
	var days []gridDay
	var kept []int
	var start, end int // the columns of the current date
	for i := 0; i < width || i < end; i++ {
		if text := dated.days[i]; text != "" {
			days = append(days, gridDay{heading: text, date: text, columns: make(map[string][]int)})
			end = width
			if len(days) == len(dated.days) && len(days) > 1 {
				end = 2*i - start
			}
			start = i
		}
		part := partOf(block, i)
		if part == "" && dated.days[i] != "" {
			part = timesPart // the other line has a remark, such as the name of a holiday
		}
		if i >= end || part == "" {
			kept = append(kept, i)
			continue
		}
		day := days[len(days)-1]
		day.columns[part] = append(day.columns[part], i)
		if g.days == nil && part != timesPart && !slices.Contains(g.parts, part) {
			g.parts = append(g.parts, part)
		}
	}
	if g.days == nil {
		g.kept = kept
	}
	g.width = max(width, end)
	return g.setDays(days, &dated)
}

// setDays completes the dates of headings without a year. Each is the next date that fits, within a week.
func (g *grid) setDays(days []gridDay, h *headingLine) *table.Error {
	previous := g.days
	g.days = days
	switch {
	case h.precision == wholeDate:
		return nil
	case h.precision == weekdayOnly && previous != nil:
		return &table.Error{Code: table.RepeatedHeader, Line: h.Number, Message: "the weekdays come again, and could mean the same week or the next; write dates instead"}
	case previous != nil && previous[0].heading == days[0].heading && strings.Trim(days[0].heading, "0123456789") != "":
		g.from, _ = attendance.ParseDate(previous[0].date) // another team's table for the same dates
	}
	for i := range days {
		p, _ := table.ParsePartialDate(days[i].heading)
		last := g.from + 6
		if g.from == 0 && len(p.Words) == 2 {
			// A day of a month has another weekday in each of the nearby years.
			g.from = g.today - 366
			last = g.today + 366
		}
		for g.from != 0 && g.from <= last && !p.Fits(g.from.Time()) {
			g.from++
		}
		if g.from == 0 || g.from > last {
			return &table.Error{Code: needsDate, Line: h.Number, Value: days[i].heading,
				Message: fmt.Sprintf("the heading %q is no whole date; give the first date of the rota with --date=YYYY-MM-DD, and check that the headings follow it", days[i].heading)}
		}
		days[i].date = g.from.String()
		g.from++
	}
	return nil
}

// header returns the header of the rows. The column of names often has no heading, and is then found by its cells.
func (g *grid) header(block []headingLine, body []table.Line) table.Line {
	cells := make([]string, len(g.kept))
	for n, column := range g.kept {
		for _, h := range block {
			if cell := h.Cell(column); cell != "" && !isDateHeader(cell) && !isPersonHeader(cells[n]) {
				cells[n] = cell
			}
		}
	}
	for n, column := range g.kept {
		// A column of numbers may merely count the rows.
		hasName := func(l table.Line) bool { return !beginsWithDigit(l.Cell(column)) && g.isPerson(l.Cell(column)) }
		if slices.ContainsFunc(body[:min(len(body), searchedLines)], hasName) && !slices.ContainsFunc(cells, isPersonHeader) {
			cells[n] = "Name"
		}
	}
	return table.Line{Number: block[0].Number, Cells: slices.Concat(cells, []string{"Date", timesPart}, g.parts)}
}

// preferHoursOfDates compares each date with its own hours, if it has any, because a column such as Total then has those of the whole line.
func (g *grid) preferHoursOfDates(opts *table.Options) {
	const added = 2 // the date and its times
	if i := slices.Index(g.parts, hoursPart); i >= 0 {
		chosen := map[string]string{table.TotalColumn.Name: fmt.Sprintf("#%d", len(g.kept)+added+i+1)}
		maps.Copy(chosen, opts.Map)
		opts.Map = chosen
	}
}

func cellsAt(l table.Line, columns []int) (cells []string) {
	for _, column := range columns {
		cells = append(cells, l.Cell(column))
	}
	return cells
}

// emitRows passes on any cells beyond the heading, so that the reader refuses a line whose cells have shifted.
func (g *grid) emitRows(l table.Line, emit func(table.Line) bool) bool {
	if l.Err != nil {
		return emit(l)
	}
	for _, day := range g.days {
		cells := append(cellsAt(l, g.kept), day.date, joinTimes(cellsAt(l, day.columns[timesPart])...))
		for _, part := range g.parts {
			cells = append(cells, strings.Join(cellsAt(l, day.columns[part]), " "))
		}
		if !emit(table.Line{Number: l.Number, Cells: append(cells, l.Cells[min(g.width, len(l.Cells)):]...)}) {
			return false
		}
	}
	return true
}
