package table

import (
	"cmp"
	"context"
	"io"
	"maps"
	"slices"
	"strings"
)

const (
	formatCSV  = "csv"
	formatXLSX = "xlsx"
)

// Reader returns the rows of a table. To save memory, it splits the file's text into rows again on each pass instead of
// keeping the rows.
type Reader struct {
	opts    Options
	header  *header
	columns []boundColumn
	index   map[string]int // column name to its place in columns
	dates   dateEvidence
	report  Report
	size    int64
	shape   shape
	cursor  plainRows
	sorting *sorting

	isLegacy     bool      // the text is not UTF-8
	distantDates int       // as findDistantDates counts them
	ofFile       []Finding // the doubts about every row
	unused       []unusedColumn
	compared     map[int]bool // the columns that are witnesses
	hidden       map[int]bool // the rows that a workbook hides
}

// Open reads and examines a whole file. An *Error is a fault of the file or the options; other errors are from reading.
func Open(ctx context.Context, file io.Reader, schema Schema, opts Options) (*Reader, error) {
	if err := opts.validate(schema); err != nil {
		return nil, err
	}
	opts.MaxBytes = cmp.Or(opts.MaxBytes, MaxBytes)
	opts.MaxRows = cmp.Or(opts.MaxRows, MaxRows)
	r := &Reader{opts: opts, compared: make(map[int]bool)}
	r.dates = dateEvidence{given: opts.DateOrder, ruledOut: make(map[byte][len(orders)]bool), parsed: make(map[string]moment)}
	if err := r.report.Give(opts.Answers); err != nil {
		return nil, err
	}
	err := r.open(ctx, file, schema)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	if err := r.checkColumns(schema); err != nil {
		return nil, err
	}
	if err := r.header.checkIgnored(opts.Ignore); err != nil {
		return nil, err
	}
	for _, name := range opts.Ignore {
		r.report.learn("ignore", printable(ignoreKey(name)), Ignore)
	}
	r.header.dropTimestamps(schema)
	r.bindColumns(schema)
	r.skipSecondLine()
	if err := r.findShape(ctx, schema); err != nil {
		return nil, err
	}
	if err := r.survey(ctx, opts.MaxRows); err != nil {
		return nil, err
	}
	r.findDistantDates()
	r.Rewind()
	return r, nil
}

// open finds the header of a workbook or a text file.
func (r *Reader) open(ctx context.Context, file io.Reader, schema Schema) error {
	if schema.Reshape == nil { // a Reshaper needs all lines at once
		if text, ok := streamOf(ctx, file, r.opts.MaxBytes); ok {
			return r.openText(ctx, text, schema)
		}
	}
	data, err := readAll(file, r.opts.MaxBytes)
	if err != nil {
		return err
	}
	r.size = int64(len(data))
	if strings.HasPrefix(data, zipMagic) {
		return r.openWorkbook(ctx, data, schema, r.opts)
	}
	if err := otherFormat(data); err != nil {
		return err
	}
	if !isUTF8(data) || strings.HasPrefix(data, "\uFEFF") {
		text, err := r.decode(data, "")
		if err != nil {
			return err
		}
		r.isLegacy = text == data // it has no byte order mark
		data = text
	}
	return r.openText(ctx, scanner{rest: data}, schema)
}

func (r *Reader) openText(ctx context.Context, text scanner, schema Schema) error {
	if r.opts.Sheet != "" {
		return errorf(BadOption, "--sheet is for workbooks, and this is a text file")
	}
	r.report.Format = formatCSV
	r.report.Encoding = "UTF-8"
	err := r.findHeader(ctx, text, Separators, schema)
	if err == nil {
		r.report.Separator = string(r.header.body.separator)
	}
	return err
}

// findHeader first looks for the header without any options, because what it finds in that way identifies the file's layout, for
// which the company may remember some.
func (r *Reader) findHeader(ctx context.Context, text scanner, separators string, schema Schema) error {
	r.header = findHeader(ctx, text, separators, schema, Options{MaxRows: r.opts.MaxRows})
	line := r.header.line
	if r.header.err != nil {
		line = r.header.err.Line
	}
	r.report.layout = layoutOf(schema.Name, text, line, r.opts.Remembered)
	r.opts.Map = r.withRememberedColumns(schema)
	find := func(text scanner) *header {
		opts := r.opts
		h := findHeader(ctx, text, separators, schema, opts)
		if opts.Map = h.withoutEmptyIDs(opts.Map); len(opts.Map) == len(r.opts.Map) {
			return h
		}
		if other := findHeader(ctx, text, separators, schema, opts); other.found() || len(h.sample()) > fewRows {
			return other
		}
		return h
	}
	if r.isLegacy {
		return r.openLegacy(text.rest, find)
	}
	if len(r.header.withoutEmptyIDs(r.opts.Map))+len(r.opts.Ignore) > 0 {
		r.header = find(text)
	}
	return nil
}

func (r *Reader) bindColumns(schema Schema) {
	h := r.header
	names := schema.names()
	r.report.HeaderLine = h.line
	r.report.Fields = names
	r.report.Columns = h.matches
	r.report.Skipped = h.skipped
	r.index = make(map[string]int)
	for i, m := range h.matches {
		r.index[m.Column] = i
		r.columns = append(r.columns, bind(schema.Columns[slices.Index(names, m.Column)], m.Position-1))
	}
	for i, cell := range h.cells {
		if cell != "" && !h.taken(i) {
			r.report.Ignored = append(r.report.Ignored, cell)
		}
	}
}

// each visits the plain records with content below the header, until visit returns an error.
func (r *Reader) each(ctx context.Context, visit func(record) error) error {
	return r.eachOf(ctx, r.plainRows(), visit)
}

func (r *Reader) eachOf(ctx context.Context, rows plainRows, visit func(record) error) error {
	for rec, ok := rows.read(); ok && ctx.Err() == nil; rec, ok = rows.read() {
		if err := visit(rec); err != nil {
			return err
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return r.header.body.failure()
}

func tooManyRows(limit int) error {
	return errorf(TooLarge, "the file has more than %d rows; split it into several files", limit)
}

// survey counts the rows, finds content in columns without a header, and settles the date order.
func (r *Reader) survey(ctx context.Context, maxRows int) error {
	unnamed := make(map[int]bool)
	doubtful := false
	rows := r.plainRows()
	rows.skip = func(line int, reason string) {
		if len(r.report.Skipped) < maxRows {
			r.report.Skipped = append(r.report.Skipped, Skipped{line, reason})
		}
	}
	err := r.eachOf(ctx, rows, func(rec record) error {
		r.report.Rows++
		if r.report.Rows > maxRows {
			return tooManyRows(maxRows)
		}
		if r.checkShape(rec) == nil {
			r.findUnnamed(rec, unnamed)
			doubtful = r.observeDates(rec) || doubtful
		}
		return nil
	})
	for _, i := range slices.Sorted(maps.Keys(unnamed)) {
		r.report.Ignored = append(r.report.Ignored, position(i))
	}
	r.report.serials = r.dates.serials.note()
	r.report.DateOrder = r.dates.order()
	if doubtful && r.report.DateOrder == "" {
		remembered := DateOrder(r.settle("date_order", ""))
		r.dates.usual = cmp.Or(r.opts.UsualOrder, remembered)
		r.report.DateOrder = r.dates.usual
	}
	if r.opts.DateOrder != "" {
		r.settle("date_order", string(r.opts.DateOrder))
	}
	return err
}

func (r *Reader) findUnnamed(rec record, unnamed map[int]bool) {
	for i, field := range rec.fields {
		if field != "" && (i >= len(r.header.cells) || (r.header.cells[i] == "" && !r.header.taken(i))) {
			unnamed[i] = true
		}
	}
}

func (r *Reader) observeDates(rec record) (doubtful bool) {
	for _, c := range r.columns {
		if !c.Type.dated() {
			continue
		}
		text, _ := c.cell(rec)
		r.dates.serials.observe(text, c.Type)
		if len(text) < 5 || number(text[:4]) >= 1000 { // a date that starts with its year proves nothing
			continue
		}
		if m, ok := r.dates.parse(text); ok && r.dates.observe(m) {
			doubtful = true
		}
	}
	return doubtful
}

// checkShape refuses a record whose number of fields suggests that they have shifted to other columns. That cannot happen
// to the cells of a workbook.
func (r *Reader) checkShape(rec record) *Error {
	if rec.err != nil || r.report.Format == formatXLSX {
		return rec.err
	}
	n := len(rec.fields)
	named := len(r.header.cells)
	if n < named || (n != r.header.fields && slices.ContainsFunc(rec.fields[named:], filled)) {
		return errorf(FieldCount, "the line has %d fields, the header has %d", n, named)
	}
	return nil
}

var totalWords = numbered("total totals subtotal grandtotal", "summe gesamt gesamtergebnis", "totales totalgeneral", "合计 总计 小计")

// IsTotal reports whether a cell is the label of a row of totals.
func IsTotal(cell string) bool { return totalWords[Fold(cell)] > 0 }

// checkIsData refuses the rows that exported reports have between their data: repeated headers and totals.
func (r *Reader) checkIsData(rec record) *Error {
	var headers, labels, numbers int
	for i, c := range r.columns {
		text, isDate := c.cell(rec)
		switch word := Fold(text); {
		case word == r.header.folded[c.index]:
			headers++
		case totalWords[word] > 0:
			labels++
		case text == "" || (numeric(text) && !isDate && !c.Type.dated() && (c.Type != ID || labels > 0)):
			numbers++
		}
		if headers <= i && labels+numbers <= i {
			return nil
		}
	}
	switch {
	case headers == len(r.columns):
		return errorf(RepeatedHeader, "the line repeats the header; delete it")
	case labels == 1:
		return errorf(TotalsRow, "the line is a total; delete it")
	}
	return nil
}

func (r *Reader) values(rec record) ([]string, *Error) {
	err := r.checkShape(rec)
	if err == nil {
		err = r.checkIsData(rec)
	}
	values := make([]string, len(r.columns))
	for i := 0; i < len(values) && err == nil; i++ {
		values[i], err = r.columns[i].read(rec, &r.dates)
	}
	return values, err
}

// Next returns the next row with content. Its only error is io.EOF, unless a Streamed file becomes unreadable.
func (r *Reader) Next() (Row, error) {
	if rec, ok := r.cursor.read(); ok {
		return r.doubtedRow(rec), nil
	}
	return Row{}, cmp.Or(r.cursor.failure(), io.EOF)
}

func (r *Reader) row(rec record) Row {
	values, refusal := r.values(rec)
	row := Row{Number: rec.line, values: values, index: r.index, fields: rec.fields, sorting: r.sorting}
	if refusal != nil {
		refusal.inRow = true
		row.Err = refusal.at(rec.line)
	}
	return row
}

// doubtedRow is row, with the doubts about its reading.
func (r *Reader) doubtedRow(rec record) Row {
	r.dates.doubt = nil
	row := r.row(rec)
	if row.Err != nil && r.ofFile == nil {
		return row
	}
	row.Doubts = slices.Concat(r.ofFile, r.dates.doubt, r.settleDates(&row), r.sorting.openIn(&row))
	for _, c := range r.unused {
		if !saysNothing(plainCell(rec.fields, c.index)) {
			row.Doubts = append(row.Doubts, c.doubt)
		}
	}
	if rec.unnamed && r.shape.doubtful {
		row.Doubts = append(row.Doubts, unnamedDoubt)
	}
	if r.hidden[rec.line] {
		row.Doubts = append(row.Doubts, Found(HiddenRow, "the row is hidden or filtered out in the workbook"))
	}
	for i := range row.Doubts {
		row.Doubts[i].Line = rec.line
	}
	return row
}

// Rewind makes Next start again at the first row.
func (r *Reader) Rewind() { r.cursor = r.plainRows() }

// Has reports whether the file has a column.
func (r *Reader) Has(column string) bool { return r.header.has(column) }

// Leaves reports whether the options leave a column out.
func (r *Reader) Leaves(column string) bool {
	header, mapped := r.opts.Map[column]
	return mapped && header == ""
}

// Header returns the header of one of the schema's columns, or "".
func (r *Reader) Header(column string) string {
	if i, has := r.index[column]; has {
		return r.header.cell(r.columns[i].index)
	}
	return ""
}

// HasTimes reports whether most cells under a header have both a date and a time of day.
func (r *Reader) HasTimes(column string) bool {
	i, ok := r.index[column]
	return ok && mostly(r.header.sample(), r.columns[i].index, func(text string) bool { return IsDate(text) && IsTime(text) })
}

// Rows yields all rows from the first. It is not for a Streamed file, whose errors it would hide.
func (r *Reader) Rows(yield func(*Row) bool) {
	for r.Rewind(); ; {
		row, err := r.Next()
		if err != nil || !yield(&row) {
			return
		}
	}
}

// Bytes estimates how many bytes of the file Next has consumed, for a progress bar.
func (r *Reader) Bytes() int64 {
	if r.cursor.stream != nil {
		return r.cursor.offset - int64(len(r.cursor.rest))
	}
	return r.size - r.size*int64(len(r.cursor.rest))/int64(max(1, len(r.header.body.rest)))
}

// Report says how the file was understood.
func (r *Reader) Report() *Report { return &r.report }

// Row is a row with content.
type Row struct {
	Number int   // the line on which it starts, or its number in the sheet
	Err    error // an *Error if the row must be refused; its fields are empty then
	// Doubts are about the reading, which is provisional if there are any. The caller must pass them to Findings.Judge.
	Doubts []Finding
	values []string
	index  map[string]int

	fields  []string
	sorting *sorting
}

// Has reports whether the file has a column.
func (r *Row) Has(column string) bool {
	_, ok := r.index[column]
	return ok
}

// Field returns the trimmed and normalised value of a column, or "" if the file does not have the column.
func (r *Row) Field(column string) string {
	if i, ok := r.index[column]; ok && r.Err == nil {
		return r.values[i]
	}
	return ""
}
