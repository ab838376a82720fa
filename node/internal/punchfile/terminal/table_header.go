package terminal

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

var personColumns = []string{"employee", "name", "user", "last_name", "first_name", "payroll_id"}

var punchSchema = table.Schema{
	Name: "punches", Excluding: []string{"employee", "user", "name"}, Excluded: []string{"employee", "user"},
	Columns: slices.Concat([]table.Column{
		{Name: "employee", Type: table.ID, Words: employeeHeaders},
		{Name: "user", Type: table.ID, Words: userHeaders},
		{Name: "date", Type: table.Date, Wanted: true, Words: words("Punch Date, Fecha, Datum, 日期, 打卡日期"), Fallback: words("考勤日期")},
		{Name: "time", Type: table.Time, Punched: true, Several: true, Words: timeHeaders, Fallback: words("时间, 考勤时间")},
		{Name: "kind", When: onePerRow, Words: kindHeaders, Fallback: words("Status, Type, Event, Action, Estado, Tipo, Evento, Art, Typ, Buchung, 类型")},
		{Name: "verify", Words: words("Mode")},
		{Name: "note", FreeText: true, Fallback: words("Notes, Comment, Nota, Comentario, Notiz, Bemerkung, 备注")},
	}, table.TimecardColumns, []table.Column{{Name: "id", When: onePerRow}}),
	Person: personColumns,
	Needs:  []table.Need{{"in out", "time"}, {"employee", "name", "first_name last_name", "user", "last_name", "first_name", "payroll_id"}}, Check: table.CheckPairs,
}

func onePerRow(has func(string) bool) bool { return has("time") && !has("out") }

// punchTable is a table of punches, with what the whole file says about its columns.
type punchTable struct {
	*table.Reader
	own         bool // the file has Punchclock's own header "kind", so earlier releases may have imported it
	isLog       bool
	hasPunchIDs bool // the column id holds punch ids, not the row numbers of another program
	codes       bool // a number in the column kind is a terminal's state
	outIsBreak  bool
	userIsName  bool // the column user holds names, as in the exports of Toggl and Clockify
	ownZones    bool // each person's times are in that person's zone

	people      *table.TimecardPeople // may be nil
	ids         *table.IDs            // may be nil
	found       []table.Finding       // about the person of the last row
	name        table.NameWitness
	withdrawals table.Withdrawals
	totals      *table.Totals
	activities  table.Activities
	card        table.TimecardReader
	above       record // the person of the last row of a timecard
}

func openTable(ctx context.Context, file *io.SectionReader, ownZones bool, opts table.Options) (*punchTable, error) {
	if !ownZones {
		opts.Implied = map[string]string{"zone": ""}
	}
	opts.UsualOrder = usualOrder(file)
	opts.MaxBytes = cmp.Or(opts.MaxBytes, MaxFileBytes)
	opts.MaxRows = cmp.Or(opts.MaxRows, MaxFileLines)

	file = alignHeader(file)
	rows, err := openRows(ctx, file, opts)
	if err != nil {
		return nil, err
	}
	t := &punchTable{Reader: rows, people: opts.People, ownZones: ownZones}
	if named := t.byNames(file); named != nil {
		opts.Implied = merged(opts.Implied, named)
		t.Reader = nil // its text can be collected during the second reading
		if t.Reader, err = openRows(ctx, file, opts); err != nil {
			return nil, err
		}
	}
	return t, t.examine(ctx, opts.DateOrder)
}

// openRows opens a table, and settles the doubts about it that need no question.
func openRows(ctx context.Context, file *io.SectionReader, opts table.Options) (*table.Reader, error) {
	rows, err := table.Open(ctx, fromStart(file), punchSchema, opts)
	if e, ok := errors.AsType[*table.Error](err); ok && e.Code == table.MissingColumn {
		if timed := openTimesInDates(ctx, file, opts, e.Candidates); timed != nil {
			return timed, nil
		}
	}
	if e, ok := errors.AsType[*table.Error](err); ok && e.Code == table.AmbiguousSheet {
		// If several sheets fit, a sheet of single punches with ids wins over the daily summaries beside it. Releases
		// that do not read timecards choose that sheet too.
		plain := punchSchema
		plain.Needs = []table.Need{{"time"}, {"employee", "user"}}
		if only, failed := table.Open(ctx, fromStart(file), plain, opts); failed == nil {
			return only, nil
		}
	}
	return rows, err
}

// examine decides what the columns hold, and refuses a table that could be misread.
func (t *punchTable) examine(ctx context.Context, order table.DateOrder) error {
	t.userIsName = !t.Has("time") && t.match("user").By == "name"
	t.card = table.TimecardReader{LengthHeader: t.match("break_length").Header, Parse: func(text string) (time.Time, bool, error) {
		c, err := parseClock(text)
		return c.shown, c.exact, err
	}}
	detected := t.Report().DateOrder
	t.card.DateOrder = cmp.Or(order, detected)
	if t.people != nil {
		t.card.Undoing = t.people.Undoing
		t.ids = t.people.IDs(t.Reader, "employee")
	}
	t.name = t.NameWitness()
	t.activities = t.Activities()
	if !t.card.Undoing {
		t.withdrawals = t.Withdrawals()
	}
	t.survey(ctx)
	t.totals = t.Totals(t.card.Sample)

	if err := ctx.Err(); err != nil {
		return err
	}
	if err := t.checkPerson(); err != nil {
		return err
	}
	if err := t.checkTime(); err != nil {
		return err
	}
	if err := t.totals.CheckUnpunched(ctx); err != nil {
		return err
	}
	return t.sort(ctx)
}

// sort reads or asks about the columns that give a row's type, job or site.
func (t *punchTable) sort(ctx context.Context) error {
	company := new(table.TimecardCompany)
	if t.people != nil {
		company = t.people.Company()
	}
	sorters := company.Sorters()
	if t.Has("kind") {
		// A list of punches may repeat the direction in a second column, which says nothing against a row.
		rowType := &sorters[0]
		know := rowType.Know
		rowType.Know = func(value string) string {
			if kindOfWord(value) != "" {
				return rowType.Usual
			}
			return know(value)
		}
	}
	if (t.Has("break_start") || t.Has("break_length")) && !t.Has("break_type") {
		sorters = append(sorters, table.UnknownBreakPay())
	}
	if err := t.Sort(ctx, table.PunchLacks(t.Has), sorters...); err != nil {
		return err
	}
	for _, column := range []string{"job", "site"} {
		if !slices.ContainsFunc(sorters, func(s table.Sorter) bool { return s.Column == column }) {
			t.reportUnused(column)
		}
	}
	return nil
}

// reportUnused lists a column as ignored although its header was recognised.
func (t *punchTable) reportUnused(column string) {
	if !t.Has(column) {
		return
	}
	report := t.Report()
	report.Ignored = append(report.Ignored, t.match(column).Header)
	report.Columns = slices.DeleteFunc(slices.Clone(report.Columns), func(m table.Match) bool { return m.Column == column })
}

// checkTime rejects a header that has the column time as well as in and out. Either could hold the punches, because time
// may be a total, and in and out may be planned times.
func (t *punchTable) checkTime() error {
	if !t.Has("time") || !t.Has("in") || !t.Has("out") {
		return nil
	}
	single := t.match("time").Header
	in := t.match("in").Header
	return &table.Error{Code: table.AmbiguousColumn, Line: t.Report().HeaderLine, Column: "time", Candidates: []string{single}, Message: fmt.Sprintf(
		"the columns %q and %q could each hold the punch; leave out the first with --map time=, or the pair with --map out=", single, in)}
}

var (
	paddedHeader = regexp.MustCompile(`\A(No\t[^\r\n]*EnNo\t[^\r\n]*)[\r\n]+([^\r\n]*)`)
	tabRun       = regexp.MustCompile(`\t+`)
)

// alignHeader removes the extra tabs that some terminals' GLG log files put into their header to align it on a screen.
// The rows lack those tabs, so the columns would not match.
func alignHeader(file *io.SectionReader) *io.SectionReader {
	head, _ := io.ReadAll(table.Decoded(bytes.NewReader(headOf(file)), "")) // table.Open reports a failure
	tabs := func(line []byte) int { return bytes.Count(bytes.TrimSpace(line), []byte("\t")) }
	m := paddedHeader.FindSubmatch(head)
	if m == nil || tabs(m[1]) <= tabs(m[2]) {
		return file
	}
	text, err := io.ReadAll(table.Decoded(fromStart(file), ""))
	if err != nil {
		return file
	}
	text = append(tabRun.ReplaceAll(bytes.TrimSpace(m[1]), []byte("\t")), text[len(m[1]):]...)
	return io.NewSectionReader(bytes.NewReader(text), 0, int64(len(text)))
}

func (t *punchTable) match(column string) table.Match {
	for _, m := range t.Report().Columns {
		if m.Column == column {
			return m
		}
	}
	return table.Match{}
}

// checkPerson refuses a header in which several columns could say who punched, such as Employee beside Employee ID.
func (t *punchTable) checkPerson() error {
	var headers []string
	employee := t.match("employee")
	user := t.match("user")
	report := t.Report()
	for _, m := range []table.Match{employee, user} {
		if m.Column != "" {
			headers = append(headers, m.Header)
		}
	}
	for _, header := range report.Ignored {
		if (employee.By == "name" && among(employeeHeaders, header)) || (user.By == "name" && among(userHeaders, header)) {
			headers = append(headers, header)
		}
	}
	if len(headers) <= 1 {
		return nil
	}
	return &table.Error{Code: table.AmbiguousColumn, Line: report.HeaderLine, Column: "employee", Candidates: headers, Message: fmt.Sprintf(
		"the columns %q could each say who punched; add --map 'employee=HEADER' for ids of the roster, or --map 'user=HEADER' for the terminal's numbers", headers)}
}

// survey reads the whole table to decide what its ids, kinds and times mean, and then rewinds it. A file with Punchclock's
// own header "kind" is trusted without that pass.
func (t *punchTable) survey(ctx context.Context) {
	kind := t.match("kind")
	id := t.match("id")
	t.own = strings.EqualFold(kind.Header, "kind")
	t.hasPunchIDs = t.own || id.By == "map"
	t.codes = kind.By == "map" || (among(codeHeaders, kind.Header) && (t.Has("user") || table.Fold(kind.Header) == "punchstate"))
	if t.own {
		return
	}
	for row, err := t.Next(); err == nil && ctx.Err() == nil; row, err = t.Next() {
		t.card.Observe(&row)
		t.outIsBreak = t.outIsBreak || among(zkTimeWords, row.Field("kind"))
		if text := row.Field("id"); text != "" && !t.hasPunchIDs {
			_, err := punch.ParseID(text)
			t.hasPunchIDs = err == nil
		}
	}
	t.Rewind()
	if !t.hasPunchIDs {
		t.reportUnused("id")
	}
}
