package rosterfile

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// sortedRows applies what the sorting columns of a file say to its rows.
type sortedRows struct {
	kind     roster.Kind
	calendar string
	ended    []string        // the employees who have a stored last day, in order
	timed    bool            // see splitMoments
	remarks  []table.Witness // the unused columns of a list of holidays
	answers  *table.Findings
	// sharers has the ids beside each e-mail address, up to manySharers.
	sharers map[string][]string
}

// sort settles what the sorting columns of a file mean.
func (in Import) sort(ctx context.Context, kind roster.Kind, r *table.Reader) (*sortedRows, error) {
	sorters, err := in.sorters(ctx, kind, r)
	if err != nil {
		return nil, err
	}
	if err := r.Sort(ctx, lacksOf(kind, r), sorters...); err != nil {
		return nil, err
	}
	rows := &sortedRows{kind: kind, calendar: in.calendar, answers: &r.Report().Findings}
	if r.Has("email") {
		rows.sharers = sharersIn(r)
	}
	if kind == roster.Holidays {
		rows.remarks = r.Unused()
	}
	hasLeavers := slices.ContainsFunc(r.Report().Questions, func(q table.Question) bool {
		return slices.ContainsFunc(q.Values, func(v table.Value) bool { return v.Meaning == meansLeft })
	})
	if hasLeavers {
		rows.ended, err = in.Store.WithLastDay(ctx, in.Change.Company)
		slices.Sort(rows.ended)
	}
	return rows, err
}

func (in Import) sorters(ctx context.Context, kind roster.Kind, r *table.Reader) ([]table.Sorter, error) {
	switch kind {
	case roster.Employees:
		return in.employeeSorters(r), nil
	case roster.Badges:
		return []table.Sorter{badgeSorter(r)}, nil
	case roster.Assignments:
		return []table.Sorter{assignmentSorter(r)}, nil
	case roster.Holidays:
		return in.holidaySorters(r), nil
	default:
		v := in.newResolver(ctx, kind)
		return append(absenceSorters(r, v.setUp()), kindSorter(r, v)), v.err
	}
}

// editedCells gives a column another value, or hides the column if that value is empty.
type editedCells struct {
	cells
	column, value string
}

func (c editedCells) Has(column string) bool {
	if column == c.column {
		return c.value != ""
	}
	return c.cells.Has(column)
}

func (c editedCells) Field(column string) string {
	if column == c.column {
		return c.value
	}
	return c.cells.Field(column)
}

func (r *row) set(column, value string) { r.cells = editedCells{r.cells, column, value} }

// apply edits the cells of a readable row, or returns why the row is skipped or refused.
func (s *sortedRows) apply(r *row, line *table.Row) error {
	switch {
	case s.kind == roster.Employees:
		return s.employee(r, line)
	case s.kind == roster.Holidays:
		meaning := line.Means(holidayKindTopic + s.calendar)
		if slices.ContainsFunc(s.remarks, func(w table.Witness) bool { return saysWorked(w.In(line)) }) {
			meaning = meansWorked
		}
		switch meaning {
		case meansImport, meansSkip:
		case meansWorked:
			if err := markWorkingDay(r); err != nil {
				return err
			}
		default:
			r.set("part", meaning)
		}
		// Another region's row must not remove this calendar's holiday either.
		if err := skipMarked(line, holidayPlaceTopic+s.calendar); err != nil {
			return err
		}
		if meaning == meansWorked {
			return nil
		}
	case s.kind == roster.Absences:
		r.cells = splitMoments(r.cells, s.timed)
		completeAbsence(r, s.answers)
	case s.kind == roster.Badges && r.Field("to") != "":
		return nil // a lost badge still accounts for the punches until its last day
	}
	for _, topic := range []string{absenceKindTopic, absencePayTopic} {
		if kind, ok := strings.CutPrefix(line.Means(topic), meansKind); ok {
			r.set("kind", kind)
		}
	}
	if r.Field("remove") == "yes" {
		return nil
	}
	if _, value := line.MeansBy(absenceTopic); line.Field("status") != "" && isApproved(line.Field("status")) && saysPending(value) {
		r.findings = append(r.findings, table.Found(table.MaybePending, "the row is approved, but is also marked %q", value))
	} else if err := skipMarked(line, absenceTopic); err != nil {
		return err
	}
	if err := skipMarked(line, absenceKindTopic, absencePayTopic, badgeTopic, assignmentTopic, holidayKindTopic+s.calendar); err != nil {
		return err
	}
	// Only its type makes an absence unpaid, and an import does not change the rules.
	for _, topic := range []string{absenceKindTopic, absencePayTopic} {
		if meaning, value := line.MeansBy(topic); meaning == meansUnpaid {
			return &table.Error{Code: "needs_unpaid_type", Column: "kind", Value: value, Message: fmt.Sprintf(
				"kind: %q marks unpaid time off; add an unpaid type of leave in the settings, and give that value this type as its meaning", value)}
		}
	}
	return nil
}

func skipMarked(line *table.Row, topics ...string) error {
	for _, topic := range topics {
		if meaning, value := line.MeansBy(topic); meaning == meansSkip {
			return table.Skipping(fmt.Sprintf("the line is marked %q; if it was imported earlier, delete it with yes in the column remove", value))
		}
	}
	return nil
}

// An approved absence can be cancelled later, but it cannot be pending as well.
var (
	isApproved  = table.OneOf(append(words("yes, true,1"), validWords...)...)
	saysPending = table.HasWord("pending")
)

var isWorkedWord = table.OneOf(workedWords...)

// saysWorked reports whether a remark marks a date of a list of holidays as a make-up working day.
func saysWorked(remark string) bool { return remark != "" && isWorkedWord(remark) }

var saysVacant = table.HasWord(words("vacant, vacancy, tbd, tbh, tba, open position, unfilled, vakant, unbesetzt, 空缺")...)

// manySharers is the number of people from which a shared address is taken for an office's. Between two it is more likely a mistake,
// so the second row is refused.
const manySharers = 3

func sharersIn(r *table.Reader) map[string][]string {
	sharers := make(map[string][]string)
	for line := range r.Rows {
		email := strings.ToLower(line.Field("email"))
		name := fullName(row{cells: line})
		id := cmp.Or(line.Field("employee"), name)
		if known := sharers[email]; email != "" && len(known) < manySharers && !slices.Contains(known, id) {
			sharers[email] = append(known, id)
		}
	}
	return sharers
}

func (s *sortedRows) employee(r *row, line *table.Row) error {
	// An address signs one person in, so one that a file gives to several people, such as the office's, can be nobody's.
	if email := strings.ToLower(line.Field("email")); len(s.sharers[email]) == manySharers {
		r.set("email", "")
		r.findings = append(r.findings, table.Finding{Code: "shared_email", Value: email,
			Message: fmt.Sprintf("several people have the address %.64q, so it is left out", email)})
	}
	if name := fullName(*r); saysVacant(name) {
		r.findings = append(r.findings, table.Finding{Code: table.Vacancy, Value: name, Message: fmt.Sprintf("%.64q may be a post that nobody holds", name)})
	}
	if site := line.Means(siteTopic); site != "" {
		r.set("site", site)
	}
	if job := line.Means(jobTopic); job != "" {
		r.set("jobs", job)
	}
	meaning, value := line.MeansBy(employmentTopic)
	if meaning == meansSkip {
		return table.Skipping(fmt.Sprintf("the line is marked %q", value))
	}
	if meaning != meansLeft || r.Field("active_to") != "" {
		return nil
	}
	// A last day decides holiday pay and the leave that is owed, so it is never made up.
	if _, ended := slices.BinarySearch(s.ended, names.Whole(r.Field("employee"))); !ended {
		return &table.Error{Code: "needs_last_day", Column: "active_to", Value: value, Message: fmt.Sprintf(
			"active_to: the person is marked %q, but has no last day; enter it, or give that value the meaning skip or employed with --means", value)}
	}
	// The stored employment stays, because a start without an end would take the person back.
	for _, column := range []string{"active_from", "active_to", "employment_gaps"} {
		r.set(column, "")
	}
	return nil
}
