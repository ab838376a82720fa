package table

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Question shows a column that sorts the rows into kinds, and what each of its values is taken to mean.
type Question struct {
	Topic    string    `json:"topic"`
	Header   string    `json:"header"` // or a position such as "#3", if the header does not identify the column
	Values   []Value   `json:"values"` // the most frequent first
	Meanings []Meaning `json:"meanings"`
	Required bool      `json:"required,omitzero"` // the import stops until the open values are explained

	what     string
	harmless bool // no answer could change pay
	warned   bool // the report has the question among its warnings
}

// Value is one of the different values in a column.
type Value struct {
	Value      string `json:"value"`
	Rows       int    `json:"rows"`
	Meaning    string `json:"meaning,omitempty"` // empty while the value is open
	By         string `json:"by,omitempty"`      // option, memory or word
	Suggestion string `json:"suggestion,omitempty"`
}

// The sources of a value's meaning, from the strongest to the weakest.
const (
	byOption = "option"
	byMemory = "memory"
	byWord   = "word"
)

// Meaning is a possible answer.
type Meaning struct {
	Name  string   `json:"name"`            // without an equals sign
	Label string   `json:"label,omitempty"` // the company's own name for it, such as a site's
	Words []string `json:"-"`               // the values that have this meaning, besides Name and Label
}

// Ignore is a possible answer to every question. It says that rows with the value are imported as if the file did not
// have the column.
const Ignore = "ignore"

// otherValues stands, in an option, for all values that would stay open.
const otherValues = "*"

// Answer is what a user has said about one value under one header.
type Answer struct {
	Topic   string `json:"topic"`
	Header  string `json:"header"`
	Value   string `json:"value"`
	Meaning string `json:"meaning"`
}

// MaxAnswers bounds the answers of one import, and those that a company remembers, which are read for each import.
const MaxAnswers = 500

// Remember returns the old answers followed by the learned ones, which replace those to the same question. Beyond
// MaxAnswers the oldest are forgotten, so that they are asked again.
func Remember(old, learned []Answer) []Answer {
	var kept []Answer
	seen := make(map[[3]string]bool)
	for _, a := range slices.Backward(slices.Concat(old, learned)) {
		key := [3]string{a.Topic, Fold(a.Header), kindKey(a.Value)}
		if !seen[key] && len(kept) < MaxAnswers {
			seen[key] = true
			kept = append(kept, a)
		}
	}
	slices.Reverse(kept)
	return kept
}

// givenAnswers parses Options.Means into the meaning of each value, by the index of its column. Headers and values may
// both contain colons, so the header ends at the colon that leaves a header of the file, spelled exactly if possible.
func (r *Reader) givenAnswers() (map[int]map[string]string, error) {
	if len(r.opts.Means) > MaxAnswers {
		return nil, errorf(BadOption, "--means takes at most %d values", MaxAnswers)
	}
	given := make(map[int]map[string]string)
	for _, option := range r.opts.Means {
		cell, meaning, found := strings.CutLast(option, "=")
		index, value := r.header.cutColumn(cell)
		if !found || index < 0 {
			return nil, errorf(BadOption, "--means %q must have the form HEADER:VALUE=MEANING; the header has %s", clip(option), quoted(r.header.cells))
		}
		if given[index] == nil {
			given[index] = make(map[string]string)
		}
		given[index][kindKey(value)] = strings.TrimSpace(meaning)
	}
	return given, nil
}

// cutColumn splits HEADER:VALUE. The index is negative if the file has no such column.
func (h *header) cutColumn(text string) (index int, value string) {
	name, value, ok := strings.Cut(text, ":")
	if !ok {
		return -1, ""
	}
	if n := number(strings.TrimPrefix(name, "#")); name == position(n-1) && n <= maxColumns {
		return n - 1, value
	}
	index = -1
	for i, cell := range h.cells {
		if strings.HasPrefix(text, cell+":") && (index < 0 || len(cell) > len(h.cells[index])) {
			index = i
		}
	}
	if index >= 0 {
		return index, text[len(h.cells[index])+1:]
	}
	return slices.Index(h.folded, Fold(name)), value
}

// printable makes a user's text short, safe on a terminal and fit to be stored.
func printable(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || r == unicode.ReplacementChar {
			return ' '
		}
		return r
	}, clip(text)))
}

// kindKey is equal for the spellings of one value. Codes such as "A+" and "A-" or "OT1.5" and "OT15" stay apart.
func kindKey(value string) string {
	return strings.ToLower(strings.Join(strings.Fields(norm.NFC.String(printable(value))), " "))
}

// shellOption writes an option so that a POSIX shell passes its value on unchanged.
func shellOption(flag, value string) string {
	separator := " "
	if strings.HasPrefix(value, "-") {
		separator = "="
	}
	return flag + separator + "'" + strings.ReplaceAll(printableOption(value), "'", `'\''`) + "'"
}

func printableOption(value string) string {
	return strings.Join(strings.FieldsFunc(value, func(r rune) bool { return !unicode.IsPrint(r) }), " ")
}

// shownValues is how many values or meanings a message lists.
const shownValues = 20

func abridged(items []string) string {
	if len(items) > shownValues {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:shownValues], ", "), len(items)-shownValues)
	}
	return strings.Join(items, ", ")
}

// text returns the question for a terminal, with the options that answer it.
func (q *Question) text() string {
	values, options := q.listValues()
	switch {
	case options == nil, q.harmless, q.warned:
		return fmt.Sprintf("in the column %q, %s", q.Header, values)
	case q.Required:
		return q.advice()
	}
	return "warning: " + q.advice()
}

// listValues describes the values, and returns an option for each that is open.
func (q *Question) listValues() (described string, options []string) {
	var values []string
	for _, v := range q.Values {
		text := fmt.Sprintf("%q (%d)", v.Value, v.Rows)
		switch {
		case v.By == byMemory:
			text += " is remembered as " + v.Meaning
		case v.Meaning != "":
			text += " means " + v.Meaning
		case len(options) < shownValues:
			options = append(options, shellOption("--means", q.Header+":"+v.Value+"="+cmp.Or(v.Suggestion, "MEANING")))
		}
		values = append(values, text)
	}
	return abridged(values), options
}

// advice says how to answer. One answer makes the import ask about the column's other values, so the advice covers those too.
func (q *Question) advice() string {
	values, options := q.listValues()
	var meanings []string
	for _, m := range q.Meanings {
		meanings = append(meanings, m.Name)
	}
	text := fmt.Sprintf("the column %q may say %s: %s; ", q.Header, q.what, values)
	others := shellOption("--means", q.Header+":"+otherValues+"="+Ignore)
	if !q.Required {
		telling := slices.DeleteFunc(slices.Clone(options), func(option string) bool { return strings.HasSuffix(option, "=MEANING'") })
		if len(telling) == 0 {
			telling = options[:1]
		}
		if len(telling) < len(options) {
			telling = append(telling, others)
		}
		return fmt.Sprintf("%sif it does, add options such as %s (the meanings are %s)", text, strings.Join(telling, " "), abridged(meanings))
	}
	return fmt.Sprintf("%sanswer with %s (the meanings are %s), or leave the column out with %s",
		text, strings.Join(options, " "), abridged(meanings), shellOption("--ignore", q.Header))
}

// unanswered returns an error with all questions if any of them is required. Its code and candidate are those of
// CheckUnused, so that a client that knows nothing of questions can still offer to leave the column out.
func (r *Reader) unanswered() error {
	var texts, headers []string
	for _, q := range r.report.Questions {
		if q.Required {
			texts = append(texts, q.text())
			headers = append(headers, q.Header)
		}
	}
	if texts == nil {
		return nil
	}
	return &Error{Code: UnusedColumn, Line: r.header.line, Message: strings.Join(texts, "; also, "), Candidates: headers[:1], Questions: r.report.Questions}
}
