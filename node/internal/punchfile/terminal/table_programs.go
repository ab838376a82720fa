package terminal

import (
	"io"
	"regexp"
	"slices"

	"github.com/punchclock/punchclock/node/internal/table"
)

// These patterns recognise the beginnings of Toast's and Square's American exports, which put the month first. A file
// of a single day or week often has no date that proves the order.
var (
	toastExport  = regexp.MustCompile(`(?s)In Date"?,"?Out Date[^\n]*(Unpaid Break Time|Payable Hours).*\d/\d+ \d+:\d\d [AP]M`)
	squareExport = regexp.MustCompile(`(?s)Clockin date"?,"?Clockin time.*\d [AP]M ([ECMPH]|AK)[SD]T`)
)

// squareAnywhere also recognises the exports of other countries, whose employee numbers are Square's too.
var squareAnywhere = regexp.MustCompile(`(?s)Clockin date"?,"?Clockin time.*:\d\d( [AP]M)? [A-Z]{3,4}\b`)

// headBytes is enough for a header and a row, and for recognising a format.
const headBytes = 4 << 10

// headOf returns the beginning of a file.
func headOf(file *io.SectionReader) []byte {
	head := make([]byte, headBytes)
	n, _ := file.ReadAt(head, 0) // the pass over the whole file reports a failure
	return head[:n]
}

// fromStart returns a reader for another pass over a file.
func fromStart(file *io.SectionReader) io.Reader {
	return table.Streamed{SectionReader: io.NewSectionReader(file, 0, file.Size())}
}

// usualOrder returns the order of dates that the file's program is known to write, or "".
func usualOrder(file *io.SectionReader) table.DateOrder {
	if head := headOf(file); toastExport.Match(head) || squareExport.Match(head) {
		return table.MDY
	}
	return ""
}

// byNames returns a map of columns under which people are found by name, and only then by id, if the timecard has the
// ids of another program beside the names. It returns nil for all files that earlier releases could read, whose punches
// must stay with the same people.
func (t *punchTable) byNames(file *io.SectionReader) map[string]string {
	if !t.Has("out") || t.people == nil {
		return nil
	}
	employee := t.match("employee")
	ignored := t.Report().Ignored
	id := slices.IndexFunc(ignored, func(header string) bool { return among(employeeHeaders, header) })
	mapped := map[string]string{"employee": ""}
	switch {
	case employee.By == "name" && id >= 0:
		mapped["name"] = employee.Header
		mapped["payroll_id"] = ignored[id]
	case employee.By == "word" && squareAnywhere.Match(headOf(file)):
		mapped["payroll_id"] = employee.Header
	default:
		return nil
	}
	return mapped
}
