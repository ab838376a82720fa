package table

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Code identifies a kind of refusal. Codes are never renamed.
type Code string

// Refusals of a whole file.
const (
	TooLarge          Code = "too_large"
	UnsupportedFormat Code = "unsupported_format"
	DamagedFile       Code = "damaged_file"
	BadOption         Code = "bad_option"
	NoHeader          Code = "no_header"
	MissingColumn     Code = "missing_column"
	AmbiguousColumn   Code = "ambiguous_column"
	RepeatedColumns   Code = "repeated_columns"
	UnknownSheet      Code = "unknown_sheet"
	AmbiguousSheet    Code = "ambiguous_sheet"
)

// Refusals of one row.
const (
	LongLine       Code = "long_line"
	BadQuote       Code = "bad_quote"
	BadText        Code = "bad_text"
	FieldCount     Code = "field_count"
	RepeatedHeader Code = "repeated_header"
	TotalsRow      Code = "totals_row"
	DamagedCell    Code = "damaged_cell"
	BadDate        Code = "bad_date"
	RepeatedEntry  Code = "repeated_entry"
)

// ErrLongLine matches an Error with the code LongLine.
var ErrLongLine = errors.New("the line is longer than 64 KiB")

// Error is a fault in a file or in the options. Message is safe to print on a terminal, whereas Value and Candidates hold
// the user's text unescaped.
type Error struct {
	Code       Code     `json:"code"`
	Line       int      `json:"line,omitzero"`
	Column     string   `json:"column,omitempty"`
	Value      string   `json:"value,omitempty"`
	Message    string   `json:"message"`
	Candidates []string `json:"candidates,omitempty"` // the headers, sheets or date orders to choose from

	// These accompany a header that lacks columns, so that a page can ask for everything that is open at once.
	Missing []Missing         `json:"missing,omitempty"`
	Matched map[string]string `json:"matched,omitempty"` // the header of each column that was found
	Sheets  []string          `json:"sheets,omitempty"`

	// Held says that the row is not wrong, but waits for the answer to the doubt with this code.
	Held bool `json:"held,omitzero"`

	inRow bool // imports add the line number to a row's error themselves
}

func (e *Error) Error() string {
	if e.Line == 0 || e.inRow {
		return e.Message
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Message)
}

// Is supports errors.Is for ErrLongLine.
func (e *Error) Is(target error) bool { return e.Code == LongLine && target == ErrLongLine }

func errorf(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...)}
}

// Fault returns the refusal of a row because of its value in a column.
func Fault(code Code, column, value string, reason any) error {
	value = fmt.Sprintf("%.100s", value)
	return &Error{Code: code, Column: column, Value: value, Message: fmt.Sprintf("%s: %q %v", column, value, reason)}
}

func (e *Error) at(line int) *Error {
	e.Line = line
	return e
}

func (e *Error) choose(column string, candidates []string) *Error {
	e.Column = column
	e.Candidates = candidates
	return e
}

// clip shortens a user's text for a message, and makes it valid UTF-8.
func clip(s string) string {
	s = strings.ToValidUTF8(strings.ReplaceAll(s, dateMark, ""), "\uFFFD")
	if short := fmt.Sprintf("%.100s", s); short != s {
		return short + "…"
	}
	return s
}

// quoted lists users' texts for a message.
func quoted(texts []string) string {
	const most = 40
	var list []string
	for _, s := range texts[:min(len(texts), most)] {
		list = append(list, strconv.Quote(clip(s)))
	}
	if len(texts) > most {
		list = append(list, fmt.Sprintf("and %d more", len(texts)-most))
	}
	return strings.Join(list, ", ")
}

func size(bytes int64) string {
	if bytes%(1<<20) == 0 {
		return fmt.Sprintf("%d MiB", bytes>>20)
	}
	return fmt.Sprintf("%d bytes", bytes)
}
