package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// batchDates is the most dates that a batch spans, because the store loads all of them for each of its people.
const batchDates = 62

// maxLabels is how many different words after times get a question of their own. All further ones share one.
const maxLabels = 50

type shiftImport struct {
	*Import
	times       timesReader
	breakHeader string
	withdrawals table.Withdrawals
	hours       lineHours
	labels      map[string]bool
	dates       map[change.DayKey]*plannedDate
	// hasWork is set by a working shift or a day off. A file without either lists only who is on call, and adds to the rota.
	hasWork bool
	leftOut []rosterfile.Item[*plannedDate]
}

// plannedDate collects the rows about one person's date. They are stored or refused together, because they replace all of
// the date's shifts.
type plannedDate struct {
	rota.DateChange
	shifts    []attendance.Shift
	lines     []int
	emptyLine int
	badLine   int
	findings  []table.Finding
	noBreak   bool // a row states a break of zero length
}

// Shifts imports a rota that has a row for each shift, or people down and dates across.
func (in *Import) Shifts(ctx context.Context, file io.Reader) (rosterfile.Result, error) {
	if err := in.prepare(ctx); err != nil {
		return rosterfile.Result{}, err
	}
	versions, err := in.Roster.Store.Settings(ctx, in.Roster.Change.Company)
	if err != nil {
		return rosterfile.Result{}, err
	}
	g := grid{people: in.people, from: in.Date, today: in.Roster.Change.Today}
	r, err := in.open(ctx, file, shiftSchema(g.reshape))
	if err != nil {
		return rosterfile.Result{}, err
	}

	s := &shiftImport{Import: in, breakHeader: r.Header("break_length"), dates: make(map[change.DayKey]*plannedDate), labels: make(map[string]bool)}
	s.withdrawals = r.Withdrawals()
	s.hours.lengths = r.Lengths()
	s.times.workplace = versions[len(versions)-1].Workplace
	var sample table.Sample
	for row := range r.Rows {
		s.times.observe(timesOf(row))
		if !sample.IsFull() {
			shifts, _ := s.times.read(timesOf(row), "") // A row that cannot be read has no length.
			sample.Add(row, hoursOf(shifts).whole)
		}
	}
	s.hours.lengths.Choose(r, sample)
	s.hours.answers = &r.Report().Findings
	if err := s.ask(ctx, r); err != nil {
		return rosterfile.Result{}, err
	}
	for row := range r.Rows {
		s.hours.moveTo(row.Number)
		if day, err := s.take(row); err != nil {
			s.leaveOut(row, day, err)
		}
	}
	s.hours.moveTo(0)

	savedAs := ""
	result, err := rosterfile.Run(ctx, in.Roster, rosterfile.Job[*plannedDate]{
		Kind: "shifts", File: r, Items: s.items, Change: s.change,
		Subject:  func(day **plannedDate) (string, attendance.Date) { return (*day).Employee, (*day).Date },
		Describe: func(days []*plannedDate) string { return s.describe(days[0]) },
		Splits:   func(first, next **plannedDate) bool { return (*first).Date/batchDates != (*next).Date/batchDates },
		Stored: func(_ []*plannedDate, plan *change.Plan) {
			savedAs = Published
			if plan.Drafted {
				savedAs = Drafts
			}
		},
	})
	result.SavedAs = savedAs
	return result, err
}

// leaveOut accounts for a row that adds nothing to its date, which is nil if it is unknown. The date's other rows share the doubts
// of a row that may be wrong only because of those.
func (s *shiftImport) leaveOut(row *table.Row, day *plannedDate, cause error) {
	s.hours.partial = true
	item := rosterfile.Item[*plannedDate]{Lines: []int{row.Number}, Err: cause}
	if day != nil {
		item.Entries = []*plannedDate{day}
	}
	if !table.IsSkipping(cause) {
		item.Findings = row.Doubts
		if day != nil && slices.ContainsFunc(row.Doubts, s.hours.answers.Stops) {
			day.badLine = 0
			day.findings = append(day.findings, table.Found(table.Dependent, "its date also has a shift in line %d, which is not imported", row.Number))
			day.findings[len(day.findings)-1].Value = strconv.Itoa(row.Number)
		}
	}
	s.leftOut = append(s.leftOut, item)
}

// cutDate splits a value of the type table.Time into its date, if it has one, and the rest.
func cutDate(text string) (date, clock string) {
	const n = len(time.DateOnly)
	if _, err := attendance.ParseDate(text[:min(n, len(text))]); err != nil || len(text) <= n {
		return "", text
	}
	return text[:n], text[n+1:]
}

func between(row *table.Row, startColumn, endColumn string) string {
	_, start := cutDate(row.Field(startColumn))
	_, end := cutDate(row.Field(endColumn))
	return joinTimes(start, end)
}

func timesOf(row *table.Row) string {
	if row.Has("shift") {
		return joinTimes(row.Field("shift"))
	}
	if isOff(row.Field("shift_name")) {
		return dayOff
	}
	return between(row, "start_time", "end_time")
}

// take adds a row to its date. An empty cell of a grid is not counted, and its line may be the title of a team.
func (s *shiftImport) take(row *table.Row) (*plannedDate, error) {
	day, err := s.dateOf(row)
	for _, topic := range []string{statusTopic, cellTopic, nameTopic} {
		if meaning, value := row.MeansBy(topic); meaning == skipRow && row.Err == nil {
			return day, table.Skipping("skipped: " + strconv.Quote(value))
		}
	}
	if err := s.withdrawals.Check(row); err != nil && row.Err == nil {
		return day, err
	}
	text := timesOf(row)
	meaning := row.Means(cellTopic)
	switch {
	case text == "" && meaning != dayOff && row.Err == nil:
		if !row.Has("shift") {
			return day, fault(badTimes, "shift", row.Field("shift_name"), errNoTimes)
		}
		if day != nil {
			day.emptyLine = row.Number
		}
		return day, nil
	case err != nil:
		return day, err
	case meaning == dayOff || (!row.Has("shift") && isOff(text)):
		day.Off = true
		s.hasWork = true
	default:
		shifts, err := s.shiftsOf(row, day, text, meaning)
		if err == nil && continuesNight(day.shifts, &shifts[0]) {
			err = fault(badTimes, "shift", text, errNextDate)
		}
		if err != nil {
			day.badLine = row.Number
			return day, err
		}
		day.shifts = append(day.shifts, shifts...)
		length, stated := table.BreakLength(row.Field("break_length"), s.breakHeader)
		day.noBreak = day.noBreak || (stated && length == 0 && !isBlank(row.Field("break_length")))
	}
	day.lines = append(day.lines, row.Number)
	day.findings = append(day.findings, row.Doubts...)
	return day, nil
}

func (s *shiftImport) dateOf(row *table.Row) (_ *plannedDate, err error) {
	var key change.DayKey
	if key.Employee, err = s.person(row); err != nil {
		return nil, err
	}
	started, _ := cutDate(row.Field("start_time"))
	if started == "" {
		started = row.Field("date")
	}
	if key.Date, err = parseDate("date", started); err != nil {
		return nil, err
	}
	if s.dates[key] == nil {
		s.dates[key] = &plannedDate{Employee: key.Employee, Date: key.Date}
	}
	return s.dates[key], nil
}

func (s *shiftImport) shiftsOf(row *table.Row, day *plannedDate, text, meaning string) ([]attendance.Shift, error) {
	date := day.Date
	if rangeForm.MatchString(meaning) {
		text = meaning
	}
	shifts, err := s.times.read(text, meaning)
	if err != nil {
		return nil, fault(badTimes, "shift", text, fmt.Sprintf("on %s %v", date, err))
	}
	for _, label := range s.times.unknown {
		if len(s.labels) < maxLabels {
			s.labels[label] = true
		}
		row.Doubts = append(row.Doubts, table.Finding{Line: row.Number, Code: table.ShiftWords, Value: label, IsApart: s.labels[label],
			Message: fmt.Sprintf("the words %.64q after the times do not name one of the company's jobs or sites", label)})
	}
	site := row.Means("site")
	job := row.Means("job")
	onCall := row.Means(statusTopic) == standby || row.Means(nameTopic) == standby
	for i := range shifts {
		shifts[i].Standby = shifts[i].Standby || onCall
		s.hasWork = s.hasWork || !shifts[i].Standby
		shifts[i].Site = cmp.Or(shifts[i].Site, site)
		shifts[i].Job = cmp.Or(shifts[i].Job, job)
	}
	if last := shifts[len(shifts)-1]; last.End <= last.Start {
		date++
	}
	ended, _ := cutDate(row.Field("end_time"))
	if ended == "" {
		ended = row.Field("end_date")
	}
	if ended != "" && !strings.HasPrefix(ended, date.String()) {
		return nil, fault(badValue, "end_time", ended, "must be within 24 hours after the start")
	}
	if err := s.readBreak(row, &shifts[0]); err != nil {
		return nil, err
	}
	s.hours.add(row, day, shifts)
	return shifts, nil
}

// readBreak makes a break with times the shift's lunch. A mere length lowers the target instead, because a lunch at an
// invented time could be deducted from hours that were worked.
func (s *shiftImport) readBreak(row *table.Row, shift *attendance.Shift) error {
	text := between(row, "break_start", "break_end")
	if text == "" {
		text = row.Field("break_length")
	}
	if isBlank(text) || shift.Standby {
		return nil
	}
	if lunch, err := s.times.read(text, ""); err == nil && len(lunch) == 1 && s.times.unknown == nil {
		shift.Lunch = &attendance.Lunch{Start: lunch[0].Start, End: lunch[0].End}
		return nil
	}
	length, ok := table.BreakLength(text, s.breakHeader)
	target := int(until(shift.Start, shift.End, fullDay)) - int(length.Minutes())
	if !ok || target <= 0 {
		return fault(badValue, "break_length", text, "must be shorter than the shift, and written like 30 min, 0:30 or 12:00-12:30")
	}
	if length > 0 {
		shift.TargetMinutes = target
	}
	return nil
}

// join chains the shifts of a date in the order of their starts.
func (s *shiftImport) join(day *plannedDate) error {
	if day.badLine > 0 {
		return fault(sameDate, "date", day.Date.String(), fmt.Sprintf("also has a shift in line %d, which is refused", day.badLine))
	}
	slices.SortStableFunc(day.shifts, func(a, b attendance.Shift) int { return int(a.Start - b.Start) })
	working := slices.DeleteFunc(slices.Clone(day.shifts), func(shift attendance.Shift) bool { return shift.Standby })
	for _, shift := range slices.Backward(day.shifts) {
		if len(working) > 1 && shift.TargetMinutes > 0 {
			shift.TargetMinutes = 0
			day.findings = append(day.findings, table.Found(table.UnplacedBreak, "a break without times cannot be planned on %s, which has several shifts", day.Date))
		}
		shift.Next = day.Shift
		day.Shift = &shift
	}
	if day.Off && len(working) > 0 {
		return fault(sameDate, "date", day.Date.String(), "is both a day off and has a shift")
	}
	day.Off = day.Off && day.Shift == nil // a day off can have standby
	if err := (attendance.DatedShift{Shift: day.Shift}).Validate(); err != nil {
		return fault(sameDate, "date", day.Date.String(), "has shifts or breaks that do not fit together: "+punch.AsError(err).Message)
	}
	return nil
}

func (s *shiftImport) items(yield func(rosterfile.Item[*plannedDate]) bool) {
	for _, item := range s.leftOut {
		if !yield(item) {
			return
		}
	}
	for _, day := range slices.SortedFunc(maps.Values(s.dates), func(a, b *plannedDate) int {
		return cmp.Or(cmp.Compare(a.Date/batchDates, b.Date/batchDates), cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.Date, b.Date))
	}) {
		item := rosterfile.Item[*plannedDate]{Lines: day.lines, Entries: []*plannedDate{day}, Err: s.join(day), Hours: hoursOf(day.shifts).worked.Hours()}
		item.Findings = day.findings
		if day.lines == nil { // An empty cell counts as no row, but can still deserve a note.
			item.Findings = nil
			item.EmptyLine = day.emptyLine
		}
		if (day.lines != nil || (day.emptyLine > 0 && day.findings == nil)) && !yield(item) {
			return
		}
	}
}

func (s *shiftImport) change(_ context.Context, days []*plannedDate, _ bool) (change.Change, error) {
	var list change.ImportedShifts
	for _, day := range days {
		list = append(list, change.ImportedShift{DateChange: day.DateChange, KeepsWork: !s.hasWork, NoBreak: day.noBreak})
	}
	return list, nil
}

func (s *shiftImport) describe(day *plannedDate) string {
	whose := day.Employee + " " + day.Date.String()
	if day.lines == nil {
		return whose
	}
	parts := []string{whose + " " + cmp.Or(rota.Describe(day.Shift, s.times.workplace), dayOff)}
	for shift := day.Shift; shift != nil; shift = shift.Next {
		if shift.Lunch != nil {
			parts = append(parts, fmt.Sprintf("lunch %s–%s", shift.Lunch.Start, shift.Lunch.End))
		}
		if shift.TargetMinutes > 0 {
			parts = append(parts, fmt.Sprintf("break %d min", int(until(shift.Start, shift.End, fullDay))-shift.TargetMinutes))
		}
	}
	return strings.Join(parts, ", ")
}
