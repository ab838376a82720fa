package replay

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// result is what a step returned on one side.
type result struct {
	status int    // or the exit code
	output string // the body, or the standard output
	stderr string
	etag   string
	// members holds the headers and the body in the form in which they are compared, which is that of decoded JSON.
	members map[string]any
}

// comparedHeaders are the headers on which a program acts. An ETag is opaque, so the script uses it instead of comparing it.
var comparedHeaders = []string{"Content-Type", "Content-Disposition", "Location", "WWW-Authenticate"}

func resultOfResponse(status int, header http.Header, body string) (result, error) {
	headers := map[string]any{}
	for _, name := range comparedHeaders {
		if value := header.Get(name); value != "" {
			headers[name] = value
		}
	}
	r := result{status: status, output: body, etag: header.Get("ETag"), members: map[string]any{"header": headers}}

	var err error
	mediaType, _, _ := strings.Cut(header.Get("Content-Type"), ";")
	switch {
	case body == "" || mediaType == "text/html":
		// A page is written for people.
	case strings.Contains(mediaType, "json"):
		r.members["body"], err = decodeJSON(body)
	case mediaType == "text/csv":
		r.members["body"], err = decodeCSV(body)
	case mediaType == workbookType:
		r.members["body"], err = decodeWorkbook(body)
	default:
		r.members["body"] = listOf(strings.Split(body, "\n"))
	}
	return r, err
}

// resultOfCommand has members only if the command printed JSON. Any other output is written for people and may be reworded.
func resultOfCommand(exitCode int, stdout, stderr string) result {
	r := result{status: exitCode, output: stdout, stderr: stderr, members: map[string]any{}}
	if body, err := decodeJSON(stdout); err == nil {
		r.members["body"] = body
	}
	return r
}

// decodeJSON returns one value, or a list if the text has a value on each line.
func decodeJSON(text string) (any, error) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber() // a program that reads an integer would fail on 1.0
	var values []any
	for {
		var value any
		err := decoder.Decode(&value)
		switch {
		case errors.Is(err, io.EOF) && len(values) == 1:
			return values[0], nil
		case errors.Is(err, io.EOF) && len(values) > 1:
			return values, nil
		case err != nil:
			return nil, err
		}
		values = append(values, value)
	}
}

func decodeCSV(text string) (any, error) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.FieldsPerRecord = -1
	reader.LazyQuotes = true // a byte-order mark may stand before a quote
	firstLine, _, _ := strings.Cut(text, "\n")
	if strings.Count(firstLine, ";") > strings.Count(firstLine, ",") {
		reader.Comma = ';'
	}
	rows, err := reader.ReadAll()
	return tableOf(rows), err
}

// decodeWorkbook returns the table of each sheet by the sheet's name.
func decodeWorkbook(content string) (any, error) {
	book, err := excelize.OpenReader(strings.NewReader(content))
	if err != nil {
		return nil, err
	}
	defer book.Close() //nolint:errcheck // it was only read
	sheets := map[string]any{}
	for _, name := range book.GetSheetList() {
		rows, err := book.GetRows(name, excelize.Options{RawCellValue: true})
		if err != nil {
			return nil, err
		}
		sheets[name] = tableOf(rows)
	}
	return sheets, nil
}

// tableOf turns each row into an object. A cell's name has the position and the heading of its column, as in
// "6:worked_seconds", so a column that is added at the end is a new member, and one that is moved or renamed is gone.
func tableOf(rows [][]string) []any {
	table := []any{}
	for _, row := range rows {
		cells := map[string]any{}
		for i, cell := range row {
			name := strconv.Itoa(i + 1)
			if i < len(rows[0]) {
				name += ":" + rows[0][i]
			}
			cells[name] = cell
		}
		table = append(table, cells)
	}
	return table
}

func listOf(lines []string) (list []any) {
	for _, line := range lines {
		list = append(list, line)
	}
	return list
}

var pathPart = regexp.MustCompile(`[^.\[\]]+`)

// text returns the member at a path such as body.codes[0].code, as JSON unless it is a string. The paths "output" and "etag"
// name those parts of the result. A missing member gives "".
func (r result) text(path string) string {
	var value any = map[string]any{"output": r.output, "etag": r.etag, "body": r.members["body"]}
	for _, part := range pathPart.FindAllString(path, -1) {
		list, _ := value.([]any)
		object, _ := value.(map[string]any)
		if i, err := strconv.Atoi(part); err == nil && i < len(list) {
			value = list[i]
		} else {
			value = object[part]
		}
	}
	if text, isText := value.(string); isText || value == nil {
		return text
	}
	encoded, _ := json.Marshal(value) // the value was decoded from JSON or from a table
	return string(encoded)
}

// unsettled matches the ways in which a response says that days are still being calculated.
var unsettled = regexp.MustCompile(`folds_pending(=|":)true|"unchecked":"[^"]|"settled":false|"computing":true`)
